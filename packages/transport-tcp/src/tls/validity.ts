import { X509Certificate } from 'node:crypto';
import type { CertificateValidity } from '@quorate/interface';

const pemCertificate = /-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----[^-]*-----END [^-]*-----/gu;

/** Lists the certificates in a PEM file. All but the first are authorities. */
export function validitiesIn(
  file: string | undefined,
  pem: string,
  firstKind: CertificateValidity['kind'],
): readonly CertificateValidity[] {
  if (file === undefined) return [];
  const latest = new Map<string, CertificateValidity>();
  for (const [i, block] of (pem.match(pemCertificate) ?? []).entries()) {
    const certificate = new X509Certificate(block);
    const kind = i === 0 ? firstKind : 'authority';
    // Node has no subject for a certificate that is named only in its subjectAltName.
    const subject = (certificate.subject as string | undefined)?.replaceAll('\n', ', ') ?? '';
    const expiresAtMs = Date.parse(certificate.validTo);
    // An authority that was renewed with the same name and key stands in for its older certificate.
    const identity = `${kind} ${subject} ${certificate.toLegacyObject().pubkey?.toString('hex') ?? i}`;
    if (expiresAtMs > (latest.get(identity)?.expiresAtMs ?? -Infinity))
      latest.set(identity, { kind, file, subject, validFromMs: Date.parse(certificate.validFrom), expiresAtMs });
  }
  return [...latest.values()];
}
