import { html, nothing } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import { lessons } from '../../src/lessons/lessons.ts';
import type { Lesson } from '../../src/lessons/lessons.ts';
import { countUntil } from '../../src/recording/timeline.ts';
import { shortcuts } from '../player/keyboard.ts';
import type { Lane } from '../player/lane.ts';
import type { Player } from '../player/player.ts';
import { faultForm, faultList, seedFaultList } from './faults.ts';
import { figuresView } from './figures.ts';
import { timeText } from './format.ts';
import { laneView, legendView } from './lane.ts';
import { settingsView } from './settings.ts';
import { transportView } from './transport.ts';

/** The whole page. Every text goes through a template, which never reads it as markup. */
export function pageView(player: Player): TemplateResult {
  const { lesson, scenario, lanes, title, details, knownMs, isComplete } = player.run;
  return html`
    ${headerView(player)}
    <main aria-busy=${!isComplete} class=${player.nowMs > knownMs ? 'stale' : ''}>
      <p class="problem" role="alert">${player.problem}</p>
      ${scenario === undefined && title !== '' ? html`<h2 class="seed">${title}</h2>` : nothing}
      ${lanes.map((lane) => violationView(player, lane))}
      ${
        scenario === undefined && details !== ''
          ? html`<details class="card">
              <summary>Commands, faults and final state</summary>
              <pre tabindex="0">${details}</pre>
            </details>`
          : nothing
      }
      ${lesson === undefined ? nothing : lessonView(player, lesson)}
      <div class="controls card">${transportView(player)} ${scenario === undefined ? nothing : faultForm(player)}</div>
      <div class="lanes ${lanes.length === 1 ? 'single' : ''}">${lanes.map((lane, i) => laneView(player, lane, i))}</div>
      ${legendView()}
      <div class="panels">
        ${figuresView(player)}
        ${scenario === undefined ? seedFaultList(player) : [faultList(player, scenario), settingsView(player, scenario)]}
      </div>
    </main>
    <footer>${shortcuts.map(([keys, action]) => html`<span><kbd>${keys}</kbd> ${action}</span>`)}</footer>
  `;
}

function headerView(player: Player): TemplateResult {
  const { lesson, scenario } = player.run;
  const switchTheme = (): void => {
    const { dataset } = document.documentElement;
    dataset['theme'] = dataset['theme'] === 'dark' ? 'light' : 'dark';
    player.changed();
  };
  const copyLink = (): void => {
    if (player.isPlaying) player.toggle();
    player.updateAddress();
    // A page that is served over plain HTTP from another host has no clipboard.
    Promise.resolve()
      .then(() => navigator.clipboard.writeText(location.href))
      .catch(() => player.report('The browser does not allow copying. The address bar holds the link.'));
  };
  return html`<header>
    <h1>Quorate <span>playground</span></h1>
    <nav aria-label="Lessons">
      <a href="#" aria-current=${scenario !== undefined && lesson === undefined ? 'page' : nothing}>Free play</a>
      ${lessons.map(
        (one, i) =>
          html`<a href="#lesson=${one.name}" aria-current=${one === lesson ? 'page' : nothing}>${i + 1}. ${one.title}</a>`,
      )}
    </nav>
    <div class="tools">
      <button @click=${copyLink} ?hidden=${scenario === undefined}>Copy link</button>
      <button @click=${switchTheme} aria-label="Switch between dark and light" title="Dark or light">◐</button>
    </div>
  </header>`;
}

function lessonView(player: Player, { title, steps }: Lesson): TemplateResult {
  const current = Math.max(countUntil(steps, player.nowMs) - 1, 0);
  return html`<ol class="lesson" aria-label=${title}>
    ${steps.map(
      ({ atMs, text }, i) =>
        html`<li aria-current=${i === current ? 'step' : nothing}>
          <button @click=${() => player.playFrom(atMs)}><time>▶ from ${timeText(atMs)}</time> <span>${text}</span></button>
        </li>`,
    )}
  </ol>`;
}

function violationView(player: Player, lane: Lane | undefined): TemplateResult | typeof nothing {
  const violation = lane?.recording.violation;
  if (violation === undefined) return nothing;
  const { invariant, atMs, claim, text, members } = violation;
  return html`<section class="violation card">
    <h2>The invariant <code>${invariant}</code> is violated at ${timeText(atMs)}</h2>
    <p>${claim.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`))}</p>
    <pre tabindex="0">${text}</pre>
    <p class="involved">
      ${members.length === 0 ? 'The check names no single member.' : 'Members involved:'}
      ${members.map((member) => html`<button @click=${() => player.select({ member })}>n${member}</button>`)}
      <button @click=${() => player.seek(atMs)}>Go to the violation</button>
    </p>
  </section>`;
}
