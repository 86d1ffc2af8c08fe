import { setImmediate as nextTurn } from 'node:timers/promises';
import { failure, isFailure } from '@quorate/interface';
import type { DurableContext, DurableState, Failure, SnapshotReader, StateMachine } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';
import { engineResult } from '@quorate/member/internal';
import type { OpenedEngine } from '@quorate/member/internal';
import { snapshotChunks } from '../backup/backup-format.ts';
import { CommandError } from './command-error.ts';
import type { ScratchEngine } from './scratch-engine.ts';
import { withExport } from './with-export.ts';

/**
 * Returns the state machine for a replica that must leave a stopped member's engine as it is: its checkpoints store nothing. The engine's
 * checkpoint is read whole, which finds damage. With `copy` it is loaded into that, and the replica goes on there.
 */
export function examinedMachine(source: StateMachine, copy?: ScratchEngine): StateMachine {
  const { durable: stored } = source;
  if (stored === undefined) return source;
  const machine = copy?.machine ?? source;
  // Only a checkpoint would lower the pressure of commands, so only that of a restore counts, which comes before the first one.
  let mayBeRestoring = true;
  const read = async (reader: SnapshotReader): Promise<void> => {
    if (copy !== undefined) return copy.restore(reader.version ?? source.version, snapshotChunks(reader));
    for (const _ of snapshotChunks(reader)) await nextTurn();
  };
  const open = async (context: DurableContext): Promise<OpenedEngine> => {
    await copy?.open(context);
    const found = await engineResult<OpenedEngine>((done) => stored.open(context, done));
    if (isFailure(found)) return found;
    const problem = typeof found === 'string' ? undefined : await withExport(stored, read).catch(unreadable);
    if (copy === undefined && problem === undefined) return found;
    const unclosed = await engineResult((done) => stored.close(done));
    return problem ?? unclosed ?? found;
  };
  const durable: DurableState = {
    open: (context, report) => void open(context).catch(unreadable).then(report),
    pressure: () => (mayBeRestoring ? (machine.durable?.pressure() ?? 0) : 0),
    checkpoint(_head, done) {
      mayBeRestoring = false;
      done({ bytes: 0 });
    },
    export: (done) => done(refused),
    close: (done) => (copy === undefined ? stored.close(done) : done()),
    clear: (_key, done) => done(refused),
  };
  // The methods must run on the state machine itself, which may have private fields.
  return new Proxy({} as StateMachine, {
    get(_target, name) {
      const value: unknown = name === 'durable' ? durable : Reflect.get(machine, name);
      return typeof value === 'function' ? (value.bind(machine) as unknown) : value;
    },
  });
}

const refused = failure('E_USAGE', 'the engine of a stopped member is only examined.', 64);

function unreadable(error: unknown): Failure {
  if (error instanceof CommandError) return failure(error.code, splitCode(error.message).text, error.exit);
  return failure(
    'E_STATE_MACHINE',
    `the engine's checkpoint cannot be read (${String(error)}). Use the data of another member.`,
    70,
  );
}
