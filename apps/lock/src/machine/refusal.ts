import { lockLimits } from './lock-limits.ts';
import { treeLimits } from './znodes/tree-limits.ts';

/**
 * The codes with which the state machine refuses a command. Stored replies refer to them by position, so add new ones only at the
 * end.
 */
export const refusalCodes = [
  'E_MALFORMED',
  'E_NO_SESSION',
  'E_TTL',
  'E_NAME',
  'E_METADATA',
  'E_DELAY',
  'E_PERMITS',
  'E_REQUEST',
  'E_TOO_MANY_SESSIONS',
  'E_TOO_MANY_LOCKS',
  'E_TOO_MANY_WAITERS',
  'E_TOO_MANY_CLAIMS',
  'E_TOO_MANY_SHARES',
  'E_LOCK_HELD',
  'E_LOCK_USE',
  'E_PERMITS_DIFFER',
  'E_UPGRADE',
  'E_ALREADY_WAITING',
  'E_REQUEST_OVER',
  'E_NOT_HELD',
  'E_PATH',
  'E_ACL',
  'E_QUOTA',
  'E_MEMORY',
] as const;

/** The error code with which the state machine refuses a command. */
export type RefusalCode = (typeof refusalCodes)[number];

/** Returns the number that stands for a refusal code in a reply. */
export function refusalNumber(code: RefusalCode): number {
  return refusalCodes.indexOf(code) + 1;
}

/** Returns the refusal code for the number in a reply, or undefined if the number comes from a newer version. */
export function refusalOf(number: number): RefusalCode | undefined {
  return refusalCodes[number - 1];
}

/** The message for each refusal code: what is wrong, and what to do. The HTTP API prefixes it with the code. */
export const refusalTexts: Readonly<Record<RefusalCode, string>> = {
  E_MALFORMED: 'the member does not know this command or query. Use a client of the same version.',
  E_NO_SESSION: 'the session does not exist or has ended, and its locks are lost. Open a new one.',
  E_TTL: `the time to live of a session is out of bounds. Ask for ${lockLimits.minTtlMs} to ${lockLimits.maxTtlMs} milliseconds.`,
  E_NAME: `the name is empty or too long. Use one of 1 to ${lockLimits.nameLength} characters.`,
  E_METADATA: `the metadata is too long. Send at most ${lockLimits.metadataBytes} bytes, for example a URL that points to the rest.`,
  E_DELAY: `the lock delay is too long. Ask for at most ${lockLimits.maxDelayMs} milliseconds.`,
  E_PERMITS: `the number of permits is out of bounds. Use 1 to ${lockLimits.holders} permits for a semaphore, and none for a lock.`,
  E_REQUEST: 'the request number must be between 1 and 2^53-1. Choose a higher one for each acquire in a session.',
  E_TOO_MANY_SESSIONS: 'the cluster has reached its limit of sessions. Close some, or share one session within each process.',
  E_TOO_MANY_LOCKS: 'too many locks are in use. Release some.',
  E_TOO_MANY_WAITERS: 'too many clients wait for this lock. Try again later.',
  E_TOO_MANY_CLAIMS: `too many requests hold locks or wait for them: a session may have ${lockLimits.sessionClaims}, and the cluster ${lockLimits.claims}. Release some.`,
  E_TOO_MANY_SHARES: 'the session has acquired this lock re-entrantly too many times. Release some of its requests.',
  E_LOCK_HELD: 'another session holds the lock. Wait for it, or try again later.',
  E_LOCK_USE: 'the name is already in use as a different kind (lock, semaphore or election). Use another name.',
  E_PERMITS_DIFFER: 'the semaphore is already in use with a different number of permits. Ask for the same number.',
  E_UPGRADE: 'a shared lock cannot be upgraded while other sessions hold it too. Release the shared lock first.',
  E_ALREADY_WAITING: 'the session is already waiting for this lock with another request. Wait for that one, or cancel it.',
  E_REQUEST_OVER:
    'this request number was already released or cancelled, or is too old to be remembered. Choose a higher number.',
  E_NOT_HELD: 'the session does not hold the lock with this token. It was lost or released: acquire it again.',
  E_PATH: `a node lock cannot be created at this path. Use a valid path such as /locks/a that is not under /zookeeper or an ephemeral znode, and has fewer than ${treeLimits.lockChildren} children.`,
  E_ACL: 'the ACL of a znode denies access. Log in as a user that it names, or add world:anyone or your IP address to the ACL.',
  E_QUOTA: `the znode would exceed a quota, the size limit of the tree, the memory limit, or the ${treeLimits.ephemerals} ephemeral znodes of a session. Delete some znodes, or for the last of these use another session.`,
  E_MEMORY:
    'the cluster has reached its memory limit. Delete znodes or release locks, or add memory to the member that has the least. A full disk lowers that limit.',
};
