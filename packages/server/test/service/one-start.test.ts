import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { raft } from '@quorate/raft';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MemberRuntime } from '../../../replica/src/member-runtime.ts';
import { openMember, openNode, runService } from '../../src/index.ts';
import { runNodeService } from '../../src/service/run-service.ts';
import type { ServiceContext } from '../../src/service/service-definition.ts';
import { freePorts } from '../fixtures/member.ts';
import { register, registerService } from '../fixtures/register-service.ts';

type Start = (url: string, directory: string, timers: { electionTimeoutMs: number; heartbeatMs: number }) => Promise<unknown>;

const quiet = { name: 'n1', onEvent: () => undefined };

const asService =
  (run: typeof runService | typeof runNodeService, definition: object): Start =>
  (url, directory, { electionTimeoutMs, heartbeatMs }) => {
    const flags = { name: 'n1', 'data-dir': directory, 'listen-peer-urls': url, 'election-timeout': electionTimeoutMs };
    const argv = Object.entries({ ...flags, 'heartbeat-interval': heartbeatMs }).map(([name, value]) => `--${name}=${value}`);
    const openDoors = async ({ node, replica }: ServiceContext & { node?: { close(): Promise<void> } }) => {
      await (node?.close() ?? new Promise<unknown>((resolve) => replica.stop({ handOver: false, deadlineMs: 0 }, resolve)));
      throw new Error('the start has been seen');
    };
    return run({ ...definition, openDoors } as never, { argv, env: {}, stdout: () => {}, stderr: () => {} });
  };

const { createStateMachine: _, ...program } = registerService;
const starts: Record<string, Start> = {
  node: async (url, directory, timers) =>
    (await openNode({ ...quiet, members: { n1: url }, directory, core: raft(timers), machines: { register } })).close(),
  service: asService(runService, registerService),
  'service on nodes': asService(runNodeService, { ...program, nodeOptions: () => ({ machines: { register } }) }),
};

const asMember: Start = async (url, directory, timers) =>
  (await openMember({ ...quiet, members: { n1: url }, directory, core: raft(timers), stateMachine: register() })).close();

/** What names the program, or is random. A service also derives these limits from its largest request and its memory. */
const own =
  /^(?:audience|service|self|clusterId|genesis|peerUrls|history|newDiskId|newLifeId|commandBytes|inFlightBytes|clientQueueBytes)$/u;

/** Returns the options of the replica that a start creates, apart from its parts. */
async function optionsOf(start: Start, electionTimeoutMs: number) {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-one-start-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  using started = vi.spyOn(MemberRuntime.prototype, 'start');
  const [port] = await freePorts(1);
  await start(`tcp://127.0.0.1:${port}`, directory, { electionTimeoutMs, heartbeatMs: electionTimeoutMs / 10 });
  const { limits, ...options } = (started.mock.contexts[0] as MemberRuntime<never>).parts.member.options;
  const settings = Object.entries({ ...options, ...limits }).filter(
    ([name, value]) => !own.test(name) && Object(value) !== value,
  );
  return {
    ...Object.fromEntries(settings),
    isSet: Object.keys(options).filter((name) => Reflect.get(options, name) !== undefined),
  };
}

test.each(Object.entries(starts).flatMap(([name, start]) => [100, 3000].map((ms) => [name, ms, start] as const)))(
  'a %s gets the defaults of an embedded member, with an election timeout of %i ms',
  async (_name, ms, start) => {
    const ofMember = await optionsOf(asMember, ms);
    expect(ofMember).toMatchObject({ graceMs: Math.max(1000, ms), snapshotCount: 10_000 });
    expect(await optionsOf(start, ms)).toEqual(ofMember);
  },
);
