import type { Until } from '@quorate/groups/assembly';
import { at } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import type { Shards } from '@quorate/shards/internal';
import { unexpectedCodes } from '../cluster/node-cluster.ts';
import type { NodeCluster, RunningNode } from '../cluster/node-cluster.ts';
import { encodeCommand } from './list-records.ts';
import type { KeySet } from './list-records.ts';
import type { Found, RecordCall, RecordHistory, SpaceKey } from './record-history.ts';
import { spaceNames } from './space-operator.ts';

/** What a transaction does with a list. */
export interface ListStep extends SpaceKey {
  readonly does: 'append' | 'read' | 'refuse';
  readonly ifVersion?: number;
}

/** What the clients of all nodes share. */
export interface ClientSetting {
  readonly nodes: NodeCluster;
  readonly keys: KeySet;
  readonly history: RecordHistory;
  readonly nextValue: () => number;
  /** True once the cluster has settled after the faults. */
  readonly mustSucceed: () => boolean;
}

/** A call in flight. */
export interface PendingCall extends RecordCall {
  readonly calledMs: number;
  /** Present for `readTogether`. */
  readsUntilMs?: number;
}

type Page = Pick<Parameters<Shards['records']['readPage']>[1], 'start' | 'end' | 'isReverse' | 'maxEntries'>;
type Finish = (error: ConsensusError | undefined, succeeded: () => void) => void;

/** The program on one node: it makes calls, checks what can be checked at once, and records them in the history. */
export class RecordClient {
  readonly node: RunningNode;
  readonly shards: Shards;
  readonly pending: Set<PendingCall> = new Set();
  readonly unknown: PendingCall[] = [];
  private readonly setting: ClientSetting;
  private hasEnded = false;

  constructor(setting: ClientSetting, node: RunningNode, shards: Shards) {
    this.setting = setting;
    this.node = node;
    this.shards = shards;
  }

  /** A call ends with its node's process. */
  ended(): void {
    this.hasEnded = true;
    for (const call of this.pending) this.lost(call, 'its node ended');
    this.pending.clear();
  }

  /** Runs a transaction. Each append to a list with a flag also toggles the flag. */
  transact(wanted: readonly ListStep[], timeoutMs: number): void {
    const { nodes, keys, history, nextValue } = this.setting;
    const value = nextValue();
    const steps = wanted.flatMap(({ space, key, does, ifVersion }) => {
      const flag = keys.flags.get(key);
      const step = { space, key, does, ifVersion, command: does === 'read' ? undefined : encodeCommand(does, value) };
      if (flag === undefined || does === 'refuse') return [step];
      return [step, { space, key: flag, does, ifVersion: undefined, command: step.command && encodeCommand('toggle', value) }];
    });
    const appends = wanted.flatMap(({ space, key, does }) => (does === 'append' ? { space, key, value } : []));
    this.call({ what: 'transact', keys: steps, appends, timeoutMs }, (call, until, finish) =>
      this.shards.records.transact(steps, until, (error, outcome) =>
        finish(error, () => {
          const failures = outcome !== undefined && 'failures' in outcome ? outcome.failures : [];
          const results = outcome !== undefined && 'results' in outcome ? outcome.results : [];
          for (const [i, { key, does, ifVersion }] of steps.entries()) {
            const failure = failures.find(({ step }) => step === i);
            const version = (failure ?? results[i])?.version ?? ifVersion;
            const refusal = does === 'refuse' ? 'refused' : undefined;
            const cause = ifVersion !== undefined && version !== ifVersion ? 'version' : refusal;
            if (failure?.cause !== cause)
              this.violate(call, `the step on ${key} had the failure ${failure?.cause}, not ${cause}`);
            if (cause !== undefined) nodes.count(cause === 'version' ? 'step found another version' : 'step refused');
          }
          if (failures.length > 0) return history.failed(call, 'failed', 'a step failed');
          if (steps.some(({ space }) => space !== at(steps, 0).space)) nodes.count('transaction over two spaces committed');
          return history.succeeded(call, foundIn(steps, results));
        }),
      ),
    );
  }

