import { decodeLockReply } from '@quorate/lock/state-machine';
import { lockQueries } from '@quorate/lock/internal';
import type { LockStateMachine } from '@quorate/lock/state-machine';
import type { PresentedKey } from '@quorate/lock/internal';

/**
 * Tracks the fencing tokens, zxids and session ids that this cluster and its predecessors have issued, and checks that none is
 * reused.
 */
export class IssuedNumbers {
  /** False once disks have been rolled back by hand. Numbers may then repeat, and only session keys still protect sessions. */
  mustRise = true;
  /** The highest token that a client has received. */
  newestToken = 0;
  /** The sessions of earlier clusters. */
  readonly oldSessions: PresentedKey[] = [];
  private readonly sessions: PresentedKey[] = [];
  private readonly tokens = new Set<number>();
  private readonly floor = { token: 0, zxid: 0, session: 0 };
  private readonly violate: (text: string) => void;

  constructor(violate: (text: string) => void) {
    this.violate = violate;
  }

  /**
   * Called when a cluster is shut down, with the final states of its members. `highestSession` is an upper bound on the ids of
   * sessions that other clients opened.
   */
  clusterEnded(machines: readonly LockStateMachine[], highestSession = 0): void {
    const { floor } = this;
    for (const machine of machines) {
      const totals = decodeLockReply(machine.query(lockQueries.totals()));
      floor.token = Math.max(floor.token, totals.kind === 'totals' ? totals.token : 0);
      floor.zxid = Math.max(floor.zxid, machine.tree.zxid);
    }
    floor.session = Math.max(floor.session, highestSession, ...this.sessions.map(({ session }) => session));
    this.oldSessions.push(...this.sessions.splice(0));
  }

  opened(key: PresentedKey, machine: LockStateMachine): void {
    this.sessions.push(key);
    if (!this.mustRise) return;
    const { session, zxid } = this.floor;
    if (key.session <= session)
      this.violate(`session ${key.session} was opened, although an earlier cluster had reached session id ${session}`);
    if (machine.tree.zxid <= zxid)
      this.violate(`the zxid is ${machine.tree.zxid}, although an earlier cluster had reached ${zxid}`);
    for (const owner of machine.tree.owners()) if (owner <= session) this.violate(`old session ${owner} still has znodes`);
  }

  /** Checks the token of a grant. `before` is the highest token that any client had received when the request was sent. */
  granted(token: number, before: number): void {
    if (!this.mustRise) return;
    const highest = Math.max(before, this.floor.token);
    if (this.tokens.has(token)) this.violate(`token ${token} was issued twice`);
    else if (token <= highest) this.violate(`token ${token} was issued after token ${highest}`);
    this.tokens.add(token);
    this.newestToken = Math.max(this.newestToken, token);
  }

  /** Called when the service accepts the renewal of a session from an earlier cluster. */
  renewedOld({ session, key }: PresentedKey, machine: LockStateMachine): void {
    if (this.mustRise) this.violate(`session ${session} of an earlier cluster was renewed`);
    else if (key !== '' && machine.sessions.get(session)?.key !== key)
      this.violate(`the former owner of session id ${session} renewed the session of another client`);
  }
}
