import type { LinkId, MemberId } from '@quorate/interface';
import { Apply } from './apply/apply.ts';
import { DataOwner } from './apply/data-owner.ts';
import { StateComparison } from './apply/state-comparison.ts';
import { StateCapture } from './backup/state-capture.ts';
import { withClientPacing } from './clients/client-pacing.ts';
import { NativeClientServer } from './clients/native-client-server.ts';
import { CallerCommands } from './commands/caller-commands.ts';
import { DrainingLink } from './commands/draining-link.ts';
import { Forwarding } from './commands/forwarding.ts';
import { PatchProposals } from './commands/patch-proposals.ts';
import { Proposals } from './commands/proposals.ts';
import { Waiters } from './commands/waiters.ts';
import { TenureManager } from './commands/tenure-manager.ts';
import { Components } from './components.ts';
import { ControlPlane } from './control-plane.ts';
import { CoreDriver } from './core-driver.ts';
import { applicationOf } from './deploys/application.ts';
import { assembleDeploys, type Deploys } from './deploys/deploys.ts';
import { JournalWatch } from './disk-health/journal-watch.ts';
import { Divergence } from './divergence/divergence.ts';
import { Eras } from './eras/eras.ts';
import { comparesStates } from './features/feature-table.ts';
import { Features } from './features/features.ts';
import { IncarnationTracker } from './incarnations/incarnation-tracker.ts';
import { Backlog } from './intake/backlog.ts';
import { Intake } from './intake/intake.ts';
import { Staging } from './intake/staging.ts';
import { JournalWriter } from './journal-writer.ts';
import { FirstCampaign } from './leadership/first-campaign.ts';
import { SharedState } from './replica-context.ts';
import { JoinRequests } from './membership/join-requests.ts';
import { Membership } from './membership/membership.ts';
import { PeerAdmission } from './peers/admission.ts';
import { Links } from './peers/links.ts';
import { withPacing } from './peers/pacing.ts';
import { PeerMessages } from './peers/peer-messages.ts';
import { RemovedMembers } from './peers/removed-members.ts';
import { CatchUp } from './reads/catch-up.ts';
import { Reads } from './reads/reads.ts';
import type { ResolvedOptions } from './replica-options.ts';
import { Shutdown } from './shutdown.ts';
import { Slowness } from './slowness/slowness.ts';
import { DamageRepair } from './snapshots/damage-repair.ts';
import { LearnerThrottle } from './snapshots/learner-throttle.ts';
import { SnapshotPull } from './snapshots/snapshot-pull.ts';
import { SnapshotServe } from './snapshots/snapshot-serve.ts';
import { Snapshots } from './snapshots/snapshots.ts';
import { Startup } from './startup.ts';
import { ClusterClock } from './time/cluster-clock.ts';
import { TimeReads } from './time/time-reads.ts';
import { TimeRecorder } from './time/time-recorder.ts';
import { Turn } from './turn.ts';
import { VersionNegotiator } from './versions/version-negotiator.ts';

/** The components that the calls of a replica and the functions here use. */
export interface MemberParts<M> extends Deploys<M> {
  readonly member: SharedState<M>;
  readonly turn: Turn<M>;
  readonly messages: PeerMessages<M>;
  readonly control: ControlPlane<M>;
  readonly links: Links<M>;
  readonly tracker: IncarnationTracker<M>;
  readonly apply: Apply<M>;
  readonly proposals: Proposals<M>;
  readonly commands: CallerCommands<M>;
  readonly tenures: TenureManager<M>;
  readonly reads: Reads<M>;
  readonly catchUp: CatchUp<M>;
  readonly snapshots: Snapshots<M>;
  readonly pull: SnapshotPull<M>;
  readonly captures: StateCapture<M>;
  readonly membership: Membership<M>;
  readonly slowness: Slowness<M> | undefined;
  readonly campaign: FirstCampaign<M>;
  readonly features: Features<M>;
  readonly versions: VersionNegotiator<M>;
  readonly time: TimeRecorder<M>;
  readonly timeReads: TimeReads<M>;
  readonly comparison: StateComparison<M>;
  readonly divergence: Divergence<M> | undefined;
  readonly eras: Eras<M> | undefined;
  readonly clientServer: NativeClientServer<M> | undefined;
  readonly startup: Startup<M>;
  readonly shutdown: Shutdown<M>;
}

