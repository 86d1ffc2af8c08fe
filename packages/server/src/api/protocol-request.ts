/** The body of a request to change the protocol. */
export interface ProtocolRequest {
  readonly protocol: string;
  readonly without: readonly string[];
}

export const protocolRequestForm = 'Send an object with protocol (a name), and optionally without (a list of member names).';

/** Returns undefined unless the body is such a request. Unknown fields are refused. */
export function protocolRequestOf(body: unknown): ProtocolRequest | undefined {
  const { protocol, without = [], ...unknown } = (body ?? {}) as Readonly<Record<string, unknown>>;
  const isName = (name: unknown): name is string => typeof name === 'string' && name.length <= 512;
  const isValid = isName(protocol) && Array.isArray(without) && without.every(isName) && Object.keys(unknown).length === 0;
  return isValid ? { protocol, without } : undefined;
}
