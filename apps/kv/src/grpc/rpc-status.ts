/** gRPC status codes. */
export const Code = {
  ok: 0,
  canceled: 1,
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  outOfRange: 11,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  dataLoss: 15,
  unauthenticated: 16,
} as const;

/** A gRPC failure, as the client receives it. */
export interface RpcStatus {
  readonly code: number;
  readonly text: string;
  /** The two trailers that are sent. */
  readonly trailers: Readonly<Record<string, string>>;
  /** True: the failure is sent after a delay, so that impatient clients do not retry at once. */
  readonly held?: boolean;
}

/** Creates a failure. Keep constant ones, because the trailers are built here. */
export function rpcStatus(code: number, text: string): RpcStatus {
  return { code, text, trailers: { 'grpc-status': String(code), 'grpc-message': percentEncode(text) } };
}

// Encodes a text for a trailer: printable ASCII except % stays, everything else becomes percent-encoded UTF-8. So does a space at
// either end, which HTTP/2 forbids there.
function percentEncode(text: string): string {
  return text.replace(/[^ -$&-~]+|^ | $/g, (run) => Buffer.from(run, 'utf8').toString('hex').replace(/../g, '%$&').toUpperCase());
}

/** A failure on its way through promises. */
export class RpcError extends Error {
  readonly status: RpcStatus;

  constructor(status: RpcStatus) {
    super(status.text);
    this.status = status;
  }
}

/** The failure that a client gets for a rejection. */
export function statusOf(error: unknown): RpcStatus {
  return error instanceof RpcError ? error.status : rpcStatus(Code.internal, String(error));
}

/** The name of a code as Go's gRPC prints it, such as `PermissionDenied`. */
export function codeName(code: number): string {
  const name = Object.entries(Code).find(([, value]) => value === code)?.[0] ?? 'unknown';
  return code === Code.ok ? 'OK' : name.charAt(0).toUpperCase() + name.slice(1);
}
