import { BlockEncoder, plainBlock, post, type Field } from '../harness/block-encoder.ts';
import { Flag, frame, padded, pattern, ping, preface, reset, Setting, settings, settingsAck } from '../harness/frames.ts';
import { windowUpdate, words } from '../harness/frames.ts';
import type { Dice } from './dice.ts';

/** A request as the client meant it. */
export interface Request {
  readonly id: number;
  readonly path: string;
  readonly fields: readonly Field[];
  readonly body: Buffer;
  trailers?: readonly Field[];
  sentBytes: number;
  isCanceled: boolean;
}

/** What a client may send, whenever the server answers. In the end all requests are complete or canceled, and all windows are wide. */
export class Conversation {
  readonly frames: Buffer[] = [preface];
  readonly requests: Request[] = [];
  private readonly dice: Dice;
  private readonly encoder = new BlockEncoder();
  private readonly open = new Set<Request>();
  /** Few lists, so that blocks repeat. */
  private readonly lists: Field[][];
  /** Where it is set, all requests have this one field, whose value changes at times. Then equal blocks have different meanings. */
  private token: Field | undefined;

  constructor(dice: Dice, paths: readonly string[]) {
    this.dice = dice;
    this.lists = Array.from({ length: 1 + dice.below(4) }, () => Array.from({ length: dice.below(4) }, () => this.field()));
    this.token = dice.oneIn(4) ? this.field() : undefined;
    this.frames.push(this.settings(), settingsAck);
    for (let moves = 5 + dice.below(40); moves > 0; moves--) {
      const kind = dice.below(10);
      if (kind < 4) this.begin(dice.pick(paths));
      else if (kind < 7 && this.open.size > 0) this.continue(dice.pick([...this.open]));
      else this.frames.push(this.control());
    }
    while (this.open.size > 0) this.continue(dice.pick([...this.open]));
    this.frames.push(settings([Setting.window, 1 << 24]), windowUpdate(0, 1 << 26));
  }

  private begin(kind: string): void {
    const { dice } = this;
    const path = kind === '/bytes' ? `/bytes/${dice.oneIn(3) ? dice.below(100_000) : dice.size(1000)}` : kind;
    const id = (this.requests.at(-1)?.id ?? -1) + dice.pick([2, 2, 2, 6]);
    const body = pattern(dice.size(40_000), id);
    if (this.token !== undefined && dice.oneIn(3)) this.token = this.field();
    const fields = this.token === undefined ? [...dice.pick(this.lists)] : [this.token];
    if (dice.oneIn(6)) fields.push(dice.oneIn(2) ? this.field() : ['content-length', `${body.length}`]);
    const request = { id, path, fields, body, sentBytes: 0, isCanceled: false };
    const isComplete = body.length === 0 && dice.oneIn(2);
    this.requests.push(request);
    if (!isComplete) this.open.add(request);
    const block =
      this.token === undefined
        ? this.encoded(post(path, ...fields))
        : Buffer.concat([plainBlock(post(path)), this.encoder.encode(fields, { literal: 'indexing' })]);
    this.block(id, block, isComplete ? Flag.endStream : 0);
  }

  private continue(request: Request): void {
    const { dice } = this;
    const { id, body, sentBytes } = request;
    const piece = body.subarray(sentBytes, sentBytes + dice.pick([dice.size(16_000), 16_000]));
    request.sentBytes += piece.length;
    const ending = request.sentBytes < body.length ? 'later' : dice.pick(['now', 'now', 'later', 'trailers']);
    const flags = ending === 'now' ? Flag.endStream : 0;
    if (dice.oneIn(5)) this.frames.push(frame('data', id, padded(piece, dice.size(255)), flags | Flag.padded));
    else this.frames.push(frame('data', id, piece, flags));
    if (ending === 'trailers') this.block(id, this.encoded((request.trailers = [this.field()])), Flag.endStream);
    if (ending !== 'later') this.open.delete(request);
  }

  private encoded(fields: readonly Field[]): Buffer {
    const { dice, encoder } = this;
    const sizes = dice.oneIn(10) ? [dice.size(4096), dice.pick([4096, 300])].toSorted((a, b) => a - b) : [];
    const style = { literal: dice.pick(['indexing', 'indexing', 'plain', 'never'] as const), isHuffman: dice.oneIn(2) };
    return Buffer.concat([...sizes.map((bytes) => encoder.resize(bytes)), encoder.encode(fields, style)]);
  }

  private block(id: number, block: Buffer, endFlag: number): void {
    const { dice } = this;
    const [first = block, ...others] = dice.oneIn(5) ? dice.cut(block) : [block];
    const flags = endFlag | dice.pick([0, 0, 0, Flag.padded, Flag.priority, Flag.padded | Flag.priority]);
    const payload = (flags & Flag.priority) === 0 ? first : Buffer.concat([words(0), Buffer.of(7), first]);
    const whole = (flags & Flag.padded) === 0 ? payload : padded(payload, dice.size(255));
    this.frames.push(frame('headers', id, whole, flags | (others.length === 0 ? Flag.endHeaders : 0)));
    for (const [place, piece] of others.entries())
      this.frames.push(frame('continuation', id, piece, place === others.length - 1 ? Flag.endHeaders : 0));
  }

  private control(): Buffer {
    const { dice } = this;
    const kind = dice.below(9);
    if (kind === 0) return ping;
    if (kind === 1) return this.settings();
    if (kind === 2) return frame('unknown', dice.below(50), pattern(dice.size(100)), dice.below(256));
    if (kind === 3) return frame('priority', 1 + dice.below(50), Buffer.concat([words(0), Buffer.of(1)]));
    if (kind < 6 || this.requests.length === 0) return windowUpdate(0, 1 + dice.size(70_000));
    const request = dice.pick(this.requests);
    if (kind < 8 || request.isCanceled) return windowUpdate(request.id, 1 + dice.size(70_000));
    request.isCanceled = true;
    this.open.delete(request);
    return reset(request.id);
  }

  private settings(): Buffer {
    const { dice } = this;
    const choices = [
      [Setting.window, dice.pick([dice.size(70_000), 200_000])],
      [Setting.frameSize, 16_384 + dice.size(100_000)],
      [Setting.tableSize, dice.size(8192)],
      [99, 1],
    ] as const;
    return settings(...choices.filter(() => dice.oneIn(2)));
  }

  private field(): Field {
    const { dice } = this;
    const value = Array.from({ length: dice.size(dice.oneIn(10) ? 1000 : 20) }, () => String.fromCodePoint(33 + dice.below(223)));
    return [dice.pick(['a', 'token', 'grpc-timeout', `x-${dice.below(9)}`]), value.join('')];
  }
}
