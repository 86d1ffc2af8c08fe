import { noData, type Data } from './data.ts';

/** The position of a server in a replication history, as `INFO` reports it. */
interface History {
  readonly replid: string;
  /** The id of the history from which this one branched, and the first offset that the two do not share. */
  readonly replid2: string;
  readonly secondOffset: number;
}

/** A replica's connection to the server that it copies. */
interface Link {
  readonly source: RedisServer;
  /** The link breaks when the source's `generation` changes. */
  readonly generation: number;
  /** While a full copy has not begun: the time at which it will. */
  fullCopyAtMs: number | undefined;
  acknowledged: number;
}

/** A `FAILOVER` that a primary is carrying out. It holds writes in both states, and only the first has a timeout. */
interface Handover {
  state: 'waiting-for-sync' | 'failover-in-progress';
  readonly target: RedisServer;
  readonly deadlineMs: number;
}

/** The settings of a server, and what it needs from the simulation. */
export interface ServerSetup {
  readonly host: string;
  readonly priority: number;
  /** Without a configuration file `CONFIG REWRITE` fails, so a restart brings back the first role. */
  readonly hasConfigFile: boolean;
  /** A dump restores the data and the position in the history as they were when it was saved. An append-only file restores all data, but no position. */
  readonly persistence: 'none' | 'dump' | 'append-only';
  /** The value of `repl-diskless-sync-delay`. */
  readonly fullCopyDelayMs: number;
  readonly nowMs: () => number;
  /** Returns 40 hexadecimal digits that no other call returns. */
  readonly newId: () => string;
}

/** Every server has its own host, and this port. */
export const redisPort = 6379;
const noId = '0'.repeat(40);
const reconnectMs = 1000;

/** The data and the replication state of one Redis server. */
export class RedisServer {
  readonly setup: ServerSetup;
  state: 'running' | 'paused' | 'dead' = 'running';
  runId: string;
  history: History;
  offset = 0;
  data: Data = noData;
  /** `rdb_last_load_keys_loaded` and `rdb_changes_since_last_save`. */
  loadedKeys = 0;
  changes = 0;
  startedMs = 0;
  /** When a restart or a full copy last replaced the data. */
  replacedDataMs = -1;
  /** True once a restart has lost data, or has turned a primary into a replica. */
  hasRestartedBadly = false;
  /** While the disk has failed, the server answers `INFO` but refuses `PING` and writes. */
  hasFailedDisk = false;
  /** Clients stay connected, and write, until the server disconnects them. */
  hasClients = false;
  /** The server that `REPLICAOF` has named. Undefined on a primary. */
  primary: RedisServer | undefined;
  link: Link | undefined;
  /** When the link was lost. Undefined if there has been none since the start, or since the server was a primary. */
  linkLostMs: number | undefined;
  handover: Handover | undefined;
  private generation = 0;
  private connectAtMs = 0;
  private configuredPrimary: RedisServer | undefined;
  private saved: { readonly replid: string; readonly offset: number; readonly data: Data } | undefined;

  constructor(setup: ServerSetup, primary?: RedisServer) {
    this.setup = setup;
    this.runId = setup.newId();
    this.history = this.newHistory();
    this.primary = primary;
    this.configuredPrimary = primary;
  }

  get host(): string {
    return this.setup.host;
  }

  get isLinked(): boolean {
    return this.link !== undefined && this.link.fullCopyAtMs === undefined;
  }

  get acceptsWrites(): boolean {
    return this.state === 'running' && this.primary === undefined && this.handover === undefined && !this.hasFailedDisk;
  }

  write(bytes: number): void {
    if (!this.acceptsWrites) return;
    this.offset += bytes;
    this.changes += 1;
    this.data = { keys: this.data.keys + 1, before: this.data };
  }

  /** Writes the RDB file. */
  save(): void {
    if (this.state !== 'running' || this.setup.persistence !== 'dump') return;
    this.saved = { replid: this.history.replid, offset: this.offset, data: this.data };
    this.changes = 0;
  }

  /** `CONFIG REWRITE`. Returns false if there is no file. */
  rewriteConfig(): boolean {
    if (this.setup.hasConfigFile) this.configuredPrimary = this.primary;
    return this.setup.hasConfigFile;
  }

  kill(): void {
    this.state = 'dead';
    this.hasClients = false;
    this.generation += 1;
    this.link = undefined;
    this.handover = undefined;
  }

