import { at, consensusErrorCodes } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { ManualClient } from '../fixtures/manual-client.ts';
import { Register } from '../fixtures/machines/register.ts';
import { snapshotOn } from '../fixtures/snapshot-on.ts';
import { leading, ScriptedMember } from '../fixtures/scripted-member.ts';

/** A member that is reading an entry for apply from its journal when it marks a snapshot far above that entry. */
function overtake(snapshotReadMs: number): ScriptedMember {
  const scripted = new ScriptedMember();
  scripted.give({ role: leading(1) });
  scripted.cluster.submit(scripted.node, 'set a 1');
  scripted.cluster.world.pass(5);
  scripted.node.disk.readMs = 50;
  scripted.node.disk.snapshotReadMs = snapshotReadMs;
  const entry = scripted.write(1);
  scripted.core.cache.length = 0;
  scripted.give({ ...entry, commit: { index: 1, gate: 1 } });
  const snapshotMark = snapshotOn(scripted, 5);
  scripted.give({ write: { snapshotMark, entries: [], compactBelow: 6, commit: 5 }, commit: { index: 5, gate: 2 } });
  scripted.cluster.world.pass(1000);
  return scripted;
}

describe('a snapshot that is ahead of the state', () => {
  test('drops a journal read overtaken by a snapshot restore', () => {
    const { node } = overtake(0);
    expect(node.failures).toEqual([]);
    expect(node.machine.values.get('a')).toBe('of 5');
    expect(node.replica.status().applied).toBe(5);
  });

  test('drops a journal read overtaken by the mark, although the restore is not complete', () => {
    const { node } = overtake(200);
    expect(node.failures).toEqual([]);
    expect(node.machine.values.get('a')).toBe('of 5');
    expect(node.replica.status().applied).toBe(5);
  });

  test('ends a command whose entry it replaces, once the member has caught up', () => {
    const scripted = new ScriptedMember();
    const errors: unknown[] = [];
    scripted.give({ role: leading(1) });
    scripted.node.replica.submit(Uint8Array.of(1), Number.MAX_SAFE_INTEGER, (error) => errors.push(error));
    scripted.cluster.world.pass(5);
    scripted.give(scripted.write(1));
    const snapshotMark = snapshotOn(scripted, 5);
    scripted.give({ write: { snapshotMark, entries: [], compactBelow: 6, commit: 5 }, commit: { index: 5, gate: 2 } });
    scripted.cluster.world.pass(100);
    expect(errors).toEqual([]);
    scripted.give({
      reads: scripted.readContexts.map((context) => ({ context, index: 5, method: 'read-index', validUntil: Infinity })),
    });
    expect(errors).toMatchObject([{ code: 'E_NOT_LEADER', outcome: 'unknown' }]);
  });

  test('supersedes an older one that is being restored', () => {
    const scripted = new ScriptedMember();
    const { node, cluster } = scripted;
    node.disk.snapshotReadMs = 100;
    const older = snapshotOn(scripted, 5);
    scripted.give({ write: { snapshotMark: older, entries: [], compactBelow: 6, commit: 5 }, commit: { index: 5, gate: 1 } });
    cluster.world.pass(50);
    const newer = snapshotOn(scripted, 9);
    scripted.give({ write: { snapshotMark: newer, entries: [], compactBelow: 10, commit: 9 }, commit: { index: 9, gate: 2 } });
    cluster.world.pass(1000);
    expect(node.failures).toEqual([]);
    expect(node.machine.values.get('a')).toBe('of 9');
    expect(node.machine.restores).toBe(1);
    expect(node.replica.status().applied).toBe(9);
    expect(node.replica.status().snapshot.doing).toBe('nothing');
  });

  test('does not touch the state before the batch with its mark is durable, whatever else is', () => {
    const scripted = new ScriptedMember();
    const { node, cluster } = scripted;
    node.disk.syncs = 'held';
    scripted.give({ write: { entries: [], hardState: new Uint8Array(1), commit: 0 } });
    const meta = snapshotOn(scripted, 5);
    scripted.give({ write: { snapshotMark: meta, entries: [], compactBelow: 6, commit: 5 }, commit: { index: 5, gate: 2 } });
    node.disk.held.shift()?.();
    cluster.world.pass(100);
    expect(scripted.core.inputs.at(-1)).toEqual({ type: 'persisted', write: 1 });
    expect(node.machine.restores).toBe(0);
    expect(node.replica.status()).toMatchObject({ applied: 0, snapshot: { index: 0 } });
    node.disk.release();
    cluster.world.pass(100);
    expect(node.machine.values.get('a')).toBe('of 5');
  });

  test('keeps its file while an older mark becomes durable: its own is still to be written', () => {
    const scripted = new ScriptedMember();
    const { node, cluster } = scripted;
    node.disk.syncs = 'held';
    const own = snapshotOn(scripted, 0);
    scripted.give({ write: { snapshotMark: own, entries: [], commit: 0 } });
    const pulled = snapshotOn(scripted, 5, { finished: false });
    scripted.give({ snapshots: [{ do: 'receive', peer: 2, meta: pulled }] });
    expect(scripted.core.inputs.at(-1)).toMatchObject({ type: 'snapshotReceived' });
    node.disk.syncs = 'soon';
    node.disk.release();
    cluster.world.pass(5);
    scripted.give({ write: { snapshotMark: pulled, entries: [], compactBelow: 6, commit: 5 }, commit: { index: 5, gate: 2 } });
    cluster.world.pass(100);
    expect(node.failures).toEqual([]);
    expect(node.machine.values.get('a')).toBe('of 5');
    expect([...node.disk.files.keys()]).toEqual(['s5']);
  });
});

