import { setTimeout as pause } from 'node:timers/promises';
import { at } from '@quorate/interface';
import { CommandError } from '@quorate/server/service';
import type { CutOver } from '@quorate/server/internal';
import { SourceConnection, UnsupportedOperation, SourceConnectionError } from './source-connection.ts';
import type { SourceOptions } from './source-options.ts';
import { TreeMirror } from './tree-mirror.ts';
import type { SourceZnode } from './tree-mirror.ts';

/** A consistent copy of the znodes of the source, which is the ZooKeeper ensemble that is being migrated. */
export interface Copy {
  readonly nodes: ReadonlyMap<string, SourceZnode>;
  /** The source's zxid at the time of the copy. */
  readonly zxid: number;
  /** The latest zxid that the source has reported, which may be after the copy. */
  readonly lastZxid: number;
  /** True if no change was seen after the time of the copy. */
  readonly isFinal: boolean;
  /** True if the source reported which znodes are containers or have a TTL. */
  readonly hasLifetimes: boolean;
}

interface Migration {
  readonly source: SourceOptions;
  /** How to wait for the cut-over. If undefined (`--now`), the first consistent copy is used, even if writes continue. */
  readonly cutOver: CutOver | undefined;
  /** If false, a source with ephemeral znodes or named locks is not copied, because their owners may still count on their locks. */
  readonly dropsEphemerals: boolean;
  readonly timeoutMs: number;
  readonly say: (line: string) => void;
}

/** While other endpoints have not been tried, a silent server gets only this time. */
const firstWelcomeMs = 1000;
const retryMs = 500;
const pollMs = 100;
const olderSource =
  'the source is a quorate-lock of an earlier release, which does not report whether named locks are held. Nothing was saved. ' +
  'Upgrade it, or stop all its clients and add --drop-ephemerals.';

/**
 * Copies the source's znodes. Watch events are lost with their connection, so after a disconnect the copy starts over at the next
 * endpoint.
 */
export async function copySource(migration: Migration): Promise<Copy> {
  const { source, timeoutMs, say } = migration;
  const unsupported = new Set<string>();
  // The retry deadline starts at 0, so that until a server has been reached, each endpoint is tried only once.
  let untilMs = 0;
  let minAttempts = source.endpoints.length;
  let wasReached = false;
  for (let attempt = 1; ; attempt++) {
    const endpoint = at(source.endpoints, (attempt - 1) % source.endpoints.length);
    const progress: { reached?: 'server' | 'tree' } = {};
    const isHurried = attempt < source.endpoints.length;
    let connection: SourceConnection | undefined;
    try {
      connection = await SourceConnection.open(endpoint, source, isHurried ? firstWelcomeMs : undefined);
      await connection.prepare(source, unsupported);
      if (unsupported.has('countNamedLocks') && !migration.dropsEphemerals) throw new CommandError('E_SOURCE', olderSource, 74);
      progress.reached = 'server';
      const mirror = await fill(connection, source);
      progress.reached = 'tree';
      return await finish({ ...migration, connection, mirror });
    } catch (error) {
      if (error instanceof UnsupportedOperation) {
        unsupported.add(error.op);
        attempt -= 1;
        continue;
      }
      if (!(error instanceof SourceConnectionError)) throw error;
      // Extend the deadline only on real progress, so that a server that disconnects during every tree walk is not retried
      // forever.
      if (progress.reached === 'tree' || (progress.reached === 'server' && !wasReached)) untilMs = performance.now() + timeoutMs;
      wasReached ||= progress.reached !== undefined;
      const what = `copying from ${endpoint.text} failed (${error.message})`;
      const advice = 'Nothing was saved. Check --endpoints, and for TLS --cacert, --cert and --key.';
      // The server may only be far away, so it gets a second attempt with the full time.
      if (isHurried && error.isTimeout) minAttempts = attempt + source.endpoints.length;
      if (attempt >= minAttempts && performance.now() > untilMs) throw new CommandError('E_SOURCE', `${what}. ${advice}`, 74);
      say(`${what}. Starting over.`);
    } finally {
      await connection?.close();
    }
    if (attempt % source.endpoints.length === 0) await pause(retryMs);
  }
}