/**
 * Creates the components of one member. Each gets the earlier components that it uses as values, and the later ones as functions, which
 * its constructor must not call. In the objects here spreads come last, because V8 would otherwise give each member its own hidden classes.
 */
export function assemble<M>(options: ResolvedOptions<M>): MemberParts<M> {
  const base = assembleBase(
    withPacing(withClientPacing(options), () => parts),
    () => parts,
  );
  const { member, apply, links, snapshots, throttle, proposals } = base;

  const tenures = new TenureManager(member, apply, proposals);
  const versions = new VersionNegotiator<M>(base);
  const comparison: StateComparison<M> = new StateComparison<M>(base, (hashes) =>
    divergence?.verdicts.take({ hashes, discredited: [] }),
  );
  const time = new TimeRecorder<M>(base);
  const timeReads = new TimeReads<M>(base);
  const catchUp = new CatchUp<M>(base);
  const membershipParts = { roster: member.roster, catchUp, ...base };
  const membership = new Membership<M>(membershipParts);
  // The groups of a node must not be woken to measure it.
  const slowness = member.share === undefined ? new Slowness<M>(membershipParts, membership.leadership) : undefined;
  const { cutLink } = membership.leadership;
  const commands = new CallerCommands<M>({ member, apply, proposals, tenures });
  const { clientTransport } = member.options;
  const clientServer = clientTransport && new NativeClientServer<M>(clientTransport, { commands, ...base }, cutLink);
  const [repair, draining, journalWatch] = [new DamageRepair(base), new DrainingLink(base), new JournalWatch(base)];
  const removed = new RemovedMembers<M>({ catchUp, ...base });
  const services = {
    removed,
    tenures,
    versions,
    comparison,
    time,
    timeReads,
    catchUp,
    membership,
    clientServer,
    repair,
    draining,
    ...base,
  };

  const driver = new CoreDriver<M>(services);
  const receive = (link: LinkId, frame: Uint8Array): void => turn.receive(link, frame);
  const listenToJournal = (): void => turn.listenToJournal();
  const [owner, joins] = [new DataOwner(member), new JoinRequests(services)];
  const captures = new StateCapture<M>(services);
  const divergence = comparesStates(options)
    ? new Divergence<M>({ captures, transfers: membership.leadership.transfers, ...services })
    : undefined;
  const startup = new Startup<M>({ owner, joins, receive, listenToJournal, divergence, ...services });
  const shutdown: Shutdown<M> = new Shutdown({ startup, stopComponents: () => components.end('stopped'), ...services });
  // The groups of a node keep their protocol.
  const eras = member.share === undefined ? new Eras<M>({ driver, startup, ...services }) : undefined;
  const [serve, campaign] = [new SnapshotServe(member, links, snapshots, throttle), new FirstCampaign(member, links)];
  const all = {
    divergence,
    slowness,
    driver,
    journalWatch,
    startup,
    shutdown,
    eras,
    serve,
    campaign,
    commands,
    captures,
    ...services,
  };

  const nested = [
    member.share,
    member.callbacks,
    cutLink,
    snapshots.calls,
    snapshots.checkpoints?.exports,
    snapshots.checkpoints?.scrub,
  ];
  const components = new Components([...nested, ...Object.values(all)]);
  const control = new ControlPlane<M>(all, components);
  const turn = new Turn<M>({ components, control, ...all });
  const parts: MemberParts<M> = { turn, control, messages: new PeerMessages<M>(all), ...all };
  return parts;
}

/** The initial size of the ring of waiters on a node, where most replicas are idle. */
const smallWaiters = 8;

