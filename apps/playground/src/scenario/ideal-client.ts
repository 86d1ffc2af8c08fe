import type { Observer, SimMember, SimulationContext } from '@quorate/simulator';
import type { Request } from '../recording/recording.ts';

/** Sends an operation to a member once. */
type Attempt = (member: SimMember, done: (error: Error | undefined) => void) => void;

/**
 * A client that sends each request to the member that last became ready to lead, and repeats the unanswered requests at once when another
 * member does. A real client's own timeouts would hide how long a protocol takes to recover.
 */
export class IdealClient {
  /** Called when the leader stops being ready. */
  onLeaderLost: (() => void) | undefined;
  private readonly scene: SimulationContext;
  private readonly waiting = new Map<Request, Attempt>();
  private leader: SimMember | undefined;
  /** Counts the leaders, so that a request is repeated by either an error or a new leader, and never by both. */
  private generation = 0;

  constructor(scene: SimulationContext) {
    this.scene = scene;
  }

  readonly observer: Observer = {
    drained: ({ id }, { role }) => {
      if (role === undefined) return;
      if (role.role !== 'leader' || !role.ready) return this.lose(id);
      if (id === this.leader?.id) return;
      this.leader = this.scene.cluster.member(id);
      this.generation++;
      const unanswered = [...this.waiting.keys()];
      this.after(0, () => unanswered.forEach((request) => this.submit(request)));
    },
    ended: ({ id }) => this.lose(id),
  };

  /** Begins a request, whose `endedMs` is set once an attempt has succeeded. */
  send(attempt: Attempt): Request {
    const request: Request = { sentMs: this.scene.world.time.nowMs, endedMs: null, error: null };
    this.waiting.set(request, attempt);
    this.submit(request);
    return request;
  }

  private submit(request: Request): void {
    const { leader, generation, scene } = this;
    if (leader === undefined) return;
    this.waiting.get(request)?.(leader, (error) => {
      if (error !== undefined) this.after(scene.plan.heartbeatMs, () => generation === this.generation && this.submit(request));
      else if (this.waiting.delete(request)) request.endedMs = scene.world.time.nowMs;
    });
  }

  private lose(id: number): void {
    if (id !== this.leader?.id) return;
    this.leader = undefined;
    this.onLeaderLost?.();
  }

  private after(delayMs: number, run: () => void): void {
    const { time } = this.scene.world;
    time.at(time.nowMs + delayMs, run);
  }
}
