import assert from 'node:assert/strict';
import type { KeyRequests } from './key-requests.ts';
import { show } from './messages.ts';
import { withoutEmptyRanges, withPreviousPuts } from './named-differences.ts';
import type { Pair } from './pair.ts';
import { until } from './side.ts';

/** Random watchers on one stream of each store, which are created and cancelled between the calls that `write` makes. */
export async function watchEpisode(make: KeyRequests, write: () => Promise<void>): Promise<void> {
  const { rng, pair } = make;
  const user = make.user();
  const watches = new Watches(pair, user);
  pair.revision = (await pair.etcd.inspect('Maintenance/Status')).header.revision;
  const authRevision = async () => (await pair.etcd.inspect('Auth/AuthStatus')).authRevision;
  const firstAuthRevision = await authRevision();
  for (let left = 6; left > 0; left--) {
    await watches.create({
      ...withoutEmptyRanges(user, make.keys()),
      startRevision: rng.pick(0, pair.revision + 3, make.revision(), make.revision(), make.revision()),
      filters: rng.oneIn(3) ? rng.upTo(2, () => rng.below(3)) : [],
      prevKv: rng.oneIn(2),
      fragment: rng.oneIn(4),
      watchId: rng.pick(0, 0, 0, 1, 2, 70, -5),
    });
    await write();
  }
  await watches.compareEvents();
  await watches.cancel(rng.below(4));
  for (let left = 6; left > 0; left--) await write();
  await watches.compareEvents();
  if (watches.hasLostPermission) {
    assert.notEqual(await authRevision(), firstAuthRevision, 'a watch lost a permission, but users and roles are unchanged');
    pair.count('Watch/Watch lost a permission');
  }
  watches.close();
}

class Watches {
  private readonly pair: Pair;
  /** The watch stream to etcd, and the one to Quorate. */
  private readonly streams;
  /** The create requests of the active watchers, by id. */
  private readonly active = new Map();

  constructor(pair: Pair, user: string) {
    this.pair = pair;
    this.streams = [pair.etcd, pair.ours].map((side) => side.open('Watch/Watch', user));
  }

  /** The README names this difference: our stream ends when its user loses a permission, and etcd's goes on. */
  get hasLostPermission(): boolean {
    return this.streams[1].endText().includes('has lost a permission');
  }

  async create(createRequest): Promise<void> {
    for (const stream of this.streams) stream.send({ createRequest });
    const created = await this.next(`the watcher ${show(createRequest)}`, (one) => one.created);
    if (created === undefined) return;
    const { watchId, canceled, cancelReason } = created;
    this.pair.count(`Watch/Watch ${cancelReason || 'ok'}`);
    if (canceled) return;
    if (createRequest.startRevision === 0 || createRequest.startRevision >= this.pair.compacted) {
      this.active.set(watchId, createRequest);
      return;
    }
    if ((await this.next('the end of a compacted watcher', (one) => one.canceled)) === undefined) return;
    this.pair.count('Watch/Watch compacted');
    // The README names this difference: etcd keeps the id until the client cancels too.
    this.streams[0].send({ cancelRequest: { watchId } });
    await until('etcd to cancel', () => take(this.streams[0], (one) => one.canceled));
  }

  async cancel(watchId: number): Promise<void> {
    for (const stream of this.streams) stream.send({ cancelRequest: { watchId } });
    if (this.active.delete(watchId)) await this.next('the answer to a cancellation', (one) => one.canceled);
  }

  /** Compares the events of both stores, after a progress notification has confirmed that all of them have arrived. */
  async compareEvents(): Promise<void> {
    const {
      pair,
      active,
      streams: [theirs, ours],
    } = this;
    // A watcher that starts at a future revision would hold back the progress notification.
    for (const [id, { startRevision }] of active) if (startRevision > pair.revision) await this.cancel(id);
    if (active.size > 0) {
      const isNewest = (one) => isProgress(one) && one.header.revision >= pair.revision;
      ours.send({ progressRequest: {} });
      // etcd drops a request that comes too early.
      const hasProgress = () => this.hasLostPermission || theirs.messages.some(isNewest);
      await until('progress of etcd', () => hasProgress() || theirs.send({ progressRequest: {} }), 10);
      await this.next('the progress', isNewest);
    }
    if (this.hasLostPermission) return;
    const [expected, got] = this.streams.map(({ messages }) => byWatcher(messages.splice(0)));
    for (const id of new Set([...expected.keys(), ...got.keys()])) {
      pair.compare(`what the watcher ${show(active.get(id))} got`, withPreviousPuts(expected.get(id), got.get(id)), got.get(id));
      pair.count('events', got.get(id).length);
    }
  }

  close(): void {
    for (const stream of this.streams) stream.cancel();
  }

  private async next(what: string, matches) {
    const nextOf = (stream) => until(what, () => this.hasLostPermission || take(stream, matches));
    const [theirs, ours] = await Promise.all(this.streams.map(nextOf));
    if (this.hasLostPermission) return undefined;
    this.pair.compare(what, theirs, ours);
    return theirs;
  }
}

function isProgress({ watchId, created }): boolean {
  return watchId === -1 && !created;
}

function take({ messages }, matches) {
  const position = messages.findIndex(matches);
  return position < 0 ? undefined : messages.splice(position, 1)[0];
}

// How many revisions share a response depends on timing. A response without events is unexpected, and is compared unchanged.
function byWatcher(messages) {
  const found = new Map();
  for (const one of messages.filter((message) => !isProgress(message)))
    found.set(one.watchId, [...(found.get(one.watchId) ?? []), ...(one.events.length > 0 ? one.events : [one])]);
  return found;
}
