import { crc32 } from '@quorate/interface';
import type { ApplySink, SnapshotReader, SnapshotSink, Stamp, StateMachine } from '@quorate/interface';
import type { GroupId, NodeId } from '../identifiers.ts';
import { decodeList, encodeJson, isCommand, versionOf } from './commands.ts';
import type { Command, Refusal, Result } from './commands.ts';
import { readSnapshot, restoreSnapshot } from './directory-snapshot.ts';
import { DirectoryState } from './directory-state.ts';
import type { DirectoryView, GroupRecord, HiddenSpace, NodeRecord, PartitionRecord, SpaceId, SpaceRecord } from './records.ts';
import { olderNodes } from './refusals.ts';

const malformed: Refusal = { code: 'E_USAGE', text: 'the directory does not know this command. Run one release on all nodes.' };

/** The state machine of the directory group, which records the nodes, the spaces, the groups, and where their replicas are. */
export class DirectoryMachine implements StateMachine, DirectoryView {
  readonly name: string = 'quorate-directory';
  readonly version: number = 2;
  readonly usesTime: boolean = false;
  versionInForce = 1;
  private state = new DirectoryState();
  private readonly listeners = new Set<(group: GroupId | undefined) => void>();

  constructor() {
    this.adopt(this.state);
  }

  get ordinal(): number {
    return this.state.ordinal;
  }

  get nodes(): ReadonlyMap<NodeId, NodeRecord> {
    return this.state.nodes;
  }

  get groups(): ReadonlyMap<GroupId, GroupRecord> {
    return this.state.groups;
  }

  get spaces(): ReadonlyMap<SpaceId, SpaceRecord> {
    return this.state.spaces.byId;
  }

  get hiddenSpaces(): ReadonlyMap<SpaceId, HiddenSpace> {
    return this.state.spaces.hidden;
  }

  get settingsLength(): number {
    return this.state.spaces.settingsLength;
  }

  spaceNamed(name: string): SpaceRecord | undefined {
    return this.state.spaces.byName.get(name);
  }

  partitionsOf(space: SpaceId): PartitionRecord[] {
    return this.state.spaces.partitionsOf(space);
  }

  named(name: string): GroupRecord | undefined {
    return this.state.names.get(name);
  }

  watch(listener: (group: GroupId | undefined) => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  apply(entry: Uint8Array, { ordinal }: Stamp, out: ApplySink): void {
    this.state.ordinal = ordinal;
    const results = decodeList(entry).map((command) => (isCommand(command) ? this.execute(command) : malformed));
    if (out.awaited) out.reply(encodeJson(results));
  }

  /** Nodes read their own copy. A query serves only to wait until that copy is current. */
  query(): Uint8Array {
    return new Uint8Array(0);
  }

  /** The state holds nothing of a version before that is active, so older nodes can read the snapshot until then. */
  snapshot(): SnapshotReader {
    return { ...readSnapshot(this.state), version: this.versionInForce };
  }

  versionActivated(version: number): void {
    this.versionInForce = version;
    this.state.onChange(undefined);
  }

  restore(): SnapshotSink {
    return restoreSnapshot((state) => this.adopt(state));
  }

  stateHash(): number {
    const reader = this.snapshot();
    let hash = 0;
    for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) hash = crc32(chunk, hash);
    return hash;
  }

  private execute(command: Command): Result {
    return versionOf(command) > this.versionInForce ? olderNodes : this.state.apply(command);
  }

  private adopt(state: DirectoryState): void {
    this.state = state;
    state.onChange = (group) => {
      for (const listener of this.listeners) listener(group);
    };
    state.onChange(undefined);
  }
}
