import type { Experiment } from '../virtual/experiment.ts';
import { putOf, rounded, runExperiment } from '../virtual/experiment.ts';
import { setupOf } from './variant-parts.ts';
import type { Variant } from './variants.ts';

/** Cost of a command for a cluster that does nothing else meanwhile. */
export interface CommitCost {
  /** Messages of the protocol per command, by kind. */
  readonly messages: Readonly<Record<string, number>>;
  readonly messagesInAll: number;
  /** Bytes of frames between members per command. */
  readonly bytes: number;
  /** Batches that were synced, per command and member. */
  readonly syncsPerMember: number;
  /** The number of message delays from when the leader receives a command until it commits it. */
  readonly commitDelays: number;
}

/** A load of `rounds` batches, each with `together` commands in one turn of the leader. */
interface Load {
  readonly rounds: number;
  readonly together: number;
}

/** One command at a time. */
const singleCommand: Load = { rounds: 10, together: 1 };

// These timers are so long that no heartbeat or timeout falls into the measurement.
const times = { electionTimeoutMs: 20_000, heartbeatMs: 9000, delayMs: 10 } as const;

/** Counts what commands cost in a cluster of `voters` whose leader has settled. */
export function measureCommitCost(variant: Variant, voters: number, seed = 1, load: Load = singleCommand): CommitCost {
  const { rounds, together } = load;
  return runExperiment(setupOf(variant, voters, seed, times), (experiment) => {
    const leader = experiment.settle(1000);
    const costOf = countCost(experiment);
    let waitedMs = 0;
    for (let round = 0; round < rounds; round++) {
      const sentMs = experiment.nowMs;
      let answers = 0;
      const puts = Array.from({ length: together }, (_, i) => putOf(round * together + i));
      experiment.send(leader, puts, (error) => error ?? answers++);
      experiment.expect('a command was not committed', () => answers === together);
      waitedMs += experiment.nowMs - sentMs;
      experiment.advance(8 * times.delayMs);
    }
    const { byKind, messages, bytes, syncs } = costOf(rounds * together);
    const commitDelays = rounded(waitedMs / rounds / times.delayMs);
    return { messages: byKind, messagesInAll: messages, bytes, syncsPerMember: rounded(syncs / voters), commitDelays };
  });
}

type Cost = Readonly<Record<'messages' | 'bytes' | 'syncs', number>> & { readonly byKind: CommitCost['messages'] };

/** Members probe each other every second, whatever the load. How many probes fall into a measurement is chance, and no cost of a command. */
function countProbeBytes({ context: { cluster, world } }: Experiment): () => number {
  let [sum, frameBytes] = [0, 0];
  cluster.watchMessages(({ content }) => {
    const { kind } = Object(content.message) as { readonly kind?: unknown };
    if (content.type !== 'core' && (kind === 'progress-asked' || kind === 'progress')) sum += frameBytes;
    return () => undefined;
  });
  const { tap } = world.network;
  world.network.tap = {
    sent(from, to, frame, ...rest) {
      frameBytes = frame.length;
      tap?.sent(from, to, frame, ...rest);
    },
    received: () => undefined,
  };
  return () => sum;
}

/** Counts the traffic and the syncs of all members from now on. The returned function divides them by a number of operations. */
export function countCost(experiment: Experiment): (operations: number) => Cost {
  const { counters } = experiment.context.world.network;
  const bytesBefore = counters.bytes;
  const probeBytes = countProbeBytes(experiment);
  const kinds = new Map<string, number>();
  let [messages, syncs] = [0, 0];
  experiment.watch({
    appended: () => void syncs++,
    drained(_member, { sends }) {
      for (const { links, message } of sends) {
        const kind = (message as { readonly kind?: string } | null)?.kind ?? '';
        kinds.set(kind, (kinds.get(kind) ?? 0) + links.length);
        messages += links.length;
      }
    },
  });
  return (operations) => {
    const each = (sum: number): number => rounded(sum / operations);
    const byKind = Object.fromEntries([...kinds].map(([kind, sum]) => [kind, each(sum)]));
    return { byKind, messages: each(messages), bytes: each(counters.bytes - bytesBefore - probeBytes()), syncs: each(syncs) };
  };
}
