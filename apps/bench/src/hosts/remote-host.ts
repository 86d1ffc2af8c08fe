import { RequestChild } from '../measure/child/request-child.ts';
import type { ChildOptions } from '../measure/child/request-child.ts';
import type { Member, MemberStart } from '../systems/member/member-requests.ts';
import type { AgentRequests } from './agent-requests.ts';
import type { HostEntry } from './read-hosts.ts';
import { spawnAgent } from './spawn-agent.ts';

/** The connection to the agent on one host. */
export class RemoteHost {
  readonly entry: HostEntry;
  readonly agent: RequestChild<AgentRequests>;
  #lastId = 0;

  constructor(entry: HostEntry, hangMs: number) {
    this.entry = entry;
    const guard = { of: 'system', hangMs } as const;
    this.agent = new RequestChild({ module: () => spawnAgent(entry), name: 'the connection', guard });
  }

  /** Starts a member's process. It imports the host's copy of the config. */
  start(options: ChildOptions): Member {
    const { agent, entry } = this;
    const id = ++this.#lastId;
    const moved = <Part extends { config?: string }>(part?: Part) => (part?.config ? { ...part, config: entry.config } : part);
    const here = (start: MemberStart) => ({ ...start, system: moved(start.system), own: moved(start.own) });
    const named = { ...options, name: `${options.name} on ${entry.name}` };
    const ended = agent.ask('run', { id, options: named }).catch((error: unknown) => error as Error);
    let logSuffix = '';
    return {
      pid: 0,
      ended,
      async ask(what, args) {
        const reply = await agent.ask('ask', { id, what, args: what === 'start' ? here(args as MemberStart) : args });
        if (!reply) throw await ended;
        ({ logSuffix } = reply);
        return reply.answer as never;
      },
      signal: async (signal) => (await agent.ask('signal', { id, signal })) - (await this.clockOffsetMs()),
      logSuffix: () => logSuffix,
      // A lost host ends its members by itself.
      close: () => agent.ask('close', id).catch(() => undefined),
    };
  }

  /** Returns how far the host's clock is ahead, to within half of the shortest round trip (Cristian's algorithm). */
  async clockOffsetMs(): Promise<number> {
    let best = { tookMs: Infinity, offsetMs: 0 };
    for (let i = 0; i < 5; i++) {
      const sentMs = performance.now();
      const thereMs = await this.agent.ask('clock', undefined);
      const tookMs = performance.now() - sentMs;
      if (tookMs < best.tookMs) best = { tookMs, offsetMs: thereMs - (performance.timeOrigin + sentMs + tookMs / 2) };
    }
    return best.offsetMs;
  }

  /** Gives the host five seconds to clean up and end the connection. After that it cleans up unobserved. */
  async close(): Promise<void> {
    const timer = setTimeout(() => void this.agent.close(), 5000);
    await this.agent.ask('exit', undefined).catch(() => this.agent.close());
    clearTimeout(timer);
  }
}
