import type { Member } from '../../src/agent/member.ts';
import type { Dial, RedisReply } from '../../src/agent/redis/dial.ts';
import { startRedisMonitor } from '../../src/agent/redis/redis-monitor.ts';
import type { Command } from '../../src/machine/commands.ts';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { decodeJson, encodeJson } from '../../src/machine/json.ts';
import type { Group, GroupSettings } from '../../src/machine/redis/group.ts';

/** A server whose `INFO` the test writes. Of all commands, only `REPLICAOF` changes it. */
export interface ScriptedServer {
  fields: Record<string, string | number>;
  /** A `silent` server keeps its connections open, and a `dead` one closes them. A `paused` one holds `PUBLISH` back. */
  state: 'up' | 'silent' | 'dead' | 'paused' | 'tls-mismatch';
  /** Replaces the replies to a command, which is given by its name or in full. */
  readonly replies: Map<string, RedisReply>;
  readonly connections: { isOpen: boolean; readonly sent: string[]; readonly kill: () => void }[];
}

export const at = (port: number) => ({ host: 'h', port });
export const holding = (keys: number) => ({ db0: `keys=${keys},expires=0` });
export const listing = (...ports: number[]) =>
  Object.fromEntries(ports.map((port, i) => [`slave${i}`, `ip=h,port=${port},state=online`]));

