import { decode, encode, type Packet, type RecordType } from 'dns-packet';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { answerQuery } from '../../src/dns/answer-query.ts';
import type { CheckStatus, ServiceDefinition } from '../../src/machine/catalog/records.ts';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { check, instance, withNode } from '../catalog/definitions.ts';

const machine = healthStateMachine();
const apply = withNode(machine);
const zone = { catalog: machine.state.catalog, datacenter: 'dc1' };

function add(name: string, fields: Partial<ServiceDefinition>, status: CheckStatus = 'passing'): void {
  const service = instance(name, { id: `${name} ${fields.address}`, ...fields });
  apply({
    op: 'registerService',
    node: 'n1',
    service,
    checks: [check(service.id, { serviceId: service.id, status })],
    replaceChecks: false,
  });
}

add('web', { port: 80, tags: ['Blue.2'] });
add('web', { port: 81, address: '127.0.0.2', weights: { passing: 5, warning: 2 } }, 'warning');
add('web', { address: '127.0.0.3' }, 'critical');
add('down', {}, 'critical');
add('six', { address: '::1' });
add('host', { address: 'db.example.test' });
add('alias', { address: 'six.service.consul' });
add('loop', { address: 'loop.service.consul' });
add('ping', { address: 'pong.service.consul' });
add('pong', { address: 'ping.service.consul.' });
add('front', { address: 'many.service.consul' });
add('mapped', { address: '::ffff:10.2.0.1' });
add('dual', { address: '10.2.0.2', port: 80, taggedAddresses: [['lan_ipv6', '::2', 99]] });
add('moved', { address: '10.2.0.3', taggedAddresses: [['lan_ipv4', '10.2.0.4', 99]] });
add('wan', { taggedAddresses: [['wan_ipv4', '10.2.0.5', 99]] });
for (const [i, port] of [80, 80, 81].entries()) add('twins', { id: `twin${i}`, address: '10.2.0.6', port });
for (const address of ['10.2.0.6', 'db.example.test']) add('mixed', { address });
for (let i = 0; i < 20; i++) add('aliases', { address: `0a0300${10 + i}.addr.consul` });
for (let i = 0; i < 5000; i++) add('huge', { address: `10.4.${i >> 8}.${i & 255}` });
for (const address of ['x'.repeat(64), 'a..b', 'fe80::1%eth0']) add('odd', { address });
for (let i = 0; i < 400; i++) add('many', { address: `10.1.${i >> 8}.${i & 255}` });

const queryOf = (name: string, type = 'A', more: Packet = {}): Buffer =>
  encode({ id: 7, questions: [{ name, type: type as RecordType }], ...more });
const edns = (udpPayloadSize: number): Packet => ({ additionals: [{ type: 'OPT', name: '.', udpPayloadSize } as never] });
const respond = (message: Buffer, transport: 'udp' | 'tcp' = 'udp') =>
  decode(answerQuery(message, transport, zone) as Buffer) as ReturnType<typeof decode> & { rcode: string };

function ask(question: string): string {
  const { rcode, answers = [] } = respond(queryOf(...(question.split(' ') as [string, string])));
  const texts = answers.map((record) => {
    if (record.type === 'SRV') return `${record.data.weight} ${record.data.port} ${record.data.target}`;
    return 'data' in record && typeof record.data === 'string' ? record.data : record.type;
  });
  return [rcode, ...texts.toSorted()].join(', ');
}

