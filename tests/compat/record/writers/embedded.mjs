import { must } from './write-steps.mjs';

/** Fills the state machine of counter.mjs, which takes a snapshot every 30 commands. */
export async function writeCounter(url) {
  for (let i = 0; i < 100; i++) await must(url, '/add');
  return { questions: ['/total'], next: [['/add', { total: 101 }]] };
}

/** Writes every kind of patch of shop.mjs, and a random reply under an id, before a snapshot and after it. */
export async function writeMutations(url) {
  const execute = (body) => ({ post: '/execute', body });
  const mutate = async (key) => {
    const { reply: edits } = await must(url, execute({ type: 'stock', key }));
    for (const edit of edits) await must(url, execute({ type: 'edit', key, edit }));
    const draw = execute({ type: 'draw', id: key });
    return [draw, await must(url, draw)];
  };
  const early = await mutate('early');
  await must(url, '/snapshot');
  const late = await mutate('late');
  const note = [execute({ type: 'note', key: 'new' }), { reply: 4 }];
  return { members: [['../shop.mjs', 'journal']], questions: ['/states'], next: [early, late, note] };
}

/** Writes the groups and spaces of nodes.mjs, which is killed amid transactions. Without its argument it takes no more snapshots. */
export async function writeSpaces(url, restart) {
  await must(url, '/early');
  await must(url, '/transfer');
  await restart(['../nodes.mjs']);
  await must(url, '/late');
  return {
    members: [['../nodes.mjs']],
    questions: ['/nodes', '/groups', '/spaces', '/records', '/sum'],
    next: [['/touch', true]],
  };
}