/** One member that leads, with its state machine and its monitor, in virtual time. The group `g` has the primary 1 and the replicas 2 and 3. */
export class ScriptedMonitor {
  readonly machine = healthStateMachine();
  readonly warnings: string[] = [];
  readonly events: string[] = [];
  /** While this is an array, read barriers wait in it. */
  heldReads: (() => void)[] | undefined;
  usesTls = false;
  closeReason = 'ECONNRESET';
  latencyMs = 1;
  readonly transfers: number[] = [];
  readonly #servers = new Map<number, ScriptedServer>();
  readonly #timers = new Set<{ readonly atMs: number; readonly run: () => void }>();
  #nowMs = 0;
  #ordinal = 0;
  readonly monitor = startRedisMonitor(this.#member(), (address, onClose) => this.#dial(address, onClose));

  constructor(settings: Partial<GroupSettings> = {}, leads = true) {
    this.monitor.subscribe(({ channel, text }) => this.events.push(`${channel} ${text}`));
    this.announce('n1');
    if (leads) this.beginTenure();
    this.server(1).fields = { run_id: 'run1', role: 'master', master_replid: 'first', ...holding(10), ...listing(2, 3) };
    this.apply({ op: 'monitorGroup', name: 'g', primary: at(1), settings: { quorum: 1, downAfterMs: 1000, ...settings } });
    this.run(300);
  }

  get group(): Group {
    const group = this.machine.state.redis.get('g');
    if (!group) throw new Error('the group has been removed');
    return group;
  }

  /** Returns a server, which begins as a linked replica of 1. */
  server(port: number): ScriptedServer {
    const fields = {
      run_id: `run${port}`,
      role: 'slave',
      master_host: 'h',
      master_port: 1,
      master_link_status: 'up',
      master_replid: 'first',
      ...holding(10),
    };
    const server = this.#servers.get(port) ?? { fields, state: 'up', replies: new Map(), connections: [] };
    this.#servers.set(port, server);
    return server;
  }

  set(port: number, fields: ScriptedServer['fields']): void {
    Object.assign(this.server(port).fields, fields);
  }

  /** The `REPLICAOF`, `SLAVEOF` and `FAILOVER` commands that were sent to a server. */
  orders(port: number): string[] {
    return this.sent(port).filter((line) => /^(?:REPLICAOF|SLAVEOF|FAILOVER)/u.test(line));
  }

  sent(port: number): string[] {
    return this.server(port).connections.flatMap(({ sent }) => sent);
  }

  beginTenure(): void {
    this.machine.duties?.({
      number: 1,
      now: () => this.#nowMs,
      at: (atMs, run) => this.#at(atMs, run),
      propose: () => undefined,
    });
  }

  announce(name: string): void {
    this.apply({ op: 'announceNode', node: { name, clusterId: 'c', memberId: 1, clientUrls: [], peerUrls: [] } });
  }

  apply(command: Command): unknown {
    return decodeJson(this.#apply(encodeJson(command)));
  }

  /** Lets time pass without running any timer. */
  stall(ms: number): void {
    this.#nowMs += ms;
  }

  run(ms: number): void {
    const endMs = this.#nowMs + ms;
    for (;;) {
      const [timer] = [...this.#timers].toSorted((a, b) => a.atMs - b.atMs);
      if (!timer || timer.atMs > endMs) break;
      this.#timers.delete(timer);
      this.#nowMs = Math.max(this.#nowMs, timer.atMs);
      timer.run();
    }
    this.#nowMs = endMs;
  }

  #at(atMs: number, run: () => void): { cancel(): void } {
    const timer = { atMs, run };
    this.#timers.add(timer);
    return { cancel: () => void this.#timers.delete(timer) };
  }

  #soon(run: () => void): void {
    this.#at(this.#nowMs + 1, run);
  }

  #apply(command: Uint8Array): Uint8Array {
    let reply: Uint8Array = new Uint8Array(0);
    const stamp = { clusterMs: this.#nowMs, wallMs: 0, ordinal: ++this.#ordinal, index: this.#ordinal };
    this.machine.apply(command, stamp, { awaited: true, reply: (bytes: Uint8Array) => void (reply = bytes) } as never);
    return reply;
  }

  #member(): Member {
    const replica = {
      status: () => ({ config: { voters: [1, 2, 3], members: [1, 2, 3].map((id) => ({ id, name: `n${id}` })) } }),
      transfer: (id: number) => this.transfers.push(id),
      submit: (command: Uint8Array, _deadlineMs: number, done: (error: undefined, reply: Uint8Array) => void) =>
        this.#soon(() => done(undefined, this.#apply(command))),
      query: (_query: Uint8Array, _mode: string, _deadlineMs: number, done: () => void) =>
        this.heldReads ? this.heldReads.push(done) : this.#soon(done),
    };
    const host = {
      monotonicMs: () => this.#nowMs,
      random: () => 0,
      at: (atMs: number, run: () => void) => this.#at(atMs, run),
      endOfTurn: (run: () => void) => this.#at(this.#nowMs, run),
    };
    const logger = { info: () => undefined, warn: (text: string) => this.warnings.push(text) };
    return { self: { id: 1, name: 'n1' }, machine: this.machine, replica, host, logger } as unknown as Member;
  }

  #dial(...[{ port }, onClose]: Parameters<Dial>): ReturnType<Dial> {
    const server = this.server(port);
    const kill = (): void => {
      if (!connection.isOpen) return;
      connection.isOpen = false;
      onClose(this.closeReason, server.state === 'tls-mismatch');
    };
    const connection = { isOpen: true, sent: [] as string[], kill };
    server.connections.push(connection);
    let isStuck = false;
    const answer = ([name = '', host = '', target = '']: readonly string[]): RedisReply => {
      if (server.replies.has(name)) return server.replies.get(name) ?? null;
      if (name === 'REPLICAOF') {
        this.set(
          port,
          host === 'NO'
            ? { role: 'master' }
            : { role: 'slave', master_host: host, master_port: target, master_link_status: 'down' },
        );
      }
      return name === 'INFO'
        ? Object.entries(server.fields)
            .map((field) => field.join(':'))
            .join('\r\n')
        : 'OK';
    };
    return {
      usesTls: this.usesTls,
      send: (command, done) => {
        connection.sent.push(command.join(' '));
        this.#at(this.#nowMs + this.latencyMs, () => {
          isStuck ||= server.state === 'silent' || (server.state === 'paused' && command[0] === 'PUBLISH');
          if (server.state === 'dead' || server.state === 'tls-mismatch') kill();
          if (connection.isOpen && !isStuck) done(server.replies.get(command.join(' ')) ?? answer(command));
        });
      },
      close: () => void (connection.isOpen = false),
    };
  }
}
