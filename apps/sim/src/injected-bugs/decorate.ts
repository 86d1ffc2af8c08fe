import type { Core, CoreKind, Journal, LinkId, Storage, Transport } from '@quorate/interface';

/** Wraps a core kind, replacing some methods of each core that it creates. */
export function decorateCore<M>(kind: CoreKind<M>, change: (core: Core<M>) => Partial<Core<M>>): CoreKind<M> {
  return {
    protocol: kind.protocol,
    formatVersion: kind.formatVersion,
    needs: kind.needs,
    abilities: kind.abilities,
    describe: (message) => kind.describe(message),
    create: (setup) => {
      const core = kind.create(setup);
      const same: Core<M> = {
        step: (input, now) => core.step(input, now),
        drain: (now) => core.drain(now),
        progress: (peer, progress, now) => core.progress?.(peer, progress, now),
        cached: (from, maxBytes) => core.cached(from, maxBytes),
        metaAt: (index) => core.metaAt(index),
        status: () => core.status(),
      };
      return { ...same, ...change(core) };
    },
  };
}

/** The replaced parts of a journal. */
export interface JournalChange {
  readonly append: Journal['append'];
  /** Replaces the journal's own reports of durable batches. */
  readonly listen?: (listener: Journal['onDurable']) => void;
}

/** Returns the storage with parts of its journal replaced. */
export function decorateJournal(storage: Storage, change: (journal: Journal) => JournalChange): Storage {
  let changed: Journal | undefined;
  return {
    open: (expected, done) => storage.open(expected, done),
    rememberPeer: (...values) => storage.rememberPeer(...values),
    get journal() {
      changed ??= journalWith(storage.journal, change(storage.journal));
      return changed;
    },
    get snapshots() {
      return storage.snapshots;
    },
    close: (done) => storage.close(done),
  };
}

function journalWith(journal: Journal, { append, listen }: JournalChange): Journal {
  return {
    open: (done) => journal.open(done),
    append,
    flush: () => journal.flush(),
    get onDurable() {
      return journal.onDurable;
    },
    set onDurable(listener) {
      if (listen === undefined) journal.onDurable = listener;
      else listen(listener);
    },
    get onFailure() {
      return journal.onFailure;
    },
    set onFailure(listener) {
      journal.onFailure = listener;
    },
    read: (range, maxBytes, done) => journal.read(range, maxBytes, done),
    grownBytes: () => journal.grownBytes(),
    stats: () => journal.stats(),
    close: (done) => journal.close(done),
  };
}

/** Wraps a transport, replacing its `send`. */
export function decorateSend(
  transport: Transport & { saturatedAt?(link: LinkId): number | undefined },
  send: Transport['send'],
): Transport {
  return {
    // This method tells a replica that its node paces the links already.
    ...(transport.saturatedAt && { saturatedAt: transport.saturatedAt.bind(transport) }),
    delivery: transport.delivery,
    start: (handlers, done) => transport.start(handlers, done),
    setPeers: (peers) => transport.setPeers(peers),
    send,
    flush: () => transport.flush(),
    queuedBytes: (link) => transport.queuedBytes(link),
    closeLink: (link, reason) => transport.closeLink(link, reason),
    close: (done) => transport.close(done),
  };
}
