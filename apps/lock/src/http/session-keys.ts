import { randomUUID } from 'node:crypto';
import { encodeText } from '@quorate/interface';
import type { HttpError } from '@quorate/server/service';
import { lockCommands, lockQueries } from '../machine/lock-commands.ts';
import { refusalNumber } from '../machine/refusal.ts';
import { keyMatches } from '../machine/version-3-handler.ts';
import { recoveryVersion, sessionKeyCommands, type PresentedKey } from '../machine/version-3.ts';
import type { Call } from './call.ts';
import { refusalError } from './api-error.ts';
import type { JsonSchema } from './json-schema.ts';
import type { LockApi } from './lock-api.ts';
import { sessionKey } from './schemas.ts';

export const noSession: HttpError = refusalError(refusalNumber('E_NO_SESSION'));

/**
 * Builds the schema of a response with these fields and an optional `sessionKey`, which is sent once state machine version 3 is
 * active.
 */
export function withKeySchema(fields: Readonly<Record<string, JsonSchema>>): JsonSchema {
  const key = {
    ...sessionKey,
    description: 'send this key with every request for the session, until a renewal returns a new one',
  };
  return { type: 'object', properties: { ...fields, sessionKey: key }, required: Object.keys(fields) };
}

/** Opens a session and sends the response. The session gets a key and an `owner` only if state machine version 3 is active. */
export function openSession(api: LockApi, call: Call, owner = ''): void {
  const hasKeys = (): boolean => api.options.replica.status().machine.versionInForce >= recoveryVersion;
  const submit = (): void => {
    const [ttlMs, name, metadata] = [call.number('ttlMs'), call.text('name'), encodeText(call.text('metadata'))];
    const command = hasKeys()
      ? sessionKeyCommands.openSession({ ttlMs, name, metadata, key: randomUUID(), owner })
      : lockCommands.openSession(ttlMs, name, metadata);
    api.submit(call, command, (_call, reply) => {
      if (reply.kind === 'session-opened')
        call.json(201, { session: reply.session, ttlMs, ...sessionKeyField(api, reply.session) });
    });
  };
  // A lagging member may not have applied the entry that activated version 3 yet, so catch up with a linearizable read first.
  if (hasKeys()) submit();
  else api.query(call, lockQueries.totals(), submit);
}

/** Builds the `sessionKey` field of a response from the session's random key and the ordinal of its latest renewal. */
export function sessionKeyField({ options }: LockApi, id: number): { readonly sessionKey?: string } {
  const { key = '', renewal = 0 } = options.machine.sessions.get(id) ?? {};
  return key === '' ? {} : { sessionKey: `${key}.${renewal}` };
}

/** Parses the session id and `sessionKey` of a request. A malformed key matches no session. */
export function presentedKey(call: Call): PresentedKey {
  const text = call.text('sessionKey');
  const [, key = text, renewal = 0] = /^(.+)\.(\d{1,15})$/u.exec(text) ?? [];
  return { session: call.number('session'), key, renewal: Number(renewal) };
}

/**
 * Wraps a command in a check of the request's session key, if it has one. The check runs when the command is applied, because
 * this member's state may be stale.
 */
export function withSessionKey(call: Call, command: Uint8Array): Uint8Array {
  return call.text('sessionKey') === '' ? command : sessionKeyCommands.withKey(presentedKey(call), command);
}

/** For reads: true if the request's session key does not match its session in this member's state. */
export function hasOtherKey({ options }: LockApi, call: Call): boolean {
  const key = presentedKey(call);
  return !keyMatches(options.machine.sessions.get(key.session), key);
}
