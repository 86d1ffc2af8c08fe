import { isWildcard, parseMemberUrl, peerSchemes } from '@quorate/member/internal';
import type { MemberUrl } from '@quorate/member/internal';
import { configProblem } from '../cli/problem.ts';
import type { Problem } from '../cli/problem.ts';

/** The validated URLs of a member's listeners. */
export interface ListenerUrls {
  readonly listenClient: readonly MemberUrl[];
  readonly advertiseClient: readonly MemberUrl[];
  readonly listenApi: readonly MemberUrl[];
  readonly listenMetrics: readonly MemberUrl[];
  readonly listenPeer: readonly MemberUrl[];
  readonly advertisePeer: readonly MemberUrl[];
  readonly listenNative: readonly MemberUrl[];
}

/** Returns the comma-separated values of a URL flag, given the flag's name. */
export type UrlLists = (flag: string) => readonly string[];

/** Validates every URL flag, and checks that no two listeners share an address. Errors are added to `problems`. */
export function readListenerUrls(lists: UrlLists, clientSchemes: readonly string[], problems: Problem[]): ListenerUrls {
  const read = (flag: string, schemes: readonly string[]): readonly MemberUrl[] =>
    readUrls(flag, { texts: lists(flag), schemes }, problems);
  const hasOwnHttpPort = lists('listen-api-urls').length > 0 && !clientSchemes.includes('http');
  const httpAdvice = hasOwnHttpPort ? ' For the HTTP API, use --listen-api-urls.' : '';
  const listenClient = readUrls(
    'listen-client-urls',
    { texts: lists('listen-client-urls'), schemes: clientSchemes, httpAdvice },
    problems,
  );
  const listenApi = read('listen-api-urls', ['http', 'https']);
  const listenPeer = read('listen-peer-urls', peerSchemes);
  const listenNative = read('listen-native-urls', peerSchemes);
  const advertised = (flag: string, listen: readonly MemberUrl[], schemes: readonly string[]): readonly MemberUrl[] => {
    const urls = lists(flag).length === 0 ? listen : read(flag, schemes);
    const wildcard = urls.find(isWildcard);
    if (wildcard !== undefined) {
      const text = `--${flag} is ${wildcard.href}, which no other machine can dial. Set --${flag} to a name or address of this machine.`;
      problems.push(configProblem('E_URL', text));
    }
    return urls;
  };
  const listenerUrls: ListenerUrls = {
    listenClient,
    advertiseClient: advertised('advertise-client-urls', listenClient, clientSchemes),
    listenApi,
    listenMetrics: read('listen-metrics-urls', ['http', 'https']),
    listenPeer,
    advertisePeer: advertised('initial-advertise-peer-urls', listenPeer, peerSchemes),
    listenNative,
  };
  checkListening(listenerUrls, problems);
  return listenerUrls;
}

interface UrlList {
  readonly texts: readonly string[];
  readonly schemes: readonly string[];
  /** Follows the error about an HTTP URL. */
  readonly httpAdvice?: string;
}

/** Parses a list of URLs. Errors are added to `problems`. */
export function readUrls(flag: string, { texts, schemes, httpAdvice = '' }: UrlList, problems: Problem[]): readonly MemberUrl[] {
  const urls: MemberUrl[] = [];
  for (const text of texts) {
    const url = parseMemberUrl(text, schemes);
    const advice = /^https?:/u.test(text) ? httpAdvice : schemeAdvice(flag, text);
    if ('bad' in url) problems.push(configProblem('E_URL', `--${flag} ${JSON.stringify(text)} ${url.bad}.${advice}`));
    else urls.push(url);
  }
  return urls;
}

/** A peer URL with a scheme that neither Quorate nor etcd has is probably meant for a transport of the user's. */
function schemeAdvice(flag: string, text: string): string {
  const scheme = peerFlags.has(flag) ? /^(?!(?:tcp|https?|unixs?):)([a-z][a-z0-9+.-]*):\/\//u.exec(text)?.[1] : undefined;
  return scheme === undefined ? '' : ` For a transport of your own, pass --parts with a module that has scheme: '${scheme}'.`;
}

function checkListening(
  { listenClient, listenApi, listenMetrics, listenPeer, listenNative }: ListenerUrls,
  problems: Problem[],
): void {
  const seen = new Map<string, string>();
  const flags: readonly (readonly [string, readonly MemberUrl[]])[] = [
    ['--listen-client-urls', listenClient],
    ['--listen-api-urls', listenApi],
    ['--listen-peer-urls', listenPeer],
    ['--listen-native-urls', listenNative],
    ['--listen-metrics-urls', listenMetrics],
  ];
  for (const [flag, urls] of flags) {
    const own = new Set<string>();
    for (const { host, port } of urls) {
      const endpoint = `${host} port ${port}`;
      const other = own.has(endpoint)
        ? flag
        : equivalentHosts(host)
            .map((address) => seen.get(`${address} port ${port}`))
            .find(Boolean);
      if (other !== undefined)
        problems.push(configProblem('E_URL', `${flag} and ${other} both use ${endpoint}. Give each its own port.`));
      own.add(endpoint);
    }
    // The addresses are recorded only after the flag is checked, so that one flag may list both `localhost` and its address.
    for (const { host, port } of urls) for (const address of equivalentHosts(host)) seen.set(`${address} port ${port}`, flag);
  }
}

/** Returns the host, and the addresses that are certain to be equivalent to it. */
function equivalentHosts(host: string): readonly string[] {
  return host === 'localhost' ? [host, '127.0.0.1', '::1'] : [host];
}

/**
 * Normalises the peer URLs in a client's membership request; etcd's `http` and `https` become `tcp`. Returns undefined unless
 * there are 1 to 16 URLs and all are valid.
 */
export function peerUrlsOf(texts: readonly string[]): readonly string[] | undefined {
  const urls = texts.map((text) => parseMemberUrl(text.replace(/^https?:/u, 'tcp:'), peerSchemes));
  const hrefs = urls.flatMap((url) => ('bad' in url || isWildcard(url) || url.href.length > 512 ? [] : [url.href]));
  return hrefs.length === texts.length && hrefs.length > 0 && hrefs.length <= 16 ? hrefs : undefined;
}

/** The flags that hold peer URLs. */
export const peerFlags: ReadonlySet<string> = new Set(['listen-peer-urls', 'initial-advertise-peer-urls', 'initial-cluster']);

/**
 * Rewrites etcd's `http` and `https` peer URLs to `tcp`. Without a peer certificate `https` is left as it is and rejected later,
 * because it promises encryption.
 */
export function withEtcdSchemes(lists: UrlLists, hasTls: boolean): UrlLists {
  const scheme = hasTls ? /(^|=)https?:/u : /(^|=)http:/u;
  return (flag) => (peerFlags.has(flag) ? lists(flag).map((text) => text.replace(scheme, '$1tcp:')) : lists(flag));
}

/** Returns the normalised peer URLs that the flags advertise or list with `https`. */
export function httpsPeerUrlsIn(lists: UrlLists): readonly string[] {
  const advertised = lists('initial-advertise-peer-urls');
  const listed = lists('initial-cluster').map((part) => part.slice(part.indexOf('=') + 1));
  const texts = [...(advertised.length > 0 ? advertised : lists('listen-peer-urls')), ...listed];
  const urls = texts.map((text) => parseMemberUrl(text, ['https']));
  return [...new Set(urls.flatMap((url) => ('bad' in url ? [] : [url.href])))];
}
