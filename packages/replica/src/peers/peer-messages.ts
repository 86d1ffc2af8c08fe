import type { LinkId, LinkProgress, MemberId } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import type { StateComparison } from '../apply/state-comparison.ts';
import type { NativeClientServer } from '../clients/native-client-server.ts';
import type { Forwarding } from '../commands/forwarding.ts';
import { longCallToken } from '../commands/long-calls.ts';
import type { PatchProposals } from '../commands/patch-proposals.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { Intake } from '../intake/intake.ts';
import type { Uses } from '../components.ts';
import type { UpgradeTrials } from '../deploys/upgrade-trials.ts';
import type { Divergence } from '../divergence/divergence.ts';
import type { Eras } from '../eras/eras.ts';
import type { FirstCampaign } from '../leadership/first-campaign.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Membership } from '../membership/membership.ts';
import type { Reads } from '../reads/reads.ts';
import { isProbe } from '../slowness/probe-round.ts';
import type { Slowness } from '../slowness/slowness.ts';
import { decodeVitals } from '../slowness/vitals.ts';
import type { SnapshotPull } from '../snapshots/snapshot-pull.ts';
import type { SnapshotServe } from '../snapshots/snapshot-serve.ts';
import type { TimeReads } from '../time/time-reads.ts';
import type { TimeRecorder } from '../time/time-recorder.ts';
import type { VersionNegotiator } from '../versions/version-negotiator.ts';
import { answerAddedMember } from './answer-added-member.ts';
import type { Links } from './links.ts';
import type { LinkListener } from './member-link.ts';

interface MessageParts<M> {
  readonly member: ReplicaContext<M>;
  readonly links: Uses<Links<M>, 'sendMembers' | 'peerOf'>;
  readonly clientServer: Uses<NativeClientServer<M>, 'logAdvances'> | undefined;
  readonly forwarding: Uses<Forwarding<M>, 'takeRefused' | 'isNew' | 'linkDown' | 'check'>;
  readonly intake: Uses<Intake<M>, 'receive' | 'linkDown'>;
  readonly patches: Uses<PatchProposals<M>, 'longCalls'> | undefined;
  readonly proposals: Uses<Proposals<M>, 'inDoubt' | 'refused' | 'refusals' | 'lost'>;
  readonly reads: Uses<Reads<M>, 'confirm'>;
  readonly serve: SnapshotServe<M>;
  readonly pull: Uses<SnapshotPull<M>, 'chunk' | 'progress' | 'linkUp' | 'linkDown'>;
  readonly comparison: Uses<StateComparison<M>, 'receive'>;
  readonly time: Uses<TimeRecorder<M>, 'tell' | 'request' | 'receive'>;
  readonly timeReads: Uses<TimeReads<M>, 'receive'>;
  readonly versions: Uses<VersionNegotiator<M>, 'linkUp'>;
  readonly membership: Uses<Membership<M>, 'removed' | 'begin' | 'announceMembers' | 'silences' | 'take'>;
  readonly slowness: Uses<Slowness<M>, 'linkUp' | 'probes'> | undefined;
  readonly trials: Uses<UpgradeTrials<M>, 'receive' | 'linkChanged'> | undefined;
  readonly campaign: FirstCampaign<M>;
  readonly divergence: Uses<Divergence<M>, 'receive'> | undefined;
  readonly eras: Uses<Eras<M>, 'announce' | 'take'> | undefined;
}

/** Passes the runtime messages of peers, and the events of their links, to the components that they concern. */
export class PeerMessages<M> implements LinkListener {
  private readonly parts: MessageParts<M>;

  constructor(parts: MessageParts<M>) {
    this.parts = parts;
  }

  up(peer: MemberId): void {
    const { versions, eras, membership, pull, campaign } = this.parts;
    versions.linkUp(peer);
    this.parts.trials?.linkChanged();
    this.parts.time.tell(peer);
    this.parts.patches?.longCalls.tell(peer);
    eras?.announce(peer);
    membership.announceMembers(peer);
    membership.silences.forget(peer);
    this.parts.slowness?.linkUp(peer);
    pull.linkUp();
    campaign.beginIfLinked();
  }

  down(peer: MemberId, link: LinkId): void {
    const { member, pull, forwarding, intake, proposals, reads } = this.parts;
    this.parts.time.request();
    this.parts.trials?.linkChanged();
    pull.linkDown(link);
    forwarding.linkDown(link);
    intake.linkDown(link);
    proposals.inDoubt.linkDown(link);
    if (peer === member.role?.leader) proposals.lost((done) => reads.confirm(done));
  }

  progress(link: LinkId, progress: LinkProgress): void {
    if (progress === 'bulk' || progress === 'delayed') this.parts.pull.progress(link);
    if (progress !== 'bulk') this.parts.clientServer?.logAdvances(this.parts.links.peerOf(link));
  }

  membersAsked(link: LinkId): void {
    answerAddedMember(this.parts, link);
  }

  removed(): void {
    this.parts.membership.removed();
  }

  message(link: LinkId, peer: MemberId, message: RuntimeMessage, raw: Uint8Array): boolean {
    const { forwarding, intake, proposals, serve, pull, comparison, membership, eras } = this.parts;
    switch (message.kind) {
      case 'forward': {
        if (!forwarding.check(peer, message, raw)) return false;
        if (!forwarding.isNew(link, message.token)) return true;
        intake.receive(link, message, raw);
        return true;
      }
      case 'forward-refused':
        for (const sequences of forwarding.takeRefused(link, message)) proposals.refused(link, sequences, message.code);
        return true;
      case 'unprepared':
        if (message.token === longCallToken) return this.parts.patches?.longCalls.receive(peer, message, raw) !== false;
        return proposals.refusals.unpreparedByLeader(link, message, raw);
      case 'snapshot-read':
        serve.read(link, message);
        return true;
      case 'state-check':
      case 'state-repair':
        this.parts.divergence?.receive(peer, message, raw);
        return true;
      case 'state-hash':
        comparison.receive(peer, message);
        return true;
      case 'clock':
        if (!this.parts.timeReads.receive(link, message)) this.parts.time.receive(message);
        return true;
      case 'upgrade-trial':
        this.parts.trials?.receive(peer, message, raw);
        return true;
      case 'members':
      case 'change-asked':
      case 'change-refused':
      case 'progress-asked':
      case 'transfer-asked':
      case 'transfer-refused':
        return membership.take({ link, peer }, message, raw);
      case 'progress':
        if (!isProbe(message)) return membership.take({ link, peer }, message, raw);
        this.parts.slowness?.probes.receive(peer, decodeVitals(raw));
        return true;
      case 'era':
        return eras?.take(peer, raw) === true;
      case 'snapshot-chunk':
        return pull.chunk(link, peer, message, raw);
      default:
        return false; // A member must not send a client's message or a second hello.
    }
  }
}
