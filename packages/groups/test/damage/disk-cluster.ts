import { crc32 } from 'node:zlib';
import type { CoreKind, Disk, Failure } from '@quorate/interface';
import { openMember } from '@quorate/member';
import { createMachines } from '@quorate/simulator';
import type { SimBoot, SimMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { flipBit, listFolder, readFile } from '../../../../tests/support/sim-files.ts';
import { openNode } from '../../src/index.ts';
import type { NodeEvent } from '../../src/index.ts';

/** Every note changes the checksum, so a lost or altered one shows in all later replies. */
const notes = {
  name: 'notes',
  initial: { checksum: 0, latest: [] as string[] },
  apply(state: { checksum: number; latest: string[] }, note: string): number {
    state.latest = [...state.latest.slice(-9), note];
    return (state.checksum = crc32(state.latest.join(), state.checksum));
  },
};

/** A running member or node. A member ignores the names of groups. */
interface Program {
  execute(group: string, note: string): Promise<number>;
  readLocal(group: string): Promise<number>;
  /** True if everything has three voters that work. */
  isWhole(): Promise<boolean>;
  close(): Promise<void>;
  readonly node?: Awaited<ReturnType<typeof openNode<{ notes: typeof notes }>>>;
}

export interface DiskClusterOptions {
  readonly kind: 'member' | 'node';
  readonly core: () => CoreKind<unknown>;
  readonly seed?: number;
  /** Further options of `openMember` or `openNode`. */
  readonly options: (boot: SimBoot) => object;
}

/** Three members or nodes on simulated disks, and a model of what they must answer. The methods need `run` to move time. */
export class DiskCluster extends TimeDriver {
  readonly groups: readonly string[];
  readonly events: (NodeEvent & { readonly id: number })[] = [];
  readonly failures: (Failure & { readonly id: number })[] = [];
  readonly running: Map<number, Program> = new Map();
  readonly wrongAnswers: string[] = [];
  /** While this is true, no machine can create a snapshot's file. */
  refusesSnapshots = false;
  readonly #world: SimMachines;
  readonly #setup: DiskClusterOptions;
  readonly #boots = new Map<number, SimBoot>();
  readonly #models = new Map<string, typeof notes.initial>();
  #notes = 0;

  constructor(setup: DiskClusterOptions, world: SimMachines = createMachines(setup.seed ?? 1, crc32)) {
    super(world.time, { step: (time, endMs) => time.nowMs < endMs && (time.runUntil(time.nowMs + 5), true) });
    this.#world = world;
    this.#setup = setup;
    this.groups = setup.kind === 'node' ? ['a', 'b', 'c'] : ['a'];
  }

  async start(): Promise<void> {
    await Promise.all([1, 2, 3].map((id) => this.open(this.reboot(id))));
    for (const group of this.groups) await this.program(1).node?.createGroup(group, { machine: 'notes' });
    await this.becomeWhole(1);
  }

  program(id: number): Program {
    const program = this.running.get(id);
    if (program === undefined) throw new Error(`n${id} is not running`);
    return program;
  }

  /** Cuts the power if it is on, and switches the machine on without starting its program. */
  reboot(id: number): number {
    this.#boots.get(id)?.powerOff();
    this.running.delete(id);
    const crashed = (error: unknown): void =>
      void this.failures.push({ id, code: 'thrown', text: String(error), exit: 70 } as never);
    this.#boots.set(id, this.#world.boot(id, crashed));
    return id;
  }

  async open(id: number): Promise<void> {
    const boot = this.#boots.get(id) as SimBoot;
    const open: Disk['open'] = (path, mode, done) =>
      boot.disk.open(this.refusesSnapshots && path.endsWith('.partial') ? 'no/such/folder' : path, mode, done);
    const files = { directory: 'data', disk: { ...boot.disk, open }, host: boot.host, segmentBytes: 8192, reserve: false };
    const options = {
      name: `n${id}`,
      members: { n1: 'sim://n1', n2: 'sim://n2', n3: 'sim://n3' },
      core: this.#setup.core(),
      host: boot.host,
      transport: boot.transport(`sim://n${id}`),
      onEvent: (event: NodeEvent) => void this.events.push({ ...event, id }),
      onFailure: (failure: Failure) => void this.failures.push({ ...failure, id }),
      ...this.#setup.options(boot),
    };
    if (this.#setup.kind === 'member') {
      const member = await openMember({
        ...options,
        limits: { snapshotGrowthBytes: 0 },
        state: notes,
        storage: fileStorage(files),
      });
      const isWhole = (): boolean => member.status().config.voters.length === 3 && member.status().config.members.length === 3;
      this.running.set(id, {
        execute: (_group, note) => member.execute(note),
        readLocal: () => member.read(({ checksum }) => checksum),
        isWhole: () => Promise.resolve(isWhole() && member.status().caughtUp && !member.status().joining),
        close: () => member.close(),
      });
      return;
    }
    const node = await openNode({ ...options, machines: { notes }, storage: fileSharedStorage(files) });
    const runs = (): boolean => node.metrics().includes(`quorate_node_replicas{state="running"} ${this.groups.length}\n`);
    this.running.set(id, {
      node,
      execute: (group, note) => node.group(group, { machine: 'notes' }).execute(note),
      readLocal: (group) => node.group(group, { machine: 'notes' }).read(({ checksum }) => checksum),
      isWhole: async () =>
        runs() && (await node.listGroups()).every(({ health, replicas }) => health === 'ok' && replicas.length === 3),
      close: () => node.close(),
    });
  }

  /** Writes one note to each group, and compares the replies with the model. */
  async write(id: number, text = 'note'): Promise<void> {
    for (const group of this.groups) {
      const note = `${text} ${group} ${++this.#notes} `.padEnd(60, '.');
      const model = this.#models.get(group) ?? structuredClone(notes.initial);
      this.#models.set(group, model);
      const reply = await this.program(id).execute(group, note);
      if (reply !== notes.apply(model, note)) this.wrongAnswers.push(`n${id} answered ${note} with ${reply}`);
    }
  }

  /** Waits until redundancy is restored, and compares the state on a machine with the model. */
  async becomeWhole(id: number): Promise<void> {
    while (!(await this.program(id).isWhole())) await this.pause(100);
    for (const [group, { checksum }] of this.#models)
      if ((await this.program(id).readLocal(group)) !== checksum) this.wrongAnswers.push(`n${id} has a wrong state of ${group}`);
  }

  /** Returns the log lines of a machine that contain a text. */
  logged(id: number, text: string): string[] {
    return this.events.flatMap((event) =>
      event.id === id && event.type === 'log' && event.text.includes(text) ? [event.text] : [],
    );
  }

  /** Returns the files of a data directory, without those that a repair has set aside. */
  async files(id: number, folder = 'data'): Promise<{ path: string; bytes: Buffer }[]> {
    const { disk } = this.#boots.get(id) as SimBoot;
    const found = [];
    for (const name of (await listFolder(disk, folder)) ?? []) {
      const path = `${folder}/${name}`;
      if (/^(?:journal|snapshots|replicas|\d+)$/u.test(name)) found.push(...(await this.files(id, path)));
      const bytes = await readFile(disk, path);
      if (bytes !== undefined) found.push({ path, bytes });
    }
    return found;
  }

  /** Flips a bit durably. Returns false if the file is gone. */
  flip(id: number, path: string, offset: number, bit = 0): Promise<boolean> {
    return flipBit((this.#boots.get(id) as SimBoot).disk, path, offset, bit);
  }

  /** Flips a bit in the first occurrence of a text in the files with this ending. */
  async flipText(id: number, ending: string, text: string): Promise<void> {
    const file = (await this.files(id)).find(({ path, bytes }) => path.endsWith(ending) && bytes.includes(text));
    if (file === undefined) throw new Error(`no ${ending} file of n${id} contains ${text}`);
    await this.flip(id, file.path, file.bytes.indexOf(text));
  }
}
