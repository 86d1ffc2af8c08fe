import { noEpoch } from '@quorate/interface';
import type { Epoch, Index, MessageCodec } from '@quorate/interface';

/** The position of a kind in this list is part of the wire format. */
const kinds = ['quiesce', 'quiesced', 'awake'] as const;

/**
 * A message of the wrapper. With `quiesce` a leader asks a member to stop its timers, and `quiesced` confirms that. `awake`
 * refuses the request, or says that the sender's timers run again.
 *
 * It is a class, so that it cannot be mistaken for a message of any core, and those need no envelope.
 */
export class QuiesceSignal {
  readonly kind: (typeof kinds)[number];
  /** Numbers a leader's requests, so that it can ignore the confirmation of an earlier one. */
  readonly request: number;
  /** The leader's epoch and applied index. Only `quiesce` uses them. */
  readonly epoch: Epoch;
  readonly index: Index;

  constructor(kind: QuiesceSignal['kind'], request = 0, epoch: Epoch = noEpoch, index: Index = 0) {
    this.kind = kind;
    this.request = request;
    this.epoch = epoch;
    this.index = index;
  }
}

/** A message of the wrapped core, or of the wrapper. */
export type QuiesceMessage<M> = M | QuiesceSignal;

// A signal is the byte `marker`, the version, the kind and four numbers. No protobuf message begins with the marker, so the
// built-in cores' messages pass unchanged. If another codec's message does, it gets the prefix `marker`, `escaped`.
const marker = 0;
const escaped = 0;
const version = 1;
const headerBytes = 3;
const signalBytes = headerBytes + 4 * 8;

/** Extends a core's codec with the signals. A signal of a newer version counts as malformed. */
export function withSignals<M>(codec: MessageCodec<M>): MessageCodec<QuiesceMessage<M>> {
  return {
    protocol: codec.protocol,
    version: codec.version,
    encode(message) {
      if (message instanceof QuiesceSignal) return encodeSignal(message);
      const head = codec.encode(message);
      if (head[0] !== marker) return head;
      const prefixed = new Uint8Array(2 + head.length);
      prefixed.set([marker, escaped]);
      prefixed.set(head, 2);
      return prefixed;
    },
    decode(head) {
      if (head[0] !== marker) return codec.decode(head);
      return head[1] === escaped ? codec.decode(head.subarray(2)) : decodeSignal(head);
    },
  };
}

function encodeSignal({ kind, request, epoch, index }: QuiesceSignal): Uint8Array {
  const bytes = new Uint8Array(signalBytes);
  bytes.set([marker, version, kinds.indexOf(kind)]);
  // Without a DataView, which would make V8 move each of these small arrays off its heap.
  let at = headerBytes;
  for (let value of [request, epoch.round, epoch.owner, index])
    for (const end = at + 8; at < end; value = Math.floor(value / 256)) bytes[at++] = value % 256;
  return bytes;
}

function decodeSignal(bytes: Uint8Array): QuiesceSignal | undefined {
  const kind = kinds[bytes[2] ?? kinds.length];
  if (bytes.length !== signalBytes || bytes[1] !== version || kind === undefined) return undefined;
  const numbers = [0, 1, 2, 3].map((field) => {
    let value = 0;
    for (let i = 7; i >= 0; i--) value = value * 256 + (bytes[headerBytes + 8 * field + i] ?? 0);
    return value;
  });
  if (!numbers.every((value) => Number.isSafeInteger(value))) return undefined;
  const [request, round = 0, owner = 0, index] = numbers;
  return new QuiesceSignal(kind, request, { round, owner }, index);
}

/** Formats a signal for traces. */
export function describeSignal({ kind, request, index }: QuiesceSignal): string {
  if (kind === 'awake') return 'Awake';
  return kind === 'quiesce' ? `Quiesce(request ${request}, index ${index})` : `Quiesced(request ${request})`;
}
