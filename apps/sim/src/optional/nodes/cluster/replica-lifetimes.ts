import type { JournalBatch, MemberId, SharedStorage } from '@quorate/interface';
import type { SimMember } from '@quorate/simulator';
import type { NodeCluster } from './node-cluster.ts';

/** Checks the creation and the deletion of every replica, as its node's storage sees them. */
export class ReplicaLifetimes {
  /** The first batch of each replica that a restore or a revival has written. */
  readonly seeds: Map<MemberId, JournalBatch> = new Map();
  private readonly nodes: NodeCluster;
  /** The machines that were asked to create each member, and whether that became durable. */
  private readonly created = new Map<MemberId, { readonly machine: MemberId; isDurable: boolean }>();

  constructor(nodes: NodeCluster) {
    this.nodes = nodes;
  }

  /** Intercepts the calls of a storage. A stale data directory is not checked, because it has forgotten what its node did. */
  watch(machine: SimMember, storage: SharedStorage): SharedStorage {
    if (machine.record.isCopy) return storage;
    const { process } = machine;
    const [create, drop] = [storage.createReplica.bind(storage), storage.dropReplica.bind(storage)];
    storage.createReplica = (replica, ordinal, done) => {
      const creation = process?.alive === true ? this.creating(machine, replica.member) : { isDurable: false };
      create(replica, ordinal, (failure) => {
        creation.isDurable ||= failure === undefined;
        done(failure);
      });
    };
    storage.dropReplica = (member, ordinal, done) => {
      if (process?.alive === true) this.dropping(machine, member);
      drop(member, ordinal, done);
    };
    const storageOf = storage.storageOf.bind(storage);
    storage.storageOf = (member) => {
      const { journal, snapshots } = storageOf(member);
      const append = journal.append.bind(journal);
      journal.append = (batch) => {
        if (batch.snapshotMark?.id === `seed-m${member}`) this.seeds.set(member, batch);
        return append(batch);
      };
      return { journal, snapshots };
    };
    return storage;
  }

  private creating({ id, record }: SimMember, member: MemberId): { isDurable: boolean } {
    const before = this.created.get(member);
    if (before !== undefined && (before.machine !== id || (before.isDurable && !record.damaged)))
      this.violate(`node ${id} created member ${member}, which node ${before.machine} had created before`);
    const creation = { machine: id, isDurable: false };
    this.created.set(member, creation);
    return creation;
  }

  private dropping(machine: SimMember, member: MemberId): void {
    const { nodes } = this;
    nodes.count('replica deleted');
    if (nodes.broken.has(member)) nodes.count('failed replica replaced');
    const { directory } = nodes;
    for (const [id, { configs }] of nodes.groups) {
      const { voters, next } = configs.newest;
      if (directory?.groups.has(id) === true && (voters.includes(member) || next?.voters.includes(member) === true))
        this.violate(`node ${machine.id} deleted member ${member}, which is a voter of g${id}`);
    }
  }

  private violate(text: string): void {
    this.nodes.scene.world.ledger.violate('created-once', text);
  }
}
