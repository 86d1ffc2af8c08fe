import type { AttachmentRecord } from '@quorate/codec-protobuf/lock';
import type { ApplySink } from '@quorate/interface';
import { errorCodes, opCodes } from '../../jute/codes.ts';
import type { ErrorCode } from '../../jute/codes.ts';
import { JuteReader } from '../../jute/jute-reader.ts';
import { JuteWriter } from '../../jute/jute-writer.ts';
import { beginReply, endReply, readIdentities } from '../../jute/records.ts';
import type { Identity } from '../../jute/records.ts';
import { limitsSessions } from '../lock-limits.ts';
import type { MemoryBudget } from '../memory-budget.ts';
import type { CopyOnWrite } from '../copy-on-write.ts';
import type { SessionRegistry, SessionOwner } from '../sessions/session-registry.ts';
import { Attachment } from './attachment.ts';
import { specialPaths } from './znode-path.ts';
import type { ZnodeTree } from './znode-tree.ts';
import { ZnodeWrites } from './znode-writes.ts';
import type { WriteClient } from './znode-writes.ts';
import { readConnect, replyAt, treeCommandKinds, verdicts } from './tree-commands.ts';
import type { ConnectFields } from './tree-commands.ts';
import { treeLimits, weightOf } from './tree-limits.ts';
import type { Znode } from './znode.ts';
import { readMulti, readWrite } from './write-request.ts';

const noBytes = new Uint8Array(0);

/** Applies the znode commands of ZooKeeper clients, and deletes a session's ephemeral znodes when it ends. */
export class TreeCommandHandler implements SessionOwner {
  readonly writes: ZnodeWrites;
  readonly attachments: Map<number, Attachment> = new Map();
  private readonly tree: ZnodeTree;
  private readonly sessions: SessionRegistry;
  private readonly copyOnWrite: CopyOnWrite;
  private readonly answer = new JuteWriter();

  constructor(tree: ZnodeTree, sessions: SessionRegistry, copyOnWrite: CopyOnWrite, budget: MemoryBudget) {
    this.tree = tree;
    this.sessions = sessions;
    this.copyOnWrite = copyOnWrite;
    this.writes = new ZnodeWrites(tree, budget);
    sessions.addOwner(this);
  }

  /**
   * Applies a command and sends its reply. Returns false, with no effect and no reply, if the command is malformed or of another
   * kind.
   */
  apply(command: Uint8Array, out: ApplySink): boolean {
    const reader = new JuteReader(command, 2);
    switch (command[1]) {
      case treeCommandKinds.write:
        return this.write(reader, out);
      case treeCommandKinds.connect:
        return this.connect(readConnect(reader), out);
      case treeCommandKinds.reap:
        return this.reap();
      case treeCommandKinds.listMembers:
        return this.listMembers(reader);
      default:
        return false;
    }
  }

  sessionEnded(session: number): void {
    const attachment = this.attachments.get(session);
    if (attachment !== undefined) this.copyOnWrite.touch(attachment);
    this.attachments.delete(session);
    for (const node of this.tree.ephemeralsOf(session)) this.writes.remove(node);
  }

  /** Adds a connection record from a snapshot. Returns false if its session is missing or already has one. */
  restore(record: AttachmentRecord): boolean {
    if (this.attachments.has(record.session) || this.sessions.get(record.session) === undefined) return false;
    this.attachments.set(record.session, new Attachment(this.copyOnWrite.begun, record));
    return true;
  }

  private connect(fields: ConnectFields | undefined, out: ApplySink): boolean {
    if (fields === undefined) return false;
    const { tree } = this;
    const { ordinal } = tree.stamp;
    // Everything that the client has seen precedes this command in the log, so a member that has applied it is at least as up to
    // date as the client.
    const outcome =
      fields.lastZxid > tree.advance() ? verdicts.refused : fields.session === 0 ? this.open(fields, out) : this.resume(fields);
    if (typeof outcome === 'number') {
      if (out.awaited) out.reply(this.answer.int(outcome).take());
      return true;
    }
    tree.emit({ type: 'attached', session: outcome.session, attachment: ordinal });
    if (out.awaited) out.reply(this.answer.int(verdicts.applied).long(outcome.session).long(ordinal).take());
    return true;
  }

