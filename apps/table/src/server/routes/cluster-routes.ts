import type { IncomingMessage, ServerResponse } from 'node:http';
import { routeTable, sendError, sendJson } from '@quorate/server/internal';
import { readBody, statusPageFiles } from '@quorate/server/service';
import type { HttpTarget, ServiceApiOptions } from '@quorate/server/service';
import { uploadChunkBytes } from '../../backup/commands.ts';
import type { Authenticate, ServerContext } from '../server-context.ts';
import { Downloads } from './downloads.ts';
import { addMember, changeOptions, listMembers, nameOf } from './members.ts';
import { RouteError, routeErrorOf } from './route-errors.ts';
import { dropPartitions, gatherStatus, listPartitions } from './tables.ts';
import type { Uploads } from './uploads.ts';
import { unreadParts } from '../ignored-inputs.ts';

type Answer = (given: {
  readonly id: string;
  readonly query: URLSearchParams;
  readonly body: Buffer;
  readonly response: ServerResponse;
}) => Promise<object>;
type Routes = readonly (readonly [method: string, path: string, serve: Answer])[];

interface RouteOptions {
  readonly authenticate: Authenticate;
  /** If false, reading the status needs no signature. */
  readonly isStatusSigned: boolean;
  readonly onError: (error: unknown) => void;
  readonly uploads: Uploads;
}

const maxBodyBytes = ({ method }: IncomingMessage): number => (method === 'PUT' ? uploadChunkBytes : 16_384);
/** Each read asks every node, and may need no signature. Changes are counted apart, so that reads cannot crowd them out. */
const maxInFlight = 32;

/** Returns the handler of the status page and of the routes that show and change the cluster, and save and restore its tables. */
export function clusterRoutes(
  context: ServerContext,
  { authenticate, isStatusSigned, onError, uploads }: RouteOptions,
): ServiceApiOptions['serve'] {
  const page = statusPageFiles(new URL('../../../bin/status-page/', import.meta.url), ['page.mjs', 'lists.mjs', 'table.css']);
  const find = routeTable([
    ...routesOf(context).map(
      ([method, path, serve]) => ({ method, path, serve, kind: method === 'GET' ? 'reads' : 'changes' }) as const,
    ),
    ...dataRoutes(new Downloads(context), uploads).map(
      ([method, path, serve]) => ({ method, path, serve, kind: 'data' }) as const,
    ),
  ]);
  const inFlight = { reads: 0, changes: 0, data: 0 };

  const answer = async (
    request: IncomingMessage,
    response: ServerResponse,
    target: HttpTarget,
    body: Buffer | undefined,
  ): Promise<object> => {
    const found = find(target.path);
    if (found === undefined)
      throw new RouteError(404, 'E_ROUTE', 'no route matches this path. Use POST / for the API, or GET / for the status page.');
    const method = request.method === 'HEAD' ? 'GET' : (request.method ?? '');
    const route = found.routes.get(method);
    if (route === undefined) {
      const allowed = [...found.routes.keys()].join(', ');
      response.setHeader('Allow', allowed);
      throw new RouteError(405, 'E_METHOD', `this path does not support this method. Use ${allowed}.`);
    }
    if (body === undefined)
      throw new RouteError(
        413,
        'E_TOO_LARGE',
        `the request body is larger than ${maxBodyBytes(request)} bytes. Send a smaller one.`,
      );
    const { kind } = route;
    if (kind !== 'reads' || isStatusSigned) authenticate(request, target, body);
    if (inFlight[kind] >= maxInFlight)
      throw new RouteError(429, 'E_OVERLOADED', `this node is already answering ${maxInFlight} such requests. Try again later.`);
    const query = new URLSearchParams(target.query);
    const name = `${method} ${route.path.replace('{id}', 'ID')}`;
    const unread = unreadParts(name, query, body).join(', ');
    // A misspelt parameter would change what is saved or removed.
    if (unread !== '' && route.path.startsWith('/v1/'))
      throw new RouteError(400, 'E_REQUEST_FORM', `${name} cannot use ${unread.slice(0, 100)}. Correct that, or leave it out.`);
    if (unread !== '') context.logger.warn(`ignored: parts of ${name}`, { parts: unread.slice(0, 100) });
    inFlight[kind]++;
    return route.serve({ id: found.values[1] ?? '', query, body, response }).finally(() => inFlight[kind]--);
  };

  return (request, response, target) => {
    const sendFile = page.get(target.path);
    if (sendFile !== undefined && (request.method === 'GET' || request.method === 'HEAD')) return sendFile(response);
    return readBody(request, response, maxBodyBytes(request), (body) => {
      answer(request, response, target, body).then(
        (result) => sendJson(response, 200, result),
        (error: unknown) => {
          const known = routeErrorOf(error);
          if (known === undefined) onError(error);
          sendError(
            response,
            known ?? { status: 500, code: 'E_INTERNAL', message: "E_INTERNAL: see this node's log.", outcome: 'unknown' },
          );
        },
      );
    });
  };
}

function dataRoutes(downloads: Downloads, uploads: Uploads): Routes {
  return [
    ['GET', '/v1/backup', ({ response, query }) => downloads.backup(response, query.getAll('table'))],
    ['GET', '/v1/export', ({ response, query }) => downloads.export(response, query.get('table') ?? '')],
    ['POST', '/v1/restores', async ({ body }) => uploads.begin(body)],
    ['PUT', '/v1/restores/{id}', ({ id, query, body }) => uploads.add(id, query.get('offset'), body)],
    ['DELETE', '/v1/restores/{id}', ({ id }) => uploads.cancel(id)],
  ];
}

function routesOf(context: ServerContext): Routes {
  const { node } = context;
  const members = (): Promise<object> => listMembers(context);
  const remove: Answer = ({ id, query }) =>
    node.removeNode(nameOf(context, id), { ...changeOptions, force: query.get('force') === 'true' }).then(members);
  return [
    ['GET', '/status.json', () => gatherStatus(context)],
    ['GET', '/v1/partitions', ({ query }) => listPartitions(context, query.get('table') ?? '')],
    ['DELETE', '/v1/partitions', ({ query }) => dropPartitions(context, query.get('table') ?? '')],
    ['GET', '/v1/members', members],
    ['POST', '/v1/members', ({ body }) => addMember(context, body).then(members)],
    ['DELETE', '/v1/members/{id}', remove],
    ['POST', '/v1/members/{id}/drain', ({ id }) => node.drain(nameOf(context, id), changeOptions).then(members)],
    ['POST', '/v1/members/{id}/undrain', ({ id }) => node.undrain(nameOf(context, id), changeOptions).then(members)],
  ];
}
