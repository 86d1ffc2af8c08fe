// What the bench and a member's process say to each other, as lines of JSON on standard input and output. `peers/main.go` does the same.

/** The only argument of a member's process. */
export interface MemberSettings {
  /** A protocol of Quorate, `hashicorp` or `dragonboat`. */
  readonly library: string;
  /** The position of this member in `addresses`. */
  readonly position: number;
  /** `host:port` of every member. */
  readonly addresses: readonly string[];
  readonly directory: string;
  readonly commandBytes: number;
  readonly snapshotEntries: number;
}

/** Asks a member to keep `inFlight` commands in flight for `ms`, or until it has sent `count`. With `inFlight: 0`, it asks for the member's status. */
export interface MemberRequest {
  readonly inFlight: number;
  readonly ms: number;
  /** Default: no limit. */
  readonly count?: number;
}

/** The reply to a request for the status. */
export interface MemberStatus {
  readonly leads: boolean;
  /** The number of commands that the state machine has counted. */
  readonly applied: number;
  readonly version: string;
}

/** The reply to a load, sent when its last command has ended. */
export interface LoadReply {
  readonly done: number;
  readonly failed: number;
  readonly seconds: number;
}
