import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { LaunchedMember } from '@quorate/processes';
import { expect, vi } from 'vitest';
import { text } from '../calls.ts';
import type { Cell } from '../cells.ts';

const rulesFile = fileURLToPath(new URL('../../../../../deploy/prometheus/alerts.yaml', import.meta.url));
const wordsOfRules = new Set(readFileSync(rulesFile, 'utf8').match(/\w+/gu));
/** Longer than the history and the wait of any rule, but within the 15 minutes that rules look back. */
const minutes = 14;
/** These describe the machine that runs the test: a single late timer or sync would count as lasting. */
const ofThisMachine = ['EventLoopLate', 'SlowDisk', 'MemoryHigh'];

/** True if promtool is not installed. Always false in CI, where a missing program fails its tests. */
export const lacksPromtool = process.env['CI'] !== 'true' && spawnSync('promtool', ['--version']).status !== 0;

/** Selects the services for a costly story: in CI one on members and one on nodes, and all in the nightly run. */
export const isSampled = ({ subject }: Cell) => 'QUORATE_TEST_PROTOCOLS' in process.env || ['kv', 'table'].includes(subject.name);

/** The value of each series, with the labels that Prometheus adds. */
export type Scrape = ReadonlyMap<string, number>;

export const nameOf = (series: string) => series.slice(0, series.indexOf('{'));
export const isTimestamp = (series: string) => /_(?:timestamp|time)_seconds$/u.test(nameOf(series));

export async function scrape(members: readonly LaunchedMember[]): Promise<Scrape> {
  const values = new Map<string, number>();
  for (const member of members) {
    const page = member.process.hasEnded() ? 'up 0' : `${await text(member, 'GET /metrics')}up 1`;
    for (const [, name, labels = '', value] of page.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gmu)) {
      const series = `${name}{job="quorate",instance="${member.name}",${labels}}`;
      if (values.has(series)) expect.unreachable(`${series} is served twice`);
      values.set(series, Number(value));
    }
  }
  return values;
}

/** What happens besides the present state. */
interface Story {
  /** Up to a dozen earlier scrapes, which are replayed 15 seconds apart. */
  readonly history?: readonly Scrape[];
  /** Is repeated, and the counters go on growing as it makes them. */
  readonly work?: () => unknown;
  /** Alerts that may fire or not. */
  readonly ignored?: readonly string[];
}

/** Waits until the members' metrics fire exactly these alerts, if they stay as they are. The names are without `Quorate`. */
export async function expectAlerts(
  members: readonly LaunchedMember[],
  expected: readonly string[],
  { history = [], work, ignored = [] }: Story = {},
) {
  const check = async () => {
    const before = work && (await scrape(members));
    await work?.();
    const now = await scrape(members);
    const names = firing(timeline(history, before ?? now, now), `${members[0]?.plan.directory}.rules.json`);
    expect(names.filter((name) => expected.includes(name) || ![...ofThisMachine, ...ignored].includes(name)).toSorted()).toEqual(
      expected.toSorted(),
    );
  };
  await vi.waitFor(check, { timeout: 30_000, interval: 1000 });
}

function timeline(history: readonly Scrape[], before: Scrape, now: Scrape) {
  // promtool's clock starts at the Unix epoch, and a time of 0 means never.
  const shift = 60 * minutes - Math.round(Date.now() / 1000);
  return [...now]
    .filter(([series]) => wordsOfRules.has(nameOf(series)))
    .map(([series, last]) => {
      const step = nameOf(series).endsWith('_total') ? last - (before.get(series) ?? 0) : 0;
      const values = [...history, now]
        .map((one) => one.get(series))
        .map((value) => (value && isTimestamp(series) ? value + shift : (value ?? '_')));
      return { series, values: `${values.join(' ')}+${step}x${4 * minutes}` };
    });
}

function firing(input_series: readonly object[], file: string): string[] {
  // promtool is told to expect no alert, and so lists those that it finds.
  const promql_expr_test = [{ expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: `${minutes}m` }];
  writeFileSync(file, JSON.stringify({ rule_files: [rulesFile], tests: [{ interval: '15s', input_series, promql_expr_test }] }));
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' });
  const names = `${stdout}${stderr}`.match(/(?<=alertname="Quorate)\w+/gu) ?? [];
  expect(status, `${stdout}${stderr}`).toBe(names.length === 0 ? 0 : 1);
  return names;
}
