import { mkdirSync, writeFileSync } from 'node:fs';
import { firstStartFlags } from '@quorate/server/internal';
import { describe, expect, test } from 'vitest';
import { lockService } from '../../src/lock-service.ts';
import { testFolder } from '../fixtures/migration-source.ts';

const stock = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=DATA\nclientPort=2181\n';
const three = `${stock}server.1=127.0.0.1:2888:3888\nserver.2=127.0.0.2:2888:3888\nserver.3=127.0.0.3:2888:3888\n`;
const remote = three.replaceAll('127.0.0.', 'zoo');

interface Beside {
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  readonly argv?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** The flags of a member with this zoo.cfg. DATA stands for a folder, which holds `myid` with 2 unless `files` say otherwise. */
function resolve(cfg: string, { files = {}, argv = [], env = {} }: Beside = {}) {
  const file = testFolder();
  mkdirSync(file('data/log/version-2'), { recursive: true });
  // In a properties file, a backslash starts an escape.
  const escaped = file('data').replaceAll('\\', '\\\\');
  for (const [name, content] of Object.entries({ 'zoo.cfg': cfg, 'data/myid': '2\n', ...files }))
    writeFileSync(file(name), typeof content === 'string' ? content.replaceAll('DATA', escaped) : content);
  const { flags, problems, warnings } = firstStartFlags(lockService(), { argv: [file('zoo.cfg'), ...argv], env });
  const short = (text: string) =>
    text.replaceAll(file('data'), 'DATA').replaceAll('DATA\\', 'DATA/').replaceAll(file('zoo.cfg'), 'zoo.cfg');
  const refusal = short(problems.map(({ text }) => text).join('\n'));
  return { ...flags, dataDir: short(flags.dataDir), refusal, warnings: short(warnings.join('\n')) };
}

describe('zoo.cfg', () => {
  test('as shipped gives a standalone member, which listens beyond loopback only with --insecure', () => {
    const lone = resolve(stock, { files: { 'data/myid': 'a placeholder, as Debian ships one' } });
    expect(lone).toMatchObject({ refusal: '', name: 'default', dataDir: 'DATA', listenClientUrls: ['zk://127.0.0.1:2181'] });
    expect(lone.warnings).toMatch(/^clientPort in zoo\.cfg line 5 is served on 127\.0\.0\.1 only.*--insecure/u);
    expect(resolve(stock, { argv: ['--insecure'] })).toMatchObject({ refusal: '', listenClientUrls: ['zk://0.0.0.0:2181'] });
    expect(resolve(remote).refusal).toMatch(/tcp:\/\/zoo2:2888 can be reached from other machines/u);
  });

  test('names the members by their numbers, and this one by myid', () => {
    expect(resolve(`${remote}quorumListenOnAllIPs=true`, { argv: ['--insecure'] })).toMatchObject({
      refusal: '',
      name: 'n2',
      listenPeerUrls: ['tcp://0.0.0.0:2888'],
      initialAdvertisePeerUrls: ['tcp://zoo2:2888'],
      advertiseClientUrls: ['zk://zoo2:2181'],
      listenApiUrls: ['http://127.0.0.1:2281'],
      initialCluster: [1, 2, 3].map((n) => ({ name: `n${n}`, peerUrls: [`tcp://zoo${n}:2888`] })),
    });
  });

  test('has a dynamic file with ports for clients, IPv6 and an observer', () => {
    const servers =
      'server.1=[::1]:2888:3888:participant;2181\nserver.2=[::1]:2889:3889;[::1]:2182\nserver.3=[::1]:2890:3890:observer;2183';
    const dynamic = (myid: string) =>
      resolve('dataDir=DATA\ndynamicConfigFile=DATA/dynamic', {
        files: { 'data/dynamic': `${servers}\nversion=100000000`, 'data/myid': myid },
      });
    expect(dynamic('2')).toMatchObject({ refusal: '', listenClientUrls: ['zk://[::1]:2182'], listenApiUrls: [] });
    expect(dynamic('2').initialCluster.map(({ name }) => name)).toEqual(['n1', 'n2']);
    expect(dynamic('3')).toMatchObject({ refusal: '', name: 'n3', initialClusterState: 'existing' });
  });

  test('configures the ZooKeeper port, and is overridden by flags and variables', () => {
    const more =
      'minSessionTimeout=-1\nmaxClientCnxns=60\njute.maxbuffer=0x200000\n4lw.commands.whitelist=stat, hash, cons\nadmin.serverPort=9990';
    const { extra, ...flags } = resolve(stock + more, { argv: ['--data-dir=/elsewhere'], env: { QUORATE_TICK_TIME: '500' } });
    expect(flags).toMatchObject({ refusal: '', name: 'n2', dataDir: '/elsewhere', listenApiUrls: ['http://127.0.0.1:9990'] });
    expect(Object.fromEntries(extra)).toMatchObject({
      'tick-time': 500,
      'min-session-timeout': 0,
      'max-client-cnxns': 60,
      'jute-maxbuffer': 2_097_152,
      'four-letter-words': ['stat', 'cons'],
    });
    expect(resolve(`${stock}4lw.commands.whitelist=`).extra.get('four-letter-words')).toEqual([]);
  });

  test('that ClickHouse recommends is accepted, with sessions of up to an hour', () => {
    const cfg = `tickTime=2000\ninitLimit=300\nsyncLimit=10\nmaxClientCnxns=2000\nmaxSessionTimeout=60000000\ndataDir=DATA
      dataLogDir=DATA/log\nautopurge.snapRetainCount=10\nautopurge.purgeInterval=1\npreAllocSize=131072\nsnapCount=3000000
      leaderServes=yes\nstandaloneEnabled=false\ndynamicConfigFile=DATA/dynamic`;
    const files = {
      'data/dynamic': 'server.2=127.0.0.1:2888:3888;127.0.0.1:2181',
      environment: 'JAVA_OPTS="-Xms128M \\\n  -Djute.maxbuffer=8388608 \\\n  -XX:MaxGCPauseMillis=50"',
    };
    const { extra, refusal, warnings } = resolve(cfg, { files });
    expect([refusal, extra.get('max-session-timeout'), extra.get('jute-maxbuffer')]).toEqual(['', 3_600_000, 8_388_608]);
    expect(warnings).toMatch(/^maxSessionTimeout in zoo\.cfg line 5 is lowered from 60000000 to 3600000[^\n]*$/u);
    expect(resolve(cfg, { files, argv: ['--max-session-timeout=9000'] })).toMatchObject({ refusal: '', warnings: '' });
    expect(resolve(`${stock}maxClientCnxns=100000`).extra.get('max-client-cnxns')).toBe(65_536);
  });

  test('is completed by the system properties that zkServer.sh would add', () => {
    const digest = `root:${'A'.repeat(27)}=`;
    const script = `# -Dzookeeper.skipACL=yes\nexport SERVER_JVMFLAGS="-Xmx1g -Dzookeeper.DigestAuthenticationProvider.superDigest=${digest}"`;
    const env = { JVMFLAGS: '-Dzookeeper.sessionRequireClientSASLAuth=true -Dzookeeper.log.dir=/var/log' };
    const { extra, refusal } = resolve(stock, { files: { 'java.env': script }, env });
    expect([refusal, extra.get('super-digest'), extra.get('require-sasl')]).toEqual(['', digest, true]);
  });

  test.each([
    ['a BOM and CRLF', `\uFEFF${three.replaceAll('\n', '\r\n')}`],
    ['spaces and colons', three.replaceAll(/^(.*)=(.*)$/gmu, '  $1 : $2  ')],
    ['comments and a continued line', `${three.replace('2181', '21\\\n  81')}# one\n! two`],
    ['escaped colons', three.replaceAll(':', '\\:')],
  ])('is the same with %s', (_, cfg) => {
    expect(resolve(cfg, { files: { 'data/myid': '\uFEFF2\r\n' } })).toEqual(resolve(three));
  });

  test.each([
    ['dataDir=DATA # fast disk', /^dataDir in zoo\.cfg line 9 has a comment after its value[^\n]*(\n|$)/u],
    ['dataDir="DATA"', /^dataDir in zoo\.cfg line 9 has quotes/u],
    ['dataDir=', /^zoo\.cfg has no dataDir/u],
    ['tickTime=2s', /^tickTime in zoo\.cfg line 9 must be an integer, but is "2s"/u],
    ['server.3=zoo3', /^server\.3 in zoo\.cfg line 9 has the invalid value "zoo3"\. Use the form server\.N=HOST:PORT:PORT/u],
    ['server.2=0.0.0.0:2888:3888', /^server\.2 .* wildcard address, which other members cannot connect to/u],
    ['server.2=127.0.0.2:2888:3888;2182', /^clientPort .* is 2181, but server\.2 .* sets the client port to 2182/u],
    ['sslQuorom=true', /^sslQuorom in zoo\.cfg line 9 is not a known setting\. Did you mean sslQuorum/u],
    ['sslQuorum=ture', /^sslQuorum .* must be true or false, but is "ture"/u],
    ['sslQuorum=true', /--peer-client-cert-auth comes from sslQuorum/u],
    ['sslQuorum=true\nssl.quorum.keyStore.location=/keys.jks', /^ssl\.quorum\.keyStore\.location .* is not in PEM/u],
    ['secureClientPort=2281\nssl.clientAuth=want', /^ssl\.clientAuth .* must be "need" or "none"/u],
    ['secureClientPort=2281', /comes from ZooKeeper's default ssl\.clientAuth=need/u],
    ['quorum.auth.enableSasl=true', /^quorum\.auth\.enableSasl .* is not supported/u],
    ['enforce.auth.enabled=true\nenforce.auth.schemes=digest', /^enforce\.auth\.enabled .* only with/u],
    ['minSessionTimeout=60000000', /^minSessionTimeout .* must be in the range/u],
    ['db.autocreate=false', /^db\.autocreate .* --initial-cluster-state existing/u],
    ['quorum.auth.serverRequireSasl=true', /^quorum\.auth\.serverRequireSasl .* is not supported/u],
    ['quorum.auth.enableSASL=true', /is not a known setting/u],
    ['admin.forceHTTPS=true', /is not a known setting/u],
    ['admin.snapshot.enabled=false', /always serves backups/u],
    ['skipACL=yes', /^skipACL .* is not supported/u],
    ['group.1=1:2:3', /^group\.1 .* is not supported/u],
    ['weight.1=0', /^weight\.1 .* is not supported/u],
    ['admin.forceHttps=true', /^admin\.forceHttps .* is not supported/u],
    ['authProvider.1=com.example.Provider', /^authProvider\.1 .* is not supported/u],
    ['dynamicConfigFile=DATA/none', /^DATA\/none does not exist/u],
  ])('is refused by name with %s', (line, text) => {
    expect(resolve(three + line).refusal).toMatch(text);
  });

  test.each([
    'autopurge.purgeInterval=1',
    'skipACL=no',
    'forceSync=no',
    'jvm.pause.monitor=true',
    'jvm.pause.warn-threshold.ms=5000',
    'ssl.sslProvider=OPENSSL',
    'maxTimeToWaitForEpoch=2000',
    'zookeeper.request.timeout=1000',
    'db.autocreate=true',
    'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    'ssl.keyStore.password=secret # of no use',
    'dataLogDir=DATA/log',
  ])('is not changed by %s', (line) => {
    expect(resolve(three + line)).toEqual(resolve(three));
  });

  test('is refused with the cause if myid does not fit, or if the logs of ZooKeeper are in dataLogDir', () => {
    expect(resolve(three, { files: { 'data/myid': '4' } }).refusal).toMatch(
      /^this member is n4, but the listed servers are server\.1/u,
    );
    expect(resolve(three, { files: { 'data/myid': '"2"' } }).refusal).toMatch(/^DATA\/myid holds "\\"2\\""/u);
    expect(resolve(three, { files: { 'data/myid': Buffer.from('\uFEFF2', 'utf16le') } }).refusal).toMatch(
      /myid is not UTF-8 text/u,
    );
    const files = { 'data/log/version-2/log.1': 'ZKLG' };
    expect(resolve(`${three}dataLogDir=DATA/log`, { files }).refusal).toMatch(/^dataLogDir .* quorate-lock migrate/u);
    expect(resolve(`${three}dataLogDir=DATA/log`, { files, argv: ['--data-dir=/new'] }).refusal).toBe('');
  });
});

describe('a system property', () => {
  const sasl = '-Dzookeeper.sessionRequireClientSASLAuth';
  const withScript = (script: string, cfg = stock) =>
    resolve(cfg, { files: { 'java.env': script.replaceAll('SASL', sasl), 'more.env': `JVMFLAGS=${sasl}=true` } });

  test.each([
    'SERVER_JVMFLAGS=SASL="true"',
    `export JVMFLAGS="-Xmx1g SASL='true'" # it's on`,
    'JVMFLAGS="-Xmx1g \\\n  SASL=\\"true\\""',
    'JVMFLAGS="-Dmark=a #b\n  SASL=true"',
    'JVMFLAGS=SASL=true; export JVMFLAGS',
    'CLIENT_JVMFLAGS=SASL=false; JVMFLAGS+=" SASL=true"',
    'ON=true\nJVMFLAGS="$JVMFLAGS SASL=$ON -Dzookeeper.log.dir=$(pwd)"',
    `JVMFLAGS="SASL=\${ON:-true}"`,
    'JVMFLAGS=SASL=true\nSERVER_JVMFLAGS=SASL=false\nUNUSED=SASL=false',
    '. "$ZOOCFGDIR/more.env"',
    'source "$(dirname "$BASH_SOURCE")/more.env"',
    '[ -f absent ] && . absent\nif [ -f more.env ]; then . ./more.env; fi',
  ])('is found in %j', (script) => {
    const { refusal, extra } = withScript(script);
    expect([refusal, extra.get('require-sasl')]).toEqual(['', true]);
  });

  test.each([
    'JVMFLAGS=SASL=$ON',
    'JVMFLAGS="SASL=$(cat on)"',
    'if test -f a; then JVMFLAGS=SASL=true; else JVMFLAGS=SASL=false; fi',
    'ON=true\ntest -f a && ON=false\nJVMFLAGS=SASL=$ON',
  ])('is refused in %j, until zoo.cfg sets it', (script) => {
    expect(withScript(script).refusal).toMatch(/sessionRequireClientSASLAuth in .*java\.env depends on/u);
    expect(withScript(script, `${stock}sessionRequireClientSASLAuth=true`).refusal).toBe('');
  });

  test.each([
    ['. absent.env', /absent\.env does not exist/u],
    ['. java.env', /is sourced after 64 others/u],
    ['JVMFLAGS="$(cat flags)"', /JVMFLAGS takes options from a command/u],
    ['JVMFLAGS="SASL=true', /unmatched quote/u],
  ])('may hide behind %j, which stops the start', (script, cause) => {
    expect(withScript(script).refusal).toMatch(cause);
  });

  test.each([true, false])('is %s in JVMFLAGS, which wins over SERVER_JVMFLAGS', (isOn) => {
    const env = { JVMFLAGS: `${sasl}=${isOn}`, SERVER_JVMFLAGS: `${sasl}=${!isOn}` };
    expect(resolve(stock, { env }).extra.get('require-sasl')).toBe(isOn);
    const files = { 'java.env': `SERVER_JVMFLAGS=${env.SERVER_JVMFLAGS}` };
    expect(resolve(stock, { env: { JVMFLAGS: env.JVMFLAGS }, files }).extra.get('require-sasl')).toBe(isOn);
    expect(firstStartFlags(lockService(), { argv: [], env }).problems).toHaveLength(isOn ? 1 : 0);
  });

  test.each(['JVMFLAGS', 'KAFKA_OPTS', 'EXTRA_ARGS', 'JAVA_TOOL_OPTIONS'])('is found in the variable %s', (name) => {
    const env = { [name]: `${sasl}="true"` };
    expect(resolve(stock, { env }).extra.get('require-sasl')).toBe(true);
    expect(firstStartFlags(lockService(), { argv: [], env }).problems[0]?.text).toMatch(/Give --config-file or --require-sasl/u);
  });
});

test("zoo.cfg overrides an image's defaults, which fill in the rest", () => {
  const env = { QUORATE_DEFAULT_DATA_DIR: 'volume', QUORATE_DEFAULT_HOST: 'pod', QUORATE_DEFAULT_CLIENT_PORT: '9' };
  const overridden = { refusal: '', name: 'n2', dataDir: 'DATA', listenApiUrls: [] };
  expect(resolve(`${three}admin.enableServer=false`, { env })).toMatchObject(overridden);
  expect(resolve('clientPort=2181', { env })).toMatchObject({
    refusal: '',
    dataDir: 'volume',
    listenApiUrls: ['http://127.0.0.1:9'],
  });
});

test("the variables of ZooKeeper's images are logged as ignored", () => {
  expect(resolve(stock, { env: { ZOO_MY_ID: '1' } }).warnings).toContain('ignored: ZOO_MY_ID');
});

describe('without a zoo.cfg', () => {
  const start = (env: Record<string, string>) => firstStartFlags(lockService(), { argv: [], env });

  test.each([
    ['ZOO_ENABLE_AUTH', 'yes'],
    ['ZOO_SERVER_PASSWORDS_FILE', 'hunter2'],
    ['ZOO_TLS_QUORUM_ENABLE', 'true'],
    ['ZOO_CFG_EXTRA', 'tickTime=500 secureClientPort=2281'],
    ['ZOOKEEPER_SECURE_CLIENT_PORT', '2182'],
    ['ZOOKEEPER_AUTH_PROVIDER_1', 'hunter2'],
    ['ALLOW_ANONYMOUS_LOGIN', 'no'],
    ['KAFKA_OPTS', '-Djava.security.auth.login.config=hunter2'],
    ['KAFKA_OPTS', '-DrequireClientAuthScheme=sasl'],
    ['KAFKA_OPTS', '-Dquorum.auth.enableSasl=true'],
    ['JVMFLAGS', '-Dzookeeper.ssl.keyStore.password=hunter2'],
    ['JVMFLAGS', '-Dzookeeper.DigestAuthenticationProvider.superDigest=hunter2'],
  ])('%s=%s is refused without its value', (name, value) => {
    const { problems } = start({ [name]: value });
    expect(problems).toMatchObject([{ exit: 78, text: expect.stringContaining(name) }]);
    expect(problems[0]?.text).not.toContain('hunter2');
  });

  test('settings that ask for no protection pass', () => {
    const env = {
      ZOO_ENABLE_AUTH: 'no',
      ALLOW_ANONYMOUS_LOGIN: 'yes',
      ZOO_TLS_CLIENT_AUTH: 'none',
      ZOO_CLIENT_PASSWORD: 'a',
      ZOO_CFG_EXTRA: 'sslQuorum=false tickTime=500',
      ZOOKEEPER_SERVICE_PORT_TCP_CLIENT_TLS: '3181',
      JVMFLAGS: '-Dzookeeper.skipACL=yes -Dzookeeper.sasl.client=false',
    };
    expect(start(env).problems).toEqual([]);
  });

  test.each([{ ZOO_4LW_COMMANDS_WHITELIST: 'srvr, mntr' }, { KAFKA_OPTS: '-Dzookeeper.4lw.commands.whitelist=srvr,mntr' }])(
    '%j restricts the four-letter words',
    (env) => expect(start(env).flags.extra.get('four-letter-words')).toEqual(['srvr', 'mntr']),
  );
});
