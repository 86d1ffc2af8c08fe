/** The first letter of the id of a snapshot whose author has its bytes in a state machine's engine. Its receivers have a file. */
export const checkpointPrefix = 'c';

/** True if the snapshot began as a checkpoint. With `author`, only if it is one of that member. */
export function isCheckpointId(id: string, author?: number): boolean {
  return /^c\d+-m/u.test(id) && (author === undefined || id.includes(`-m${author}-`));
}

/** True if the member has taken this snapshot or checkpoint of its own state, or was seeded with it, instead of downloading it. */
export function isOwnSnapshotId(id: string, member: number): boolean {
  return id.includes(`-m${member}-`) || id === `seed-m${member}`;
}
