import type { Host } from '@quorate/interface';

/** The functions of a program with a plain state. Only mutations, commands and queries have types. */
export type CallKind = 'mutation' | 'command' | 'query' | 'selector' | 'listener';

/** The totals of one type of call since the start. */
export interface CallTotals {
  readonly state: string;
  readonly kind: CallKind;
  readonly type: string;
  calls: number;
  ms: number;
  /** The number of calls that took longer than the time slice. */
  overruns: number;
}

/** Records a call that began at `startMs` and has just returned. */
export type RecordCall = (kind: CallKind, type: string, startMs: number) => void;

/** The key of a function of a simulated host, which lets virtual time pass for a call. */
export const chargeKey: unique symbol = Symbol.for('quorate.chargeCall');
/** The key of a function that tells such a host which types of calls exist. */
export const callTypesKey: unique symbol = Symbol.for('quorate.callTypes');
export type ChargingHost = Pick<Host, 'monotonicMs'> & {
  readonly [chargeKey]?: ((kind: CallKind, type: string) => void) | undefined;
  readonly [callTypesKey]?: ((types: readonly string[]) => void) | undefined;
};

interface Tracked extends CallTotals {
  /** The time of the latest calls, as long as each has overrun the slice. */
  streakMs: number;
  warnedAtMs: number;
}

/** A collection or a preemption makes any call overrun the slice now and then, so a warning needs this much in a row. */
const warnStreakMs = 50;
const warnIntervalMs = 60_000;

/** Measures users' functions by type, on one member or on all replicas of a node, and names the slow ones. */
export class CallTimes {
  private readonly host: ChargingHost;
  private readonly states = new Map<string, Record<CallKind, Map<string, Tracked>>>();

  constructor(host: ChargingHost) {
    this.host = host;
  }

  /** Returns the function that records the calls of a state. Its types must come from the state's definition, so that they are few. */
  recorder(state: string, types: readonly string[], sliceMs: number, warn: (text: string) => void): RecordCall {
    const { host } = this;
    host[callTypesKey]?.(types);
    const kinds = this.states.get(state) ?? {
      mutation: new Map(),
      command: new Map(),
      query: new Map(),
      selector: new Map(),
      listener: new Map(),
    };
    this.states.set(state, kinds);
    return (kind, type, startMs) => {
      host[chargeKey]?.(kind, type);
      const nowMs = host.monotonicMs();
      const ms = nowMs - startMs;
      let totals: Tracked | undefined = kinds[kind].get(type);
      if (totals === undefined)
        kinds[kind].set(type, (totals = { state, kind, type, calls: 0, ms: 0, overruns: 0, streakMs: 0, warnedAtMs: -Infinity }));
      totals.calls += 1;
      totals.ms += ms;
      totals.streakMs = ms > sliceMs ? totals.streakMs + ms : 0;
      if (ms <= sliceMs) return;
      totals.overruns += 1;
      if (totals.streakMs < warnStreakMs || nowMs < totals.warnedAtMs + warnIntervalMs) return;
      totals.warnedAtMs = nowMs;
      warn(slowText(totals, ms, sliceMs));
    };
  }

  all(): readonly Readonly<CallTotals>[] {
    return [...this.states.values()].flatMap((kinds) => Object.values(kinds).flatMap((types) => [...types.values()]));
  }
}

function slowText({ state, kind, type, calls, overruns }: CallTotals, ms: number, sliceMs: number): string {
  const name = type === '' ? `a ${kind}` : `the ${kind} ${JSON.stringify(type)}`;
  const share = `${overruns} of ${calls} calls have overrun the time slice of ${sliceMs} ms`;
  const advice =
    overruns === 1 || overruns * 100 < calls
      ? 'Either some calls do much more than others, or the whole process was paused.'
      : 'Look records up by key instead of scanning them, or split the work.';
  return `${name} of ${state} has blocked the event loop for ${Math.round(ms)} ms; ${share}. ${advice}`;
}
