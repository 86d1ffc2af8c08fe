import type { ClusterMember } from './member-flags.ts';
import type { MemberUrl } from '@quorate/member/internal';
import { configProblem } from '../cli/problem.ts';
import type { Problem } from '../cli/problem.ts';
import { peerSchemes } from '@quorate/member/internal';
import { readUrls } from './url-flags.ts';

const flag = '--initial-cluster';

/** Parses `n1=tcp://…,n2=tcp://…`. A member with several URLs appears once for each. Errors are added to `problems`. */
export function readInitialCluster(parts: readonly string[], problems: Problem[]): readonly ClusterMember[] {
  const members = new Map<string, string[]>();
  for (const part of parts) {
    const cut = part.indexOf('=');
    const name = part.slice(0, cut);
    if (cut < 1) {
      problems.push(configProblem('E_CLUSTER', `${flag} has the invalid entry ${JSON.stringify(part)}. Use the form NAME=URL.`));
      continue;
    }
    const urls = readUrls('initial-cluster', { texts: [part.slice(cut + 1)], schemes: peerSchemes }, problems);
    // A member without a valid URL is kept too, so that one mistake is not reported as two.
    const own = members.get(name) ?? [];
    members.set(name, own);
    for (const { href } of urls) if (!own.includes(href)) own.push(href);
  }
  const all = [...members.values()].flat();
  for (const url of new Set(all.filter((one, i) => all.indexOf(one) < i))) {
    problems.push(configProblem('E_CLUSTER', `${flag} has two members at ${url}. Give each its own URL.`));
  }
  return [...members].map(([name, peerUrls]) => ({ name, peerUrls }));
}

/** Checks that `--initial-cluster` lists this member, with the URLs that it advertises. */
export function checkSelf(
  cluster: readonly ClusterMember[],
  self: { readonly name: string; readonly advertise: readonly MemberUrl[]; readonly listen: readonly MemberUrl[] },
  problems: Problem[],
): void {
  const own = cluster.find(({ name }) => name === self.name);
  if (own === undefined) {
    const names = cluster.map(({ name }) => name).join(', ');
    const text = `${flag} has no member called ${self.name}; it lists ${names}. Add ${self.name}=URL, or correct --name.`;
    problems.push({ ...configProblem('E_CLUSTER', text), onlyFirstStart: true });
    return;
  }
  const advertised = self.advertise.map(({ href }) => href);
  const missing = own.peerUrls.find((url) => !advertised.includes(url));
  if (missing === undefined || advertised.length === 0) return;
  // Several URLs under one name may mean one member with several URLs, or two members that were given the same name.
  const isOne = own.peerUrls.length === 1;
  // Without --initial-advertise-peer-urls, the member advertises the URLs at which it listens.
  const used = isOne && self.advertise === self.listen ? '--listen-peer-urls' : '--initial-advertise-peer-urls';
  const got = `${flag} has ${self.name} at ${missing}, but ${used} is ${advertised.join(',')}`;
  const advice = isOne
    ? `Set ${used} to ${missing}, or correct ${flag}`
    : 'Give each member its own name, or advertise all URLs of this member';
  const text = `${got}. ${advice}.`;
  problems.push({ ...configProblem('E_CLUSTER', text), onlyFirstStart: true });
}
