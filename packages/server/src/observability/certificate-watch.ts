import timers from 'node:timers';
import { nodeHost } from '@quorate/host/node';
import type { CertificateValidity, Transport } from '@quorate/interface';
import type { CertificateStatus, Replica, ReplicaStatus } from '@quorate/replica';
import { reportCertificates } from '@quorate/replica/internal';

type ListCertificates = () => readonly CertificateValidity[];
type Warn = (text: string) => void;

const dayMs = 86_400_000;
/** An authority gets more notice, because every member and client must trust its successor first. */
const noticeMs = { own: 30 * dayMs, authority: 90 * dayMs } as const;
/** Automatic issuers commonly renew after two thirds of a certificate's life, which must not raise a warning. */
const maxNoticeShare = 1 / 4;
const checkEveryMs = 10_000;
/** The status is read for many requests, but the files are looked at only this often. */
const cacheMs = 1000;

const watches = new WeakMap<Replica, CertificateWatch>();

/** Puts certificates into a replica's status, and so into its metrics, and warns daily of those that expire soon. */
export function watchCertificates(replica: Replica, use: string, list: ListCertificates | undefined): void {
  if (list === undefined) return;
  let watch = watches.get(replica);
  if (watch === undefined) {
    watch = reportCertificates(replica, (warn) => new CertificateWatch(warn));
    watches.set(replica, watch);
    nodeHost().detach?.(() => keepChecking(new WeakRef(replica)));
  }
  watch.add(use, list);
}

/** Calls {@link watchCertificates} for the transports of a member or a node. */
export function watchTransports(
  replica: Replica,
  { transport, clientTransport }: { readonly transport: Transport; readonly clientTransport?: Transport | undefined },
): void {
  watchCertificates(replica, 'peer', transport.exposure?.listCertificates);
  watchCertificates(replica, 'client', clientTransport?.exposure?.listCertificates);
}

/**
 * Reading the status checks the certificates. The timer keeps neither the process nor the state of a closed member alive. Deno's global
 * timers have no `unref`.
 */
function keepChecking(replica: WeakRef<Replica>): void {
  const timer = timers
    .setInterval(() => {
      if (replica.deref()?.status().state !== 'running') timers.clearInterval(timer);
    }, checkEveryMs)
    .unref();
}

/** It reads the system's clock instead of the host's, because TLS does. */
class CertificateWatch {
  readonly #warn: Warn;
  readonly #sources: { readonly use: string; readonly list: ListCertificates }[] = [];
  #certificates: readonly CertificateStatus[] = [];
  #checkedAtMs = 0;
  /** When each warning that still applies was last given. */
  #warnedAtMs = new Map<string, number>();

  constructor(warn: Warn) {
    this.#warn = warn;
  }

  add(use: string, list: ListCertificates): void {
    this.#sources.push({ use, list });
    this.#check();
  }

  status(): Pick<ReplicaStatus, 'certificates'> {
    if (Math.abs(Date.now() - this.#checkedAtMs) >= cacheMs) this.#check();
    return this.#certificates.length === 0 ? {} : { certificates: this.#certificates };
  }

  #check(): void {
    const nowMs = (this.#checkedAtMs = Date.now());
    const all = this.#sources
      .flatMap(({ use, list }) => list().map((one) => ({ use, ...one, isExpiring: nowMs >= noticeAtMs(one) })))
      .toSorted((a, b) => Number(b.isExpiring) - Number(a.isExpiring) || a.expiresAtMs - b.expiresAtMs);
    this.#certificates = all.filter((one) => one === all.find(({ use, kind }) => use === one.use && kind === one.kind));
    const earlier = this.#warnedAtMs;
    this.#warnedAtMs = new Map();
    for (const certificate of this.#certificates.filter(({ isExpiring }) => isExpiring)) {
      const text = warningOf(certificate, nowMs);
      const lastMs = earlier.get(text) ?? -Infinity;
      const isDue = nowMs - lastMs >= dayMs;
      this.#warnedAtMs.set(text, isDue ? nowMs : lastMs);
      if (isDue) this.#warn(text);
    }
  }
}

function noticeAtMs({ kind, validFromMs, expiresAtMs }: CertificateValidity): number {
  return expiresAtMs - Math.min(noticeMs[kind], (expiresAtMs - validFromMs) * maxNoticeShare);
}

function warningOf({ use, kind, file, subject, expiresAtMs }: CertificateStatus, nowMs: number): string {
  const [what, remedy] =
    kind === 'own' ? ['certificate', 'Renew it'] : ['certificate authority', 'Replace it, or remove it if nothing uses it'];
  const when = `${nowMs < expiresAtMs ? 'expires' : 'expired'} at ${new Date(expiresAtMs).toISOString()}`;
  return `E_TLS_EXPIRY: a ${use} ${what} ${when}: ${JSON.stringify(subject)} in ${file}. From then on, new connections that need it fail. ${remedy}; no restart is needed.`;
}
