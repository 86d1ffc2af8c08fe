import { posix } from 'node:path';
import { type Declaration, type DeclarationFile, parseDeclarations, type Reference } from './declarations.ts';
import { entriesOf, type WorkspacePackage } from './manifest.ts';

/** A declaration and its file. A name from outside the workspace has only the module that it comes from. */
interface Target {
  readonly path: string;
  readonly name: string;
  readonly declaration?: Declaration;
  readonly typeOnly?: boolean;
}

/** An export, given by the full name of its entry point and its own name. */
export interface ExportName {
  readonly title: string;
  readonly name: string;
}

/** The public signatures of a workspace, taken from its emitted declarations. */
export class Signatures {
  readonly #read: (path: string) => string;
  readonly #entryPaths = new Map<string, string>();
  readonly #files = new Map<string, DeclarationFile>();
  /** The package that declares and exports a name. Reports that only use the name leave its declaration to that package. */
  readonly #owners = new Map<Declaration | undefined, string>();

  /** `read` returns the text of a file, given its path from the root. */
  constructor(packages: readonly WorkspacePackage[], read: (path: string) => string) {
    this.#read = read;
    for (const { folder, manifest } of packages)
      for (const [subpath, target] of Object.entries(manifest.exports ?? {})) {
        const types = (target as { types?: string } | null)?.types;
        if (types !== undefined) this.#entryPaths.set(posix.join(manifest.name, subpath), posix.join(folder, types));
      }
    for (const one of packages)
      for (const { path, declaration } of this.#exportsOf(one))
        if (path.startsWith(`${one.folder}/`)) this.#owners.set(declaration, one.manifest.name);
  }

  /** The declarations that a package exports and all that they reach, sorted by name so that their files do not matter. */
  describe(one: WorkspacePackage): string {
    const exported = this.#exportsOf(one);
    const headings = new Set<string>();
    const reached = new Set<Declaration>();
    const visit = ({ path, name, declaration }: Target): void => {
      const owner = exported.some((target) => target.declaration === declaration) ? undefined : this.#owners.get(declaration);
      if (declaration === undefined || owner !== undefined) headings.add(`uses ${name} of ${owner ?? path}\n`);
      else if (!reached.has(declaration)) {
        reached.add(declaration);
        declaration.references.flatMap((reference) => this.#resolve(path, reference)).forEach(visit);
      }
    };
    for (const target of exported) {
      visit(target);
      const { name, alias, typeOnly, declaration } = target;
      if (alias !== name) headings.add(`exports ${name} as ${alias}\n`);
      if (typeOnly === true && /^(abstract|class|const|function) /m.test(declaration?.text ?? ''))
        headings.add(`exports only the type of ${alias}\n`);
    }
    const sorted = [...reached].toSorted((a, b) => (`${a.name} ${a.text}` < `${b.name} ${b.text}` ? -1 : 1));
    return [[...headings].toSorted().join(''), ...sorted.map(({ text }) => text)].join('\n').trimStart();
  }

  /** Those of the `candidates` that are not among the `roots`, and that no root's signature reaches through any number of types. */
  unreached<Export extends ExportName>(candidates: readonly Export[], roots: readonly Export[]): readonly Export[] {
    const targetsOf = ({ title, name }: ExportName): readonly Target[] => this.#resolve('', { names: [name], from: title });
    const reached = new Set<Declaration | undefined>();
    const follow = ({ path, declaration }: Target): void => {
      for (const target of declaration?.references.flatMap((reference) => this.#resolve(path, reference)) ?? []) {
        if (target.declaration === undefined || reached.has(target.declaration)) continue;
        reached.add(target.declaration);
        follow(target);
      }
    };
    // A root does not count as reached itself, so that a name that is shown in one entry point does not pass in all others.
    roots.flatMap(targetsOf).forEach(follow);
    return candidates.filter(
      (one) => !roots.includes(one) && !targetsOf(one).some(({ declaration }) => reached.has(declaration)),
    );
  }

  #exportsOf(one: WorkspacePackage): readonly (Target & { readonly alias: string })[] {
    return entriesOf(one).flatMap(({ title }) => {
      const path = this.#entryPaths.get(title);
      if (path === undefined) throw new Error(`${title} has no "types" in its package.json`);
      return [...this.#file(path).exported.keys()].flatMap((alias) =>
        this.#resolveExport(path, alias).map((target) => ({ ...target, alias })),
      );
    });
  }

  /** A global name has no target, and a whole module has one for each export. */
  #resolve(path: string, { names: [name, ...rest], from }: Reference): readonly Target[] {
    if (from !== undefined) {
      const source = from.startsWith('.')
        ? posix.join(path, '..', from.replace(/\.[jt]s$/, '.d.ts'))
        : this.#entryPaths.get(from);
      if (source === undefined) return [{ path: from, name: name ?? '*' }];
      const names = name === undefined ? [...this.#file(source).exported.keys()] : [name];
      return names.flatMap((one) => this.#resolveExport(source, one));
    }
    const { declared, imported } = this.#file(path);
    const declaration = declared.get(name ?? '');
    if (declaration !== undefined) return [{ path, name: declaration.name, declaration }];
    const origin = imported.get(name ?? '');
    return origin === undefined ? [] : this.#resolve(path, { ...origin, names: [...origin.names, ...rest] });
  }

  #resolveExport(path: string, name: string): readonly Target[] {
    const reference = this.#file(path).exported.get(name);
    if (reference === undefined) throw new Error(`${path} does not export ${name}, which a public declaration needs`);
    return this.#resolve(path, reference).map((target) => (reference.typeOnly === true ? { ...target, typeOnly: true } : target));
  }

  #file(path: string): DeclarationFile {
    const file = this.#files.get(path) ?? parseDeclarations(path, this.#read(path));
    this.#files.set(path, file);
    return file;
  }
}
