import type { ImportedSettings, ImportInput, SettingsImporter } from '@quorate/server/service';
import { classifySettings } from './classify-settings.ts';
import { readEtcdConfigFile } from './config-file.ts';
import { checkDirectory } from './directory-check.ts';
import { Findings } from './findings.ts';
import type { EtcdValues } from './findings.ts';
import { etcdFlags, meansUnset } from './flag-table.ts';
import { readEtcdVariables } from './variables.ts';

/** Imports etcd's flags, its YAML config file and its `ETCD_` variables, in that order of precedence. */
export const etcdImporter: SettingsImporter = {
  foreignFlags: [...etcdFlags.values()].map(({ name, isSwitch }) => ({ name, kind: isSwitch ? 'switch' : 'text' })),
  singleDash: true,
  meansUnset,
  notes: [
    "etcd's other flags, its config file (--config-file) and ETCD_ variables are also read; flags and QUORATE_ variables win.",
    'Each etcd setting is honoured, logged as ignored, or refused with an error that names it.',
  ],
  read,
};

function read(input: ImportInput): ImportedSettings {
  const findings = new Findings();
  const settings = readEtcdVariables(input, findings);
  const named = input.given.get('config-file');
  const file = named === undefined ? settings.get('config-file') : { text: named.text, origin: named.source };
  const ofFile: EtcdValues = file === undefined ? new Map() : readEtcdConfigFile(file, input.table, findings);
  override(settings, ofFile, findings);
  override(settings, new Map([...input.foreign].map(([name, { text, source }]) => [name, { text, origin: source }])), findings);
  const values = classifySettings(settings, findings);
  checkDirectory(input, values, findings);
  noteIgnored(input, values, findings);
  // etcd's sample file lists cipher suites without any certificate, so there they do not show a wish for TLS.
  const hasTls = ['cert-file', 'peer-cert-file'].some((name) => input.given.has(name) || values.has(name));
  if (!hasTls && ofFile.has('cipher-suites') && values.delete('cipher-suites'))
    findings.warnings.push(`${ofFile.get('cipher-suites')?.origin} is ignored, because no listener has TLS`);
  // Log which `ETCD_` variables take effect, because older releases ignored them.
  const inEffect = [...values].filter(
    ([name, { text, origin }]) => origin.startsWith('ETCD_') && !input.given.has(name) && !meansUnset(name, text),
  );
  if (inEffect.length > 0) findings.notes.unshift(`using ${inEffect.map(([, { origin }]) => origin).join(', ')}`);
  return { values, notes: findings.notes, warnings: findings.warnings, problems: findings.problems };
}

/** Notes the store's settings that another one makes ineffective. */
function noteIgnored({ given }: ImportInput, values: EtcdValues, { notes }: Findings): void {
  const text = (name: string): string => (given.get(name) ?? values.get(name))?.text ?? '';
  const note = (name: string, reason: string): void => {
    const origin = given.get(name)?.source ?? values.get(name)?.origin;
    if (origin !== undefined) notes.push(`ignored: ${origin}, because ${reason}`);
  };
  if (text('auth-token').startsWith('jwt')) note('auth-token-ttl', 'a JWT lasts for the ttl in --auth-token');
  if (text('auto-compaction-retention') === '') note('auto-compaction-mode', '--auto-compaction-retention is not set');
}

function override(settings: EtcdValues, winners: EtcdValues, findings: Findings): void {
  for (const [name, winner] of winners) {
    const loser = settings.get(name);
    // A stored `force-new-cluster` is refused even if another source overrides it.
    if (name === 'force-new-cluster' && loser !== undefined) classifySettings(new Map([[name, loser]]), findings);
    else if (loser !== undefined && loser.text !== winner.text)
      findings.warnings.push(`${loser.origin} is overridden by ${winner.origin}`);
    // Delete and insert to move the setting to the end, so that it also overrides an earlier alias of the same flag.
    settings.delete(name);
    settings.set(name, winner);
  }
}
