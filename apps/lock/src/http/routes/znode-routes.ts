import { lockLimits } from '../../machine/lock-limits.ts';
import { compareUtf16 } from '../../machine/locks/lock-command-handler.ts';
import { withoutHashes } from '../../machine/znodes/acl.ts';
import type { Znode } from '../../machine/znodes/znode.ts';
import type { Call } from '../call.ts';
import { apiError } from '../api-error.ts';
import { firstInOrder } from './paging.ts';
import type { JsonSchema } from '../json-schema.ts';
import { consistencySchema, replicaErrors, type Route } from '../route.ts';
import { count, limit, list, more, orNull, record, text } from '../schemas.ts';
import { absolute, aclError, aclErrors, readTree, type TreeView } from '../tree-access.ts';

const shownBytes = 4096;
const shownAclEntries = 100;

const statFields = [
  'czxid',
  'mzxid',
  'ctime',
  'mtime',
  'version',
  'cversion',
  'aversion',
  'ephemeralOwner',
  'dataLength',
  'numChildren',
  'pzxid',
] as const;

export const statSchema: JsonSchema = record(Object.fromEntries(statFields.map((name) => [name, { type: 'integer' }])));

const znodeSchema = record({
  path: text('the path of the znode'),
  kind: { type: 'string', enum: ['persistent', 'ephemeral', 'container', 'ttl'] },
  ttlMs: count('the time to live, or 0 if the znode has none'),
  stat: statSchema,
  data: orNull(text(`the first ${shownBytes} bytes`), 'the data of the znode is null'),
  encoding: { type: 'string', enum: ['utf-8', 'hex'], description: 'the encoding of the field data' },
  acl: list(
    record({
      scheme: { type: 'string' },
      id: text('the identity, with any password hash hidden'),
      permissions: { type: 'integer' },
    }),
  ),
  aclLength: count(`the total number of ACL entries, of which at most ${shownAclEntries} are listed`),
  children: list(record({ name: { type: 'string' }, stat: orNull(statSchema, 'the caller may not read the child') })),
  more,
});

const noZnode = apiError(404, 'E_NO_NODE', 'there is no znode at this path. Get its parent to see which children exist.');

/** The route for browsing the znode tree. */
export const znodeRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/v1/nodes',
    id: 'getNode',
    access: 'client',
    summary: 'Describes a znode, with one page of its children sorted by name.',
    query: {
      path: { type: 'string', default: '/' },
      after: text('the last name of the previous page'),
      limit,
      consistency: consistencySchema,
    },
    responses: {
      200: { description: 'the znode', schema: znodeSchema },
      404: { description: 'there is no such znode' },
      ...aclErrors,
      ...replicaErrors,
    },
    serve: (api, call) => readTree(api, call, (view) => describe(call, view)),
  },
];

function describe(call: Call, view: TreeView): void {
  const node = view.tree.get(absolute(call.text('path')));
  if (node === undefined) return call.fail(noZnode);
  if (!view.may(node)) return call.fail(aclError);
  const after = call.text('after');
  const page = firstInOrder(namesOf(node), call.number('limit', lockLimits.listed), {
    wanted: (name) => name > after,
    compare: compareUtf16,
    lengthOf: (name) => name.length,
  });
  const statIfReadable = (child: Znode | undefined): object | null =>
    child !== undefined && view.may(child) ? statOf(child) : null;
  return call.json(200, {
    path: node.path,
    kind: kindOf(node),
    ttlMs: node.ttlMs,
    stat: statOf(node),
    ...dataOf(node),
    acl: withoutHashes(node.acl.slice(0, shownAclEntries)),
    aclLength: node.acl.length,
    children: page.items.map((name) => ({ name, stat: statIfReadable(node.child(name)) })),
    more: page.more,
  });
}

function* namesOf(node: Znode): Iterable<string> {
  for (const { name } of node.eachChild()) yield name;
}

function kindOf({ owner, isContainer, ttlMs }: Znode): string {
  if (owner !== 0) return 'ephemeral';
  if (isContainer) return 'container';
  return ttlMs > 0 ? 'ttl' : 'persistent';
}

function statOf(node: Znode): Record<(typeof statFields)[number], number> {
  const { czxid, mzxid, ctime, mtime, version, cversion, aversion, pzxid } = node;
  const sizes = { dataLength: node.dataBytes, numChildren: node.childCount };
  return { czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner: node.owner, ...sizes, pzxid };
}

function dataOf({ data }: Znode): { readonly data: string | null; readonly encoding: string } {
  if (data === undefined) return { data: null, encoding: 'utf-8' };
  const shown = data.subarray(0, shownBytes);
  try {
    // Streaming mode tolerates a multi-byte character that the truncation has split.
    const decoded = new TextDecoder('utf-8', { fatal: true }).decode(shown, { stream: data.length > shownBytes });
    if (!/[^\P{Cc}\t\n\r]/u.test(decoded)) return { data: decoded, encoding: 'utf-8' };
  } catch {
    // The data is not valid UTF-8, so it is shown in hexadecimal.
  }
  return { data: Buffer.from(shown).toString('hex'), encoding: 'hex' };
}
