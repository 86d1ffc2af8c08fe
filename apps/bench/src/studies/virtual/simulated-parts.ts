import type { CoreKind, Storage } from '@quorate/interface';
import { resolveLimits } from '@quorate/server/internal';
import { peerUrl } from '@quorate/simulator/internal';
import type { AssemblyContext, MemberParts } from '@quorate/simulator';
import { fileStorage } from '@quorate/storage-file';
import type { ProtocolContext, StorageContext, System } from '../../config/bench-config.ts';
import { checkedPart, createProtocol } from '../../config/create-parts.ts';
import type { Protocol } from '../../config/create-parts.ts';
import type { SystemDescription } from '../../config/describe-config.ts';
import { loadSystem } from '../../config/load-config.ts';

/** The parts of a system, ready for the simulator. */
export interface SimulatedParts {
  /** The core of the first member, for its declarations, and its codec. */
  readonly core: CoreKind<never>;
  readonly codec: Protocol['codec'];
  /** All limits, if the system overrides any. */
  readonly limits?: MemberParts['limits'];
  /** Returns the parts of one incarnation of a member. Throws if a storage of the user's does. */
  readonly of: (context: AssemblyContext) => Pick<MemberParts, 'core' | 'codec' | 'storage'> & Partial<MemberParts>;
}

/**
 * Creates the parts of a system with so many voters. A core's function may be async, so all are called here; later machines get the core of
 * the last voter. It runs in a child process. Rejects with a `Fault`.
 */
export async function simulatedParts(
  { config, name, builtIn }: SystemDescription,
  voters: number,
  timers: ProtocolContext['timers'],
  segmentBytes = 65_536,
): Promise<SimulatedParts> {
  const system = config === undefined ? ({ core: builtIn.protocol } as System) : await loadSystem(config, name);
  const members = Array.from({ length: voters }, (_, position) => `n${position + 1}`);
  const protocols = await Promise.all(members.map((member) => createProtocol(system, { name: member, members, timers })));
  const first = protocols[0] as Protocol;
  const limits = system.limits && { limits: resolveLimits(system.limits, first.core.electionTimeoutMs) };
  return {
    ...first,
    ...limits,
    of: ({ member, host, disk }) => ({
      ...(protocols[Math.min(member, voters) - 1] as Protocol),
      ...limits,
      storage: storageOf(
        system,
        { name: `n${member}`, members, timers, url: peerUrl(member), directory: 'data', host, disk },
        segmentBytes,
      ),
    }),
  };
}

/** A storage that may do real I/O is replaced by the built-in one. */
function storageOf({ storage, pure }: System, context: StorageContext, segmentBytes: number): Storage {
  if (typeof storage === 'function' && pure === true) return checkedPart('storage', storage(context)) as Storage;
  const { directory, disk, host } = context;
  return fileStorage({ directory, disk, host, reserve: false, segmentBytes });
}
