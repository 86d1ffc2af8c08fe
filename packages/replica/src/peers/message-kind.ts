/**
 * Returns the label under which a message is counted. The built-in cores have a field `kind`; messages without one share a label.
 */
export function messageKind(message: unknown): string {
  const kind = typeof message === 'object' && message !== null && 'kind' in message ? message.kind : undefined;
  return typeof kind === 'string' ? kind : 'message';
}
