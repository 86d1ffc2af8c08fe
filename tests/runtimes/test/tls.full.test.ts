import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Pki } from '../../integration/test/fixtures/pki.ts';
import { commandOf, outputOf, scratchFolder } from './fixtures/runtimes.ts';

/** Pairs of settings for the two ends of a connection. */
function attempts(folder: string): Record<'linked' | 'refused', Record<string, { listener: object; dialler: object }>> {
  const pki = new Pki(folder);
  const trustedCaFile = pki.authority('root');
  const middle = pki.authority('middle', 'root');
  pki.authority('other');
  const good = { ...pki.issue('good', 'root'), trustedCaFile };
  const below = { ...pki.issue('below', 'middle'), trustedCaFile };
  const foreign = { ...pki.issue('foreign', 'other'), trustedCaFile };
  const elsewhere = { ...pki.issue('elsewhere', 'root', '-addext subjectAltName=DNS:elsewhere.invalid'), trustedCaFile };
  const crlFile = join(folder, 'revoked.crl');
  writeFileSync(crlFile, pki.revocationList('root', ['middle', 'elsewhere']));
  const atEachEnd = (name: string, one: object, other: object) => ({
    [`${name} at the listener`]: { listener: one, dialler: other },
    [`${name} at the dialler`]: { listener: other, dialler: one },
  });
  return {
    linked: {
      ...atEachEnd('a chain', below, good),
      ...atEachEnd('an allowed name', { ...good, allowedCommonNames: ['below'] }, below),
      ...atEachEnd('a list that revokes others', { ...good, crlFile }, good),
      ...atEachEnd('TLS 1.2', { ...good, maxVersion: 'TLSv1.2' }, good),
    },
    refused: {
      'no client certificate': { listener: good, dialler: { trustedCaFile } },
      'the certificate of another host': { listener: elsewhere, dialler: good },
      'a revoked certificate': { listener: { ...good, crlFile }, dialler: elsewhere },
      ...atEachEnd('a foreign authority', foreign, good),
      ...atEachEnd('a name that is not allowed', { ...good, allowedCommonNames: ['nobody'] }, good),
      ...atEachEnd('a revoked intermediate authority', below, { ...good, crlFile }),
      ...atEachEnd('a sibling of the trusted authority', good, { ...below, trustedCaFile: middle }),
      // Node accepts this one. The manual lists the difference.
      ...atEachEnd('trust in an intermediate authority alone', { ...good, trustedCaFile: middle }, below),
      ...atEachEnd('an older version', { ...good, maxVersion: 'TLSv1.2' }, { ...good, minVersion: 'TLSv1.3' }),
    },
  };
}

// tests/integration has the tests of TLS on the Node that runs the tests.
test.for(['bun', 'deno'] as const)('TLS on %s accepts and refuses what it does on Node', async (runtime) => {
  const { linked, refused } = attempts(scratchFolder());
  const output = await outputOf(await commandOf(runtime), 'tls-links.mjs', { ...linked, ...refused });
  expect(JSON.parse(output)).toEqual({
    ...Object.fromEntries(Object.keys(linked).map((name) => [name, 'linked'])),
    ...Object.fromEntries(Object.keys(refused).map((name) => [name, expect.stringMatching(/^E_TLS_HANDSHAKE/u)])),
  });
});
