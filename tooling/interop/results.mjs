import { protocols } from './plan.mjs';

/**
 * Counts vitest's report of one client. Whatever did not pass has failed: a skipped test, a protocol without tests, an error outside tests.
 * The outermost title of a test is its protocol.
 */
export function countResults(report, wanted) {
  const tests = report.testResults.flatMap((file) => file.assertionResults);
  const cells = wanted.map((protocol) => count(tests.filter((test) => test.ancestorTitles[0] === protocol)));
  const { passed, failed } = count(tests);
  const ofCells = cells.reduce((sum, cell) => sum + cell.failed, 0);
  const version = tests.find((test) => test.meta?.version !== undefined)?.meta.version;
  const figures = tests
    .filter((test) => test.meta?.figure !== undefined)
    .map((test) => `${test.ancestorTitles[0]}: ${test.meta.figure}`);
  return { passed, failed: Math.max(failed, ofCells, report.success ? 0 : 1), cells, version, figures };
}

function count(tests) {
  const passed = tests.filter(({ status }) => status === 'passed').length;
  return { passed, failed: Math.max(tests.length, 1) - passed };
}

/** The title of the first column, by which the table of a service is found. */
const firstColumns = {
  kv: 'Client of etcd',
  lock: 'Client of ZooKeeper',
  health: 'Client of Consul or Sentinel',
  table: 'Client of DynamoDB',
};

/** A page with the table of one service's clients replaced, in the layout of the formatter. */
export function withTable(page, service, results) {
  const rows = [
    [firstColumns[service], 'Version', 'Tests passed on each protocol'],
    ...results.map(({ title, version = '', cells }) => [title, version, describeCells(cells)]),
  ];
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  const lines = [rows[0], widths.map((width) => '-'.repeat(width)), ...rows.slice(1)].map(
    (row) => `| ${row.map((cell, column) => cell.padEnd(widths[column])).join(' | ')} |\n`,
  );
  const table = new RegExp(String.raw`^\| ${firstColumns[service]} .*\n(?:\|.*\n)*`, 'm');
  if (!table.test(page)) throw new Error(`the page has no table whose first column is "${firstColumns[service]}"`);
  return page.replace(table, () => lines.join(''));
}

function describeCells(cells) {
  if (cells.every(({ passed, failed }) => failed === 0 && passed === cells[0].passed)) return `all ${cells[0].passed}`;
  return cells.map(({ passed, failed }, i) => `${protocols[i]} ${passed} of ${passed + failed}`).join(', ');
}

/** The page that has the table of a service. */
export function resultPage(service) {
  return `docs/guides/${service === 'lock' ? 'zookeeper' : service}.md`;
}
