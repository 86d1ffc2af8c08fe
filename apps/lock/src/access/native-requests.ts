import { lockCommandCodec, lockQueryCodec, type LockCommand } from '@quorate/codec-protobuf/lock';
import { ConsensusError } from '@quorate/interface';
import { JuteReader } from '../jute/jute-reader.ts';
import { lockCommands, lockQueries } from '../machine/lock-commands.ts';
import type { Caller } from '../machine/znodes/acl.ts';
import { nodeLockCommand, readNodeLockFields, type NodeLockKind } from '../machine/znodes/node-lock-commands.ts';
import { isTreeCommand, treeCommandKinds } from '../machine/znodes/tree-commands.ts';
import { isVersion3Command, readPresentedKey, sessionKeyCommands, version3Kinds } from '../machine/version-3.ts';
import { signedBy, type Access, type Denial } from './policy.ts';

/** An authenticated client of the native port, with the checks that apply to it. */
export interface NativeCaller extends Caller {
  readonly address: string;
  /** The owner that is recorded for the sessions that this client opens. */
  readonly owner: string;
  refusal(access: Access): ConsensusError | undefined;
  sessionRefusal(session: number): ConsensusError | undefined;
  /** Returns the session id if the session exists, 0 if it does not, and undefined while a linearizable read is finding out. */
  resolveSession(session: number): number | undefined;
  /**
   * True if state machine version 3 (session owners and caller identities) is active. Undefined while a linearizable read is
   * finding out.
   */
  hasVersion3(): boolean | undefined;
}

type Checked = Uint8Array | ConsensusError;

export const notReady: ConsensusError = new ConsensusError(
  'E_NOT_READY',
  'this member is catching up. Try again.',
  'not-applied',
);

const noBytes = new Uint8Array(0);

const membersOnly = new ConsensusError(
  'E_PERMISSION',
  'only cluster members may send this command. Build the command with lockCommands, or use the HTTP API or a ZooKeeper client instead.',
  'not-applied',
);

export function denied(denial: Denial): ConsensusError;
export function denied(denial: Denial | undefined): ConsensusError | undefined;
export function denied(denial: Denial | undefined): ConsensusError | undefined {
  return denial && new ConsensusError(denial.code, denial.text, 'not-applied');
}

const nodeLockKinds: readonly NodeLockKind[] = ['acquireNodeLock', 'cancelNodeLock', 'releaseNodeLock', 'closeSession'];

/**
 * Authorizes a client's command. Returns the command to propose, possibly rewritten, or the error to reject it with. Commands
 * that have no rule here are internal to the members, so clients may not send them.
 */
export function checkCommand(bytes: Uint8Array, caller: NativeCaller): Checked {
  return isVersion3Command(bytes) ? checkKeyed(bytes, caller) : checkUnkeyed(bytes, caller);
}

function checkKeyed(bytes: Uint8Array, caller: NativeCaller): Checked {
  const reader = new JuteReader(bytes, 2);
  switch (bytes[1]) {
    case version3Kinds.openSession: {
      const fields = { ttlMs: reader.long(), name: reader.text(), metadata: reader.buffer() ?? noBytes, key: reader.text() };
      return reader.failed ? membersOnly : sessionKeyCommands.openSession({ ...fields, owner: caller.owner });
    }
    case version3Kinds.keepAlive: {
      const sessions = reader.list(readPresentedKey).map(({ session }) => session);
      return renewalRefusal(sessions, caller) ?? bytes;
    }
    case version3Kinds.withKey: {
      const key = readPresentedKey(reader);
      const command = checkUnkeyed(reader.buffer() ?? noBytes, caller);
      return command instanceof Uint8Array ? sessionKeyCommands.withKey(key, command) : command;
    }
    default:
      return membersOnly;
  }
}

function checkUnkeyed(bytes: Uint8Array, caller: NativeCaller): Checked {
  if (isTreeCommand(bytes)) return checkNodeLock(bytes, caller);
  const command = lockCommandCodec.decode(bytes);
  return command === undefined ? membersOnly : checkLockCommand(command, bytes, caller);
}

export function checkQuery(bytes: Uint8Array, caller: NativeCaller): Checked {
  const query = lockQueryCodec.decode(bytes);
  return query?.kind === 'session' ? inSession(query.session, caller, lockQueries.session) : bytes;
}

function checkLockCommand(command: LockCommand, bytes: Uint8Array, caller: NativeCaller): Checked {
  switch (command.kind) {
    case 'open-session': {
      const hasOwners = caller.hasVersion3();
      if (hasOwners === undefined) return notReady;
      return hasOwners ? sessionKeyCommands.openSession({ ...command, key: '', owner: caller.owner }) : bytes;
    }
    case 'keep-alive':
      return renewalRefusal(command.sessions, caller) ?? bytes;
    case 'close-session':
      // This form of the command names no caller, and would delete the session's ephemeral znodes whatever their ACLs say.
      return caller.hasVersion3() === false
        ? inSession(command.session, caller, lockCommands.closeSession)
        : checkNodeLock(nodeLockCommand('closeSession', { session: command.session, address: '' }), caller);
    case 'acquire':
    case 'cancel':
    case 'release':
    case 'proclaim':
      return inSession(command.session, caller, (session) => lockCommandCodec.encode({ ...command, session }));
    case 'force-release':
      return caller.refusal('administrator') ?? lockCommandCodec.encode({ ...command, by: signedBy(caller, command.by) });
    case 'check':
      return bytes;
    default:
      return membersOnly;
  }
}

/**
 * Checks that the caller may renew all of these sessions. Unknown ids are let through so that the reply can list them as gone; at
 * worst this renews a session that another client has just opened.
 */
function renewalRefusal(sessions: readonly number[], caller: NativeCaller): ConsensusError | undefined {
  for (const session of sessions) {
    const refusal = caller.sessionRefusal(session);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/**
 * Authorizes a node lock command. The address and identities in the command are untrusted, so they are replaced by those of the
 * client's link.
 */
function checkNodeLock(bytes: Uint8Array, caller: NativeCaller): Checked {
  const kind = nodeLockKinds.find((name) => treeCommandKinds[name] === bytes[1]);
  const fields = kind && readNodeLockFields(new JuteReader(bytes, 2), false);
  if (kind === undefined || fields === undefined) return membersOnly;
  const hasIdentities = caller.hasVersion3();
  if (hasIdentities === undefined) return notReady;
  const own = { address: caller.address, identities: hasIdentities ? caller.identities : undefined };
  return inSession(fields.session, caller, (session) => nodeLockCommand(kind, { ...fields, ...own, session }));
}

/**
 * Encodes a command for a session that the caller may use. An id that is unknown now could belong to another client by the time
 * the command is applied, so it is replaced by 0, which fails with `E_NO_SESSION`.
 */
function inSession(named: number, caller: NativeCaller, encode: (session: number) => Uint8Array): Checked {
  const session = caller.resolveSession(named);
  return session === undefined ? notReady : (caller.sessionRefusal(session) ?? encode(session));
}
