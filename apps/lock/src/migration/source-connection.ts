import { isIP } from 'node:net';
import { CommandError } from '@quorate/server/service';
import { errorCodes } from '../jute/codes.ts';
import { superuser } from '../machine/znodes/acl.ts';
import { specialPaths } from '../machine/znodes/znode-path.ts';
import { connectionLoss } from '../zookeeper/client/protocol-client.ts';
import type { ReplyCallback, WatchEvent } from '../zookeeper/client/protocol-client.ts';
import type { Operation } from '../zookeeper/client/operations.ts';
import type { Result } from '../zookeeper/client/results.ts';
import { connectWithin } from '../zookeeper/sockets/connect-zookeeper.ts';
import type { ZooKeeperLink } from '../zookeeper/sockets/connect-zookeeper.ts';
import type { Endpoint, SourceOptions } from './source-options.ts';
import { baseAbove } from './zxids.ts';

/** A failure of one connection to the source, which a new connection may not have. */
export class SourceConnectionError extends Error {
  readonly isTimeout: boolean = false;
}

/** The source server is too old for an operation, and has closed the connection because of it. */
export class UnsupportedOperation extends Error {
  readonly op: Operation['op'];

  constructor(op: Operation['op']) {
    super(`the server does not support ${op}`);
    this.op = op;
  }
}

/** A group of read requests that are sent together, with the handler for their results. */
export interface ReadGroup {
  readonly operations: readonly Operation[];
  /** Receives the results, before any later reply or event is processed. The only possible errors are `noNode` and `noAuth`. */
  take(results: readonly Result[]): void;
}

/** The maximum number of read groups in flight. The server buffers their replies, each of which can be a megabyte. */
const maxGroupsInFlight = 64;
const recursiveMode = 1;
const optionalOperations = new Set<Operation['op']>(['whoAmI', 'addWatch', 'getLifetime', 'countNamedLocks']);
/**
 * Session ids of this service stay below this value, while ZooKeeper's have a timestamp in their upper bits. That tells the two
 * apart, so that ZooKeeper is never sent our extensions.
 */
const firstForeignSession = 0x10_0000_0000_0000n;
const nodeErrors = new Set<number>([errorCodes.ok, errorCodes.noNode, errorCodes.noAuth]);

/** One session with one server of the source. It never writes. */
export class SourceConnection {
  /** True if the server has confirmed that this session bypasses all ACLs. */
  isSuperuser = false;
  /** True if the server reports which znodes are containers or have a TTL. This service does, and ZooKeeper does not. */
  reportsLifetimes = false;
  /** The number of the source's named locks at the last `sync`. ZooKeeper has none. */
  namedLocks = 0;
  notified: (event: WatchEvent) => void = () => {};
  private reportsNamedLocks = false;
  private readonly link: ZooKeeperLink;

  private constructor(link: ZooKeeperLink) {
    this.link = link;
  }

  static async open(
    { host, port, isSecure }: Endpoint,
    { secureContext }: SourceOptions,
    welcomeMs?: number,
  ): Promise<SourceConnection> {
    const tls = isSecure ? { secureContext, ...(isIP(host) === 0 ? { servername: host } : {}) } : undefined;
    let connection: SourceConnection | undefined;
    try {
      connection = new SourceConnection(
        await connectWithin({ host, port, tls, notified: (one) => connection?.notified(one) }, welcomeMs),
      );
      return connection;
    } catch (error) {
      const { message, code } = error as NodeJS.ErrnoException;
      // Node's error for a host name with several addresses has an empty message, so fall back to its code.
      throw Object.assign(new SourceConnectionError(message.trim() || code), { isTimeout: code === 'ETIMEDOUT' });
    }
  }

  /** The zxid of the newest reply. */
  get zxid(): number {
    return this.link.conversation.lastZxid;
  }

  /**
   * Logs in and sets a recursive watch on the whole tree. `unsupported` lists the operations that an earlier connection found
   * unsupported.
   */
  async prepare({ login }: SourceOptions, unsupported: ReadonlySet<string>): Promise<void> {
    if (login !== undefined)
      await this.call({ op: 'auth', scheme: 'digest', credentials: Buffer.from(`${login.name}:${login.password}`) });
    await this.sync();
    if (!unsupported.has('whoAmI')) {
      const { identities = [] } = await this.call({ op: 'whoAmI' });
      this.isSuperuser = identities.some(({ scheme }) => scheme === superuser.scheme);
    }
    const isThisService = this.link.welcome.id >= 0n && this.link.welcome.id < firstForeignSession;
    this.reportsNamedLocks = isThisService && !unsupported.has('countNamedLocks');
    if (isThisService && !unsupported.has('getLifetime')) {
      await this.call({ op: 'getLifetime', path: specialPaths.root });
      this.reportsLifetimes = true;
    }
    if (!unsupported.has('addWatch')) await this.call({ op: 'addWatch', path: specialPaths.root, mode: recursiveMode });
  }

  /** Waits until the server has applied every write that was acknowledged before, and their watch events have arrived. */
  async sync(): Promise<void> {
    baseAbove((await this.call({ op: 'sync', path: specialPaths.root })).zxid);
    if (this.reportsNamedLocks) this.namedLocks = (await this.call({ op: 'countNamedLocks' })).count ?? 0;
  }

  /**
   * Runs a read group for each path, with many in flight. `last` is called synchronously after the last `take`, before any later
   * event.
   */
  readAll(paths: readonly string[], groupOf: (path: string) => ReadGroup, last = (): void => {}): Promise<void> {
    return new Promise((resolve, reject) => {
      let [sent, taken] = [0, 0];
      const proceed = (): void => {
        for (let path = paths[sent]; path !== undefined && sent - taken < maxGroupsInFlight; path = paths[sent]) {
          sent += 1;
          this.read(groupOf(path), (problem) => {
            if (problem !== undefined) return reject(problem);
            taken += 1;
            return proceed();
          });
        }
        if (taken < paths.length) return;
        last();
        resolve();
      };
      proceed();
    });
  }

  close(): Promise<void> {
    return this.link.close();
  }

  private read(group: ReadGroup, done: (problem?: Error) => void): void {
    const results: Result[] = [];
    const answered: ReplyCallback = (result) => {
      if (!nodeErrors.has(result.error)) return done(problemOf(result));
      if (results.push(result) < group.operations.length) return undefined;
      group.take(results);
      return done();
    };
    for (const operation of group.operations) this.link.conversation.call(operation, answered);
  }

  private async call(operation: Operation): ReturnType<ZooKeeperLink['call']> {
    const result = await this.link.call(operation);
    if (result.error === errorCodes.ok || (operation.op === 'getLifetime' && nodeErrors.has(result.error))) return result;
    if (result.error === errorCodes.unimplemented && optionalOperations.has(operation.op))
      throw new UnsupportedOperation(operation.op);
    throw problemOf(result);
  }
}

function problemOf({ error }: Result): Error {
  if (error !== errorCodes.saslRequired)
    return new SourceConnectionError(
      error === connectionLoss ? 'the connection has ended' : `the server replied with error ${error}`,
    );
  const text =
    'ZooKeeper requires SASL authentication, which this command does not support. ' +
    'Start one server without that requirement, and give its address in --endpoints.';
  return new CommandError('E_SOURCE_DENIED', text, 78);
}