/** A client with a session, which the first entry opened. */
function inSession(scripted: ScriptedMember): ManualClient {
  scripted.give({ role: leading(1) });
  const client = new ManualClient(scripted.cluster, 1);
  client.send({ kind: 'session-open', request: 1 });
  scripted.cluster.world.pass(5);
  scripted.give({ ...scripted.write(1), commit: { index: 1, gate: 1 } });
  expect(client.session).toBe(1);
  return client;
}

describe('an outcome', () => {
  test('of a retried session command is unknown if its first attempt hits a gap, because the second may be applied', () => {
    const scripted = new ScriptedMember();
    const { cluster, node } = scripted;
    const client = inSession(scripted);
    client.commands(2, ['append a x']);
    cluster.world.pass(5);
    scripted.give(scripted.write(2));
    client.commands(1, ['append a y']);
    cluster.world.pass(5);
    scripted.give(scripted.write(3));
    // Both commands are retried, and the second attempt of the second one is appended.
    scripted.give({ role: leading(2) });
    cluster.world.pass(50);
    scripted.give({ ...scripted.write(4), commit: { index: 5, gate: 4 } });
    cluster.world.pass(50);
    expect(node.machine.values.get('a')).toBe('yx');
    const place = consensusErrorCodes.indexOf('E_OUT_OF_SEQUENCE') + 1;
    expect(client.results.map(({ number, code }) => [number, code])).toEqual([
      [2, place + 128],
      [1, 0],
    ]);
  });

  test('of a session command is unknown if prepare fails on its retry, because the first attempt may be applied', () => {
    let isBroken = false;
    class FlakyRegister extends Register {
      prepare(command: Uint8Array): Uint8Array {
        if (isBroken) throw new RangeError('not today');
        return command;
      }
    }
    const scripted = new ScriptedMember({ stateMachine: () => new FlakyRegister() });
    const { cluster, node } = scripted;
    const client = inSession(scripted);
    client.commands(1, ['append a x']);
    cluster.world.pass(5);
    scripted.give(scripted.write(2));
    isBroken = true;
    scripted.give({ role: leading(2) });
    cluster.world.pass(50);
    // Older clients receive E_STATE_MACHINE as E_USAGE.
    const place = consensusErrorCodes.indexOf('E_USAGE') + 1;
    expect(client.results).toMatchObject([{ number: 1, code: place + 128 }]);
    scripted.give({ commit: { index: 2, gate: 2 } });
    expect(node.machine.values.get('a')).toBe('x');
  });

  test('of a command is reported once: a duplicate of a pending number is ignored, even beyond the byte limit', () => {
    const scripted = new ScriptedMember({ limits: { clientBytes: 16 } });
    const { cluster, node } = scripted;
    scripted.give({ role: leading(1) });
    const client = new ManualClient(cluster, 1);
    client.commands(1, ['append a x']);
    client.commands(1, ['append a x']);
    cluster.world.pass(5);
    expect(client.results).toEqual([]);
    scripted.give({ ...scripted.write(1), commit: { index: 1, gate: 1 } });
    expect(node.machine.values.get('a')).toBe('x');
    expect(client.results).toMatchObject([{ number: 1, code: 0 }]);
  });
});

