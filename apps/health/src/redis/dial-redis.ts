import { connect, isIP, type Socket, type TcpNetConnectOpts } from 'node:net';
import { checkServerIdentity, connect as connectTls, type SecureContext } from 'node:tls';
import type { Dial, RedisConnection, RedisReply } from '../agent/redis/dial.ts';
import { lookup } from '../checks/lookup.ts';
import type { Address } from '../machine/redis/group.ts';
import { encodeResp } from '../resp/encode.ts';
import { ReplyParser } from '../resp/parser.ts';
import type { CertificateValidity } from '@quorate/interface';
import { diagnoseClose } from './diagnose-close.ts';

/** How a member dials Redis servers with TLS. */
export interface RedisTls {
  /** Returns the authorities and the client certificate for a new connection. */
  readonly context: () => SecureContext;
  /** Lists the certificates in that context. */
  readonly listCertificates?: () => readonly CertificateValidity[];
  /** The name for which each server's certificate must be valid. Default: the dialed host. */
  readonly serverName?: string | undefined;
}

/** The answer to the probes' `INFO` has about 2 KiB, and a line for each database that has keys. */
const maxReplyBytes = 1024 * 1024;

/** Connects to a Redis server over TCP or TLS. A host name is resolved at each dial, and all of its addresses are tried. */
export function dialRedis({ host, port }: Address, onClose: Parameters<Dial>[1], tls?: RedisTls): RedisConnection {
  const socket = openSocket({ host, port, autoSelectFamily: true, lookup }, tls).setNoDelay(true);
  const parser = new ReplyParser(maxReplyBytes);
  const waiting: ((reply: RedisReply) => void)[] = [];
  let isOpen = true;
  const close = (reason?: string, isTlsMismatch = false): void => {
    if (!isOpen) return;
    isOpen = false;
    socket.destroy();
    stopDiagnosis();
    if (reason !== undefined) onClose(reason, isTlsMismatch);
  };
  const stopDiagnosis = diagnoseClose(socket, port, tls !== undefined, close);
  const nextReply = (): RedisReply | undefined => {
    try {
      return isOpen ? parser.next() : undefined;
    } catch (error) {
      close(`its answer is malformed: ${(error as Error).message}`);
      return undefined;
    }
  };
  let ip: string | undefined;
  socket.once('lookup', (_error, address) => (ip = address));
  socket.once('connect', () => (ip = socket.remoteAddress));
  socket.on('data', (chunk: Buffer) => {
    parser.push(chunk);
    for (let reply = nextReply(); reply !== undefined; reply = nextReply()) {
      const done = waiting.shift();
      if (done) done(reply);
      else close('it sent more answers than there were questions');
    }
  });
  return {
    usesTls: tls !== undefined,
    send(command, done) {
      if (socket.destroyed) return;
      waiting.push(done);
      // The commands of a transaction leave in one packet, so that a server that wakes reads them together.
      socket.cork();
      socket.write(encodeResp(command));
      process.nextTick(() => socket.uncork());
    },
    close: () => close(),
    get ip() {
      return ip;
    },
  };
}

function openSocket(options: TcpNetConnectOpts & Address, tls: RedisTls | undefined): Socket {
  if (!tls) return connect(options);
  const name = tls.serverName ?? options.host;
  return connectTls({
    ...options,
    ...(isIP(name) === 0 && { servername: name }),
    secureContext: tls.context(),
    rejectUnauthorized: true,
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  });
}
