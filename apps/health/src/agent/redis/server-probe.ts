import type { Address, GroupSettings } from '../../machine/redis/group.ts';
import { errorOf, type Dial, type RedisConnection, type RedisReply } from './dial.ts';
import type { RateLimit } from './rate-limit.ts';
import { infoCommand, parseInfo, type ServerInfo } from './server-info.ts';

/** What a member knows of a server from its own probes. */
export interface ServerView {
  /** The last answer, however old it is. Undefined before the first one. */
  readonly info: ServerInfo | undefined;
  /** The text of `info`, and when it arrived. */
  readonly lastAnswer?: { readonly text: string; readonly atMs: number } | undefined;
  /** True if `info` came over a connection that is still open, and no error has followed it. */
  readonly isConnected: boolean;
  /** Sentinel's `s_down`. */
  readonly isDown: boolean;
}

/** What a probe needs from the watcher of its group. */
export interface ProbeOwner {
  readonly dial: Dial;
  readonly now: () => number;
  readonly settings: () => GroupSettings;
  readonly onAnswer: (probe: ServerProbe, info: ServerInfo) => void;
  readonly onClose: () => void;
  /** Called when the server cannot be asked for a reason that lies with this member. */
  readonly onUnasked: (probe: ServerProbe) => void;
  readonly warn: (probe: ServerProbe, problem: string) => void;
}

/** Sends commands on one particular connection. `done` gets their replies, or undefined if that connection has closed. */
export type Sender = (
  commands: readonly (readonly string[])[],
  done: (replies: readonly RedisReply[] | undefined) => void,
) => void;

interface Link {
  readonly connection: RedisConnection;
  /** When the open question was asked. */
  askedAtMs: number | undefined;
  isAnswering: boolean;
  /** Tells the sender of commands that their replies will not come. */
  abandon: (() => void) | undefined;
}

const maxProblems = 8;
/** A probe stays late until its next dial has had one interval to be answered. */
const lateTicks = 2;
const ownShortage = /^(?:EMFILE|ENFILE|ENOBUFS|ENOMEM)$/u;

/**
 * Asks one server for `PING` and `INFO`, with one question open on a connection. If the connection is silent, a second one is dialed and the
 * first is kept: only a connection that has answered before may carry the demotion of a paused primary.
 */
export class ServerProbe implements ServerView {
  readonly address: Address;
  info: ServerInfo | undefined;
  lastAnswer: ServerView['lastAnswer'];
  isDown = false;
  /** False if the last `PING` was refused as clients are, as with `MISCONF` after a failed write to disk. */
  isServing = true;
  /** The IP address at which the server has answered last, or else the one that was dialed. */
  ip: string | undefined;
  /** True for a deposed primary that was replaced because of its restart, and so was still taking writes. */
  wasReplacedAlive = false;
  usesTls = false;
  /** When the server last showed that it runs, but that this member's TLS settings do not fit it. */
  tlsMismatchMs: number = -Infinity;
  /** The number of answers so far. */
  answers = 0;
  /** For how long the primary has answered without listing this server as online. */
  unlistedMs = 0;
  readonly #owner: ProbeOwner;
  readonly #problems = new Set<string>();
  /** At most two, the older one first. */
  #links: Link[] = [];
  #infoCommand = infoCommand;
  #mayRedial = true;
  #nextKillMs = 0;
  #lateTicks = 0;
  #reservation: { readonly limit: RateLimit; readonly atMs: number } | undefined;

  constructor(address: Address, owner: ProbeOwner) {
    this.address = { host: address.host, port: address.port };
    this.#owner = owner;
  }

  get isConnected(): boolean {
    return this.#links[0]?.isAnswering ?? false;
  }

  /** True if this member has put off a dial that was due, so that its view of the server may be out of date. */
  get isLate(): boolean {
    return this.#lateTicks > 0;
  }

