import { at, invariant } from '@quorate/interface';
import { invariantDescriptions } from '@quorate/simulator';
import type { Observer, SentMessage, SimulationContext, SimulationResult } from '@quorate/simulator';
import { termsOf } from '../terms/terms.ts';
import type { Terms } from '../terms/terms.ts';
import { entriesText, plainJson } from '../terms/value-text.ts';
import { MemberRecorder } from './member-recorder.ts';
import { membersNamedIn } from './members-named.ts';
import type { Count, Cuts, Message, Note, Recording } from './recording.ts';
import { dropBefore } from './timeline.ts';

/** At this many messages, the older half of the recording is dropped. No run of a scenario has so many. */
const maxMessages = 200_000;
/** The simulator does not report when a fault ends, so links, disks and pauses are looked at again after this time. */
const sampleEveryMs = 2;

/**
 * Records one simulation for the page. Recording does not change the run.
 *
 * @example
 * ```ts
 * const recorder = new Recorder('raft');
 * const recording = recorder.finish(runSeed({ protocol, plan, watch: (scene) => [recorder.watch(scene)] }));
 * ```
 */
export class Recorder {
  private readonly protocol: string;
  private readonly terms: Terms;
  private scene: SimulationContext | undefined;
  private members: readonly MemberRecorder[] = [];
  private readonly epochs = new Set<string>();
  private readonly messages: Message[] = [];
  private readonly syncs: Count[] = [];
  private readonly commits: Count[] = [];
  private readonly cuts: Cuts[] = [];
  private readonly notes: Note[] = [];
  private droppedMessages = 0;
  private fromMs = 0;
  private sampledMs = 0;
  /** The member that acted last before any violation, and when. */
  private actor = { id: 0, atMs: -1 };

  /** The page explains the messages of `raft`, `multi-paxos` and `zab`. For any other protocol it shows their fields as they are. */
  constructor(protocol: string) {
    this.protocol = protocol;
    this.terms = termsOf(protocol);
  }

  /** Returns the observer that the simulation must be given. */
  watch(scene: SimulationContext): Observer {
    const { cluster, plan, world } = scene;
    const onEpoch = (name: string): void => void this.epochs.add(name);
    const context = { terms: this.terms, nowMs: () => world.time.nowMs, syncMs: plan.disk.syncMs, onEpoch };
    this.scene = scene;
    this.members = cluster.members.map((member) => new MemberRecorder(member, context));
    cluster.watchMessages((sent) => this.sent(sent, world.time));
    const of = ({ id }: { readonly id: number }): MemberRecorder => {
      if (world.ledger.violations.length === 0) this.actor = { id, atMs: world.time.nowMs };
      return at(this.members, id - 1);
    };
    return {
      recovered: (member) => of(member).recovered(),
      appended: (member, batch) => of(member).appended(batch),
      durable: () => void this.syncs.push({ atMs: world.time.nowMs, count: (this.syncs.at(-1)?.count ?? 0) + 1 }),
      drained: (member, _effects, status) => {
        of(member).drained(status());
        if (world.time.nowMs >= this.sampledMs + sampleEveryMs) this.sample(scene);
      },
      committed: (member, _from, count) => {
        of(member).sample();
        if (count > (this.commits.at(-1)?.count ?? 0)) this.commits.push({ atMs: world.time.nowMs, count });
      },
      applied: (member) => void of(member),
      struck: ({ kind, forMs }, target) => this.note(`Fault ${kind} (target n${target}, ${Math.round(forMs)} ms)`),
      ended: (member, { how, code }) => {
        of(member).ended(code === 'E_REMOVED');
        if (how === 'exit') this.note(`n${member.id} stopped with ${code}`);
      },
    };
  }

  /** Adds a line to the list of what was done to the cluster. */
  note(text: string): void {
    invariant(this.scene !== undefined, 'the recorder must watch a simulation first');
    this.notes.push({ atMs: this.scene.world.time.nowMs, text });
    this.sample(this.scene);
  }

  /** Returns the recording, once the simulation has returned this result. */
  finish({ virtualMs, traceHash, violations }: Pick<SimulationResult, 'virtualMs' | 'traceHash' | 'violations'>): Recording {
    invariant(this.scene !== undefined, 'the recorder must watch a simulation first');
    this.sample(this.scene);
    const { protocol, fromMs, messages, droppedMessages, syncs, commits, cuts, notes } = this;
    const members = this.members.map(({ history }) => history).filter(({ states }) => states.length > 0);
    const lists = { epochs: [...this.epochs], members, messages, droppedMessages, syncs, commits, cuts, notes };
    const recording = { protocol, fromMs, toMs: virtualMs, traceHash, ...lists };
    const [first] = violations;
    if (first === undefined) return recording;
    const named = membersNamedIn(first.text).filter((id) => members.some((member) => member.id === id));
    // The checks of a user's state name nobody, but run inside the member that applies a command.
    const involved = named.length === 0 && this.actor.atMs === first.atMs ? [this.actor.id] : named;
    return { ...recording, violation: { ...first, claim: invariantDescriptions[first.invariant], members: involved } };
  }

  private sent({ from, to, dueMs, content }: SentMessage, time: { readonly nowMs: number }): () => void {
    const isCore = content.type === 'core';
    const { kind, type } = Object(content.message) as { readonly kind?: unknown; readonly type?: unknown };
    const message: Message = {
      atMs: time.nowMs,
      from,
      to,
      dueMs,
      receivedMs: null,
      kind: [kind, type].find((name) => typeof name === 'string') ?? 'message',
      isCore,
      body: plainJson(content.message),
      entries: isCore ? entriesText(content.entries, this.terms.epoch) : '',
    };
    if (this.messages.push(message) >= maxMessages) this.dropOlderHalf();
    return () => void (message.receivedMs = time.nowMs);
  }

  private sample({ world }: SimulationContext): void {
    this.sampledMs = world.time.nowMs;
    const blocked: [number, number][] = [];
    for (const member of this.members) {
      member.sample();
      const from = member.history.id;
      for (let to = 1; to <= this.members.length; to++) if (world.network.isBlocked(from, to)) blocked.push([from, to]);
    }
    if (blocked.join() !== (this.cuts.at(-1)?.blocked.join() ?? '')) this.cuts.push({ atMs: this.sampledMs, blocked });
  }

  private dropOlderHalf(): void {
    this.droppedMessages += this.messages.splice(0, maxMessages / 2).length;
    this.fromMs = at(this.messages, 0).atMs;
    for (const list of [this.syncs, this.commits, this.cuts]) dropBefore(list, this.fromMs);
    for (const member of this.members) member.dropBefore(this.fromMs);
  }
}
