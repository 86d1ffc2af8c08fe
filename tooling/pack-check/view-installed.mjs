// Fails unless the package "quorate" that is installed in the current folder serves the playground.
import { spawn } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';

const program = 'node_modules/quorate/dist/sim/bin/quorate-sim.mjs';
const child = spawn(process.execPath, [program, 'view'], { stdio: ['ignore', 'pipe', 'inherit'] });
try {
  const { value: url } = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next();
  if (url === undefined) throw new Error('quorate-sim view printed no URL');
  const { status } = await fetch(`${url}worker.js`, { method: 'HEAD' });
  if (status !== 200) throw new Error(`the page's worker has status ${status}`);
} finally {
  child.kill();
}
