import { whole } from '../../report/format.ts';
import { isClearlyBelow, meanOf } from '../../report/studies/advice-result.ts';
import type { Goal, Needs, Quorums, Setup } from '../../report/studies/advice-result.ts';
import { refuse } from '../../sites/site-flags.ts';
import { clientLatencies, ledFrom, predict, sitesTolerated } from './predict.ts';

/** Keeps the search below half a minute. */
const maxPlacements = 200_000;

/** A setup with the figures by which it is ranked. Lower is better in all. */
interface Scored extends Readonly<Record<(typeof goals)[number], number>> {
  readonly setup: Setup;
  /** The longest round trip between members, which sets the timeouts. */
  readonly widestMs: number;
}

const goals = ['mean', 'slowest', 'after loss', 'tolerance'] as const;

/** The setups that are worth simulating, and the number of those that survive what they must. */
export interface Shortlist {
  readonly searched: number;
  readonly setups: readonly { readonly goal: Goal; readonly setup: Setup }[];
}

/**
 * Ranks every placement with every size of quorums that a system offers. The best setup for a goal is listed only if it clearly beats
 * those before it in that goal. Throws a `Refusal` if there are too many placements.
 */
export function search(needs: Needs, offers: readonly (readonly Quorums[])[]): Shortlist {
  refuseTooMany(needs);
  const all = offers.flat();
  const distinct = all.filter((quorums, i) => all.findIndex((one) => isSame(one, quorums)) === i);
  const results = distinct.map((quorums) => searchPlacements(needs, quorums));
  const finalists: Scored[] = [];
  for (const method of needs.reads?.methods ?? [undefined]) {
    // A weaker way to read has to earn its risk with a clearly lower latency.
    const own = results.flatMap(({ best }) => best.filter(({ setup }) => setup.reads === method));
    if (own.some((one) => finalists.every((other) => isClearlyBelow(one.mean, other.mean)))) finalists.push(...own);
  }
  const chosen: { goal: Goal; scored: Scored }[] = [];
  for (const goal of goals) {
    const scored = bestOf(finalists, goal);
    const beats = (one: Scored, other: Scored): boolean =>
      goal === 'tolerance' ? one[goal] < other[goal] : isClearlyBelow(one[goal], other[goal]);
    if (scored !== undefined && chosen.every((other) => beats(scored, other.scored))) chosen.push({ goal, scored });
  }
  const include = (goal: Goal, fits: (scored: Scored) => boolean): void => {
    const scored = bestOf(finalists.filter(fits), 'mean');
    if (scored !== undefined && !chosen.some((other) => fits(other.scored))) chosen.push({ goal, scored });
  };
  for (const method of needs.reads?.methods ?? []) include(method, ({ setup }) => setup.reads === method);
  for (const offer of offers) include('system', ({ setup }) => offer.some((quorums) => isSame(quorums, setup)));
  const searched = results.reduce((sum, { count }) => sum + count, 0);
  return { searched, setups: chosen.map(({ goal, scored }) => ({ goal, setup: scored.setup })) };
}

/** True if two sizes of quorums are equal. */
export function isSame(one: Quorums, other: Quorums): boolean {
  return one.members === other.members && one.commit === other.commit && one.needed === other.needed && one.reads === other.reads;
}

/** The longest round trip between two members. */
export function widestMs({ roundTripsMs }: Needs, { placement }: Setup): number {
  return placement.reduce((ms, from) => Math.max(ms, ...placement.map((to) => roundTripsMs[from]?.[to] ?? 0)), 0);
}

function searchPlacements(needs: Needs, quorums: Quorums): { readonly count: number; readonly best: readonly Scored[] } {
  let best: readonly Scored[] = [];
  let count = 0;
  for (const placement of placements(needs.memberSites, quorums.members)) {
    // A cluster that can still commit but not elect has not survived, because the leader may be among the losses.
    const tolerated = sitesTolerated(placement, quorums, needs.survive.members);
    if (tolerated < needs.survive.sites) continue;
    count += 1;
    for (const site of new Set(placement)) {
      const led = ledFrom(site, placement);
      const clientMs = clientLatencies(needs, led, quorums);
      const [mean, slowest] = [rounded(meanOf(needs, clientMs)), Math.max(...clientMs)];
      const tolerance = -(10 * sitesTolerated(placement, quorums, 0) + quorums.members - quorums.needed);
      // Losses are costly to predict, so skip what cannot win. A loss never counts as an improvement, so the mean is its bound.
      const bounds = { mean, slowest, 'after loss': mean, tolerance };
      const mayWin = (one: Scored, i: number): boolean => {
        const goal = goals[i] ?? 'mean';
        return (bounds[goal] - one[goal] || mean - one.mean) <= 0;
      };
      if (best.length > 0 && !best.some(mayWin)) continue;
      const setup = predict(needs, led, quorums);
      const afterLoss = Math.max(mean, rounded(meanOf(needs, setup.worstLoss.clientMs)));
      const scored = { ...bounds, 'after loss': afterLoss, setup, widestMs: widestMs(needs, setup) };
      best = goals.map((goal, i) => bestOf([best[i] ?? scored, scored], goal) ?? scored);
    }
  }
  return { count, best };
}

/** Ties go to the lower mean, then to fewer members, and then to majorities. */
function bestOf(all: readonly Scored[], goal: (typeof goals)[number]): Scored | undefined {
  return all.toSorted(
    (a, b) =>
      a[goal] - b[goal] ||
      a.mean - b.mean ||
      a.setup.members - b.setup.members ||
      a.setup.needed - b.setup.needed ||
      a['after loss'] - b['after loss'] ||
      a.widestMs - b.widestMs,
  )[0];
}

/** Every way to put so many members into the sites, several into one included. */
function* placements(sites: readonly number[], members: number): Generator<readonly number[]> {
  if (members === 0) yield [];
  else for (const [i, site] of sites.entries()) for (const rest of placements(sites.slice(i), members - 1)) yield [site, ...rest];
}

function refuseTooMany({ memberSites, memberCounts }: Needs): void {
  const countOf = (members: number): number =>
    members === 0 ? 1 : (countOf(members - 1) * (memberSites.length + members - 1)) / members;
  const total = memberCounts.reduce((sum, members) => sum + countOf(members), 0);
  if (total <= maxPlacements) return;
  const advice = 'Name fewer sites in --member-sites, or fewer sizes in --members.';
  refuse(`E_FLAG_RANGE: there are ${whole(total)} placements, and the limit is ${whole(maxPlacements)}. ${advice}`);
}

/** Equal sums must tie, whatever the order of their terms. */
function rounded(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}
