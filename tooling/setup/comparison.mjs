import { join } from 'node:path';

/** The output of `npm start -- --help`. */
export const startHelp = `npm start [-- flags]

Sets everything up, builds, and compares Raft, Multi-Paxos and ZAB: first in virtual time, also under faults, with the same figures on every
machine, then as real processes on this one (a key-value store and a lock service, whose clusters take turns in short slices, and a
leader that is killed). It takes about two minutes after the build, prints a summary that ends with the protocol to take, and writes
a report to report/: a page (HTML), Markdown and JSON. The first protocol also runs over ZeroMQ.

  --protocol P     only this protocol: raft, multi-paxos or zab; several with commas
  --matrix         all 18 combinations of protocol, transport and storage instead, in five minutes
  --verbose        prints the whole report
  --detector-seconds N
                   also compares failure detectors, on N seconds of heartbeats
  --help           this text

All other flags go to "quorate-bench compare --short"; "node apps/bench/bin/quorate-bench.mjs compare --help" shows them
after a build. Exit codes: 0 measured, 1 something could not be measured, 64 usage, 130 interrupted.

The long comparison takes an hour and also finds small differences: npx quorate-bench compare --html report/long.html
That no acknowledged write is lost when a leader dies: npm run demo
`;

/**
 * Returns the arguments of `quorate-bench` for those after `npm start --`, and the paths of the files that it writes.
 *
 * @param {readonly string[]} args
 * @param {{ reportFolder: string, directory: string }} folders
 */
export function comparison(args, { reportFolder, directory }) {
  const verbose = args.includes('--verbose');
  const typed = args.filter((arg) => arg !== '--verbose').map((arg) => arg.replace(/^--protocol(?==|$)/, '--protocols'));
  const isTyped = (name) => typed.some((arg) => arg === `--${name}` || arg.startsWith(`--${name}=`));
  const ours = {
    html: join(reportFolder, 'report.html'),
    markdown: join(reportFolder, 'report.md'),
    json: join(reportFolder, 'report.json'),
    directory,
  };
  const added = Object.entries(ours).filter(([name]) => !isTyped(name));
  // Shorter slices make up for the time that the row for ZeroMQ takes.
  const ownSetup = 'quick matrix config hosts transports extra-transports round-trip round-trips seconds slices'.split(' ');
  const zeromq = ownSetup.some(isTyped) ? [] : ['--extra-transports=zeromq', '--seconds=1', '--slices=12'];
  const preset = ['quick', 'matrix'].some(isTyped)
    ? []
    : ['--short', ...(isTyped('detector-seconds') ? [] : ['--detector-seconds=0'])];
  return {
    command: [
      'compare',
      ...preset,
      ...zeromq,
      // The handover of a lock would take a sixth of the time.
      ...(verbose || ['quick', 'matrix', 'workloads', 'config'].some(isTyped) ? [] : ['--workloads=put,lock']),
      // A second failover gives its bar a range.
      ...(['quick', 'matrix', 'failover-trials'].some(isTyped) ? [] : ['--failover-trials=2']),
      ...(verbose ? [] : ['--summary']),
      ...added.map(([name, value]) => `--${name}=${value}`),
      ...typed,
    ],
    files: added.filter(([name]) => name !== 'directory').map(([, file]) => file),
  };
}
