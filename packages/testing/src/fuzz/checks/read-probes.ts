import type { Client } from '@quorate/client';
import { at } from '@quorate/interface';
import type { Index, StateMachine } from '@quorate/interface';
import { clientUrl } from '@quorate/simulator/internal';
import type { SimClientProcess, SimulationContext } from '@quorate/simulator';
import { connectClient } from '../simulation/clients.ts';
import { areEqual } from './model.ts';
import { noop, numbered } from './numbered-machine.ts';

const probe = numbered(noop, new Uint8Array(0));
const timeoutMs = 1000;

/** A client that reads from one member only. */
interface Reader extends SimClientProcess {
  readonly member: number;
  client?: Client;
  isBusy: boolean;
}

/**
 * Checks that a core's reads are linearizable, without knowing anything about the state.
 *
 * After each acknowledged command, one member gets a linearizable read, which it answers with the index of the last command that it has
 * applied. All members apply the same commands in the same order, so that index names a state. Reads are linearizable if none returns an older
 * state than a command or a read that had ended before it began.
 */
export class ReadProbes {
  /** The number of reads that were answered and checked. */
  checked = 0;
  private readonly scene: SimulationContext;
  private readonly readers: readonly Reader[];
  /** The highest index that any client has seen. */
  private seen: Index = 0;

  constructor(scene: SimulationContext) {
    this.scene = scene;
    const { voters, learners } = scene.plan;
    this.readers = Array.from({ length: voters + learners }, (_, i) => ({
      ...scene.world.client(),
      member: i + 1,
      isBusy: false,
    }));
  }

  /** Records that the command at `index` was acknowledged, and starts a read. The call's `id` chooses the member, so shrinking keeps it. */
  acknowledged(index: Index, id: number): void {
    this.seen = Math.max(this.seen, index);
    const reader = at(this.readers, id % this.readers.length);
    reader.process.input(() => this.read(reader));
  }

  private read(reader: Reader): void {
    if (reader.isBusy) return;
    const { seen } = this;
    const deadlineMs = reader.process.host.monotonicMs() + timeoutMs;
    reader.isBusy = true;
    reader.client ??= connectClient(reader, [clientUrl(reader.member)]);
    reader.client.query(probe, { consistency: 'linearizable', deadlineMs }, (error, reply) => {
      reader.isBusy = false;
      if (error !== undefined || reply?.length !== 8) return;
      const index = new DataView(reply.buffer, reply.byteOffset).getFloat64(0);
      this.checked++;
      this.seen = Math.max(this.seen, index);
      if (index >= seen) return;
      const text = `a linearizable read at member ${reader.member} returned the stale state of entry ${index}`;
      this.scene.world.ledger.violate('linearizable', `${text}, although a client had seen entry ${seen} before the read began`);
    });
  }
}

/** Lets a state machine answer the reads of {@link ReadProbes}. After a restore it knows no index until the next command, and answers nothing. */
export function answeringProbes<Machine extends StateMachine>(machine: Machine): Machine {
  let applied: Index | undefined = 0;
  const answer = (): Uint8Array => {
    const bytes = new Uint8Array(applied === undefined ? 0 : 8);
    if (applied !== undefined) new DataView(bytes.buffer).setFloat64(0, applied);
    return bytes;
  };
  const read = machine.read?.bind(machine);
  const changes: Partial<StateMachine> = {
    apply(command, stamp, out) {
      applied = stamp.index;
      machine.apply(command, stamp, out);
    },
    restore(version) {
      applied = undefined;
      return machine.restore(version);
    },
    query: (request) => (areEqual(request, probe) ? answer() : machine.query(request)),
    ...(read && { read: (request, ...rest) => (areEqual(request, probe) ? answer() : read(request, ...rest)) }),
  };
  return { ...machine, ...changes };
}