  /** Called once in each probe interval. `limit` applies to a second connection, and to any dial of a server that is down. */
  tick(limit: RateLimit | undefined): void {
    this.#lateTicks = Math.max(0, this.#lateTicks - 1);
    this.#mayRedial = true;
    const [first, second] = this.#links;
    const silentMs = this.#owner.now() - ((second ?? first)?.askedAtMs ?? Infinity);
    if (silentMs >= Math.min(1000, this.#owner.settings().downAfterMs / 2)) {
      if (second) this.#drop(second);
      this.#dialWithin(limit);
    }
    if (first) this.ask();
    else this.#dialWithin(this.isDown ? limit : undefined);
  }

  /** Gives the open questions the time again for which this member has stalled. */
  stalled(ms: number): void {
    for (const link of this.#links) if (link.askedAtMs !== undefined) link.askedAtMs += ms;
  }

  /** Asks now, unless there is no connection or a question is open. */
  ask(): void {
    for (const link of this.#links) if (link.askedAtMs === undefined) this.#askOn(link);
  }

  /** Returns a sender for the connection that has answered, if there is one and it is free. `info` is newer than the commands when it calls `done`. */
  sender(): Sender | undefined {
    const [link] = this.#links;
    if (!link?.isAnswering || link.abandon) return undefined;
    return (commands, done) => {
      if (!this.#links.includes(link) || link.abandon) return done(undefined);
      const replies: RedisReply[] = [];
      link.abandon = () => done(undefined);
      for (const command of commands) {
        link.connection.send(command, (reply) => {
          replies.push(reply);
          const error = [reply].flat().map(errorOf)[0];
          if (error !== undefined)
            this.#report(
              `refused ${command[0] === 'EXEC' ? 'a change of its role' : command[0]}: ${this.#withoutPassword(error)}`,
            );
        });
      }
      link.connection.send(this.#infoCommand, (reply) => {
        link.abandon = undefined;
        this.#receive(link, reply);
        done(replies);
      });
    };
  }

  /** Lets problems be logged again. */
  forgetProblems(): void {
    this.#problems.clear();
  }

  /** Closes the connections. The next tick dials again. */
  disconnect(): void {
    for (const link of this.#links) this.#drop(link);
  }

  /** Logs a problem, unless it was logged since the server last recovered. */
  #report(problem: string): void {
    if (this.#problems.has(problem) || this.#problems.size >= maxProblems) return;
    this.#problems.add(problem);
    this.#owner.warn(this, problem);
  }

  /** Masking only the password would give it away if it is a word of a well-known message. */
  #withoutPassword(error: string): string {
    const { authPass } = this.#owner.settings();
    return authPass !== '' && error.includes(authPass) ? codeOf(error) : error.slice(0, 200);
  }

  #dialWithin(limit: RateLimit | undefined): void {
    const nowMs = this.#owner.now();
    if (this.#reservation?.limit !== limit) this.#reservation = limit && { limit, atMs: limit.reserve(nowMs) };
    if (this.#reservation && nowMs < this.#reservation.atMs) this.#lateTicks = lateTicks;
    else this.#dial();
  }

  #unasked(): void {
    this.#lateTicks = lateTicks;
    this.#owner.onUnasked(this);
  }

  #dial(): void {
    this.#reservation = undefined;
    const connection = this.#owner.dial(this.address, (reason, isTlsMismatch) => {
      if (isTlsMismatch) this.tlsMismatchMs = this.#owner.now();
      this.#closed(link, reason);
    });
    this.usesTls = connection.usesTls ?? false;
    const link: Link = { connection, askedAtMs: undefined, isAnswering: false, abandon: undefined };
    this.#links = [...this.#links, link];
    const auth = authCommand(this.#owner.settings());
    if (auth) {
      connection.send(auth, (reply) => {
        // Only the code is logged, because the rest of an error may quote a part of the password.
        const error = errorOf(reply);
        if (error === undefined) return;
        this.#report(`refused AUTH with ${codeOf(error)}. Correct auth-user and auth-pass with SENTINEL SET`);
      });
    }
    this.#askOn(link);
  }

