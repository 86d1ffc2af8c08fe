import { describe, expect, it } from 'vitest';
import { stateLimits } from '../../src/machine/budget.ts';
import { protocols, startCluster, type TestMember } from '../support/cluster.ts';

const alone = async (): Promise<TestMember> => (await startCluster({ size: 1 })).leader();
const kv = (Verb: string, Key: string, fields: object = {}): object => ({ KV: { Verb, Key, ...fields } });

describe('keys', () => {
  it.each(protocols)('are read on one member as written on another, under %s', async (protocol) => {
    const [writer, reader] = (await startCluster({ protocol })).followers();
    expect(writer.http('PUT /v1/kv/service%3Aweb/a%2520?flags=16210313421097356768', 'one').text).toBe('true');
    const read = reader.http('GET /v1/kv/service:web/a%2520');
    expect(read.text).toBe(
      `[{"LockIndex":0,"Key":"service:web/a%20","Flags":16210313421097356768,"Value":"b25l","CreateIndex":${read.index},"ModifyIndex":${read.index}}]`,
    );
    expect(reader.http('GET /v1/kv/service:web/a%2520?raw').text).toBe('one');
  });

  it('compare indexes with cas, and keep the index of a write that changes nothing', async () => {
    const { http } = await alone();
    expect([http('PUT /v1/kv/a?cas=7').json, http('PUT /v1/kv/a?cas=0').json, http('PUT /v1/kv/a?cas=0').json]).toEqual([
      false,
      true,
      false,
    ]);
    const { index, json } = http('GET /v1/kv/a');
    expect(json).toMatchObject([{ Value: null }]);
    expect(http(`PUT /v1/kv/a?cas=${index}`).json).toBe(true);
    expect(http('GET /v1/kv/a').index).toBe(index);
    expect([0, index + 1, index, index].map((cas) => http(`DELETE /v1/kv/a?cas=${cas}`).json)).toEqual([
      false,
      false,
      true,
      true,
    ]);
    const missing = http('GET /v1/kv/a');
    expect(missing).toMatchObject({
      status: 404,
      text: '',
      headers: { 'x-consul-knownleader': 'true', 'x-consul-lastcontact': '0' },
    });
    expect(missing.index).toBeGreaterThan(index);
  });

  it('are listed in the order of their UTF-8 bytes, and cut at a separator', async () => {
    const { http } = await alone();
    const names = ['a', 'a/b', 'a/c/d', 'a/c/e', 'a/\uFF5E', 'a/\u{1F600}', 'ab', 'b'];
    expect(http('GET /v1/kv/?keys').json).toEqual([]);
    for (const name of names.toReversed()) http(`PUT /v1/kv/${encodeURI(name)}`);
    expect(http('GET /v1/kv/?keys').json).toEqual(names);
    expect(http('GET /v1/kv/a/?keys=True&separator=/').json).toEqual(['a/b', 'a/c/', 'a/\uFF5E', 'a/\u{1F600}']);
    const before = http('GET /v1/kv/a?recurse');
    expect(before.json).toHaveLength(7);
    http('DELETE /v1/kv/a/?recurse=');
    const after = http('GET /v1/kv/a?recurse');
    expect(after.json).toMatchObject([{ Key: 'a' }, { Key: 'ab' }]);
    expect(after.index).toBeGreaterThan(before.index);
    expect(http('GET /v1/kv/a/?keys').status).toBe(404);
  });

  it('cannot grow a full state, but can shrink it', async () => {
    const { http, machine } = await alone();
    http('PUT /v1/kv/a', 'long value');
    machine.state.budget.bytes = stateLimits.bytes;
    expect(http('PUT /v1/kv/b').status).toBe(507);
    expect(http('PUT /v1/session/create').status).toBe(507);
    expect(http('PUT /v1/kv/a', 'short').text).toBe('true');
    expect(http('PUT /v1/txn', [kv('delete', 'a'), kv('set', 'b')]).status).toBe(200);
  });
});

describe('a transaction', () => {
  it('applies its operations in order at one index, and gives values only for reads', async () => {
    const { http } = await alone();
    const Session = http('PUT /v1/session/create').id;
    const operations = [
      kv('check-not-exists', 't/a'),
      kv('cas', 't/a', { Value: 'YQ==', Flags: 1 }),
      kv('lock', 't/b', { Session, Value: 'Yg==' }),
      kv('check-session', 't/b', { Session }),
      kv('get-tree', 't/'),
      kv('unlock', 't/b', { Session }),
      kv('delete-tree', 't/b'),
    ];
    const answer = http('PUT /v1/txn', JSON.stringify(operations).replace('"Flags":1', '"flags":18446744073709551615'));
    const { index } = http('GET /v1/kv/t/a');
    const a = { Key: 't/a', ModifyIndex: index };
    const b = { Key: 't/b', ModifyIndex: index, LockIndex: 1, Value: null };
    const entries = [{ ...a, Value: null }, { ...b, Session }, b, { ...a, Value: 'YQ==' }, { ...b, Value: 'Yg==' }, b];
    expect(answer).toMatchObject({ index, json: { Results: entries.map((KV) => ({ KV })), Errors: null } });
    expect(answer.text).toContain('"Flags":18446744073709551615');
    expect(http('GET /v1/kv/?keys').json).toEqual(['t/a']);
  });

  it('changes nothing if an operation fails, and names each that did', async () => {
    const { http } = await alone();
    http(`PUT /v1/kv/a?acquire=${http('PUT /v1/session/create').id}`, 'kept');
    const before = http('GET /v1/kv/?recurse');
    const operations = [kv('check-index', 'a', { Index: 99 }), kv('delete-tree', ''), kv('set', 'b'), kv('get', 'a')];
    expect(http('PUT /v1/txn', operations)).toMatchObject({
      status: 409,
      json: { Results: null, Errors: [{ OpIndex: 0 }, { OpIndex: 3 }] },
    });
    expect(http('GET /v1/kv/?recurse')).toMatchObject({ text: before.text, index: before.index });
  });

  it('needs no log entry if it only reads, and fails if its results are too large', async () => {
    const { http, replica } = await alone();
    http('PUT /v1/kv/large', 'x'.repeat(100_000));
    const { ordinal } = replica.status();
    expect(http('PUT /v1/txn', [kv('get', 'large')]).json).toMatchObject({ Results: [{ KV: { Key: 'large' } }] });
    expect(replica.status().ordinal).toBe(ordinal);
    const { json } = http('PUT /v1/txn', [kv('set', 'b'), ...Array.from({ length: 127 }, () => kv('get-tree', ''))]);
    expect(json).toHaveProperty('Errors', [{ OpIndex: 32, What: expect.stringContaining('the results exceed') }]);
    expect(http('GET /v1/kv/b').status).toBe(404);
  });
});
