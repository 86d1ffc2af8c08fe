import { lookup } from 'node:dns/promises';
import { readFileSync } from 'node:fs';
import { dataExit, unavailableExit } from '../cli/exit-codes.ts';
import type { BenchRun } from '../measure/bench-run.ts';
import { isVolatile } from '../measure/calibrate/machine-info.ts';
import { recordFailure } from '../measure/record-failure.ts';
import { Refusal } from '../studies/virtual/study.ts';
import { buildDigest } from './build-digest.ts';
import { connectTimeMs } from './connect-time.ts';
import type { HostEntry } from './read-hosts.ts';
import { RemoteHost } from './remote-host.ts';

interface HostsOptions {
  readonly entries: readonly HostEntry[];
  /** The absolute path of the config on this machine. */
  readonly config: string | undefined;
  readonly hangMs: number;
}

/** Runs `measure` with members on the hosts. Rejects with a `Refusal` if one is unfit. The loss of one interrupts the run. */
export function withHosts(run: BenchRun, options: HostsOptions, measure: () => Promise<void>): Promise<void> {
  const { entries, config, hangMs } = options;
  const build = buildDigest();
  return run.children.scope(async (own) => {
    const remotes: RemoteHost[] = [];
    for (const entry of entries) {
      // A host may resolve its own name to a loopback address.
      const { address } = await lookup(entry.address).catch(unfit(entry, 'Give its IP address as "address"'));
      if (remotes.some((other) => other.entry.address === address))
        throw new Refusal(`E_BENCH_HOST: ${entry.name}: ${address} is listed twice. Each member needs its own host.`, dataExit);
      remotes.push(await own(() => new RemoteHost({ ...(config && { config }), ...entry, address }, hangMs)));
    }
    const opened = await Promise.all(remotes.map((host) => open(host, build, options)));
    const warn = (text: string): void => void run.warnings.push({ code: 'machine', cell: undefined, text });
    const readCpu = () => Promise.all(remotes.map(({ agent }) => agent.ask('cpu', undefined)));
    run.hosts = { remotes, readCpu, warn, measured: [], isLost: false };
    const { hosts } = run;
    for (const { entry, port, machine, syncMs } of opened) {
      const { name, address } = entry;
      const roundTripsMs = await Promise.all([
        connectTimeMs({ address, port }),
        ...remotes.map(({ agent }) => agent.ask('connectTimeMs', { address, port })),
      ]).catch(unfit(entry, 'This machine and all hosts must reach its TCP ports 10000 to 24999'));
      hosts.measured.push({ name, address, machine, syncMs, roundTripsMs });
      if (isVolatile(machine.fileSystem)) warn(`The data of ${name} is in memory, so syncs cost nothing. Set its "directory"`);
    }
    let isOver = false;
    const lose = ({ name }: HostEntry, { message }: Error): void => {
      if (isOver || run.children.interrupted) return;
      hosts.isLost = true;
      recordFailure(run, 'the remaining measurements', `E_BENCH_HOST: ${name} was lost: ${message}`);
      run.children.interrupt();
    };
    for (const { agent, entry } of remotes) void agent.ended.then((reason) => lose(entry, reason));
    run.progress.note('warning: the members accept everyone who can reach the hosts, without TLS or a login');
    await measure().finally(() => (isOver = true));
  });
}

async function open({ agent, entry }: RemoteHost, build: string, { config, hangMs }: HostsOptions) {
  const theirs = await agent.ask('build', undefined).catch(unfit(entry, 'Check the login, and its "node" and "bench"'));
  if (theirs !== build) unfit(entry, 'Install the same on both')({ message: `its build is ${theirs}, but this one is ${build}` });
  if (config !== undefined) {
    const refuse = unfit(entry, `Copy ${config} there, and give its path as "config"`);
    const text = await agent.ask('read', entry.config ?? config).catch(refuse);
    if (text !== readFileSync(config, 'utf8')) refuse({ message: 'its config differs' });
  }
  const plan = { directory: entry.directory, address: entry.address, silenceMs: 1.5 * hangMs };
  return { entry, ...(await agent.ask('open', plan).catch(unfit(entry, 'Check its "directory" and "address"'))) };
}

function unfit({ name }: HostEntry, advice: string): (error: { readonly message: string }) => never {
  return ({ message }) => {
    throw new Refusal(`E_BENCH_HOST: ${name}: ${message.trim().replace(/\.$/u, '')}. ${advice}.`, unavailableExit);
  };
}
