import { describe } from 'vitest';
import { useLockMembers } from './lock-members.ts';
import { protocols } from '../matrix.ts';
import { startPython, testChecks } from './python-on-locks.ts';

describe.each(protocols)('%s', (protocol) => {
  const members = useLockMembers(protocol, ['--reconfig-enabled']);
  testChecks(members, () => startPython('kazoo/kazoo_checks.py', [members().connectString]), {
    words: 'sends four-letter words, and reads the version',
    transactions: 'commits all of a transaction or nothing',
    acls: 'denies access to a znode without the password',
    reconfig: 'may not reconfigure the cluster without permission',
    lock: 'loses no update under a Lock',
    read_write_locks: 'admits readers together and a writer alone',
    node_locks: 'shares its locks with a session of the HTTP API, and has fencing tokens',
    semaphore: 'gives out no more leases than a Semaphore has',
    election: 'elects the next candidate when the first resigns',
    barriers: 'waits at a Barrier and at a DoubleBarrier',
    counter: 'adds to a Counter from three members',
    party: 'drops a closed session from a Party',
    queues: 'orders a Queue, and reassigns the job of a closed session in a LockingQueue',
    watchers: 'follows a znode with DataWatch and ChildrenWatch',
    tree_cache: 'follows a tree with TreeCache',
    killed_holder: 'frees the lock of a holder that is killed',
    killed_leader: 'keeps a lock and its queue when the leader is killed',
    changed_protocol: 'keeps a lock and its queue while the cluster changes its protocol',
  });
});
