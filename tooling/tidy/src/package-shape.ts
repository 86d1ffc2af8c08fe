import { publicPackages, type WorkspacePackage, workspacePackages } from './manifest.ts';
import type { Finding, SourceFile } from './source-file.ts';
import { kindOf } from './areas.ts';

const sourceScripts: Readonly<Record<string, RegExp>> = {
  build: /^tsc -b(?: && vite build| && node \.\.\/\.\.\/tooling\/setup\/bundle\.mjs \.)?$/,
  prepack: /^node \.\.\/\.\.\/tooling\/pack-check\/prepack\.mjs$/,
  test: /^vitest run$/,
  typecheck: /^tsc -b(?: web)?$/,
  lint: /^oxlint && oxlint --type-aware src$/,
};
const publishConfig = JSON.stringify({ access: 'public', directory: '.cache/package', linkDirectory: false });

const releasedAlone: ReadonlySet<string | undefined> = new Set([
  'interface',
  'quorum',
  'replicated-log',
  'links',
  'core',
  'adapter',
]);

/** Checks that the manifests of all public packages have the same form. */
export function packageShape(files: readonly SourceFile[]): readonly Finding[] {
  const paths = new Set(files.map(({ path }) => path));
  const hasLicence = (folder: string): boolean => paths.has('LICENSE') || paths.has(`${folder}/LICENSE`);
  return publicPackages(files).flatMap((one) => {
    const wrong = [...identity(one), ...exportShape(one), ...published(one, files), ...scripts(one)];
    if (!hasLicence(one.folder)) wrong.push('no licence file: add LICENSE to the root');
    return wrong.map((message) => ({ path: one.file.path, line: 1, message }));
  });
}

/**
 * Checks that private packages have the version 0.0.0, and that dependencies are given as `workspace:^` or
 * `catalog:`. A public package pins those whose `internal` entry point it imports, because any release may change that entry point.
 * No package pins a part, or a library of parts.
 */
export function packageVersions(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const { folder, file, manifest } of workspacePackages(files)) {
    const sources = manifest.private === true ? [] : files.filter(({ path }) => path.startsWith(`${folder}/src/`));
    const rangeOf = (name: string): string =>
      sources.some(({ text }) => text.includes(`'${name}/internal'`)) ? 'workspace:*' : 'workspace:^';
    const report = (message: string): void => void findings.push({ path: file.path, line: 1, message });
    if (manifest.private === true && manifest.version !== '0.0.0')
      report(`version ${manifest.version}: write 0.0.0; a private package is never released`);
    if (manifest.peerDependencies !== undefined)
      report('peerDependencies: use dependencies; below 1.0 a peer turns every minor into a major');
    for (const [name, range] of Object.entries({ ...manifest.dependencies, ...manifest.devDependencies })) {
      const wanted = name.startsWith('@quorate/') ? rangeOf(name) : 'catalog:';
      if (wanted === 'workspace:*' && releasedAlone.has(kindOf(`packages/${name.slice('@quorate/'.length)}`)))
        report(`"${name}/internal": use public names, so that a patch of that package can be released alone`);
      else if (range !== wanted) report(`"${name}": "${range}": write "${wanted}"`);
    }
  }
  return findings;
}

function identity({ folder, manifest }: WorkspacePackage): string[] {
  const name = `@quorate/${folder.split('/')[1]}`;
  const wrong: string[] = [];
  if (manifest.name !== name) wrong.push(`name "${manifest.name}": write "${name}", the folder's`);
  if ((manifest.description ?? '') === '') wrong.push('no description: say in one line what it is');
  if ((manifest.keywords ?? []).length === 0) wrong.push('no keywords: name what people search for');
  if (manifest.license !== 'Apache-2.0') wrong.push('license: write "Apache-2.0"');
  if (manifest.type !== 'module') wrong.push('type: write "module"');
  if (manifest.sideEffects !== false) wrong.push('sideEffects: write false; no file may do anything by being imported');
  if (manifest.engines?.['node'] !== '>=26') wrong.push('engines: write { "node": ">=26" }');
  if (manifest.repository?.directory !== folder) wrong.push(`repository.directory: write "${folder}"`);
  return wrong;
}

function exportShape({ manifest }: WorkspacePackage): string[] {
  const wrong: string[] = [];
  const exports = manifest.exports ?? {};
  const last = Object.keys(exports).at(-1);
  if (last !== './package.json' || exports[last] !== './package.json')
    wrong.push('exports: end with "./package.json": "./package.json"');
  if (!('.' in exports) || Object.keys(exports)[0] !== '.') wrong.push('exports: start with "."');
  for (const [subpath, target] of Object.entries(exports)) {
    if (subpath === './package.json') continue;
    if (subpath.includes('*')) wrong.push(`exports "${subpath}": no wildcards; name what is public`);
    if (!hasEntryShape(target))
      wrong.push(
        `exports "${subpath}": write exactly "@quorate/source" (./src/X.ts), "types" (./dist/X.d.ts), "default" (./dist/X.js), of one X`,
      );
  }
  for (const field of ['main', 'module', 'types', 'typesVersions', 'browser']) {
    // As an object, `browser` names no entry point, but replaces single files.
    const replacesFiles = field === 'browser' && field in manifest && typeof manifest.browser === 'object';
    if (field in manifest && !replacesFiles) wrong.push(`${field}: remove it; "exports" says it all`);
  }
  return wrong;
}

function hasEntryShape(target: unknown): boolean {
  if (typeof target !== 'object' || target === null) return false;
  const conditions = target as Record<string, unknown>;
  if (Object.keys(conditions).join() !== '@quorate/source,types,default') return false;
  const stem = /^\.\/src\/(.+)\.ts$/.exec(String(conditions['@quorate/source']))?.[1];
  return stem !== undefined && conditions['types'] === `./dist/${stem}.d.ts` && conditions['default'] === `./dist/${stem}.js`;
}

/** Every manifest lists `dist` and `src`, and the other published folders where they exist. Of `src`, only the compiler's output is packed. */
function published({ folder, manifest }: WorkspacePackage, files: readonly SourceFile[]): string[] {
  const wrong: string[] = [];
  const has = (name: string): boolean => files.some(({ path }) => path.startsWith(`${folder}/${name}/`));
  const expected = ['dist', 'src', ...['bin', 'cjs', 'native', 'page', 'proto'].filter(has)];
  if ((manifest.files ?? []).toSorted().join() !== expected.toSorted().join())
    wrong.push(`files: write ${JSON.stringify(expected)}`);
  for (const { path } of files)
    if (path.startsWith(`${folder}/src/`) && !path.endsWith('.ts'))
      wrong.push(`${path} would be missing in the published package: move it to bin, native, page or proto`);
  if (JSON.stringify(manifest.publishConfig) !== publishConfig) {
    wrong.push(`publishConfig: write ${publishConfig}; release:publish chooses registry and provenance`);
  }
  const name = manifest.name.replace('@quorate/', 'quorate-');
  const bin = JSON.stringify(manifest.bin ?? {});
  if (has('bin') && bin !== JSON.stringify({ [name]: `./bin/${name}.mjs` }))
    wrong.push(`bin: write { "${name}": "./bin/${name}.mjs" }`);
  return wrong;
}

function scripts({ manifest }: WorkspacePackage): string[] {
  const wrong: string[] = [];
  for (const [name, form] of Object.entries(sourceScripts)) {
    const script = manifest.scripts?.[name] ?? '';
    if (!form.test(script)) wrong.push(`scripts.${name} "${script}": write what the other packages have`);
  }
  return wrong;
}
