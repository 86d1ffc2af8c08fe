import type { Call } from './call.ts';

/** One operation of Consul's API. */
export interface Route {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  /** A path that ends in a slash matches every path that starts with it, and the remainder becomes {@link Call.rest}. */
  readonly path: string;
  /** Answers the call, now or later. The client has the level `client`, and the body has arrived. It may throw an `HttpError`. */
  serve(call: Call): void;
}
