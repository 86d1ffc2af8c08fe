import { peerUrlsOf } from '@quorate/server/internal';
import type { ServerContext } from '../server-context.ts';
import { RouteError } from './route-errors.ts';

/** Shorter than the idle timeout of common proxies. A drain goes on after it. */
export const changeOptions: { readonly timeoutMs: number } = { timeoutMs: 30_000 };

/** Describes the nodes. It needs no quorum. */
export async function listMembers({ node, replica }: ServerContext): Promise<{ configId: number; members: object[] }> {
  const nodes = await node.listNodes();
  const { config } = replica.status();
  const members = nodes.map((info) => ({
    id: config.members.find(({ name }) => name === info.name)?.id.toString(16),
    ...info,
    // The kinds of groups are the same on all nodes, and would be mistaken for the node's machine.
    machines: undefined,
    learner: info.directoryRole === 'learner',
  }));
  return { configId: config.id, members };
}

/** Adds the node that the body of a request describes. */
export async function addMember({ node }: ServerContext, body: Buffer): Promise<void> {
  const { name, peerUrls: given, ...unknown } = fieldsOf(body);
  const isTextList = Array.isArray(given) && given.every((url) => typeof url === 'string');
  if (typeof name !== 'string' || !/^[^\s=,/\\]{1,128}$/u.test(name) || !isTextList || Object.keys(unknown).length > 0)
    throw new RouteError(
      400,
      'E_REQUEST_FORM',
      "the body does not describe a node. Send a JSON object with only name (the node's --name) and peerUrls (a list of URLs).",
    );
  const peerUrls = peerUrlsOf(given);
  if (peerUrls === undefined) throw new RouteError(400, 'E_URL', 'peerUrls must be 1 to 16 URLs such as tcp://10.0.0.4:8100.');
  await node.addNode({ name, peerUrls }, changeOptions);
}

/** Returns the name of the node that a path gives by its id or by its name. */
export function nameOf({ replica }: ServerContext, idOrName: string): string {
  return (
    replica.status().config.members.find(({ id, name }) => id.toString(16) === idOrName || encodeURIComponent(name) === idOrName)
      ?.name ?? idOrName
  );
}

function fieldsOf(body: Buffer): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(body.toString()) as object) };
  } catch {
    throw new RouteError(400, 'E_JSON', 'the request body is not valid JSON. Send JSON encoded as UTF-8.');
  }
}
