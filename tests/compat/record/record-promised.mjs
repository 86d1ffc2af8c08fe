import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { root } from '../../../tooling/setup/repository.mjs';
import { offers } from '../harness/offers.mjs';

/** Words of the manual that are also the name of an export, but do not mean it. Read the new names of each release for more. */
const homonyms = {
  bench: 'FaultKind Group Machine',
  'codec-protobuf/etcd': 'Member',
  'codec-protobuf/lock': 'Proclaim',
  groups: 'Group',
  interface: 'Host RuntimeMessage at invariant',
  linearizability: 'Recorder',
  member: 'Member MemberOptions',
  'replicated-log': 'isDiskStalled send',
  server: 'Group Member ServiceDefinition loadTransport peerProgress statusPageFiles',
  'server/service': 'Parts',
  shards: 'Range',
  simulator: 'FaultKind Workload',
};
/** An example with one of these needs a file, a server, a default port or much time. */
const cannotRun = /declare |storage\.example|runService\(\w+\(\)\)|result\.json|quorate-bench\.mjs|compareSimulated/u;

const read = (file) => readFileSync(join(root, file), 'utf8');
const find = (patterns) => globSync(patterns, { cwd: root, exclude: (path) => path.includes('node_modules') }).toSorted();

/** Writes what the user docs show, and programs may therefore rely on: names.txt, offers.txt and examples.md. */
export async function recordPromised(folder) {
  // The page on upgrading speaks of earlier releases, and so does the paragraph on aliases of metrics.
  const pages = find(['README.md', 'docs/**/*.md', '{packages,apps}/*/*.md']).filter(
    (page) => !/internals|upgrading|CHANGELOG/u.test(page),
  );
  const docs = pages
    .map(read)
    .join('\n')
    .replace(/^These aliases are gauges.*?\n\n/msu, '');
  const names = await shownNames(docs);
  const write = (file, lines) => writeFileSync(join(folder, file), `${lines.join('\n')}\n`);
  mkdirSync(folder);
  write('names.txt', names);
  write('offers.txt', await shownOffers(docs, names));
  write('examples.md', pages.flatMap(wholePrograms));
}

/** Returns a line `ENTRY value|type NAME` for each export that the docs name, or that they or the examples import. */
async function shownNames(docs) {
  const examples = find('apps/examples/**/*.{mjs,mts,ts}').filter((file) => !/\/(?:test|bench|demo)\/|vitest/u.test(file));
  const imported = importsIn(docs + examples.map(read).join('\n'));
  const codeSpans = docs.replaceAll(/^ *```.*?^ *```/gmsu, '').match(/`[^`]+`/gu) ?? [];
  const mentioned = new Set(codeSpans.join(' ').match(/(?<![\w./-])[A-Za-z_]\w*/gu));
  const inProject = createRequire(resolve('program.mjs'));
  const shown = [];
  for (const section of find('{packages,apps}/*/api.txt').flatMap((file) => read(file).split(/^# /mu).slice(1))) {
    const [entry, ...lines] = section.split('\n').filter((line) => line !== '');
    const values = await import(inProject.resolve(entry));
    const otherWords = homonyms[entry.slice('@quorate/'.length)]?.split(' ') ?? [];
    for (const name of new Set(lines.map((line) => line.split(' ').at(-1))))
      if (imported.has(`${entry} ${name}`) || (mentioned.has(name) && !otherWords.includes(name)))
        shown.push(`${entry} ${name in values ? 'value' : 'type'} ${name}`);
  }
  return shown.toSorted((a, b) => (a < b ? -1 : 1));
}

/** Returns `ENTRY NAME` for each name that a text imports from our packages. */
function importsIn(text) {
  const found = new Set();
  for (const [, list, entry] of text.matchAll(/import (?:type )?\{([^}]*)\} from '(@quorate\/[^']*)'/gu))
    for (const item of list.split(',')) found.add(`${entry} ${/^\s*(?:type )?(\w*)/u.exec(item)[1]}`);
  return found;
}

async function shownOffers(docs, names) {
  const words = new Set(docs.match(/--[a-z][\w-]*|\w+/gu));
  const subpaths = new Set(names.map((line) => line.slice(1, line.indexOf(' ')).replace(/^quorate\/server$/u, 'quorate')));
  return (await offers()).filter((line) => {
    const [first, second, third] = line.split(' ');
    if (first === 'import') return subpaths.has(second);
    if (first === 'bin') return docs.includes(second);
    if (first === 'error') return words.has(second);
    if (second.startsWith('$')) return words.has(`--${second.slice('$QUORATE_'.length).toLowerCase().replaceAll('_', '-')}`);
    // The docs refer to the lock service's /openapi.json for its routes, and the harness asks only for documented ones of the others.
    if (second === 'route') return true;
    if (second !== 'metric') return words.has(/--[\w-]*/u.exec(line)[0]);
    const [metric] = third.split('{');
    return words.has(metric) || words.has(metric.replace(/_(?:bucket|count|sum)$/u, ''));
  });
}

/** Returns a section for each whole program in TypeScript. The other blocks of a page are excerpts, or quote a file. */
function wholePrograms(page) {
  const blocks = read(page).match(/(?<!(?:\.mjs|\.ts|\.md) -->\n\n)^```ts\nimport .*?^```\n/gmsu) ?? [];
  return blocks
    .filter((code) => !/from '(?!@quorate\/|node:)/u.test(code))
    .map((code) => {
      const use = /^(?:packages|apps)\/.*README/u.test(page) && !cannotRun.test(code) ? 'run' : 'compiled';
      // They are compiled as .mts, where a generic arrow function needs this comma.
      return `## ${page}, ${use}\n\n${code.replaceAll(/= <([A-Z]\w*)>\(/gu, '= <$1,>(')}`;
    });
}
