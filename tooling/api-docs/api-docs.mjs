// Generates the API reference into .cache/api-docs. "npm run docs" installs the dependencies and then runs this file.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { Application, Comment, CommentTag, Converter, ReflectionKind } from 'typedoc';
import { cacheFolder, readJson, root, workspaceFolders } from '../setup/repository.mjs';

/** The groups of entry points, in the order of the navigation. An entry point belongs to the first group that matches. */
const moduleGroups = {
  Embedding: /^@quorate\/server$/u,
  Protocols: /\/(?:raft|multi-paxos|zab)$/u,
  Transports: /\/transport-/u,
  Storages: /\/storage-/u,
  Services: /^@quorate\/(?:kv|lock|server\/service)(?:\/|$)/u,
  Testing: /\/(?:conformance|linearizability|simulator|testing|sim|bench)(?:\/|$)/u,
  'Building blocks': /./u,
};

const frontPage = fileURLToPath(new URL('front-page.md', import.meta.url));
/** The names that the front page links to are also listed first in their modules. */
const firstNames = new Set(readFileSync(frontPage, 'utf8').match(/(?<="!)\w+/gu));

/** The public entry points, as a map from the source file to the name under which it is imported. */
function entryPoints() {
  const entries = workspaceFolders().flatMap((folder) => {
    const manifest = readJson(`${folder}/package.json`);
    return Object.entries(manifest.private === true ? {} : manifest.exports)
      .filter(([subpath, target]) => typeof target === 'object' && subpath !== './internal')
      .map(([subpath, target]) => [join(root, folder, target['@quorate/source']), manifest.name + subpath.slice(1)]);
  });
  // TypeDoc documents a name at the first entry point that exports it. In reverse order, subpaths come before their package's root.
  return new Map(entries.toSorted(([, a], [, b]) => b.localeCompare(a)));
}

function writeTsconfig(files) {
  const path = join(cacheFolder, 'api-docs.tsconfig.json');
  // TypeDoc runs on TypeScript 6, which has the features of ES2026 only under this name. It also rejects the other name in a
  // file that is extended, so the settings are copied.
  const base = readJson('tsconfig.base.json').compilerOptions;
  const compilerOptions = { ...base, lib: ['esnext'], types: ['node'], composite: false, noEmit: true, rootDir: root };
  mkdirSync(cacheFolder, { recursive: true });
  writeFileSync(path, JSON.stringify({ compilerOptions, files }));
  return path;
}

function setGroup(reflection, group) {
  reflection.comment ??= new Comment();
  reflection.comment.blockTags.push(new CommentTag('@group', [{ kind: 'text', text: group }]));
}

const entries = entryPoints();
const app = await Application.bootstrap({
  name: 'Quorate',
  entryPoints: [...entries.keys()].map((path) => path.replaceAll('\\', '/')),
  tsconfig: writeTsconfig([...entries.keys()]),
  readme: frontPage,
  groupOrder: [...Object.keys(moduleGroups), 'Start here', 'Functions', 'Classes', 'Interfaces', '*', 'References'],
  navigation: { includeGroups: true, includeFolders: false },
  disableSources: true,
  excludeExternals: true,
  excludeInternal: true,
  // The build checks the types, with a newer compiler than TypeDoc supports.
  skipErrorChecking: true,
  validation: { notExported: false },
  logLevel: 'Warn',
});

app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
  if (!reflection.kindOf(ReflectionKind.Module)) return;
  const [file] = context.getSymbolFromReflection(reflection).declarations;
  reflection.name = entries.get(join(file.fileName));
});
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
  for (const module of project.children) {
    const [group] = Object.entries(moduleGroups).find(([, pattern]) => pattern.test(module.name));
    setGroup(module, group);
    for (const child of module.children ?? []) if (firstNames.has(child.name)) setGroup(child, 'Start here');
  }
});

const project = await app.convert();
if (project !== undefined) {
  app.validate(project);
  await app.generateDocs(project, join(cacheFolder, 'api-docs'));
}
if (app.logger.hasErrors()) process.exit(1);
process.stdout.write('The API reference: .cache/api-docs/index.html\n');
