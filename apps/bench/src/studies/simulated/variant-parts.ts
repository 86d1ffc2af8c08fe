import { protobufCodec } from '@quorate/codec-protobuf';
import type { MessageCodec } from '@quorate/interface';
import { fileStorage } from '@quorate/storage-file';
import type { ExperimentSetup } from '../virtual/experiment.ts';
import type { Times, Variant } from './variants.ts';

/** The default timers of all protocols, and messages that take a millisecond. */
export const defaultTimes = { electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1 } as const;

/** Returns the setup of an experiment on a built-in protocol. */
export function setupOf(
  { protocol, core }: Variant,
  voters: number,
  seed: number,
  times: Times & Pick<ExperimentSetup, 'delayMs'> = defaultTimes,
): ExperimentSetup {
  const { electionTimeoutMs, heartbeatMs } = times;
  const parts: ExperimentSetup['parts'] = ({ host, disk }) => ({
    core: core({ electionTimeoutMs, heartbeatMs }, voters),
    codec: protobufCodec(protocol) as MessageCodec<never>,
    storage: fileStorage({ directory: 'data', disk, host, reserve: false, segmentBytes: 65_536 }),
  });
  return { ...times, voters, seed, parts };
}
