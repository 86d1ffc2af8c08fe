import { readdirSync } from 'node:fs';
import { delimiter } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { serviceProgram } from '@quorate/processes';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { httpContender } from './http-contender.ts';
import type { LockMembers } from './lock-members.ts';
import { noteVersion, paths } from '../matrix.ts';
import { outputOf, type Running, start } from '../running.ts';

const sources = fileURLToPath(new URL('../../../clients/', import.meta.url));

/** Starts a script of tests/interop/clients that imports kazoo, and the packages in `folders`. */
export function startPython(script: string, args: readonly string[], folders: readonly string[] = []): Running {
  const PYTHONPATH = [`${sources}kazoo`, paths.kazoo, ...folders].join(delimiter);
  // kazoo's tests wait longer if CI is set.
  return start('python3', ['-B', sources + script, ...args], { env: { ...process.env, CI: undefined, PYTHONPATH } });
}

/**
 * Defines a test for each check of a program. The program reads the name of a check as a line, and answers "ok" or "failed
 * REASON". Before that it may write "leader", "protocol NAME", "kill POSITION" or "restart POSITION", and then gets a line with the leader's
 * position or a confirmation. A request that starts with "http" goes to a session of the HTTP API.
 */
export function testChecks(members: () => LockMembers, launch: () => Running, titles: Readonly<Record<string, string>>): void {
  let running: Running;
  let lines: AsyncIterator<string, undefined>;
  beforeAll(() => {
    running = launch();
    lines = createInterface({ input: running.child.stdout })[Symbol.asyncIterator]();
  });
  afterAll(() => running.stop());

  const http = httpContender(members);
  const callback = (request: string): Promise<string> =>
    request.startsWith('http ') ? http(...request.split(' ').slice(1)) : serve(members(), request);
  const sendLine = async (line: string): Promise<string> => {
    running.child.stdin.write(`${line}\n`);
    return (await lines.next()).value ?? 'the program ended';
  };

  for (const [name, title] of Object.entries(titles))
    test(title, { timeout: 120_000 }, async ({ task }) => {
      noteVersion({ task }, readdirSync(paths.kazoo).find((file) => file.startsWith('kazoo-')) ?? '');
      let answer = await sendLine(name);
      while (/^(?:leader|kill|restart|protocol|http)\b/.test(answer)) answer = await sendLine(await callback(answer));
      expect(answer, running.stderr().slice(-2000)).toBe('ok');
    });
}

async function serve(members: LockMembers, request: string): Promise<string> {
  const [verb, position = ''] = request.split(' ');
  if (verb === 'leader') return String(await members.leaderPlace());
  if (verb === 'protocol') {
    const words = ['change-protocol', position, `--endpoints=${members.cluster.endpoints.join(',')}`];
    return outputOf(start(process.execPath, [serviceProgram('lock').program, ...words]));
  }
  await (verb === 'kill' ? members.kill(Number(position)) : members.restart(Number(position)));
  return 'done';
}
