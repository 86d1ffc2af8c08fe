import { isBytes } from '@quorate/interface';
import type { AnswerReader, ApplySink, Stamp, StateMachine } from '@quorate/interface';
import { applicationKey } from '@quorate/replica/internal';
import type { Application } from '@quorate/replica/internal';
import type { Ledger, MemberRecord } from './ledger.ts';

/** The simulated duration of reads. Undefined: reads take no time. */
export interface ReadCosts {
  /** The time to compute a whole response in one turn. */
  readonly wholeMs: number;
  /** The time to compute one chunk of a streamed response. */
  readonly stepMs: number;
}

/** What `recordingMachine` needs to record the calls of a state machine. */
export interface MachineRecorder {
  readonly ledger: Ledger;
  readonly record: MemberRecord;
  /** Charges the simulated cost of a whole response, or of one chunk, to the current turn. */
  readonly spend: (what: keyof ReadCosts) => void;
}

/** Wraps a state machine so that the ledger records the applied commands. */
export function recordingMachine(machine: StateMachine, watch: MachineRecorder): StateMachine {
  const { ledger, record, spend } = watch;
  return {
    name: machine.name,
    version: machine.version,
    ...mutationHooks(machine),
    ...(machine.durable && { durable: machine.durable }),
    ...(machine.prepare && { prepare: machine.prepare.bind(machine) }),
    ...(machine.recognizes && { recognizes: machine.recognizes.bind(machine) }),
    ...(machine.duties && {
      duties: (tenure) => {
        record.hasDuties = tenure !== undefined;
        machine.duties?.(tenure);
      },
    }),
    ...(machine.versionActivated && { versionActivated: machine.versionActivated.bind(machine) }),
    ...(machine.tidy && { tidy: machine.tidy.bind(machine) }),
    ...(machine.stateHash && { stateHash: machine.stateHash.bind(machine) }),
    apply: (command, stamp, out) => {
      const applied = (): void => ledger.applied(record, command, stamp);
      if (!applyInSteps(machine, { command, stamp, out }, applied)) applied();
    },
    query: (request) => {
      spend('wholeMs');
      return machine.query(request);
    },
    ...recordingRead(machine, spend),
    snapshot: (version) => {
      if (machine.durable !== undefined)
        ledger.violate('true-engines', `member ${record.id} asked a state on disk for a snapshot`);
      return machine.snapshot(version);
    },
    usesTime: machine.usesTime,
    ...(machine.compareStates === true && { compareStates: true }),
    ...(machine.stateHashInSteps && { stateHashInSteps: machine.stateHashInSteps.bind(machine) }),
    ...(machine.snapshotBytes && { snapshotBytes: machine.snapshotBytes.bind(machine) }),
    restore: (version) => {
      const sink = machine.restore(version);
      return {
        write: (chunk) => sink.write(chunk),
        finish: () => {
          sink.finish();
          ledger.restored(record);
        },
      };
    },
  };
}

/** Without its application, the replica would run the mutations of a state as commands, and would apply patches unchecked. */
function mutationHooks(machine: StateMachine): object {
  const application = Reflect.get(machine, applicationKey) as Application | undefined;
  if (application === undefined) return {};
  return {
    [applicationKey]: application,
    memoryUse: machine.memoryUse?.bind(machine),
    grows: machine.grows?.bind(machine),
  };
}

/** Applies a command. Returns true if it needs further turns; `applied` is then called after the last of them. */
function applyInSteps(
  machine: StateMachine,
  { command, stamp, out }: { readonly command: Uint8Array; readonly stamp: Stamp; readonly out: ApplySink },
  applied: () => void,
): boolean {
  if (out.goOn === undefined) {
    machine.apply(command, stamp, out);
    return false;
  }
  let isLong = false;
  machine.apply(command, stamp, {
    awaited: out.awaited,
    reply: (result) => out.reply(result),
    emit: (event) => out.emit(event),
    goOn: (step) => {
      isLong = true;
      out.goOn?.(() => {
        const isDone = step();
        if (isDone) applied();
        return isDone;
      });
    },
  });
  return isLong;
}

/** Wraps `read`, if the state machine has it. Otherwise every response is computed in one turn by `query`. */
function recordingRead(machine: StateMachine, spend: MachineRecorder['spend']): Pick<StateMachine, 'read'> {
  const read = machine.read?.bind(machine);
  if (read === undefined) return {};
  return {
    read: (request) => {
      spend('stepMs');
      const answer = read(request);
      return isBytes(answer) ? answer : recordingAnswer(answer, spend);
    },
  };
}

function recordingAnswer(answer: AnswerReader, spend: MachineRecorder['spend']): AnswerReader {
  return {
    get bytes() {
      return answer.bytes;
    },
    next: (maxBytes) => {
      spend('stepMs');
      return answer.next(maxBytes);
    },
    close: () => answer.close(),
  };
}
