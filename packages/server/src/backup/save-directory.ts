import type { Checkpoint, Failure, SnapshotReader, StateMachine } from '@quorate/interface';
import { engineResult } from '@quorate/member/internal';
import { orThrow } from '../offline/command-error.ts';
import { recoverDirectory } from '../offline/examine-directory.ts';
import type { ExaminedDirectory } from '../offline/examine-directory.ts';
import { examinedMachine } from '../offline/examined-machine.ts';
import { ScratchEngine } from '../offline/scratch-engine.ts';
import { withExport } from '../offline/with-export.ts';
import type { ServiceDefinition, ServiceParts } from '../service/service-definition.ts';
import { encodeBackup, idInfo, snapshotChunks } from './backup-format.ts';

interface StoppedMember {
  readonly service: ServiceDefinition;
  readonly parts: ServiceParts;
  readonly directory: string;
  /** The member's state machine, and a second one if that has an engine. */
  readonly machine: StateMachine;
  readonly spare: StateMachine;
}

/**
 * Passes a backup of a stopped member to `save`. Only a checkpoint can be exported from an engine, and the member's own must not get one,
 * so its last commands are applied to a copy.
 */
export function saveDirectory(
  { service, parts, directory, machine, spare }: StoppedMember,
  save: (chunks: Iterable<Uint8Array>) => Promise<void>,
): Promise<void> {
  const saveFrom = ({ clusterId, status, commandIds }: ExaminedDirectory, reader: SnapshotReader): Promise<void> => {
    const { ordinal, clusterMs, tokenOffset } = status;
    const owner = { service: service.name, stateMachine: machine.name, clusterId, wallMs: Date.now() };
    const info = {
      ...owner,
      version: reader.version ?? machine.version,
      versionInForce: status.machine.versionInForce,
      ordinal,
      clusterMs,
      ...(tokenOffset !== undefined && { tokenOffset }),
      ...idInfo(commandIds),
    };
    return save(encodeBackup(info, snapshotChunks(reader, commandIds), service.backup?.format));
  };
  const { durable } = spare;
  const copy = new ScratchEngine(spare);
  let checkpoint: Promise<Checkpoint | Failure> | undefined;
  /** Fixes the state at once, and returns the step that saves it. */
  const look = (found: ExaminedDirectory): (() => Promise<void>) => {
    if (durable === undefined) {
      const reader = machine.snapshot(found.status.machine.versionInForce);
      return () => saveFrom(found, reader);
    }
    checkpoint = engineResult<Checkpoint | Failure>((done) => durable.checkpoint(Uint8Array.of(0), done));
    return () => withExport(durable, (reader) => saveFrom(found, reader));
  };
  // The whole log is applied, because the commit index on disk lags behind the acknowledged writes, even after a graceful
  // shutdown.
  const program = { service: service.name, stateMachine: examinedMachine(machine, copy), parts, wholeLog: true };
  return copy.during(async () => {
    const finish = await recoverDirectory(directory, program, look);
    orThrow(await checkpoint);
    return orThrow(finish)();
  });
}
