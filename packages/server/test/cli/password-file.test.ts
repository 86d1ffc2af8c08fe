import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readSourceAccess } from '../../src/offline/migration-parts.ts';

async function passwordIn(content: string | Uint8Array): Promise<string | undefined> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-password-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'password');
  writeFileSync(path, content);
  return (await readSourceAccess(new Map(Object.entries({ user: 'root', 'password-file': path })))).login?.password;
}

test.each(['# é ', '# é \n\n \n', '\uFEFF# é \r\n\r\n', '\n# é \r'])(
  'the password is the line of text in %j',
  async (content) => {
    expect(await passwordIn(content)).toBe('# é ');
  },
);

test.each([
  ['', 'is empty'],
  [' \n\n', 'is empty'],
  ['one\ntwo\n', 'has 2 lines'],
  [Buffer.from('\uFEFFone', 'utf16le'), 'is not UTF-8 text'],
])('the password file %j is refused because it %s', async (content, cause) => {
  await expect(passwordIn(content)).rejects.toThrow(new RegExp(`^E_FLAG_VALUE: --password-file .* ${cause}`, 'u'));
});
