import type { FlagDefinition } from '@quorate/server/service';
import { integer, list } from '../../cli/flag-tables.ts';
import { counted } from '../../report/format.ts';
import { readMethods } from '../../report/studies/advice-result.ts';
import type { Needs } from '../../report/studies/advice-result.ts';
import { readSites } from '../../sites/read-sites.ts';
import { clientsIn, refuse, sitesIn } from '../../sites/site-flags.ts';
import type { StudyRun } from '../virtual/study.ts';

const sizes = [3, 4, 5, 6, 7, 8, 9];
const usualReads = 'read-index,lease';
/** A larger table is a provider's catalogue, and says nothing about where the user's clients are. */
const maxOwnSites = 16;

/** The flags that say what the user needs. */
export const needFlags: readonly FlagDefinition[] = [
  {
    name: 'client-sites',
    kind: 'list',
    default: '',
    placeholder: 'SITE[=WEIGHT],…',
    help: 'where the clients are, and their shares; if not set everywhere alike, or with over 16 sites in --member-sites',
  },
  {
    name: 'member-sites',
    kind: 'list',
    default: '',
    placeholder: 'SITE,SITE',
    help: 'where members may run; everywhere if not set',
  },
  integer('read-share', { default: 0, min: 0, max: 100 }, 'percent of the operations that are reads'),
  list('reads', readMethods, 'acceptable ways to read; lease relies on clocks, and local may be stale', usualReads),
  integer('survive-sites', { default: 1, min: 0, max: 4 }, 'whole sites that may be lost at the same time'),
  integer('survive-members', { default: 0, min: 0, max: 4 }, 'members that may be lost in addition'),
  {
    ...list(
      'members',
      sizes.map(String),
      'cluster sizes to search, from 3 to 9; the two smallest odd ones that can survive if not set',
      '',
    ),
    placeholder: 'N,N',
  },
  integer(
    'stall',
    { default: 500, min: 0, max: 60_000 },
    'milliseconds for which the leader may stall without causing an election',
  ),
];

/** Reads the matrix and the flags. Throws a {@link Refusal}, also if no placement could survive what it must. */
export function readNeeds({ values, operands }: Pick<StudyRun, 'values' | 'operands'>): Needs {
  const [file] = operands;
  if (file === undefined || operands.length > 1)
    refuse('E_ARGUMENT: advise takes one file of round trips, as in: quorate-bench advise sites.csv');
  const listOf = (flag: string, otherwise: readonly string[] = []): readonly string[] => {
    const words = values.get(flag) as readonly string[];
    return words.length > 0 ? words : otherwise;
  };
  let members: readonly string[] = [];
  let clients = clientsIn([], []);
  const { names, roundTripsMs } = readSites(file, (all, usual) => {
    members = sitesIn(all, 'member-sites', listOf('member-sites', usual));
    clients = clientsIn(all, listOf('client-sites', all.length > maxOwnSites ? members : usual));
    return [...members, ...clients.sites];
  });
  const memberSites = members.map((name) => names.indexOf(name));
  const survive = { sites: Number(values.get('survive-sites')), members: Number(values.get('survive-members')) };
  const share = Number(values.get('read-share')) / 100;
  if (share === 0 && listOf('reads').join() !== usualReads) refuse('E_FLAG_MISSING: --reads needs reads. Give --read-share.');
  return {
    ...(share > 0 && { reads: { share, methods: readMethods.filter((method) => listOf('reads').includes(method)) } }),
    names,
    roundTripsMs,
    clients: clients.sites.map((name, i) => ({ site: names.indexOf(name), share: clients.shares[i] ?? 0 })),
    memberSites,
    memberCounts: memberCountsOf(listOf('members').map(Number), survive, memberSites.length),
    survive,
    stallMs: Number(values.get('stall')),
  };
}

function memberCountsOf(given: readonly number[], survive: Needs['survive'], sites: number): readonly number[] {
  const losses = survive.sites + survive.members;
  if (losses === 0 || losses > 4)
    refuse('E_FLAG_RANGE: --survive-sites and --survive-members must add up to between 1 and 4. Change one of them.');
  if (sites <= 2 * survive.sites) {
    const needs = `to survive the loss of ${counted(survive.sites, 'site')}, members must run in ${2 * survive.sites + 1}, but there are only ${sites}`;
    refuse(
      `E_FLAG_CONFLICT: ${needs}. Add sites, or give --survive-sites ${sites < 3 ? '0 --survive-members 1' : Math.floor((sites - 1) / 2)}.`,
    );
  }
  // The largest sites are the ones that may be lost, so an even spread needs the fewest members.
  const lostOf = (count: number): number => survive.sites * Math.floor(count / sites) + Math.min(survive.sites, count % sites);
  const possible = sizes.filter((count) => 2 * (lostOf(count) + survive.members) < count);
  if (possible.length === 0)
    refuse(
      `E_FLAG_CONFLICT: not even 9 members in ${counted(sites, 'site')} survive that. Add sites, or lower --survive-members.`,
    );
  const wrong = given.find((count) => !possible.includes(count));
  if (wrong !== undefined)
    refuse(`E_FLAG_CONFLICT: ${wrong} members cannot survive that in these sites. Give --members some of ${possible.join(',')}.`);
  const odd = possible.filter((count) => count % 2 === 1).slice(0, 2);
  return given.length > 0 ? given : odd;
}
