import { createHash, timingSafeEqual } from 'node:crypto';
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';

/**
 * What an operation needs. `client`: reading and writing the state. `privileged`: whatever makes members dial an address, changes a
 * Redis group or the cluster's members, or takes a backup.
 */
export type AccessLevel = 'client' | 'privileged';

/** The secrets and flags that decide who may do what. */
export interface AccessSettings {
  /** The tokens of `--token-file`; empty without that flag. */
  readonly tokens: readonly string[];
  /** The `requirepass` of `--sentinel-config`. */
  readonly password: string | undefined;
  readonly insecure: boolean;
}

const untrusted =
  'this operation is not open to anonymous clients on other machines. Start the member with --token-file, with --trusted-ca-file for client certificates, or with --insecure.';

/** Decides for each operation whether a client may perform it. A secret that the operator has set counts also with `--insecure`. */
export class Access {
  readonly #tokens: readonly Buffer[];
  readonly #password: Buffer | undefined;
  readonly #insecure: boolean;

  constructor({ tokens, password, insecure }: AccessSettings) {
    this.#tokens = tokens.map(digest);
    this.#password = password === undefined ? undefined : digest(password);
    this.#insecure = insecure;
  }

  /** Returns why an HTTP request with this token is refused, or undefined if it is allowed. */
  httpDenial(level: AccessLevel, socket: Socket, token: string | undefined): string | undefined {
    if (this.#tokens.length === 0) return this.#anonymousDenial(level, socket);
    if (token !== undefined && matches(token, this.#tokens)) return undefined;
    return "send a token of the member's --token-file as X-Consul-Token, or as a bearer token.";
  }

  /**
   * Like {@link Access.httpDenial}, for the status, the membership and backups. They reveal the Redis groups, and to a new member even
   * their passwords, so `requirepass` protects them if no token does.
   */
  operatorDenial(
    level: AccessLevel,
    socket: Socket,
    token: string | undefined,
    password: string | undefined = token,
  ): string | undefined {
    if (this.#password === undefined || this.#tokens.length > 0) return this.httpDenial(level, socket, token);
    if (password !== undefined && this.logsIn(password)) return undefined;
    return "send the requirepass of the member's --sentinel-config as a bearer token, or as the password of a Basic login.";
  }

  /** True if every call at this port needs a secret. At Sentinel's port, tokens protect only the privileged calls. */
  requiresLogin(port: 'http' | 'sentinel'): boolean {
    return port === 'http' ? this.#tokens.length > 0 : this.#password !== undefined;
  }

  /** True if Sentinel's port has a secret with which a client can log in. */
  get hasLogin(): boolean {
    return this.#password !== undefined || this.#tokens.length > 0;
  }

  /** True if `AUTH` with this secret logs a client in at Sentinel's port: it is the password or a token. */
  logsIn(secret: string): boolean {
    return matches(secret, this.#password ? [this.#password, ...this.#tokens] : this.#tokens);
  }

  /** Returns the RESP error with which a command at Sentinel's port is refused, or undefined if it is allowed. */
  sentinelDenial(level: AccessLevel, socket: Socket, isLoggedIn: boolean): string | undefined {
    if (isLoggedIn) return undefined;
    if (this.#password !== undefined) return 'NOAUTH Authentication required.';
    if (level === 'privileged' && this.#tokens.length > 0) return "NOAUTH Send AUTH with a token of the member's --token-file.";
    const denial = this.#anonymousDenial(level, socket);
    return denial && `NOPERM ${denial}`;
  }

  #anonymousDenial(level: AccessLevel, socket: Socket): string | undefined {
    const isLocal = /^(?:(?:::ffff:)?127\.[\d.]+|::1)$/u.test(socket.remoteAddress ?? '');
    return level === 'client' || this.#insecure || isLocal || (socket as TLSSocket).authorized ? undefined : untrusted;
  }
}

function digest(secret: string): Buffer {
  return createHash('sha256').update(secret).digest();
}

function matches(secret: string, known: readonly Buffer[]): boolean {
  const given = digest(secret);
  return known.some((one) => timingSafeEqual(one, given));
}
