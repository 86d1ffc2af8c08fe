import { createSocket, type RemoteInfo, type Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { openListenerPorts, type ServiceListener } from '@quorate/server/service';
import { betweenCommands, type Member } from '../agent/member.ts';
import { urlsWith, type RunningMember } from '../running-member.ts';
import { answerQuery, maxQueryBytes } from './answer-query.ts';

const maxConnections = 512;
/** A TCP client has this long to send its next query and to read the answer. */
const idleMs = 10_000;
/** The limit on UDP queries that wait for their turn or whose answers are unsent. Further ones are dropped. */
const maxDatagrams = 512;
/** Some systems refuse a datagram that exceeds the send buffer, whose default can be smaller than the largest answer. */
const sendBufferSize = 256 * 1024;
/** Anyone may ask, and a large service is slow to answer for. This limit keeps a flood from delaying the member's heartbeats. */
const maxMsPerTurn = 20;

/**
 * Serves DNS over UDP and TCP at each `dns` URL. It answers from this member's state, also without a leader, as Consul does by
 * default: a name that stops resolving during an election does more harm than an answer that is a moment old.
 */
export async function openDns({ member, context, datacenter, dnsSetsTc }: RunningMember): Promise<ServiceListener> {
  const answerer = new Answerer(member, datacenter, dnsSetsTc);
  const connections = new Set<Socket>();
  const accept = (socket: Socket): void => {
    connections.add(socket);
    void serveConnection(socket, answerer).finally(() => connections.delete(socket));
  };
  const { urls, servers } = await openListenerPorts(urlsWith(context.flags.listenClientUrls, 'dns'), {
    createServer: () => Object.assign(createServer({ allowHalfOpen: true, noDelay: true }, accept), { maxConnections }),
    trouble: (text) => context.logger.warn(text),
  });
  const sockets: UdpSocket[] = [];
  const close = async (): Promise<void> => {
    answerer.isStopped = true;
    const closed = [...servers, ...sockets].map((one) => new Promise<void>((resolve) => void one.close(() => resolve())));
    for (const socket of connections) socket.destroy();
    await Promise.all(closed);
  };
  try {
    for (const server of servers) {
      const { address, family, port } = server.address() as AddressInfo;
      const socket = createSocket({ type: family === 'IPv6' ? 'udp6' : 'udp4', sendBufferSize });
      sockets.push(serveDatagrams(socket, answerer).bind({ port, address, exclusive: true }));
    }
    await Promise.all(sockets.map((socket) => once(socket, 'listening')));
  } catch (error) {
    await close();
    throw error;
  }
  return { clientUrls: urls, close };
}

/** Answers queries from the member's state, and counts the time that they take in each turn of the event loop. */
class Answerer {
  isStopped = false;
  readonly #member: Member;
  readonly #datacenter: string;
  readonly #setsTc: boolean;
  #spentMs: number | undefined;

  constructor(member: Member, datacenter: string, setsTc: boolean) {
    this.#member = member;
    this.#datacenter = datacenter;
    this.#setsTc = setsTc;
  }

  /** Resolves with undefined if the message must get no response, or if `isWanted` has become false while it waited. */
  async answer(message: Buffer, transport: 'udp' | 'tcp', isWanted: () => boolean): Promise<Buffer | undefined> {
    while (this.#member.machine.isMidCommand || (this.#spentMs ?? 0) > maxMsPerTurn)
      await new Promise((resolve) => betweenCommands(this.#member, () => setImmediate(resolve)));
    if (!isWanted()) return undefined;
    const { machine, self, host } = this.#member;
    const { catalog } = machine.state;
    const startMs = host.monotonicMs();
    const zone = catalog.node(self.name) && { catalog, datacenter: this.#datacenter };
    const response = answerQuery(message, transport, zone, this.#setsTc);
    if (this.#spentMs === undefined) setImmediate(() => (this.#spentMs = undefined));
    this.#spentMs = (this.#spentMs ?? 0) + host.monotonicMs() - startMs;
    return response;
  }
}

function serveDatagrams(socket: UdpSocket, answerer: Answerer): UdpSocket {
  // A datagram that cannot be sent is like a lost one: the client asks again.
  socket.on('error', () => undefined);
  let waiting = 0;

  const isOpen = (): boolean => !answerer.isStopped;
  const reply = async (message: Buffer, { address, port }: RemoteInfo): Promise<void> => {
    waiting += 1;
    const response = await answerer.answer(message, 'udp', isOpen);
    waiting -= 1;
    if (response && isOpen()) socket.send(response, port, address);
  };
  return socket.on('message', (message, sender) => {
    if (sender.port !== 0 && waiting + socket.getSendQueueCount() < maxDatagrams) void reply(message, sender);
  });
}

/** Answers one query at a time, and reads on only when the answer is sent, so a connection holds at most one answer. */
async function serveConnection(socket: Socket, answerer: Answerer): Promise<void> {
  const idle = setTimeout(() => socket.destroy(), idleMs);
  let unread = Buffer.alloc(0);
  try {
    for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
      unread = Buffer.concat([unread, chunk as Buffer]);
      while (unread.length >= 2) {
        const end = 2 + unread.readUInt16BE(0);
        if (end - 2 > maxQueryBytes) return;
        if (unread.length < end) break;
        const response = await answerer.answer(unread.subarray(2, end), 'tcp', () => !socket.destroyed);
        if (!response) return;
        unread = unread.subarray(end);
        const length = Buffer.from([response.length >> 8, response.length & 0xff]);
        await new Promise((sent) => void socket.write(Buffer.concat([length, response]), sent));
        idle.refresh();
      }
    }
  } catch (error) {
    // A reset or the idle timeout has closed the connection.
    if (!socket.destroyed) throw error;
  } finally {
    clearTimeout(idle);
    socket.destroy();
  }
}
