// The stories in which the voters change. `stories.mjs` says what a story is.
import { configOf } from '@quorate/conformance/internal';
import { Scene } from './scene.mjs';

export const membershipStories = {
  'voters-are-replaced-in-a-partition'(kind, seed) {
    const scene = new Scene(kind, { seed, learners: 2 });
    const { first, followers } = scene;
    scene.partition(...followers.slice(0, 2));
    changeVoters(first, [first.id, 4, 5]);
    scene.acknowledge([first]);
    scene.acknowledge(followers.slice(0, 2), 3);
  },

  'abandoned-change-is-snapshotted': (kind, seed) => abandonedChange(kind, seed, true),
  'abandoned-change-is-truncated': (kind, seed) => abandonedChange(kind, seed, false),

  'change-arrives-in-a-snapshot'(kind, seed) {
    const scene = new Scene(kind, { seed, learners: 2, limits: { tailBytes: 0, memoryBytes: 100 } });
    const [late, other] = scene.followers;
    scene.crash(late.id);
    changeVoters(scene.first, [1, 2, 3, 4, 5]);
    scene.advance(300);
    scene.commit(20);
    for (const member of scene.up) member.takeSnapshot();
    scene.advance(20);
    scene.restart(late.id);
    scene.advance(300);
    // These two are a majority of the old voters, but not of the new ones.
    scene.partition(late, other);
    scene.acknowledge([late, other]);
    scene.acknowledge(scene.others(late.id, other.id), 3);
  },

  'voter-restarts-during-a-change'(kind, seed) {
    const scene = new Scene(kind, { seed, learners: 1 });
    const { first } = scene;
    const [stays, leaves] = scene.followers;
    const before = stays.status.last;
    changeVoters(first, [first.id, stays.id, 4]);
    scene.runUntil(() => stays.status.last > before);
    scene.powerCycle(stays);
    scene.advance(500);
    // Two of the three new voters remain, which must be enough.
    for (const id of [leaves.id, 4]) scene.crash(id);
    scene.advance(300);
    scene.elect();
    scene.commit();
  },

  'new-voters-miss-the-change'(kind, seed) {
    const scene = new Scene(kind, { seed, learners: 2 });
    const { first, followers } = scene;
    const newcomers = followers.slice(2);
    const hasHeard = () => newcomers.every(({ role }) => role !== 'learner');
    scene.partition(...newcomers);
    scene.acknowledge([first], 3);
    changeVoters(first, [first.id, 4, 5]);
    scene.advance(30);
    // The leader lives just long enough to tell the new voters of their role, but not to send them its log.
    scene.heal();
    scene.runUntil(hasHeard, ({ entries }) => entries.length === 0);
    scene.goOnWith(...newcomers);
  },
};

function changeVoters(leader, voters) {
  leader.input({ type: 'reconfigure', change: configOf(voters), expectedId: leader.status.config.id });
}

/** A leader that is cut off proposes to hand the group to two learners. The others never hear of it, and go on. */
function abandonedChange(kind, seed, takesSnapshot) {
  const scene = new Scene(kind, { seed, learners: 2 });
  const { first, followers } = scene;
  scene.isolate(first.id);
  changeVoters(first, [first.id, 4, 5]);
  scene.settle();
  if (takesSnapshot) first.takeSnapshot();
  const second = scene.acknowledge(followers.slice(0, 2), 3);
  scene.heal();
  scene.advance(300);
  if (takesSnapshot) scene.powerCycle(first);
  // Two of the three voters remain, which must be enough.
  for (const id of [second.id, 4, 5]) scene.crash(id);
  scene.advance(300);
  scene.elect();
  scene.leader.input({ type: 'transfer', to: first.id });
  scene.until(() => scene.leader === first, 'a voter takes over');
  scene.commit();
}
