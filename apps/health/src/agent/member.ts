import type { ConsensusError, Host, MemberId } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import type { Command, Op, Reply } from '../machine/commands.ts';
import type { HealthStateMachine } from '../machine/health-state-machine.ts';
import { decodeJson, encodeJson } from '../machine/json.ts';

/** The parts of a running member that its agent and its listeners use. */
export interface Member {
  readonly self: { readonly id: MemberId; readonly name: string };
  /** The advertised client URLs, with the schemes `http`, `https`, `dns`, `redis` and `rediss`. */
  readonly clientUrls: readonly string[];
  /** How long a request waits for a leader. Default: 7 000 ms, as in Consul, which suits the default election timeout. */
  readonly requestTimeoutMs?: number | undefined;
  /** The most HTTP and TCP probes that are open at a time. Default: 256. */
  readonly maxProbes?: number | undefined;
  readonly machine: HealthStateMachine;
  readonly replica: Pick<Replica, 'submit' | 'query' | 'status' | 'transfer'> & Partial<Pick<Replica, 'hooks'>>;
  readonly host: Pick<Host, 'monotonicMs' | 'at' | 'random' | 'endOfTurn'>;
  readonly logger: Readonly<Record<'info' | 'warn', (text: string, fields?: Readonly<Record<string, string | number>>) => void>>;
}

const defaultTimeoutMs = 7000;
const noBytes = new Uint8Array(0);
/** These keep a session or a check from expiring, so they must not wait behind a backlog. */
const renewals: ReadonlySet<Op> = new Set<Op>(['renewSession', 'setCheckStatus']);

/** Replicates a command. `done` gets an error or the reply. An `urgent` command is exempt from load shedding. */
export function submit<O extends Op>(
  { replica, host, requestTimeoutMs = defaultTimeoutMs }: Member,
  command: Command<O> & { readonly op: O },
  done: (error: ConsensusError | undefined, reply: Reply<O>) => void,
  urgent = false,
): void {
  const deadlineMs = host.monotonicMs() + requestTimeoutMs;
  replica.submit(
    encodeJson(command),
    deadlineMs,
    (error, reply) => done(error, decodeJson(reply ?? noBytes) as Reply<O>),
    urgent,
    renewals.has(command.op) ? 'first' : undefined,
  );
}

/** Calls `done` once this member has applied every command that was acknowledged before the call, or with an error. */
export function readBarrier(
  { replica, host, requestTimeoutMs = defaultTimeoutMs }: Member,
  done: (error: ConsensusError | undefined) => void,
): void {
  replica.query(noBytes, 'linearizable', host.monotonicMs() + requestTimeoutMs, (error) => done(error));
}

/** Calls `read` at once or, if a long command is partly applied, after its end. */
export function betweenCommands(member: Member, read: () => void): void {
  if (!member.machine.isMidCommand) return read();
  const unsubscribe = member.machine.subscribe(() => {
    unsubscribe();
    member.host.endOfTurn(() => betweenCommands(member, read));
  });
}
