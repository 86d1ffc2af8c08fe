import type { MemberFlags } from '@quorate/server/service';
import type { HttpError } from '@quorate/server/service';
import { plainAddress } from '../access/peer.ts';
import { isAdministrator } from '../access/policy.ts';
import { permissions } from '../jute/codes.ts';
import { allows } from '../machine/znodes/acl.ts';
import { anonymousAt, type NodeLockFields } from '../machine/znodes/node-lock-commands.ts';
import type { ZnodeTree } from '../machine/znodes/znode-tree.ts';
import { treeVersion } from '../machine/znodes/tree-commands.ts';
import type { Znode } from '../machine/znodes/znode.ts';
import { lockQueries } from '../machine/lock-commands.ts';
import { refusalNumber } from '../machine/refusal.ts';
import { recoveryVersion } from '../machine/version-3.ts';
import type { Call } from './call.ts';
import { apiError, refusalError } from './api-error.ts';
import type { LockApi, UseReply } from './lock-api.ts';
import type { RouteResponse } from './route.ts';

/** The additional error of requests that access znodes. */
export const aclErrors: Readonly<Record<number, RouteResponse>> = {
  403: { description: 'an ACL or the member’s configuration denies access, or the session belongs to another client' },
};

export const aclError: HttpError = refusalError(refusalNumber('E_ACL'));

const hidden = apiError(
  403,
  'E_ACL',
  'this member shows znodes only to clients with a TLS certificate. Use a ZooKeeper client, or give --listen-api-urls only https URLs.',
);

/** True if every client of ZooKeeper's protocol needs a certificate, and callers of the HTTP API do not. */
export function hidesTree(flags: Pick<MemberFlags, 'clientTls' | 'listenClientUrls' | 'listenApiUrls'>): boolean {
  const { clientTls, listenClientUrls, listenApiUrls } = flags;
  const needsCertificate = clientTls?.trustedCaFile !== undefined && listenClientUrls.every((url) => url.startsWith('zks:'));
  return needsCertificate && listenApiUrls.some((url) => url.startsWith('http:'));
}

function isHidden({ options }: LockApi, { caller }: Call): boolean {
  if (options.hidesTree !== true) return false;
  return caller === undefined || !(isAdministrator(caller) || caller.identities.some(({ scheme }) => scheme === 'x509'));
}

/**
 * Returns the fields that identify the caller in a znode command. Until state machine version 3 is active, only its address can
 * be included.
 */
export function callerFields(api: LockApi, call: Call): Pick<NodeLockFields, 'address' | 'identities'> {
  if (isHidden(api, call)) return { address: '' };
  const address = plainAddress(call.request.socket.remoteAddress);
  const hasIdentities = call.caller !== undefined && api.options.replica.status().machine.versionInForce >= recoveryVersion;
  return { address, identities: hasIdentities ? call.caller?.identities : undefined };
}

/** The tree as one caller may see it. Valid until the next command. */
export interface TreeView {
  readonly tree: ZnodeTree;
  /** True if the caller may read the znode. */
  readonly may: (node: Znode) => boolean;
}

/** Calls `use` once this member's tree is as fresh as the request's consistency level requires. */
export function readTree(api: LockApi, call: Call, use: (view: TreeView) => void): void {
  if (isHidden(api, call)) return call.fail(hidden);
  const caller = call.caller ?? anonymousAt(plainAddress(call.request.socket.remoteAddress));
  const may: TreeView['may'] = (node) => allows(node.acl, caller, permissions.read);
  const read: UseReply = () => use({ tree: api.options.machine.tree, may });
  return api.query(call, lockQueries.totals(), read);
}

/** True once the state machine version that supports znodes is active on the cluster. */
export function hasTree({ options }: LockApi): boolean {
  return options.replica.status().machine.versionInForce >= treeVersion;
}

/** Returns the error that prevents this caller from writing znodes through this member, or undefined if there is none. */
export function writeProblem(api: LockApi, call: Call): HttpError | undefined {
  if (isHidden(api, call)) return hidden;
  if (hasTree(api)) return undefined;
  const { older = [], unlinked = [] } = api.options.replica.status().behind ?? {};
  const refusal = (what: string): HttpError =>
    apiError(409, 'E_VERSION', `node locks need support on all members, but a member ${what}.`);
  if (older.length > 0) return refusal(`runs an older version: ${older.join(', ')}. Upgrade it`);
  if (unlinked.length > 0) return refusal(`has not reported its version yet: ${unlinked.join(', ')}. Start or remove it`);
  return apiError(503, 'E_UNAVAILABLE', 'the cluster is still activating the version that supports node locks. Try again.');
}

/** Adds the leading slash to a path if it is missing. */
export function absolute(path: string): string {
  return path.startsWith('/') ? path : `/${path}`;
}

/** True if a backup would show the caller nothing new: it may read every znode, and every password hash in an ACL. */
export function maySeeWholeTree(api: LockApi, call: Call): boolean {
  if (isHidden(api, call)) return false;
  const caller = call.caller ?? anonymousAt(plainAddress(call.request.socket.remoteAddress));
  if (isAdministrator(caller)) return true;
  for (const { acl } of api.options.machine.tree.nodes()) {
    const hasHash = acl.some(({ scheme }) => scheme === 'digest');
    if (!allows(acl, caller, permissions.read) || (hasHash && !allows(acl, caller, permissions.admin))) return false;
  }
  return true;
}
