import type { HttpRequest, HttpResponse } from '@quorate/server/service';
import { certificateUser } from '@quorate/server/internal';
import { basicLoginOf, tokenOf } from '../../grpc/call-head.ts';
import { Code, statusOf } from '../../grpc/rpc-status.ts';
import type { AuthContext } from './credentials.ts';
import { closedListener } from './login-gate.ts';

/**
 * Calls `serve` if the request may see the status page. Otherwise responds with 401, or with 503 if the login cannot be checked
 * now.
 */
export type PageLogin = (request: HttpRequest, response: HttpResponse, serve: () => void) => void;

const refusal = 'E_UNAUTHENTICATED: authentication is enabled. Log in as any user, or use /metrics.\n';

/**
 * Requires a user for the status page, as the Status and MemberList calls do. Browsers use Basic authentication; programs may
 * also send a token or a certificate. Passwords are checked against local state, because the page is needed most when there is no
 * leader.
 */
export function pageLogin(service: AuthContext): PageLogin {
  return (request, response, serve) => {
    if (service.credentials.gate.refuses(request))
      return void response.writeHead(403, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${closedListener.text}\n`);
    if (!service.store.auth.enabled) return serve();
    return void logIn(service, request, response).then(serve, (error: unknown) => {
      const { code } = statusOf(error);
      const isBusy = code === Code.resourceExhausted || code === Code.unavailable;
      response.setHeader('Content-Type', 'text/plain; charset=utf-8');
      if (isBusy) response.writeHead(503).end('E_OVERLOADED: the login could not be checked now. Try again.\n');
      else response.writeHead(401, { 'WWW-Authenticate': 'Basic realm="quorate-kv", charset="UTF-8"' }).end(refusal);
    });
  };
}

function logIn({ credentials }: AuthContext, { headers, socket }: HttpRequest, response: HttpResponse): Promise<unknown> {
  const { authorization } = headers;
  const basic = basicLoginOf(authorization);
  if (basic === undefined)
    return credentials.admit(
      { token: tokenOf(authorization), commonName: certificateUser(socket), requiresLeader: false },
      () => true,
    );
  const { user, password } = basic;
  let isGone = false;
  response.on('close', () => (isGone = true));
  const requester = { address: socket.remoteAddress ?? '', connection: socket, user, isGone: () => isGone };
  return credentials.verifyRepeatedPassword(password, requester);
}
