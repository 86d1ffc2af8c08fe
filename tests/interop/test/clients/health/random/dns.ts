import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, isIPv6 } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { type Answer as DnsRecord, decode, encode, type Packet, RECURSION_DESIRED, streamEncode } from 'dns-packet';
import type { Answer, Operation } from './operation.ts';
import type { Server } from './servers.ts';

interface Options {
  readonly tcp?: boolean;
  /** Without a size, the query has no EDNS record. */
  readonly size?: number | undefined;
  readonly flags?: number;
  /** With more records than this, an answer can be a random selection. Default: 3 in 512 bytes. */
  readonly selects?: number;
}

interface Instance {
  readonly Service: string;
  readonly Address: string;
  readonly Port: number;
  readonly TaggedAddresses?: Partial<Record<string, { readonly Address: string }>>;
}

/** A query such as `SRV web.service.consul`. */
export function dns(line: string, options: Options = {}): Operation {
  const [type = '', name = ''] = line.split(' ');
  const { tcp = false, size, flags = RECURSION_DESIRED, selects = tcp || (size ?? 0) > 512 ? Infinity : 3 } = options;
  const edns = size === undefined ? [] : [{ type: 'OPT', name: '.', udpPayloadSize: size }];
  const query = { id: 7, flags, questions: [{ type, name }], additionals: edns } as Packet;
  return {
    kind: `DNS ${type}`,
    request: `DNS ${line} ${JSON.stringify(options)}`,
    async run(server) {
      const twinPorts = type === 'SRV' ? await portsOfTwins(server, name) : [];
      const answer = answerOf(await exchange(server, query, tcp), twinPorts);
      if (tcp || answer.answers.length < 2) return answer;
      const whole = answerOf(await exchange(server, query, true), twinPorts);
      if (whole.answers.length <= selects) return answer;
      // Of a random selection, only the size can be compared, and that it is a part of the whole.
      const strays = [...answer.answers, ...answer.additionals].filter(
        (one) => !whole.answers.includes(one) && !whole.additionals.includes(one),
      );
      return { ...answer, answers: whole.answers, additionals: whole.additionals, selected: answer.answers.length, strays };
    },
  };
}

async function exchange({ dnsPort }: Server, query: Packet, tcp: boolean): Promise<Packet> {
  const signal = AbortSignal.timeout(30_000);
  if (tcp)
    return decode((await buffer(connect({ port: dnsPort, host: '127.0.0.1', signal }).end(streamEncode(query)))).subarray(2));
  const socket = createSocket('udp4');
  socket.send(encode(query), dnsPort, '127.0.0.1');
  const [message] = await once(socket, 'message', { signal }).finally(() => socket.close());
  return decode(message as Buffer);
}

/** Records of kinds that only Consul sends get their own fields, so that they do not hide differences among the others. */
function answerOf(response: Packet, twinPorts: readonly number[]) {
  const { id, flags, questions = [], answers = [], authorities = [], additionals = [] } = response;
  const texts = (records: DnsRecord[]) =>
    records
      .filter(({ type }) => type !== 'TXT')
      .map((one) => textOf(one, twinPorts))
      .toSorted();
  const asked: string = questions[0]?.type ?? '';
  const isAsked = ({ type }: DnsRecord) => asked === 'ANY' || type === asked || type === 'CNAME';
  return {
    status: (response as { rcode: string }).rcode,
    id,
    flags,
    questions,
    answers: texts(answers.filter(isAsked)),
    otherTypes: texts(answers.filter((one) => !isAsked(one))),
    authorities: texts(authorities),
    additionals: [...new Set(texts(additionals))],
    metadata: [...answers, ...additionals].flatMap((one) => (one.type === 'TXT' ? [String(one.data)] : [])),
  } satisfies Answer;
}

function textOf(record: DnsRecord, twinPorts: readonly number[]): string {
  if (record.type === 'OPT') return `OPT ${record.udpPayloadSize} ${record.flags}`;
  let data: unknown = record.data;
  if (record.type === 'SOA') data = { ...record.data, serial: 'any' };
  if (record.type === 'SRV' && twinPorts.includes(record.data.port)) data = { ...record.data, weight: 'any' };
  return `${record.type} ${record.name.toLowerCase()} ${record.ttl} ${JSON.stringify(data)}`;
}

/** Instances with the same address and port share one SRV record, which has the weight of any of them. */
async function portsOfTwins({ url }: Server, name: string): Promise<number[]> {
  const all = Object.values((await (await fetch(`${url}/v1/agent/services`)).json()) as Record<string, Instance>);
  const instances = all.filter(({ Service }) => name.toLowerCase().includes(Service.toLowerCase()));
  const endpoints = instances.map(({ Address, Port, TaggedAddresses: tagged }) => {
    const preferred = tagged?.['lan_ipv6'] ?? (isIPv6(Address) ? undefined : tagged?.['lan_ipv4']);
    return `${preferred?.Address ?? Address} ${Port}`;
  });
  return instances.filter((_, i) => endpoints.indexOf(endpoints[i] ?? '') < i).map(({ Port }) => Port);
}
