import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectZooKeeper, type ZooKeeperLink } from '@quorate/lock';
import { freePorts } from '@quorate/processes';
import { assert, expect, vi } from 'vitest';
import { startService } from '../fixtures/service-process.ts';
import { basic, passwords, type CallerName } from './table.ts';

/** A member of the lock service, with the users from `table.ts` and the znode `/alice`, which only Alice may use. */
export class LockService {
  url = '';
  nativeUrl = '';
  zooKeeperPort = 0;
  log: () => string = () => '';

  /** `moreUrls` holds the text to append to the ZooKeeper listener's URL, and the text to append to the HTTP API's URL. */
  async start(cwd: string, flags: string, moreUrls = ['', '']): Promise<this> {
    const [api, peer, native, zooKeeper = 0] = await freePorts(4);
    [this.url, this.nativeUrl, this.zooKeeperPort] = [`http://127.0.0.1:${api}`, `tcp://127.0.0.1:${native}`, zooKeeper];
    writeFileSync(join(cwd, 'users.json'), JSON.stringify({ alice: passwords.alice, bob: passwords.bob }));
    const digest = createHash('sha1').update(`root:${passwords.root}`).digest('base64');
    const all = `--listen-api-urls ${this.url}${moreUrls[1]} --listen-peer-urls tcp://127.0.0.1:${peer} --listen-native-urls ${this.nativeUrl}
      --listen-client-urls zk://127.0.0.1:${zooKeeper}${moreUrls[0]} --storage memory --sasl-users-file users.json --super-digest root:${digest}
      --reconfig-enabled --four-letter-words * ${flags}`;
    this.log = (await startService(cwd, 'lock', all)).log;
    await vi.waitFor(async () => assert.equal((await fetch(`${this.url}/readyz`)).status, 200), { timeout: 20_000 });
    await this.createForAlice('/alice');
    return this;
  }

  async createForAlice(path: string): Promise<void> {
    const link = await this.zooKeeper('root');
    assert.equal((await link.call({ op: 'create', path, acl: [{ permissions: 31, scheme: 'sasl', id: 'alice' }] })).error, 0);
    await link.close();
  }

  async openSession(caller: CallerName): Promise<number> {
    const headers = { 'content-type': 'application/json', ...basic(caller) };
    const response = await fetch(`${this.url}/v1/sessions`, { method: 'POST', headers, body: '{"ttlMs":60000}' });
    assert.equal(response.status, 201);
    return ((await response.json()) as { session: number }).session;
  }

  async zooKeeper(caller: CallerName): Promise<ZooKeeperLink> {
    const link = await connectZooKeeper({ port: this.zooKeeperPort });
    if (caller === 'root') await link.call({ op: 'auth', scheme: 'digest', credentials: Buffer.from(`root:${passwords.root}`) });
    // Alice's password is hashed as Java does it, and Bob's as kazoo does.
    else if (caller !== 'anonymous') await passSasl(link, caller, caller === 'alice' ? 'latin1' : 'utf8');
    return link;
  }
}

/** The client's side of DIGEST-MD5 (RFC 2831). */
export async function passSasl(link: ZooKeeperLink, user: CallerName, encoding: 'latin1' | 'utf8'): Promise<void> {
  const challenge = Buffer.from((await link.call({ op: 'sasl', token: new Uint8Array(0) })).data ?? []).toString();
  const nonce = /nonce="([^"]*)"/u.exec(challenge)?.[1] ?? '';
  const md5 = (): ReturnType<typeof createHash> => createHash('md5');
  const secret = md5().update(`${user}:zk-sasl-md5:${passwords[user]}`, encoding).digest();
  const first = md5().update(secret).update(`:${nonce}:c`).digest('hex');
  const second = md5().update('AUTHENTICATE:zookeeper/host').digest('hex');
  const response = md5().update(`${first}:${nonce}:00000001:c:auth:${second}`).digest('hex');
  const fields = `nonce="${nonce}",nc=00000001,cnonce="c",digest-uri="zookeeper/host",response=${response},qop=auth`;
  const token = Buffer.from(`charset=utf-8,username="${user}",realm="zk-sasl-md5",${fields}`);
  expect((await link.call({ op: 'sasl', token })).error).toBe(0);
}