  /** Reads keys at one moment. `then` runs after a success, outside the node's turn. */
  read(keys: readonly SpaceKey[], timeoutMs: number, then?: (found: readonly Found[]) => void): void {
    const { records } = this.shards;
    const { time } = this.setting.nodes.scene.world;
    this.call({ what: keys.length === 1 ? 'read' : 'readTogether', keys, appends: [], timeoutMs }, (call, until, finish) => {
      const done: Parameters<typeof records.readTogether>[2] = (error, results = []) =>
        finish(error, () => {
          const found = foundIn(keys, results);
          this.setting.history.succeeded(call, found);
          if (then !== undefined) time.at(time.nowMs, () => then(found));
        });
      if (keys.length === 1)
        return records.read(at(keys, 0), { until, isLocal: false }, (error, one) => done(error, one && [one]));
      call.readsUntilMs = until.deadlineMs;
      return records.readTogether(keys, until, done);
    });
  }

  /** Reads a page of a scan, which is one atomic read of every key in the range that it has covered. */
  scan(space: number, page: Page, timeoutMs: number): void {
    const { keys, history } = this.setting;
    this.call({ what: 'scan', keys: [{ space, key: page.start }], appends: [], timeoutMs }, (call, until, finish) =>
      this.shards.records.readPage(space, { ...page, maxBytes: 1024, until, isLocal: false }, (error, reply) =>
        finish(error, () => {
          const { entries = [], next = '' } = reply ?? {};
          const [start, end] = page.isReverse ? [next, page.end] : [page.start, next];
          const covered = keys.all.filter((key) => start <= key && key < end);
          const records = new Map(entries);
          const expected = (page.isReverse ? covered.toReversed() : covered).filter((key) => records.has(key));
          const isInside = page.start <= start && start < end && end <= page.end && entries.length <= page.maxEntries;
          if (!isInside || expected.join() !== entries.map(([key]) => key).join())
            this.violate(call, `${JSON.stringify(page)} returned [${[...records.keys()].join()}], and continues at ${next}`);
          history.succeeded(
            call,
            covered.map((key) => ({ space, key, ...(records.get(key) ?? { version: 0, bytes: undefined }) })),
          );
        }),
      ),
    );
  }

  /** Makes a call, which is pending until `run` finishes it. */
  call(
    {
      what,
      keys,
      appends,
      timeoutMs,
    }: { what: string; keys: readonly SpaceKey[]; appends: RecordCall['appends']; timeoutMs: number },
    run: (call: PendingCall, until: Until, finish: Finish) => void,
  ): void {
    // An earlier call of the same action may have crashed the process.
    if (this.hasEnded) return;
    const { machine, context } = this.node;
    const { process } = machine;
    const calledMs = this.setting.nodes.scene.world.time.nowMs;
    const note = `${what} at node ${machine.id} at ${calledMs.toFixed(1)} ms`;
    const call = { ...this.setting.history.begin({ process: machine.id, note, appends }), calledMs };
    this.pending.add(call);
    process?.input(() =>
      run(call, { deadlineMs: context.host.monotonicMs() + timeoutMs }, (error, succeeded) => {
        if (!process.alive) return;
        if (!this.pending.delete(call)) this.violate(call, 'it ended twice');
        else if (error === undefined) succeeded();
        else this.failed(call, keys, error);
      }),
    );
  }

  private failed(call: PendingCall, keys: readonly SpaceKey[], { code, message, outcome }: ConsensusError): void {
    const { nodes, history, mustSucceed } = this.setting;
    const mayBeDropped = keys.some(({ space }) => space !== nodes.directory?.spaceNamed(spaceNames[0])?.id);
    const isRead = !call.note.startsWith('transact');
    if (unexpectedCodes.has(code) || (code === 'E_NO_SPACE' && !mayBeDropped) || (isRead && outcome !== 'not-applied'))
      this.violate(call, `it failed with the outcome ${outcome}: ${message}`);
    // Even now the placer moves leaders, and jitter has no bound. If the former leader's refusal comes too late, the command is in doubt, and
    // the workload repeats it.
    else if (mustSucceed() && outcome !== 'unknown')
      nodes.scene.world.ledger.violate('progress', `${call.note} failed after the faults: ${message}`);
    if (outcome === 'unknown') return this.lost(call, code);
    nodes.count('call failed as not applied');
    return history.failed(call, 'failed', code);
  }

  private lost(call: PendingCall, cause: string): void {
    if (call.appends.length > 0) this.unknown.push(call);
    this.setting.history.failed(call, 'unknown', cause);
  }

  private violate({ note }: RecordCall, text: string): void {
    this.setting.nodes.scene.world.ledger.violate('true-outcomes', `${note}: ${text}`);
  }
}

function foundIn(keys: readonly SpaceKey[], results: readonly Omit<Found, keyof SpaceKey>[]): Found[] {
  return keys.map(({ space, key }, i) => ({ space, key, ...at(results, i) }));
}
