import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyLink } from '../copy-link.mjs';

test('a copied link leads into the copy even if its target was absolute, unless that is outside the tree', () => {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'quorate-links-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (path: string): string => join(folder, path);
  for (const path of ['tree/raft', 'deep/copy/raft', 'tree-store']) mkdirSync(at(path), { recursive: true });
  const copied = ['raft', at('tree/raft'), at('tree-store')].map((target, i) => {
    symlinkSync(target, at(`tree/link${i}`), 'junction');
    copyLink(at('tree'), at('deep/copy'), `link${i}`);
    return realpathSync(at(`deep/copy/link${i}`));
  });
  expect(copied).toEqual(['deep/copy/raft', 'deep/copy/raft', 'tree-store'].map(at));
});
