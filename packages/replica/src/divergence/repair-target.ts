import type { Index, LinkId, MemberId, SnapshotSink } from '@quorate/interface';
import type { StateRepair } from '@quorate/runtime';
import { SnapshotDecoder } from '../snapshots/snapshot-format.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import type { Verdicts } from './verdicts.ts';

type TargetParts<M> = DivergenceParts<M> & { readonly verdicts: Verdicts<M> };

/** The orders of a repair, in their sequence, and the two answers. */
export const repairSteps = { hold: 1, reach: 2, write: 3, replace: 4, store: 5, end: 6, done: 7, refused: 8 } as const;

/** Sends a message of a repair to a member, which may be this one. */
export type SendRepair = (to: MemberId, message: Omit<StateRepair, 'kind'>, raw?: Uint8Array) => void;

/** Follows the orders of one `RepairCall`. The source does so too, except that it keeps its state. */
export class RepairTarget<M> {
  readonly source: MemberId;
  readonly deadlineMs: number;
  private readonly parts: TargetParts<M>;
  private readonly send: SendRepair;
  private readonly link: LinkId | undefined;
  private readonly decoder: SnapshotDecoder;
  private sink: SnapshotSink | undefined;
  private index: Index = 0;
  private order: { readonly message: StateRepair; readonly raw: Uint8Array } | undefined;
  private lastToken = 0;

  constructor(parts: TargetParts<M>, send: SendRepair, call: { source: MemberId; timeoutMs: number }) {
    this.parts = parts;
    this.send = send;
    this.source = call.source;
    this.deadlineMs = parts.member.now() + call.timeoutMs;
    this.link = parts.links.linkOf(call.source);
    this.decoder = new SnapshotDecoder(parts.member.options.host.crc32, (bytes) => this.sink?.write(bytes));
  }

  /** True if no more orders are to be expected, so that commands must not wait any longer. */
  isOver(now: number): boolean {
    return now >= this.deadlineMs || this.parts.links.linkOf(this.source) !== this.link;
  }

  take(message: StateRepair, raw: Uint8Array): void {
    if (message.token <= this.lastToken) return;
    this.lastToken = message.token;
    this.order = { message, raw };
  }

  proceed(): void {
    if (this.order === undefined) return;
    const { message, raw } = this.order;
    const { apply, snapshots, verdicts } = this.parts;
    const answer = (step: 'done' | 'refused'): void =>
      this.send(this.source, { step: repairSteps[step], token: message.token, value: this.index });
    if (message.step === repairSteps.store) {
      // A snapshot at the index of the repair may hold the old state, and a core ignores a second one there.
      if (apply.applied <= this.index) return;
      this.order = undefined;
      if (verdicts.verdict === 'superseded') return answer('done');
      return snapshots.calls.begin(apply.applied, this.deadlineMs, (error) => answer(error === undefined ? 'done' : 'refused'));
    }
    const result = this.follow(message, raw);
    if (result === 'later') return;
    this.order = undefined;
    answer(result);
  }

  private follow({ step, value }: StateRepair, raw: Uint8Array): 'done' | 'refused' | 'later' {
    const { member, apply, snapshots, captures, verdicts } = this.parts;
    if (step <= repairSteps.reach) apply.stopAt((this.index = step === repairSteps.hold ? apply.begun : value));
    if (apply.paused || apply.seal !== undefined || apply.begun > this.index) return 'refused';
    if (apply.applied < this.index) return 'later';
    const isSource = this.source === member.options.self;
    if (step === repairSteps.write && !isSource) {
      if (value > member.options.stateMachine.version) return 'refused';
      this.sink ??= member.machine.restore(value);
      if (!this.decoder.write(raw)) return 'refused';
    }
    if (step !== repairSteps.replace) return 'done';
    if (isSource || member.options.stateMachine.durable !== undefined) verdicts.kept(this.source);
    else {
      if (snapshots.doing !== 'nothing') return 'later';
      if (!this.decoder.finish() || this.decoder.state === undefined) return 'refused';
      this.sink?.finish();
      // Subscribers are told of the gap next, and may read the state at once.
      verdicts.taken();
      apply.restored(this.index, this.decoder.state);
      captures.restored();
      member.log('info', `this member has taken the state of ${member.roster.info(this.source)?.name} at entry ${this.index}`);
    }
    // The source's state is the right one from now on.
    if (member.patches !== undefined) member.patches.failure = undefined;
    member.observer?.upgraded();
    apply.stopAt(Number.POSITIVE_INFINITY);
    return 'done';
  }
}
