import type { ServiceContext } from '@quorate/server/service';
import type { Member } from './agent/member.ts';
import type { Agent } from './agent/start-agent.ts';
import type { Settings } from './settings.ts';

/** What each listener gets: the member, the parts of its process, and its settings. */
export interface RunningMember extends Settings {
  readonly member: Member;
  readonly agent: Agent;
  readonly context: ServiceContext;
  /** The version of this package. */
  readonly version: string;
}

/** Returns the URLs that have one of these schemes. */
export function urlsWith(urls: readonly string[], ...schemes: readonly string[]): readonly string[] {
  return urls.filter((url) => schemes.includes(url.slice(0, url.indexOf(':'))));
}