describe('a command whose leader is lost', () => {
  /** Confirms the newest read that the core was asked for. */
  function confirm(scripted: ScriptedMember, index: number): void {
    const context = scripted.core.inputs.reduce((newest, input) => (input.type === 'read' ? input.context : newest), 0);
    scripted.give({ reads: [{ context, index, method: 'quorum', validUntil: Number.POSITIVE_INFINITY }] });
  }

  test('is answered if the next leader has it, and fails as unknown once all committed entries are applied without it', () => {
    const scripted = new ScriptedMember();
    scripted.give({ role: leading(1) });
    const kept = scripted.cluster.submit(scripted.node, 'set a 1', 600_000);
    scripted.cluster.world.pass(5);
    const entry = scripted.write(1);
    scripted.give(entry);
    const lost = scripted.cluster.submit(scripted.node, 'set b 2', 600_000);
    scripted.cluster.world.pass(5);
    scripted.give({ role: leading(2) });
    confirm(scripted, 1);
    expect([kept.done, lost.done]).toEqual([false, false]);
    scripted.give({ commit: { index: 1, gate: 1 } });
    expect(kept.text).toBe('');
    expect(lost.error).toMatchObject({ code: 'E_NOT_LEADER', outcome: 'unknown' });
  });

  test('is not in doubt for what was confirmed before its leader was lost', () => {
    const scripted = new ScriptedMember();
    scripted.give({ role: leading(1) });
    const early = scripted.cluster.submit(scripted.node, 'set a 1', 600_000);
    scripted.cluster.world.pass(5);
    scripted.give(scripted.write(1));
    scripted.give({ role: leading(2) });
    const later = scripted.cluster.submit(scripted.node, 'set b 2', 600_000);
    scripted.cluster.world.pass(5);
    confirm(scripted, 1);
    scripted.give({ role: leading(3) });
    scripted.give({ commit: { index: 1, gate: 1 } });
    expect([early.done, later.done]).toEqual([true, false]);
  });

  test('fails as unknown once a later command is applied', () => {
    const scripted = new ScriptedMember();
    scripted.give({ role: leading(1) });
    const lost = scripted.cluster.submit(scripted.node, 'set a 1', 600_000);
    scripted.cluster.world.pass(5);
    scripted.give({ role: leading(2) });
    const later = scripted.cluster.submit(scripted.node, 'set b 2', 600_000);
    scripted.cluster.world.pass(5);
    expect(lost.done).toBe(false);
    scripted.give({ ...scripted.write(1), commit: { index: 1, gate: 1 } });
    expect(later.text).toBe('');
    scripted.cluster.world.pass(5);
    scripted.give({});
    expect(lost.error).toMatchObject({ code: 'E_NOT_LEADER', outcome: 'unknown' });
  });

  test('does not fail because a later command was refused', () => {
    const scripted = new ScriptedMember();
    scripted.give({ role: leading(1) });
    const lost = scripted.cluster.submit(scripted.node, 'set a 1', 600_000);
    scripted.cluster.world.pass(5);
    const entry = scripted.write(1);
    scripted.give({ role: leading(2) });
    const refused = scripted.cluster.submit(scripted.node, 'set b 2', 600_000);
    scripted.cluster.world.pass(5);
    const { firstId, count } = at(scripted.core.runs, 1);
    scripted.give({ rejected: [{ first: firstId, count, reason: 'overloaded' }] });
    scripted.give({});
    expect([refused.error?.code, lost.done]).toEqual(['E_OVERLOADED', false]);
    scripted.give({ ...entry, commit: { index: 1, gate: 1 } });
    expect(lost.text).toBe('');
  });
});
