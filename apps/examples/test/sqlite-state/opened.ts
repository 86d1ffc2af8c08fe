import { encodeText, isFailure } from '@quorate/interface';
import type { Checkpoint, CheckpointExport, DurableState, Failure } from '@quorate/interface';
import { onTestFinished } from 'vitest';
import { sqliteClient, sqliteState, type Definition } from '../../sqlite-state/src/state.mjs';
import { scratch } from '../sqlite-storage/example.ts';

/** Opens a state without a member, and applies its commands at once. */
export async function opened<D extends Definition>(definition: D, directory = scratch()) {
  const machine = sqliteState(definition, { directory });
  const durable = machine.durable as DurableState;
  const failures: Failure[] = [];
  const context = { key: 'member', onPressure() {}, onFailure: (failure: Failure) => void failures.push(failure) };
  const head = await new Promise((resolve) => durable.open(context, resolve));
  const close = (): Promise<unknown> => new Promise((resolve) => durable.close(resolve));
  onTestFinished(async () => void (await close()));
  const stamp = { clusterMs: 1, wallMs: 86_400_000, ordinal: 1, index: 1, version: 1 };
  const apply = (command: Uint8Array): Uint8Array => {
    let reply: Uint8Array = new Uint8Array(0);
    machine.apply(command, stamp, { awaited: true, reply: (bytes) => void (reply = bytes), emit() {} });
    return reply;
  };
  const read = async (request: Uint8Array): Promise<Uint8Array> => machine.query(request);
  const client = sqliteClient(definition, {
    execute: async (command) => apply(machine.prepare?.(command, stamp) ?? command),
    read,
  });
  /** Applies commands as a leader without editions has logged them. */
  const released = sqliteClient(definition, { execute: async (command) => apply(command), read });
  const checkpoint = (): Promise<Checkpoint> => succeeding((done) => durable.checkpoint(encodeText('head'), done));
  const pin = (): Promise<CheckpointExport> => succeeding((done) => durable.export(done));
  return { ...client, released, machine, durable, directory, head, failures, checkpoint, pin, close };
}

function succeeding<T>(call: (done: (result: T | Failure) => void) => void): Promise<T> {
  return new Promise((resolve, reject) =>
    call((result) => (isFailure(result) ? reject(new Error(`${result.code}: ${result.text}`)) : resolve(result))),
  );
}