describe('DNS', () => {
  it.each([
    ['web.service.consul A', 'NOERROR, 10.0.0.1, 127.0.0.2'],
    ['blue.2.WEB.Service.DC1.consul A', 'NOERROR, 10.0.0.1'],
    ['web.service.consul AAAA', 'NOERROR'],
    ['web.service.consul SRV', 'NOERROR, 1 80 n1.node.dc1.consul, 2 81 7f000002.addr.dc1.consul'],
    ['_web._tcp.service.dc1.consul A', 'NOERROR, 10.0.0.1, 127.0.0.2'],
    ['_web._other.consul SRV', 'NXDOMAIN'],
    ['down.service.consul A', 'NXDOMAIN'],
    ['six.service.consul SRV', `NOERROR, 1 0 ${'1'.padStart(32, '0')}.addr.dc1.consul`],
    [`${'1'.padStart(32, '0')}.addr.consul AAAA`, 'NOERROR, ::1'],
    ['7f000002.addr.dc1.consul A', 'NOERROR, 127.0.0.2'],
    ['n1.NODE.consul A', 'NOERROR, 10.0.0.1'],
    ['consul.service.consul SRV', 'NOERROR, 1 8300 n1.node.dc1.consul'],
    ['n2.node.consul A', 'NXDOMAIN'],
    ['host.service.consul A', 'NOERROR, db.example.test'],
    ['host.service.consul SRV', 'NOERROR, 1 0 db.example.test'],
    ['alias.service.consul AAAA', 'NOERROR, ::1, six.service.consul'],
    ['loop.service.consul A', 'NOERROR, 10.0.0.1'],
    ['loop.service.consul SRV', 'NOERROR, 1 0 n1.node.dc1.consul'],
    ['ping.service.consul A', 'NOERROR, ping.service.consul, pong.service.consul'],
    ['mapped.service.consul A', 'NOERROR, 10.2.0.1'],
    ['dual.service.consul A', 'NOERROR, 10.2.0.2'],
    ['dual.service.consul AAAA', 'NOERROR, ::2'],
    ['dual.service.consul ANY', 'NOERROR, ::2'],
    ['dual.service.consul SRV', `NOERROR, 1 80 ${'2'.padStart(32, '0')}.addr.dc1.consul`],
    ['dual.service.consul TXT', 'NOERROR'],
    ['moved.service.consul A', 'NOERROR, 10.2.0.4'],
    ['wan.service.consul A', 'NOERROR, 10.0.0.1'],
    ['twins.service.consul A', 'NOERROR, 10.2.0.6'],
    ['twins.service.consul SRV', 'NOERROR, 1 80 0a020006.addr.dc1.consul, 1 81 0a020006.addr.dc1.consul'],
    ['mixed.service.consul A', 'NOERROR, 10.2.0.6'],
    ['mixed.service.consul AAAA', 'NOERROR, db.example.test'],
    ['7f000002.addr.dc2.consul A', 'NOERROR, 127.0.0.2'],
    ['odd.service.consul SRV', 'NOERROR'],
    ['consul SOA', 'NOERROR, SOA'],
    ['consul NS', 'NOERROR, n1.node.dc1.consul'],
    ['1.0.0.10.in-addr.arpa PTR', 'NOERROR, n1.node.dc1.consul'],
    ['2.0.0.127.in-addr.arpa PTR', 'NOERROR, web.service.dc1.consul'],
    ['6.0.2.10.in-addr.arpa ANY', 'NOERROR, mixed.service.dc1.consul'],
    [`1.${'0.'.repeat(31)}ip6.arpa PTR`, 'NOERROR, six.service.dc1.consul'],
    ['1.0.ip6.arpa PTR', 'REFUSED'],
    ['9.0.0.10.in-addr.arpa PTR', 'REFUSED'],
    ['web.service.dc2.consul A', 'SERVFAIL'],
    ['example.test A', 'REFUSED'],
    ['consul AXFR', 'NOTIMP'],
  ])('answers %s with %s', (question, expected) => {
    expect(ask(question)).toBe(expected);
  });

  it.each([
    // After a header and a question of 37 bytes, and 11 for EDNS, an A record takes 16 bytes, and an SRV record with its address 60.
    ['A', undefined, 3],
    ['A', 100, 3],
    ['SRV', 512, 3],
    ['A', 513, 29],
    ['A', 1232, 74],
    ['A', 8192, 400],
    ['SRV', 4096, 67],
    ['SRV', 65_535, 400],
  ])('answers %s with EDNS size %s with %i of 400 records, and sets TC only if told to', (type, udpPayloadSize, count) => {
    const query = queryOf('MANY.service.consul', type, udpPayloadSize ? edns(udpPayloadSize) : {});
    const { answers = [], flag_tc } = respond(query);
    expect([answers.length, answers.at(-1)?.name, flag_tc]).toEqual([count, 'MANY.service.consul', false]);
    expect(decode(answerQuery(query, 'udp', zone, true) as Buffer).flag_tc).toBe(count < 400);
  });

  it('sends all records over TCP in random order, with the right names also beyond the reach of a pointer', () => {
    const query = queryOf('many.service.consul', 'SRV');
    const { answers = [], additionals = [] } = respond(query, 'tcp');
    expect(answers).toHaveLength(400);
    expect(additionals.map(({ name }) => name)).toEqual(answers.map((record) => record.type === 'SRV' && record.data.target));
    expect(respond(query, 'tcp').answers).not.toEqual(answers);
    const aliased = respond(queryOf('alias.service.consul', 'AAAA')).answers;
    expect(aliased).toMatchObject([{ name: 'alias.service.consul' }, { name: 'six.service.consul' }]);
  });

  it.each([
    ['A', 'udp', 4091, 65_507],
    ['A', 'tcp', 4092, 65_535],
    ['SRV', 'udp', 996, 65_507],
  ] as const)('fills the largest message with %s records over %s', (type, transport, count, maxBytes) => {
    const response = answerQuery(queryOf('huge.service.consul', type, edns(65_535)), transport, zone, true) as Buffer;
    expect(response.length).toBeLessThanOrEqual(maxBytes);
    expect(decode(response)).toMatchObject({ flag_tc: true, answers: { length: count } });
  });

  it.each(['web', 'huge'])('reads the checks of only a few instances for a short answer about %s', (name) => {
    const checksOf = vi.spyOn(zone.catalog, 'checksOf');
    expect(ask(`${name}.service.consul A`)).toContain('NOERROR, 10.');
    const reads = checksOf.mock.calls.length;
    checksOf.mockRestore();
    expect(reads).toBeLessThan(10);
  });

  it('adds up to three addresses for each of up to 16 SRV targets that are names in the zone', () => {
    const added = (name: string) => respond(queryOf(`${name}.service.consul`, 'SRV'), 'tcp').additionals;
    expect(added('alias')).toMatchObject([{ name: 'six.service.consul', data: '::1' }]);
    expect(['twins', 'front', 'aliases'].map((name) => added(name)?.length)).toEqual([1, 3, 16]);
  });

  it('names the servers beside the SOA record', () => {
    expect(respond(queryOf('consul', 'SOA'))).toMatchObject({
      authorities: [{ type: 'NS', data: 'n1.node.dc1.consul' }],
      additionals: [{ name: 'n1.node.dc1.consul', data: '10.0.0.1' }],
    });
  });

  it('repeats the flags RD and CD and the EDNS size, and serves the class ANY', () => {
    const query = encode({ flags: 0x130, questions: [{ name: 'web.service.consul', type: 'A', class: 'ANY' }], ...edns(1232) });
    expect(respond(query)).toMatchObject({ flags: 0x510, additionals: [{ udpPayloadSize: 1232 }] });
  });

  it('never answers a response, and answers a malformed query with a bare header', () => {
    const good = queryOf('web.service.consul');
    expect(answerQuery(queryOf('web.service.consul', 'A', { type: 'response' }), 'udp', zone)).toBeUndefined();
    expect(answerQuery(good.subarray(0, 11), 'udp', zone)).toBeUndefined();
    const loop = Buffer.concat([good.subarray(0, 12), Buffer.from([0xc0, 12, 0, 1, 0, 1])]);
    const counts = Buffer.from(good).fill(0xff, 4, 12);
    const notText = Buffer.from(good).fill(0xff, 13, 15);
    for (const message of [loop, counts, notText, good.subarray(0, -3), Buffer.concat([good, Buffer.alloc(5000)])])
      expect(respond(message)).toMatchObject({ id: 7, rcode: 'FORMERR', questions: [] });
    expect(respond(queryOf('consul', 'SOA', { flags: 5 << 11 })).rcode).toBe('NOTIMP');
    expect(decode(answerQuery(good, 'udp', undefined) as Buffer)).toMatchObject({ rcode: 'SERVFAIL' });
  });

  it('gives a valid answer or none to any mutated query', async () => {
    const option = { type: 'OPT', name: '.', udpPayloadSize: 512, options: [{ code: 8, ip: '10.0.0.0', sourcePrefixLength: 8 }] };
    const good = queryOf('blue.2.web.service.consul', 'SRV', { additionals: [option as never] });
    const mutations = fc.array(fc.tuple(fc.nat(good.length - 1), fc.nat(255)), { maxLength: 4 });
    const property = fc.property(mutations, (changes) => {
      const message = Buffer.from(good);
      for (const [i, byte] of changes) message[i] = byte;
      const response = answerQuery(message, 'udp', zone);
      return response ? decode(response).id === message.readUInt16BE(0) : (message[2] ?? 0) >= 0x80;
    });
    await fc.assert(property, { seed: 1, numRuns: 1000 });
  });
});
