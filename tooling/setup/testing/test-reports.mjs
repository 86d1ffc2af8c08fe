/**
 * Counts the tests of a report. A file that fails outside its tests, for example because of a bad import, counts as one failure, and so
 * does a run that fails although no file did.
 */
export function countReport({ testResults, success }) {
  const counts = { passed: 0, failed: 0, skipped: 0, seconds: 0 };
  for (const file of testResults) {
    const statuses = file.assertionResults.map(({ status }) => status);
    for (const status of statuses) counts[status === 'passed' || status === 'failed' ? status : 'skipped']++;
    if (file.status === 'failed' && !statuses.includes('failed')) counts.failed++;
    counts.seconds += secondsOf(file);
  }
  if (!success && counts.failed === 0) counts.failed = 1;
  return counts;
}

const secondsOf = (file) => (file.endTime - file.startTime) / 1000;
const packageOf = (file) => file.name.split('/test/')[0];

/** A line for each package. */
export function describeReport({ testResults }) {
  const packages = [...new Set(testResults.map(packageOf))].toSorted((a, b) => a.localeCompare(b));
  const lines = packages.map((name) =>
    describeCounts(name, countReport({ testResults: testResults.filter((file) => packageOf(file) === name), success: true })),
  );
  return lines.join('\n');
}

/** One line of the summary. */
export function describeCounts(name, { passed, failed, skipped, seconds }) {
  const mark = failed > 0 ? '✗' : '✓';
  const counts = [`${passed} passed`];
  if (failed > 0) counts.push(`${failed} failed`);
  if (skipped > 0) counts.push(`${skipped} skipped`);
  return `${mark} ${name.padEnd(32)} ${counts.join(', ')} (${seconds.toFixed(1)} s)`;
}

/** The last line of a run, which other programs read. */
export function totalLine(passed, failed) {
  return `${passed} passed, ${failed} failed`;
}
