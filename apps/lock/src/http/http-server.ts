import type { IncomingMessage, ServerResponse } from 'node:http';
import { type FoundPath, readJsonBody, routeTable } from '@quorate/server/internal';
import { readBody, type HttpError, type HttpListenerOptions, type HttpTarget } from '@quorate/server/service';
import { admit, serveAuthorized } from './authorize.ts';
import { Call } from './call.ts';
import { apiError } from './api-error.ts';
import { schemaProblem, type JsonSchema } from './json-schema.ts';
import type { LockApi } from './lock-api.ts';
import { fieldsOf, hasBody } from './optional-body.ts';
import { pathSchemas, type Route } from './route.ts';

/** The dependencies and limits of the HTTP server. */
export interface LockServerOptions {
  readonly api: LockApi;
  readonly routes: readonly Route[];
  /** The maximum size of a request body. */
  readonly maxBodyBytes: number;
  /** Called for every response, for metrics. `id` is the route's operation id, or `unknown` if no route matched. */
  readonly observe: (id: string, status: number) => void;
}

/** Returns the handlers with which a listener serves the lock service's routes. */
export function lockHandlers(
  options: LockServerOptions,
): Required<Pick<HttpListenerOptions, 'serve' | 'reject' | 'answerOtherProtocol'>> {
  const onDone = ({ route, response }: Call): void => options.observe(route.id, response.statusCode);
  const find = routeTable(options.routes);
  // The target `*`, as in `OPTIONS *`, stands for the root.
  const dispatcher = { options, find: (path: string) => find(path.replace(/^\*/u, '/')), onDone };
  return {
    serve: (request, response, target) => take(dispatcher, request, response, target),
    reject(response, error, target) {
      const route = target && lookUp(dispatcher, response.req, target.path).route;
      const call = new Call(route ?? notFound, { request: response.req, response }, onDone);
      call.fail(error.status === 400 ? badRequest('the Host header is missing') : error);
    },
    // ZooKeeper operators probe any port of a member with `echo ruok | nc`, so answer that here too.
    answerOtherProtocol: (bytes) => (bytes.toString('latin1').trim() === 'ruok' ? 'imok' : undefined),
  };
}

interface Dispatcher {
  readonly options: LockServerOptions;
  readonly find: (path: string) => FoundPath<Route> | undefined;
  readonly onDone: (call: Call) => void;
}

const notFound: Route = {
  method: 'GET',
  path: '',
  id: 'unknown',
  access: 'open',
  summary: '',
  responses: {},
  serve: () => undefined,
};

function lookUp(
  { find }: Dispatcher,
  { method = '' }: IncomingMessage,
  path: string,
): { readonly found: FoundPath<Route> | undefined; readonly route: Route | undefined } {
  // Health check paths may have a trailing slash. Under `/v1/` a trailing slash would mean an empty name, so it is not stripped
  // there.
  const found = find(path) ?? (path.startsWith('/v1/') ? undefined : find(path.replace(/\/$/u, '')));
  return { found, route: found?.routes.get(method === 'HEAD' ? 'GET' : method) };
}

function take(
  dispatcher: Dispatcher,
  request: IncomingMessage,
  response: ServerResponse,
  { path, query, only }: HttpTarget,
): void {
  const { api, maxBodyBytes } = dispatcher.options;
  const { found, route } = lookUp(dispatcher, request, path);
  const call = new Call(route ?? notFound, { request, response }, dispatcher.onDone);
  if (only === 'preflight') {
    request.resume();
    return call.allow(methodsOf([...(found?.routes.keys() ?? []), 'OPTIONS']));
  }
  if (found === undefined || route === undefined) {
    request.resume();
    return call.fail(found === undefined ? noRoute() : noMethod(found, response));
  }
  if (api.stopping && route.path.startsWith('/v1/')) {
    request.resume();
    return call.fail(apiError(503, 'E_STOPPED', 'this member is shutting down. Use another member.'));
  }
  if (!admit(api, call)) return void request.resume();
  if (route.startsWork === true && !api.options.replica.takesMore()) {
    request.resume();
    return api.refuse(call);
  }
  const values: Record<string, unknown> = {};
  const problem = readPath(found.values, values) ?? readQuery(route, query, values);
  if (problem === undefined && route.body === undefined && route.path.startsWith('/v1/') && hasBody(request))
    return readBody(request, response, maxBodyBytes, (bytes) => serveOptionalBody({ api, call, values }, bytes));
  if (problem !== undefined || route.body === undefined) {
    request.resume();
    call.values = values;
    return problem === undefined ? serveAuthorized(api, call) : call.fail(badRequest(problem));
  }
  const { body } = route;
  return readJsonBody(request, response, maxBodyBytes, (value, error) => serveBody({ api, call, values, body }, value, error));
}

interface BodyCall {
  readonly api: LockApi;
  readonly call: Call;
  readonly values: Record<string, unknown>;
  readonly body: JsonSchema;
}

