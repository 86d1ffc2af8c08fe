import { html } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import type { MemberHistory, MemberState, Message } from '../../src/recording/recording.ts';
import { countUntil } from '../../src/recording/timeline.ts';
import { termsOfMessage } from '../../src/terms/terms.ts';
import { leads } from '../player/lane.ts';
import type { Lane } from '../player/lane.ts';
import type { Player } from '../player/player.ts';
import { durationText } from './format.ts';
import type { LaneFrame } from './lane.ts';

/** The part of the width that lies before the current time. */
const pastShare = 0.9;
const [left, top, bottom] = [24, 12, 26];
/** More lines than this fill the picture and slow down the frame, so heartbeats are left out, and then a share of the rest. */
const maxLines = 700;
/** By the colour of each purpose, in the order of drawing. */
const lineWidths = { '--other': 0.7, '--heartbeat': 0.7, '--replication': 1.4, '--election': 1.4 };

/** The space-time diagram: a line for each member, time from left to right, and messages between the lines. */
export function diagramView({ player, lane, position }: LaneFrame): TemplateResult {
  const pick = (event: MouseEvent): void => {
    const message = new Diagram(event.target as HTMLCanvasElement, player, lane).messageNear(event.offsetX, event.offsetY);
    player.select(message && { lane: position, message });
  };
  // Browsers report a pinch on a touchpad as a wheel with Ctrl. The plain wheel keeps scrolling the page.
  const onWheel = (event: WheelEvent): void => {
    if (!event.ctrlKey) return;
    event.preventDefault();
    player.zoom(event.deltaY > 0 ? 1.15 : 1 / 1.15);
  };
  return html`<div class="diagram">
    <canvas data-lane=${position} role="img" aria-label="Space-time diagram" @click=${pick} @wheel=${onWheel}></canvas>
    <span class="zoom">
      <button aria-label="Zoom out" @click=${() => player.zoom(2)}>−</button>
      <span>${durationText(player.spanMs)}</span>
      <button aria-label="Zoom in" @click=${() => player.zoom(0.5)}>+</button>
    </span>
  </div>`;
}

/** Draws the diagrams of all lanes. They are canvases, because they can hold hundreds of lines that all move in every frame. */
export function drawDiagrams(player: Player): void {
  for (const canvas of document.querySelectorAll('canvas')) {
    const lane = player.run.lanes[Number(canvas.dataset['lane'])];
    if (lane !== undefined) new Diagram(canvas, player, lane).draw();
  }
}

type Line = readonly [x1: number, y1: number, x2: number, y2: number];

class Diagram {
  private readonly canvas: HTMLCanvasElement;
  private readonly player: Player;
  private readonly lane: Lane;
  private readonly width: number;
  private readonly height: number;
  private readonly fromMs: number;
  private readonly members: readonly MemberHistory[];
  private readonly style = getComputedStyle(document.documentElement);

  constructor(canvas: HTMLCanvasElement, player: Player, lane: Lane) {
    this.canvas = canvas;
    this.player = player;
    this.lane = lane;
    this.width = canvas.clientWidth;
    this.height = canvas.clientHeight;
    this.fromMs = player.nowMs - pastShare * player.spanMs;
    const present = lane.membersAt(player.nowMs);
    this.members = lane.recording.members.filter(({ id }) => present.some((member) => member.id === id));
  }

  draw(): void {
    const { canvas, width, height, player } = this;
    const [pixelWidth, pixelHeight] = [Math.round(width * devicePixelRatio), Math.round(height * devicePixelRatio)];
    if (canvas.width !== pixelWidth || canvas.height !== pixelHeight)
      Object.assign(canvas, { width: pixelWidth, height: pixelHeight });
    const context = canvas.getContext('2d');
    if (context === null) return;
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    context.clearRect(0, 0, width, height);
    context.font = '11px system-ui, sans-serif';
    context.fillStyle = this.colour('--quiet');
    for (const { id } of this.members) context.fillText(`n${id}`, 0, this.y(id) + 4);
    context.save();
    context.beginPath();
    context.rect(left, 0, width, height);
    context.clip();
    this.drawFaults(context);
    this.drawMessages(context);
    for (const member of this.members) this.drawMember(context, member);
    const nowX = this.x(player.nowMs);
    this.stroke(context, '--text', 1, [[nowX, 0, nowX, height - bottom + 8]]);
    context.restore();
  }

  /** The drawn message that is nearest to a point, if any is near. */
  messageNear(x: number, y: number): Message | undefined {
    const distances = this.shown().messages.flatMap((message) =>
      this.linesOf(message).map((line) => ({ message, distance: distanceTo(line, x, y) })),
    );
    return distances.filter(({ distance }) => distance < 8).toSorted((a, b) => a.distance - b.distance)[0]?.message;
  }

  private shown(): { readonly messages: readonly Message[]; readonly omitted: string } {
    const { lane, player, members } = this;
    const all = lane.during(this.fromMs, player.nowMs).filter(({ to }) => members.some(({ id }) => id === to));
    if (all.length <= maxLines) return { messages: all, omitted: '' };
    const rest = all.filter((message) => ['election', 'replication'].includes(termsOfMessage(lane.terms, message)[1]));
    const every = Math.ceil(rest.length / maxLines);
    if (every <= 1) return { messages: rest, omitted: 'elections and replication only' };
    // The choice depends on the message alone, so that the lines do not flicker while they move.
    return { messages: rest.filter(({ dueMs }) => Math.floor(dueMs * 997) % every === 0), omitted: 'a sample; zoom in for all' };
  }

