import { createHash, timingSafeEqual } from 'node:crypto';
import type { Identity } from '../jute/records.ts';
import type { LockStateMachine } from '../machine/lock-state-machine.ts';
import { superuser } from '../machine/znodes/acl.ts';
import { AccessPolicy, type AccessSettings, type Denial } from './policy.ts';

/** Checks the logins and permissions of callers, for the HTTP API and the native client port. */
export interface Authenticator {
  readonly policy: AccessPolicy;
  /**
   * Checks a login. Returns the identities that the same user and password would get on the ZooKeeper port (through SASL and
   * `addauth digest`), or undefined if the password is wrong. A check takes a few microseconds, so logins need no queue.
   */
  logIn(user: string, password: string): readonly Identity[] | undefined;
}

export const wrongPassword: Denial = {
  code: 'E_UNAUTHENTICATED',
  text: 'the user name or the password is wrong. Check both and log in again.',
};

/** Creates the authenticator. `users` maps the names in `--sasl-users-file` to their passwords. */
export function createAuthenticator(
  settings: AccessSettings,
  users: ReadonlyMap<string, string>,
  machine: Pick<LockStateMachine, 'tree' | 'attachments' | 'sessions'>,
): Authenticator {
  return {
    policy: new AccessPolicy(settings, machine, (text) => sha256(text).toString('base64')),
    logIn(user, password) {
      const id = `${user}:${createHash('sha1').update(`${user}:${password}`).digest('base64')}`;
      const isSuperuser = isEqual(id, settings.superDigest);
      const isSaslUser = isEqual(password, users.get(user) ?? '') && users.has(user);
      // Only configured users have a password to check. As in ZooKeeper, any other login succeeds and yields a digest identity,
      // which grants nothing unless an ACL names it.
      const mustMatch = settings.requiresSasl || users.has(user) || settings.superDigest.startsWith(`${user}:`);
      if (mustMatch && !isSuperuser && !isSaslUser) return undefined;
      return [
        ...(isSuperuser ? [superuser] : []),
        ...(isSaslUser ? [{ scheme: 'sasl', id: user }] : []),
        { scheme: 'digest', id },
      ];
    },
  };
}

/** Compares two strings in constant time, so that timing does not reveal where they differ. */
function isEqual(one: string, other: string): boolean {
  return timingSafeEqual(sha256(one), sha256(other));
}

function sha256(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
