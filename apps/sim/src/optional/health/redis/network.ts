import type { Dial } from '@quorate/health/internal';
import type { MemberId } from '@quorate/interface';
import type { Scheduler, SimProcess } from '@quorate/simulator';
import { commandRunner } from './commands.ts';
import type { RedisServer } from './server.ts';

/** A command that is about to change a server's role. A promotion has no target. */
export interface RoleChange {
  readonly command: 'REPLICAOF' | 'FAILOVER';
  readonly server: RedisServer;
  readonly target: RedisServer | undefined;
  readonly member: MemberId;
  /** When the member dialed the connection that carried the command. */
  readonly dialedMs: number;
}

/** What the network needs, and where it reports. */
export interface NetworkSetup {
  readonly time: Scheduler;
  readonly random: () => number;
  readonly servers: readonly RedisServer[];
  /** Called when a member has sent a command that can change a role. */
  readonly ordered: (member: MemberId, server: RedisServer) => void;
  readonly changing: (change: RoleChange) => void;
  /** Called when such a command is discarded, because `CLIENT KILL` has closed its connection. */
  readonly fenced: () => void;
}

interface Connection {
  readonly server: RedisServer;
  readonly toServer: Pipe;
  readonly toMember: Pipe;
  /** A server can kill only the connections that it has accepted. Until then they wait in the kernel. */
  state: 'dialing' | 'accepted' | 'killed' | 'closed';
  /** Closes the server's end, and tells the member. */
  readonly end: (state: 'killed' | 'closed') => void;
}

/** The TCP connections from members to Redis servers. A cut holds packets back, so they arrive late but in order. */
export class RedisNetwork {
  /** The active cuts. Each is true for the members and servers that it separates. */
  readonly cuts: Set<(from: MemberId | RedisServer, to: RedisServer) => boolean> = new Set();
  private readonly setup: NetworkSetup;
  private readonly connections = new Set<Connection>();

  constructor(setup: NetworkSetup) {
    this.setup = setup;
  }

  isCut(from: MemberId | RedisServer, to: RedisServer): boolean {
    for (const cut of this.cuts) if (cut(from, to)) return true;
    return false;
  }

  /** Delivers what has waited for the end of a cut or a pause. A server reads its connections in any order. */
  resume(): void {
    const { time, random } = this.setup;
    for (const { toServer, toMember } of this.connections)
      time.at(time.nowMs + random(), () => [toServer, toMember].forEach((pipe) => pipe.flush()));
  }

  /** Kills a server, and closes its connections. */
  kill(server: RedisServer): void {
    server.kill();
    for (const connection of this.connections) if (connection.server === server) connection.end('closed');
  }

  dialerOf(member: MemberId, process: SimProcess): Dial {
    return ({ host }, onClose) => {
      const server = this.setup.servers.find((one) => one.host === host);
      if (server === undefined) throw new Error(`member ${member} has dialed ${host}, which is no server`);
      let isOpen = true;
      const receive = (run: () => void): void => process.input(() => isOpen && run());
      const connection = this.connect(member, server, () =>
        receive(() => {
          isOpen = false;
          onClose('the connection was closed');
        }),
      );
      const run = this.runnerOf(member, connection);
      return {
        send: (words, done) => {
          const isOrder = words[0] === 'EXEC' || words[0] === 'FAILOVER';
          connection.toServer.push(() => {
            if (isOrder && connection.state === 'killed') this.setup.fenced();
            if (connection.state !== 'accepted') return;
            const reply = run(words);
            connection.toMember.push(() => receive(() => done(reply)));
          });
          if (isOrder) this.setup.ordered(member, server);
        },
        close: () => {
          isOpen = false;
          connection.toServer.push(() => connection.end('closed'));
        },
      };
    };
  }

  private connect(member: MemberId, server: RedisServer, closed: () => void): Connection {
    const connection: Connection = {
      server,
      state: 'dialing',
      toServer: new Pipe(this.setup, () => server.state === 'paused' || this.isCut(member, server)),
      toMember: new Pipe(this.setup, () => this.isCut(member, server)),
      end: (state) => {
        if (connection.state !== 'dialing' && connection.state !== 'accepted') return;
        connection.state = state;
        connection.toMember.push(() => {
          this.connections.delete(connection);
          closed();
        });
      },
    };
    this.connections.add(connection);
    connection.toServer.push(() => {
      if (server.state === 'dead') connection.end('closed');
      else if (connection.state === 'dialing') connection.state = 'accepted';
    });
    return connection;
  }

  private runnerOf(member: MemberId, connection: Connection): ReturnType<typeof commandRunner> {
    const { server } = connection;
    const dialedMs = this.setup.time.nowMs;
    return commandRunner({
      server,
      servers: this.setup.servers,
      changing: (command, target) => this.setup.changing({ command, server, target, member, dialedMs }),
      closeOthers: () => {
        const others = [...this.connections].filter(
          (one) => one !== connection && one.server === server && one.state === 'accepted',
        );
        for (const other of others) other.end('killed');
        return others.length;
      },
    });
  }
}

/** One direction of a connection. */
class Pipe {
  private readonly setup: NetworkSetup;
  private readonly isHeld: () => boolean;
  private readonly arrived: (() => void)[] = [];
  private lastArrivalMs = 0;

  constructor(setup: NetworkSetup, isHeld: () => boolean) {
    this.setup = setup;
    this.isHeld = isHeld;
  }

  push(deliver: () => void): void {
    const { time, random } = this.setup;
    const draw = random();
    // One packet in fifty is retransmitted, and so is overtaken by those of other connections.
    this.lastArrivalMs = Math.max(this.lastArrivalMs, time.nowMs + (draw < 0.02 ? draw * 4000 : draw * 2));
    time.at(this.lastArrivalMs, () => {
      this.arrived.push(deliver);
      this.flush();
    });
  }

  flush(): void {
    while (this.arrived.length > 0 && !this.isHeld()) this.arrived.shift()?.();
  }
}
