import { pathToFileURL } from 'node:url';
import type { SystemDescription } from '../../config/describe-config.ts';
import { memberNames } from '../../report/studies/advice-result.ts';
import type { Advice, Needs, Setup } from '../../report/studies/advice-result.ts';
import type { LeaseTimes } from '../distance/protocol-options.ts';
import { hasOwnParts, optionsOf } from './offers.ts';

/** The system that is advised for a setup. `file` is the matrix, as the user named it. */
export interface Choice {
  readonly file: string;
  readonly system: SystemDescription;
  readonly times: LeaseTimes;
}

/** Returns the lines of shell that start a store with this setup, and that measure it. */
export function commandsOf(needs: Needs, setup: Setup, { file, system, times }: Choice): NonNullable<Advice['commands']> {
  const { config, name, builtIn } = system;
  const options = Object.entries(optionsOf(system, setup) ?? {}).map(([option, value]) => `${option}=${value}`);
  const tuning = [
    ...(options.length > 0 ? [`--protocol-options ${options.join(',')}`] : []),
    `--election-timeout ${times.electionTimeoutMs} --heartbeat-interval ${times.heartbeatMs}`,
    ...(times.leaseMs === undefined ? [] : [`--read-lease ${times.leaseMs}`]),
  ].join(' ');
  const isOwn = hasOwnParts(system);
  const key = JSON.stringify(name);
  const head = `import config from ${JSON.stringify(pathToFileURL(config ?? '').href)}; export default`;
  const module = (path: string, value: string): string[] =>
    isOwn ? [`printf '%s\\n' ${quoted(`${head} ${value};`)} > ${path}`] : [];
  const least = Math.min(...needs.clients.map(({ share }) => share));
  const weight = (share: number): string => (share === least ? '' : `=${Number((share / least).toPrecision(6))}`);
  const clients = needs.clients.map(({ site, share }) => `${needs.names[site]}${weight(share)}`);
  const mix = `--workloads put,read,mixed --read-share ${Math.round(100 * (needs.reads?.share ?? 0))}`;
  const members = memberNames(needs, setup).map((member, i) => ({ member, port: 2379 + 10 * i }));
  const sites = (positions: readonly number[]): string => quoted(positions.map((site) => needs.names[site]).join(','));
  return {
    start: [
      ...module('advised-parts.mjs', `config.systems[${key}]`),
      'member() {',
      '  npx quorate-kv --name $1 --listen-client-urls http://127.0.0.1:$2 --listen-peer-urls tcp://127.0.0.1:$3 \\',
      `    --initial-cluster ${members.map(({ member, port }) => `${member}=tcp://127.0.0.1:${port + 1}`).join(',')} \\`,
      `    --preferred-leaders ${members.map(({ member }) => member).join(',')} \\`,
      `    ${isOwn ? '--parts advised-parts.mjs' : `--protocol ${builtIn.protocol}`} ${tuning} &`,
      '}',
      ...members.map(({ member, port }) => `member ${member} ${port} ${port + 1}`),
    ],
    measure: [
      // The config itself may list other systems and other workloads.
      ...module('advised-bench.mjs', `{ systems: { ${key}: config.systems[${key}] } }`),
      `npx quorate-bench compare --round-trips ${quoted(file)} --placement ${sites(setup.placement)} \\`,
      `  --quick --in-flight ${needs.clients.length} --leader ${sites(setup.placement.slice(0, 1))} --client-sites ${quoted(clients.join(','))} \\`,
      ...(needs.reads === undefined ? [] : [`  ${mix} --keys 1000${setup.reads === 'local' ? ' --local-reads' : ''} \\`]),
      `  ${isOwn ? '--config advised-bench.mjs' : `--protocols ${builtIn.protocol}`} ${tuning}`,
    ],
  };
}

function quoted(word: string): string {
  return /^[\w,./:=@%+-]+$/u.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
