// Directed runs that show what a mistake does to a client. `quorate-sim check` knows none of them. Each takes a core and a number that
// varies the seed and the moment of a fault, and a correct core survives all of them.
import { membershipStories } from './membership-stories.mjs';
import { between, Scene } from './scene.mjs';

const tight = { memoryBytes: 100, messageBytes: 10, windowMessages: 1, tailBytes: 0 };
const isPreVote = ({ message }) => message.kind.startsWith('pre-vote');

export const stories = {
  ...membershipStories,

  'follower-loses-power'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [holder, absent] = scene.followers;
    scene.isolate(absent.id);
    holder.syncs = false;
    scene.acknowledge([scene.first]);
    scene.crash(scene.first.id);
    scene.powerCycle(holder);
    scene.goOnWith(holder, absent);
  },

  'leader-loses-power'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [holder, absent] = scene.followers;
    scene.isolate(absent.id);
    scene.first.syncs = false;
    scene.propose(scene.first);
    scene.advance(30);
    scene.crash(holder.id);
    scene.powerCycle(scene.first);
    scene.goOnWith(scene.first, absent);
  },

  'lagging-member-campaigns'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [holder, absent] = scene.followers;
    scene.isolate(absent.id);
    scene.acknowledge([scene.first], 3);
    scene.goOnWith(holder, absent);
  },

  'old-leader-meets-follower'(kind, seed) {
    const scene = withStrayEntries(kind, seed);
    const before = scene.record.acknowledged;
    scene.runUntil(() => scene.record.acknowledged > before);
    const second = scene.followers.find(({ appliedIndex }) => appliedIndex > before) ?? scene.acknowledge(scene.followers);
    scene.goOnWith(...scene.others(second.id));
  },

  'old-leader-returns'(kind, seed) {
    const scene = withStrayEntries(kind, seed, seed % 2 === 0 ? tight : {});
    scene.acknowledge(scene.followers, seed % 3 === 0 ? 2 : 20);
    if (seed % 4 < 2) for (const member of scene.followers) scene.powerCycle(member);
    scene.leaderAmong(scene.followers);
    scene.calm();
  },

  // Figure 8 of the Raft paper, with three members.
  'old-entry-reaches-majority'(kind, seed) {
    const scene = withStrayEntries(kind, seed, tight, 3);
    const stray = scene.first.status.commit + 1;
    scene.runUntil(() => scene.followers.some(({ role }) => role === 'leader'));
    const second = scene.followers.find(({ role }) => role === 'leader') ?? scene.followers[0];
    const [third] = scene.others(scene.first.id, second.id);
    scene.partition(scene.first, third);
    scene.runUntil(() => scene.first.appliedIndex >= stray);
    scene.goOnWith(second, third);
  },

  'voter-serves-two-candidates': (kind, seed) => twoCandidates(kind, seed, false),
  'voter-loses-its-vote': (kind, seed) => twoCandidates(kind, seed, true),

  'acceptor-loses-its-promise'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [voter, second] = scene.followers;
    scene.cut(scene.first.id, second.id);
    scene.first.deadline = Infinity;
    voter.syncs = false;
    scene.runUntil(() => second.status.role.ready, between(voter, second));
    scene.take(() => true);
    scene.powerCycle(voter);
    scene.acknowledge([scene.first], 1, between(scene.first, voter));
    scene.crash(scene.first.id);
    scene.acknowledge([second, voter], 3);
  },

  // Figure 8 again, where the member in the middle loses power in both rounds.
  'synchronized-follower-loses-power'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [middle, second] = scene.followers;
    const before = scene.record.acknowledged;
    middle.syncs = false;
    scene.propose(scene.first);
    scene.settle(() => false);
    scene.isolate(scene.first.id);
    for (let write = 0; write < seed % 4; write++) {
      scene.runUntil(() => middle.disk.unsynced > 0);
      middle.sync(1);
      scene.advance(1);
    }
    scene.partition(scene.first, middle);
    scene.powerCycle(middle);
    middle.syncs = false;
    // The disk is so slow that it completes a write only while the group waits for it.
    for (let ms = 0; ms < 1_000 && scene.record.acknowledged === before; ms++) {
      middle.sync(1);
      scene.advance(1);
    }
    scene.crash(scene.first.id);
    scene.powerCycle(middle);
    scene.goOnWith(middle, second);
  },

  'even-group-splits'(kind, seed) {
    const scene = new Scene(kind, { seed, voters: 4 });
    const [near, ...far] = scene.followers;
    scene.partition(...far);
    scene.acknowledge([scene.first, near]);
    scene.acknowledge(far);
  },

  'append-arrives-twice'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [holder, absent] = scene.followers;
    scene.isolate(absent.id);
    scene.propose(scene.first);
    scene.settle(() => false);
    const copies = [...scene.flights];
    scene.acknowledge([scene.first]);
    scene.take(() => true);
    scene.flights.push(...copies);
    scene.settle(({ to }) => to === holder.id);
    scene.goOnWith(holder, absent);
  },

  'first-of-two-proposals-is-lost'(kind, seed) {
    const scene = new Scene(kind, { seed });
    scene.propose(scene.first);
    scene.settle(() => false);
    scene.take(() => true);
    scene.propose(scene.first);
    scene.settle();
    scene.goOnWith(...scene.followers);
    scene.calm();
  },

  'paused-leader-reads'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const { first, followers } = scene;
    // The answers to one round of heartbeats wait in the paused leader's socket.
    scene.advance(10, ({ to }) => to !== first.id);
    const answers = scene.take(() => true);
    first.deadline = Infinity;
    scene.acknowledge(followers, 1, between(...followers));
    scene.take(() => true);
    first.read();
    first.turn();
    scene.flights.push(...answers);
    scene.settle(({ to }) => to === first.id);
  },

  'everybody-reads-after-failover'(kind, seed) {
    const scene = new Scene(kind, { seed });
    scene.acknowledge([scene.first]);
    scene.crash(scene.first.id);
    for (let ms = 0; ms < 500 && scene.leader === undefined; ms++) {
      scene.advance(1, () => false);
      for (const member of scene.followers) member.read();
      for (const flight of scene.take(() => true)) scene.deliver(flight);
    }
    scene.calm();
  },

  'snapshot-arrives-after-newer-entries'(kind, seed) {
    const scene = new Scene(kind, { seed, limits: { tailBytes: 0, memoryBytes: 100 } });
    const { first } = scene;
    const [late, absent] = scene.followers;
    scene.isolate(late.id);
    scene.acknowledge([first], 20);
    first.takeSnapshot();
    scene.advance(20);
    late.serves = false;
    scene.partition(absent);
    scene.runUntil(() => late.pulls.length > 0);
    scene.acknowledge([first]);
    scene.take(() => true);
    late.finishPulls();
    scene.settle(() => false);
    late.serves = true;
    scene.goOnWith(late, absent);
  },

  'snapshot-transfer-fails'(kind, seed) {
    const scene = new Scene(kind, { seed, limits: tight });
    const [late] = scene.followers;
    scene.crash(late.id);
    scene.commit(20);
    for (const member of scene.up) member.takeSnapshot();
    scene.commit();
    scene.restart(late.id);
    late.serves = false;
    scene.runUntil(() => late.pulls.length > 0);
    for (const { meta } of late.pulls.splice(0)) late.input({ type: 'snapshotFailed', meta });
    scene.calm();
  },

  'snapshot-covers-stray-entries'(kind, seed) {
    const scene = withStrayEntries(kind, seed, tight);
    scene.acknowledge(scene.followers, 5);
    scene.advance(50);
    for (const member of scene.followers) member.takeSnapshot();
    scene.advance(20);
    scene.calm();
  },

  'vote-arrives-late'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [voter, second] = scene.followers;
    const { first } = scene;
    const campaign = (member, allow) => {
      member.input({ type: 'campaign' });
      scene.settle((flight) => isPreVote(flight) || allow(flight));
      return scene.take(() => true);
    };
    for (const member of scene.members) scene.powerCycle(member);
    scene.cut(first.id, second.id);
    const votes = campaign(first, ({ to }) => to === voter.id);
    campaign(first, () => false);
    // The first attempt only teaches this member the voter's epoch.
    for (let attempt = 0; attempt < 2; attempt++) campaign(second, () => second.role !== 'leader');
    for (const flight of votes) scene.deliver(flight);
    scene.settle(() => false);
    leadInTurn(scene, [first, second], voter);
  },

  // With three members, every quorum of the second leader would know of the old proposal.
  'old-proposal-arrives-late'(kind, seed) {
    const scene = new Scene(kind, { seed, voters: 5 });
    const { first } = scene;
    const [late, ...electors] = scene.followers;
    for (const { id } of electors) scene.cut(first.id, id);
    scene.propose(first);
    scene.settle(() => false);
    const proposals = scene.take(() => true);
    first.deadline = Infinity;
    late.deadline = Infinity;
    const second = scene.leaderAmong(electors, between(...electors));
    const [holder, absent] = electors.filter((member) => member !== second);
    scene.take(() => true);
    scene.acknowledge([second], 1, between(second, holder, late));
    scene.take(() => true);
    for (const flight of proposals) scene.deliver(flight);
    scene.settle(() => false);
    scene.goOnWith(first, late, absent);
  },

  'long-tail-is-recovered'(kind, seed) {
    const scene = new Scene(kind, { seed, limits: { messageBytes: 10 } });
    const [holder, absent] = scene.followers;
    scene.isolate(absent.id);
    scene.propose(scene.first, 6);
    scene.advance(0, ({ to }) => to === holder.id);
    scene.advance(0, ({ to }) => to === scene.first.id);
    scene.goOnWith(holder, absent);
  },

  'deposed-leader-asks-a-follower'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const { first, followers } = scene;
    first.deadline = Infinity;
    const second = scene.acknowledge(followers, 1, between(...followers));
    scene.take(() => true);
    first.read();
    scene.settle(between(...scene.others(second.id)));
  },

  'repair-is-cut-short'(kind, seed) {
    const scene = new Scene(kind, { seed });
    const [holder, late] = scene.followers;
    scene.isolate(late.id);
    scene.acknowledge([scene.first], 3);
    scene.partition(holder);
    scene.powerCycle(scene.first);
    let isRepairing = false;
    scene.runUntil(
      () => isRepairing,
      ({ to, entries }) => !(isRepairing = to === late.id && entries.length > 0),
    );
    scene.goOnWith(holder, late);
  },

  // Figure 8 once more, where the member in the middle restarts after each round.
  'old-entry-is-adopted-between-restarts'(kind, seed) {
    const scene = withStrayEntries(kind, seed, {}, 1);
    const stray = scene.first.status.commit + 1;
    const second = scene.leaderAmong(scene.followers);
    const [middle] = scene.others(scene.first.id, second.id);
    scene.partition(second);
    scene.propose(second);
    scene.powerCycle(middle);
    scene.runUntil(() => scene.first.appliedIndex >= stray);
    scene.powerCycle(middle);
    scene.goOnWith(second, middle);
  },
};

