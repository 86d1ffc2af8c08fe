// Samples processes with Linux's perf. Unlike `--cpu-prof`, perf sees all threads and the kernel, and does not count waiting as work.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { devNull } from 'node:os';
import { createInterface } from 'node:readline';

/** With these flags, Node tells perf the names of JavaScript functions. */
export const profileFlags = [
  '--perf-basic-prof',
  '--interpreted-frames-native-stack',
  '--no-logfile-per-isolate',
  `--logfile=${devNull}`,
];

export const canProfile = () => spawnSync('perf', ['version']).status === 0;

/** Records the processes into `file` during `work`, and prints where their CPU time went. */
export async function profile(title, { pids, file }, work) {
  // The recording lasts as long as `cat`, which ends with its input. Its echo shows that the recording has begun.
  const words = ['record', '--quiet', '-g', '-e', 'cpu-clock', '-F', '3000', '-o', file, '-p', pids.join(), '--', 'cat'];
  const recorder = spawn('perf', words, { stdio: ['pipe', 'pipe', 'inherit'] });
  const recorded = succeeds(recorder);
  recorder.stdin.write('\n');
  await Promise.race([once(recorder.stdout, 'data'), recorded]);
  await Promise.all([work().finally(() => recorder.stdin.end()), recorded]);
  const reader = spawn('perf', ['script', '-i', file, '-F', 'ip,sym', '--no-inline'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [owners] = await Promise.all([ownersOf(reader.stdout), succeeds(reader)]);
  console.log(`${title}: % of ${owners.length} samples`);
  const percent = ({ length }) => ((100 * length) / owners.length).toFixed(1);
  for (const [name, samples] of largestFirst(owners, 'name')) {
    const files = largestFirst(samples, 'file').map(([source, inFile]) => `${source} ${percent(inFile)}`);
    console.log(`  ${name.padEnd(24)} ${percent(samples).padStart(11)}  ${files.slice(0, 5).join(', ')}`);
  }
}

async function succeeds(child) {
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`perf has ended with exit code ${code}`);
}

async function ownersOf(input) {
  const [owners, stack] = [[], []];
  for await (const line of createInterface({ input })) {
    if (line.trim() !== '') stack.push(line);
    else if (stack.length > 0) owners.push(ownerOf(stack.splice(0).join('\n')));
  }
  return owners;
}

/** A sample belongs to the nearest frame of a package, so a package includes its calls into Node and V8. */
function ownerOf(stack) {
  if (/^\s*ffff[\da-f]{12} /u.test(stack)) return { name: 'kernel' };
  if (/Scaveng|MarkCompact|Marking|Sweeper|CollectGarbage|Evacuat/u.test(stack)) return { name: 'garbage collection' };
  if (/::(?:compiler|maglev|baseline)::|CompilationJob/u.test(stack)) return { name: 'compiler' };
  return /\/(?:packages|apps)\/(?<name>[^/]+)\/dist\/(?:\S*\/)?(?<file>[^/]+)\.m?js/u.exec(stack)?.groups ?? { name: 'Node' };
}

function largestFirst(samples, field) {
  const keys = new Set(samples.flatMap((sample) => sample[field] ?? []));
  const groups = [...keys].map((key) => [key, samples.filter((sample) => sample[field] === key)]);
  return groups.toSorted((a, b) => b[1].length - a[1].length);
}
