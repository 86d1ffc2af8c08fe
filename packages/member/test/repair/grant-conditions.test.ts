import { expect, test } from 'vitest';
import { RepairGrants } from '../../src/repair/repair-grants.ts';
import { resolveRepairOptions, selfRepairRule } from '../../src/repair/repair-options.ts';

const info = (id: number, name = `n${id}`, more = {}) => ({
  id,
  name,
  peerUrls: [`tcp://${name}`],
  diskId: `disk${id}`,
  ...more,
});
const healthy = { id: 7, voters: [1, 2, 3, 4, 5], learners: [], members: [1, 2, 3, 4, 5].map((id) => info(id)) };
/** The learner 6 takes the place of the member 4, and has not started yet. */
const replacing = {
  ...healthy,
  learners: [6],
  members: [
    ...healthy.members.map((one) => (one.id === 4 ? { ...one, becomes: { leaves: true } } : one)),
    info(6, 'n4', { diskId: '', becomes: { votes: true } }),
  ],
};

function grantsOfN1(report = (_text: string): unknown => undefined, minIntervalMs = 0) {
  const host = { monotonicMs: () => 0, wallMs: () => 0 };
  return new RepairGrants({ self: 'n1', options: resolveRepairOptions({ minIntervalMs }), host, report, check: undefined });
}

/** Returns what `n1` answers a damaged member: the code of a refusal, a membership change, or that a new id is ready. */
function decision(
  config: object,
  { name = 'n5', member = 5, peerUrls = [`tcp://${name}`], linked = [1, 2, 3], ran = [], grants = grantsOfN1() } = {},
) {
  const contacts = {
    hasRun: (id: number) => ran.includes(id),
    isLinked: (id: number) => linked.includes(id),
    isOverdue: () => false,
    overdueMs: 60_000,
  };
  const hello = { presence: { name, peerUrls }, join: { repair: { cause: 'E_JOURNAL_CORRUPT', member } } };
  let answer;
  grants.decide(hello, config, contacts, (step) => (answer = step === undefined ? 'has a new id' : (step.code ?? step)));
  return answer;
}

test('a damaged voter is replaced by one change of the configuration that was examined', () => {
  expect(decision(healthy)).toMatchObject({ voters: [1, 2, 3, 4, { name: 'n5' }], learners: [], expectedConfigId: 7 });
});

test('no member is replaced while the successor of another catches up', () => {
  expect(decision(replacing)).toBe('E_CHANGE_IN_PROGRESS');
});

test('a member that leaves without a successor delays no repair', () => {
  expect(decision({ ...healthy, members: replacing.members.slice(0, -1) })).toMatchObject({ voters: [1, 2, 3, { name: 'n5' }] });
});

test('a new id is reported once, however often its member asks', () => {
  const lines: string[] = [];
  const grants = grantsOfN1((text) => lines.push(text));
  for (let i = 0; i < 2; i++) decision(replacing, { name: 'n4', member: 4, grants });
  expect(lines).toEqual(['self-repair: n4 is replaced by member 6, because of E_JOURNAL_CORRUPT']);
  expect(grants.status().granted).toBe(1);
});

test('a member that still runs is not replaced for a second process with its name', () => {
  expect(decision(healthy, { linked: [1, 2, 3, 5] })).toBe('E_NOT_READY');
});

test('a member is not replaced for the damaged data of another one, or for a process at another address', () => {
  expect(decision(healthy, { member: 4 })).toBe('E_MEMBER_EXISTS');
  expect(decision(healthy, { peerUrls: ['tcp://elsewhere'] })).toBe('E_NOT_MEMBER');
});

test('the id of a learner is given out again only if it has never run, and so has promised nothing', () => {
  expect(decision(replacing, { name: 'n4', member: 4 })).toBe('has a new id');
  expect(decision(replacing, { name: 'n4', member: 0, ran: [6] })).toMatchObject({ voters: [1, 2, 3, 5, { name: 'n4' }] });
  expect(decision(replacing, { name: 'n4', member: 6 })).toMatchObject({ voters: [1, 2, 3, 5, { name: 'n4' }] });
});

test('the id of a voter is never given to an empty storage, even if nobody remembers that it has run', () => {
  const config = { ...healthy, members: healthy.members.map((one) => ({ ...one, diskId: '' })) };
  expect(decision(config, { member: 0 })).toMatchObject({ voters: [1, 2, 3, 4, { name: 'n5' }] });
});

test('a refusal is reported again only when its reason changes', () => {
  const lines: string[] = [];
  const grants = grantsOfN1((text) => lines.push(text));
  const hello = { presence: { name: 'n5' }, join: { repair: { cause: 'E_JOURNAL_CORRUPT' } } };
  grants.noteMembers(healthy);
  grants.screen(hello, healthy, { overdueMs: 60_000 });
  for (const code of ['E_QUOTA', 'E_QUOTA', 'E_NOT_READY']) grants.refused(hello, { code, text: '' });
  expect([lines.join().match(/E_\w+/gu), grants.status().refused]).toEqual([['E_QUOTA', 'E_NOT_READY'], 3]);
});

test('a replacement that another member has granted counts against the limit too', () => {
  const grants = grantsOfN1(undefined, 1000);
  grants.noteMembers({ ...healthy, members: healthy.members.with(4, info(9, 'n5')) });
  grants.noteMembers(healthy);
  expect(decision(healthy, { grants })).toBe('E_QUOTA');
  expect(decision(healthy, { grants, name: 'n4', member: 4 })).toHaveProperty('voters');
});

test('the timeout of a repair is a whole number from 1 on', () => {
  expect([0, 1, 1.5].map((timeoutMs) => selfRepairRule.accepts({ timeoutMs }))).toEqual([false, true, false]);
});
