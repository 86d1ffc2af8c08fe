import type { HealthState } from '../health-state.ts';
import { sortInSlices, type Sliced } from '../slices.ts';
import type { Table } from '../table.ts';
import { serfHealth, type CheckRecord, type NodeRecord, type ServiceRecord } from './records.ts';

/** A change of the catalog. `service-changed` has the name in lower case, and also reports changes of checks and nodes. */
export type CatalogEvent =
  | { readonly kind: 'node-changed'; readonly node: string }
  | { readonly kind: 'service-changed'; readonly service: string }
  | { readonly kind: 'check-changed'; readonly node: string; readonly id: string };

/** The ordinal of the last change to the instances of a service, their checks or their nodes. The name is in lower case. */
interface ServiceIndex {
  readonly name: string;
  readonly index: number;
}

/** The key of a service or check in its table. Member names contain no NUL, so keys sort by node and then by id. */
export function keyOf(node: string, id: string): string {
  return `${node}\0${id}`;
}

/** The nodes, services and checks. Lists are sorted by node, then id. */
export class Catalog {
  readonly nodeTable: Table<NodeRecord>;
  readonly serviceTable: Table<ServiceRecord>;
  readonly checkTable: Table<CheckRecord>;
  /** Has a record for each name with instances. Its own index is that of the last command that left a name without any. */
  readonly indexTable: Table<ServiceIndex>;
  readonly #servicesByName = new Groups<ServiceRecord>((service) => service.name.toLowerCase());
  readonly servicesByNode: Groups<ServiceRecord> = new Groups<ServiceRecord>((service) => service.node);
  readonly checksByNode: Groups<CheckRecord> = new Groups<CheckRecord>((check) => check.node);
  readonly #checksByOwner = new Groups<CheckRecord>((check) => keyOf(check.node, check.serviceId));

  constructor(state: HealthState) {
    const idOf = ({ node, id }: OnNode): string => keyOf(node, id);
    this.nodeTable = state.table('nodes', { idOf: (node) => node.name });
    this.serviceTable = state.table<ServiceRecord>('services', {
      idOf,
      onChange: (before, after) => [this.#servicesByName, this.servicesByNode].forEach((by) => by.replace(before, after)),
    });
    this.checkTable = state.table<CheckRecord>('checks', {
      idOf,
      onChange: (before, after) => [this.checksByNode, this.#checksByOwner].forEach((by) => by.replace(before, after)),
    });
    this.indexTable = state.table('service-indexes', { idOf: (record) => record.name });
  }

  node(name: string): NodeRecord | undefined {
    return this.nodeTable.get(name);
  }

  /** Returns the name of the node that a client means, in any case. An unknown name is returned as it is. */
  nodeName(given: string): string {
    return (this.node(given) ?? this.nodes().find(({ name }) => name.toLowerCase() === given.toLowerCase()))?.name ?? given;
  }

  nodes(): NodeRecord[] {
    return [...this.nodeTable.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** True if the node exists and its `serfHealth` is passing. */
  isAlive(name: string): boolean {
    return this.check(name, serfHealth)?.status === 'passing';
  }

  service(node: string, id: string): ServiceRecord | undefined {
    return this.serviceTable.get(keyOf(node, id));
  }

  servicesOn(node: string): ServiceRecord[] {
    return this.servicesByNode.get(node);
  }

  /** Returns the instances of the service with this name, in any case. */
  instances(name: string): ServiceRecord[] {
    return this.#servicesByName.get(name.toLowerCase());
  }

  hasInstances(name: string): boolean {
    return this.#servicesByName.has(name.toLowerCase());
  }

  /** Returns the index of blocking queries for one service. It never falls, not even when the last instance is removed. */
  serviceIndex(name: string): number {
    return this.indexTable.get(name.toLowerCase())?.index ?? this.indexTable.index;
  }

  check(node: string, id: string): CheckRecord | undefined {
    return this.checkTable.get(keyOf(node, id));
  }

  /** Returns the checks of a node and of all its services. */
  checksOn(node: string): CheckRecord[] {
    return this.checksByNode.get(node);
  }

  /** Returns the checks of one instance or, if `serviceId` is empty, those of the node itself. */
  checksOf(node: string, serviceId: string): CheckRecord[] {
    return this.#checksByOwner.get(keyOf(node, serviceId));
  }
}

interface OnNode {
  readonly node: string;
  readonly id: string;
}

const byNodeAndId = (a: OnNode, b: OnNode): number => ((a.node === b.node ? a.id < b.id : a.node < b.node) ? -1 : 1);

/** A secondary index. It sorts its lists, because the order of insertion differs on a member that has restored a snapshot. */
class Groups<R extends OnNode> {
  readonly #groups = new Map<string, Set<R>>();
  readonly #groupOf: (record: R) => string;

  constructor(groupOf: (record: R) => string) {
    this.#groupOf = groupOf;
  }

  has(group: string): boolean {
    return this.#groups.has(group);
  }

  get(group: string): R[] {
    return [...(this.#groups.get(group) ?? [])].toSorted(byNodeAndId);
  }

  inSlices(group: string): Sliced<R[]> {
    return sortInSlices<R>(this.#groups.get(group) ?? [], byNodeAndId);
  }

  replace(before: R | undefined, after: R | undefined): void {
    if (before) {
      const records = this.#groups.get(this.#groupOf(before));
      records?.delete(before);
      if (records?.size === 0) this.#groups.delete(this.#groupOf(before));
    }
    if (after) this.#groups.set(this.#groupOf(after), (this.#groups.get(this.#groupOf(after)) ?? new Set<R>()).add(after));
  }
}