function serveBody({ api, call, values, body }: BodyCall, value: unknown, error: HttpError | undefined): void {
  if (error !== undefined) return call.fail(error);
  const problem = schemaProblem(body, value, 'the body');
  if (problem !== undefined) return call.fail(badRequest(problem));
  const { sessionKey = values['sessionKey'] } = value as Record<string, unknown>;
  if (sessionKey !== (values['sessionKey'] ?? sessionKey)) return call.fail(badRequest(conflict('sessionKey')));
  // Path parameters are merged last, so that the body cannot name a different lock than the path.
  call.values = Object.assign({}, value, values);
  return serveAuthorized(api, call);
}

/** Takes the route's parameters from the body too. */
function serveOptionalBody({ api, call, values }: Omit<BodyCall, 'body'>, bytes: Buffer | undefined): void {
  const fields = bytes && fieldsOf(bytes);
  if (fields === undefined) return call.fail(badRequest(`the body is ${bytes === undefined ? 'too large' : 'not valid JSON'}`));
  const { query = {} } = call.route;
  for (const [name, text] of fields) {
    const schema = Object.hasOwn(query, name) ? query[name] : Object.hasOwn(values, name) ? pathSchemas[name] : undefined;
    const problem = schema
      ? readOnce({ name, text, schema }, values)
      : `the body has the unknown field ${JSON.stringify(name.slice(0, 100))}`;
    if (problem !== undefined) return call.fail(badRequest(problem));
  }
  call.values = values;
  return serveAuthorized(api, call);
}

function readPath(parts: readonly string[], values: Record<string, unknown>): string | undefined {
  for (let i = 0; i < parts.length; i += 2) {
    const name = parts[i] ?? '';
    const text = decoded(parts[i + 1] ?? '');
    if (text === undefined) return `${name} is not valid percent-encoded UTF-8`;
    const problem = readText({ name, text, schema: pathSchemas[name] ?? {} }, values);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function readQuery(
  { query = {}, queryRequired = [], forProbes, body }: Route,
  text: string,
  values: Record<string, unknown>,
): string | undefined {
  for (const [name, value] of text === '' ? [] : new URLSearchParams(text)) {
    const schema = Object.hasOwn(query, name) ? query[name] : name === 'sessionKey' ? body?.properties?.[name] : undefined;
    // Health checks are often configured for other services, such as etcd, so unknown parameters are ignored.
    if (schema === undefined && forProbes === true) continue;
    if (schema === undefined)
      return `unknown query parameter ${JSON.stringify(name)} (known parameters: ${Object.keys(query).join(', ') || 'none'})`;
    const before = forProbes === true ? values[name] : undefined;
    // A health check can repeat `exclude` to exclude several checks, so repeated values are joined.
    const problem =
      typeof before === 'string'
        ? readText({ name, text: `${before},${value}`, schema }, values)
        : readOnce({ name, text: value, schema }, values);
    if (problem !== undefined) return problem;
  }
  for (const name of queryRequired) if (!Object.hasOwn(values, name)) return `the query parameter ${name} is missing`;
  return undefined;
}

interface Parameter {
  readonly name: string;
  readonly text: string;
  readonly schema: JsonSchema;
}

/** Like `readText`, but a parameter that is given again must have the same value. */
function readOnce(parameter: Parameter, values: Record<string, unknown>): string | undefined {
  const { name } = parameter;
  const before = values[name];
  return readText(parameter, values) ?? (before === undefined || before === values[name] ? undefined : conflict(name));
}

function conflict(name: string): string {
  return `${name} is given twice, with different values`;
}

function readText({ name, text, schema }: Parameter, values: Record<string, unknown>): string | undefined {
  const value = schema.type === 'integer' && /^\d{1,16}$/u.test(text) ? Number(text) : text;
  values[name] = value;
  return schemaProblem(schema, value, name);
}

function decoded(part: string): string | undefined {
  if (!part.includes('%')) return part;
  try {
    return decodeURIComponent(part);
  } catch {
    return undefined;
  }
}

function badRequest(problem: string): HttpError {
  return apiError(400, 'E_REQUEST_FORM', `${problem}. See /openapi.json for the request format.`);
}

function noRoute(): HttpError {
  return apiError(404, 'E_ROUTE', 'no route matches this path. See /openapi.json.');
}

function noMethod({ routes }: FoundPath<Route>, response: ServerResponse): HttpError {
  const allowed = methodsOf(routes.keys());
  response.setHeader('Allow', allowed);
  return apiError(405, 'E_METHOD', `this path does not support this method. Use ${allowed}; see /openapi.json.`);
}

/** Formats the Allow header. HEAD is allowed whenever GET is. */
function methodsOf(methods: Iterable<string>): string {
  return [...methods].flatMap((method) => (method === 'GET' ? ['GET', 'HEAD'] : [method])).join(', ');
}
