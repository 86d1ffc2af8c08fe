import { failure, isFailure } from '@quorate/interface';
import type { Crc32, Disk, Failure, IncarnationHistory } from '@quorate/interface';
import { parseChecked } from '../format/checked-json.ts';
import { decodeIncarnations } from '../identity/incarnations-file.ts';
import { decodeGenesis } from '../identity/member-record.ts';
import { readFile, replaceFile } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import type { ScrubTarget } from './scrub.ts';

type Name = 'identity' | 'lives' | 'genesis.json';

const kinds: Record<Name, { code: string; decode: (bytes: Uint8Array, crc32: Crc32) => unknown }> = {
  identity: { code: 'E_IDENTITY_DAMAGED', decode: parseChecked },
  lives: { code: 'E_LIVES_DAMAGED', decode: parseChecked },
  'genesis.json': { code: 'E_IDENTITY_DAMAGED', decode: decodeGenesis },
};

/** Keeps the content of the small files of a data directory in memory, so that the scrub can write a damaged one again. */
export class SmallFiles {
  readonly #location: { readonly disk: Disk; readonly directory: string };
  /** Each write makes a new object, by which a target tells that its file was replaced. */
  readonly #contents = new Map<Name, { readonly bytes: Uint8Array }>();

  constructor(location: { readonly disk: Disk; readonly directory: string }) {
    this.#location = location;
  }

  /** Notes what a file holds. */
  remember(name: Name, bytes: Uint8Array): void {
    this.#contents.set(name, { bytes });
  }

  /** Called when the files were set aside, so that none of them comes back. */
  forget(): void {
    this.#contents.clear();
  }

  /** Implements `Storage.readLives`. */
  readLives(done: (lives: readonly IncarnationHistory[] | undefined | Failure) => void): void {
    const { directory, disk } = this.#location;
    const path = `${directory}/lives`;
    disk.list(directory, (names) => {
      if (isFailure(names)) done(names);
      else if (!names.includes('lives')) done(undefined);
      else
        readFile(disk, path, (bytes) => {
          if (isFailure(bytes)) return done(bytes);
          const lives = decodeIncarnations(path, bytes, disk.crc32);
          if (!isFailure(lives)) this.remember('lives', bytes);
          done(lives);
        });
    });
  }

  /** Replaces a file atomically. */
  write(name: Name, bytes: Uint8Array, done: Done): void {
    const { disk, directory } = this.#location;
    replaceFile(disk, { directory, name }, bytes, (failed) => {
      if (failed === undefined) this.remember(name, bytes);
      done(failed);
    });
  }

  /** `enqueue` must run a write after all earlier ones. */
  targets(enqueue: (write: (done: Done) => void) => void): ScrubTarget[] {
    return [...this.#contents].map(([name, content]) => {
      const path = `${this.#location.directory}/${name}`;
      const { code, decode } = kinds[name];
      const isNeeded = (): boolean => this.#contents.get(name) === content;
      let isQueued = false;
      const check: ScrubTarget['check'] = (disk, done) =>
        readFile(disk, path, (bytes) => {
          if (isFailure(bytes)) done(bytes);
          else if (decode(bytes, disk.crc32) !== undefined) done();
          else done(failure(code, `the file ${path} does not match its checksum. Check the disk.`, 65));
        });
      const repair = (): void => {
        if (isQueued) return;
        isQueued = true;
        enqueue((done) => {
          isQueued = false;
          if (isNeeded()) this.write(name, content.bytes, done);
          else done();
        });
      };
      return { path, isRewritable: true, isNeeded, check, repair };
    });
  }
}
