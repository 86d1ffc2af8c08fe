/** The forms that list names in braces. The list is the group `list`, and the module is the group `from`. */
const listingForms: readonly RegExp[] = [
  /\b(?:import|export)(?: type)? \{(?<list>[^{}]*)\} from ['"](?<from>[^'"]+)['"]/gu,
  /\{(?<list>[^{}]*)\} =\s+await import\(['"](?<from>[^'"]+)['"]\)/gu,
  /\bimport\(['"](?<from>[^'"]+)['"]\)\)?\.(?<list>\w+)/gu,
];

/**
 * The names that a text takes from our packages, each as `ENTRY NAME`, such as `@quorate/raft raft`. It searches the text instead of
 * parsing it, because pages have excerpts of programs, and tests have programs in strings.
 */
export function importedNames(text: string): readonly string[] {
  const found: string[] = [];
  const add = (from: string, name: string | undefined): void => {
    const entry = entryOf(from);
    if (name !== undefined && entry.startsWith('@quorate/')) found.push(`${entry} ${name}`);
  };
  for (const form of listingForms)
    for (const { groups } of text.matchAll(form))
      for (const item of groups?.['list']?.split(',') ?? []) add(groups?.['from'] ?? '', /(?:type )?(\w+)/u.exec(item)?.[1]);
  for (const [, namespace, from = ''] of text.matchAll(/\bimport (?:type )?\* as (\w+) from '([^']+)'/gu))
    for (const [name] of text.matchAll(new RegExp(`(?<=(?<![\\w/-])${namespace}\\.)\\w+`, 'gu'))) add(from, name);
  return found;
}

/** The bundle `quorate` has the same entries as the single packages, under shorter names. */
function entryOf(from: string): string {
  if (from === 'quorate') return '@quorate/server';
  return from.startsWith('quorate/') ? `@${from}` : from;
}
