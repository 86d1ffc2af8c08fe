import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stagesOf } from './select-stages.ts';

/** The paths of the other products. An empty string means that the flag was not given. */
export interface SoftwarePaths {
  readonly etcd: string;
  readonly etcdctl: string;
  /** The directory with ZooKeeper's jars. */
  readonly zookeeper: string;
}

/** The paths and versions of the other products that a run needs. */
export interface Software extends SoftwarePaths {
  readonly versions: Readonly<Record<string, string>>;
  /** An error message for each missing program. */
  readonly problems: readonly string[];
}

/** Where the interop tests of a checkout install their software. An installed package has no such folder. */
const interopFolder = fileURLToPath(new URL('../../../../../../.cache/interop', import.meta.url));
const install = 'Or install it in a checkout of Quorate with: npm run test:interop -- --clients';

/**
 * Finds the programs that the selected parts need: at the path from a flag, else among those that the interop tests installed,
 * else in the PATH.
 */
export function findSoftware(parts: readonly string[], given: SoftwarePaths, installed: string = interopFolder): Software {
  const clusters = new Set(stagesOf(parts).flatMap(({ sides }) => sides.map(({ cluster }) => cluster)));
  const programOf = (name: 'etcd' | 'etcdctl'): string => {
    if (given[name] !== '') return resolve(given[name]);
    return existsSync(join(installed, name, name)) ? join(installed, name, name) : name;
  };
  const paths = {
    etcd: programOf('etcd'),
    etcdctl: programOf('etcdctl'),
    zookeeper: resolve(given.zookeeper || join(installed, 'zookeeper')),
  };
  const versions: Record<string, string> = {};
  const problems: string[] = [];
  const need = (name: string, version: string | undefined, problem: string): void => {
    if (version === undefined) problems.push(`E_PROGRAM: ${problem}`);
    else versions[name] = version;
  };
  const missing = (name: 'etcd' | 'etcdctl'): string =>
    `there is no ${name} ${paths[name] === name ? 'in the PATH' : `at ${paths[name]}`}. Give its path with --${name} PATH. ${install} oracle --install-only`;
  if (clusters.has('etcd') || parts.includes('check-perf') || parts.includes('official'))
    need('etcd', versionOf(paths.etcd, '--version', /etcd Version: (\S+)/u), missing('etcd'));
  if (parts.includes('check-perf'))
    need('etcdctl', versionOf(paths.etcdctl, 'version', /etcdctl version: (\S+)/u), missing('etcdctl'));
  if (clusters.has('zookeeper')) {
    const advice = `Give the folder with its jars (lib in its distribution) with --zookeeper JARS. ${install} zkcli --install-only`;
    need(
      'ZooKeeper',
      jarVersion(paths.zookeeper),
      `there is no ZooKeeper${given.zookeeper && ` in ${paths.zookeeper}`}. ${advice}`,
    );
    need(
      'Java',
      versionOf('java', '-version', /version "([^"]+)"/u),
      'there is no java in the PATH. Install it (Debian: apt-get install default-jre-headless).',
    );
  }
  return { ...paths, versions, problems };
}

function versionOf(program: string, word: string, version: RegExp): string | undefined {
  const { stdout, stderr, error } = spawnSync(program, [word], { encoding: 'utf8', timeout: 30_000 });
  return error === undefined ? version.exec(stdout + stderr)?.[1] : undefined;
}

function jarVersion(folder: string): string | undefined {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return undefined;
  return /^zookeeper-(\d[\d.]*)\.jar$/mu.exec(readdirSync(folder).join('\n'))?.[1];
}
