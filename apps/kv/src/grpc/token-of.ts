/** The token in a caller's header. */
export function tokenOf(header: string | undefined): string | undefined {
  return header?.replace(/^Bearer /u, '');
}
