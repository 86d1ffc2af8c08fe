import { Alarm } from '@quorate/runtime/internal';
import { isPartitionMachineKey } from '../directory/partition-names.ts';
import { propose } from '../directory/propose.ts';
import type { ControlContext } from '../node/control-context.ts';

/** Records this node in the directory. */
export class Announcer {
  private readonly context: ControlContext;
  private readonly alarm: Alarm;
  /** With these, a partition that is created while this node is down can activate its version. */
  private readonly versions: Readonly<Record<string, number>> | undefined;
  private isBusy = true;

  constructor(context: ControlContext) {
    const kinds = [...context.options.machines].filter(([key]) => isPartitionMachineKey(key));
    const raised = kinds
      .map(([key, create]) => [key, create({ name: key }).version] as const)
      .filter(([, version]) => version > 1);
    this.context = context;
    this.versions = raised.length === 0 ? undefined : Object.fromEntries(raised);
    this.alarm = new Alarm(context.host, () => this.announce());
    this.alarm.setIn(0);
  }

  /** Announces the node again if the directory could hold its versions by now, and does not. */
  check(): void {
    const { directory, self, incarnation } = this.context;
    const known = directory.nodes.get(self);
    if (this.isBusy || this.versions === undefined || directory.versionInForce < 2) return;
    if (known?.incarnation !== incarnation || known.versions !== undefined) return;
    this.isBusy = true;
    this.alarm.setIn(0);
  }

  stop(): void {
    this.alarm.stop();
  }

  private announce(): void {
    const { directory, directoryReplica, options, self, incarnation, host, electionTimeoutMs } = this.context;
    const node = { id: self, name: options.name, ...options.locality, machines: [...options.machines.keys()], incarnation };
    const versions = directory.versionInForce >= 2 && this.versions !== undefined && { versions: this.versions };
    propose(directoryReplica, { do: 'announce', ...node, ...versions }, host.monotonicMs() + 4 * electionTimeoutMs, (error) => {
      if (error !== undefined) return this.alarm.setIn(electionTimeoutMs / 10);
      this.isBusy = false;
      return this.check();
    });
  }
}
