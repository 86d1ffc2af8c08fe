import { isLoopback } from '@quorate/server/internal';
import type { MemberFlags } from '@quorate/server/service';
import { hostAndPort } from '../machine/catalog/records.ts';
import { urlsWith } from '../running-member.ts';

interface Line {
  readonly name: string;
  readonly args: readonly string[];
}

/** Flags decide the addresses and TLS. Returns an error if a line of a `sentinel.conf` asks for more protection than they give. */
export function unmetProtection(
  { name, args }: Line,
  lines: readonly Line[],
  {
    listenClientUrls,
    clientTls,
    extra,
  }: Pick<MemberFlags, 'listenClientUrls' | 'clientTls'> & Partial<Pick<MemberFlags, 'extra'>>,
  password: string | undefined,
): string | undefined {
  const value = args.join(' ').toLowerCase();
  const [plain, secure] = [urlsWith(listenClientUrls, 'redis'), urlsWith(listenClientUrls, 'rediss')];
  const exposed = [...plain, ...secure].flatMap((url) => hostAndPort(url) ?? []).filter((address) => !isLoopback(address));
  const bound = args.map((host) => host.replace(/^-/u, ''));
  const bindsAll = bound.some((host) => ['*', '0.0.0.0', '::*', '::'].includes(host));
  const hasTlsPort = name === 'tls-port' && value !== '0';
  // Redis demands client certificates at its TLS port unless the file says otherwise.
  const wantsCertificates =
    name === 'tls-auth-clients' ? value === 'yes' : hasTlsPort && !lines.some((line) => line.name === 'tls-auth-clients');
  const rules: readonly (readonly [isUnmet: boolean, advice: string])[] = [
    [
      name === 'bind' && !bindsAll && exposed.some(({ host }) => !bound.includes(host)),
      'Use its addresses in --listen-client-urls',
    ],
    [name === 'protected-mode' && value === 'yes' && password === undefined && exposed.length > 0, 'Add requirepass'],
    [name === 'port' && value === '0' && plain.length > 0, 'Take the redis URLs out of --listen-client-urls'],
    [hasTlsPort && secure.length === 0, 'Add a rediss URL to --listen-client-urls'],
    [wantsCertificates && clientTls?.trustedCaFile === undefined, 'Give --trusted-ca-file for client certificates'],
    [name === 'tls-replication' && value === 'yes' && extra?.get('redis-tls') !== true, 'Give --redis-tls'],
    [name === 'tls-protocols' && value === 'tlsv1.3' && clientTls?.minVersion !== 'TLSv1.3', 'Give --tls-min-version TLS1.3'],
    [name.startsWith('tls-cipher') && clientTls?.cipherSuites === undefined, 'Give --cipher-suites'],
  ];
  const advice = rules.find(([isUnmet]) => isUnmet)?.[1];
  return advice && `asks for protection that the flags do not give. ${advice}, or remove the line`;
}
