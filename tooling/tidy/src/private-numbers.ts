import { type Finding, lineAt, type SourceFile } from './source-file.ts';

/** Numbers such as `M-7`, `F-N9`, `O27` or `Z6`, which refer to lists outside the repository. */
const number = /(?<![\w#%/.-])(?:(?:[A-Z]|F-[A-Z])-?\d{1,2}[a-z]?|[Pp]rotocol facts|[Cc]ontracts §[\d.]*)(?![\w-])/gu;

/** Texts that look like such numbers and have a public meaning. */
const allowed: readonly RegExp[] = [
  // The golden scenarios, which docs/concepts/protocols.md lists.
  /^G(?:[1-9]|1[01])$/u,
  // Adya's names of isolation anomalies, which packages/linearizability/README.md lists.
  /^G(?:0|1[abc])$/u,
  // A JavaScript engine, a version of HdrHistogram's format, percentiles, and Amazon's object store.
  /^(?:V[28]|P[59]\d|S3)$/u,
  // Sample values of keys in tests.
  /^[AB]\d$/u,
];

/** Lamport's names of conditions, in lines that name the paper. */
const paper = /^P[12][abc]?$/u;

/**
 * Finds comments, titles and texts that refer to a numbered rule which readers cannot look up. They should give the reason or the paper's
 * section instead.
 */
export function privateNumbers(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const { path, text } of files) {
    if (path.endsWith('pnpm-lock.yaml') || path.endsWith('/go.sum')) continue;
    for (const match of text.matchAll(number)) {
      const [found] = match;
      const line = lineAt(text, match.index);
      if (allowed.some((form) => form.test(found)) || isPublic(found, text.split('\n')[line - 1] ?? '')) continue;
      findings.push({
        path,
        line,
        message: `${found} refers to nothing that readers can open: give the reason, or the section of the paper`,
      });
    }
  }
  return findings;
}

/** True for the names of conditions in Paxos papers, for hashes in npm's lockfiles, and for paths of drawings such as `M1 6H29`. */
function isPublic(found: string, line: string): boolean {
  if (/^ *"integrity": "sha512-/u.test(line)) return true;
  return (paper.test(found) && line.includes('Paxos Made Simple')) || /\bd[:=] ?['"]M/u.test(line);
}
