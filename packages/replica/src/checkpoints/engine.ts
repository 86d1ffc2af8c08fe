import { invariant, isFailure } from '@quorate/interface';
import type { DurableState, Failure } from '@quorate/interface';
import type { EngineWatch } from '../disk-health/engine-watch.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { MemberStop } from '../member-stop.ts';
import { contained } from './contained.ts';
import { engineKey } from './engine-start.ts';

type Head = Parameters<Parameters<DurableState['open']>[1]>[0];

/** Calls a state machine's engine, one operation at a time, and contains its exceptions. */
export class Engine<M> {
  readonly durable: DurableState;
  isOpen = false;
  isBusy = false;
  private readonly member: ReplicaContext<M>;
  private readonly watch: EngineWatch<M>;
  private waiting: (() => void)[] = [];

  constructor(member: ReplicaContext<M>, durable: DurableState, watch: EngineWatch<M>) {
    this.watch = watch;
    this.member = member;
    this.durable = durable;
  }

  /** `done` runs inside a turn. */
  open(done: (head: Head) => void): void {
    const { member } = this;
    const context = {
      key: engineKey(member.options.self, member.share !== undefined),
      onPressure: () => member.request(),
      onFailure: (failure: Failure) => {
        const first = member.machine.engineFailed(failure);
        member.post(() => {
          throw new MemberStop(first);
        });
      },
    };
    this.call<Head>(
      'open',
      (finish) => this.durable.open(context, finish),
      (head) => {
        this.isOpen = !isFailure(head);
        member.post(() => done(head));
      },
    );
  }

  /** `done` may run at any time, even after the member has stopped. */
  call<T>(
    method: 'open' | 'checkpoint' | 'export' | 'close',
    run: (finish: (result: T) => void) => unknown,
    done: (result: T | Failure) => void,
  ): void {
    invariant(!this.isBusy, 'an engine runs one operation at a time');
    this.isBusy = true;
    this.watch.calling(method);
    contained(this.member, method, run, (result) => {
      this.isBusy = false;
      this.watch.calling();
      done(result);
      for (const task of this.waiting.splice(0)) this.whenIdle(task);
    });
  }

  whenIdle(task: () => void): void {
    if (this.isBusy) this.waiting.push(task);
    else task();
  }

  close(done: (failure?: Failure) => void): void {
    this.whenIdle(() => {
      if (!this.isOpen) return done();
      this.isOpen = false;
      return this.call<Failure | undefined>('close', (finish) => this.durable.close(finish), done);
    });
  }
}
