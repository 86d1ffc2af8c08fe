import { statSync } from 'node:fs';
import { examineDirectory, orThrow, readCommandFlags } from '@quorate/server';
import type { ExaminedDirectory } from '@quorate/server';
import { kvService } from '../../kv-service.ts';
import { kvStateMachine } from '../../store/kv-state-machine.ts';
import { withBackup } from '../backup-file.ts';
import { piecesOf } from '../backup-format.ts';
import { lackingPasswords } from '../content.ts';
import { readContent } from '../read-content.ts';
import { inspectFlags } from './command-flags.ts';

type Facts = Readonly<Record<string, string | number | boolean | readonly string[]>>;

export async function inspect(path: string, argv: readonly string[], say: (line: string) => void): Promise<void> {
  const asJson = readCommandFlags(inspectFlags, argv).get('json') === true;
  const facts = await factsOf(path);
  const lines = Object.entries(facts).map(([name, value]) => {
    const label = name.replaceAll(/[A-Z]/gu, ' $&').toLowerCase();
    return `${label.padEnd(20)}${[value].flat().join(', ') || 'none'}`;
  });
  say(asJson ? JSON.stringify(facts) : lines.join('\n'));
}

export async function verify(path: string, argv: readonly string[], say: (line: string) => void): Promise<void> {
  readCommandFlags([], argv);
  const { kind, revision, keys, repairsAtStart = [] } = await factsOf(path);
  say(`${path} is a sound ${String(kind)} (revision: ${String(revision)}, keys: ${String(keys)}).`);
  for (const repair of [repairsAtStart].flat()) say(`The next start will report: ${repair}`);
}

async function factsOf(path: string): Promise<Facts> {
  if (!statSync(path).isDirectory())
    return withBackup(path, ({ clusterId, wallMs, sha256, state }) => ({
      kind: 'backup',
      clusterId,
      madeAt: new Date(wallMs).toISOString(),
      digest: sha256,
      ...storeFacts(state()),
    }));
  const stateMachine = kvStateMachine();
  const look = (found: ExaminedDirectory): Facts => {
    const reader = stateMachine.snapshot();
    const facts = { ...memberFacts(found), ...storeFacts(piecesOf(reader)) };
    reader.close();
    return facts;
  };
  return orThrow(await examineDirectory(path, { service: kvService().name, stateMachine }, look));
}

function memberFacts({ clusterId, member, name, protocol, status, repairs }: ExaminedDirectory): Facts {
  const { config, snapshot, applied, core, machine } = status;
  return {
    kind: 'data directory',
    clusterId,
    memberId: member.toString(16),
    name,
    protocol,
    // Early versions took the members from the flags at every start.
    ...(config.voters.length > 0 && { members: config.members.map((one) => `${one.name}=${one.peerUrls.join('|')}`).sort() }),
    versionInForce: machine.versionInForce,
    snapshotIndex: snapshot.index,
    committedIndex: applied,
    lastIndex: core?.last ?? applied,
    repairsAtStart: repairs,
  };
}

function storeFacts(state: Iterator<Uint8Array, void>): Facts {
  const content = readContent(state);
  let keys = 0;
  let dataBytes = 0;
  for (const { key, value } of content.keys) {
    keys++;
    dataBytes += key.length + value.length;
  }
  return {
    revision: content.revision,
    compactedRevision: Math.max(content.compacted, 0),
    keys,
    dataBytes,
    leases: content.leases.length,
    authEnabled: content.authEnabled,
    roles: content.roles.length,
    users: content.users.length,
    passwordsToSet: lackingPasswords(content),
  };
}
