import type { Tenure } from '@quorate/interface';
import { Method, WatchHub } from '@quorate/kv/state-machine';
import type { WatchOutput, WatchStream } from '@quorate/kv/state-machine';
import { kvUnderTest } from '../services.ts';
import { KvWorkload } from '../workloads/kv/kv-workload.ts';
import { baselinePlan } from './baseline-plan.ts';
import { withFastClock } from './decorate-machine.ts';
import type { KnownBug } from './injected-bug.ts';

const runs: Pick<KnownBug, 'seconds' | 'change'> = {
  seconds: 4,
  change: (plan) => baselinePlan(plan, { workload: { clients: 2, operationsPerSecond: 40, keys: 3 } }),
};

class DroppingHub extends WatchHub {
  override open(output: WatchOutput): WatchStream {
    return super.open({
      isFull: false,
      send: (revision, pieces) => {
        const hasEvents = pieces.length > 1;
        if (!hasEvents || !output.isFull) output.send(revision, pieces);
      },
    });
  }
}

function underTenure(change: (tenure: Tenure) => Tenure): KnownBug['plants'] {
  return () => ({ machine: (machine) => ({ ...machine, duties: (tenure) => machine.duties?.(tenure && change(tenure)) }) });
}

/** Bugs of watches and leases. */
export const kvBugs: readonly KnownBug[] = [
  {
    ...runs,
    name: 'dropped-events',
    text: 'watch events are dropped while a slow watcher applies backpressure',
    plants: () => ({}),
    service: { ...kvUnderTest, workload: (scene) => new KvWorkload(scene, DroppingHub) },
  },
  {
    ...runs,
    name: 'early-expiry',
    text: 'the clock with which the leader expires leases runs 25 % too fast',
    plants: underTenure((tenure) => withFastClock(tenure, 1.25)),
  },
  {
    ...runs,
    name: 'endless-lease',
    text: 'the leader never proposes the expiry of a lease',
    plants: underTenure((tenure) => ({ ...tenure, propose: () => undefined })),
  },
];

/** The store of one member skips one command: from then on its state differs although its log is the same. */
export const forgottenCommand: KnownBug = {
  name: 'forgotten-command',
  text: 'the state machine of member 2 skips one command',
  plants: () => ({
    machine: (machine, member) => {
      if (member !== 2) return machine;
      let puts = 0;
      let answer = new Uint8Array(0);
      return {
        ...machine,
        apply: (command, stamp, out) => {
          if (command[0] !== Method.put) return machine.apply(command, stamp, out);
          puts += 1;
          // The client gets the reply to the previous put, and notices nothing.
          if (puts === 50) return out.reply(answer);
          const reply = (result: Uint8Array): void => {
            answer = result.slice();
            out.reply(result);
          };
          machine.apply(command, stamp, { awaited: true, reply, emit: (event) => out.emit(event) });
        },
      };
    },
  }),
  seconds: 10,
  change: (plan) => baselinePlan(plan),
};
