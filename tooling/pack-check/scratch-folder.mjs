import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { removeWhenFree } from '../setup/held-files.mjs';

/** Makes an empty folder outside the checkout, which is removed when this process exits. The path is real, because Node resolves links. */
export function scratchFolder() {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'quorate-release-'));
  process.on('exit', () => removeWhenFree(folder));
  return folder;
}
