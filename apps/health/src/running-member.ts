import type { ServiceContext } from '@quorate/server/service';
import type { Access } from './access/access.ts';
import type { Member } from './agent/member.ts';

/** What each listener gets: the member, the parts of its process, and its settings. */
export interface RunningMember {
  readonly member: Member;
  readonly context: ServiceContext;
  readonly access: Access;
  /** The value of `--datacenter`. */
  readonly datacenter: string;
  /** The version of this package. */
  readonly version: string;
}

/** Returns the URLs that have one of these schemes. */
export function urlsWith(urls: readonly string[], ...schemes: readonly string[]): readonly string[] {
  return urls.filter((url) => schemes.includes(url.slice(0, url.indexOf(':'))));
}
