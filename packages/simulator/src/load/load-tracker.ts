import type { ConsensusError, Crc32 } from '@quorate/interface';
import { commandHash } from '../recording/command-hash.ts';
import type { Ledger } from '../recording/ledger.ts';
import type { Observer } from '../recording/observer.ts';

/** A request of an overload, from the call to its answer. */
interface LoadRequest {
  readonly askedMs: number;
  /** `late` means that the request failed with an unknown outcome, so its client is no longer waiting. */
  state: 'open' | 'done' | 'refused' | 'late';
  isApplied: boolean;
}

/** The results of the requests in a period. */
export interface LoadTally {
  readonly asked: number;
  /** Requests that were applied and answered while the client still waited. */
  readonly done: number;
  readonly refused: number;
  /** Requests that were applied after the client had stopped waiting. */
  readonly wasted: number;
  /** The codes of errors that have nothing to do with load. */
  readonly otherCodes: readonly string[];
}

/** The errors that overload is expected to cause. */
const loadCodes: ReadonlySet<string> = new Set(['E_OVERLOADED', 'E_TIMEOUT']);

/** Records every request of an overload: an acknowledged one must have been applied, and a refused one must never be. */
export class LoadTracker {
  readonly observer: Observer;
  private readonly ledger: Ledger;
  private readonly crc32: Crc32;
  private readonly requests = new Map<number, LoadRequest>();
  private readonly refusedAtMs: number[] = [];
  private readonly others: { readonly askedMs: number; readonly code: string }[] = [];

  constructor(ledger: Ledger, crc32: Crc32, commandOf?: (applied: Uint8Array) => Uint8Array) {
    this.ledger = ledger;
    this.crc32 = crc32;
    let seen = 0;
    this.observer = {
      applied: (_member, command, { index }) => {
        if (index <= seen) return;
        seen = index;
        if (this.requests.size > 0) this.recordApplied(commandOf?.(command) ?? command);
      },
    };
  }

  /** Records a request that a member shed before reading it. */
  recordShed(nowMs: number): void {
    this.refusedAtMs.push(nowMs);
  }

  /** Records a request, and returns the function that receives its answer. */
  ask(command: Uint8Array, askedMs: number): (error: ConsensusError | undefined) => void {
    const request: LoadRequest = { askedMs, state: 'open', isApplied: false };
    this.requests.set(commandHash(command, this.crc32), request);
    return (error) => this.answer(request, error);
  }

  private answer(request: LoadRequest, error: ConsensusError | undefined): void {
    const { ledger } = this;
    if (request.state !== 'open')
      ledger.violate(
        'overload',
        `a request was answered twice during an overload, the second time with ${error?.code ?? 'a result'}`,
      );
    if (error === undefined) {
      request.state = 'done';
      if (!request.isApplied) ledger.violate('overload', 'a request was acknowledged during an overload but never applied');
      return;
    }
    request.state = error.outcome === 'not-applied' ? 'refused' : 'late';
    if (request.state === 'refused' && request.isApplied) this.refusedAndApplied(error.code);
    if (!loadCodes.has(error.code)) this.others.push({ askedMs: request.askedMs, code: error.code });
  }

  private recordApplied(command: Uint8Array): void {
    const request = this.requests.get(commandHash(command, this.crc32));
    if (request === undefined) return;
    request.isApplied = true;
    if (request.state === 'refused') this.refusedAndApplied('an error');
  }

  private refusedAndApplied(code: string): void {
    this.ledger.violate(
      'overload',
      `a request was applied during an overload, although it was rejected with ${code} as not applied`,
    );
  }

  /** Counts the results of the requests that were sent from `fromMs` up to, but not including, `toMs`. */
  tally(fromMs: number, toMs: number): LoadTally {
    const isIn = (ms: number): boolean => ms >= fromMs && ms < toMs;
    const asked = [...this.requests.values()].filter(({ askedMs }) => isIn(askedMs));
    const away = this.refusedAtMs.filter(isIn).length;
    return {
      asked: asked.length + away,
      done: asked.filter(({ state }) => state === 'done').length,
      refused: asked.filter(({ state }) => state === 'refused').length + away,
      wasted: asked.filter(({ state, isApplied }) => state === 'late' && isApplied).length,
      otherCodes: [...new Set(this.others.filter(({ askedMs }) => isIn(askedMs)).map(({ code }) => code))],
    };
  }
}
