import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { freePorts } from '@quorate/processes';
import { expect, onTestFinished } from 'vitest';
import { Access, type AccessSettings } from '../../src/access/access.ts';
import { ReplyParser, type RespReply } from '../../src/resp/parser.ts';
import type { RunningMember } from '../../src/running-member.ts';
import type { Seed } from '../../src/sentinel/config-file.ts';
import { openSentinel, type SentinelListener } from '../../src/sentinel/open-sentinel.ts';
import type { Cluster, TestMember } from '../support/cluster.ts';

/** How a port differs from one without secrets or a file. */
export interface PortOptions extends Partial<AccessSettings> {
  readonly seeds?: readonly Seed[];
  readonly announcesIps?: boolean;
  readonly maxConnections?: number;
  /** The address from which clients appear to come. Default: their own, on loopback. */
  readonly remoteAddress?: string;
}

/** Sentinel's port of a member that runs in virtual time. The sockets are real. */
export interface Port extends SentinelListener {
  /** What the member has logged. */
  readonly warnings: readonly string[];
  connect(): Promise<Client>;
}

/** Opens a member's port, and lets no time pass. It closes with the test. */
export async function bindPort(cluster: Cluster, member: TestMember, options: PortOptions = {}): Promise<Port> {
  const { seeds = [], tokens = [], password, insecure = false, remoteAddress } = options;
  const [port = 0] = await freePorts(1);
  const warnings: string[] = [];
  const log = (text: string): void => void warnings.push(text);
  const logger = { info() {}, warn: log, error: log };
  const access = new Access({ tokens, password, insecure });
  const denial = access.sentinelDenial.bind(access);
  if (remoteAddress !== undefined)
    access.sentinelDenial = (level, _, isLoggedIn) => denial(level, { remoteAddress } as Socket, isLoggedIn);
  const running = {
    member: { ...member, logger },
    agent: member.agent,
    access,
    version: '0.0.0',
    sentinelConfig: { seeds: new Map(seeds.map((seed) => [seed.name, seed])), warnings: [], announcesIps: options.announcesIps },
    context: {
      clusterId: member.machine.state.catalog.nodes()[0]?.clusterId,
      logger,
      flags: { listenClientUrls: [`redis://127.0.0.1:${port}`] },
    },
  };
  const listener = await openSentinel(running as unknown as RunningMember, options.maxConnections);
  onTestFinished(() => listener.close(0));
  return {
    ...listener,
    warnings,
    async connect() {
      const socket = connect(port, '127.0.0.1');
      onTestFinished(() => void socket.destroy());
      await once(socket, 'connect');
      return new Client(cluster, socket);
    },
  };
}

/** Opens a member's port, and lets time pass until it serves clients. */
export async function openPort(cluster: Cluster, member: TestMember, options?: PortOptions): Promise<Port> {
  const port = await bindPort(cluster, member, options);
  cluster.until(() => port.notReadyReason() === undefined);
  return port;
}

/** A connection that lets the cluster's time pass while it waits. */
export class Client {
  readonly socket: Socket;
  /** The bytes that have arrived since the last request, with `|` for CRLF. */
  raw = '';
  readonly #cluster: Cluster;
  readonly #replies: RespReply[] = [];

  constructor(cluster: Cluster, socket: Socket) {
    this.#cluster = cluster;
    this.socket = socket;
    const parser = new ReplyParser();
    socket.setNoDelay(true).on('error', () => undefined);
    socket.on('data', (chunk: Buffer) => {
      this.raw += chunk.toString().replaceAll('\r\n', '|');
      parser.push(chunk);
      for (let reply = parser.next(); reply !== undefined; reply = parser.next()) this.#replies.push(reply);
    });
  }

  /** Sends inline requests in one write, and returns one reply for each, or fewer if the connection closes. */
  send(...lines: string[]): Promise<RespReply[]> {
    this.raw = '';
    this.socket.write(lines.map((line) => `${line}\r\n`).join(''));
    return this.read(lines.length);
  }

  async call(line: string): Promise<RespReply | undefined> {
    return (await this.send(line))[0];
  }

  /** Returns the next replies. Without a count, it returns all until the connection closes. */
  async read(count = Infinity): Promise<RespReply[]> {
    const deadlineMs = this.#cluster.nowMs + 30_000;
    for (let turn = 0; this.#replies.length < count && !this.socket.destroyed; turn++) {
      if (this.#cluster.nowMs > deadlineMs) throw new Error(`only these replies have arrived: ${this.raw}`);
      await setImmediate();
      this.#cluster.advance(turn < 500 ? 1 : 20);
    }
    return this.#replies.splice(0, count);
  }
}

/** Matches an error reply. */
export function failure(pattern: RegExp): unknown {
  return { error: expect.stringMatching(pattern) as unknown };
}
