import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { simProgram } from '../../src/cli/sim-program.ts';
import type { Report } from '../../src/report/report.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'));
copyFileSync(pathOf('../fixtures/counter.config.mjs'), join(folder, 'counter.config.mjs'));
afterAll(() => rmSync(folder, { recursive: true }));

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs shell commands in which `npx quorate-sim` is the built program. */
function shell(script: string): Ended {
  const env = { ...process.env, TMPDIR: folder, NODE: process.execPath, PROGRAM: pathOf('../../bin/quorate-sim.mjs') };
  const npx = 'npx() { shift; "$NODE" "$PROGRAM" "$@"; }';
  const { status, stdout, stderr } = spawnSync('sh', ['-ec', `${npx}\n${script}`], { cwd: folder, env, encoding: 'utf8' });
  return { code: status, out: stdout, err: stderr };
}

async function sim(...words: readonly string[]): Promise<Ended> {
  const io = new FakeIo();
  const code = await simProgram(words[0] === 'run' ? [...words, '--trace-dir', folder] : words, inlineExecutor, io);
  return { code, out: io.out, err: io.err };
}

let configs = 0;
/** Writes the counter's config with other options. Its name has a space, which printed commands must quote. */
function configWith(options: string): string {
  const path = join(folder, `config ${configs++}.mjs`);
  const raft = new URL('../../../../packages/raft/dist/index.js', import.meta.url).href;
  const imports = `import counter from './counter.config.mjs';\nimport { raft } from '${raft}';`;
  writeFileSync(path, `${imports}\nexport default { ...counter, seconds: 1, ${options} };\n`);
  return path;
}

describe('--config', { timeout: 120_000 }, () => {
  test('the commands of the manual run, and the merged shards equal the whole run', () => {
    const page = readFileSync(pathOf('../../../../docs/guides/testing.md'), 'utf8');
    const blocks = [...page.matchAll(/config\.full\.test\.ts -->\n\n```sh\n(.*?)```/gsu)].map(([, block = '']) => block);
    const [whole, merged] = blocks.map((block) => shell(block.replaceAll('--seeds 1000', '--seeds 3 --seconds 1 --jobs 1')));
    const withoutSpeed = (text = ''): string => text.replaceAll(/.* CPU s.*\n/gu, '');
    expect([whole?.code, merged?.code]).toEqual([0, 0]);
    expect(whole?.out).toMatch(/^raft, multi-paxos, zab, counter, .*\n3 of 3 seeds[^]*\nclean: 3 seeds\n$/u);
    expect(withoutSpeed(merged?.out)).toBe(withoutSpeed(whole?.out));
  });

  test('a failure on a protocol of the config is shrunk, and the printed commands replay it', async () => {
    const config = configWith(
      "invariant: (_, { command }) => command.add !== 7, protocols: [{ name: 'my raft', core: (timing) => raft(timing) }]",
    );
    const { code, out } = await sim('run', '--config', config, '--first-seed', '16', '--jobs', '1');
    expect(code).toBe(1);
    expect(out).toMatch(/1 command and 0 faults on 1 member.*\n.*\{"add":7\} +#1 → 7\n/u);
    const [again, smaller] = ['again', 'smaller'].map((label) => shell(new RegExp(`${label}: +(.*)`, 'u').exec(out)?.[1] ?? ''));
    expect([again?.code, smaller?.code]).toEqual([1, 1]);
    expect(smaller?.err).toMatch(/1 command and 0 faults[^]*state-invariant/u);
    const plan = join(folder, 'small.json');
    expect((await sim('shrink', '--config', config, '--seed', '16', '--out', plan)).err).toContain('State: {"total":7}');
    expect((await sim('replay', '--plan', plan)).err).toMatch(/^E_PLAN_FORMAT: .*Pass that with --config/u);
  });

  test('a run in which no command is applied is void', async () => {
    const { code, out } = await sim('run', '--config', configWith('command: () => undefined, seeds: 1'), '--json');
    expect([code, (JSON.parse(out) as Report).verdict]).toEqual([1, 'void']);
  });

  test.each<[string, () => readonly string[], number, RegExp]>([
    ['a missing file', () => ['run', '--config', join(folder, 'none.mjs')], 74, /^E_FILE: /u],
    ['a module that throws', () => ['run', '--config', configWith('seeds: missing')], 65, /^E_FORMAT: .*ReferenceError/u],
    ['an invalid option', () => ['run', '--config', configWith('seeds: 0')], 65, /invalid fuzz options: seeds is 0/u],
    ['a protocol that it lacks', () => ['run', '--config', configWith(''), '--protocol', 'x'], 64, /\(raft, multi-paxos, zab\)/u],
    ['a run of a replay', () => ['run', '--config', configWith("replay: 'x'")], 64, /sets replay/u],
    ['half a replay', () => ['replay', '--config', configWith("replay: 'x'")], 65, /Copy it whole/u],
    ['a replay of nothing', () => ['replay', '--config', configWith('')], 64, /^E_FLAG_MISSING/u],
  ])('%s is refused', async (_name, words, code, text) => {
    expect(await sim(...words())).toEqual({ code, out: '', err: expect.stringMatching(text) as string });
  });
});
