import type { GroupId } from '@quorate/groups/assembly';
import type { ApplySink, Index, SnapshotReader, SnapshotSink, Stamp, StateMachine } from '@quorate/interface';

/** The list of one group at one moment: its length, and a hash of its numbers. Every reply is such a state. */
export interface ListState {
  readonly group: GroupId;
  readonly length: number;
  readonly hash: number;
}

/** Called with each new state, and with the number that was appended unless the state comes from a snapshot. */
export type ListWatcher = (state: ListState, appended?: { readonly value: number; readonly index: Index }) => void;

/** The key of the only state machine that the nodes have. */
export const machineKey = 'simulated';

const stateBytes = 12;
/** Snapshots are padded, so that they take several chunks under the small limits of a plan. */
const snapshotBytes = 200;

/** Returns the command that appends a number, padded to about `bytes`. */
export function appendCommand(value: number, bytes: number): Uint8Array {
  const command = new Uint8Array(4 + bytes).fill(value);
  new DataView(command.buffer).setUint32(0, value);
  return command;
}

/** Decodes a reply or a snapshot. */
export function decodeState(bytes: Uint8Array): ListState {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return { group: view.getUint32(0), length: view.getUint32(4), hash: view.getUint32(8) };
}

/** A list to which commands append numbers. It knows its group's id, so that a reply shows which of the groups of a name gave it. */
export class ListMachine implements StateMachine {
  readonly name: string = 'list';
  readonly version: number;
  private state: ListState;
  private readonly watcher: ListWatcher;

  constructor(group: GroupId, watcher: ListWatcher, version = 1) {
    this.version = version;
    this.state = { group, length: 0, hash: 0 };
    this.watcher = watcher;
  }

  apply(command: Uint8Array, { index, version = 1 }: Stamp, out: ApplySink): void {
    const value = new DataView(command.buffer, command.byteOffset).getUint32(0);
    const { group, length, hash } = this.state;
    // The hash depends on the version, so replicas that disagree on it diverge.
    const mixed = Math.imul(hash ^ value ^ ((version - 1) << 24), 0x9e37_79b1);
    this.state = { group, length: length + 1, hash: (mixed ^ (mixed >>> 15)) >>> 0 };
    this.watcher(this.state, { value, index });
    out.reply(this.query());
  }

  query(): Uint8Array {
    return this.encode(stateBytes);
  }

  stateHash(): number {
    return this.state.hash;
  }

  snapshot(version = 1): SnapshotReader {
    let rest = this.encode(snapshotBytes);
    return {
      version,
      next(maxBytes) {
        const chunk = rest.subarray(0, maxBytes);
        rest = rest.subarray(maxBytes);
        return chunk.length === 0 ? undefined : chunk;
      },
      close: () => undefined,
    };
  }

  restore(): SnapshotSink {
    const bytes: number[] = [];
    return {
      write: (chunk) => void bytes.push(...chunk),
      finish: () => {
        this.state = { ...decodeState(Uint8Array.from(bytes)), group: this.state.group };
        this.watcher(this.state);
      },
    };
  }

  private encode(size: number): Uint8Array {
    const view = new DataView(new ArrayBuffer(size));
    view.setUint32(0, this.state.group);
    view.setUint32(4, this.state.length);
    view.setUint32(8, this.state.hash);
    return new Uint8Array(view.buffer);
  }
}
