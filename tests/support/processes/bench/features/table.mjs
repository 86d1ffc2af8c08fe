// The survey's result as a table in Markdown.
import { median } from '../harness.mjs';

/** Linux counts CPU time in ticks of 10 ms, so a feature may seem to cost none. */
const leastCpuSeconds = 0.01;

/** Prints this checkout's medians over the starts, and each other side's cost ÷ this checkout's, from the pairs of each start. */
export function printTable(title, samples) {
  const [own, ...others] = new Set(samples.toSorted((a, b) => a.place - b.place).map(({ side }) => side));
  if (own === undefined) return console.log(`\n${title}: --only matches no feature`);
  const rows = [...Map.groupBy(samples, ({ feature }) => feature)].map(([feature, all]) => {
    const costsOf = (name) => {
      const starts = all.filter(({ side }) => side === name);
      return [starts.map(({ seconds }) => seconds), starts.map(({ cpuSeconds }) => Math.max(cpuSeconds, leastCpuSeconds))];
    };
    const ours = costsOf(own);
    const ratiosOf = (name) => costsOf(name).map((costs, kind) => median(costs.map((cost, start) => cost / ours[kind][start])));
    return { feature, costs: ours.map((costs) => median(costs)), ratios: others.flatMap((name) => ratiosOf(name)) };
  });
  const heads = ['Time, s', 'CPU, s', ...others.flatMap((name) => [`${name} ÷ ${own}: time`, 'CPU'])];
  const summary = (name, choose) => [name, '', '', ...rows[0].ratios.map((_, i) => choose(rows.map(({ ratios }) => ratios[i])))];
  const lines = [
    [title, ...heads],
    ['---', ...heads.map(() => '--:')],
    ...rows.map(({ feature, costs, ratios }) => [feature, ...costs, ...ratios]),
    ...(others.length > 0 ? [summary('**Median**', median), summary('**Worst**', (ratios) => Math.min(...ratios))] : []),
  ];
  const cellOf = (cell) => (typeof cell === 'number' ? cell.toFixed(2) : cell);
  return console.log(`\n${lines.map((cells) => `| ${cells.map(cellOf).join(' | ')} |`).join('\n')}`);
}
