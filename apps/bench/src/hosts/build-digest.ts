import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const ownImports = /(?:^(?:import|export) .* from |\bimport\()['"]((?:\.|@quorate\/)[^'"]+)/gmu;

/** Hashes the modules of Quorate that a host runs. A version or a commit would not reveal an outdated build. */
export function buildDigest(): string {
  const hash = createHash('sha256');
  const files = new Set([fileURLToPath(new URL('../../dist/hosts/agent-process.js', import.meta.url))]);
  files.add(fileURLToPath(new URL('../../dist/systems/member/member-program.js', import.meta.url)));
  for (const file of files) {
    const text = readFileSync(file, 'utf8');
    hash.update(text);
    for (const [, name = ''] of text.matchAll(ownImports))
      try {
        files.add(createRequire(file).resolve(name));
      } catch {
        // An optional transport is not installed.
      }
  }
  return hash.digest('hex').slice(0, 12);
}
