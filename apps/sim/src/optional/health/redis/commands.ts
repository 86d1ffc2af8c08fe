import { infoOf } from './info.ts';
import type { RedisServer } from './server.ts';

/** A parsed reply of a server. */
export type Reply = string | number | { readonly error: string } | readonly Reply[];

/** What a command needs beside its server. */
export interface CommandContext {
  readonly server: RedisServer;
  /** All servers, among which `REPLICAOF` and `FAILOVER` look up a host. */
  readonly servers: readonly RedisServer[];
  /** Closes the server's other connections, and returns their number. */
  readonly closeOthers: () => number;
  /** Called before a command changes the server's role. A promotion has no target. */
  readonly changing: (command: 'REPLICAOF' | 'FAILOVER', target: RedisServer | undefined) => void;
}

/** Returns the function that executes the commands of one connection. */
export function commandRunner(context: CommandContext): (words: readonly string[]) => Reply {
  let queued: (readonly string[])[] | undefined;
  return (words) => {
    if (words[0] === 'EXEC' && queued !== undefined) {
      const replies = queued.map((each) => execute(each, context));
      queued = undefined;
      return replies;
    }
    if (queued !== undefined) {
      queued.push(words);
      return 'QUEUED';
    }
    if (words[0] !== 'MULTI') return execute(words, context);
    queued = [];
    return 'OK';
  };
}

function execute(words: readonly string[], context: CommandContext): Reply {
  const { server, servers } = context;
  switch (words[0]) {
    case 'PING':
      return server.hasFailedDisk ? { error: 'MISCONF the disk has failed' } : 'PONG';
    case 'PUBLISH':
      return 0;
    case 'INFO':
      return infoOf(server, servers);
    case 'REPLICAOF':
      return replicaOf(words, context);
    case 'FAILOVER':
      return failover(words, context);
    case 'CONFIG':
      return server.rewriteConfig() ? 'OK' : { error: 'ERR The server is running without a config file' };
    case 'CLIENT':
      server.hasClients = false;
      // CLIENT KILL TYPE. The members' connections are all of the type "normal".
      return words[3] === 'normal' ? context.closeOthers() : 0;
    default:
      return { error: `ERR unknown command '${words[0]}'` };
  }
}

function replicaOf([, host]: readonly string[], { server, servers, changing }: CommandContext): Reply {
  if (server.handover !== undefined) return { error: 'ERR REPLICAOF not allowed while failing over.' };
  const target = servers.find((one) => one.host === host);
  if (target === undefined && host !== 'NO') return { error: `ERR the simulation has no host ${host}` };
  if (target === server.primary) return target ? 'OK Already connected to specified master' : 'OK';
  changing('REPLICAOF', target);
  if (target === undefined) server.promote();
  else server.follow(target);
  return 'OK';
}

/** `FAILOVER ABORT`, or `FAILOVER TO host port TIMEOUT ms`. */
function failover([, mode, host, , , timeoutMs]: readonly string[], { server, servers, changing }: CommandContext): Reply {
  if (mode === 'ABORT') {
    if (server.handover === undefined) return { error: 'ERR No failover in progress.' };
    server.abortHandover();
    return 'OK';
  }
  if (server.handover !== undefined) return { error: 'ERR FAILOVER already in progress.' };
  if (server.primary !== undefined) return { error: 'ERR FAILOVER is not valid when server is a replica.' };
  const target = servers.find((one) => one.host === host && one.linkTo(server));
  if (target === undefined) return { error: 'ERR FAILOVER target HOST and PORT is not a replica.' };
  if (!target.isLinked) return { error: 'ERR FAILOVER target replica is not online.' };
  changing('FAILOVER', target);
  server.handover = { state: 'waiting-for-sync', target, deadlineMs: server.setup.nowMs() + Number(timeoutMs) };
  return 'OK';
}
