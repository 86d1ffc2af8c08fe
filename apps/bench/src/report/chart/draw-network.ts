/** A partial partition. Members are named by letters, and A leads when it begins. */
export interface Network {
  readonly voters: number;
  /** True if what one member sends does not reach another. */
  readonly cut: (from: string, to: string) => boolean;
  /** A member that lacks the last writes. */
  readonly behind?: string | undefined;
}

interface Member {
  readonly name: string;
  readonly x: number;
  readonly y: number;
}

/** The names of the members, the leader first. */
export const memberLetters = 'ABCDEFG';

/** The cosine of the angle between neighbors, by the number of members. `Math.cos` differs between engines. */
const cosines: Readonly<Record<number, number>> = { 2: -1, 3: -0.5, 4: 0, 5: 0.309, 6: 0.5, 7: 0.6235 };
// A report defines these variables, and a picture in the manual uses the fallbacks.
const ink = 'var(--ink,#1b1d22)';
const paper = 'var(--card,#fff)';

/** Draws up to seven members on a circle. Cut links are dotted, and a link that works in one direction has an arrow. */
export function drawNetwork({ voters, cut, behind }: Network): string {
  const members = onCircle(voters);
  const links = members.flatMap((one, i) => members.slice(i + 1).map((other) => linkOf(one, other, cut)));
  const circles = members.map(({ name, x, y }) => {
    const [fill, color] = name === 'A' ? [ink, paper] : name === behind ? ['#f5c451', '#000'] : [paper, ink];
    const circle = `<circle cx="${x}" cy="${y}" r="9" style="fill:${fill};stroke:${ink}"/>`;
    return `${circle}<text x="${x}" y="${y + 4}" style="fill:${color}">${name}</text>`;
  });
  const label = `Remaining links: ${links.flatMap(({ text }) => text ?? []).join(', ') || 'none'}${behind ? `; ${behind} lags` : ''}`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" class="network" width="88" height="88" viewBox="-44 -44 88 88" role="img" aria-label="${label}" font-family="sans-serif" font-size="12" text-anchor="middle">`,
    `<rect x="-44" y="-44" width="88" height="88" rx="8" style="fill:${paper}"/>`,
    ...links.map(({ markup }) => markup),
    ...circles,
    '</svg>',
  ].join('\n');
}

function onCircle(count: number): readonly Member[] {
  const cosine = cosines[count] ?? 1;
  const sine = Math.sqrt(1 - cosine * cosine);
  let [x, y] = [0, -32];
  return Array.from(memberLetters.slice(0, count), (name) => {
    const member = { name, x: Math.round(x), y: Math.round(y) };
    [x, y] = [x * cosine - y * sine, x * sine + y * cosine];
    return member;
  });
}

function linkOf(one: Member, other: Member, cut: Network['cut']): { readonly markup: string; readonly text?: string } {
  const [from, to] = cut(one.name, other.name) ? [other, one] : [one, other];
  const line = (style: string): string => `<line x1="${from.x}" y1="${from.y}" x2="${to.x}" y2="${to.y}" style="${style}"/>`;
  if (cut(from.name, to.name)) return { markup: line('stroke:#e0604a;stroke-dasharray:1.5 3') };
  const solid = line(`stroke:${ink};stroke-width:1.6`);
  if (!cut(to.name, from.name)) return { markup: solid, text: `${from.name}–${to.name}` };
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.sqrt(dx * dx + dy * dy);
  const rotation = [dx, dy, -dy, dx].map((part) => (part / length).toFixed(2)).join(' ');
  const head = `<polygon points="-9,0 -19,4.5 -19,-4.5" transform="matrix(${rotation} ${to.x} ${to.y})" style="fill:${ink}"/>`;
  return { markup: solid + head, text: `${from.name}→${to.name}` };
}
