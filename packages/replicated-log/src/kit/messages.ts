import { decodeConfig, decodeText, encodeConfig, encodeText, lastOf, payloadBytes } from '@quorate/interface';
import type { EntryBatch, SnapshotMeta } from '@quorate/interface';
import { isCount, malformedContents, malformedSnapshot } from '../log/entry-checks.ts';
import { noEntries } from '../outbox.ts';
import type { LogSlice, MessageDeclarations } from './protocol.ts';
import { misuse } from './usage.ts';

/** A message of the author or of the kit. Between cores, its slice has no entries, because those travel beside the message. */
export interface Message {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** The kit's own messages, which confirm and forward reads. No declared type can have a colon. */
export const readMessages = {
  'kit:probe': { epoch: 'count', round: 'count' },
  'kit:probeOk': { epoch: 'count', round: 'count' },
  'kit:read': { incarnation: 'count', context: 'count' },
  'kit:readIndex': { incarnation: 'count', context: 'count', index: 'count' },
} as const;

const fieldTests = {
  count: (value: unknown) => isCount(value as number),
  boolean: (value: unknown) => typeof value === 'boolean',
  slice: isSlice,
};

interface Shape {
  readonly fields: readonly (readonly [name: string, type: keyof typeof fieldTests])[];
  /** The name of the field that holds a slice. */
  readonly slice: string | undefined;
}

/** Validates, encodes and describes the messages of one protocol. The encoding is a JSON array of the type and the fields in order. */
export class Messages {
  readonly #shapes = new Map<string, Shape>();

  constructor(declared: MessageDeclarations) {
    for (const [type, fields] of Object.entries(declared)) checkDeclaration(type, fields);
    for (const [type, declaration] of Object.entries<MessageDeclarations[string]>({ ...declared, ...readMessages })) {
      const fields = Object.entries(declaration);
      this.#shapes.set(type, { fields, slice: fields.find(([, kind]) => kind === 'slice')?.[0] });
    }
  }

  /** Returns why a message differs from its declaration, or undefined if it does not. */
  problemOf(message: Message | undefined): string | undefined {
    const shape = this.#shapes.get(message?.type ?? '');
    if (message === undefined || shape === undefined) return 'a message of a type that is not declared';
    for (const [name, type] of shape.fields)
      if (!fieldTests[type](message[name])) return `a message ${message.type} whose field ${name} is not of the type "${type}"`;
    return undefined;
  }

  /** Checks a message of the author, and returns a copy of it and the entries that travel beside it. */
  pack(given: Message): { readonly message: Message; readonly entries: readonly EntryBatch[] } {
    const problem = this.problemOf(given);
    const shape = problem === undefined ? this.#shapes.get(given.type) : undefined;
    if (shape === undefined) throw misuse(`cannot send ${problem}: ${describe(given)}. Make it agree with "messages".`);
    const message: Record<string, unknown> = { type: given.type };
    for (const [name] of shape.fields) message[name] = given[name];
    for (const name in given)
      if (!(name in message)) throw misuse(`the message ${given.type} has no field ${name}. Declare it in "messages".`);
    if (shape.slice === undefined) return { message: message as Message, entries: noEntries };
    const { entries, ...head } = given[shape.slice] as LogSlice;
    message[shape.slice] = head;
    return { message: message as Message, entries };
  }

  /** Joins a received message and its entries. Returns an error text if either is malformed. */
  unpack(message: Message, entries: readonly EntryBatch[]): Message | string {
    const problem = this.problemOf(message);
    if (problem !== undefined) return problem;
    const field = this.#shapes.get(message.type)?.slice;
    if (field === undefined) return entries.length === 0 ? message : `a message ${message.type} with entries`;
    const slice = { ...(message[field] as LogSlice), entries };
    return malformedEntries(slice) ?? { ...message, [field]: slice };
  }

