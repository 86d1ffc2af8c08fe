import { ConsensusError, consensusErrorCodes, encodeText } from '@quorate/interface';
import type { LinkId, ReadReport, Transport } from '@quorate/interface';
import type { ClientResults } from '@quorate/runtime';
import { causeLine, reportedMethods } from '@quorate/runtime/internal';
import type { AnswerConsumer } from '../reads/reads.ts';
import type { ReplySink } from '../commands/waiters.ts';

/** Added to an error's wire number if its outcome is unknown. */
const unknownOutcomeBit = 128;
const nothing = new Uint8Array(0);
/** The number of error codes that clients of every release know. */
const oldestCodeCount = consensusErrorCodes.indexOf('E_VERSION') + 1;
const maxTextLength = 1000;

/** False for newer codes, and for one that is not listed at all, as a `clientGuard` may make up. */
function isKnownToAll(code: ConsensusError['code']): boolean {
  const position = consensusErrorCodes.indexOf(code);
  return position >= 0 && position < oldestCodeCount;
}

/** Returns the wire number of an error (see `ClientResults.codes`). */
function wireCode({ code, outcome }: ConsensusError): number {
  const known = consensusErrorCodes.indexOf(isKnownToAll(code) ? code : 'E_USAGE') + 1;
  return outcome === 'unknown' ? known + unknownOutcomeBit : known;
}

/**
 * Returns the error text to send, which is empty unless it is asked for or older clients do not know the code. Sending a text with every rejection
 * would be too expensive under overload.
 */
function wireText(error: ConsensusError, explains: boolean, maxBytes: number): Uint8Array {
  if (isKnownToAll(error.code) && !explains) return nothing;
  const text = error.message.slice(0, maxTextLength);
  // A code unit takes up to three bytes.
  return encodeText(text + causeLine(error, maxBytes / 3 - text.length));
}

/** The next large response for a client is built only once the client's send queue is below this size. */
const shortQueueBytes = 1_048_576;

/** The state of the link to one native client. */
export class ClientLink implements AnswerConsumer {
  readonly link: LinkId;
  readonly maxBytes: number;
  up = true;
  wantsReports = false;
  /** The total size of this client's unanswered requests. */
  bytes = 0;
  /** The number of rounds of notices for which the client has waited since its last reply. */
  waitedRounds = 0;
  private readonly transport: Transport;
  private knowsHistory = false;

  constructor(transport: Transport, link: LinkId, maxBytes: number) {
    this.transport = transport;
    this.link = link;
    this.maxBytes = maxBytes;
  }

  /** Adds the id of the history to the first reply that can have it. The hello lacks it if the members have agreed on it later. */
  withHistory(message: ClientResults, history: string | undefined): ClientResults {
    if (this.knowsHistory || history === undefined) return message;
    this.knowsHistory = true;
    return { ...message, history };
  }

  get isGone(): boolean {
    return !this.up;
  }

  get hasRoom(): boolean {
    return this.queuedBytes < shortQueueBytes;
  }

  get queuedBytes(): number {
    return this.transport.queuedBytes(this.link);
  }
}

/**
 * Collects one client's replies, either to its reads or to the commands of one session, so that they leave in one frame per turn.
 */
export class Answers implements ReplySink {
  numbers: number[] = [];
  codes: number[] = [];
  lengths: number[] = [];
  results: Uint8Array[] = [];
  readonly link: ClientLink;
  readonly of: ClientResults['of'];
  readonly session: number;
  /**
   * The lowest sequence number that was rejected and has not been sent again. Commands with higher numbers are rejected too,
   * because the session could not apply them across the gap.
   */
  missing: number = Number.POSITIVE_INFINITY;
  /** The identity under which the link last sent commands in this session. It is set only if the member has a `clientGuard`. */
  owner: string | undefined = undefined;
  /** The size of each unanswered request, which is subtracted from the link's total when the request is answered. */
  private readonly open = new Map<number, number>();
  private readonly due: Set<Answers>;
  /** The read method of each reply that has not been sent yet. It is filled only if the client asked for reports. */
  private readonly methods = new Map<number, number>();

  constructor(link: ClientLink, key: { of: ClientResults['of']; session: number }, due: Set<Answers>) {
    this.link = link;
    this.of = key.of;
    this.session = key.session;
    this.due = due;
  }

  /** True if a request with this number is already in progress, so that a duplicate can be ignored. */
  expects(number: number): boolean {
    return this.open.has(number);
  }

  expect(number: number, bytes: number): void {
    this.open.set(number, bytes);
    this.link.bytes += bytes;
  }

  answer(number: number, error: ConsensusError | undefined, result: Uint8Array | undefined, explains = false): void {
    this.link.bytes -= this.open.get(number) ?? 0;
    this.open.delete(number);
    if (!this.link.up) return;
    const problem = error ?? this.tooLarge(result);
    const bytes =
      problem === undefined ? (result ?? nothing) : wireText(problem, explains || error === undefined, this.link.maxBytes);
    this.numbers.push(number);
    this.codes.push(problem === undefined ? 0 : wireCode(problem));
    this.lengths.push(bytes.length);
    if (bytes.length > 0) this.results.push(bytes);
    this.due.add(this);
  }

  /**
   * Replaces the collected replies with errors, so that their content is not disclosed. Commands that had succeeded get the
   * outcome `unknown`.
   */
  withhold(): void {
    const withheld = wireCode(new ConsensusError('E_SESSION_EXPIRED', 'the session belongs to another client.', 'unknown'));
    this.codes = this.codes.map((code) => (code === 0 ? withheld : code));
    this.lengths.fill(0);
    this.results = [];
  }

  /** Returns an error if the reply is too large for the link. A command with such a reply has still taken effect. */
  private tooLarge(result: Uint8Array = nothing): ConsensusError | undefined {
    const { maxBytes } = this.link;
    if (result.length <= maxBytes) return undefined;
    const advice = this.of === 'commands' ? 'The command was applied: read its result in parts' : 'Request less at a time';
    const text = `the response has ${result.length} bytes, but the limit is ${maxBytes}. ${advice}.`;
    return new ConsensusError('E_TOO_LARGE', text, this.of === 'commands' ? 'unknown' : 'not-applied');
  }

  /** Returns the `onServed` callback for a read, if the client asked for reports. */
  reporter(number: number): ((report: ReadReport) => void) | undefined {
    return this.link.wantsReports ? ({ method }) => this.methods.set(number, reportedMethods.indexOf(method)) : undefined;
  }

  takeMethods(numbers: readonly number[]): readonly number[] {
    if (this.of === 'commands') return [];
    const methods = numbers.map((number) => this.methods.get(number) ?? 0);
    for (const number of numbers) this.methods.delete(number);
    return methods;
  }

  /** False if the link's send queue is long, counting the replies that were collected in this turn. */
  get hasRoom(): boolean {
    return this.results.reduce((sum, { length }) => sum + length, this.link.queuedBytes) < shortQueueBytes;
  }

  get idle(): boolean {
    return this.open.size === 0;
  }
}
