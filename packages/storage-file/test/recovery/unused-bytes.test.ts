import { describe, expect, it } from 'vitest';
import { sampleEntries as entries } from '@quorate/conformance/internal';
import { isFailure } from '@quorate/interface';
import { observe } from '../fixtures/observe.ts';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { directory, openNow, simJournal } from '../fixtures/subject.ts';

const segment = (generation: number): string => `${directory}/${String(generation).padStart(16, '0')}.seg`;

describe('damage in a file that holds nothing', () => {
  const texts = ['a', 'b', 'c'].map((letter) => letter.repeat(9_000));

  function read(disk: SimDisk): unknown {
    const journal = simJournal(disk);
    const recovered = openNow(disk, journal);
    return isFailure(recovered) ? recovered : observe(disk, journal, recovered);
  }

  /** Three entries in the first segment, and a prepared second segment. */
  function withSpare(end: 'crash' | 'close'): SimDisk {
    const disk = new SimDisk({ random: seeded(1) });
    const journal = simJournal(disk);
    openNow(disk, journal);
    for (const [i, text] of texts.entries()) journal.append({ entries: [entries(i + 1, [text])], commit: 0 });
    journal.flush();
    disk.run();
    if (end === 'close') journal.close(() => undefined);
    disk.crash('kill');
    expect(disk.content(segment(2))).toHaveLength(65_536);
    return disk;
  }

  function openedAgain(disk: SimDisk): { seen: unknown; reports: string[] } {
    const reports: string[] = [];
    const journal = simJournal(disk, { reports, incarnation: 2 });
    const recovered = openNow(disk, journal);
    if (isFailure(recovered)) return { seen: recovered, reports };
    const seen = observe(disk, journal, recovered);
    // The renewed segment takes the batch that does not fit into the first one, and the next start finds it there.
    journal.append({ entries: [entries(4, ['d'.repeat(50_000)])], commit: 0 });
    journal.flush();
    disk.run();
    disk.crash('power');
    expect(openNow(disk, simJournal(disk))).toMatchObject({ runs: [{ from: 1, to: 4 }] });
    return { seen, reports };
  }

  const all = { texts: { 1: texts[0], 2: texts[1], 3: texts[2] } };
  const damages: readonly [string, (bytes: Uint8Array) => Uint8Array][] = [
    ['a flipped bit in its first byte', (bytes) => bytes.fill(0x50, 0, 1)],
    ['a flipped bit in its checksum', (bytes) => bytes.fill((bytes[60] ?? 0) ^ 1, 60, 61)],
    ['a first page of zeros', (bytes) => bytes.fill(0, 0, 4_096)],
    ['a first page of anything', (bytes) => bytes.fill(0xa5, 0, 4_096)],
    ['half of its length', (bytes) => bytes.subarray(0, 32_768)],
  ];

  it.each(damages)('%s does not prevent a start, after a crash or a graceful shutdown', (_name, damage) => {
    for (const end of ['crash', 'close'] as const) {
      const disk = withSpare(end);
      disk.replace(segment(2), damage(disk.content(segment(2)).slice()));
      const { seen, reports } = openedAgain(disk);
      expect(seen).toMatchObject(all);
      expect(reports).toEqual([expect.stringContaining(segment(2))]);
    }
  });

  it('an empty file is refused after a crash, when it may have held data, and recreated after a graceful shutdown', () => {
    const crashed = withSpare('crash');
    crashed.replace(segment(2), new Uint8Array(0));
    expect(openedAgain(crashed).seen).toMatchObject({ failure: true, code: 'E_JOURNAL_CORRUPT' });
    const closed = withSpare('close');
    closed.replace(segment(2), new Uint8Array(0));
    expect(openedAgain(closed).seen).toMatchObject(all);
  });

  it('a flipped bit is also tolerated if the previous segment is full', () => {
    const disk = new SimDisk({ random: seeded(1) });
    const journal = simJournal(disk);
    openNow(disk, journal);
    journal.append({ entries: [entries(1, ['x'.repeat(64_000)])], commit: 0 });
    journal.flush();
    disk.run();
    disk.crash('kill');
    for (const at of [0, 20, 60]) {
      const twin = disk.copy();
      const bytes = twin.content(segment(2));
      bytes[at] = (bytes[at] ?? 0) ^ 1;
      expect(read(twin), `offset ${at}`).toMatchObject({ texts: { 1: 'x'.repeat(64_000) } });
    }
  });

  it('a wiped page is refused if the newest batch may have been in it', () => {
    const disk = new SimDisk({ random: seeded(1) });
    const journal = simJournal(disk);
    openNow(disk, journal);
    // The first segment is full to its last page, so that even a small batch goes into the second one.
    for (const [i, length] of [64_000, 2_000].entries()) {
      journal.append({ entries: [entries(i + 1, ['x'.repeat(length)])], commit: 0 });
      journal.flush();
      disk.run();
    }
    disk.crash('kill');
    disk.content(segment(2)).fill(0, 0, 4_096);
    const recovered = openNow(disk, simJournal(disk));
    expect(recovered).toMatchObject({ failure: true, code: 'E_JOURNAL_CORRUPT' });
    expect(isFailure(recovered) && recovered.text).toContain(segment(2));
  });

  it('anything after the newest batch is ignored after a graceful shutdown', () => {
    const disk = withSpare('close');
    const bytes = disk.content(segment(1));
    const end = Buffer.from(bytes).lastIndexOf('ccc') + 3;
    bytes.fill(0x55, end + 256);
    const { seen, reports } = openedAgain(disk);
    expect(seen).toMatchObject(all);
    expect(reports).toEqual([]);
  });

  it('written batches take precedence over a shutdown marker that an older identity makes look current', () => {
    const disk = withSpare('close');
    const later = simJournal(disk, { incarnation: 2 });
    openNow(disk, later);
    for (const [i, length] of [10, 60_000].entries()) {
      later.append({ entries: [entries(4 + i, ['y'.repeat(length)])], commit: 0 });
      later.flush();
      disk.run();
      const twin = disk.copy();
      expect(openNow(twin, simJournal(twin, { incarnation: 2 }))).toMatchObject({ runs: [{ from: 1, to: 4 + i }] });
    }
  });

  it('a segment that is no longer needed may be damaged anywhere', () => {
    const disk = new SimDisk({ random: seeded(1), deferred: true });
    const journal = simJournal(disk);
    openNow(disk, journal);
    let old: Uint8Array = new Uint8Array(0);
    for (let index = 1; disk.content(segment(3)).length === 0 || disk.content(segment(1)).length > 0; index++) {
      if (disk.content(segment(2)).length > 0 && disk.content(segment(1)).length > 0) old = disk.content(segment(1)).slice();
      journal.append({ entries: [entries(index, ['x'.repeat(9_000)])], commit: index, compactBelow: index });
      journal.flush();
      disk.run();
    }
    disk.crash('kill');
    const seen = read(disk.copy());
    expect(seen).toMatchObject({ texts: expect.anything() as unknown });
    for (const at of [0, 64, 5_000, 20_000]) {
      const twin = disk.copy();
      const bytes = old.slice();
      bytes[at] = (bytes[at] ?? 0) ^ 1;
      // As if the process before had ended before it removed the file.
      twin.replace(segment(1), bytes);
      expect(read(twin), `offset ${at}`).toEqual(seen);
    }
  });
});
