import { isDeploymentDefault } from '../cli/deployment-defaults.ts';
import type { GivenFlags } from '../cli/parse-flags.ts';
import { configProblem, usageProblem } from '../cli/problem.ts';
import type { Problem } from '../cli/problem.ts';
import { partsFlag } from '../flags/part-flags.ts';
import type { FlagSchema, ResolvedFlags } from '../flags/resolve-flags.ts';
import { peerFlags } from '../flags/url-flags.ts';
import type { OwnParts } from './own-parts.ts';
import type { Parts } from './parts.ts';

/** The flags of a member, and the parts that replace some of them. Both are usable only if `problems` is empty. */
export interface ResolvedMember extends ResolvedFlags {
  readonly parts: OwnParts;
}

/** Resolves a member's flags with `resolve`, after importing the module of `--parts` if there is one. */
export async function resolveWithParts(
  given: GivenFlags,
  schema: FlagSchema,
  resolve: (given: GivenFlags, schema: FlagSchema) => ResolvedFlags,
): Promise<ResolvedMember> {
  const program = schema.parts ?? {};
  const file = schema.table.includes(partsFlag) ? (given.values.get('parts')?.text ?? '') : '';
  if (file === '') return { ...resolve(given, schema), parts: program };
  // Loaded on demand, so that a member with built-in parts starts no slower.
  const { importParts, ownPartsOf } = await import('./parts-file.ts');
  const described = await importParts(file);
  const problem = (text: string): Problem => configProblem('E_PARTS', `--parts ${file}: ${text}`);
  const { flags: preliminary } = resolve(given, schema);
  if (Array.isArray(described))
    return { flags: preliminary, parts: program, problems: [...given.problems, ...described.map(problem)], warnings: [] };
  // The flags are checked against which parts exist, and the parts are then bound to the checked flags.
  const unbound = ownPartsOf(described, file, preliminary);
  const conflicts: Problem[] = [];
  const resolved = resolve(withModule(given, schema, { parts: described, file }, conflicts), {
    ...schema,
    parts: merged(program, unbound),
  });
  for (const [field, flag] of namedParts)
    if (program[flag] !== undefined && (described[field] ?? unbound[flag]) !== undefined)
      conflicts.push(problem(`this program has its own ${flag}. Remove ${flag === 'protocol' ? 'core and codec' : field}.`));
  if (unbound.transport !== undefined && resolved.flags.listenPeerUrls.length > 1)
    conflicts.push(problem('its transport listens at one URL. Leave one in --listen-peer-urls.'));
  if (described.protocols !== undefined && schema.isNode === true)
    conflicts.push(problem('nodes cannot change their protocol. Remove protocols.'));
  if (described.limits !== undefined && schema.isNode === true)
    conflicts.push(problem('its limits are those of a member, and this service runs on nodes. Remove limits.'));
  const mayLoseData = described.durable === false && described.storage !== 'memory';
  return {
    flags: resolved.flags,
    parts: merged(program, ownPartsOf(described, file, resolved.flags)),
    problems: [...conflicts, ...resolved.problems],
    warnings: [...resolved.warnings, ...(mayLoseData ? [`${file} is not durable: a crash can lose acknowledged writes`] : [])],
  };
}

/** The fields that can name a built-in part, and the flags that do the same. */
const namedParts = [
  ['core', 'protocol'],
  ['transport', 'transport'],
  ['storage', 'storage'],
] as const;

function merged(program: OwnParts, module: OwnParts): OwnParts {
  return {
    ...module,
    ...(program.protocol && { protocol: program.protocol.bind(program), coreFollows: undefined }),
    ...(program.transport && { transport: program.transport.bind(program) }),
    ...(program.storage && { storage: program.storage.bind(program) }),
  };
}

/** Sets the flags of the built-in parts that a module names, and replaces its scheme in the peer URLs with `tcp`. */
function withModule(
  given: GivenFlags,
  { table }: FlagSchema,
  { parts, file }: { readonly parts: Parts; readonly file: string },
  problems: Problem[],
): GivenFlags {
  const defaultOf = (name: string): string | undefined => table.find((flag) => flag.name === name)?.default;
  const values = new Map(given.values);
  for (const [field, name] of namedParts) {
    const part = parts[field];
    if (part === undefined) continue;
    const flag = values.get(name);
    // A flag that repeats its default is no choice: scripts and images pass those to every member.
    const harmless = typeof part === 'string' ? part : defaultOf(name);
    if (flag !== undefined && flag.text !== harmless && !isDeploymentDefault(flag)) {
      const has = typeof part === 'string' ? `${field}: '${part}'` : `its own ${field}`;
      problems.push(usageProblem('E_FLAG_CONFLICT', `${flag.source} is ${flag.text}, but ${file} has ${has}. Remove one.`));
    }
    if (typeof part === 'string') values.set(name, { text: part, source: `${field} in ${file}`, fromEnvironment: false });
  }
  const asTcp = (text: string): string =>
    text.replaceAll(/(?<=^|[=,\s])([a-z][a-z0-9+.-]*):(?=\/\/)/gu, (found, scheme) => (scheme === parts.scheme ? 'tcp:' : found));
  for (const name of peerFlags) {
    const flag = values.get(name);
    if (flag !== undefined) values.set(name, { ...flag, text: asTcp(flag.text) });
  }
  return { ...given, values };
}