  #askOn(link: Link): void {
    link.askedAtMs = this.#owner.now();
    link.connection.send(['PING'], (reply) => this.#pinged(link, errorOf(reply)));
    link.connection.send(this.#infoCommand, (reply) => {
      link.askedAtMs = undefined;
      this.#receive(link, reply);
    });
  }

  #pinged(link: Link, error: string | undefined): void {
    // Loading and a lost primary end by themselves. A PING that is forbidden or renamed says nothing about the server.
    this.isServing = error === undefined || /^(?:LOADING|MASTERDOWN|NOPERM|ERR unknown command)/u.test(error);
    if (error === undefined || /^(?:LOADING|MASTERDOWN|NOAUTH)/u.test(error)) return;
    if (this.isServing) return this.#report('does not allow PING, so a failure of its disk goes unnoticed. Give auth-user +ping');
    this.#report(`refused PING: ${this.#withoutPassword(error)}`);
    if (error.startsWith('BUSY') && this.isDown) this.#killScript(link, error.includes('FUNCTION KILL') ? 'FUNCTION' : 'SCRIPT');
  }

  /** Redis kills only a script that has not written, so this destroys nothing. */
  #killScript(link: Link, kind: string): void {
    if (this.#owner.now() < this.#nextKillMs) return;
    this.#nextKillMs = this.#owner.now() + this.#owner.settings().downAfterMs;
    link.connection.send([kind, 'KILL'], (reply) => {
      const error = errorOf(reply);
      if (error === undefined) this.ask();
      else if (!error.startsWith('NOTBUSY')) this.#report(`refused ${kind} KILL: ${this.#withoutPassword(error)}`);
    });
  }

  #receive(link: Link, reply: RedisReply): void {
    const info = typeof reply === 'string' ? parseInfo(reply) : undefined;
    link.isAnswering = info !== undefined;
    if (info) {
      this.info = info;
      this.lastAnswer = { text: reply as string, atMs: this.#owner.now() };
      this.ip = link.connection.ip;
      this.answers += 1;
      this.#reservation = undefined;
      for (const other of this.#links) if (other !== link) this.#drop(other);
      return this.#owner.onAnswer(this, info);
    }
    const error = errorOf(reply) ?? 'the answer is not that of Redis or Valkey';
    if (error === 'ERR syntax error' && this.#infoCommand === infoCommand) {
      // Redis 6 takes only one section. Its default sections include all that are needed.
      this.#infoCommand = ['INFO'];
      this.#report('is older than Redis 7. If it restarts with less data, its replicas may copy it before a failover');
      return this.ask();
    }
    this.#report(`did not answer INFO: ${this.#withoutPassword(error)}`);
    // The server may accept the password later, and only a new connection sends it.
    if (error.startsWith('NOAUTH')) this.#drop(link);
  }

  #closed(link: Link, reason: string): void {
    this.#drop(link);
    if (this.#links.length === 0 && ownShortage.test(reason)) this.#unasked();
    // Each change of a role closes the connections of the other members, which is no problem.
    if (!link.isAnswering) this.#report(`cannot be reached: ${reason}`);
    else if (this.#mayRedial && this.#links.length === 0) {
      this.#mayRedial = false;
      this.#dial();
    }
    this.#owner.onClose();
  }

  #drop(link: Link): void {
    this.ip ??= link.connection.ip;
    this.#links = this.#links.filter((other) => other !== link);
    link.connection.close();
    link.abandon?.();
  }
}

/** Returns the command that logs in, if the group has credentials. */
export function authCommand({ authUser, authPass }: GroupSettings): string[] | undefined {
  if (authUser !== '') return ['AUTH', authUser, authPass];
  return authPass === '' ? undefined : ['AUTH', authPass];
}

function codeOf(error: string): string {
  return /^[A-Z]{1,20}(?= )/u.exec(error)?.[0] ?? 'an error';
}
