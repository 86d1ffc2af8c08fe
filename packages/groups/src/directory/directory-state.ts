import type { Config, MemberId } from '@quorate/interface';
import { replicaUrl } from '../identifiers.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import { isRestoreCommand, isSpaceCommand, maxGroups } from './commands.ts';
import type { Command, Refusal, Result } from './commands.ts';
import { assertGroupChange } from './assert-group-change.ts';
import { applyRestoreCommand } from './apply-restore-command.ts';
import { isPartitionName } from './partition-names.ts';
import type { GroupRecord, NodeRecord, PlacedReplica } from './records.ts';
import { noGroup, noNode, outdated, partitionOnly, tooManyGroups } from './refusals.ts';
import { SpaceState } from './space-state.ts';

type Of<Kind extends Command['do']> = Extract<Command, { readonly do: Kind }>;

/** The directory's replicated state, and the rules by which commands change it. */
export class DirectoryState {
  ordinal = 0;
  lastGroup: GroupId = 0;
  lastMember: MemberId = 0;
  readonly nodes: Map<NodeId, NodeRecord> = new Map();
  readonly groups: Map<GroupId, GroupRecord> = new Map();
  /** Derived from `groups`. */
  readonly names: Map<string, GroupRecord> = new Map();
  readonly spaces: SpaceState = new SpaceState(this);
  onChange: (group: GroupId | undefined) => void = () => {};

  apply(command: Command): Result {
    if (isSpaceCommand(command)) return this.spaces.apply(command);
    if (isRestoreCommand(command)) return applyRestoreCommand(this, command);
    if (command.do === 'announce') return this.announce(command);
    if ('name' in command && isPartitionName(command.name)) return partitionOnly;
    if (command.do === 'create') return this.create(command);
    if (command.do === 'reserve') return this.reserve(command);
    if (command.do === 'drain' || command.do === 'fill' || command.do === 'remove') return this.changeNode(command);
    const group = this.groups.get(command.group);
    if (group === undefined) return noGroup;
    if (command.do === 'activate') return this.activate(group, command);
    if (command.do === 'abandon') return group.seeding === undefined ? outdated : this.drop(group);
    if (group.seeding !== undefined || ('revision' in command && command.revision !== group.revision)) return outdated;
    switch (command.do) {
      case 'place':
        return this.place(group, command);
      case 'setPlacement': {
        if (group.partition !== undefined) return partitionOnly;
        const { isPinned: _, ...unpinned } = group;
        return this.revise({ ...unpinned, placement: command.placement });
      }
      case 'move':
        return this.move(group, command);
      case 'joined':
        return this.joined(group, command);
      case 'moved':
        return this.moved(group, command);
      default:
        return this.spaces.needs(group) ? partitionOnly : this.drop(group);
    }
  }

  put(group: GroupRecord): GroupId {
    assertGroupChange(this, group);
    this.groups.set(group.id, group);
    if (group.seeding === undefined) this.names.set(group.name, group);
    this.spaces.onPut(group);
    this.onChange(group.id);
    return group.id;
  }

  private revise(group: GroupRecord): GroupId {
    return this.put({ ...group, revision: group.revision + 1 });
  }

  drop(group: GroupRecord): GroupId {
    const { id, name, seeding } = group;
    this.spaces.onDrop(group);
    this.groups.delete(id);
    if (seeding === undefined) this.names.delete(name);
    this.onChange(id);
    return id;
  }

  private announce({ id, name, region, zone, machine, machines, versions, incarnation }: Of<'announce'>): Result {
    const known = this.nodes.get(id);
    if (known !== undefined && known.incarnation > incarnation) return 0;
    const node = { id, name, region, zone, machine, machines, incarnation, isDraining: false };
    this.nodes.set(id, { ...node, ...marksOf(known), ...(versions && { versions }) });
    this.abandonSeeding(id, incarnation);
    this.onChange(undefined);
    return 0;
  }

  private changeNode(command: Of<'drain' | 'fill' | 'remove'>): Result {
    const node = this.nodes.get(command.node);
    if (node === undefined) return command.do === 'remove' ? 0 : noNode;
    if (command.do === 'drain') this.nodes.set(node.id, { ...node, isDraining: command.isDraining });
    else if (command.do === 'fill') {
      const { isFull: _, ...rest } = node;
      this.nodes.set(node.id, command.isFull ? { ...rest, isFull: true } : rest);
    } else {
      this.nodes.delete(node.id);
      this.abandonSeeding(node.id, Number.POSITIVE_INFINITY);
    }
    this.onChange(undefined);
    return 0;
  }

  private abandonSeeding(node: NodeId, before: number): void {
    for (const group of this.groups.values())
      if (group.seeding !== undefined && group.seeding.incarnation < before && group.replicas[0]?.node === node) this.drop(group);
  }

