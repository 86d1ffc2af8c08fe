import type { Failure, Identity, ReplicaStorage, Storage } from '@quorate/interface';
import { versionedDiskId } from '@quorate/replica';
import type { HostingContext } from '../node/hosting-context.ts';
import type { ReplicaDescription } from './replica-description.ts';

/**
 * Returns a replica's part of the node's storage as a `Storage`. It has no files of its own for an identity or for the disks of its peers:
 * the directory's replica has checked those for the whole node before any other replica gets a link.
 */
export function replicaStorage(
  { storage, incarnation }: Pick<HostingContext, 'storage' | 'incarnation'>,
  description: ReplicaDescription,
): Storage {
  return new HostedStorage(storage, storage.storageOf(description.member), incarnation, description.stateMachine.version);
}

class HostedStorage implements Storage {
  readonly journal: Storage['journal'];
  readonly snapshots: Storage['snapshots'];
  private readonly node: Storage;
  private readonly incarnation: number;
  private readonly versionAtCreation: number;

  constructor(node: Storage, { journal, snapshots }: ReplicaStorage, incarnation: number, versionAtCreation: number) {
    this.node = node;
    this.journal = journal;
    this.snapshots = snapshots;
    this.incarnation = incarnation;
    this.versionAtCreation = versionAtCreation;
  }

  open(...[{ clusterId, member, name, protocol, machine }, done]: Parameters<Storage['open']>): void {
    const { incarnation } = this;
    const diskId = versionedDiskId('node', this.versionAtCreation);
    done({
      clusterId,
      member,
      name,
      protocol,
      diskId,
      incarnation,
      peerDisks: new Map(),
      ...(machine && { machine }),
    } satisfies Identity);
  }

  freeBytes(): number {
    return this.node.freeBytes?.() ?? Number.POSITIVE_INFINITY;
  }

  rememberPeer(_peer: number, _diskId: string, done: () => void): void {
    done();
  }

  close(done: (failure?: Failure) => void): void {
    this.journal.close(done);
  }
}
