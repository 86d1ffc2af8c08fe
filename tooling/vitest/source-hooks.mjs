// Hooks with which Node itself loads the TypeScript sources; native-sources.ts registers them.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';
import { isHeld } from '../setup/held-files.mjs';

const { version } = createRequire(import.meta.url)('rolldown/package.json');
// A cache of compiled sources, shared by all workers. Entries are keyed by a hash of their content, so none is ever stale.
const cache = fileURLToPath(new URL(`../../.cache/stripped-by-rolldown-${version}/`, import.meta.url));
// The one source file that `npm run mutate` replaces for this run, in memory: its path and its text.
const mutant = JSON.parse(process.env.QUORATE_MUTANT ?? '{}');
// A sample replaces more text than a variable can hold.
const plan = process.env.TEST_MUTATION_PLAN;
const replaced = plan === undefined ? {} : JSON.parse(readFileSync(plan, 'utf8')).sources;

export function resolve(specifier, context, next) {
  if (!specifier.startsWith('@quorate/')) return next(specifier, context);
  return next(specifier, { ...context, conditions: ['@quorate/source', ...context.conditions] });
}

export function load(url, context, next) {
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return next(url, context);
  const path = fileURLToPath(url);
  const text = path === mutant.path ? mutant.text : (replaced[path] ?? readFileSync(path, 'utf8'));
  const kept = cache + createHash('sha256').update(path).update(text).digest('hex');
  const isKept = existsSync(kept);
  const source = isKept ? readFileSync(kept, 'utf8') : stripTypes(text, path);
  if (!isKept) keep(kept, source);
  return { format: 'module', source, shortCircuit: true };
}

function stripTypes(text, path) {
  const { code, map, errors } = transformSync(path, text, { sourcemap: true });
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
  const lines = JSON.stringify({ ...map, sourcesContent: undefined });
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(lines).toString('base64')}\n`;
}

// Other workers read the cache at the same time, and must not see half a file.
function keep(path, code) {
  mkdirSync(cache, { recursive: true });
  const own = `${path}.${process.pid}`;
  writeFileSync(own, code);
  try {
    renameSync(own, path);
  } catch (error) {
    // Windows refuses while another worker reads the same entry, or a virus scanner reads ours. No run depends on the entry.
    if (!isHeld(error)) throw error;
  }
}
