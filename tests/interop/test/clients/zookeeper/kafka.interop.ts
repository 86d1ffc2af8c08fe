import { mkdtempSync, rmSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectZooKeeper } from '@quorate/lock';
import { freePorts } from '@quorate/processes';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { jarOf, java, killMembers } from '../java-checks.ts';
import { useChecks } from '../named-checks.ts';
import { useLockMembers } from './lock-members.ts';
import { noteVersion, paths, protocols } from '../matrix.ts';
import type { Running } from '../running.ts';

const waitOptions = { timeout: 120_000, interval: 500 };
const ids = [0, 1, 2];
const brokerSettings = {
  // A killed controller stays registered for this long.
  'zookeeper.session.timeout.ms': 10_000,
  'zookeeper.connection.timeout.ms': 60_000,
  'auto.create.topics.enable': false,
  'log.cleaner.enable': false,
  'log.index.size.max.bytes': 65_536,
  'num.network.threads': 1,
  'num.io.threads': 2,
};

// The steps of one protocol build on each other. A producer with acks=all sends from the first to the last.
describe.each(protocols)('%s', { timeout: 240_000 }, (protocol) => {
  const members = useLockMembers(protocol);
  const brokers: Running[] = [];
  let directory: string;
  let addresses: string[];
  let killed: number;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-kafka-'));
    addresses = (await freePorts(ids.length)).map((port) => `127.0.0.1:${port}`);
  });
  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const [id, broker] of brokers.entries()) process.stderr.write(`broker ${id}:\n${broker.stderr().slice(-3000)}\n`);
  });
  afterAll(async () => {
    await Promise.all(brokers.map(({ stop }) => stop()));
    rmSync(directory, { recursive: true, force: true });
  });
  const quiet = '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn';
  const check = useChecks(() => java(paths.kafkaChecks, [quiet, 'KafkaChecks', addresses.join(',')]));

  const launch = (id: number): void => {
    const settings = Object.entries({
      ...brokerSettings,
      'broker.id': id,
      'log.dirs': join(directory, String(id)),
      'zookeeper.connect': `${members().connectString}/kafka`,
      listeners: `PLAINTEXT://${addresses[id]}`,
    });
    const overrides = settings.flatMap((pair) => ['--override', pair.join('=')]);
    brokers[id] = java(paths.kafkaChecks, [quiet, 'kafka.Kafka', devNull, ...overrides]);
  };

  /** Reads what the brokers have stored: the controller, its epoch, and the session of each registered broker. */
  const registry = async (): Promise<{ controller: number | undefined; epoch: number; sessions: unknown[] }> => {
    const link = await connectZooKeeper({ port: members().ports[await members().leaderPlace()] ?? 0 });
    const read = (path: string) => link.call({ op: 'getData', path: `/kafka/${path}`, watch: false });
    const [controller, epoch, ...nodes] = await Promise.all(
      ['controller', 'controller_epoch', ...ids.map((id) => `brokers/ids/${id}`)].map(read),
    );
    await link.close();
    const json = (node: typeof controller): unknown => JSON.parse(Buffer.from(node?.data ?? Buffer.from('{}')).toString());
    return {
      controller: (json(controller) as { brokerid?: number }).brokerid,
      epoch: Number(json(epoch)),
      sessions: nodes.flatMap(({ stat }) => stat?.ephemeralOwner ?? []),
    };
  };

  test('three brokers register, choose a controller, and replicate a topic', async ({ task }) => {
    noteVersion({ task }, jarOf(paths.kafkaChecks, 'kafka-server'));
    for (const id of ids) launch(id);
    await expect.poll(async () => (await registry()).sessions, waitOptions).toHaveLength(3);
    await check('startProducing');
    await check('progress');
    await check('threeInSync');
  });

  test('the controller is killed, then the leader of the members: a new controller moves partitions and creates a topic', async () => {
    const before = await registry();
    killed = before.controller ?? -1;
    await brokers[killed]?.stop();
    // The controller's session is still open, so the next leader has to expire it.
    await killMembers(members(), await members().leaderPlace());
    await expect.poll(async () => (await registry()).epoch, waitOptions).toBe(before.epoch + 1);
    const after = await registry();
    expect(ids.filter((id) => id !== killed)).toContain(after.controller);
    expect(after.sessions).toEqual(before.sessions.filter((_, id) => id !== killed));
    await check('progress');
    await check('twoInSync');
    await check('createTopic');
  });

  test('the killed broker returns, and catches up', async () => {
    launch(killed);
    await expect.poll(async () => (await registry()).sessions, waitOptions).toHaveLength(3);
    await check('threeInSync');
  });

  test('the leader of the members is killed alone: the brokers keep their sessions and their controller', async () => {
    const before = await registry();
    await killMembers(members(), await members().leaderPlace());
    await check('createTopic');
    await check('progress');
    expect(await registry()).toEqual(before);
  });

  test('a consumer finds each acknowledged message once, at its offset', () => check('readAll'));
});
