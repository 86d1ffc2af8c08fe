import { errorCodes, opCodes } from '../../jute/codes.ts';
import type { ErrorCode } from '../../jute/codes.ts';
import { intAt, JuteReader } from '../../jute/jute-reader.ts';
import type { JuteWriter } from '../../jute/jute-writer.ts';
import { beginReply, endRefusalWithToken, endReply } from '../../jute/records.ts';
import { lockQueries } from '../../machine/lock-commands.ts';
import { authenticate, continueSasl, whoAmI } from './authentication.ts';
import type { RequestContext } from './request-context.ts';
import { getEphemerals, getLifetime, multiRead, readZnode } from './znode-reads.ts';
import { reconfig } from './reconfig.ts';
import { addWatch, findWatches, setWatches } from './watch-requests.ts';

/**
 * How a request is ordered within its connection. A `write` goes through the log. A `read` is served locally after all earlier
 * requests, and later writes may already be in flight. No later request starts before a `barrier` is answered.
 */
export type RequestKind = 'write' | 'read' | 'barrier';

/** The size of a request header: the xid and the operation type. */
export const requestHeadBytes = 8;

export function typeOf(request: Uint8Array): number {
  return intAt(request, 4);
}

export function kindOf(type: number): RequestKind {
  switch (type) {
    case opCodes.create:
    case opCodes.create2:
    case opCodes.createContainer:
    case opCodes.createTtl:
    case opCodes.delete:
    case opCodes.setData:
    case opCodes.setAcl:
    case opCodes.multi:
    case opCodes.closeSession:
      return 'write';
    case opCodes.exists:
    case opCodes.getData:
    case opCodes.getAcl:
    case opCodes.getChildren:
    case opCodes.getChildren2:
    case opCodes.getEphemerals:
    case opCodes.multiRead:
    case opCodes.getAllChildrenNumber:
    case opCodes.getLifetime:
    case opCodes.countNamedLocks:
    case opCodes.ping:
    case opCodes.addWatch:
    case opCodes.checkWatches:
    case opCodes.removeWatches:
      return 'read';
    default:
      return 'barrier';
  }
}

/**
 * Serves a request that does not go through the log. `done` is called once the reply is queued, which is synchronous except for
 * `sync` and `reconfig`.
 */
export function serve(connection: RequestContext, request: Uint8Array, done: () => void): void {
  const xid = intAt(request, 0);
  const type = typeOf(request);
  const reader = new JuteReader(request, requestHeadBytes);
  const refusal = refusalOf(connection, type);
  if (refusal === undefined && type === opCodes.sync) return sync(connection, xid, reader, done);
  if (refusal === undefined && type === opCodes.reconfig) return reconfig(connection, xid, reader, done);
  if (refusal !== undefined) connection.reply(xid, refusal);
  else if (type === opCodes.setWatches || type === opCodes.setWatches2)
    connection.reply(xid, setWatches(connection, type, reader));
  else answer(connection, xid, type, reader);
  if (refusal === errorCodes.saslRequired || type === opCodes.closeSession) connection.close();
  return done();
}

function refusalOf({ isReadOnly, lacksSasl }: RequestContext, type: number): ErrorCode | undefined {
  if (!isReadOnly && !lacksSasl) return undefined;
  if (type === opCodes.closeSession) return errorCodes.ok;
  if (lacksSasl && type !== opCodes.sasl && type !== opCodes.auth && type !== opCodes.ping) return errorCodes.saslRequired;
  const needsLeader = kindOf(type) === 'write' || type === opCodes.sync || type === opCodes.reconfig;
  return needsLeader ? errorCodes.notReadOnly : undefined;
}

function answer(connection: RequestContext, xid: number, type: number, reader: JuteReader): void {
  const { writer, tree } = connection.server;
  const reply = beginReply(writer, xid, type === opCodes.auth ? 0 : tree.zxid);
  const error = writeBody(connection, type, reader, reply);
  // ZooKeeper replies to an unknown operation with the zxid -1. Offsets 8 and 12 are the two halves of the zxid.
  if (error === errorCodes.unimplemented) for (const at of [8, 12]) reply.setInt(at, -1);
  // The Java client reads a token from every SASL reply. Without one it would reconnect forever and never report the
  // authentication failure.
  const refusesSasl = type === opCodes.sasl && error !== errorCodes.ok;
  connection.send(refusesSasl ? endRefusalWithToken(reply, error) : endReply(reply, error));
  if (error === errorCodes.authFailed || error === errorCodes.unimplemented) connection.close();
}

function writeBody(connection: RequestContext, type: number, reader: JuteReader, reply: JuteWriter): ErrorCode {
  switch (type) {
    case opCodes.getData:
    case opCodes.exists:
    case opCodes.getChildren:
    case opCodes.getChildren2:
    case opCodes.getAcl:
    case opCodes.getAllChildrenNumber:
      return readZnode(connection, type, reader, reply);
    case opCodes.ping:
      return errorCodes.ok;
    case opCodes.multiRead:
      return multiRead(connection, reader, reply);
    case opCodes.getLifetime:
      return getLifetime(connection, reader, reply);
    case opCodes.countNamedLocks:
      reply.int(connection.server.options.machine.namedLockCount);
      return errorCodes.ok;
    case opCodes.getEphemerals:
      return getEphemerals(connection, reader, reply);
    case opCodes.addWatch:
      reply.int(errorCodes.ok);
      return addWatch(connection, reader);
    case opCodes.checkWatches:
    case opCodes.removeWatches:
      return findWatches(connection, type, reader);
    case opCodes.auth:
      return authenticate(connection, reader);
    case opCodes.sasl:
      return continueSasl(connection, reader, reply);
    case opCodes.whoAmI:
      return whoAmI(connection, reply);
    default:
      return errorCodes.unimplemented;
  }
}

const anyQuery = lockQueries.totals();

/**
 * Serves `sync` as a linearizable read. That is stronger than in ZooKeeper, whose sync can miss writes if a deposed leader still
 * believes that it leads.
 */
function sync(connection: RequestContext, xid: number, reader: JuteReader, done: () => void): void {
  const { server } = connection;
  const path = reader.text();
  server.options.replica.query(anyQuery, 'linearizable', server.deadlineMs, (error) => {
    if (error !== undefined) return connection.close();
    connection.reply(xid, reader.failed ? errorCodes.marshalling : errorCodes.ok, (reply) => reply.text(path));
    return done();
  });
}
