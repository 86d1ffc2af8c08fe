/** The resource types of the HTTP API whose URL paths contain a name. */
export type ResourceKind = 'locks' | 'node-locks' | 'elections';

/** The timeout for a response, not counting the time for which a long poll waits. */
export const responseTimeoutMs = 10_000;

/** Builds the URL path of an action on a resource, whose name comes from `nameOf`. */
export function pathOf(kind: ResourceKind, name: string, verb: string): string {
  return `/v1/${kind}/${encodeURIComponent(name)}/${verb}`;
}

/** Hides the passwords of the URLs in a text. */
export function withoutPasswords(text: string): string {
  return text.replaceAll(/(:\/\/[^:/\s"]*:)[^\s"]*@/gu, '$1***@');
}
