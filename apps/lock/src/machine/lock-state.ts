import type { SnapshotReader } from '@quorate/interface';
import { LockDesk } from './locks/lock-desk.ts';
import { LockTable } from './locks/lock-table.ts';
import { Moments, type Recorded } from './moments.ts';
import { NodeLockDesk } from './nodes/node-lock-desk.ts';
import { NodeTree } from './nodes/node-tree.ts';
import { treeVersion } from './nodes/tree-commands.ts';
import { TreeDesk } from './nodes/tree-desk.ts';
import { SessionBook } from './sessions/session-book.ts';

/** The whole replicated state. */
export class LockState {
  readonly moments: Moments = new Moments();
  readonly sessions: SessionBook = new SessionBook(this.moments);
  readonly table: LockTable = new LockTable(this.moments);
  readonly desk: LockDesk = new LockDesk(this.table, this.sessions);
  readonly tree: NodeTree = new NodeTree(this.moments);
  readonly treeDesk: TreeDesk = new TreeDesk(this.tree, this.sessions, this.moments);
  readonly nodeLocks: NodeLockDesk = new NodeLockDesk({
    tree: this.tree,
    writes: this.treeDesk.writes,
    sessions: this.sessions,
    table: this.table,
  });

  /** Reads sessions, names in use, ended requests, nodes and connections. Each kind is in an order that a restored member keeps. */
  snapshot(): SnapshotReader {
    const { sessions, table } = this;
    const parts: Recorded[] = [...sessions.all(), ...table.all()];
    for (const { id } of sessions.all()) {
      const party = table.party(id);
      if (party?.remembers === true) parts.push(party);
    }
    const ofTree = [...this.tree.parts(), ...this.treeDesk.attachments.values()];
    const version = ofTree.length === 0 ? 1 : treeVersion;
    return Object.assign(this.moments.begin({ kind: 'head', version, token: table.token }, parts.concat(ofTree)), { version });
  }
}
