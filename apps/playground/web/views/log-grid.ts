import { html, nothing, svg } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import type { MemberAt } from '../player/lane.ts';
import type { LaneFrame } from './lane.ts';

const cellWidth = 25;
const rowHeight = 19;
const labelWidth = 24;
/** The columns after the highest commit index, if the logs have so many uncommitted entries. */
const maxOpenColumns = 6;

/** The ends of all logs, with a row for each member. */
export function logGrid(frame: LaneFrame): TemplateResult {
  const { player, members } = frame;
  const columns = player.run.lanes.length === 1 && innerWidth > 900 ? 48 : 15;
  const commit = Math.max(0, ...members.map((member) => member.commit));
  const last = Math.min(Math.max(0, ...members.map((member) => member.last)), commit + maxOpenColumns);
  const first = Math.max(1, last - columns + 2);
  const indexes = Array.from({ length: columns }, (_, i) => first + i);
  const labelled = indexes.filter((index) => index % (last < 1000 ? 1 : 2) === 0);
  const summary = members
    .map(({ id, last: end, commit: known }) => `n${id} has ${end} entries and has committed ${known}`)
    .join('; ');
  return html`<svg
    class="logs"
    viewBox="0 0 ${labelWidth + columns * cellWidth + 2} ${(members.length + 1) * rowHeight}"
    role="img"
    aria-label="Logs: ${summary}"
  >
    ${labelled.map((index) => svg`<text class="index" x=${labelWidth + (index - first + 0.5) * cellWidth} y="13">${index}</text>`)}
    ${members.map((member, row) => svg`<g transform="translate(0 ${(row + 1) * rowHeight})">${rowView(frame, member, indexes)}</g>`)}
  </svg>`;
}

function rowView({ player, lane }: LaneFrame, member: MemberAt, indexes: readonly number[]): TemplateResult {
  const { id, commit, snapshot, last, process } = member;
  const [first = 1] = indexes;
  const cell = (index: number, column: number): TemplateResult => {
    const x = labelWidth + column * cellWidth;
    const entry = lane.entryAt(id, index, player.nowMs);
    // A slot that an installed snapshot covers may still hold an old vote, which would look committed.
    if (entry === undefined || index <= snapshot)
      return svg`<rect class="gap ${index <= snapshot ? 'snapshot' : index < last ? 'hole' : ''}" x=${x + 1} y="1" width="23" height="17" />`;
    return svg`<g class="entry ${index <= commit ? 'committed' : ''}" style="--colour: var(${lane.colourOf(entry.epoch)})">
      <title>${index}: ${entry.kind}, ${lane.terms.epoch} ${entry.epoch}</title>
      <rect x=${x + 2} y="2" width="21" height="15" rx=${entry.kind === 'command' ? 2 : 7.5} />
      <text x=${x + cellWidth / 2} y="13" class=${entry.epoch.length > 3 ? 'long' : ''}>${entry.epoch}</text>
    </g>`;
  };
  const commitX = labelWidth + Math.min(Math.max(commit + 1 - first, 0), indexes.length) * cellWidth;
  const behind = svg`<text class="behind" x=${labelWidth + 6} y="13">← ends at ${last}</text>`;
  return svg`<g class="row ${process}">
    <text class="name" y="13">n${id}</text>
    ${indexes.map(cell)}
    ${last < first && first > 1 ? behind : nothing}
    <line class="commit" x1=${commitX} x2=${commitX} y1="0" y2=${rowHeight} />
  </g>`;
}