  private create({ name, machine, placement }: Of<'create'>): Result {
    const existing = this.names.get(name);
    if (existing !== undefined) return existing.machine === machine ? existing.id : nameTaken(existing);
    if (this.groups.size >= maxGroups) return tooManyGroups;
    return this.put({ id: ++this.lastGroup, name, machine, placement, revision: 0, replicas: [] });
  }

  private reserve({ name, machine, placement, node, incarnation }: Of<'reserve'>): Result {
    if (!this.nodes.has(node)) return noNode;
    if (incarnation < (this.nodes.get(node)?.incarnation ?? 0)) return outdated;
    if (this.groups.size >= maxGroups) return tooManyGroups;
    const replicas = this.found([node]);
    return this.put({ id: ++this.lastGroup, name, machine, placement, revision: 0, replicas, seeding: { incarnation } });
  }

  private activate({ seeding, ...group }: GroupRecord, { replaces }: Of<'activate'>): Result {
    if (seeding === undefined) return group.id;
    const owner = this.names.get(group.name);
    if (owner?.id !== replaces) return owner === undefined ? noGroup : nameTaken(owner);
    if (owner !== undefined) this.drop(owner);
    return this.revise(group);
  }

  private place(group: GroupRecord, { nodes }: Of<'place'>): Result {
    if (group.replicas.length > 0 || nodes.length === 0 || !nodes.every((node) => this.accepts(node, group))) return outdated;
    return this.revise({ ...group, replicas: this.found(nodes) });
  }

  private accepts(id: NodeId, { machine }: GroupRecord): boolean {
    const node = this.nodes.get(id);
    return node !== undefined && !node.isDraining && node.isFull !== true && node.machines.includes(machine);
  }

  private found(nodes: readonly NodeId[]): readonly PlacedReplica[] {
    this.lastMember += nodes.length;
    // Among equal logs ZAB elects the highest id, which therefore goes to the first node.
    const replicas = nodes.map((node, i) => ({ member: this.lastMember - i, node }));
    const members = replicas.map(({ member, node }) => ({
      id: member,
      name: this.nodes.get(node)?.name ?? '',
      peerUrls: [replicaUrl(node, member)],
      diskId: '',
    }));
    const genesis: Config = { id: 0, voters: members.map(({ id }) => id), learners: [], members };
    return replicas.map(({ member, node }) => ({ member, node, genesis }));
  }

  private move(group: GroupRecord, { keep, add, pin }: Of<'move'>): Result {
    const { replicas } = group;

    const named = replicas.filter(({ member }) => keep.includes(member));
    // A replica on a removed node always leaves, because the node that replaces that one may have the same name.
    const kept = named.filter(({ node }) => this.nodes.has(node));
    const nodes = new Set([...kept.map(({ node }) => node), ...add]);
    const isValid = named.length === keep.length && nodes.size === kept.length + add.length && nodes.size > 0;
    if (replicas.length === 0 || !isValid || !add.every((node) => this.accepts(node, group))) return outdated;
    const joiners = add.map((node) => ({ member: ++this.lastMember, node }));
    // A joiner without a genesis has not been created, so it can be forgotten at once.
    const staying = replicas.filter((replica) => replica.genesis !== undefined || kept.includes(replica));
    return this.revise({
      ...group,
      replicas: [...staying, ...joiners],
      origin: group.origin ?? replicas.map(({ member }) => member),
      goal: [...kept, ...joiners].map(({ member }) => member),
      ...(pin === true && { isPinned: true }),
    });
  }

  private joined(group: GroupRecord, { config }: Of<'joined'>): Result {
    const joins = ({ member, genesis }: PlacedReplica): boolean => genesis === undefined && config.learners.includes(member);
    if (config.next !== undefined || !group.replicas.some(joins)) return outdated;
    const replicas = group.replicas.map((replica) => (joins(replica) ? { ...replica, genesis: config } : replica));
    return this.put({ ...group, replicas });
  }

  private moved({ goal: _goal, origin: _origin, ...group }: GroupRecord, { configId, voters }: Of<'moved'>): Result {
    const replicas = group.replicas.filter(({ member }) => voters.includes(member));
    // A configuration proves that a member was removed only if it is not older than the one in which the member joined.
    const isStale = group.replicas.some(({ genesis }) => genesis === undefined || genesis.id > configId);
    if (isStale || replicas.length === 0 || replicas.length < voters.length) return outdated;
    return this.revise({ ...group, replicas });
  }
}

/** Returns the fields of a node that outlast its announcements. */
function marksOf(node: NodeRecord | undefined): Partial<NodeRecord> {
  return node === undefined ? {} : { isDraining: node.isDraining, ...(node.isFull && { isFull: true }) };
}

function nameTaken({ name, machine }: GroupRecord): Refusal {
  const text = `the group ${JSON.stringify(name)} exists, with the state machine ${JSON.stringify(machine)}. Choose another name, or drop that group first.`;
  return { code: 'E_GROUP_EXISTS', text };
}
