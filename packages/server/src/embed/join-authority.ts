import { readFileSync } from 'node:fs';
import { usage } from '@quorate/member/internal';
import type { ResolvedOptions } from './member-options.ts';

/**
 * Throws `E_USAGE` if a client's certificate would be enough to join. A joiner chooses its own name and URL, so only the authority
 * or the allowed names can tell it from a client. Call it once the transports have read these files.
 */
export function checkJoinAuthority({ allowJoin, peerTls, clientTls }: ResolvedOptions): void {
  if (allowJoin !== true || (peerTls?.allowedCommonNames ?? peerTls?.allowedHostnames) !== undefined) return;
  if (peerTls?.trustedCaFile === undefined || clientTls?.trustedCaFile === undefined) return;
  const ofClients = certificatesIn(clientTls.trustedCaFile);
  if (certificatesIn(peerTls.trustedCaFile).some((certificate) => ofClients.includes(certificate)))
    throw usage(
      'with "allowJoin", any client could become a member, because "peerTls" and "clientTls" trust the same certificate authority. Use separate authorities, or set peerTls.allowedCommonNames or peerTls.allowedHostnames',
    );
}

function certificatesIn(file: string): readonly string[] {
  const blocks = readFileSync(file, 'utf8').matchAll(/CERTIFICATE-----([^-]+)-----END/gu);
  return Array.from(blocks, ([, base64 = '']) => base64.replaceAll(/\s/gu, ''));
}
