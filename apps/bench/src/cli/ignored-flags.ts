import type { FlagValue } from '@quorate/server/service';
import { listOf, simulatedLoadFlags } from './command-line.ts';
import type { CommandName } from './command-line.ts';

type Values = ReadonlyMap<string, FlagValue>;
type Condition = (values: Values) => boolean;

const lacks = (list: string, word: string): readonly [Condition, string] => [
  (values) => !listOf(values, list).includes(word),
  `--${list} does not include ${word}`,
];
const hasConfig: Condition = (values) => values.get('config') !== '';
const lacksMixed: Condition = (values) => !hasConfig(values) && !listOf(values, 'workloads').includes('mixed');
const onlyLocks: Condition = (values) => listOf(values, 'workloads').every((workload) => workload.startsWith('lock'));

/** The flags that have no effect beside certain values of others. */
const rules: readonly (readonly [CommandName, flags: string, isIgnored: Condition, reason: string])[] = [
  ['calibrate', 'seconds', (values) => values.get('quick') === true, '--quick is set'],
  ['compare', 'rate', ...lacks('loops', 'open')],
  ['compare', 'load-steps', ...lacks('loops', 'closed')],
  [
    'compare',
    simulatedLoadFlags,
    (values) => values.get('simulated') === true && values.get('load-steps') === 0,
    '--load-steps is 0',
  ],
  ['compare', 'value-bytes', onlyLocks, 'no workload uses the store'],
  ['compare', 'read-share', lacksMixed, '--workloads does not include mixed'],
  ['versus', 'seconds warm-up in-flight', (values) => values.get('check-perf') !== 'none', 'etcdctl chooses the load'],
  ['versus', 'check-perf-rounds', ...lacks('parts', 'check-perf')],
  ['groups', 'groups busy-groups rounds slice-ms in-flight', ...lacks('parts', 'processes')],
  ['groups', 'virtual-groups', ...lacks('parts', 'regions')],
  ['shards', 'partitions data-mib rounds slice-ms in-flight', ...lacks('parts', 'processes')],
  ['run', 'keys key-bytes value-bytes max-write-mib prefix', hasConfig, 'the commands come from --config'],
  ['run', 'keys key-bytes value-bytes max-write-mib', (values) => values.get('workload') === 'lock', '--workload is lock'],
];

/** Returns a line for each given flag that has no effect. */
export function ignoredFlags(line: {
  readonly kind: CommandName;
  readonly values: Values;
  readonly given: ReadonlySet<string>;
}): string[] {
  const applying = rules.filter(([command, , isIgnored]) => command === line.kind && isIgnored(line.values));
  return [...line.given].flatMap((name) => {
    const reason = applying.find(([, flags]) => flags.split(' ').includes(name))?.[3];
    return reason === undefined ? [] : [`ignored: --${name}, because ${reason}`];
  });
}
