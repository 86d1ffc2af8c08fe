import type { CoreStatus } from '@quorate/interface';
import type { Message } from '../recording/recording.ts';
import { multiPaxosTerms } from './multi-paxos.ts';
import { raftTerms } from './raft.ts';
import { memberText, valueText } from './value-text.ts';
import { zabTerms } from './zab.ts';

/** What a message is for. The page gives each purpose a shape and a colour. */
export type Purpose = 'election' | 'replication' | 'heartbeat' | 'other';

/** A kind of message: its name in the paper, its purpose, and one sentence about it. */
export type MessageTerms = readonly [name: string, purpose: Purpose, meaning: string];

/** Named values, in the order in which the page lists them. */
export type Fields = Readonly<Record<string, string>>;

/** The vocabulary of a protocol's paper. */
export interface Terms {
  readonly title: string;
  /** The word for a period of leadership. */
  readonly epoch: string;
  /** The words for roles, if they differ from those of `RoleChange`. */
  readonly roles: Readonly<Record<string, string>>;
  readonly messages: Readonly<Record<string, MessageTerms>>;
  /** Returns the key in `messages`, if a kind of message has several uses. */
  readonly variantOf?: (kind: string, body: string) => string;
  /** Renames or combines the fields of a message. */
  readonly rename: (fields: Readonly<Record<string, unknown>>, kind: string) => Readonly<Record<string, unknown>>;
  /** Selects a member's variables. None of them changes with a mere heartbeat, which keeps a recording small. */
  readonly variables: (status: CoreStatus) => Fields;
}

const known = new Map([
  ['raft', raftTerms],
  ['multi-paxos', multiPaxosTerms],
  ['zab', zabTerms],
]);

/** Returns the vocabulary of a protocol. One that this package does not know keeps its own names. */
export function termsOf(protocol: string): Terms {
  return (
    known.get(protocol) ?? {
      title: protocol,
      epoch: 'epoch',
      roles: {},
      messages: {},
      rename: (fields) => fields,
      variables: ({ role, commit, last }) => ({ leader: memberText(role.leader), commit: `${commit}`, last: `${last}` }),
    }
  );
}

const replicaMessages: Readonly<Record<string, readonly [name: string, meaning: string]>> = {
  lives: ['Incarnations', 'Lists the starts of each member that the sender knows, so that a stale data directory is noticed.'],
  'lives-agreed': ['Handshake', 'Completes the handshake of a new connection.'],
  forward: ['Forward', 'Passes commands that a client sent to this member on to the leader.'],
  'progress-asked': ['Probe', 'Measures the round trip to a member, and asks how it is doing.'],
  progress: ['Probe answer', 'Tells how far the sender has come, and how slow its disk, event loop and links are.'],
  'state-hash': ['State hash', 'Lets the members compare their states.'],
  'snapshot-read': ['Snapshot request', 'Asks for a part of a snapshot.'],
  'snapshot-chunk': ['Snapshot chunk', 'Carries a part of a snapshot.'],
};

/** Returns the name, the purpose and the meaning of a message. */
export function termsOfMessage({ messages, variantOf }: Terms, { kind, isCore, body, entries }: Message): MessageTerms {
  const own = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
    Object.hasOwn(table, name) ? table[name] : undefined;
  if (!isCore) {
    const [name, meaning] = own(replicaMessages, kind) ?? [kind, 'Members exchange it under any protocol.'];
    return [name, 'other', `Not part of the protocol. ${meaning}`];
  }
  return own(messages, variantOf?.(kind, body) ?? kind) ?? [kind, entries === '' ? 'other' : 'replication', ''];
}

/** Returns the fields of a message under the names of the paper. */
export function fieldsOfMessage(terms: Terms, { kind, isCore, body, entries }: Message): Fields {
  const parsed: unknown = JSON.parse(body);
  const { kind: _kind, ...fields } = (typeof parsed === 'object' ? { ...parsed } : { value: parsed }) as Record<string, unknown>;
  const named = Object.entries(isCore ? terms.rename(fields, kind) : fields).filter(([, value]) => value !== undefined);
  return { ...Object.fromEntries(named.map(([name, value]) => [name, valueText(value)])), ...(entries !== '' && { entries }) };
}
