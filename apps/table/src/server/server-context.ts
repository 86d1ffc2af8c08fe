import type { IncomingMessage } from 'node:http';
import type { HttpTarget, ServiceContext } from '@quorate/server/service';
import type { TableNode } from '../context.ts';

/** The parts of a running process. */
export interface ServerContext extends ServiceContext {
  readonly node: TableNode;
}

/** Throws an `ApiError` unless the node has no access keys, or the request is signed with one of them. */
export type Authenticate = (request: IncomingMessage, target: HttpTarget, body: Buffer) => void;
