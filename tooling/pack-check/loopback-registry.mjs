import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';

/**
 * Starts an empty Verdaccio on loopback, without uplinks. npm, run with the returned `env`, knows no other registry and has none of
 * the user's settings, tokens or CI identity, so it cannot publish anywhere else.
 *
 * @param {string} directory
 */
export async function startRegistry(directory) {
  mkdirSync(directory, { recursive: true });
  const { runServer } = await import('verdaccio');
  const storage = join(directory, 'storage');
  const server = await runServer({
    self_path: join(directory, 'config.yaml'),
    storage,
    auth: { htpasswd: { file: join(directory, 'htpasswd'), algorithm: 'sha1' } },
    uplinks: {},
    packages: { '**': { access: '$all', publish: '$authenticated' } },
    max_body_size: '100mb',
    web: { enable: false },
    middlewares: { audit: { enabled: false } },
    log: { type: 'stdout', level: 'silent' },
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `//127.0.0.1:${server.address().port}/`;
  const url = `http:${address}`;
  const login = await fetch(`${url}-/user/org.couchdb.user:release`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'release', password: randomUUID() }),
  });
  const loginSetting = `${address}:_authToken=${(await login.json()).token}`;
  const settings = [`registry=${url}`, loginSetting, 'audit=false', 'update-notifier=false'];
  writeFileSync(join(directory, '.npmrc'), `${settings.join('\n')}\n`);
  const env = {
    PATH: process.env.PATH,
    HOME: directory,
    npm_config_userconfig: join(directory, '.npmrc'),
    npm_config_globalconfig: join(directory, 'no-settings'),
    ...Object.fromEntries(
      ['AUTHOR', 'COMMITTER'].flatMap((role) => [
        [`GIT_${role}_NAME`, 'release'],
        [`GIT_${role}_EMAIL`, 'release@localhost'],
      ]),
    ),
  };
  const close = () => {
    server.close();
    server.closeAllConnections();
  };
  return { url, env, storage, loginSetting, close };
}
