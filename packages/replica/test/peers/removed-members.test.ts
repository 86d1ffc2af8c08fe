import { expect, test } from 'vitest';
import { RemovedMembers } from '../../src/peers/removed-members.ts';

/** Returns the ids that member 1 forgets in two turns. */
function forgotten({ members = [1, 2, 3], disks = [2, 3, 4], tracked = [5], linked = [2, 3], present = [], isDone = true }) {
  const config = { members: members.map((id) => ({ id })) };
  const roster = { config, presences: new Set(present), info: (id) => config.members.find((info) => info.id === id) };
  const [ofDisks, ofTracker] = [[], []];
  const removed = new RemovedMembers({
    member: { roster, state: 'running', options: { self: 1 }, identity: { peerDisks: new Set(disks) } },
    catchUp: { isDone },
    links: { linkOf: (id) => (linked.includes(id) ? id : undefined) },
    admission: { forgetDisks: (ids) => ofDisks.push(...ids) },
    tracker: { peers: () => tracked, forget: (ids) => ofTracker.push(...ids) },
  });
  removed.proceed();
  removed.proceed();
  expect(ofTracker).toEqual(ofDisks);
  return ofDisks;
}

const many = [5, 6, 7, 8, 9, 10, 11, 12];

test.each([
  ['removed members are forgotten once', {}, [4, 5]],
  ['nobody is forgotten by a member that may have missed an addition', { isDone: false }, []],
  ['a peer that claims to have been added is kept', { present: [4] }, [5]],
  ['eight records wait for a member that is down', { linked: [2], tracked: many.slice(1) }, []],
  ['nine records do not', { linked: [2], tracked: many }, [4, ...many]],
  ['the last member still knows that it has had peers', { members: [1] }, [2, 3, 5]],
])('%s', (_, setup, expected) => {
  expect(forgotten(setup)).toEqual(expected);
});
