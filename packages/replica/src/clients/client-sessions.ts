import { ConsensusError, encodeText } from '@quorate/interface';
import type { AppliedState } from '../apply/applied-state.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import { decodeSessionId } from '../apply/session-id.ts';
import type { Uses } from '../components.ts';
import { refusedSession } from './guarded-link.ts';
import type { GuardedLink } from './guarded-link.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Proposals } from '../commands/proposals.ts';

const foreignSession = new ConsensusError('E_SESSION_EXPIRED', 'this client has no such session. Open a new one.', 'not-applied');
const catchingUp = new ConsensusError('E_NOT_READY', 'this member has not applied the session yet. Try again.', 'not-applied');

/**
 * Opens the replicated sessions of native clients, and prevents a client from using another's session. That matters because
 * session ids are easy to guess, and a repeated command is answered with the stored reply.
 */
export class ClientSessions<M> {
  private readonly member: ReplicaContext<M>;
  private readonly apply: AppliedState;
  private readonly proposals: Uses<Proposals<M>, 'submit'>;

  constructor(parts: { member: ReplicaContext<M>; apply: AppliedState; proposals: Uses<Proposals<M>, 'submit'> }) {
    this.member = parts.member;
    this.apply = parts.apply;
    this.proposals = parts.proposals;
  }

  /**
   * Proposes a new session. `done` gets its id, or 0 and an error. The entry records the owner, which members of earlier releases
   * ignore.
   */
  open(owner: string, done: (session: number, error: ConsensusError | undefined) => void): void {
    const { member } = this;
    this.proposals.submit({
      kind: envelopeKinds.openSession,
      command: encodeText(owner),
      position: undefined,
      deadlineMs: member.now() + member.options.limits.requestTimeoutMs,
      receiver: (error, result) => done(result === undefined ? 0 : decodeSessionId(result), error),
      token: 0,
    });
  }

  /** Returns the error to refuse the link's commands in this session with, or undefined if they are allowed. */
  refusal(session: number, link: GuardedLink): ConsensusError | undefined {
    if (session === 0) return undefined;
    if (session === refusedSession || this.isForeign(session, link.owner)) return foreignSession;
    if (link.owner === '' || this.apply.sessions.ownerOf(session) !== undefined) return undefined;
    // Snapshots do not record owners. A session that this member knows only from a snapshot is refused to everyone, and its
    // client opens a new one.
    if (session <= this.apply.ordinal || link.catchUp === 'done') return foreignSession;
    if (link.catchUp === 'due') {
      link.catchUp = 'running';
      // Open a spare session as a barrier, which the state machine never sees. Once it is applied, so are all earlier sessions.
      this.open(link.owner, (opened) => (link.catchUp = opened === 0 ? 'due' : 'done'));
    }
    return catchingUp;
  }

  /** True if the session is known to belong to a different owner. */
  isForeign(session: number, owner: string): boolean {
    return (this.apply.sessions.ownerOf(session) ?? owner) !== owner;
  }
}
