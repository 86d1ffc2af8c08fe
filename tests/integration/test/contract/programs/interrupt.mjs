// Sends `signal` to the process after the `nth` call of the file system function `after`, such as `promises.writeFile`. That call
// completes only once the signal has been handled, so the moment does not depend on the machine's speed.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import process from 'node:process';

const { signal, after, nth = '1' } = Object.fromEntries(new URL(import.meta.url).searchParams);
let calls = 0;

function interrupt(resume) {
  if (++calls !== Number(nth)) return resume();
  // A listener for the signal itself would change what it does. Signals are handled in order, so a second one tells when to resume.
  const keepAlive = setInterval(() => undefined, 1000);
  process.once('SIGWINCH', () => {
    clearInterval(keepAlive);
    resume();
  });
  process.kill(process.pid, signal);
  return process.kill(process.pid, 'SIGWINCH');
}

const name = after.replace('promises.', '');
const owner = name === after ? fs : fs.promises;
const original = owner[name];
owner[name] = (...given) => {
  if (owner !== fs) return original(...given).finally(() => new Promise(interrupt));
  if (!name.endsWith('Sync')) return original(...given.slice(0, -1), (...results) => interrupt(() => given.at(-1)(...results)));
  // Only the storage reads at a position; Node's loader does not.
  if (typeof given[4] === 'number') interrupt(() => undefined);
  return original(...given);
};
syncBuiltinESMExports();
