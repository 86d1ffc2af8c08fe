import { isFailure } from '@quorate/interface';
import type { Journal, Storage, WriteNumber } from '@quorate/interface';
import type { Ledger, MemberRecord } from './ledger.ts';
import { checkRead } from './read-check.ts';

/** Wraps a storage so that the ledger records its calls. */
export function recordingStorage(storage: Storage, ledger: Ledger, record: MemberRecord): Storage {
  let journal: Journal | undefined;
  return {
    open: (expected, done) => storage.open(expected, done),
    rememberPeer: (...values) => storage.rememberPeer(...values),
    ...(storage.readLives === undefined ? {} : { readLives: (done) => storage.readLives?.(done) }),
    ...(storage.writeLives === undefined
      ? {}
      : {
          writeLives: (lives, done) =>
            storage.writeLives?.(lives, (failed) => {
              if (failed === undefined) record.lists = lives;
              done(failed);
            }),
        }),
    ...(storage.rememberMachine === undefined
      ? {}
      : { rememberMachine: (machine, done) => storage.rememberMachine?.(machine, done) }),
    ...(storage.scrub && { scrub: storage.scrub.bind(storage) }),
    get journal() {
      journal ??= new RecordingJournal(storage.journal, ledger, record);
      return journal;
    },
    get snapshots() {
      return storage.snapshots;
    },
    close: (done) => storage.close(done),
  };
}

class RecordingJournal implements Journal {
  private readonly journal: Journal;
  private readonly ledger: Ledger;
  private readonly record: MemberRecord;
  private lastWrite: WriteNumber = 0;
  private durableListener: Journal['onDurable'] = () => undefined;

  constructor(journal: Journal, ledger: Ledger, record: MemberRecord) {
    this.journal = journal;
    this.ledger = ledger;
    this.record = record;
  }

  open(done: Parameters<Journal['open']>[0]): void {
    this.journal.open((result) => {
      this.record.sequence = this.sequence;
      this.record.met = () => this.met;
      if (!isFailure(result)) this.ledger.recovered(this.record, result);
      done(result);
    });
  }

  append(batch: Parameters<Journal['append']>[0]): WriteNumber {
    // The ledger must know the batch first, because the journal may report it durable before `append` returns.
    this.lastWrite += 1;
    this.ledger.appended(this.record, batch, this.lastWrite);
    const write = this.journal.append(batch);
    if (write !== this.lastWrite)
      this.ledger.violate(
        'true-reads',
        `member ${this.record.id}: the journal returned write number ${write}, but ${this.lastWrite} was expected`,
      );
    return write;
  }

  flush(): void {
    this.journal.flush();
  }

  get onDurable(): Journal['onDurable'] {
    return this.durableListener;
  }

  set onDurable(listener: Journal['onDurable']) {
    this.durableListener = listener;
    this.journal.onDurable = (write) => {
      this.record.sequence = this.sequence;
      this.ledger.durable(this.record, write);
      listener(write);
    };
  }

  get onFailure(): Journal['onFailure'] {
    return this.journal.onFailure;
  }

  set onFailure(listener: Journal['onFailure']) {
    this.journal.onFailure = listener;
  }

  get trustsChecksums(): boolean | undefined {
    return this.journal.trustsChecksums;
  }

  set trustsChecksums(isTrusted: boolean | undefined) {
    this.journal.trustsChecksums = isTrusted;
  }

  get onDamage(): Journal['onDamage'] {
    return this.journal.onDamage;
  }

  set onDamage(listener: Journal['onDamage']) {
    this.journal.onDamage = listener;
  }

  read(range: Parameters<Journal['read']>[0], maxBytes: number, done: Parameters<Journal['read']>[2]): void {
    this.journal.read(range, maxBytes, (entries) => {
      checkRead(entries, range, { ledger: this.ledger, record: this.record });
      done(entries);
    });
  }

  grownBytes(): number {
    return this.journal.grownBytes();
  }

  get sequence(): Exclude<Journal['sequence'], undefined> {
    return this.journal.sequence ?? 0;
  }

  get met(): Exclude<Journal['met'], undefined> {
    return this.journal.met ?? [];
  }

  stats(): ReturnType<Journal['stats']> {
    return this.journal.stats();
  }

  close(done: Parameters<Journal['close']>[0]): void {
    this.journal.close(done);
  }
}