  /** Starts a dead server in its configured role, from its files or empty. */
  start(withData: boolean): void {
    if (!withData) this.saved = undefined;
    const replays = withData && this.setup.persistence === 'append-only';
    const data = replays ? this.data : (this.saved?.data ?? noData);
    this.hasRestartedBadly ||= data !== this.data || (this.primary === undefined && this.configuredPrimary !== undefined);
    this.startedMs = this.setup.nowMs();
    this.load(data);
    if (replays) this.loadedKeys = 0;
    this.changes = replays ? data.keys : 0;
    this.state = 'running';
    this.runId = this.setup.newId();
    this.primary = this.configuredPrimary;
    this.linkLostMs = undefined;
    this.connectAtMs = 0;
    this.offset = this.saved?.offset ?? 0;
    this.history = { ...this.newHistory(), ...(this.saved && { replid: this.saved.replid }) };
    if (this.saved !== undefined && this.primary === undefined) this.branch();
  }

  /** `REPLICAOF NO ONE`. */
  promote(): void {
    if (this.primary === undefined) return;
    this.primary = undefined;
    this.link = undefined;
    this.linkLostMs = undefined;
    this.branch();
  }

  /** `REPLICAOF host port`. */
  follow(primary: RedisServer): void {
    if (this.primary === primary) return;
    this.dropLink();
    this.primary = primary;
    this.connectAtMs = 0;
  }

  /** `FAILOVER ABORT`. */
  abortHandover(): void {
    if (this.handover?.state === 'failover-in-progress') this.promote();
    this.handover = undefined;
  }

  /** Advances replication by one step. `reaches` says whether packets pass between this server and another. */
  step(reaches: (other: RedisServer) => boolean): void {
    if (this.state !== 'running') return;
    this.stepHandover();
    if (this.link !== undefined && this.link.generation !== this.link.source.generation) this.dropLink();
    const { primary, link } = this;
    if (primary === undefined || primary.state === 'paused' || !reaches(primary)) return;
    const nowMs = this.setup.nowMs();
    if (link === undefined) {
      if (nowMs >= this.connectAtMs) this.connect(primary);
    } else if (link.fullCopyAtMs === undefined) {
      link.acknowledged = this.offset = primary.offset;
      this.data = primary.data;
    } else if (nowMs >= link.fullCopyAtMs) {
      this.history = { replid: primary.history.replid, replid2: noId, secondOffset: -1 };
      link.acknowledged = this.offset = primary.offset;
      link.fullCopyAtMs = undefined;
      this.load(primary.data);
      this.save();
      this.generation += 1;
    }
  }

  /** Returns this server's link to `source`, if the source still has it. */
  linkTo(source: RedisServer): Link | undefined {
    return this.link?.source === source && this.link.generation === source.generation ? this.link : undefined;
  }

  private stepHandover(): void {
    const { handover } = this;
    if (handover?.state !== 'waiting-for-sync') return;
    if (this.setup.nowMs() >= handover.deadlineMs) this.handover = undefined;
    else if (handover.target.linkTo(this)?.acknowledged === this.offset) {
      handover.state = 'failover-in-progress';
      this.follow(handover.target);
    }
  }

  /** `PSYNC`, which carries the word `FAILOVER` during a handover. */
  private connect(source: RedisServer): void {
    const nowMs = this.setup.nowMs();
    this.connectAtMs = nowMs + reconnectMs;
    if (source.state === 'dead') return;
    if (this.handover !== undefined) {
      if (source.history.replid !== this.history.replid) return this.abortHandover();
      source.handover = undefined;
      source.promote();
      this.handover = undefined;
    }
    // A replica serves others only while its own link is up.
    if (source.primary !== undefined && !source.isLinked) return;
    const { replid, replid2, secondOffset } = source.history;
    const own = this.history.replid;
    const continues = own === replid ? this.offset <= source.offset : own === replid2 && this.offset < secondOffset;
    if (continues && own !== replid) this.branch(replid);
    const fullCopyAtMs = continues ? undefined : nowMs + source.setup.fullCopyDelayMs;
    this.link = { source, generation: source.generation, fullCopyAtMs, acknowledged: continues ? this.offset : 0 };
    this.connectAtMs = 0;
  }

  private load(data: Data): void {
    if (data !== this.data) this.replacedDataMs = this.setup.nowMs();
    this.data = data;
    this.loadedKeys = data.keys;
  }

  private dropLink(): void {
    if (this.isLinked) this.linkLostMs = this.setup.nowMs();
    this.link = undefined;
  }

  /** Continues the history under a new id, and disconnects the replicas so that they learn it. */
  private branch(replid: string = this.setup.newId()): void {
    this.history = { replid, replid2: this.history.replid, secondOffset: this.offset + 1 };
    this.generation += 1;
  }

  private newHistory(): History {
    return { replid: this.setup.newId(), replid2: noId, secondOffset: -1 };
  }
}
