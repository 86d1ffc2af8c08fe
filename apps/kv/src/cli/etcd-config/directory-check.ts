import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { ImportedValue, ImportInput } from '@quorate/server/service';
import type { Findings } from './findings.ts';

/**
 * Prevents a member from starting empty while its data is in another directory. There are two such cases: older releases ignored
 * `ETCD_` variables and used `./NAME.quorate`, and etcd defaults to `./NAME.etcd`.
 */
export function checkDirectory(input: ImportInput, values: ReadonlyMap<string, ImportedValue>, findings: Findings): void {
  const { given, holdsMember } = input;
  const setting = (flag: string): string | undefined => (given.get(flag) ?? values.get(flag))?.text;
  if (given.has('data-dir') || input.defaults?.has('data-dir') === true || setting('storage') === 'memory') return;
  const name = setting('name') ?? 'default';
  const directory = setting('data-dir') ?? `./${name}.quorate`;
  const isEmpty = !holdsMember(directory);

  const cause = values.get('data-dir') ?? (given.has('name') ? undefined : values.get('name'));
  const ownName = given.get('name');
  const former = [ownName?.text ?? 'default', ownName?.literal ?? []]
    .flat()
    .map((one) => `./${one}.quorate`)
    .find(holdsMember);
  // Releases that ignored `ETCD_` variables also rejected --config-file, so a command line with that flag has no former
  // directory.
  if (cause !== undefined && former !== undefined && !given.has('config-file') && !isSame(former, directory)) {
    const text = `${cause.origin} selects the data directory ${directory}, but older releases ignored ETCD_ variables and used ${former}, which contains member data`;
    if (isEmpty)
      findings.refuse(
        'E_DATA_DIR',
        `${text}. Give --data-dir ${former} to keep using it, or --data-dir ${directory} to start empty.`,
      );
    else findings.warnings.push(`${text} too. Choose one of the two with --data-dir`);
  }

  const ofEtcd = `./${name}.etcd`;
  if (!values.has('data-dir') && isEmpty && existsSync(join(ofEtcd, 'member'))) {
    const text = `${ofEtcd} holds etcd's data, which the store cannot read. Copy it from the running etcd with "quorate-kv migrate"`;
    findings.refuse('E_DATA_DIR', `${text}, or give --data-dir ${directory} to start empty.`);
  }
}

function isSame(existing: string, other: string): boolean {
  return existsSync(other) && realpathSync(existing) === realpathSync(other);
}
