import type { LockReply } from '@quorate/codec-protobuf/lock';
import { decodeLockReply, lockCommands } from '@quorate/lock/state-machine';
import { sessionKeyCommands } from '@quorate/lock/internal';
import type { LockStateMachine } from '@quorate/lock/state-machine';
import type { PresentedKey } from '@quorate/lock/internal';
import type { IssuedNumbers } from './issued-numbers.ts';
import type { RecoveredCluster } from './recovered-cluster.ts';

const callMs = 1000;
const ttlMs = 1000;

/**
 * The clients of the recovered clusters. They take locks in short sessions that have session keys, and keep trying to renew their
 * sessions from earlier clusters.
 */
export class KeyedClients {
  grants = 0;
  /** The number of times that an old key was refused for a session number that another client has now. */
  takeoversRefused = 0;
  private readonly cluster: RecoveredCluster;
  private readonly issued: IssuedNumbers;
  private readonly random: () => number;
  private calls = 0;

  constructor(cluster: RecoveredCluster, issued: IssuedNumbers, random: () => number) {
    this.cluster = cluster;
    this.issued = issued;
    this.random = random;
  }

  /** Opens a session and takes a lock in it. Most sessions are then closed, and the rest are left to expire. */
  takeLock(): void {
    const key = `key ${++this.calls}`;
    const open = sessionKeyCommands.openSession({ ttlMs, name: '', metadata: new Uint8Array(0), key, owner: '' });
    this.submit(open, (opened, machine) => {
      if (opened.kind !== 'session-opened') return;
      const presented = { session: opened.session, key, renewal: 0 };
      this.issued.opened(presented, machine);
      this.acquire(presented);
    });
  }

  /** Tries to renew all sessions of earlier clusters. */
  renewOldSessions(): void {
    const keys = [...this.issued.oldSessions];
    this.submit(sessionKeyCommands.keepAlive(keys), (reply, machine) => {
      if (reply.kind !== 'kept-alive') return;
      const gone = new Set(reply.gone);
      for (const [position, key] of keys.entries()) {
        if (!gone.has(position)) this.issued.renewedOld(key, machine);
        else if (machine.sessions.get(key.session) !== undefined) this.takeoversRefused += 1;
      }
    });
  }

  private acquire(key: PresentedKey): void {
    const { session } = key;
    const before = this.issued.newestToken;
    // Half of the requests use a private lock, because old sessions on rolled-back disks may hold the shared ones forever.
    const lock = this.random() < 0.5 ? `l${Math.floor(this.random() * 8)}` : key.key;
    const acquire = lockCommands.acquire({ session, lock, request: 1, wait: false });
    this.submit(sessionKeyCommands.withKey(key, acquire), (reply) => {
      if (reply.kind !== 'granted') return;
      this.grants += 1;
      this.issued.granted(reply.token, before);
      if (this.random() < 0.6) this.submit(sessionKeyCommands.withKey(key, lockCommands.closeSession(session)), () => undefined);
    });
  }

  /** Submits a command without retries. `use` gets the reply, and the state machine as it is right after the command. */
  private submit(command: Uint8Array, use: (reply: LockReply, machine: LockStateMachine) => void): void {
    const { running } = this.cluster;
    const member = running[Math.floor(this.random() * running.length)];
    member?.process.input(() =>
      member.replica.submit(command, member.process.host.monotonicMs() + callMs, (_error, bytes) => {
        if (bytes !== undefined) use(decodeLockReply(bytes), member.machine);
      }),
    );
  }
}
