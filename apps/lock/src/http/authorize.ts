import type { Socket } from 'node:net';
import { httpErrorOf } from '@quorate/server/service';
import { isCrossSiteRequest } from '@quorate/server/internal';
import { wrongPassword, type Authenticator } from '../access/authenticator.ts';
import { peerIdentities } from '../access/peer-identities.ts';
import { peerOf } from '../access/peer.ts';
import type { AccessPolicy, Denial } from '../access/policy.ts';
import { lockQueries } from '../machine/lock-commands.ts';
import type { Caller } from '../machine/znodes/acl.ts';
import type { Call } from './call.ts';
import { apiError } from './api-error.ts';
import type { LockApi } from './lock-api.ts';
import { noSession, presentedKey } from './session-keys.ts';

/** Caches the last login of each connection, because clients repeat it with every request. */
const logins = new WeakMap<Socket, { readonly header: string | undefined; readonly caller: Caller | undefined }>();

const crossSite: Denial = {
  code: 'E_PERMISSION',
  text: "a page of another origin may not send this request. Add the page's origin to --cors.",
};

/**
 * Checks a request's login, its route's access level and its origin, before the body is read. Returns false if it has sent an error
 * response.
 */
export function admit(api: LockApi, call: Call): boolean {
  const refusal = loginDenial(api, call) ?? (isCrossSiteRequest(call.request, call.response) ? crossSite : undefined);
  if (refusal !== undefined) deny(call, refusal);
  return refusal === undefined;
}

function loginDenial(api: LockApi, call: Call): Denial | undefined {
  const { authenticator } = api.options;
  if (authenticator === undefined || call.route.access === 'open') return undefined;
  call.caller = callerOf(api, authenticator, call);
  return call.caller === undefined ? wrongPassword : authenticator.policy.denial(call.route.access, call.caller);
}

/** Runs the route's handler, unless the request names a session that belongs to another client. */
export function serveAuthorized(api: LockApi, call: Call): void {
  const { authenticator, machine, replica } = api.options;
  const { caller, route } = call;
  if (authenticator === undefined || caller === undefined || route.access !== 'session') return route.serve(api, call);
  const session = call.number('session');
  const serve = (policy: AccessPolicy): void => {
    // An unknown session id must not be proposed: by the time it is applied, it could be another client's session.
    if (machine.sessions.get(session) === undefined) return call.fail(noSession);
    // If the key does not match, the id now belongs to another session. Report "no session" rather than "no permission", so that
    // the former holder stops retrying.
    const { key } = presentedKey(call);
    if (key !== '' && key !== machine.sessions.get(session)?.key) return call.fail(noSession);
    const denial = policy.sessionDenial(session, caller);
    return denial === undefined ? route.serve(api, call) : deny(call, denial);
  };
  if (machine.sessions.get(session) !== undefined || call.text('consistency') === 'serializable')
    return serve(authenticator.policy);
  // The session may have just been opened through another member, so catch up with a linearizable read first.
  return replica.query(lockQueries.totals(), 'linearizable', api.deadlineMs, (error) => {
    if (error !== undefined) call.fail(httpErrorOf(error));
    else if (!call.isDone) serve(authenticator.policy);
  });
}

/** Returns the owner to record for a session that this request opens, or an empty string if authentication is off. */
export function ownerOf({ options }: LockApi, { caller }: Call): string {
  return caller === undefined ? '' : (options.authenticator?.policy.ownerOf(caller) ?? '');
}

/** True if the caller may use a session that this member knows. */
export function mayUseSession({ options }: LockApi, { caller }: Call, session: number): boolean {
  return caller === undefined || options.authenticator?.policy.sessionDenial(session, caller) === undefined;
}

/** Identifies the caller of a request. Returns undefined if the login is wrong. */
function callerOf(api: LockApi, authenticator: Authenticator, { request: { socket, headers } }: Call): Caller | undefined {
  const header = headers.authorization;
  const last = logins.get(socket);
  if (last !== undefined && last.header === header) return last.caller;
  // Schemes other than Basic are meant for a reverse proxy, and leave the caller anonymous.
  const basic = /^basic(?: +(.*))?$/iu.exec(header ?? '');
  const text = Buffer.from(basic?.[1] ?? '', 'base64').toString();
  const colon = text.indexOf(':');
  const proven = basic === null ? [] : colon < 0 ? undefined : authenticator.logIn(text.slice(0, colon), text.slice(colon + 1));
  const caller = proven && { identities: [...peerIdentities(peerOf(socket), api.options.replica), ...proven] };
  logins.set(socket, { header, caller });
  return caller;
}

function deny(call: Call, { code, text }: Denial): void {
  const needsLogin = code === 'E_UNAUTHENTICATED';
  if (needsLogin && !call.isDone) call.response.setHeader('WWW-Authenticate', 'Basic realm="quorate-lock", charset="UTF-8"');
  call.fail(apiError(needsLogin ? 401 : 403, code, text));
}
