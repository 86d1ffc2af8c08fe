import { html, nothing } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import type { Figures } from '../player/lane.ts';
import type { Player } from '../player/player.ts';
import { countText, durationText, timeText } from './format.ts';

const rows: readonly (readonly [name: keyof Figures, label: string, format: (value: number) => string])[] = [
  ['messages', 'Messages', countText],
  ['syncs', 'Log syncs', countText],
  ['commits', 'Commits', countText],
  ['longestWaitMs', 'Longest wait', durationText],
  ['failed', 'Failed requests', countText],
];

/** The totals of all lanes up to the current time, side by side. */
export function figuresView({ run, nowMs }: Player): TemplateResult {
  const figures = run.lanes.map((lane) => lane?.figuresAt(nowMs));
  const row = ([name, label, format]: (typeof rows)[number]): TemplateResult | typeof nothing => {
    const values = figures.flatMap((one) => one?.[name] ?? []);
    if (values.length === 0 || values.length < figures.length) return nothing;
    const most = Math.max(...values, 1);
    return html`<tr>
      <th scope="row">${label}</th>
      ${values.map((value) => html`<td>${format(value)}<i style="width: ${(100 * value) / most}%"></i></td>`)}
    </tr>`;
  };
  return html`<section class="card figures">
    <h2>Until ${timeText(nowMs)}</h2>
    <table>
      <tr>
        <td></td>
        ${run.lanes.map((lane) => html`<th scope="col">${lane?.terms.title}</th>`)}
      </tr>
      ${rows.map(row)}
      <tr class="hashes">
        <th scope="row">Trace hash</th>
        ${run.lanes.map((lane) => html`<td>${run.isComplete ? lane?.recording.traceHash : 'running…'}</td>`)}
      </tr>
    </table>
  </section>`;
}
