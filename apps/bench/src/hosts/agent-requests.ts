import type { ChildOptions } from '../measure/child/request-child.ts';
import type { Request } from '../measure/child/serve-requests.ts';
import type { CpuReading } from '../measure/cpu-shares.ts';
import type { Machine } from '../report/result/machine.ts';
import type { MemberPlan } from '../systems/processes/member-process.ts';

/** What the agent on a host does. The bench chooses the `id` of each member's process. */
export interface Agent {
  build(): string;
  /** Creates the run's folder, and listens on a port for `connectTimeMs`. The agent exits after `silenceMs` without a request. */
  open(plan: {
    directory: string | undefined;
    address: string;
    silenceMs: number;
  }): Promise<{ machine: Machine; syncMs: number; port: number }>;
  read(path: string): Promise<string>;
  connectTimeMs(to: { address: string; port: number }): Promise<number>;
  plan(): Promise<Omit<MemberPlan, 'name'>>;
  /** Starts a member, and rejects with the reason once it has ended. */
  run(member: { id: number; options: ChildOptions }): Promise<never>;
  /** Passes a request on to the member `id`. Returns nothing if that has ended. */
  ask(request: Request): Promise<{ answer: unknown; logSuffix: string } | undefined>;
  signal(to: { id: number; signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT' }): Promise<number> | number;
  close(id: number): Promise<void> | undefined;
  remove(directory: string): Promise<void>;
  clock(): number;
  cpu(): CpuReading;
  exit(this: void): void;
}

/** The requests that the agent accepts. */
export type AgentRequests = {
  [What in keyof Agent]: { plan: Parameters<Agent[What]>[0]; answer: Awaited<ReturnType<Agent[What]>> };
};
