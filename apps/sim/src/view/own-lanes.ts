import { parseLink } from '@quorate/playground';
import type { Executor } from '../campaign/task.ts';
import type { Config } from '../config.ts';
import type { Reply } from './page-server.ts';

/** A page asks for one run at a time, so this is enough for many tabs. */
const maxWaiting = 16;

/** A config, and the names of its protocols or systems that get a lane. */
export interface LaneConfig {
  readonly path: string;
  readonly names: readonly string[];
  /** True if the file is a module of parts, which has one protocol. */
  readonly isParts?: boolean;
}

/** Returns the names of the protocols that a config gives as cores. Those that it gives by name have a lane anyway. */
export function ownProtocols({ fuzzer }: Config): readonly string[] {
  return fuzzer.protocols.filter((_, i) => typeof fuzzer.options.protocols[i] !== 'string').map(({ name }) => name);
}

/**
 * Runs the page's scenarios on the protocols of a config, one after another. They run in a thread and not in the browser, so that a
 * core needs no bundler and may import anything.
 */
export class OwnLanes {
  private readonly config: LaneConfig;
  private readonly executor: Executor;
  private waiting = 0;
  private last: Promise<unknown> = Promise.resolve();

  constructor(config: LaneConfig, executor: Executor) {
    this.config = config;
    this.executor = executor;
  }

  /** Returns the page's HTML with the names of the lanes in its head. */
  announcedIn(html: string): string {
    const tags = this.config.names.map((name) => `<meta name="quorate-lane" content="${encodeURIComponent(name)}" />`);
    return html.replace('</head>', `${tags.join('')}</head>`);
  }

  /** Answers a request for one lane. A run that nobody waits for any more is skipped. */
  async answer(query: URLSearchParams, isWanted: () => boolean): Promise<Reply> {
    const protocol = query.get('protocol') ?? '';
    const link = parseLink(query.get('link') ?? '');
    const untilMs = Number(query.get('until') ?? Number.POSITIVE_INFINITY);
    if (!this.config.names.includes(protocol)) return refusal(404, 'The config has no such protocol. Reload the page.');
    if ('problem' in link) return refusal(400, link.problem);
    if (!(untilMs >= 0)) return refusal(400, 'until must be a number of milliseconds.');
    if (this.waiting >= maxWaiting) return refusal(503, 'Too many runs are waiting. Close other tabs, and reload the page.');
    const { path: config, isParts = false } = this.config;
    const task = { kind: 'scenario', config, isParts, protocol, scenario: link.scenario, untilMs } as const;
    const turn = this.last.then(() => (isWanted() ? this.executor.run(task) : undefined));
    this.waiting += 1;
    this.last = Promise.allSettled([turn]).then(() => (this.waiting -= 1));
    const answer = await turn;
    if (answer?.kind !== 'scenario') return refusal(503, 'The run was cancelled.');
    return { status: 200, type: 'application/json', body: JSON.stringify(answer) };
  }

  close(): Promise<void> {
    return this.executor.close();
  }
}

function refusal(status: number, body: string): Reply {
  return { status, type: 'text/plain', body };
}
