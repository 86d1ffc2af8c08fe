import { invariant, isFailure } from '@quorate/interface';
import type { DurableState, Failure } from '@quorate/interface';
import type { Member } from '../member.ts';
import { MemberStop } from '../member-stop.ts';
import { engineKey } from './engine-start.ts';

type Head = Parameters<Parameters<DurableState['open']>[1]>[0];

/** Calls a state machine's engine, one operation at a time, and contains its exceptions. */
export class Engine<M> {
  readonly durable: DurableState;
  isOpen = false;
  isBusy = false;
  private readonly member: Member<M>;
  private waiting: (() => void)[] = [];

  constructor(member: Member<M>, durable: DurableState) {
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
        const first = (member.machine.engineFailure ??= failure);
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
  call<T>(method: string, run: (finish: (result: T) => void) => unknown, done: (result: T | Failure) => void): void {
    invariant(!this.isBusy, 'an engine runs one operation at a time');
    this.isBusy = true;
    let isOver = false;
    const finish = (result: T | Failure): void => {
      if (isOver) return;
      isOver = true;
      this.isBusy = false;
      done(result);
      for (const task of this.waiting.splice(0)) this.whenIdle(task);
    };
    const failed = (error: unknown): void => {
      // The exception is then the callback's.
      if (isOver) throw error;
      finish(this.member.machine.faultOf(`durable.${method}`, error));
    };
    try {
      // An engine may use async functions, whose rejections would otherwise end the process.
      const result = run(finish) as { then?(fulfilled: undefined, rejected: typeof failed): unknown } | undefined;
      result?.then?.(undefined, failed);
    } catch (error) {
      failed(error);
    }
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
