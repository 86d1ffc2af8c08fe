import { invariant } from '@quorate/interface';
import type { Stamp, StateMachine, Tenure } from '@quorate/interface';
import { wrappedMutations } from '@quorate/member/internal';

const headBytes = 4;

/** The number of commands that only load or probe the cluster, and never reach the user's code. */
export const noop = 0xffff_ffff;
/** The number of commands that the state machine's leader tasks propose. */
export const leaderTask = 0xffff_fffe;

/** Puts the number of a call in front of its command, so that equal commands can be told apart, also after `prepare`. */
export function numbered(id: number, command: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(headBytes + command.length);
  new DataView(bytes.buffer).setUint32(0, id);
  bytes.set(command, headBytes);
  return bytes;
}

function numberOf(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
}

/**
 * Wraps a state machine for {@link numbered} commands. `applying` sees each of the user's commands or patches just before the machine does,
 * and `preparing` surrounds each call of its `prepare`.
 */
export function numberedMachine(
  machine: StateMachine,
  applying: (id: number, command: Uint8Array, stamp: Stamp) => void,
  preparing: (id: number, command: Uint8Array, run: () => Uint8Array) => Uint8Array,
): StateMachine {
  invariant(machine.durable === undefined, 'a state on disk must be given as one of EngineCopies');
  const prepare = machine.prepare?.bind(machine);
  const duties = machine.duties?.bind(machine);
  const wrapper: StateMachine = {
    name: machine.name,
    version: machine.version,
    apply(bytes, stamp, out) {
      const id = numberOf(bytes);
      if (id === noop) return;
      const command = bytes.subarray(headBytes);
      applying(id, command, stamp);
      machine.apply(command, stamp, out);
    },
    query: (request) => machine.query(request),
    snapshot: (version) => machine.snapshot(version),
    restore: (version) => machine.restore(version),
    ...(prepare && {
      prepare(bytes, stamp) {
        const id = numberOf(bytes);
        if (id === noop) return bytes;
        const command = bytes.subarray(headBytes);
        const prepared = preparing(id, command, () => prepare(command, stamp));
        return numbered(id, prepared);
      },
    }),
    ...(duties && { duties: (tenure) => duties(tenure && numberedTenure(tenure)) }),
    ...(machine.read && { read: machine.read.bind(machine) }),
    ...(machine.versionActivated && { versionActivated: machine.versionActivated.bind(machine) }),
    ...(machine.tidy && { tidy: machine.tidy.bind(machine) }),
    usesTime: machine.usesTime,
    ...(machine.snapshotBytes && { snapshotBytes: machine.snapshotBytes.bind(machine) }),
  };
  return { ...wrapper, ...wrappedMutations(machine, { prepare: wrapper.prepare?.bind(wrapper), unwrap }) };
}

function unwrap(bytes: Uint8Array): Uint8Array | undefined {
  return numberOf(bytes) === noop ? undefined : bytes.subarray(headBytes);
}

function numberedTenure(tenure: Tenure): Tenure {
  return {
    number: tenure.number,
    now: () => tenure.now(),
    clusterMs: tenure.clusterMs,
    ageMs: tenure.ageMs,
    at: (deadlineMs, run) => tenure.at(deadlineMs, run),
    propose: (command) => tenure.propose(numbered(leaderTask, command)),
  };
}
