/** A network partition: returns true if frames from one machine to another are blocked. */
export type Block = (from: number, to: number) => boolean;

/** Isolates one machine from all others, in both directions. */
export function isolation(machine: number): Block {
  return (from, to) => from !== to && (from === machine || to === machine);
}

/** Splits the members into two groups by the bits of `mask`; clients reach all members. */
export function split(mask: number, members: number): Block {
  const side = (machine: number): number => (mask >>> (machine - 1)) & 1;
  return (from, to) => from <= members && to <= members && side(from) !== side(to);
}

/**
 * Blocks one direction. If `deaf` is true, the machine receives nothing from other members; otherwise they receive nothing from
 * it.
 */
export function oneWay(machine: number, deaf: boolean, members: number): Block {
  return (from, to) =>
    from <= members && to <= members && (deaf ? to === machine && from !== to : from === machine && from !== to);
}

/** Two halves that are connected only through one member (Jepsen's bridge). */
export function bridge(middle: number, mask: number, members: number): Block {
  const halves = split(mask, members);
  return (from, to) => from !== middle && to !== middle && halves(from, to);
}

/**
 * Connects each member only to its neighbours on a ring, so that members see different, overlapping majorities (Jepsen's
 * majorities ring). Among three members all are neighbours, so the ring is opened between the first and the last.
 */
export function ring(members: number): Block {
  if (members <= 3) return pairCut(1, members);
  const reach = Math.floor(members / 4);
  return (from, to) => {
    if (from > members || to > members) return false;
    const apart = Math.abs(from - to);
    return Math.min(apart, members - apart) > reach;
  };
}

/** Blocks the connection between two machines. */
export function pairCut(a: number, b: number): Block {
  return (from, to) => (from === a && to === b) || (from === b && to === a);
}
