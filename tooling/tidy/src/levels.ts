import { builtinModules } from 'node:module';
import { bindingFiles, kindOf, kinds } from './areas.ts';
import { type WorkspacePackage, workspacePackages } from './manifest.ts';
import { type Finding, isSource, lineAt, packageFolder, type SourceFile } from './source-file.ts';
import { importsOf } from './syntax.ts';

/** Checks that packages depend only on packages of lower levels, at run time and in their tests. */
export function levelRule(files: readonly SourceFile[]): readonly Finding[] {
  const packages = workspacePackages(files);
  const kindByName = new Map(packages.map(({ folder, manifest }) => [manifest.name, kindOf(folder)]));
  const findings: Finding[] = [];
  for (const { folder, file, manifest } of packages) {
    const report = (message: string): void => void findings.push({ path: file.path, line: 1, message });
    const kind = kindOf(folder);
    const rule = kinds[kind ?? ''];
    if (kind === undefined || rule === undefined) {
      report('no level is decided for this folder: add it to tooling/tidy/src/areas.ts');
      continue;
    }
    const refuse = (name: string, allowed: readonly string[], field: string): void => {
      const other = kindByName.get(name);
      if (other === undefined || allowed.includes(other)) return;
      report(
        `${field}: ${manifest.name} (${kind}) may not use ${name} (${other}): move the code down a level, or the test to tests/integration`,
      );
    };
    for (const name of Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies }))
      refuse(name, rule.runtime, 'dependencies');
    for (const name of Object.keys(manifest.devDependencies ?? {}))
      refuse(name, [...rule.runtime, ...rule.development], 'devDependencies');
  }
  return findings;
}

/** Checks that published code imports only packages under `dependencies`: development dependencies are not installed for users. */
export function publishedImports(files: readonly SourceFile[]): readonly Finding[] {
  const packages = new Map(workspacePackages(files).map((one) => [one.folder, one]));
  const findings: Finding[] = [];
  for (const file of files.filter(isSource)) {
    const own = packages.get(packageFolder(file.path) ?? '');
    if (own === undefined) continue;
    for (const { from, node } of importsOf(file)) {
      const message = importProblem(own, from);
      if (message !== undefined) findings.push({ path: file.path, line: lineAt(file.text, node.start), message });
    }
  }
  return findings;
}

/** Checks that each third-party dependency of published code belongs to only one package, which offers its functions to the others. */
export function oneOwner(files: readonly SourceFile[]): readonly Finding[] {
  const owners = new Map<string, WorkspacePackage[]>();
  for (const one of workspacePackages(files)) {
    if (one.manifest.private === true) continue;
    for (const name of Object.keys({ ...one.manifest.dependencies, ...one.manifest.optionalDependencies })) {
      if (!name.startsWith('@quorate/')) owners.set(name, [...(owners.get(name) ?? []), one]);
    }
  }
  const shared = [...owners].filter(([, list]) => list.length > 1);
  return shared.flatMap(([name, list]) =>
    list.map(({ file }) => ({
      path: file.path,
      line: 1,
      message: `"${name}" is a dependency of ${list.length} packages: one package owns it and offers what the others need`,
    })),
  );
}

/** Reports binding files that no longer exist: a new file of the same name would be exempt from the rules for pure code. */
export function bindingFilesExist(files: readonly SourceFile[]): readonly Finding[] {
  const exists = (place: string): boolean =>
    files.some(({ path }) => path === place || (place.endsWith('/') && path.startsWith(place)));
  const folders = new Set(files.map(({ path }) => packageFolder(path)));
  const gone = Object.keys(bindingFiles).filter((place) => !exists(place) && folders.has(packageFolder(place)));
  return gone.map((path) => ({
    path,
    line: 1,
    message: 'listed as a binding file in tooling/tidy/src/areas.ts, but missing: correct the list',
  }));
}

function importProblem({ folder, manifest }: WorkspacePackage, from: string): string | undefined {
  // The folder cjs is published as it is, for code that must run before a CommonJS dependency.
  if (/^(?:\.\.\/)+cjs\/[\w-]+\.cjs$/u.test(from)) return undefined;
  if (from.startsWith('.'))
    return from.endsWith('.ts') || from.endsWith('.js') ? undefined : `"${from}": relative imports end in .ts`;
  if (from.startsWith('node:')) return undefined;
  if (builtinModules.includes(from)) return `"${from}": write "node:${from}"`;
  const name = from
    .split('/')
    .slice(0, from.startsWith('@') ? 2 : 1)
    .join('/');
  if (name === manifest.name) return `"${from}": import the file itself, not the package's own entry point`;
  if (name in { ...manifest.dependencies, ...manifest.optionalDependencies }) return undefined;
  const listedForTests = name in (manifest.devDependencies ?? {});
  // For a private package the two lists are equivalent, because it is never installed from a registry.
  if (listedForTests && manifest.private === true) return undefined;
  const where = listedForTests ? 'only under devDependencies' : 'not in its package.json';
  return `"${from}" is imported by ${folder}/src, but is ${where}: list it under dependencies, or do without it`;
}
