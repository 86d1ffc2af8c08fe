import { readTextFile } from '@quorate/server/service';
import type { FlagDefinition } from '@quorate/server/service';

export const tokenFileFlag: FlagDefinition = {
  name: 'token-file',
  kind: 'text',
  default: '',
  placeholder: 'FILE',
  help: "a file with one secret token per line; clients of Consul's API must then send one of them",
};

/** Wrong tokens are answered at once, so a token must be too long to guess. */
const minTokenLength = 16;

/**
 * Reads the tokens of `--token-file`: none if `path` is empty. Several lines let an operator replace a token without an outage.
 * `bad` is an error message, which never quotes the file.
 */
export function readTokens(path: string): { readonly tokens: readonly string[] } | { readonly bad: string } {
  if (path === '') return { tokens: [] };
  const refuse = (why: string) => ({
    bad: `--token-file ${path} ${why}. It must have one token per line, such as the output of "openssl rand -hex 16".`,
  });
  const file = readTextFile(path);
  if ('bad' in file) return refuse(file.bad);
  const tokens: string[] = [];
  for (const [i, line] of file.text.split('\n').entries()) {
    const token = line.trim();
    if (token === '' || token.startsWith('#')) continue;
    if (!/^[!#-&(-~]+$/u.test(token)) return refuse(`has a space, a quote or a non-ASCII character in line ${i + 1}`);
    if (token.length < minTokenLength) return refuse(`has fewer than ${minTokenLength} characters in line ${i + 1}`);
    tokens.push(token);
  }
  return tokens.length > 0 ? { tokens } : refuse('has no token');
}