/** Creates the components that commands and reads pass through. */
function assembleBase<M>(options: ResolvedOptions<M>, later: () => MemberParts<M>) {
  const linkedPeers = (): readonly MemberId[] => links.peers();
  const member: SharedState<M> = new SharedState(options, {
    schedule: () => later().turn.request(),
    post: (task) => later().turn.receive(0, task),
    rosterChanged: () => later().membership.rosterChanged(),
    linkedPeers,
    transferLeadership: (now) => later().membership.leadership.transfers.start(0, now) === undefined,
    handOver: (onBegun) => later().membership.leadership.handOver(onBegun),
  });
  const waiters = new Waiters(options.limits.inFlightCommands, member.deliver, member.share && smallWaiters);
  const applied = options.compareStatesEvery > 0 ? (ordinal: number) => later().comparison.applied(ordinal) : undefined;
  const apply: Apply<M> = new Apply(member, waiters, {
    applied,
    tenureBegun: () => later().tenures.begun(),
    stale(sequence, envelope) {
      patches?.skipped(envelope);
      proposals.neverAppended(sequence, 'E_NOT_READY');
    },
    firstCommand: (stamp) => later().deploySnapshots?.firstCommand(stamp),
    activated: (index) => later().deploySnapshots?.activated(index),
  });
  const superseded = (peer: MemberId): void => links.endSuperseded(peer);
  const tracker = new IncarnationTracker(member, { worked: () => links.handshakes.worked(), superseded });
  const features: Features<M> = new Features({ member, apply });
  const admission = new PeerAdmission(member, { features, linkedPeers });
  const links: Links<M> = new Links({ member, features, admission, tracker, listener: () => later().messages });
  const writer = new JournalWriter(member, tracker);
  const snapshots: Snapshots<M> = new Snapshots(member, apply, {
    writer,
    arriving: () => pull.meta?.id,
    restored: () => restored(later()),
  });
  const pull = new SnapshotPull(member, links, snapshots);
  const throttle = new LearnerThrottle(member, apply);
  const forwarding = new Forwarding(member, links);
  const clock = new ClusterClock(apply);
  const [disk, engineWatch] = [snapshots.guard, snapshots.checkpoints?.watch];
  const onNewId = (): void => later().time.expectIds();
  const writing = { member, features, apply, links, writer, waiters, clock, forwarding, disk, engineWatch, onNewId };
  const made = applicationOf(options.stateMachine)?.patches;
  const patches = made?.areMade === true ? new PatchProposals<M>(writing, made) : undefined;
  const staging = new Staging<M>({ patches, ...writing });
  const backlog = new Backlog<M>({ member, apply, staging, patches });
  const proposals: Proposals<M> = new Proposals<M>({ patches, staging, backlog, ...writing });
  const isSealing = (): boolean => later().eras?.sealing.isActive === true;
  const versionHolds = (): boolean => later().versions.holdsCommands();
  const intake = new Intake<M>({ patches, staging, backlog, proposals, isSealing, awaitsVersion: versionHolds, ...writing });
  const isJoining = (): boolean => later().membership.joining.isActive;
  const joiningAdvice = (): string => later().membership.joiningAdvice();
  const awaitsVersion = (now: number): boolean => later().versions.holdsReads(now);
  const reads: Reads<M> = new Reads(member, apply, { links, isJoining, joiningAdvice, awaitsVersion });
  const versionWait = (): string => later().versions.waitText();
  const deploys = assembleDeploys<M>({ ...writing, snapshots, pull, reads, proposals, patches, staging, versionWait });
  const commands = { clock, forwarding, proposals, patches, staging, backlog, intake, isSealing, ...deploys };
  return { member, features, apply, admission, tracker, links, writer, snapshots, pull, throttle, reads, ...commands };
}

/** Called after a peer's snapshot has replaced the state. */
function restored<M>({ apply, captures, tenures, proposals, reads, eras, divergence }: MemberParts<M>): void {
  divergence?.verdicts.restored();
  apply.listeners.throwUnhandled();
  captures.restored();
  tenures.restored();
  // Commands that the snapshot covers are never applied on this member, so their callers would get no reply. Treat them as if
  // the leader had been lost.
  proposals.lost((done) => reads.confirm(done));
  eras?.conversion.restored();
}
