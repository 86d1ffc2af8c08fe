import type { Failure, ReplicaStorage, Storage } from '@quorate/interface';
import { versionedDiskId } from '@quorate/replica/internal';
import type { EngineOwner } from '@quorate/replica/internal';
import type { HostingContext } from '../node/hosting-context.ts';
import type { ReplicaDescription } from './replica-description.ts';

type Node = Pick<HostingContext, 'storage' | 'incarnation' | 'diskId'>;

/**
 * Returns a replica's part of the node's storage as a `Storage`. It has no files of its own for an identity or for the disks of its peers:
 * the directory's replica has checked those for the whole node before any other replica gets a link.
 */
export function replicaStorage(node: Node, description: ReplicaDescription): Storage {
  return new HostedStorage(node, node.storage.storageOf(description.member), description.stateMachine.version);
}

class HostedStorage implements Storage {
  readonly journal: Storage['journal'];
  readonly snapshots: Storage['snapshots'];
  private readonly node: Node;
  private readonly versionAtCreation: number;

  constructor(node: Node, { journal, snapshots }: ReplicaStorage, versionAtCreation: number) {
    this.node = node;
    this.journal = journal;
    this.snapshots = snapshots;
    this.versionAtCreation = versionAtCreation;
  }

  open(...[{ clusterId, member, name, protocol, machine }, done]: Parameters<Storage['open']>): void {
    const { incarnation, diskId: nodeDiskId } = this.node;
    const diskId = versionedDiskId('node', this.versionAtCreation);
    const identity: EngineOwner = {
      clusterId,
      member,
      name,
      protocol,
      diskId,
      nodeDiskId,
      incarnation,
      peerDisks: new Map(),
      ...(machine && { machine }),
    };
    done(identity);
  }

  freeBytes(): number {
    return this.node.storage.freeBytes?.() ?? Number.POSITIVE_INFINITY;
  }

  rememberPeer(_peer: number, _diskId: string, done: () => void): void {
    done();
  }

  close(done: (failure?: Failure) => void): void {
    this.journal.close(done);
  }
}
