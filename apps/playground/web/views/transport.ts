import { html } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { speeds } from '../player/player.ts';
import type { Player } from '../player/player.ts';
import { timeText } from './format.ts';

/** The controls of the clock. */
export function transportView(player: Player): TemplateResult {
  const { nowMs, isPlaying, run } = player;
  const { fromMs, toMs, knownMs, scenario, lanes } = run;
  const share = (atMs: number): number => (100 * (atMs - fromMs)) / Math.max(toMs - fromMs, 1);
  const marks = (scenario?.faults ?? lanes[0]?.recording.notes ?? []).filter(({ atMs }) => atMs >= fromMs);
  const step = (label: string, text: string, run: () => void): TemplateResult =>
    html`<button aria-label=${label} title=${label} @click=${run}>${text}</button>`;
  return html`<div class="transport" role="group" aria-label="Time">
    <button class="play primary" @click=${() => player.toggle()}>${isPlaying ? 'Pause' : 'Play'}</button>
    <span class="stepper">
      ${step('Previous message', '‹', () => player.stepMessage(-1))} message
      ${step('Next message', '›', () => player.stepMessage(1))}
    </span>
    <span class="stepper">
      ${step('Previous commit', '‹', () => player.stepCommit(-1))} commit ${step('Next commit', '›', () => player.stepCommit(1))}
    </span>
    <select aria-label="Speed" @change=${(event: Event) => player.setSpeed(Number((event.target as HTMLSelectElement).value))}>
      ${speeds.map((speed) => html`<option value=${speed} .selected=${speed === player.speed}>${speed}×</option>`)}
    </select>
    <span class="scrubber">
      <input
        type="range"
        aria-label="Virtual time"
        aria-valuetext=${timeText(nowMs)}
        min=${Math.floor(fromMs)}
        max=${Math.ceil(toMs)}
        .value=${live(String(Math.round(nowMs)))}
        @input=${(event: Event) => player.seek((event.target as HTMLInputElement).valueAsNumber)}
      />
      <span class="marks">${marks.map(({ atMs }) => html`<i style="left: ${share(atMs)}%"></i>`)}</span>
    </span>
    <span class="clock" role="timer">${nowMs > knownMs || knownMs === 0 ? 'simulating…' : timeText(nowMs)}</span>
  </div>`;
}
