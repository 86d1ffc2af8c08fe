// Copies the build into the cache with each library bundled, unless that copy is current, and prints its path.
// tests/support/bundled-copy.ts says what for.
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { copyLink } from '../copy-link.mjs';
import { cacheFolder, root, workspaceFolders } from '../repository.mjs';
import { withLock } from '../with-lock.mjs';
import { bundleLibraries } from './bundle-libraries.mjs';

const libraries = [...workspaceFolders().filter((folder) => folder.startsWith('packages/')), 'apps/kv', 'apps/lock'];
const copiedFile = /\.(?:[cm]?js|json|html|css|svg)$/u;
/** No process loads these folders, and other tests may be writing to them. */
const skippedFolder = /^\.|^(?:src|coverage|build)$|\.quorate$/u;

function entriesIn(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return skippedFolder.test(entry.name) ? [] : entriesIn(path);
    if (entry.isSymbolicLink()) return { path, target: readlinkSync(join(root, path)) };
    return copiedFile.test(entry.name) ? { path } : [];
  });
}

const entries = ['packages', 'apps', 'tests/integration'].flatMap(entriesIn);
const hash = createHash('sha256').update([root, ...libraries].join());
hash.update(readFileSync(new URL('bundle-libraries.mjs', import.meta.url)));
for (const { path, target } of entries) hash.update(path).update(target ?? readFileSync(join(root, path)));

// Each build has its own copy, because another test run may still be using an earlier one.
const copies = join(cacheFolder, 'bundled');
const copy = join(copies, hash.digest('hex').slice(0, 12));
const keptMs = 12 * 3_600_000;
await withLock(`${copies}.lock`, async () => {
  if (!existsSync(join(copy, 'complete'))) await createCopy();
  utimesSync(copy, new Date(), new Date());
  for (const other of readdirSync(copies).map((name) => join(copies, name)))
    if (Date.now() - statSync(other).mtimeMs > keptMs) rmSync(other, { recursive: true });
});
process.stdout.write(copy);

async function createCopy() {
  rmSync(copy, { recursive: true, force: true });
  for (const { path, target } of entries) {
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    if (target === undefined) copyFileSync(join(root, path), join(copy, path));
    else copyLink(root, copy, path);
  }
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  await bundleLibraries(libraries.map((folder) => join(copy, folder)));
  writeFileSync(join(copy, 'complete'), '');
}
