import type { ServerResponse } from 'node:http';
import { ConsensusError } from '@quorate/interface';
import type { Consistency, Host } from '@quorate/interface';
import type { MemberRequest, Replica } from '@quorate/replica';
import { openBackup, sendBackup } from '../backup/backup-stream.ts';
import { peerUrlsOf } from '../flags/url-flags.ts';
import { sendError, sendJson } from '../http/bodies.ts';
import { httpError, httpErrorOf, type HttpError } from '../http/http-error.ts';
import type { Logger } from '../observability/logger.ts';
import type { Health } from '../service/service-definition.ts';
import { protocolRequestForm, protocolRequestOf } from './protocol-request.ts';

/** The parts of a member that {@link MemberRoutes} uses. */
export interface MemberRoutesOptions {
  readonly replica: Pick<Replica, 'query' | 'status'> & Partial<Pick<Replica, 'changeMembers' | 'capture' | 'hooks'>>;
  readonly host: Pick<Host, 'monotonicMs'>;
  readonly logger: Pick<Logger, 'warn'>;
  readonly health: () => Health;
  /** How long a request waits for the cluster, in milliseconds. */
  readonly requestTimeoutMs: number;
  /** A cheap query that the state machine accepts. The probes make it and ignore its reply. */
  readonly probeQuery: Uint8Array;
}

/** Each backup costs memory, because it keeps the old version of everything that changes while it is sent. */
const maxBackups = 2;
// These headers stop proxies from buffering a backup or compressing it in blocks.
const backupHeaders = {
  'Content-Type': 'application/octet-stream',
  'Cache-Control': 'no-store, no-transform',
  'X-Accel-Buffering': 'no',
};

const busy = httpError(
  429,
  'E_OVERLOADED',
  `this member is already sending ${maxBackups} backups. Use another member, or try again later.`,
);
const notAnId = httpError(
  404,
  'E_NOT_MEMBER',
  'the path must name a member by its hexadecimal id. GET /v1/members lists the ids.',
);
const badUrls = httpError(400, 'E_URL', 'peerUrls must be 1 to 16 URLs such as tcp://10.0.0.4:2888.');
const badProtocol = httpError(400, 'E_REQUEST_FORM', `the body does not name a protocol. ${protocolRequestForm}`);
const fixedProtocol = httpError(503, 'E_UNAVAILABLE', 'this replica cannot change its protocol.');
const noChanges = httpError(503, 'E_UNAVAILABLE', 'this replica does not support membership changes.');

/**
 * The answers to the probes, `/v1/members`, `/v1/protocol` and `/v1/backup`, for a service that has its own route table. The caller parses the
 * request and checks access; each method sends the whole response, including errors. `openServiceApi` does all of that.
 */
export class MemberRoutes {
  readonly #options: MemberRoutesOptions;
  #backups = 0;

  constructor(options: MemberRoutesOptions) {
    this.#options = options;
  }

  /** Answers `/livez/serializable_read`: 200 if this member can read its local state, else 503. */
  liveness(response: ServerResponse): void {
    this.#read('local', (reason) => sendJson(response, statusFor(reason), { live: reason === '' }));
  }

  /** Answers `/readyz` with a read: a local one if `serializable`, which needs no leader, else a linearizable one. */
  readiness(response: ServerResponse, serializable: boolean): void {
    const respond = (reason: string): void => sendJson(response, statusFor(reason), { ready: reason === '', reason });
    if (serializable) return this.#read('local', respond);
    // Without a leader the read cannot succeed, so fail at once instead of waiting for its timeout.
    const { healthy, reason } = this.#options.health();
    return healthy ? this.#read('linearizable', respond) : respond(reason);
  }

  /** Answers `/health` without contacting other members. If `serializable`, it checks only a local read. */
  health(response: ServerResponse, serializable: boolean): void {
    const respond = (reason: string): void => sendJson(response, statusFor(reason), { health: String(reason === ''), reason });
    return serializable ? this.#read('local', respond) : respond(this.#options.health().reason);
  }

  /** Answers `GET /v1/members`. */
  listMembers(response: ServerResponse): void {
    this.#change(response, { do: 'list' });
  }