  private open({ timeoutMs, fingerprint, name }: ConnectFields, out: ApplySink): Attachment | number {
    const { stamp } = this.tree;
    const session = this.sessions.open({ kind: 'open-session', ttlMs: timeoutMs, name, metadata: noBytes }, stamp, out);
    if (typeof session === 'string') return verdicts.refused;
    const attachment = new Attachment(this.copyOnWrite.begun, {
      session: session.id,
      fingerprint,
      ordinal: stamp.ordinal,
      sequence: 0,
    });
    this.attachments.set(session.id, attachment);
    return attachment;
  }

  private resume({ session, timeoutMs, fingerprint }: ConnectFields): Attachment | number {
    const attachment = this.attachments.get(session);
    if (attachment?.hasFingerprint(fingerprint) !== true) return verdicts.expired;
    if (!this.sessions.renewWith(session, timeoutMs, this.tree.stamp)) return verdicts.refused;
    this.copyOnWrite.touch(attachment);
    attachment.ordinal = this.tree.stamp.ordinal;
    attachment.sequence = 0;
    return attachment;
  }

  private write(reader: JuteReader, out: ApplySink): boolean {
    const session = reader.long();
    const ordinal = reader.long();
    const sequence = reader.long();
    const client = new LoggedClient(session, reader.buffer() ?? noBytes);
    const xid = reader.int();
    const type = reader.int();
    if (reader.failed) return false;
    const attachment = this.attachments.get(session);
    const isAttached = attachment?.ordinal === ordinal;
    if (!isAttached || sequence !== attachment.sequence) {
      if (out.awaited)
        out.reply(this.answer.int(isAttached && sequence > attachment.sequence ? verdicts.early : verdicts.stale).take());
      return true;
    }
    this.copyOnWrite.touch(attachment);
    attachment.sequence += 1;
    const zxid = this.tree.advance();
    const reply = out.awaited ? beginReply(this.answer.int(verdicts.applied).long(sequence), xid, zxid) : undefined;
    if (type === opCodes.closeSession) this.sessions.close(session, out);
    const error = type === opCodes.closeSession ? errorCodes.ok : this.run(type, reader, client, reply);
    if (reply !== undefined) out.reply(endReply(reply, error, replyAt));
    return true;
  }

  private run(type: number, reader: JuteReader, client: WriteClient, reply: JuteWriter | undefined): ErrorCode {
    if (type !== opCodes.multi) {
      const request = readWrite(type, reader);
      return request === undefined ? errorCodes.marshalling : this.writes.run(request, client, reply);
    }
    const requests = readMulti(reader);
    if (requests === undefined) return errorCodes.marshalling;
    this.writes.multi(requests, client, reply);
    return errorCodes.ok;
  }

  private reap(): boolean {
    const { stamp } = this.tree;
    const due: Znode[] = [];
    let weight = 0;
    for (const node of this.tree.eachPerishable()) {
      if (weight >= treeLimits.reaped) break;
      const maxAgeMs = node.isContainer ? (node.created === 0 ? treeLimits.unusedContainerMs : -1) : node.ttlMs;
      if (node.childCount > 0 || stamp.clusterMs - node.changedMs <= maxAgeMs) continue;
      due.push(node);
      weight += limitsSessions(stamp) ? weightOf(node.path.length) : 1;
    }
    for (const node of due) this.writes.remove(node);
    return true;
  }

  private listMembers(reader: JuteReader): boolean {
    const node = this.tree.get(specialPaths.config);
    const version = reader.int();
    const text = reader.buffer();
    if (!reader.failed && node?.version === version) this.tree.setData(node, text);
    return !reader.failed;
  }
}

/** The client of a logged write. Its identities are decoded lazily, because checks of the open ACL do not need them. */
class LoggedClient implements WriteClient {
  readonly session: number;
  private readonly encoded: Uint8Array;
  private decoded: readonly Identity[] | undefined;

  constructor(session: number, encoded: Uint8Array) {
    this.session = session;
    this.encoded = encoded;
  }

  get identities(): readonly Identity[] {
    return (this.decoded ??= readIdentities(new JuteReader(this.encoded)));
  }
}
