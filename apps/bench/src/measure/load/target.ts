import { at } from '@quorate/interface';
import type { Operation } from '../workload/workload.ts';

/** How an operation ended. `unknown` means that it may or may not have been applied. */
export type OperationOutcome = 'succeeded' | 'failed' | 'unknown';

/** Times and wake-ups of one successful hand-over of a lock. */
export interface HandOverSample {
  /** The time from sending the release until the next holder receives its grant. */
  readonly handOverMs: number;
  /** The time of an uncontended release, for reference. */
  readonly commitMs: number;
  /** The number of responses to waiting clients since the previous sample. */
  readonly wakeUps: number;
}

/** A client connection to which a load sends its operations. It stays open until the load process ends. */
export interface Target {
  /** Sends an operation. `done` is called once, asynchronously; `site` is the position of the client's site, if it has one. */
  send(operation: Operation, done: (outcome: OperationOutcome, handOver?: HandOverSample, site?: number) => void): void;
}

/** Makes a target of single requests send the `next` of an operation too. */
export function withFollowUps(target: Target): Target {
  const send: Target['send'] = (operation, done) => {
    const { next } = operation;
    target.send(operation, next === undefined ? done : (outcome) => (outcome === 'succeeded' ? send(next, done) : done(outcome)));
  };
  return { send };
}

/** Returns a function that says whose turn it is. Each position gets its weight's share of the turns, evenly spaced. */
export function weightedTurns(weights: readonly number[]): () => number {
  const due = weights.map((weight) => 0.5 / weight);
  return () => {
    const next = due.indexOf(Math.min(...due));
    due[next] = at(due, next) + 1 / at(weights, next);
    return next;
  };
}

/** Joins the targets of several sites, which take turns. */
export function inTurn(targets: readonly Target[], nextSite: () => number): Target {
  return {
    send(operation, done) {
      const site = nextSite();
      at(targets, site).send(operation, (outcome) => done(outcome, undefined, site));
    },
  };
}
