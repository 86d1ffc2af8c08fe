import { html, nothing, svg } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import type { Message } from '../../src/recording/recording.ts';
import { latest } from '../../src/recording/timeline.ts';
import { regionOf } from '../../src/scenario/scenario.ts';
import { termsOfMessage } from '../../src/terms/terms.ts';
import type { Purpose } from '../../src/terms/terms.ts';
import { arrivalOf, leads } from '../player/lane.ts';
import type { MemberAt } from '../player/lane.ts';
import type { LaneFrame } from './lane.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

const ringRadius = 84;
const memberRadius = 19;
/** More shapes than this cannot be told apart, and would slow down the frame. */
const maxShapes = 150;

/** The members in a circle, with the cut links and the messages in flight. */
export function ringView(frame: LaneFrame): TemplateResult {
  const { player, lane, members } = frame;
  const points = new Map(
    members.map(({ id }, i) => {
      const angle = (2 * Math.PI * i) / members.length;
      return [id, { x: ringRadius * Math.sin(angle), y: -ringRadius * Math.cos(angle) }];
    }),
  );
  const path = (from: number, to: number, draw: (a: Point, b: Point) => TemplateResult): TemplateResult | typeof nothing => {
    const [a, b] = [points.get(from), points.get(to)];
    return a === undefined || b === undefined ? nothing : draw(a, b);
  };
  const blocked = latest(lane.recording.cuts, player.nowMs)?.blocked ?? [];
  const isCut = (from: number, to: number): boolean => blocked.some((pair) => pair[0] === from && pair[1] === to);
  const pairs = members.flatMap(({ id }, i) => members.slice(i + 1).map((other) => [id, other.id] as const));
  const inFlight = lane.inFlightAt(player.nowMs).slice(-maxShapes);
  return html`<svg class="ring" viewBox="-120 -122 240 244" role="group" aria-label="Members and messages in flight">
    ${pairs.map(([x, y]) => path(x, y, (a, b) => linkView(a, b, isCut(x, y), isCut(y, x))))}
    ${members.map((member) => path(member.id, member.id, (point) => memberView(frame, member, point)))}
    ${inFlight.map((message) => path(message.from, message.to, (a, b) => messageView(frame, message, a, b)))}
  </svg>`;
}

/** The shape of a message, around the origin. */
export function messageShape(purpose: Purpose): TemplateResult {
  if (purpose === 'election') return svg`<path d="M0-6.5 6.5 0 0 6.5-6.5 0Z"/>`;
  if (purpose === 'replication') return svg`<path d="M-4.5-4.5h9v9h-9Z"/>`;
  return svg`<circle r=${purpose === 'heartbeat' ? 3.5 : 2.5} />`;
}

/** A link that is cut in one direction has a bar at the end that receives nothing. */
function linkView(a: Point, b: Point, isCutForth: boolean, isCutBack: boolean): TemplateResult {
  const line = svg`<line class="link ${isCutForth || isCutBack ? 'cut' : ''}" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y} />`;
  if (isCutForth === isCutBack) return line;
  const [from, to] = isCutForth ? [a, b] : [b, a];
  const [left, right] = [along(from, to, 0.9, -6), along(from, to, 0.9, 6)];
  return svg`${line}<line class="bar" x1=${left.x} y1=${left.y} x2=${right.x} y2=${right.y} />`;
}

function memberView({ player, lane }: LaneFrame, member: MemberAt, { x, y }: Point): TemplateResult {
  const { id, process, epoch, hasSlowDisk } = member;
  const { selection, run } = player;
  const isSelected = selection !== undefined && 'member' in selection && selection.member === id;
  const toggle = (): void => player.select(isSelected ? undefined : { member: id });
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    toggle();
  };
  const regions = run.scenario?.regions ?? 1;
  const region = regions > 1 ? 'ABC'[regionOf(id, regions)] : undefined;
  const role = `${lane.roleOf(member)}${hasSlowDisk ? ', slow disk' : ''}`;
  const isInvolved = lane.recording.violation?.members.includes(id) === true;
  // The circle has room for one word or two.
  const label = process === 'frozen' ? process : process === 'running' && hasSlowDisk ? 'slow disk' : lane.roleOf(member);
  return svg`<g class="member ${process} ${leads(member) ? 'leader' : member.role} ${isInvolved ? 'involved' : ''}"
      transform="translate(${x} ${y})" style="--colour: var(${lane.colourOf(epoch)})" tabindex="0" role="button"
      aria-pressed=${isSelected} aria-label="n${id}, ${role}${region === undefined ? '' : `, region ${region}`}"
      @click=${toggle} @keydown=${onKey}>
    <circle class="halo" r=${memberRadius + 5} />
    <circle class="body" r=${memberRadius} />
    <text class="name" y=${region === undefined ? 4.5 : 1}>n${id}</text>
    <text class="region" y="12">${region}</text>
    <text class="role" y=${y < -1 ? -memberRadius - 8 : memberRadius + 15}>${label}</text>
  </g>`;
}

function messageView({ player, lane, position }: LaneFrame, message: Message, a: Point, b: Point): TemplateResult {
  const { atMs } = message;
  const progress = player.prefersStillness ? 0.3 : (player.nowMs - atMs) / Math.max(arrivalOf(message) - atMs, 1e-6);
  const isStopped = lane.isStopped(message);
  const { x, y } = along(a, b, isStopped ? Math.min(progress, 0.5) : progress, 4);
  const [name, purpose] = termsOfMessage(lane.terms, message);
  const { selection } = player;
  const isSelected = selection !== undefined && 'message' in selection && selection.message === message;
  return svg`<g class="message ${purpose} ${isSelected ? 'selected' : ''}" transform="translate(${x} ${y})"
      @pointerdown=${() => player.select({ lane: position, message })}>
    <title>${name}</title>
    <circle class="halo" r="10" />
    ${isStopped && (progress >= 0.5 || player.prefersStillness) ? svg`<path class="lost" d="M-4-4 4 4M4-4-4 4" />` : messageShape(purpose)}
  </g>`;
}

/** A point between the edges of two members, `aside` to the right of the line, so that the two directions do not overlap. */
function along(a: Point, b: Point, share: number, aside: number): Point {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const distance = memberRadius + 3 + share * (length - 2 * memberRadius - 6);
  return { x: a.x + dx * distance - dy * aside, y: a.y + dy * distance + dx * aside };
}
