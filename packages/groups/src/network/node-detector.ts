import { expiryTimer, fixedTimeout } from '@quorate/failure-detector';
import type { ExpiryTimer } from '@quorate/failure-detector';
import type { FailureDetector, Host } from '@quorate/interface';
import type { NodeId } from '../identifiers.ts';
import type { NodeConnection } from './node-connection.ts';

/** How long a node may be silent, in election timeouts. A plain member gives its leader the same time. */
const silenceInTimeouts = 1.25;
const beatsPerTimeout = 6;
/** How many beat intervals a connection outlives the directory's link. Reopening it takes two handshakes. */
const maxBeatsWithoutDirectory = 3 * beatsPerTimeout;

/** What the detector watches, and whom it tells. */
export interface DetectorParts {
  readonly host: Host;
  readonly electionTimeoutMs: number;
  readonly connections: ReadonlyMap<unknown, NodeConnection>;
  /** Called once when a node has been silent for too long, whether or not its connection still exists. */
  silent(node: NodeId, silenceMs: number): void;
}

/** The node's failure detector. Every packet counts as a heartbeat, and a connection that has sent none for a while sends a beat. */
export class NodeDetector {
  private readonly parts: DetectorParts;
  private readonly silenceMs: number;
  private readonly beatMs: number;
  private readonly detector: FailureDetector;
  private readonly timer: ExpiryTimer;
  private nextBeatMs = 0;

  constructor(parts: DetectorParts) {
    const { host, electionTimeoutMs } = parts;
    this.parts = parts;
    this.silenceMs = silenceInTimeouts * electionTimeoutMs;
    this.beatMs = electionTimeoutMs / beatsPerTimeout;
    this.detector = fixedTimeout({ timeoutMs: this.silenceMs }).create();
    this.timer = expiryTimer({
      clock: { now: () => host.monotonicMs(), at: (atMs, run) => host.at(atMs, run) },
      detector: this.detector,
      toleranceMs: this.beatMs / 2,
      lookbackMs: this.beatMs / 2,
      // Half of each interval still counts, so even a node that is always late notices a silence.
      maxStallExtensions: Number.POSITIVE_INFINITY,
      onDue: (nowMs) => this.check(nowMs),
    });
  }

  /** Starts to watch a new connection. */
  expect(connection: NodeConnection): void {
    connection.heardMs = this.parts.host.monotonicMs();
    this.timer.setIfEarlier(connection.heardMs + this.beatMs);
  }

  stop(): void {
    this.timer.stop();
  }

  private check(nowMs: number): void {
    const { detector, parts } = this;
    const isBeatDue = nowMs >= this.nextBeatMs;
    if (isBeatDue) this.nextBeatMs = nowMs + this.beatMs;
    for (const connection of parts.connections.values()) {
      // Arrivals are passed on only here, after the timer has reported a stall. Otherwise the first packet that is read after a
      // stall would expire all other nodes.
      const { node, heardMs } = connection;
      if (heardMs !== undefined && !detector.heartbeat(node, heardMs)) detector.expect(node, nowMs);
      connection.heardMs = undefined;
      if (isBeatDue) beat(connection);
    }
    for (const node of detector.expired(nowMs)) {
      detector.forget(node);
      parts.silent(node, this.silenceMs);
    }
    this.timer.setIfEarlier(Math.min(detector.nextDeadlineMs, parts.connections.size > 0 ? this.nextBeatMs : Infinity));
  }
}

function beat(connection: NodeConnection): void {
  if (!connection.hasSent) connection.beat();
  connection.hasSent = false;
  if (connection.beatsWithoutDirectory !== undefined && ++connection.beatsWithoutDirectory > maxBeatsWithoutDirectory)
    connection.close(
      'E_HANDSHAKE_TIMEOUT: the link of the directory group did not come up again. The connection will reconnect.',
    );
}
