import { isFailure } from '@quorate/interface';
import type { CheckpointExport, DurableState, Failure, StateMachine } from '@quorate/interface';
import { callEngine, readingContext } from '@quorate/member/internal';
import type { OpenedEngine } from '@quorate/member/internal';
import { engineKey, engineStart } from '@quorate/replica/internal';
import type { EngineOwner, StartingHead } from '@quorate/replica/internal';
import { thrown, waitFor } from './coroutine.ts';
import type { Coroutine } from './coroutine.ts';
import type { StoredReplica } from './stored-log.ts';

const chunkBytes = 64 * 1024;

/** Reads the engine of a replica on a stopped node. It never writes to the engine, which is open only during a call. */
export class StoppedEngine {
  private readonly durable: DurableState;
  private readonly machine: StateMachine;
  private readonly identity: EngineOwner;

  constructor(machine: StateMachine, durable: DurableState, identity: EngineOwner) {
    this.machine = machine;
    this.durable = durable;
    this.identity = identity;
  }

  /** Returns the checkpoint that a start would continue from, undefined if it would use none, or why it would refuse. */
  *head({ recovered, journal }: StoredReplica): Coroutine<StartingHead | undefined | Failure> {
    const { identity, machine: stateMachine } = this;
    const found = yield* this.open();
    if (isFailure(found)) return found;
    const head = engineStart(found, {
      identity,
      isOnNode: true,
      stateMachine,
      recovered,
      sequence: journal.sequence,
      hasFile: false,
    });
    return (yield* this.close()) ?? head;
  }

  /** Restores `target` from the checkpoint. After a failure its state is unchanged. */
  *copyTo(target: StateMachine): Coroutine<Failure | undefined> {
    const found = yield* this.open();
    if (isFailure(found)) return found;
    const exported = yield* call<CheckpointExport | Failure>((done) => this.durable.export(done));
    const problem = isFailure(exported) ? exported : yield* call<undefined>((done) => done(this.copy(exported, target)));
    const unclosed = yield* this.close();
    if (problem === undefined && unclosed !== undefined) throw thrown(unclosed);
    return problem;
  }

  private copy(exported: CheckpointExport, target: StateMachine): undefined {
    let reader;
    try {
      reader = exported.snapshot();
      const sink = target.restore(reader.version ?? this.machine.version);
      for (let chunk = reader.next(chunkBytes); chunk !== undefined; chunk = reader.next(chunkBytes)) sink.write(chunk);
      sink.finish();
    } finally {
      reader?.close();
      exported.close();
    }
  }

  private open(): Coroutine<OpenedEngine> {
    return call<OpenedEngine>((done) => this.durable.open(readingContext(engineKey(this.identity.member, true)), done));
  }

  private close(): Coroutine<Failure | undefined> {
    return call<Failure | undefined>((done) => this.durable.close(done));
  }
}

function call<T>(run: (done: (result: T) => void) => unknown): Coroutine<T | Failure> {
  return waitFor<T | Failure>((done) => callEngine(run, done));
}
