import { spawn } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';

/** The built `quorate-sim`. */
export const simProgram = fileURLToPath(new URL('../../apps/sim/bin/quorate-sim.mjs', import.meta.url));

/**
 * Starts `quorate-sim view` and waits for its URL. `stop` sends Ctrl-C, and resolves with the exit code and the standard error.
 *
 * @param {readonly string[]} words
 */
export async function startView(words = []) {
  const child = spawn(process.execPath, [simProgram, 'view', ...words], { stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = Promise.all([once(child, 'close'), text(child.stderr)]).then(([[code], errors]) => ({ code, errors }));
  const { value: url } = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next();
  if (url === undefined) throw new Error(`quorate-sim view printed no URL:\n${(await ended).errors}`);
  const stop = () => {
    child.kill('SIGINT');
    return ended;
  };
  return { url, stop };
}
