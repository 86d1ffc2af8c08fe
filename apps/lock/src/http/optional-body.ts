import type { IncomingMessage } from 'node:http';

/** True if a request announces a body. */
export function hasBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0;
}

/**
 * Returns the fields of a body that its route does not require, or undefined for malformed JSON. The body is a JSON object or a form,
 * whatever its content type, because these routes accept any.
 */
export function fieldsOf(body: Buffer): readonly (readonly [name: string, text: string])[] | undefined {
  const text = body.toString().trim();
  if (!text.startsWith('{')) return [...new URLSearchParams(text)];
  try {
    return Object.entries(JSON.parse(text) as Record<string, unknown>)
      .filter(([, value]) => value !== null)
      .map(([name, value]) => [name, typeof value === 'string' ? value : JSON.stringify(value)]);
  } catch {
    return undefined;
  }
}
