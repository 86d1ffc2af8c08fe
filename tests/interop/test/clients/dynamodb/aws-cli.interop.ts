import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { outputOf, start } from '../running.ts';
import { range } from './aws-sdk.ts';
import { ordersTable } from './table-definitions.ts';
import { useTableNodes } from './table-nodes.ts';

const keyOf = (customer: string, id: number) => ({ customer: { S: customer }, id: { N: String(id) } });

/** The commands with which the guide begins, for the node at `endpoint`. */
function commandsOfGuide(endpoint: string): string {
  const guide = readFileSync(new URL('../../../../../docs/guides/table.md', import.meta.url), 'utf8');
  const marked = /<!-- run by \S+\/aws-cli\.interop\.ts -->\s+```sh\n(.*?)```/s;
  const block = marked.exec(guide)?.[1] ?? expect.unreachable('the guide has no block for this test');
  const documented = 'http://127.0.0.1:8000';
  // Any other URL would send the calls to a server that is not this test's.
  expect(block.match(/\w+:\/\/\S+/g)).toEqual([documented]);
  return block.replace(documented, endpoint);
}

describe.each(protocols)('%s', (protocol) => {
  const nodes = useTableNodes(protocol);
  let endpoint: string;
  beforeAll(() => void (endpoint = nodes.url(0)));

  /** `line` is split at spaces. Each of `more` is one argument, and objects are passed as JSON. */
  const aws = (line: string, ...more: (string | object)[]): Promise<string> => {
    const rest = more.map((argument) => (typeof argument === 'string' ? argument : JSON.stringify(argument)));
    const args = ['-m', 'awscli', '--endpoint-url', endpoint, 'dynamodb', ...line.split(' '), ...rest];
    const running = start('python3', args, { env: { ...nodes.environment(), PYTHONPATH: paths.awsCli } });
    onTestFinished(running.stop);
    return outputOf(running);
  };
  const json = async (line: string, ...more: (string | object)[]): Promise<unknown> => JSON.parse(await aws(line, ...more));

  test('creates, tags, changes and deletes a table', async ({ task }) => {
    noteVersion({ task }, await aws('--version'));
    const schema = '--attribute-definitions AttributeName=id,AttributeType=B --key-schema AttributeName=id,KeyType=HASH';
    const throughput = '--provisioned-throughput ReadCapacityUnits=5,WriteCapacityUnits=5';
    const created = `create-table --table-name music ${schema} ${throughput} --tags Key=team,Value=a`;
    const arn = await aws(`${created} --query TableDescription.TableArn --output text`);
    await aws('wait table-exists --table-name music');
    await aws(`tag-resource --resource-arn ${arn} --tags Key=quorate:replicas,Value=3`);
    expect(await json(`list-tags-of-resource --resource-arn ${arn} --query sort(Tags[].Key)`)).toEqual([
      'quorate:replicas',
      'team',
    ]);
    await aws('update-table --table-name music --billing-mode PAY_PER_REQUEST');
    expect(await json('describe-table --table-name music --query Table.BillingModeSummary.BillingMode')).toBe('PAY_PER_REQUEST');
    expect(await json('list-tables --query TableNames')).toEqual(['music']);
    await aws('delete-table --table-name music');
    await aws('wait table-not-exists --table-name music');
    await expect(aws('scan --table-name music')).rejects.toThrow('(ResourceNotFoundException)');
  });

  test('writes and reads items, also in transactions', async () => {
    await aws('create-table --cli-input-json', ordersTable('orders'));
    const [TableName, Key] = ['orders', keyOf('ann', 1)];
    const put = () => aws('put-item --table-name orders --condition-expression attribute_not_exists(id) --item', Key);
    await put();
    await expect(put()).rejects.toThrow('(ConditionalCheckFailedException)');
    const add = ['--update-expression', 'ADD price :p', '--expression-attribute-values', { ':p': { N: '1.50' } }];
    const updated = await json('update-item --table-name orders --return-values UPDATED_NEW --key', Key, ...add);
    expect(updated).toEqual({ Attributes: { price: { N: '1.5' } } });
    const move = [
      { Delete: { TableName, Key, ConditionExpression: 'attribute_exists(id)' } },
      { Put: { TableName, Item: keyOf('bob', 1) } },
    ];
    await aws('transact-write-items --transact-items', move);
    await expect(aws('transact-write-items --transact-items', move)).rejects.toThrow('[ConditionalCheckFailed, None]');
    const gets = [Key, keyOf('bob', 1)].map((each) => ({ Get: { TableName, Key: each } }));
    expect(await json('transact-get-items --transact-items', gets)).toEqual({ Responses: [{}, { Item: keyOf('bob', 1) }] });
    expect(await aws('get-item --table-name orders --consistent-read --key', Key)).toBe('');
  });

  test('pages through a table that has split, after a leader is killed', async () => {
    await aws('create-table --cli-input-json', ordersTable('large'));
    const write = async (from: number) => {
      const items = range(25).map((at) => ({ ...keyOf('ann', from + at), stage: { S: 'open' }, text: { S: 'x'.repeat(4000) } }));
      const written = await json('batch-write-item --request-items', { large: items.map((Item) => ({ PutRequest: { Item } })) });
      expect(written).toEqual({ UnprocessedItems: {} });
    };
    for (const from of [0, 25]) await write(from);
    endpoint = await nodes.killAfterSplit('large');
    await write(50);
    const ids = range(75).map(String);
    const query = (flags: string, condition: string, value: string) =>
      json(
        `query --table-name large --page-size 10 --query Items[].id.N ${flags}`,
        '--key-condition-expression',
        condition,
        '--expression-attribute-values',
        { ':v': { S: value } },
      );
    expect(await query('--consistent-read', 'customer = :v', 'ann')).toEqual(ids);
    await expect
      .poll(() => query('--index-name by-stage --no-scan-index-forward', 'stage = :v', 'open'))
      .toEqual(ids.toReversed());
    expect(await json('scan --table-name large --consistent-read --page-size 10 --select COUNT --query Count')).toBe(75);
  });
});

describe.each(protocols)('%s', (protocol) => {
  const nodes = useTableNodes(protocol, { signed: false });

  test('runs the commands of the guide', async () => {
    const script = `aws() { python3 -m awscli "$@"; }\n${commandsOfGuide(nodes.url(0))}`;
    const running = start('bash', ['-e', '-c', script], { env: { ...nodes.environment(), PYTHONPATH: paths.awsCli } });
    onTestFinished(running.stop);
    const output = await outputOf(running);
    const lastAnswer = output.slice(output.lastIndexOf('\n{'));
    expect(JSON.parse(lastAnswer)).toEqual({ Item: { id: { S: 'ann' }, balance: { N: '10' } } });
  });
});
