import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runService } from '../../src/index.ts';
import { firstStartFlags } from '../../src/flags/first-start-flags.ts';
import type { ServiceDefinition, ServiceParts } from '../../src/service/index.ts';
import { registerService } from '../fixtures/register-service.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-parts-'));
afterAll(() => rmSync(folder, { recursive: true }));
let count = 0;

function moduleWith(source: string): string {
  const file = join(folder, `parts-${++count}.mjs`);
  writeFileSync(file, source);
  return file;
}

/** Every start here fails before the member listens. */
async function run(argv: string[], parts: ServiceParts = {}, service: ServiceDefinition = registerService): Promise<string> {
  let printed = '';
  const print = (text: string): void => void (printed += text);
  const all = argv[0]?.startsWith('-') ? [...argv, `--data-dir=${join(folder, `data-${++count}`)}`] : argv;
  return `${await runService(service, { parts, argv: all, env: {}, stdout: print, stderr: print })} ${printed}`;
}

const parts = (fields: string): string => `--parts=${moduleWith(`export default { ${fields} };`)}`;
const tell = '(context) => { throw JSON.stringify({ ...context, host: undefined }); }';

test.each([
  ['export const core = "zab";', 'the default export is missing'],
  ['export default {', 'the module cannot be imported'],
  ['export default { protocol: "zab" };', 'protocol is unknown. Did you mean core?'],
  ['export default { storage: "sqlite" };', 'storage is "sqlite". It must be one of file, memory, or a function'],
  ['export default { __esModule: true, default: { protocol: "zab" } };', 'protocol is unknown'],
  ['export default { limits: { core: { windowMessages: "1" } } };', 'limits.core.windowMessages is "1" (allowed:'],
  ['export default { scheme: "ws" };', 'scheme applies only to a transport of your own'],
  ['export default { transport: () => ({}) };', 'the result of the function transport is an empty object'],
  ['export default { storage() { throw new Error("no driver"); } };', 'creating the storage failed (Error: no driver)'],
  ['export default { core: { protocol: "mine", create() {} } };', 'there is no built-in codec for the protocol mine'],
])('a member refuses the module %s', async (source, text) => {
  const file = moduleWith(source);
  expect(await run([`--parts=${file}`])).toContain(`78 E_PARTS: --parts ${file}: ${text}`);
});

test('a core with a fixed leader refuses preferred leaders', async () => {
  const core = 'core: { protocol: "raft", abilities: { failover: false }, create() {} }';
  expect(await run([parts(core), '--preferred-leaders=default'])).toMatch(
    /^78 E_PARTS: .*fixed leader. Remove --preferred-leaders/u,
  );
});

test('every subcommand that opens data takes --parts, and names a missing module', async () => {
  const backup = join(folder, 'new.backup');
  for (const words of [
    ['verify', folder],
    ['inspect', folder],
    ['backup', backup, `--data-dir=${folder}`],
    ['restore', backup],
  ])
    expect(await run([...words, '--parts=nowhere.mjs'])).toMatch(/^78 E_PARTS: --parts nowhere.mjs: there is no file/u);
  expect(existsSync(backup)).toBe(false);
});

test('a function gets the member of the flags, with the scheme of the module in its URL', async () => {
  const flags = [
    '--name=b',
    '--initial-cluster=a=tcp://127.0.0.1:1,b=ws://127.0.0.1:2,c=http://127.0.0.1:3',
    '--election-timeout=700',
  ];
  const output = await run([parts(`scheme: 'ws', transport: ${tell}`), ...flags, '--listen-peer-urls=ws://127.0.0.1:2']);
  expect(JSON.parse(/\{.*\}/u.exec(output)?.[0] ?? output)).toMatchObject({
    name: 'b',
    members: ['a', 'b', 'c'],
    timers: { electionTimeoutMs: 700, heartbeatMs: 100 },
    url: 'ws://127.0.0.1:2',
  });
});

test('the timers are logged as ignored only for a core that cannot get them', async () => {
  const flags = ['--heartbeat-interval=50', '--protocol=raft'];
  expect((await run([parts(`core: ${tell}`), ...flags])).match(/ignored: \S+/gu)).toEqual(['ignored: --protocol,']);
  expect((await run([parts('core: { create() {} }'), ...flags])).match(/ignored: \S+/gu)).toHaveLength(2);
  expect(await run([parts(`codec: ${tell}`), ...flags])).not.toContain('ignored');
});

test.each([
  ["core: 'zab'", ['--protocol=raft'], /^64 E_FLAG_CONFLICT: --protocol is raft, but .* has core: 'zab'/u],
  ["core: 'zab'", ['--protocol-options=preVote=false'], /^64 E_FLAG_VALUE: .*zab.*preVote/u],
  [`core: ${tell}`, ['--protocol-options=preVote=false'], /^78 E_PARTS: --protocol-options applies only to a built-in/u],
  [`transport: ${tell}`, ['--listen-peer-urls=tcp://127.0.0.1:1,tcp://127.0.0.1:2'], /^78 E_PARTS: .* listens at one URL/u],
  [
    `transport: ${tell}`,
    ['--listen-peer-urls=ws://127.0.0.1:1'],
    /^78 E_URL: .* unsupported scheme ws.* a module that has scheme: 'ws'/u,
  ],
  [`transport: ${tell}`, [], /^78 E_PARTS: .* unless the module has a scheme/u],
  [`storage: ${tell}`, ['--storage=memory'], /^64 E_FLAG_CONFLICT: --storage is memory, but .* has its own storage/u],
])('a module with %s is refused beside %j', async (fields, flags, expected) => {
  expect(await run([parts(fields), ...flags])).toMatch(expected);
});

test('a module cannot replace a part that the program has', async () => {
  const own = { storage: () => Promise.reject(new Error('called')) };
  expect(await run([parts("storage: 'memory'")], own)).toMatch(/^78 E_PARTS: .*this program has its own storage/u);
});

test.each([
  ['preVote', /^64 E_FLAG_VALUE: .*Use the form NAME=VALUE/u],
  ['preVote=true,preVote=false', /^64 E_FLAG_VALUE: .*preVote twice/u],
  ['heartbeatMs=5', /^64 E_FLAG_VALUE: .*Use --heartbeat-interval/u],
  ['damping=no', /^64 E_FLAG_VALUE: --protocol-options has invalid multiPaxos options: damping is "no"/u],
  ['q1Size=4,q2Size=2', /^78 E_QUORUM_SIZES: .*do not fit 1 voters/u],
])('--protocol-options %s is refused', async (options, expected) => {
  expect(await run(['--protocol=multi-paxos', `--protocol-options=${options}`])).toMatch(expected);
});

test("a service's own flag called --parts keeps its meaning", async () => {
  const extraFlags = [{ name: 'parts', kind: 'integer', default: '1', help: 'number of parts' }] as const;
  const service: ServiceDefinition = {
    ...registerService,
    extraFlags,
    checkFlags: (flags, problems) => void problems.push({ code: 'E_SEEN', text: String(flags.extra.get('parts')), exit: 78 }),
  };
  expect(await run(['--parts=3'], {}, service)).toBe('78 E_SEEN: 3\n');
});

test('a subcommand that cannot import a module refuses --parts', () => {
  const { problems } = firstStartFlags(registerService, { argv: [parts('')], env: {} });
  expect(problems.map(({ code }) => code)).toEqual(['E_FLAG_UNKNOWN']);
});
