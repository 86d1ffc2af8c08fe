import { beforeAll, describe, expect, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { type Item, range, useSdk } from './aws-sdk.ts';
import { attributes, index, keySchema } from './table-definitions.ts';
import { useTableNodes } from './table-nodes.ts';

type Step = 'set' | 'add' | 'subtract' | 'append' | 'remove' | 'delete' | 'between' | 'begins';
type Comparisons = Record<'eq' | 'gte' | 'contains', (attribute: unknown, value: unknown) => string>;

/** The part of the package that these tests use. It is installed outside the workspace, so its own types are out of reach. */
interface Chain extends Record<Step, (...values: object[]) => Chain> {
  where(condition: (attributes: Item, comparisons: Comparisons) => string): Chain;
  commit(options?: object): unknown;
  go(options?: object): Promise<{ data: unknown; cursor?: string | null; canceled?: boolean; unprocessed?: object[] }>;
}

interface Entity extends Record<
  'create' | 'put' | 'get' | 'patch' | 'upsert' | 'remove' | 'delete' | 'check',
  (key: object) => Chain
> {
  readonly query: Record<'byProject' | 'byOwner', (key: object) => Chain>;
  readonly scan: Chain;
}

interface Service {
  readonly entities: Record<'task' | 'person', Entity>;
  readonly collections: { workload(key: object): Chain };
  readonly transaction: Record<'write' | 'get', (actions: (entities: Service['entities']) => unknown[]) => Chain>;
}

interface ElectroDb {
  readonly Entity: new (schema: object) => Entity;
  readonly Service: new (entities: object, settings: object) => Service;
}

const table = 'planner';
const consistent = { consistent: true };
const key = (field: string, ...composite: string[]) => ({ field, composite });
const byOwner = (...sortedBy: string[]) => ({
  index: 'gsi1',
  collection: 'workload',
  pk: key('gsi1pk', 'owner'),
  sk: key('gsi1sk', ...sortedBy),
});

const taskSchema = {
  model: { service: 'planner', entity: 'task', version: '1' },
  attributes: {
    project: { type: 'string' },
    id: { type: 'number', padding: { length: 4, char: '0' } },
    owner: { type: 'string' },
    text: { type: 'string' },
    points: { type: 'number' },
    labels: { type: 'set', items: 'string' },
    comments: { type: 'list', items: { type: 'map', properties: { text: { type: 'string' } } } },
  },
  indexes: { byProject: { pk: key('pk', 'project'), sk: key('sk', 'id') }, byOwner: byOwner('project', 'id') },
};

const personSchema = {
  model: { service: 'planner', entity: 'person', version: '1' },
  attributes: { owner: { type: 'string' }, capacity: { type: 'number' } },
  indexes: { byName: { pk: key('pk', 'owner'), sk: key('sk') }, byOwner: byOwner() },
};

describe.each(protocols)('%s', (protocol) => {
  const nodes = useTableNodes(protocol);
  const { load, connect } = useSdk(paths.electroDb, nodes);
  const { Entity, Service } = load('electrodb') as ElectroDb;
  const serviceAt = (url: string) =>
    new Service({ task: new Entity(taskSchema), person: new Entity(personSchema) }, { table, client: connect(url).client });

  beforeAll(async () => {
    await connect(nodes.url(0)).client.createTable({
      TableName: table,
      BillingMode: 'PAY_PER_REQUEST',
      AttributeDefinitions: attributes({ pk: 'S', sk: 'S', gsi1pk: 'S', gsi1sk: 'S' }),
      KeySchema: keySchema('pk', 'sk'),
      GlobalSecondaryIndexes: [index('gsi1', ['gsi1pk', 'gsi1sk'])],
    });
  });

  test('creates, patches, upserts and removes an entity', async (context) => {
    noteVersion(context, (load('electrodb/package.json') as { version: string }).version);
    const { task } = serviceAt(nodes.url(1)).entities;
    const id = { project: 'edit', id: 1 };
    const create = () => task.create({ ...id, owner: 'ann', text: 'draft', points: 3, labels: ['a', 'b'], comments: [] }).go();
    await create();
    await expect(create()).rejects.toMatchObject({ cause: { name: 'ConditionalCheckFailedException' } });
    const patch = task
      .patch(id)
      .subtract({ points: 1 })
      .append({ comments: [{ text: 'ok' }] });
    const patched = await patch
      .remove(['text'])
      .delete({ labels: ['a'] })
      .go({ response: 'all_new' });
    expect(patched.data).toEqual({ ...id, owner: 'ann', points: 2, labels: ['b'], comments: [{ text: 'ok' }] });
    await task
      .upsert({ ...id, owner: 'bob' })
      .add({ points: 5 })
      .go();
    expect((await task.get(id).go({ ...consistent, attributes: ['owner', 'points'] })).data).toEqual({ owner: 'bob', points: 7 });
    await task.remove(id).go();
    await expect(task.patch(id).set({ points: 1 }).go()).rejects.toThrow('The conditional request failed');
  });

  test('queries a collection of two entities, and follows a change of its key', async () => {
    const { entities, collections } = serviceAt(nodes.url(2));
    const person = { owner: 'cy', capacity: 5 };
    const tasks = range(3).map((id) => ({ project: 'collection', id, owner: 'cy' }));
    await Promise.all([entities.person.put(person).go(), ...tasks.map((task) => entities.task.put(task).go())]);
    await entities.task.patch({ project: 'collection', id: 0 }).set({ owner: 'di' }).go();
    const workload = async (owner: string) => (await collections.workload({ owner }).go()).data;
    await expect.poll(() => workload('cy')).toEqual({ person: [person], task: tasks.slice(1) });
    await expect.poll(() => workload('di')).toEqual({ person: [], task: [{ ...tasks[0], owner: 'di' }] });
  });

  test('commits a transaction, and learns which action cancelled another', async () => {
    const { entities, transaction } = serviceAt(nodes.url(0));
    const [owner, project] = ['eve', 'transaction'];
    await entities.person.put({ owner, capacity: 1 }).go();
    const assign = (id: number) =>
      transaction.write(({ task, person }) => [
        task.create({ project, id, owner }).commit(),
        person
          .patch({ owner })
          .subtract({ capacity: 1 })
          .where(({ capacity }, { gte }) => gte(capacity, 1))
          .commit({ response: 'all_old' }),
      ]);
    for (const _ of range(2)) expect(await assign(1).go({ token: 'once' })).toMatchObject({ canceled: false });
    expect(await assign(2).go()).toMatchObject({
      canceled: true,
      data: [{ rejected: false }, { rejected: true, code: 'ConditionalCheckFailed', item: { owner, capacity: 0 } }],
    });
    const both = await transaction.get(({ task }) => [1, 2].map((id) => task.get({ project, id }).commit())).go();
    expect(both.data).toMatchObject([{ item: { id: 1, owner } }, { item: null }]);
  });

  test('writes batches into a table that splits, and pages through it after a leader is killed', async () => {
    const project = 'large';
    const tasks = range(150).map((id) => ({ project, id, owner: 'flo', points: id % 3, text: 'x'.repeat(2000) }));
    expect((await serviceAt(nodes.url(0)).entities.task.put(tasks.slice(0, 100)).go()).unprocessed).toEqual([]);
    const { task } = serviceAt(await nodes.killAfterSplit(table)).entities;
    expect((await task.put(tasks.slice(100)).go()).unprocessed).toEqual([]);
    const everyPage = { ...consistent, pages: 'all', limit: 20 };
    const middle = task.query.byProject({ project }).between({ id: 10 }, { id: 139 });
    expect((await middle.go({ ...everyPage, order: 'desc' })).data).toEqual(tasks.slice(10, 140).toReversed());
    const { cursor } = await task.query.byProject({ project }).go({ ...consistent, limit: 70 });
    expect((await task.query.byProject({ project }).go({ ...everyPage, cursor })).data).toEqual(tasks.slice(70));
    const easy = () => task.query.byOwner({ owner: 'flo' }).where(({ points }, { eq }) => eq(points, 0));
    await expect.poll(async () => (await easy().go({ pages: 'all' })).data).toEqual(tasks.filter(({ points }) => points === 0));
    await task.delete(tasks.slice(2).map(({ id }) => ({ project, id }))).go();
    const left = await task.scan.where((fields, { eq }) => eq(fields['project'], project)).go(everyPage);
    expect(left.data).toEqual(tasks.slice(0, 2));
  });
});