  private drawFaults(context: CanvasRenderingContext2D): void {
    const { lane, player, height, fromMs } = this;
    const faults = lane.recording.notes.filter(({ atMs }) => atMs >= fromMs && atMs <= player.nowMs);
    const lines = faults.map(({ atMs }): Line => [this.x(atMs), 0, this.x(atMs), height - bottom + 8]);
    context.setLineDash([3, 3]);
    this.stroke(context, '--bad', 1.5, lines);
    context.setLineDash([]);
  }

  private drawMessages(context: CanvasRenderingContext2D): void {
    const { messages, omitted } = this.shown();
    const byColour = new Map(Object.keys(lineWidths).map((colour): [string, Line[]] => [colour, []]));
    const crosses: Line[] = [];
    for (const message of messages) {
      const colour = `--${termsOfMessage(this.lane.terms, message)[1]}`;
      const lines = this.linesOf(message);
      byColour.get(colour)?.push(...lines);
      const [, , x = 0, y = 0] = lines[0] ?? [];
      if (this.lane.isStopped(message) && (message.atMs + message.dueMs) / 2 <= this.player.nowMs)
        crosses.push([x - 3, y - 3, x + 3, y + 3], [x - 3, y + 3, x + 3, y - 3]);
    }
    for (const [colour, widthPx] of Object.entries(lineWidths)) {
      context.setLineDash(colour === '--other' ? [2, 2] : []);
      this.stroke(context, colour, widthPx, byColour.get(colour) ?? []);
    }
    this.stroke(context, '--bad', 1.2, crosses);
    const { selection } = this.player;
    if (selection !== undefined && 'message' in selection && this.player.run.lanes[selection.lane] === this.lane)
      this.stroke(context, '--text', 3, this.linesOf(selection.message, Number.POSITIVE_INFINITY));
    context.fillText(omitted, left, this.height - 4);
  }

  /** A leader's line is thick and has the colour of its epoch. That of a member that is down or frozen is dotted. */
  private drawMember(context: CanvasRenderingContext2D, { id, states }: MemberHistory): void {
    const styleOf = (state: MemberState): string => (state.process === 'running' ? (leads(state) ? state.epoch : '') : 'silent');
    const visible = states.slice(Math.max(countUntil(states, this.fromMs) - 1, 0), countUntil(states, this.player.nowMs));
    const changes = visible.filter((state, i) => i === 0 || styleOf(state) !== styleOf(visible[i - 1] as MemberState));
    for (const [i, state] of changes.entries()) {
      const style = styleOf(state);
      const [fromX, toX] = [this.x(Math.max(state.atMs, this.fromMs)), this.x(changes[i + 1]?.atMs ?? this.player.nowMs)];
      const isLeading = style !== '' && style !== 'silent';
      context.setLineDash(style === 'silent' ? [1, 4] : []);
      this.stroke(context, isLeading ? this.lane.colourOf(style) : '--quiet', isLeading ? 5 : 1, [
        [fromX, this.y(id), toX, this.y(id)],
      ]);
    }
    context.setLineDash([]);
  }

  /** A message that is stopped has a line to the middle, and another from there if it is received later. */
  private linesOf(message: Message, untilMs = this.player.nowMs): readonly Line[] {
    const { atMs, from, to, receivedMs, dueMs } = message;
    const [fromY, toY] = [this.y(from), this.y(to)];
    const part = (startMs: number, startY: number, endMs: number, endY: number): Line[] => {
      const share = Math.min((untilMs - startMs) / Math.max(endMs - startMs, 1e-6), 1);
      return share < 0
        ? []
        : [[this.x(startMs), startY, this.x(startMs + share * (endMs - startMs)), startY + share * (endY - startY)]];
    };
    if (!this.lane.isStopped(message)) return part(atMs, fromY, receivedMs ?? dueMs, toY);
    const [halfMs, halfY] = [(dueMs - atMs) / 2, (fromY + toY) / 2];
    const first = part(atMs, fromY, atMs + halfMs, halfY);
    return receivedMs === null ? first : [...first, ...part(receivedMs - halfMs, halfY, receivedMs, toY)];
  }

  private stroke(context: CanvasRenderingContext2D, colour: string, widthPx: number, lines: readonly Line[]): void {
    context.strokeStyle = this.colour(colour);
    context.lineWidth = widthPx;
    context.beginPath();
    for (const [x1, y1, x2, y2] of lines) {
      context.moveTo(x1, y1);
      context.lineTo(x2, y2);
    }
    context.stroke();
  }

  private colour(variable: string): string {
    return this.style.getPropertyValue(variable);
  }

  private x(atMs: number): number {
    return left + ((atMs - this.fromMs) / this.player.spanMs) * (this.width - left);
  }

  private y(member: number): number {
    const row = this.members.findIndex(({ id }) => id === member);
    return top + (row * (this.height - top - bottom - 6)) / Math.max(this.members.length - 1, 1);
  }
}

function distanceTo([x1, y1, x2, y2]: Line, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const share = Math.min(Math.max(((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1), 0), 1);
  return Math.hypot(x1 + share * dx - x, y1 + share * dy - y);
}
