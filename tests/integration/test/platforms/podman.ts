import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished, vi } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';

const debianPackages = ['podman', 'runc', 'netavark', 'aardvark-dns', 'iptables', 'debootstrap', 'debian-archive-keyring'];
/** Podman's defaults exceed the hard limits of some machines, and then no container starts. */
const ulimits = ['nofile=4096:4096', 'nproc=4096:4096'];
const caBundle = '/etc/ssl/certs/ca-certificates.crt';

/** Podman with its own configuration, images and network. All of them are removed when the current test ends. */
export class Podman {
  readonly #folder = mkdtempSync(join(tmpdir(), 'podman-'));
  readonly #socket = join(this.#folder, 'api.sock');
  readonly #env = {
    ...process.env,
    PATH: `${process.env['PATH']}:/usr/sbin`,
    CONTAINERS_CONF: join(this.#folder, 'containers.conf'),
    CONTAINERS_STORAGE_CONF: join(this.#folder, 'storage.conf'),
    DOCKER_HOST: `unix://${this.#socket}`,
    DOCKER_CONFIG: this.#folder,
  };
  #servicePid: number | undefined;

  /** Throws if the machine lacks something. */
  constructor() {
    const folder = this.#folder;
    onTestFinished(() => rmSync(folder, { recursive: true }), 300_000);
    const hasPrograms = spawnSync('dpkg', ['--status', ...debianPackages]).status === 0;
    if (process.getuid?.() !== 0 || !hasPrograms || spawnSync('micromamba', ['--version']).status !== 0)
      throw new Error(`This test needs root on Debian or Ubuntu, micromamba, and: apt-get install ${debianPackages.join(' ')}`);
    writeFileSync(join(this.#env.DOCKER_CONFIG, 'config.json'), '{}');
    writeFileSync(
      this.#env.CONTAINERS_CONF,
      `[containers]
      default_ulimits = ${JSON.stringify(ulimits)}
      log_driver = "k8s-file"
      [engine]
      runtime = "runc"
      cgroup_manager = "cgroupfs"
      events_logger = "file"
      lock_type = "file"
      tmp_dir = "${folder}/state"
      [network]
      network_backend = "netavark"
      network_config_dir = "${folder}/networks"`,
    );
    writeFileSync(
      this.#env.CONTAINERS_STORAGE_CONF,
      `[storage]
      driver = "overlay"
      graphroot = "${folder}/images"
      runroot = "${folder}/run"`,
    );
  }

  /** Makes a stand-in for Node's image from Debian and conda-forge, so that no image is pulled. */
  async importBase(): Promise<void> {
    const base = join(this.#folder, 'base');
    await this.#withOwnMounts('debootstrap', '--variant=minbase', 'bookworm', base);
    await this.#install(join(base, 'opt/node'), 'nodejs=26.10.0', '--relocate-prefix=/opt/node');
    // The build reaches npm's registry as this machine does, which may be through a proxy with a CA of its own.
    cpSync(caBundle, join(base, caBundle));
    await this.#run('tar', '-cf', `${base}.tar`, '-C', base, '.');
    const variables = ['PATH=/opt/node/bin:/usr/sbin:/usr/bin', `NODE_EXTRA_CA_CERTS=${caBundle}`];
    const changes = variables.map((variable) => `--change=ENV ${variable}`);
    await this.#withOwnMounts('podman', 'import', ...changes, `${base}.tar`, 'docker.io/library/node:26-bookworm-slim');
  }

  /** Builds `deploy/Dockerfile`. The build uses this machine's network, because it installs packages. */
  async build(names: readonly string[]): Promise<void> {
    const flags = [...ulimits.map((limit) => `--ulimit=${limit}`), ...names.map((name) => `--tag=docker.io/library/${name}`)];
    const build = ['build', '--pull-never', '--network=host', '--layers=false', '--file=deploy/Dockerfile'];
    await this.#withOwnMounts('podman', ...build, ...flags, '.');
  }

  /** Starts the service that runs containers. It has its own namespaces, so no process, mount or firewall rule outlives it. */
  async serve(): Promise<void> {
    await this.#install(join(this.#folder, 'compose'), 'docker-compose=5.5.1');
    // The shell stays as the first process of the namespace, which has to reap the processes of stopped containers.
    const script = 'mount -t tmpfs none /run; ip link set lo up; podman system service --time=0 "$DOCKER_HOST" & wait';
    const namespaces = ['--net', '--pid', '--mount-proc', '--kill-child'];
    const service = spawn('unshare', [...namespaces, 'sh', '-ec', script], {
      env: this.#env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let errors = '';
    service.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
    const ended = once(service, 'close');
    onTestFinished(async () => {
      try {
        // The control groups of the containers belong to the machine, so Podman must remove them.
        await this.command('rm', '--all', '--force', '--time=0');
      } finally {
        service.kill('SIGKILL');
        await ended;
      }
    }, 120_000);
    this.#servicePid = service.pid;
    await vi.waitFor(() => {
      if (!existsSync(this.#socket)) throw new Error(`Podman's service has not started: ${errors}`);
    }, 60_000);
  }

  /** Runs a subcommand of `podman` against the service. Resolves with its output, and rejects if it fails. */
  command(...words: string[]): Promise<string> {
    return this.#run('podman', `--url=${this.#env.DOCKER_HOST}`, ...words);
  }

  /** Runs a subcommand of Compose on `deploy/compose.yaml`. */
  compose(...words: string[]): Promise<string> {
    return this.#run(join(this.#folder, 'compose/bin/docker-compose'), '--file=deploy/compose.yaml', ...words);
  }

  /** Runs a program in the network in which the containers publish their ports. */
  onHost(...words: string[]): Promise<string> {
    return this.#run('nsenter', `--target=${this.#servicePid}`, '--net', ...words);
  }

  #install(prefix: string, ...wanted: string[]): Promise<string> {
    return this.#run(
      'micromamba',
      'create',
      '--yes',
      '--prefix',
      prefix,
      '--override-channels',
      '--channel=conda-forge',
      ...wanted,
    );
  }

  #withOwnMounts(...words: string[]): Promise<string> {
    return this.#run('unshare', '--mount', ...words);
  }

  async #run(program: string, ...words: string[]): Promise<string> {
    const running = promisify(execFile)(program, words, { cwd: root, env: this.#env, maxBuffer: 2 ** 26 });
    running.child.stdin?.end();
    return (await running).stdout.trim();
  }
}
