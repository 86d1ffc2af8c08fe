import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { etcdErrors } from '../etcd/etcd-errors.ts';
import { RpcError } from '../grpc/rpc-status.ts';

/** scrypt's cost (RFC 7914), about that of etcd's bcrypt. Each hash names its own. */
const cost = 16_384;
const hashBytes = 32;
const mostWaiting = 256;

/** Hashes and checks passwords, one at a time: the journal needs the other threads of Node's pool. */
export class Passwords {
  private last: Promise<unknown> = Promise.resolve();
  private waiting = 0;

  async hash(password: string): Promise<string> {
    const salt = randomBytes(16).toString('base64');
    return ['scrypt', cost, salt, (await this.derive(password, salt, cost)).toString('base64')].join('$');
  }

  /** Takes as long for a user without a hash, so that the time does not tell which names exist. */
  async matches(password: string, stored: string): Promise<boolean> {
    const [, storedCost = cost, salt = '', hash = ''] = stored.split('$');
    const expected = Buffer.from(hash, 'base64');
    const derived = await this.derive(password, salt, Number(storedCost));
    return expected.length === hashBytes && timingSafeEqual(derived, expected);
  }

  private derive(password: string, salt: string, N: number): Promise<Buffer> {
    if (this.waiting >= mostWaiting) return Promise.reject(new RpcError(etcdErrors.tooManyRequests));
    const run = (): Promise<Buffer> =>
      new Promise((resolve, reject) => {
        this.waiting--;
        scrypt(password, salt, hashBytes, { N }, (error, key) => (error === null ? resolve(key) : reject(error)));
      });
    this.waiting++;
    const derived = this.last.then(run, run);
    this.last = derived;
    return derived;
  }
}
