import { orThrow, readRestoreFlags, seedDirectory } from '@quorate/server';
import { lockService } from '../lock-service.ts';
import { lockStateMachine } from '../machine/lock-state-machine.ts';
import { treeVersion } from '../machine/nodes/tree-commands.ts';
import { piecesOf, readCopy } from './copy-file.ts';
import { zxidText } from './zxids.ts';

export async function restore(path: string, argv: readonly string[], say: (line: string) => void): Promise<void> {
  const service = lockService();
  const flags = readRestoreFlags(service, argv);
  const { state, sha256 } = await readCopy(path);
  const seed = {
    machine: { service: service.name, name: lockStateMachine().name },
    version: treeVersion,
    // It stands for the entry that brings this version into force, which the numbers of sessions and tokens leave out.
    ordinal: 1,
    state: piecesOf(state.snapshot()),
    fingerprint: sha256,
  };
  const { name, clusterId, protocol } = orThrow(await seedDirectory(flags, seed, say));
  say(`Restored ${state.tree.size} nodes into ${flags.dataDir}: ${name} of cluster ${clusterId} (${protocol}).`);
  say(`Zxids go on from ${zxidText(state.tree.base)}. Start the members once all are restored with this cluster id.`);
}