/** The first leader is cut off, and holds entries that nobody else has. */
function withStrayEntries(kind, seed, limits = {}, count = 12) {
  const scene = new Scene(kind, { seed, limits });
  scene.isolate(scene.first.id);
  scene.propose(scene.first, count);
  scene.settle();
  return scene;
}

/** Two members that cannot reach each other ask the same voter, one after the other. It restarts in between. */
function twoCandidates(kind, seed, hasSlowDisk) {
  const scene = new Scene(kind, { seed });
  const [voter, second] = scene.followers;
  const { first } = scene;
  for (const member of scene.members) scene.powerCycle(member);
  scene.cut(first.id, second.id);
  voter.syncs = !hasSlowDisk;
  for (const member of [first, second]) member.input({ type: 'campaign' });
  scene.settle(isPreVote);
  scene.settle((flight) => between(first, voter)(flight) && first.role !== 'leader');
  scene.powerCycle(voter);
  scene.settle((flight) => between(second, voter)(flight) && second.role !== 'leader');
  leadInTurn(scene, [first, second], voter);
}

/** Each leader tries to commit with the same voter. The voter restarts each time, as it may halt if it sees both. */
function leadInTurn(scene, leaders, voter) {
  for (const leader of leaders) {
    scene.powerCycle(voter);
    scene.propose(leader);
    scene.runUntil(() => leader.textAt(leader.appliedIndex + 1) === undefined, between(leader, voter));
  }
}
