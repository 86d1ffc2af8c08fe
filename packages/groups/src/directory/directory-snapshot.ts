import { decodeText, encodeText } from '@quorate/interface';
import type { Config, MemberId, MemberInfo, SnapshotReader, SnapshotSink } from '@quorate/interface';
import { parseReplicaUrl, replicaUrl } from '../identifiers.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import { DirectoryState } from './directory-state.ts';
import type { GroupRecord, NodeRecord, SpaceRecord } from './records.ts';

// A snapshot is a line of JSON for the counters and the nodes, and then one for each space and each group. A value that many groups
// share is written out once, wrapped in an array, and afterwards as its position among such values.

type Shared = number | readonly [unknown];
type Head = readonly [
  ordinal: number,
  lastGroup: GroupId,
  lastMember: MemberId,
  nodes: readonly NodeRecord[],
  groups: number,
  spaces?: number,
];
/** The details of a member that follow from its node and its role. */
type Role = Omit<MemberInfo, 'id' | 'peerUrls'> & { readonly node: NodeId };
type Genesis = readonly [id: number, voters: readonly MemberId[], learners: readonly MemberId[], members: readonly Pair[]];
type Pair = readonly [member: MemberId, shared: Shared];
type Settings = Pick<GroupRecord, 'machine' | 'placement' | 'isPinned' | 'seeding'>;
type Line = readonly [
  id: GroupId,
  name: string,
  revision: number,
  settings: Shared,
  geneses: readonly Genesis[],
  replicas: readonly (readonly [...Pair, genesis: number])[],
  rest?: Pick<GroupRecord, 'goal' | 'origin' | 'partition'>,
];

/** Returns a reader of the state as it is now. */
export function readSnapshot(state: DirectoryState): SnapshotReader {
  const { spaces } = state;
  const head: Head = [
    state.ordinal,
    state.lastGroup,
    state.lastMember,
    [...state.nodes.values()],
    state.groups.size,
    spaces.size,
  ];
  const records = [...spaces.byId.values(), ...spaces.hidden.values(), ...state.groups.values()].values();
  const positions = new Map<string, number>();
  const share = (value: unknown): Shared => {
    const key = JSON.stringify(value);
    const position = positions.get(key);
    if (position === undefined) positions.set(key, positions.size);
    return position ?? [value];
  };
  let rest = encodeText(`${JSON.stringify(head)}\n`);
  return {
    next(maxBytes) {
      if (rest.length === 0) {
        let text = '';
        for (const record of records) {
          text += `${JSON.stringify('replicas' in record ? lineOf(record, share) : record)}\n`;
          if (text.length >= 16_384) break;
        }
        rest = encodeText(text);
      }
      const chunk = rest.subarray(0, maxBytes);
      rest = rest.subarray(chunk.length);
      return chunk.length === 0 ? undefined : chunk;
    },
    close() {},
  };
}

function lineOf(group: GroupRecord, share: (value: unknown) => Shared): Line {
  const { id, name, revision, machine, placement, isPinned, seeding, replicas, goal, origin, partition } = group;
  const configs = [...new Set(replicas.flatMap(({ genesis }) => genesis ?? []))];
  const pairOf = (info: MemberInfo): Pair => [
    info.id,
    share({ node: parseReplicaUrl(info.peerUrls[0])?.node ?? 0, name: info.name, diskId: info.diskId, becomes: info.becomes }),
  ];
  const line = [
    id,
    name,
    revision,
    share({ machine, placement, isPinned, seeding }),
    configs.map((config) => [config.id, config.voters, config.learners, config.members.map(pairOf)] as const),
    replicas.map(({ member, node, genesis }) => [member, share(node), genesis ? configs.indexOf(genesis) : -1] as const),
  ] as const;
  if (goal === undefined && partition === undefined) return line;
  return [...line, { ...(goal && origin && { goal, origin }), ...(partition && { partition }) }];
}

function groupOf(
  [id, name, revision, settings, geneses, replicas, rest]: Line,
  resolve: (shared: Shared) => unknown,
): GroupRecord {
  const fields = resolve(settings) as Settings;
  const infoOf = ([member, shared]: Pair): MemberInfo => {
    const { node, name: nodeName, ...role } = resolve(shared) as Role;
    return { id: member, name: nodeName, peerUrls: [replicaUrl(node, member)], ...role };
  };
  const configs = geneses.map(([configId, voters, learners, members]): Config => {
    return { id: configId, voters, learners, members: members.map(infoOf) };
  });
  const placed = replicas.map(([member, node, i]) => {
    const genesis = configs[i];
    return { member, node: resolve(node) as NodeId, ...(genesis && { genesis }) };
  });
  return { id, name, revision, ...fields, replicas: placed, ...rest };
}

/** Returns a sink that passes the state in a snapshot to `done`. It throws if the snapshot is malformed or incomplete. */
export function restoreSnapshot(done: (state: DirectoryState) => void): SnapshotSink {
  const state = new DirectoryState();
  const values: unknown[] = [];
  const resolve = (shared: Shared): unknown => values[typeof shared === 'number' ? shared : values.push(shared[0]) - 1];
  let groups: number | undefined;
  let spaces = 0;
  let rest = new Uint8Array(0);
  const take = (line: unknown): void => {
    if (state.spaces.size < spaces) return state.spaces.put(line as SpaceRecord);
    if (groups !== undefined) return void state.put(groupOf(line as Line, resolve));
    let nodes: Head[3];
    [state.ordinal, state.lastGroup, state.lastMember, nodes, groups, spaces = 0] = line as Head;
    for (const node of nodes) state.nodes.set(node.id, node);
  };
  return {
    write(chunk) {
      const bytes = new Uint8Array(rest.length + chunk.length);
      bytes.set(rest);
      bytes.set(chunk, rest.length);
      rest = bytes;
      for (let end = rest.indexOf(0x0a); end >= 0; end = rest.indexOf(0x0a)) {
        take(JSON.parse(decodeText(rest.subarray(0, end)) ?? ''));
        rest = rest.subarray(end + 1);
      }
    },
    finish() {
      if (rest.length > 0 || state.groups.size !== groups) throw new Error('the snapshot of the directory is incomplete');
      done(state);
    },
  };
}
