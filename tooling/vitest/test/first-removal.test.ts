import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';

test("a removal does not take over a test's replacements of node:fs", async () => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'quorate-removal-'));
  fs.writeFileSync(join(folder, 'file'), '');
  const unlink = vi.spyOn(fs, 'unlink');
  onTestFinished(() => unlink.mockRestore());
  await fs.promises.rm(folder, { recursive: true });
  expect(fs.existsSync(folder)).toBe(false);
  expect(unlink).not.toHaveBeenCalled();
});
