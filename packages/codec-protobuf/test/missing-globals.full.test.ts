import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test.each(['reader', 'writer'])('without TextDecoder, the %s gives advice before protobufjs fails', (part) => {
  const url = new URL(`../dist/protobuf-${part}.js`, import.meta.url);
  const program = `delete globalThis.TextDecoder; import(${JSON.stringify(url)}).catch((error) => console.log(error.message));`;
  expect(spawnSync(process.execPath, ['--eval', program], { encoding: 'utf8' }).stdout).toContain('@jest-environment node');
});
