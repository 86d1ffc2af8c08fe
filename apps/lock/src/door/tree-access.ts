import type { MemberFlags } from '@quorate/server';
import { permissions } from '../jute/codes.ts';
import { allows } from '../machine/nodes/acl.ts';
import { anonymousAt } from '../machine/nodes/node-lock-commands.ts';
import type { NodeTree } from '../machine/nodes/node-tree.ts';
import { treeVersion } from '../machine/nodes/tree-commands.ts';
import type { TreeNode } from '../machine/nodes/tree-node.ts';
import { lockQueries } from '../machine/lock-commands.ts';
import { refusalNumber } from '../machine/refusal.ts';
import type { Call } from './call.ts';
import { doorError, refusalError, type DoorError } from './door-error.ts';
import type { LockApi, UseReply } from './lock-api.ts';
import type { RouteAnswer } from './route.ts';

/** The additional error of requests that concern nodes. */
export const aclErrors: Readonly<Record<number, RouteAnswer>> = {
  403: { description: 'the caller is anonymous, and an access control list or a flag keeps it out' },
};

export const aclError: DoorError = refusalError(refusalNumber('E_ACL'));

const hidden = doorError(
  403,
  'E_ACL',
  'this member shows nodes only to clients that have proved who they are, which HTTP callers cannot. Use a ZooKeeper client.',
);

/** True where every client of ZooKeeper's protocol must pass a test that callers of the HTTP API need not pass. */
export function hidesTree(flags: Pick<MemberFlags, 'extra' | 'clientTls' | 'listenClientUrls' | 'listenApiUrls'>): boolean {
  const { extra, clientTls, listenClientUrls, listenApiUrls } = flags;
  const needsCertificate = clientTls?.trustedCaFile !== undefined && listenClientUrls.every((url) => url.startsWith('zks:'));
  return extra.get('require-sasl') === true || (needsCertificate && listenApiUrls.some((url) => url.startsWith('http:')));
}

/** The caller's address as lists of the scheme `ip` name it; empty where the caller may not use the tree. */
export function addressOf({ options }: LockApi, { request }: Call): string {
  return options.hidesTree === true ? '' : (request.socket.remoteAddress ?? '').replace(/^::ffff:(?=\d+\.)|%.*$/gu, '');
}

/** The tree as one caller may see it. Valid until the next command. */
export interface TreeView {
  readonly tree: NodeTree;
  /** True where the caller may read the node. */
  readonly may: (node: TreeNode) => boolean;
}

/** Calls `use` once this member's tree is as new as the call's consistency demands. */
export function readTree(api: LockApi, call: Call, use: (view: TreeView) => void): void {
  if (api.options.hidesTree === true) return call.fail(hidden);
  const caller = anonymousAt(addressOf(api, call));
  const may: TreeView['may'] = (node) => allows(node.acl, caller, permissions.read);
  const read: UseReply = () => use({ tree: api.options.machine.tree, may });
  return api.query(call, lockQueries.totals(), read);
}

/** True once every member can apply the commands of the tree. */
export function hasTree({ options }: LockApi): boolean {
  return options.replica.status().machine.versionInForce >= treeVersion;
}

/** The reason why this member writes no command of the tree for a caller; undefined: it does. */
export function writeProblem(api: LockApi): DoorError | undefined {
  if (api.options.hidesTree === true) return hidden;
  if (hasTree(api)) return undefined;
  const { older = [], unlinked = [] } = api.options.replica.status().behind ?? {};
  const refusal = (what: string): DoorError => doorError(409, 'E_VERSION', `all members must know node locks, and one ${what}.`);
  if (older.length > 0) return refusal(`runs an older program: ${older.join(', ')}. Upgrade it`);
  if (unlinked.length > 0) return refusal(`has not told its version yet: ${unlinked.join(', ')}. Start or remove it`);
  return doorError(503, 'E_UNAVAILABLE', 'the members are about to agree on their version. Try again.');
}

/** A path as a caller wrote it, with or without its first slash. */
export function absolute(path: string): string {
  return path.startsWith('/') ? path : `/${path}`;
}