  encode(message: Message): Uint8Array {
    const values: unknown[] = [message.type];
    for (const [name, type] of this.#shapes.get(message.type)?.fields ?? [])
      values.push(type === 'slice' ? sliceToJson(message[name] as LogSlice) : message[name]);
    return encodeText(JSON.stringify(values));
  }

  decode(head: Uint8Array): Message | undefined {
    try {
      const [type, ...values] = JSON.parse(decodeText(head) ?? '') as [string, ...unknown[]];
      const message: Record<string, unknown> = { type };
      for (const [i, [name, kind]] of (this.#shapes.get(type)?.fields ?? []).entries())
        message[name] = kind === 'slice' ? sliceFromJson(values[i]) : values[i];
      return this.problemOf(message as Message) === undefined ? (message as Message) : undefined;
    } catch {
      return undefined; // The head is not JSON, or not an array.
    }
  }
}

/** Formats a message as one line, such as `prepareOk view=3 op=17`. */
export function describe(message: Message | undefined): string {
  const { type, ...fields } = message ?? { type: undefined };
  const words = Object.entries(fields).map(([name, value]) => {
    if (isSlice(value)) return `${name}=(${value.snapshot ? 'snapshot at' : 'after'} ${value.after} of epoch ${value.epoch})`;
    return `${name}=${typeof value === 'number' ? value : JSON.stringify(value)}`;
  });
  return [String(type), ...words].join(' ').slice(0, 400);
}

function checkDeclaration(type: string, fields: MessageDeclarations[string] | undefined): void {
  if (!/^[a-z]\w*$/iu.test(type) || typeof fields !== 'object' || fields === null)
    throw misuse(`the message "${type}" needs a name of letters and digits, and an object of fields such as { view: 'count' }.`);
  for (const [name, kind] of Object.entries(fields)) {
    if (name === 'type') throw misuse(`the message ${type} declares "type", which holds the message's name. Rename the field.`);
    if (!Object.hasOwn(fieldTests, kind))
      throw misuse(`the field ${type}.${name} has an unknown type. Use one of: ${Object.keys(fieldTests).join(', ')}.`);
  }
  if (Object.values(fields).filter((kind) => kind === 'slice').length > 1)
    throw misuse(`the message ${type} has several slices. Send each in a message of its own.`);
}

function isSlice(value: unknown): value is LogSlice {
  const { after, epoch, snapshot } = (value ?? {}) as LogSlice;
  if (!isCount(after) || !isCount(epoch)) return false;
  if (snapshot === undefined) return true;
  const { id, index, configs, stateMachine, version } = snapshot;
  return (
    typeof id === 'string' &&
    /^[a-z\d-]+$/iu.test(id) &&
    typeof stateMachine === 'string' &&
    isCount(version) &&
    configs.every((config) => decodeConfig(encodeConfig(config)) !== undefined) &&
    malformedSnapshot(snapshot) === undefined &&
    index === after &&
    snapshot.epoch.round === epoch &&
    snapshot.epoch.owner === 0
  );
}

function malformedEntries({ after, epoch, entries, snapshot }: LogSlice): string | undefined {
  if (snapshot !== undefined && entries.length > 0) return 'the offer of a snapshot with entries';
  let [last, newest] = [after, Math.max(1, epoch)];
  for (const batch of entries) {
    if (batch.first !== last + 1 || batch.count < 1 || !isCount(lastOf(batch))) return 'entries that are not consecutive';
    if (!isCount(batch.epoch.round) || batch.epoch.round < newest || batch.epoch.owner !== 0)
      return 'entries with an invalid epoch';
    const problem = malformedContents(batch);
    if (problem !== undefined) return problem;
    if (batch.kind !== 'command' && (batch.kind !== 'noop' || payloadBytes(batch) > 0)) return 'entries of an invalid kind';
    [last, newest] = [lastOf(batch), batch.epoch.round];
  }
  return undefined;
}

// The kit keeps no bytes of its own in a snapshot's metadata, so the field `core` is not sent.
function sliceToJson({ after, epoch, snapshot }: LogSlice): unknown {
  return snapshot === undefined ? [after, epoch] : [after, epoch, { ...snapshot, core: undefined }];
}

function sliceFromJson(json: unknown): Omit<LogSlice, 'entries'> {
  const [after, epoch, snapshot] = json as [number, number, SnapshotMeta?];
  return snapshot === undefined ? { after, epoch } : { after, epoch, snapshot: { ...snapshot, core: new Uint8Array(0) } };
}
