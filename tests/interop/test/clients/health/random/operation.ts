import type { Server } from './servers.ts';

/** Something that is done to both servers. All its random choices have been made. */
export interface Operation {
  /** The heading under which agreements are counted, such as `GET kv` or `DNS SRV`. */
  readonly kind: string;
  /** The whole request, for reports and for the intended differences. */
  readonly request: string;
  run(server: Server): Promise<Answer>;
}

/** Plain data, without what each server may choose freely, such as ids and a random order. */
export interface Answer {
  /** An HTTP status or a DNS response code. If it differs, the other fields are not compared. */
  readonly status: number | string;
  readonly [field: string]: unknown;
}
