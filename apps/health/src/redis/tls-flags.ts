import type { FlagDefinition, MemberFlags } from '@quorate/server/service';
import { Certificates } from '@quorate/transport-tcp';
import type { RedisTls } from './dial-redis.ts';

const text = (name: string, placeholder: string, help: string): FlagDefinition => ({
  name,
  kind: 'text',
  default: '',
  placeholder,
  help,
});

const details = [
  text('redis-trusted-ca-file', 'FILE', "CA certificates for verifying Redis servers; Node's authorities if not set"),
  text('redis-cert-file', 'FILE', 'client certificate that this member presents to Redis servers; reloaded when it changes'),
  text('redis-key-file', 'FILE', 'private key of --redis-cert-file'),
  text('redis-server-name', 'NAME', "name for which each Redis server's certificate must be valid; the dialed host if not set"),
];

/** The flags for TLS towards the monitored servers. */
export const redisTlsFlags: readonly FlagDefinition[] = [
  {
    name: 'redis-tls',
    kind: 'switch',
    default: 'false',
    help: 'connect to all Redis servers with TLS; give all members the same',
  },
  ...details,
];

/** Reads the flags and loads their files. Returns undefined without TLS, or after calling `refuse`. */
export function readRedisTls(
  { extra, clientTls, peerTls }: Pick<MemberFlags, 'extra' | 'clientTls' | 'peerTls'>,
  refuse: (text: string) => unknown,
): ((warn: (text: string) => void) => RedisTls) | undefined {
  const values = details.map(({ name }) => String(extra.get(name) ?? '') || undefined);
  const [trustedCaFile, certFile, keyFile, serverName] = values;
  if (extra.get('redis-tls') !== true) {
    const given = details.find((_, i) => values[i] !== undefined);
    return void (given && refuse(`--${given.name} has no effect without --redis-tls. Add that flag.`));
  }
  if ((certFile === undefined) !== (keyFile === undefined))
    return void refuse('--redis-cert-file and --redis-key-file must be set together.');
  if (!/^[\w.-]{0,253}$/u.test(serverName ?? ''))
    return void refuse('--redis-server-name must be one host name, without a port.');
  const { cipherSuites, minVersion, maxVersion } = clientTls ?? peerTls ?? {};
  try {
    const certificates = new Certificates({ trustedCaFile, certFile, keyFile, cipherSuites, minVersion, maxVersion });
    return (warn) => {
      certificates.trouble = warn;
      return {
        serverName,
        context: () => certificates.current().context,
        listCertificates: () => certificates.current().validities,
      };
    };
  } catch (error) {
    return void refuse(`TLS for Redis: ${(error as Error).message.replace(/^E_\w+: /u, '')}`);
  }
}
