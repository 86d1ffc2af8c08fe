import type { Access } from '../access/policy.ts';
import type { Call } from './call.ts';
import type { JsonSchema } from './json-schema.ts';
import type { LockApi } from './lock-api.ts';

/** A response that a route may send. */
export interface RouteResponse {
  readonly description: string;
  /** The schema of a JSON body. */
  readonly schema?: JsonSchema;
  /** The content type. Default `application/json`. */
  readonly type?: string;
}

/** One entry of the route table, which both serves requests and generates the OpenAPI description. */
export interface Route {
  readonly method: 'GET' | 'POST' | 'DELETE';
  /** The path, with parameters in braces, such as `/v1/locks/{name}`. */
  readonly path: string;
  /** The unique OpenAPI operation id, such as `acquireLock`. */
  readonly id: string;
  /** What the caller needs if authentication is on. The server checks it before `serve`. */
  readonly access: Access;
  readonly summary: string;
  readonly query?: Readonly<Record<string, JsonSchema>>;
  /** The names of the required query parameters. */
  readonly queryRequired?: readonly string[];
  /** If true, unknown query parameters are ignored instead of rejected. */
  readonly forProbes?: true;
  /** The schema of the JSON body, which is then required. */
  readonly body?: JsonSchema;
  /**
   * The route's responses by status, without those that the server sends for any route. A status of 400 or more has the standard
   * error body unless its entry gives a schema.
   */
  readonly responses: Readonly<Record<number, RouteResponse>>;
  /**
   * True if the request starts new work, so that it is shed under overload. Requests that renew or release something are always
   * accepted, because they keep sessions alive or reduce the load.
   */
  readonly startsWork?: boolean;
  /** Handles the request. It may respond asynchronously. */
  readonly serve: (api: LockApi, call: Call) => void;
}

/** The schemas of the path parameters. */
export const pathSchemas: Readonly<Record<string, JsonSchema>> = {
  name: {
    type: 'string',
    minLength: 1,
    maxLength: 512,
    description: 'the name; write / as %2F. The names . and .. cannot be used in a URL',
  },
  path: {
    type: 'string',
    minLength: 1,
    maxLength: 512,
    description: 'the path of a znode; write / as %2F. The leading slash is optional',
  },
  member: { type: 'string', minLength: 1, maxLength: 12, description: 'the id of a member, in hexadecimal' },
  session: { type: 'integer', minimum: 1, maximum: Number.MAX_SAFE_INTEGER },
};

/** The possible errors of every route that uses the replica. */
export const replicaErrors: Readonly<Record<number, RouteResponse>> = {
  429: { description: 'a limit is reached, or the member is overloaded' },
  503: { description: 'no leader, or shutting down; use another member' },
  504: { description: 'timed out; see the field outcome' },
};

/** The additional error of requests that name a session. */
export const sessionErrors: Readonly<Record<number, RouteResponse>> = {
  410: { description: 'the session has ended, or never existed' },
};

/** The error responses that the server may send before a route handles the request. */
const serverErrors: Readonly<Record<number, RouteResponse>> = {
  400: { description: 'the request is malformed' },
  405: { description: 'the method is not allowed; see the Allow header' },
  408: { description: 'the request did not arrive in time' },
  417: { description: 'unsupported Expect header' },
  431: { description: 'the headers are too large' },
};
const valueErrors: Readonly<Record<number, RouteResponse>> = {
  404: { description: 'a path parameter is empty, or has a / not written as %2F' },
};
const bodyErrors: Readonly<Record<number, RouteResponse>> = {
  413: { description: 'the body is too large' },
  415: { description: 'the body is not declared as JSON' },
};

const loginErrors: Readonly<Record<number, RouteResponse>> = {
  401: { description: 'authentication is on, and the login is missing or wrong' },
};
const permissionErrors: Readonly<Record<number, RouteResponse>> = {
  403: { description: 'authentication is on, and the caller may not do this' },
};

/** Returns all possible responses of a route by status: its own, and those that the server adds. */
export function responsesOf({ method, path, access, body, responses }: Route): Readonly<Record<number, RouteResponse>> {
  return {
    ...serverErrors,
    ...(!/^\/(?:livez|readyz)/u.test(path) && { 421: { description: 'the Host header does not name this member' } }),
    ...(access !== 'open' && loginErrors),
    ...(access !== 'open' && (access !== 'client' || method === 'POST') && permissionErrors),
    ...(path.includes('{') && valueErrors),
    ...(body !== undefined && bodyErrors),
    ...responses,
  };
}

/** The schema of the query parameter `consistency`. */
export const consistencySchema: JsonSchema = {
  type: 'string',
  enum: ['linearizable', 'serializable'],
  default: 'linearizable',
  description: 'serializable reads the local state of this member, which may be stale',
};
