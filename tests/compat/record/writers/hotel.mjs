// hotel.mjs opens its data with another `initial` than it has written it with. The answers therefore cannot be recorded, and are given here.
import { readdirSync } from 'node:fs';
import { ask } from '../../harness/clients/ask.mjs';
import { until } from '../../harness/until.mjs';
import { must } from './write-steps.mjs';

const motto = 'Only the first patch or a snapshot can tell a later program what this text was.';
const cheese = 'käse "🧀"';
const [pool, spa] = [{ depth: 2 }, { open: false }];

/** Stored values stay, deleted fields stay away, and new fields appear. The keys are sorted, as in the program's answers. */
const edited = { motto, notes: ['opened', 'early', 'late'], pool, prices: { bike: 7, night: 80, towel: 1 } };
const expectedStates = {
  journal: edited,
  lines: edited,
  moved: { motto, notes: ['opened', 'early'], pool, prices: { bike: 8, [cheese]: 6, night: 80, towel: 1 }, spa },
  blank: { motto: 'edited', notes: [], pool, prices: { bike: 8, dog: 11, [cheese]: 6, night: 99, towel: 1 }, spa },
};

const execute = (type, fields) => ({ post: '/execute', body: { type, ...fields } });
const showing = (path, state) => [path, { reply: JSON.stringify(state) }];

/** Writes the known fields of a state: in patches (`journal`), in both kinds of snapshot (`lines`, `moved`), or not yet (`blank`). */
export async function writeHotel(kind, url, restart) {
  const state = expectedStates[kind];
  const next = [showing('/health', state)];
  if (kind === 'blank') await must(url, '/snapshot');
  else {
    await must(url, execute('note', { key: 'early' }));
    await must(url, execute('drop', { key: 'dog' }));
    const refuse = execute('refuse', { id: 'refused' });
    if (kind === 'moved') next.push([refuse, await ask(url, refuse)]);
    await restart(['../hotel.mjs', kind, 'second']);
  }
  // A member that moves from commands to mutations takes this snapshot by itself.
  if (kind === 'moved')
    await until('there is a snapshot', () => readdirSync('.', { recursive: true }).some((file) => file.endsWith('.snapshot')));
  if (state === edited) for (const key of [cheese, 'spa']) await must(url, execute('drop', { key }));
  if (kind === 'lines') {
    for (const path of ['/snapshot', '/backup']) await must(url, path);
    next.push(showing('/restore', { ...state, notes: ['opened', 'early'] }));
  }
  if (state === edited) await must(url, execute('note', { key: 'late' }));
  const notes = [...state.notes, 'new'];
  next.push([execute('note', { key: 'new' }), { reply: notes.length }], showing('/health', { ...state, notes }));
  return { questions: [], next };
}
