import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { addLearner, json, runNode } from '../calls.ts';
import type { Subject } from '../subject.ts';

const program = fileURLToPath(new URL('../../../../../apps/examples/service/counter.mjs', import.meta.url));

export const example: Subject = {
  name: 'the example service',
  launch: { program },
  write: (member, entries) => Promise.all(entries.map(() => json(member, 'POST /'))),
  async count(member, consistency) {
    if (consistency === undefined) return json(member, 'GET /');
    // The counter has no local read, but a backup shows how many commands a member has applied.
    const file = `${member.plan.directory}.backup`;
    rmSync(file, { force: true });
    await runNode(program, 'backup', file, `--endpoints=${member.url}`, '--serializable').output();
    return JSON.parse(await runNode(program, 'inspect', file, '--json').output()).commands;
  },
  addMember: addLearner,
  growth: 'its state is one number',
  requestLimit: 'its only command has a fixed size',
  backups: { token: 'it issues no tokens' },
  login: 'it has no users',
  postPaths: ['/', '/v1/members', '/v1/members/1/promote'],
  subcommands: ['backup', 'restore', 'inspect', 'verify'],
};
