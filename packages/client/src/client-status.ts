/** The status of a client. */
export interface ClientStatus {
  readonly connected: boolean;
  readonly endpoint: string;
  /** The id of the replicated session, or 0 if there is none. */
  readonly session: number;
  readonly pending: number;
  readonly inFlight: number;
  /** The number of sessions opened so far. `linksLost` and `malformed` count lost links and malformed frames in the same way. */
  readonly sessionsOpened: number;
  readonly linksLost: number;
  readonly malformed: number;
}
