import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { RpcError } from '../../grpc/rpc-status.ts';
import { etcdErrors } from '../etcd-errors.ts';
import { FairQueue, type Requester } from './fair-queue.ts';

/**
 * scrypt's cost parameter N (RFC 7914), which takes about as long as etcd's default bcrypt cost. Each stored hash records its own
 * N.
 */
const cost = 16_384;
const hashBytes = 32;

const ownRequester: Requester = { address: '', connection: {}, user: '', isGone: () => false };

/**
 * Hashes and verifies passwords one at a time, because the journal needs the other threads of Node's pool. Its methods reject
 * with an {@link RpcError}.
 */
export class Passwords {
  private readonly queue = new FairQueue({ maxJobs: 256, maxBytes: 33_554_432 });

  async hash(password: string, requester: Requester = ownRequester): Promise<string> {
    const salt = randomBytes(16).toString('base64');
    return ['scrypt', cost, salt, (await this.derive(password, salt, cost, requester)).toString('base64')].join('$');
  }

  /** Checks a password. It takes equally long if the user has no hash, so that timing does not reveal which user names exist. */
  async matches(password: string, stored: string, requester: Requester): Promise<boolean> {
    const [, storedCost = cost, salt = '', hash = ''] = stored.split('$');
    const expected = Buffer.from(hash, 'base64');
    const derived = await this.derive(password, salt, Number(storedCost), requester);
    return expected.length === hashBytes && timingSafeEqual(derived, expected);
  }

  private derive(password: string, salt: string, N: number, requester: Requester): Promise<Buffer> {
    const run = (): Promise<Buffer> =>
      new Promise((resolve, reject) => {
        scrypt(password, salt, hashBytes, { N }, (error, key) => (error ? reject(error) : resolve(key)));
      });
    return new Promise((resolve, reject) => {
      this.queue.add(
        requester,
        password.length + requester.user.length,
        () => run().then(resolve, reject),
        (reason) => reject(new RpcError(reason === 'full' ? etcdErrors.tooManyRequests : etcdErrors.canceled)),
      );
    });
  }
}
