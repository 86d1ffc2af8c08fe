/**
 * The limits that the state machine checks before a command changes anything. They decide what a logged command does, so other
 * values need a new version.
 */
export type StoreLimits = Readonly<Record<'replyBytes' | 'leases' | 'keysOfLease' | 'names', number>>;

export const storeLimits: StoreLimits = {
  // The reply to a write must fit into one buffer.
  replyBytes: 512 * 1024 * 1024,
  // A Map or Set of V8 whose entries come and go can throw from 8,388,608 entries on.
  leases: 4_000_000,
  keysOfLease: 4_000_000,
  // This applies to users and to roles, because deleting a role changes all its users in one turn.
  names: 65_536,
};
