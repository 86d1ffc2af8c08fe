import { protobufCodec, runtimeCodec } from '@quorate/codec-protobuf';
import { PutRequest } from '@quorate/codec-protobuf/etcd';
import { at, type CoreKind, crc32, encodeText, invariant } from '@quorate/interface';
import { kvStateMachine, Method } from '@quorate/kv/state-machine';
import { type Assembly, type SimulationContext, simulate } from '@quorate/simulator';
import { referencePlan } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import type { Cut, Partition } from './partitions.ts';

/** Something that a member did, and when. Members are named by letters, as in `Partition`. */
export interface Moment {
  readonly member: string;
  readonly atMs: number;
}

/** What clients and operators observed from the start of the partition on. */
export interface Timeline {
  /** Writes that were confirmed. */
  readonly writes: Moment[];
  /** Leaders that announced themselves as ready. */
  readonly leaders: Moment[];
}

export const cutMs = 4100;
export const healMs = cutMs + 15_000;
const endMs = healMs + 3000;
const writeEveryMs = 500;

/**
 * Runs complete members in virtual time through a partition and its healing, with a writer at each. Throws if an invariant is
 * violated.
 */
export function runPartition(core: CoreKind<unknown>, partition: Partition, seed: number): Timeline {
  const timeline: Timeline = { writes: [], leaders: [] };
  const { violations } = simulate({
    // A silent link times out after the same delay as over TCP.
    plan: { ...referencePlan(seed, endMs), voters: partition.voters, electionTimeoutMs: 1000, heartbeatMs: 100, idleMs: 5000 },
    crc32,
    assembly: assemblyOf(core),
    isUnique: () => false,
    electsThroughPartialLinks: core.abilities.electsThroughPartialLinks,
    needsFifo: true,
    observers: () => [],
    workload: (context) => ({
      clients: [],
      pending: 0,
      begin: () => context.world.time.at(cutMs - 400, () => play(context, { partition, seed }, timeline)),
      rest: () => undefined,
      // The caller checks progress itself, from the timeline.
      succeededSince: () => Number.POSITIVE_INFINITY,
      check: () => undefined,
    }),
  });
  if (violations.length > 0) throw new Error(`seed ${seed}: ${JSON.stringify(violations)}`);
  return timeline;
}

function play(
  { world, cluster }: SimulationContext,
  { partition, seed }: { partition: Partition; seed: number },
  timeline: Timeline,
): void {
  const { time, network, ledger } = world;
  const { leader, members } = cluster;
  invariant(leader !== undefined, 'there is a leader before the partition');
  // Ids break ties in elections, so the seeds rotate the followers through all positions in the partition.
  const followers = members.filter((member) => member !== leader);
  const order = [leader.id, ...followers.map((_, position) => at(followers, (position + seed) % followers.length).id)];
  const letterOf = (id: number): string => 'ABCDE'.charAt(order.indexOf(id));
  const block = (cut: Cut): void => network.block('partition', (from, to) => cut(letterOf(from), letterOf(to)));
  const note = (moments: Moment[], id: number): void => {
    if (time.nowMs > cutMs && time.nowMs <= endMs) moments.push({ member: letterOf(id), atMs: time.nowMs });
  };
  block((from, to) => from === 'A' && to === partition.behind);
  time.at(cutMs, () => block(partition.cut));
  time.at(healMs, () => network.heal());
  ledger.add({
    drained: ({ id }, { role }) => {
      if (role?.role === 'leader' && role.ready) note(timeline.leaders, id);
    },
  });
  const write = (): void => {
    for (const { id, process, replica } of members) {
      const put = PutRequest.encode(PutRequest.create({ key: encodeText(`${id}`), value: encodeText(`${time.nowMs}`) }));
      process?.input(() =>
        replica?.submit(new Uint8Array([Method.put, ...put]), process.host.monotonicMs() + 1000, (error) => {
          if (error === undefined) note(timeline.writes, id);
        }),
      );
    }
  };
  for (let atMs = time.nowMs; atMs < endMs; atMs += writeEveryMs) time.at(atMs, write);
}

function assemblyOf(core: CoreKind<unknown>): Assembly {
  const codec = protobufCodec(core.protocol);
  invariant(codec !== undefined, 'the protocol has a codec');
  return ({ host, disk }) => {
    const stateMachine = kvStateMachine();
    const storage = fileStorage({ directory: 'data', disk, host, segmentBytes: 65_536 });
    const stateHash = (): number => stateMachine.stateHash();
    return {
      core: core as CoreKind<never>,
      codec,
      runtimeCodec,
      storage,
      stateMachine,
      stateHash,
      limits: {},
      snapshotCount: 10_000,
    };
  };
}
