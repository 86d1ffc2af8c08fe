import type { StateMember } from '@quorate/member';
import { expect } from 'vitest';
import type { Bug, Example } from '../harness/example.ts';
import { compile, printedBlock } from '../harness/printed.ts';
import type { Program } from '../harness/printed.ts';
import { unlessFailed } from '../harness/trial.ts';
import type { Launch, Trial } from '../harness/trial.ts';

interface State {
  readonly jobs: readonly string[];
  readonly done: number;
}
interface Push {
  readonly type: 'push';
  readonly job: string;
}
type Queue = Pick<StateMember<State, Push, void>, 'execute' | 'read'>;

const block = (part: string): string => printedBlock('docs/guides/changes.md', part);
const state = (): string => block("name: 'queue'");

/** The receiver of the jobs. As the guide advises, it refuses a token below the highest that it has seen. */
class Receiver {
  readonly jobs = new Set<string>();
  readonly #trial: Trial;
  #token = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  readonly scope: NonNullable<Launch['scope']> = (process) => ({
    send: async (job: string, { token, signal }: { token: number; signal: AbortSignal }) => {
      await process.sleep(this.#trial.pick([0, 1, 2, 10]));
      // Some requests are past the point at which a signal can stop them.
      if (this.#trial.below(2) === 0) signal.throwIfAborted();
      if (!process.isAlive || token < this.#token) return;
      this.#token = token;
      this.jobs.add(job);
    },
  });
}

async function sendsEveryJob(trial: Trial, receiver: Receiver, queue: () => Queue, transfers: number): Promise<void> {
  const accepted: string[] = [];
  let jobs = 0;
  const push = async (): Promise<void> => {
    const job = `job ${++jobs}`;
    await unlessFailed(
      queue()
        .execute({ type: 'push', job })
        .then(() => accepted.push(job)),
    );
  };
  await trial.underFaults([push], () => Promise.all(Array.from({ length: 8 }, push)), transfers);
  const left = await queue().read((now) => now);
  expect(left.jobs, 'the queue gets empty').toEqual([]);
  expect(accepted.length, 'jobs are accepted').toBeGreaterThan(8);
  expect(
    accepted.filter((job) => !receiver.jobs.has(job)),
    'every job is sent',
  ).toEqual([]);
  expect(left.done, 'every job is sent').toBe(receiver.jobs.size);
}

function onMembers(name: string, task: () => string, bugs: readonly Bug[]): Example {
  return {
    name,
    source: () => `${state()}\nconst member = await openMember({ state: queue });\n${task()}`,
    async run(trial) {
      const receiver = new Receiver(trial);
      await trial.startMembers({ scope: receiver.scope });
      await sendsEveryJob(trial, receiver, () => trial.opened() as unknown as Queue, 12);
    },
    bugs,
  };
}

/** The task as an earlier release of the guide printed it. Programs that copied it are fenced by its signal. */
const releasedTask = `await member.whileLeader(async ({ signal, token }) => {
  for await (const { job } of member.watch(({ jobs, done }) => ({ job: jobs[0], done }), { signal })) {
    if (job === undefined) continue;
    await send(job, { token, signal });
    await member.execute({ type: 'finish' }, { signal });
  }
});`;

/** The guide to groups refers to this task without printing it. A group has no `watch`, so the task polls. */
const groupTask = `const group = (await openNode({ machines: { queue } })).group('jobs', { machine: 'queue' });
await group.whileLeader(async ({ signal, token, execute }) => {
  while (!signal.aborted) {
    const job = await group.read(({ jobs }) => jobs[0] ?? null, { consistency: 'local' });
    if (job === null) await Promise.race([setTimeout(200), pushed()]);
    else await send(job, { token, signal }).then(() => execute({ type: 'finish' }));
  }
});`;

export const groupQueue: Example = {
  name: 'the queue in a group',
  source: () => `${state()}\n${groupTask}`,
  async run(trial) {
    const receiver = new Receiver(trial);
    const waiting: (() => void)[] = [];
    const pushed = (): Promise<void> => new Promise((resolve) => waiting.push(resolve));
    await trial.startNodes({ scope: (process) => ({ ...receiver.scope(process), pushed }) });
    await trial.node().createGroup('jobs', { machine: 'queue' });
    await sendsEveryJob(
      trial,
      receiver,
      () => {
        const group = trial.node().group('jobs', { machine: 'queue' }) as unknown as Queue;
        const wake = (): void => waiting.splice(0).forEach((resolve) => resolve());
        return { read: group.read, execute: (command: Push) => group.execute(command).then(wake) };
      },
      4,
    );
  },
  bugs: [{ replace: [/execute\(\{ type: 'finish' \}\)/u, '$&.then(() => $&)'], breaks: 'every job is sent' }],
};

export const observers: Example = {
  name: "the queue's watcher and receiver of events",
  source: () => `${state()}\nawait openMember({ state: queue });`,
  async run(trial) {
    const [watch, receive] = [await compile(block('client.watch(')), await compile(block('client.events('))];
    const cluster = await trial.startMembers();
    const client = cluster.connect() as Queue;
    const stop = new AbortController();
    const observe = (program: Program, lines: string[]): Promise<unknown> =>
      program({ client, signal: stop.signal, log: (line: string) => lines.push(line) });
    const [values, events]: [string[], string[]] = [[], []];
    const watching = trial.watch(observe(watch, values));
    // The guide names this error as the end of the events, after a member has caught up from a snapshot.
    let isCompacted = false;
    const receiving = observe(receive, events).catch((error: unknown) => {
      expect(error).toMatchObject({ code: 'E_COMPACTED' });
      isCompacted = true;
    });
    await trial.cluster.until(() => values.length > 0);
    const accepted: string[] = [];
    let jobs = 0;
    const work = async (): Promise<void> => {
      const job = `job${++jobs}`;
      await unlessFailed(client.execute({ type: 'push', job }).then(() => accepted.push(job)));
      await unlessFailed(client.execute({ type: 'finish' } as never));
    };
    await trial.underFaults([work], work);
    const final = await client.read((now) => now);
    stop.abort();
    await Promise.all([watching, receiving]);
    const done = values.map((line) => Number.parseInt(line, 10));
    expect(done, 'a watcher never gets an older value').toEqual([...new Set(done)].toSorted((a, b) => a - b));
    expect(done.at(-1), 'a watcher gets the last value').toBe(final.done);
    const pushed = events.map((line) => line.split(' ').at(-1));
    expect(new Set(pushed).size, 'each event comes once').toBe(pushed.length);
    if (!isCompacted) expect(pushed, 'no event is skipped').toEqual(expect.arrayContaining(accepted));
  },
  bugs: [
    { replace: ['state.done += 1', 'state.done = (state.done + 1) % 4'], breaks: 'a watcher never gets an older value' },
    { replace: ['out.emit(', 'for (const _ of [1, 2]) out.emit('], breaks: 'each event comes once' },
    { replace: ['out.emit(', 'if (state.done !== 3) out.emit('], breaks: 'no event is skipped' },
  ],
};

const unfenced: Bug = {
  replace: [/await \S*execute\(\{ type: 'finish'.*/u, "await member.execute({ type: 'finish' });"],
  breaks: 'every job is sent',
};

export const leaderTasks: readonly Example[] = [
  onMembers('the queue', () => block('whileLeader('), [
    unfenced,
    { replace: ['({ job: jobs[0], done })', '({ job: jobs[1], done })'], breaks: 'the queue gets empty' },
  ]),
  onMembers('the queue of an earlier release', () => releasedTask, [unfenced]),
];
