import { appendFileSync, readFileSync, renameSync } from 'node:fs';
import { createAuthority } from '@quorate/processes';

/** Writes NAME.key and NAME.crt for 127.0.0.1. The released programs also trust NAME.crt, so it includes its authority. */
export function writeCertificate(name) {
  const { certFile, keyFile, trustedCaFile } = createAuthority('.', 'authority')(name);
  appendFileSync(certFile, readFileSync(trustedCaFile));
  renameSync(certFile, `${name}.crt`);
  renameSync(keyFile, `${name}.key`);
}
