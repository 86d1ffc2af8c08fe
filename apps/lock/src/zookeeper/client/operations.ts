import { anyVersion, createFlags, opCodes } from '../../jute/codes.ts';
import type { JuteWriter } from '../../jute/jute-writer.ts';
import { writeAcl, writeMultiEnd, writeMultiHeader } from '../../jute/records.ts';
import type { AclEntry } from '../../jute/records.ts';
import { openAcl } from '../../machine/znodes/acl.ts';

/**
 * A client request; `op` is ZooKeeper's name for the operation. By default `data` is null, `acl` is open to everyone, and
 * `version` matches any version.
 */
export type Operation =
  | {
      readonly op: 'create' | 'create2' | 'createContainer' | 'createTtl';
      readonly path: string;
      readonly data?: Uint8Array | undefined;
      readonly acl?: readonly AclEntry[];
      readonly flags?: number;
      readonly ttlMs?: number;
    }
  | { readonly op: 'delete' | 'check'; readonly path: string; readonly version?: number }
  | { readonly op: 'setData'; readonly path: string; readonly data?: Uint8Array | undefined; readonly version?: number }
  | { readonly op: 'setAcl'; readonly path: string; readonly acl: readonly AclEntry[]; readonly version?: number }
  | { readonly op: 'exists' | 'getData' | 'getChildren' | 'getChildren2'; readonly path: string; readonly watch?: boolean }
  | { readonly op: 'getAcl' | 'sync' | 'getEphemerals' | 'getAllChildrenNumber' | 'getLifetime'; readonly path: string }
  | { readonly op: 'addWatch' | 'checkWatches' | 'removeWatches'; readonly path: string; readonly mode: number }
  | { readonly op: 'multi' | 'multiRead'; readonly operations: readonly Operation[] }
  | { readonly op: 'setWatches' | 'setWatches2'; readonly zxid: number; readonly paths: readonly (readonly string[])[] }
  | { readonly op: 'auth'; readonly scheme: string; readonly credentials: Uint8Array }
  | { readonly op: 'sasl'; readonly token: Uint8Array }
  | {
      readonly op: 'reconfig';
      readonly joining?: string;
      readonly leaving?: string;
      readonly members?: string;
      readonly version?: number;
    }
  | { readonly op: 'ping' | 'whoAmI' | 'closeSession' | 'countNamedLocks' };

/** The frame of a request. */
export function encodeRequest(writer: JuteWriter, xid: number, operation: Operation): Uint8Array {
  return writeBody(writer.int(0).int(xid).int(opCodes[operation.op]), operation).takeFrame();
}

function writeBody(writer: JuteWriter, operation: Operation): JuteWriter {
  if ('path' in operation) writer.text(operation.path);
  switch (operation.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTtl': {
      const usual =
        operation.op === 'createContainer' ? createFlags.container : operation.op === 'createTtl' ? createFlags.ttl : 0;
      writeAcl(writer.buffer(operation.data), operation.acl ?? openAcl).int(operation.flags ?? usual);
      return operation.op === 'createTtl' ? writer.long(operation.ttlMs ?? -1) : writer;
    }
    case 'delete':
    case 'check':
      return writer.int(operation.version ?? anyVersion);
    case 'setData':
      return writer.buffer(operation.data).int(operation.version ?? anyVersion);
    case 'setAcl':
      return writeAcl(writer, operation.acl).int(operation.version ?? anyVersion);
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return writer.bool(operation.watch === true);
    case 'addWatch':
    case 'checkWatches':
    case 'removeWatches':
      return writer.int(operation.mode);
    case 'multi':
    case 'multiRead':
      for (const part of operation.operations) writeBody(writeMultiHeader(writer, opCodes[part.op]), part);
      writeMultiEnd(writer);
      return writer;
    case 'setWatches':
    case 'setWatches2':
      writer.long(operation.zxid);
      // The lists are data, exists and child watches; `setWatches2` adds persistent and recursive watches.
      for (let list = 0; list < (operation.op === 'setWatches' ? 3 : 5); list++) writer.texts(operation.paths[list] ?? []);
      return writer;
    case 'auth':
      return writer.int(0).text(operation.scheme).buffer(operation.credentials);
    case 'sasl':
      return writer.buffer(operation.token);
    case 'reconfig':
      for (const list of [operation.joining, operation.leaving, operation.members]) {
        if (list === undefined) writer.buffer(undefined);
        else writer.text(list);
      }
      return writer.long(operation.version ?? anyVersion);
    default:
      return writer;
  }
}
