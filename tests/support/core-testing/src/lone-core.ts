import { configOf, generousLimits, textRun } from '@quorate/conformance/internal';
import type { Config, Core, CoreInput, CoreKind, CoreLimits, Effects, EntryBatch, Lane, Recovered } from '@quorate/interface';
import { emptyRecovered } from '@quorate/interface';

/** The setup of a single core whose peers are played by the test. */
export interface LoneSetup {
  /** The core's member id. Default 1. */
  readonly self?: number;
  /** The number of voters, whose ids start at 1. Default 3. */
  readonly voters?: number;
  readonly learners?: readonly number[];
  /** The bootstrap configuration. It overrides `voters` and `learners`. */
  readonly genesis?: Config;
  readonly recovered?: Partial<Recovered>;
  readonly limits?: Partial<CoreLimits>;
  /** The random source. By default it always returns 0.5. */
  readonly random?: () => number;
  readonly tracing?: boolean;
  readonly fifoLinks?: boolean;
}

/** A message of one kind. */
export type MessageOf<M extends { readonly kind: string }, K extends M['kind']> = Extract<M, { readonly kind: K }>;

/** A message that a lone core sent. */
export interface Sent<M> {
  readonly to: readonly number[];
  readonly gate: number;
  readonly lane: Lane;
  readonly message: M;
  readonly entries: readonly EntryBatch[];
}

/**
 * A single core, linked to all other members, which the test plays. `D` is the type of the `status().detail` fields that tests
 * read. The first link to member n has the id 10n, the next 10n + 1, and so on.
 */
export class LoneCore<M extends { readonly kind: string }, D> {
  readonly core: Core<M>;
  now = 0;
  /** The effects of the last drain. */
  effects: Effects<M>;
  readonly links: Map<number, number> = new Map();
  private written = 0;
  private nextId = 1;

  constructor(kind: CoreKind<M>, { self = 1, voters = 3, learners = [], ...setup }: LoneSetup) {
    const ids = Array.from({ length: voters }, (_, position) => position + 1);
    const genesis = setup.genesis ?? configOf(ids, learners);
    this.core = kind.create({
      self,
      incarnation: 7,
      genesis,
      recovered: { ...emptyRecovered, ...setup.recovered },
      random: setup.random ?? (() => 0.5),
      limits: { ...generousLimits, ...setup.limits },
      now: 0,
      tracing: setup.tracing ?? false,
      fifoLinks: setup.fifoLinks ?? false,
    });
    for (const peer of [...genesis.voters, ...genesis.learners]) if (peer !== self) this.linkUp(peer);
    this.effects = this.drain();
  }

  /** Replaces the link to a member with a new one. */
  linkUp(peer: number): void {
    const before = this.links.get(peer);
    if (before !== undefined) this.core.step({ type: 'linkDown', peer, link: before }, this.now);
    const link = before === undefined ? peer * 10 : before + 1;
    this.links.set(peer, link);
    this.core.step({ type: 'linkUp', peer, link }, this.now);
  }

  /** Ends the link to a member, and drains. */
  linkDown(peer: number): Effects<M> {
    this.core.step({ type: 'linkDown', peer, link: this.links.get(peer) ?? 0 }, this.now);
    return this.drain();
  }

  step(...inputs: CoreInput<M>[]): void {
    for (const input of inputs) this.core.step(input, this.now);
  }

  drain(): Effects<M> {
    this.effects = this.core.drain(this.now);
    if (this.effects.write !== undefined) this.written++;
    return this.effects;
  }

  /** Delivers a message from another member, and drains. */
  hear(from: number, message: M, entries: readonly EntryBatch[] = []): Effects<M> {
    this.step({ type: 'message', from, link: this.links.get(from) ?? 0, message, entries });
    return this.drain();
  }

  /** Makes all writes so far durable, and drains. */
  sync(): Effects<M> {
    this.step({ type: 'persisted', write: this.written });
    return this.drain();
  }

  /** The number of the newest write that the core has issued. */
  get writes(): number {
    return this.written;
  }

  /** Advances time to the core's next deadline, and drains. */
  wake(): Effects<M> {
    this.now = Math.max(this.now, this.effects.nextDeadline);
    return this.advance(0);
  }

  /** Advances time in one jump, possibly past the core's deadline, and drains. */
  advance(ms: number): Effects<M> {
    this.now += ms;
    this.step({ type: 'wake' });
    return this.drain();
  }

  propose(...commands: string[]): Effects<M> {
    this.step({ type: 'propose', run: textRun(this.nextId, commands) });
    this.nextId += commands.length;
    return this.drain();
  }

  /** Returns the messages of one kind from the last drain, with their recipients. */
  sent<K extends M['kind']>(kind: K): Sent<MessageOf<M, K>>[] {
    return this.effects.sends
      .filter(({ message }) => message.kind === kind)
      .map(({ links, gate, lane, message, entries }) => ({
        to: links.map((link) => Math.floor(link / 10)),
        gate,
        lane,
        message: message as MessageOf<M, K>,
        entries,
      }));
  }

  get role(): string {
    return this.core.status().role.role;
  }

  get commit(): number {
    return this.core.status().commit;
  }

  get last(): number {
    return this.core.status().last;
  }

  get detail(): D {
    return this.core.status().detail as D;
  }
}
