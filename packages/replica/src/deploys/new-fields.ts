import type { MemberId, RoleChange } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import type { PatchProposals } from '../commands/patch-proposals.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { Submission } from '../commands/submission.ts';
import type { Uses } from '../components.ts';
import type { PeerFeatures } from '../features/features.ts';
import type { Staging } from '../intake/staging.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { Application } from './application.ts';

export interface NewFieldParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'applied' | 'tenure' | 'isBeforeFirstCommand'>;
  readonly proposals: Uses<Proposals<M>, 'submit'>;
  readonly patches: Uses<PatchProposals<M>, 'holdsCommands'> | undefined;
  readonly staging: Uses<Staging<M>, 'proposeAhead' | 'runs'>;
  readonly features: PeerFeatures;
  readonly snapshots: Uses<Snapshots<M>, 'current' | 'calls'>;
}

/**
 * Lets the `initial` of a state with mutations be edited. A leader stores the defaults of its new fields. Data whose log builds on the
 * first `initial` gets a snapshot, which keeps no log, so that no member needs that `initial` again.
 */
export class NewFields<M> {
  private readonly parts: NewFieldParts<M>;
  private readonly application: Application;
  /** The role in which this member has last proposed the defaults. If that has failed, the next mutation stores them. */
  private storedIn: RoleChange | undefined;
  private entryIn: RoleChange | undefined;
  private isSubmitted = false;
  private snapshot: 'not-asked' | 'asked' | 'failed' = 'not-asked';
  private askedIn: RoleChange | undefined;
  /** When this member has last looked for warnings. Under another leader, older code may have changed the state since. */
  private checked: { readonly revision: number; readonly leader: MemberId | undefined } | undefined;

  constructor(parts: NewFieldParts<M>, application: Application) {
    this.parts = parts;
    this.application = application;
  }

  get isWaiting(): boolean {
    return this.needsSnapshot || this.isDue;
  }

  /** True until the leader has stored the defaults, which `upgrade` must find. A blank state has them already. */
  get holdsVersion(): boolean {
    const { shape, patches } = this.application;
    if (!this.parts.apply.isBeforeFirstCommand) return this.isDue || this.isSubmitted;
    // The patch of a restored cluster has no caller. It is the only one that can be in flight.
    return !shape.isBlank && (this.isDue || patches.pendingBytes > 0);
  }

  private get isDue(): boolean {
    const { member, patches } = this.parts;
    const isUntried = member.leading && member.state === 'running' && this.storedIn !== member.role;
    return isUntried && this.application.shape.needsPatch && patches !== undefined;
  }

  private get needsSnapshot(): boolean {
    const isPossible = this.snapshot === 'not-asked' && this.parts.member.state === 'running';
    return this.application.shape.needsSnapshot && isPossible;
  }

  /** Called once per turn, before versions and commands are proposed. */
  proceed(): void {
    const { member, apply, snapshots } = this.parts;
    this.warn();
    if (this.isDue && member.role?.settled === true) this.store();
    if (this.application.shape.isGuess) this.askForFields();
    if (!this.needsSnapshot) return;
    if (apply.applied > (snapshots.current?.index ?? 0)) this.takeSnapshot();
    // A core ignores a snapshot without new entries. Opening a session is an entry that the state machine never sees.
    else if (member.role?.leader !== undefined && this.entryIn !== member.role) {
      this.entryIn = member.role;
      this.submit({ kind: envelopeKinds.openSession, command: new Uint8Array(0) });
    }
  }

  private warn(): void {
    const { member } = this.parts;
    const { shape } = this.application;
    const leader = member.role?.settled === true ? member.role.leader : this.checked?.leader;
    if (member.state !== 'running' || (this.checked?.revision === shape.revision && this.checked.leader === leader)) return;
    this.checked = { revision: shape.revision, leader };
    for (const warning of shape.warnings()) member.log('warn', warning);
  }

  private store(): void {
    const { member, apply, staging, patches } = this.parts;
    const [{ shape }, command] = [this.application, this.application.patches.preludeCommand];
    // A restored cluster holds all queued commands back until it has its version, so this one must not be queued.
    const isAhead = apply.isBeforeFirstCommand && !shape.isBlank;
    if (isAhead && patches?.holdsCommands(staging.runs.list.length > 0) === true) return;
    this.storedIn = member.role;
    if (isAhead) staging.proposeAhead(command, () => (this.storedIn = undefined));
    else this.submit({ kind: envelopeKinds.tenureCommand, number: apply.tenure, isFenced: true, command });
  }

  /** Has the leader log its known fields. This member would otherwise show the default of a field that the others know as deleted. */
  private askForFields(): void {
    const { member, features } = this.parts;
    const leader = member.role?.leader;
    if (leader === undefined || this.askedIn === member.role || member.state !== 'running' || !features.has(leader, 'mutations'))
      return;
    this.askedIn = member.role;
    this.submit({ kind: envelopeKinds.command, command: this.application.patches.preludeCommand });
  }

  private takeSnapshot(): void {
    const { apply, snapshots } = this.parts;
    this.snapshot = 'asked';
    // A snapshot that fails logs its own error, and an orderly stop tries again.
    snapshots.calls.add(apply.applied, Number.POSITIVE_INFINITY, (error) => {
      this.snapshot = error === undefined ? 'not-asked' : 'failed';
      if (error === undefined) this.application.shape.isSelfContained = true;
    });
  }

  private submit(entry: Pick<Submission, 'kind' | 'number' | 'isFenced' | 'command'>): void {
    const { member, proposals } = this.parts;
    const receiver = (): void => {
      this.isSubmitted = false;
      member.request();
    };
    const deadlineMs = member.now() + member.options.limits.requestTimeoutMs;
    this.isSubmitted = true;
    proposals.submit({ ...entry, position: undefined, deadlineMs, receiver, token: 0, urgent: true });
  }
}