  /** Answers `POST /v1/members`. Unless it is a `learner`, the new member votes once it has caught up. */
  addMember(
    response: ServerResponse,
    member: { readonly name: string; readonly peerUrls: readonly string[]; readonly learner: boolean },
  ): void {
    const peerUrls = peerUrlsOf(member.peerUrls);
    if (peerUrls === undefined) sendError(response, badUrls);
    else this.#change(response, { do: 'add', name: member.name, peerUrls, learner: member.learner });
  }

  /** Answers `DELETE /v1/members/ID`. The id is hexadecimal. */
  removeMember(response: ServerResponse, id: string): void {
    this.#changeOne(response, 'remove', id);
  }

  /** Answers `POST /v1/members/ID/promote`. The id is hexadecimal. */
  promoteMember(response: ServerResponse, id: string): void {
    this.#changeOne(response, 'promote', id);
  }

  /** Answers `POST /v1/protocol`, given its parsed body. */
  changeProtocol(response: ServerResponse, body: unknown): void {
    const { hooks } = this.#options.replica;
    const request = protocolRequestOf(body);
    if (request === undefined) return sendError(response, badProtocol);
    if (hooks?.changeProtocol === undefined) return sendError(response, fixedProtocol);
    const { protocol, without } = request;
    return hooks.changeProtocol({ to: protocol, without, isCanceled: () => response.destroyed }, this.#deadlineMs(), (error) => {
      if (error === undefined) return sendJson(response, 200, { protocol });
      const isLasting = error.code === 'E_PROTOCOL' || error.code === 'E_USAGE';
      return sendError(response, { ...httpErrorOf(error), ...(isLasting && { status: 409 }) });
    });
  }

  /**
   * Answers `/v1/backup`, or sends 429 if two backups are in flight. If `serializable`, it needs no majority. `veto` is called once
   * the state is captured, for an access check that depends on that state.
   */
  backup(response: ServerResponse, serializable: boolean, veto?: () => HttpError | undefined): void {
    if (this.#backups >= maxBackups) return sendError(response, busy);
    this.#backups++;
    return void this.#sendBackup(response, serializable ? 'local' : 'linearizable', veto).finally(() => this.#backups--);
  }

  /** Never rejects. */
  async #sendBackup(
    response: ServerResponse,
    consistency: 'local' | 'linearizable',
    veto?: () => HttpError | undefined,
  ): Promise<void> {
    const { replica, logger, requestTimeoutMs } = this.#options;
    try {
      const backup = await openBackup(replica, { consistency, timeoutMs: requestTimeoutMs });
      const error = veto?.();
      if (error !== undefined) sendError(response, error);
      else if (!response.destroyed) response.writeHead(200, backupHeaders).flushHeaders();
      if (response.req.method === 'HEAD') response.end();
      if (response.destroyed || response.writableEnded) backup.close();
      else await sendBackup(backup, response);
    } catch (error) {
      const { message } = error as Error;
      if (response.headersSent || response.destroyed)
        logger.warn('a backup transfer ended before it was complete', { reason: message });
      else sendError(response, error instanceof ConsensusError ? httpErrorOf(error) : httpError(500, 'E_INTERNAL', message));
    }
  }

  #changeOne(response: ServerResponse, change: 'remove' | 'promote', text: string): void {
    const id = Number(`0x${text}`);
    if (id > 0 && Number.isSafeInteger(id)) this.#change(response, { do: change, id });
    else sendError(response, notAnId);
  }

  #change(response: ServerResponse, request: MemberRequest): void {
    const { replica } = this.#options;
    if (replica.changeMembers === undefined) return sendError(response, noChanges);
    return replica.changeMembers(request, this.#deadlineMs(), (error, config) => {
      if (error !== undefined) sendError(response, httpErrorOf(error));
      if (config === undefined) return;
      const members = config.members.map(({ id, name, peerUrls }) => ({
        id: id.toString(16),
        name,
        peerUrls,
        learner: config.learners.includes(id),
      }));
      sendJson(response, 200, { configId: config.id, members });
    });
  }

  /** `done` receives the error message, or an empty string on success. */
  #read(consistency: Consistency, done: (reason: string) => void): void {
    const { replica, probeQuery } = this.#options;
    replica.query(probeQuery, consistency, this.#deadlineMs(), (error) => done(error?.message ?? ''));
  }

  #deadlineMs(): number {
    return this.#options.host.monotonicMs() + this.#options.requestTimeoutMs;
  }
}

function statusFor(reason: string): number {
  return reason === '' ? 200 : 503;
}
