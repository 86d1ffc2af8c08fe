/** The coverage points of the workload `mutations`. */
export const mutationMarks = [
  'mutation threw halfway',
  'repeated id answered',
  'stale patch skipped',
  'state upgraded',
  'patch after a command',
  'command after a patch',
  'patch applied by a member with commands',
  'leader task paid',
  'tenure ended with a payment in flight',
  'watcher woken',
  'watcher told of a gap',
  'payment refused for memory',
  'full state freed',
  'slow calls with nothing else wrong',
  'long mutation refused',
] as const;