interface FollowContext extends Migration {
  readonly connection: SourceConnection;
  readonly mirror: TreeMirror;
}

async function fill(connection: SourceConnection, { scope }: SourceOptions): Promise<TreeMirror> {
  const mirror = new TreeMirror(connection, scope);
  await mirror.catchUp();
  if (mirror.nodes.has(scope.chroot) || mirror.stale.has(scope.chroot)) return mirror;
  throw new CommandError('E_SOURCE', `ZooKeeper has no znode ${scope.chroot}. Correct the path at the end of --endpoints.`, 74);
}

async function finish(context: FollowContext): Promise<Copy> {
  const { connection, mirror, cutOver } = context;
  const zxid = await (cutOver === undefined ? findConsistentCopy(context) : followUntilQuiet(context, cutOver));
  const held = describeHeldLocks(context);
  if (held !== undefined) {
    const advice =
      'Nothing was saved. Stop their owners and wait until their sessions have ended. For a rehearsal, add --drop-ephemerals.';
    throw new CommandError('E_SOURCE_BUSY', `${held}. ${advice}`, 74);
  }
  return {
    nodes: mirror.nodes,
    zxid,
    lastZxid: connection.zxid,
    isFinal: mirror.stale.size === 0,
    hasLifetimes: connection.reportsLifetimes,
  };
}

/**
 * Re-reads changed znodes until a pass ends with none stale, which makes the copy consistent. Returns the zxid of that moment.
 */
async function findConsistentCopy({ connection, mirror, timeoutMs }: FollowContext): Promise<number> {
  const untilMs = performance.now() + timeoutMs;
  do {
    const zxid = await mirror.catchUp();
    if (zxid === undefined || !(await mirror.confirm())) continue;
    await connection.sync();
    return zxid;
  } while (performance.now() < untilMs);
  const text =
    `for ${timeoutMs} ms the znodes changed faster than they could be read, most recently ${mirror.lastChanged}. Nothing was saved. ` +
    'Pause the clients that write there, and try again.';
  throw new CommandError('E_SOURCE_BUSY', text, 74);
}

function describeHeldLocks({ connection: { namedLocks }, mirror, dropsEphemerals }: FollowContext): string | undefined {
  if (dropsEphemerals) return undefined;
  if (namedLocks !== 0) return `the source has named locks that are held (${namedLocks}), which GET /v1/locks lists`;
  const paths = [];
  for (const [path, { stat }] of mirror.nodes) if (stat.ephemeralOwner !== 0n) paths.push(path);
  return paths.length === 0
    ? undefined
    : `ZooKeeper has ephemeral znodes, which may be held locks (${paths.length}, such as ${paths[0]})`;
}

async function followUntilQuiet(context: FollowContext, { isAsked, quietMs }: CutOver): Promise<number> {
  const { connection, mirror, say } = context;
  say(`Following ZooKeeper (znodes: ${mirror.nodes.size}). To cut over, stop its clients, then press Enter.`);
  while (!isAsked()) await Promise.all([connection.sync().then(() => mirror.catchUp()), pause(pollMs)]);
  const isQuiet = async (): Promise<boolean> => {
    await connection.sync();
    return mirror.stale.size === 0;
  };
  for (let reported: string | undefined; ;) {
    await connection.sync();
    const zxid = await mirror.catchUp();
    await pause(quietMs);
    const held = describeHeldLocks(context);
    if (held !== undefined && held !== reported) say(`${held}. The cut-over waits until their sessions have ended.`);
    reported = held;
    if (held !== undefined) continue;
    if (zxid !== undefined && (await isQuiet()) && (await mirror.confirm()) && (await isQuiet())) return zxid;
    say(`ZooKeeper has changed again, at ${mirror.lastChanged}. The cut-over waits until its clients have stopped.`);
  }
}
