import { runtimeCodec } from '@quorate/codec-protobuf';
import { fixedTimeout } from '@quorate/failure-detector';
import type { Failure } from '@quorate/interface';
import { createReplica } from '@quorate/replica';
import type { Replica, ReplicaOptions } from '@quorate/replica';
import { defaultGraceMs } from '@quorate/runtime/internal';
import { forgetRepair } from '../repair/repair-record.ts';
import type { SelfRepair } from '../repair/self-repair.ts';
import { persistIdentity, persistNewIdentity } from './member-identity.ts';
import type { IdentityRequest, MemberIdentity } from './member-identity.ts';
import { historyCandidateOf, newDiskId, newIncarnationId } from './member-ids.ts';
import { contradictedList } from './contradicted-list.ts';
import { restoredMembersCheck } from './restored-members.ts';

/** The default is long enough for a machine to reboot without being replaced. */
export const defaultHealAfterMs = 300_000;

/** The replica options that the caller of {@link assembleMember} supplies. */
export type MemberParts<M> = Omit<
  ReplicaOptions<M>,
  keyof MemberIdentity | 'storage' | 'runtimeCodec' | 'newDiskId' | 'newLifeId' | 'healing' | 'repairs' | 'graceMs'
> & { readonly selfRepair?: SelfRepair | undefined };

/** The options that {@link assembleMember} reads. */
export interface MemberSettings {
  readonly electionTimeoutMs: number;
  readonly standbys: readonly string[] | undefined;
  readonly healAfterMs: number | undefined;
  readonly isForced: boolean | undefined;
}

/** A member whose replica is created, but not started yet. */
export interface AssembledMember {
  readonly replica: Replica;
  /** Starts the replica, calls `onStarted` if that succeeds, and stores the member's identity. Resolves with the failure, if any. */
  start(onStarted?: () => void): Promise<Failure | undefined>;
}

/** Creates the replica of an embedded member or of a member process, without touching its storage. Throws `E_USAGE` for invalid parts. */
export function assembleMember<M>(
  { history: known, ...identity }: MemberIdentity,
  request: IdentityRequest,
  settings: MemberSettings,
  { selfRepair, ...parts }: MemberParts<M>,
): AssembledMember {
  const { standbys = [], healAfterMs: afterMs = defaultHealAfterMs, electionTimeoutMs: timeoutMs } = settings;
  const diskId = newDiskId(parts.host);
  const replica: Replica = createReplica<M>({
    graceMs: defaultGraceMs(timeoutMs),
    ...parts,
    ...identity,
    history: { candidate: historyCandidateOf(diskId), known, onStored: (id) => selfRepair?.noteHistory(id) },
    ...(selfRepair && {
      repairs: selfRepair.handler,
      onEvent(event) {
        // A configuration that arrives in a snapshot has no event of its own.
        const status = event.type === 'config' || event.type === 'snapshot' ? replica.status() : undefined;
        if (status?.state === 'running') selfRepair.noteMembers(status.config);
        parts.onEvent(event);
      },
    }),
    storage: request.storage,
    audience: request.audience,
    runtimeCodec,
    newDiskId: diskId,
    newLifeId: newIncarnationId(parts.host),
    // Self-healing uses a fixed timeout, because that strategy wrongly suspects a member least often.
    ...(standbys.length > 0 && { healing: { standbys, afterMs, detector: fixedTimeout({ timeoutMs }) } }),
  });
  return {
    replica,
    async start(onStarted) {
      const checkMembers = await restoredMembersCheck(request);
      const failed = await new Promise<Failure | undefined>((resolve) => replica.start(resolve));
      if (failed === undefined) {
        const refusal = checkMembers(replica.status().config);
        if (refusal !== undefined)
          return new Promise((resolve) =>
            replica.stop({ handOver: false, deadlineMs: 0 }, (problem) => resolve(problem ?? refusal)),
          );
        onStarted?.();
        await persistIdentity(request, identity, settings.isForced);
        const { config, history } = replica.status();
        const contradiction = contradictedList(request, identity, config);
        if (contradiction !== undefined) request.report(contradiction);
        selfRepair?.noteMembers(config);
        if (history !== undefined) selfRepair?.noteHistory(history);
        const problem = selfRepair === undefined ? await forgetRepair(request.storage) : undefined;
        if (problem !== undefined) request.report(`${problem.code}: ${problem.text}`);
      } else await persistNewIdentity(request, identity, diskId);
      return failed;
    },
  };
}
