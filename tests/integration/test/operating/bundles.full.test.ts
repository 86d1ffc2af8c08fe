import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

/** Returns the stack trace of the place where a command prints its version. */
function stackOf(command: string, ...options: string[]): string {
  const program = fileURLToPath(new URL(`../../../../apps/${command}/bin/quorate-${command}.mjs`, import.meta.url));
  const trace = '--import=data:text/javascript,process.stdout.write = () => console.trace()';
  return spawnSync(process.execPath, [trace, ...options, program, '--version'], { encoding: 'utf8' }).stderr;
}

test.each(['kv', 'lock', 'health', 'table', 'sim', 'bench'])(
  'quorate-%s runs its bundle, whose functions keep their names',
  (command) => {
    expect(stackOf(command)).toMatch(/at \w{8,} \(.+\/dist\/bundle\//u);
  },
);

test('source maps lead from a bundle to the sources of a library', () => {
  expect(stackOf('table', '--enable-source-maps')).toMatch(/packages.server.src.+\.ts:\d+/u);
});
