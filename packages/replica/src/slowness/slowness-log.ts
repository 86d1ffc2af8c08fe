import type { ReplicaContext } from '../replica-context.ts';
import type { ReplicaStatus, SlowMember } from '../replica-status.ts';
import type { Cause } from './vitals.ts';

export type SlownessStatus = Pick<ReplicaStatus, 'slowMembers' | 'skewedClocks'>;

export const subjects: Readonly<Record<Cause, string>> = {
  'event-loop': 'the event loop is',
  disk: 'the disk is',
  link: 'the network is',
};

const explanations: Readonly<Record<Cause, readonly [what: string, advice: string]>> = {
  'event-loop': ['its event loop lags by', 'Check its CPU limit, and look for code that blocks it.'],
  disk: ['its writes to the disk take', 'Check its disk.'],
  link: ['its round trips to a majority take', 'Check its network.'],
};

function slowText({ name, cause, delayMs, othersMs }: SlowMember): string {
  const [what, advice] = explanations[cause];
  return `${name} is slow: ${what} ${Math.round(delayMs)} ms, against ${Math.round(othersMs)} ms on the others. ${advice}`;
}

function skewText(name: string, offsetMs: number): string {
  const offset = `${(Math.abs(offsetMs) / 1000).toFixed(1)} s ${offsetMs > 0 ? 'ahead of' : 'behind'}`;
  return `the wall clock of ${name} is ${offset} the others. Synchronize it, for example with NTP.`;
}

/** Logs when a member becomes slow or its clock wrong, and when that ends. A member speaks of itself, and a leader of all. */
export class SlownessLog<M> {
  private readonly member: ReplicaContext<M>;
  /** For each problem that was logged, the text that will end it, and the name of its member. */
  private open = new Map<string, string>();

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** `known` has the names of this member and of those that answer. A member that has fallen silent has not recovered. */
  update({ slowMembers = [], skewedClocks = [] }: SlownessStatus, own: string, known: readonly string[]): void {
    const { member, open } = this;
    this.open = new Map();
    const note = (name: string, ending: string, text: string): void => {
      if (!open.delete(ending)) {
        if (name !== own && !member.leading) return;
        member.log('warn', text);
      }
      this.open.set(ending, name);
    };
    for (const one of slowMembers) note(one.name, `${one.name} is no longer slow`, slowText(one));
    for (const { name, offsetMs } of skewedClocks)
      note(name, `the wall clock of ${name} agrees with the others again`, skewText(name, offsetMs));
    for (const [ending, name] of open) if (known.includes(name)) member.log('info', ending);
  }
}
