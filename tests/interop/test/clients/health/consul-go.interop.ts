import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority } from '@quorate/processes';
import { describe, expect, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { type Callbacks, useChecks } from '../named-checks.ts';
import { start } from '../running.ts';
import { killMember, leaderPosition, useFolder, useHealthMembers } from './health-members.ts';

const version =
  /consul\/api\/v2 v.*/.exec(readFileSync(new URL('../../../clients/consul-go/go.mod', import.meta.url), 'utf8'))?.[0] ?? '';
const token = 'a-token-of-the-go-client';

const checks = {
  keys: 'puts, compares, lists and deletes keys',
  txn: 'commits a transaction, and rolls one back',
  blocking: 'waits in blocking queries until a change or the timeout',
  sessions: 'renews and destroys a session, and waits out its lock-delay',
  lock: 'loses no increment under a Lock',
  'lost-lock': 'loses a Lock when a check of its session fails',
  semaphore: 'admits two holders to a Semaphore',
  members: 'finds the members and their leader',
  services: 'registers services at two members, and follows their health at the third',
  probes: 'follows HTTP, TCP and TTL checks',
  'leader-death': 'keeps a Lock and a blocking query when the leader is killed',
  'member-death': 'takes over the Lock of a killed member, whose services fail',
};

describe.each(protocols)('%s', (protocol) => {
  describe('without secrets', () => {
    const cluster = useHealthMembers(protocol);
    const check = useChecks(() =>
      start(
        paths.consulGo,
        cluster().members.map(({ url }) => url),
      ),
    );
    const callbacks: Callbacks = {
      leader: () => leaderPosition(cluster()),
      kill: (position) => killMember(cluster(), Number(position)),
    };
    for (const [name, title] of Object.entries(checks))
      test(title, async ({ task }) => {
        noteVersion({ task }, version);
        await check(name, callbacks);
      });
  });

  describe('with a token and client certificates', () => {
    const folder = useFolder();
    let env: NodeJS.ProcessEnv;
    const cluster = useHealthMembers(protocol, () => {
      const issue = createAuthority(folder(), 'ca');
      const { certFile, keyFile, trustedCaFile } = issue('client');
      env = { CONSUL_HTTP_TOKEN: token, CONSUL_CACERT: trustedCaFile, CONSUL_CLIENT_CERT: certFile, CONSUL_CLIENT_KEY: keyFile };
      const tokenFile = join(folder(), 'tokens');
      writeFileSync(tokenFile, `${token}\n`, { mode: 0o600 });
      return { tls: issue('member'), flags: ['--token-file', tokenFile] };
    });
    const check = useChecks(() =>
      start(
        paths.consulGo,
        cluster().members.map(({ secure }) => secure?.url ?? expect.unreachable('a member has no https port')),
        { env },
      ),
    );

    test(checks.lock, () => check('lock'));
    test(checks.probes, () => check('probes'));
    test('gets 403 for a wrong token', () => check('refusals'));
  });
});
