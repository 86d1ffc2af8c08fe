import type { CoreKind, Failure, Host } from '@quorate/interface';
import type { Member, MemberOptions } from '@quorate/member';
import { hostsWithFaults, processWarnings } from '@quorate/member/internal';
import { raft } from '@quorate/raft';
import type { ReplicaEvent, ReplicaStatus } from '@quorate/replica';
import type { SimMachines } from '@quorate/simulator';
import type { TimeDriver } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { createFor } from '../engines/machine-factory.ts';
import type { RealEngines } from '../engines/real-engines.ts';
import type { Named } from './cluster-types.ts';
import { checkMemberOptions } from './options.ts';
import type { GivenMemberOptions } from './options.ts';
import { forwarded, RunningProgram, segmentBytes } from './running-program.ts';

/** What the members of a test cluster share. */
export interface ClusterContext {
  readonly machines: SimMachines;
  readonly driver: TimeDriver;
  readonly engines: RealEngines;
  readonly names: readonly string[];
  readonly onStart: (member: object) => void;
  readonly open: (options: MemberOptions<never>) => Promise<Member>;
  /** Receives the failures that the test does not expect. */
  readonly failed: (error: unknown) => void;
}

export const clientUrlOf = (name: string): string => `sim://${name}-clients`;
const peerUrlOf = (name: string): string => `sim://${name}`;

/** The machine of one member, which outlives the member's crashes. */
export class MemberMachine {
  readonly name: string;
  readonly number: number;
  /** Set during a deploy, which reports the latest error in the log itself, and causes warnings on purpose. */
  deploy: { lastError?: string } | undefined;
  readonly #context: ClusterContext;
  #options: GivenMemberOptions;
  #running: RunningProgram | undefined;
  /** The member that was opened last. */
  #member: Named<Member> | undefined;

  constructor(name: string, context: ClusterContext, options: GivenMemberOptions) {
    this.name = name;
    this.number = context.names.indexOf(name) + 1;
    this.#context = context;
    this.#options = options;
  }

  get state(): GivenMemberOptions['state'] {
    return this.#options.state;
  }

  /** Undefined while the member is down or starting. */
  status(): ReplicaStatus | undefined {
    const status = this.#running?.isUp === true ? this.#member?.status() : undefined;
    return status?.state === 'running' ? status : undefined;
  }

  describe(): string {
    return this.status()?.role?.role ?? 'down';
  }

  /** Returns an object whose calls go to the member that was opened last. The first start must have succeeded. */
  handle(): Named<Member> {
    const current = (): Named<Member> => this.#member as Named<Member>;
    return forwarded(current(), (method, given) => (current()[method] as (...given: unknown[]) => unknown)(...given));
  }

  stop(reason: string): void {
    this.#running?.end(reason);
  }

  pause(ms: number): void {
    this.#running?.pause(ms);
  }

  crash(): void {
    this.stop(`${this.name} has crashed. Start it again with cluster.restart('${this.name}').`);
  }

  async start(changes: GivenMemberOptions = {}): Promise<void> {
    const { name } = this;
    const { machines, driver, engines, names, onStart, open, failed } = this.#context;
    const { stateMachine, core = raft(), onEvent, onFailure, ...others } = { ...this.#options, ...checkMemberOptions(changes) };
    this.#options = { ...this.#options, ...changes };
    this.crash();
    const boot = machines.boot(this.number, (error) => {
      failed(error);
      running.end(`${name} threw ${String(error)}`);
    });
    const running = (this.#running = new RunningProgram(boot, driver, {
      onEnd: () => engines.crash(name, machines.time),
      pace: (pending) => engines.pace(pending),
    }));
    hostsWithFaults.add(boot.host);
    const exit = (failure: Failure): void => {
      const { code, text } = failure;
      const reason = `${name} has stopped with ${code}: ${text}`;
      // Calls that the member fails by itself should get its error first.
      machines.time.at(machines.time.nowMs, () => running.end(reason));
      if (onFailure !== undefined) onFailure(failure, name);
      else if (code !== 'E_REMOVED') failed(Object.assign(new Error(reason), { code }));
    };
    try {
      const options = {
        ...others,
        ...(stateMachine && { stateMachine: engines.track(name, createFor(stateMachine, name)) }),
        ...((onEvent ?? this.deploy) && { onEvent: this.#eventHandler(onEvent, boot.host) }),
        name,
        members: Object.fromEntries(names.map((each) => [each, peerUrlOf(each)])),
        core: core as CoreKind<never>,
        transport: boot.transport(peerUrlOf(name)),
        clientTransport: boot.transport(clientUrlOf(name)),
        storage: fileStorage({ directory: name, disk: boot.disk, host: boot.host, reserve: false, segmentBytes }),
        host: boot.host,
        onFailure: exit,
      } satisfies Partial<MemberOptions<never>>;
      this.#member = { ...running.drive(await running.start(open(options as MemberOptions<never>), machines.time)), name };
    } catch (error) {
      running.end(`${name} could not start: ${String(error)}`);
      throw error;
    }
    onStart(this.#member);
  }

  #eventHandler(onEvent: GivenMemberOptions['onEvent'], host: Host): (event: ReplicaEvent) => void {
    const warn = processWarnings(host);
    return (event) => {
      if (this.deploy !== undefined && event.type === 'log' && event.level === 'error') this.deploy.lastError = event.text;
      if (onEvent !== undefined) onEvent(event, this.name);
      else if (this.deploy === undefined) warn(event);
    };
  }
}
