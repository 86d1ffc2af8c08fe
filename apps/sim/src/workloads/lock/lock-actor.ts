import { lockCommands } from '@quorate/lock/state-machine';
import { lockQueries } from '@quorate/lock/internal';
import type { LockReply } from '@quorate/codec-protobuf/lock';
import type { ConsensusError } from '@quorate/interface';
import type { LockInput } from '@quorate/linearizability';
import { ActorCalls } from './actor-calls.ts';
import { clientOf } from './actor-setup.ts';
import type { ActorSetup, LockUnderTest } from './actor-setup.ts';
import { LockCycle } from './lock-cycle.ts';
import { SessionExpiryRecorder } from './lock-history.ts';

/** One logical client with its own session. It uses one lock at a time and accesses the resource that the lock protects. */
export class LockActor {
  private readonly setup: ActorSetup;
  private readonly calls: ActorCalls;
  private session = 0;
  private ttlMs = 0;
  private requests = 0;
  private renewing = false;
  private tokens: { readonly lock: LockUnderTest; readonly token: number }[] = [];
  /** The highest token that this actor has seen for an election leader. */
  private observed = 0;

  constructor(setup: ActorSetup) {
    this.setup = setup;
    this.calls = new ActorCalls(setup);
  }

  begin(): void {
    this.think();
  }

  rest(): void {
    this.calls.resting = true;
  }

  private think(): void {
    const { random, meanThinkMs } = this.setup;
    this.calls.later(random() * 2 * meanThinkMs, () => this.act());
  }

  private act(): void {
    const { random, locks } = this.setup;
    if (this.session === 0) return this.open();
    const draw = random();
    if (draw < 0.1) return this.queryHolder();
    if (draw < 0.13) return this.check();
    if (draw < 0.15) return this.force();
    if (draw < 0.18) return this.observe(1 + Math.floor(random() * 4));
    this.acquire(pick(locks, random()));
  }

  private open(): void {
    this.ttlMs = Math.round(400 + this.setup.random() * 2600);
    this.calls.submit(lockCommands.openSession(this.ttlMs, this.setup.name), (reply) => {
      if (reply?.kind === 'session-opened') {
        this.session = reply.session;
        this.setup.records.expiryRecorders.set(
          reply.session,
          new SessionExpiryRecorder(this.setup.history, clientOf(reply.session)),
        );
        this.calls.later(this.ttlMs / 3, () => this.renew(reply.session));
      }
      this.think();
    });
  }

  private renew(session: number): void {
    if (session !== this.session) return;
    this.calls.later(this.ttlMs / 3, () => this.renew(session));
    if (this.renewing) return;
    this.renewing = true;
    const expiryRecorder = this.setup.records.expiryRecorders.get(session);
    expiryRecorder?.renewing();
    this.calls.submit(lockCommands.keepAlive([session]), (reply) => {
      this.renewing = false;
      if (reply?.kind !== 'kept-alive') expiryRecorder?.uncertain();
      else if (reply.gone.includes(session)) this.lose(session);
      else expiryRecorder?.renewed();
    });
  }

  // The actor stops renewing the session, so its locks will be released if they have not been already.
  private lose(session: number): void {
    if (session === this.session) this.session = 0;
  }

  private acquire(lock: LockUnderTest): void {
    const { session, calls, setup: actor } = this;
    const cycle = new LockCycle({
      actor,
      calls,
      session,
      lock,
      nextRequest: () => ++this.requests,
      isAlive: () => session === this.session,
      onToken: (token) => void (this.tokens = [...this.tokens.slice(-9), { lock, token }]),
      done: (lost) => {
        if (lost) this.lose(session);
        else actor.records.expiryRecorders.get(session)?.finish();
        this.think();
      },
    });
    cycle.begin();
  }

  private queryHolder(): void {
    const { calls } = this;
    const lock = pick(this.setup.locks, this.setup.random());
    const input: LockInput = { op: 'holder', lock: lock.name };
    const process = calls.record(lock, input);
    calls.query(lockQueries.lock(lock.name, 1), (reply, error) => {
      if (reply?.kind === 'lock') {
        const { holders, holding } = reply;
        const [holder] = holders;
        const client = holder === undefined ? null : clientOf(holder.session);
        calls.returned(process, { op: 'holder', client, token: holder?.token ?? null, holding });
      } else calls.ended(process, input, error?.outcome === 'unknown');
      this.think();
    });
  }

  /** Follows an election for a while and checks that its leaders appear in the order of their tokens, each with its own value. */
  private observe(polls: number): void {
    const { calls, setup } = this;
    const { records, locks, random } = setup;
    const lock = locks.find(({ use }) => use === 'election');
    if (lock === undefined || polls === 0) return this.think();
    const input: LockInput = { op: 'holder', lock: lock.name };
    const process = calls.record(lock, input);
    calls.query(lockQueries.leader(lock.name), (reply, error) => {
      if (reply?.kind === 'leader') {
        const { session, token, value } = reply;
        const isLed = session > 0;
        calls.returned(process, { op: 'holder', client: isLed ? clientOf(session) : null, token: isLed ? token : null });
        if (isLed) {
          records.observed += 1;
          if (token < this.observed)
            records.problems.push(`an observer saw a leader with token ${token} after one with token ${this.observed}`);
          this.observed = Math.max(this.observed, token);
          const text = new TextDecoder().decode(value);
          if (!text.startsWith(`${clientOf(session)} `))
            records.problems.push(`session ${session} leads the election with the value of another client: ${text}`);
        }
      } else calls.ended(process, input, error?.outcome === 'unknown');
      calls.later(5 + random() * 40, () => this.observe(polls - 1));
    });
  }

  private check(): void {
    const { calls } = this;
    const seen = this.tokens.at(-1);
    if (seen === undefined) return this.think();
    const { lock, token } = seen;
    const input: LockInput = { op: 'check', lock: lock.name, token };
    const process = calls.record(lock, input);
    const done = (reply: LockReply | undefined, error: ConsensusError | undefined): void => {
      if (reply?.kind === 'checked') calls.returned(process, { op: 'check', valid: reply.valid });
      else calls.ended(process, input, error?.outcome === 'unknown');
      this.think();
    };
    if (this.setup.random() < 0.5) calls.query(lockQueries.check(lock.name, token), done);
    else calls.submit(lockCommands.check(lock.name, token), done);
  }

  private force(): void {
    const { calls, setup } = this;
    const lock = pick(setup.locks, setup.random());
    const input: LockInput = { op: 'expire', lock: lock.name };
    const process = calls.record(lock, input);
    const command = lockCommands.forceRelease({ lock: lock.name, noDelay: true, by: setup.name, reason: 'a drill' });
    calls.submit(command, (reply, error) => {
      if (reply !== undefined) calls.returned(process, { op: 'expire', released: reply.kind === 'done' });
      else calls.ended(process, input, error?.outcome === 'unknown');
      this.think();
    });
  }
}

function pick<T>(list: readonly T[], draw: number): T {
  return list[Math.floor(draw * list.length)] as T;
}
