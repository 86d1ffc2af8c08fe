import { isFailure } from '@quorate/interface';
import type { Identity } from '@quorate/interface';
import type { BrokenStorage, World } from './broken-storage.ts';

const identified =
  (change: (identity: Identity, world: World) => Partial<Identity>): NonNullable<BrokenStorage['storage']> =>
  (inner, world) => ({
    open: (expected, done) =>
      inner.open(expected, (found) => done(isFailure(found) ? found : { ...found, ...change(found, world) })),
  });

/** Replaces the expected value of a field by that of the first start, so that a change is not noticed. */
const indulgent =
  (field: 'clusterId' | 'member' | 'protocol' | 'formatVersion'): NonNullable<BrokenStorage['storage']> =>
  (inner, world) => ({
    open(expected, done) {
      if (!world.memory.has(field)) world.memory.set(field, expected[field]);
      inner.open({ ...expected, [field]: world.memory.get(field) }, done);
    },
  });

/** Storages that do not protect the identity of their member. */
export const badIdentities: readonly BrokenStorage[] = [
  {
    what: 'keeps its incarnation',
    storage: identified(() => ({ incarnation: 1 })),
    mustFail: ['an identity is minted at the first start; every start raises the incarnation'],
  },
  {
    what: 'mints a disk id at every start',
    storage: identified(({ incarnation }) => ({ diskId: `disk-${incarnation}` })),
    mustFail: ['an identity is minted at the first start; every start raises the incarnation'],
  },
  {
    what: 'forgets its peers',
    storage: identified(() => ({ peerDisks: new Map() })),
    mustFail: ['an identity remembers the disks of its peers'],
  },
  {
    what: 'remembers one peer only',
    storage: identified(({ peerDisks }) => ({ peerDisks: new Map([...peerDisks].slice(0, 1)) })),
    mustFail: ['an identity remembers the disks of its peers'],
  },
  {
    what: 'keeps its quorum sizes when it is given none',
    storage: (inner) => ({
      rememberQuorumSizes: (sizes, done) => (sizes.length === 0 ? done() : inner.rememberQuorumSizes?.(sizes, done)),
    }),
    mustFail: ['an identity remembers the quorum sizes that it was given last'],
  },
  {
    what: 'takes a candidate for the agreed id of the history',
    storage: (inner) => ({ rememberHistory: (id, _isAgreed, done) => inner.rememberHistory?.(id, true, done) }),
    mustFail: ['an identity remembers the id of the history, apart from its candidate'],
  },
  {
    what: 'ignores unbindProtocol',
    storage: () => ({ unbindProtocol: (done) => done() }),
    mustFail: ['an unbound storage opens with any protocol, and reports the first'],
  },
  {
    what: 'records no state machine when it is new',
    storage: (inner) => ({ open: ({ machine: _machine, ...expected }, done) => inner.open(expected, done) }),
    mustFail: ['a new storage records the state machine that first opens it'],
  },
  {
    what: 'takes another name for another member',
    storage: (inner) => ({
      open: (expected, done) => inner.open(expected.name === 'n1' ? expected : { ...expected, member: 1 }, done),
    }),
    mustFail: ['a member may change its name, and keeps its data'],
  },
  {
    what: 'forgets whose data it has',
    storage: () => ({ rememberMachine: (_machine, done) => done() }),
    mustFail: ['a place knows whose data it has, and is refused to another service or state machine'],
  },
  ...(['clusterId', 'member', 'protocol'] as const).map((field) => ({
    what: `takes any ${field}`,
    storage: indulgent(field),
    mustFail: [`a place is refused to another owner, by ${field === 'clusterId' ? 'cluster' : field}, and stays as it was`],
  })),
  {
    what: 'takes any format',
    storage: indulgent('formatVersion'),
    mustFail: ['a place that a newer format wrote is refused; an older one is taken over'],
  },
  {
    what: 'raises the incarnation by a refusal',
    storage: (inner, world) => ({
      open(expected, done) {
        inner.open(expected, (found) => {
          if (isFailure(found)) world.memory.set('refusals', ((world.memory.get('refusals') as number | undefined) ?? 0) + 1);
          done(
            isFailure(found)
              ? found
              : { ...found, incarnation: found.incarnation + ((world.memory.get('refusals') as number | undefined) ?? 0) },
          );
        });
      },
    }),
    mustFail: [
      'a place is refused to another owner, by cluster, and stays as it was',
      'a place has one owner at a time, and is free after a close and after a crash',
    ],
  },
  {
    what: 'has no lock',
    storage: (inner, world) => ({
      open(expected, done) {
        world.unlock();
        inner.open(expected, done);
      },
    }),
    mustFail: ['a place has one owner at a time, and is free after a close and after a crash'],
  },
  {
    what: 'keeps its lock when it closes',
    storage: (inner) => ({ close: (done) => inner.journal.close(done) }),
    mustFail: [
      'a place has one owner at a time, and is free after a close and after a crash',
      'a journal recovers the same after a close',
    ],
  },
  {
    what: 'closes once only',
    storage: (inner) => {
      let closed = false;
      return {
        close(done) {
          if (!closed) inner.close(done);
          closed = true;
        },
      };
    },
    mustFail: ['a storage is closed as often as it is told to'],
  },
  {
    what: 'reports no owner from readMember',
    storage: (inner) => ({
      readMember: (done) => inner.readMember?.((found) => done(isFailure(found) ? found : { ...found, owner: undefined })),
    }),
    mustFail: ['tells its owner without being opened, and without changing anything'],
  },
  {
    what: 'ignores rememberGenesis',
    storage: () => ({ rememberGenesis: (_genesis, done) => done() }),
    mustFail: ['keeps the first members, whether it was open or not'],
  },
  {
    what: 'never clears a mark',
    storage: (inner) => ({ setMark: (mark, _isSet, done) => inner.setMark?.(mark, true, done) }),
    mustFail: ['sets and clears each mark durably, whether it is open or not'],
  },
  {
    what: 'ignores rememberCluster',
    storage: () => ({ rememberCluster: (_clusterId, done) => done() }),
    mustFail: ['moves to another cluster with its data, and is then refused to the old one'],
  },
  {
    what: 'throws when it is opened a second time',
    storage: (inner) => {
      let wasOpened = false;
      return {
        open(expected, done) {
          if (wasOpened) throw new Error('this storage was opened before');
          wasOpened = true;
          inner.open(expected, done);
        },
      };
    },
    mustFail: ['can be opened again after it was closed'],
  },
];
