import { html } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import { settingNames, settings } from '../../src/scenario/scenario.ts';
import type { Scenario, SettingName } from '../../src/scenario/scenario.ts';
import type { Player } from '../player/player.ts';

/** The form with the settings. It is rendered only when the scenario changes, so that frames do not disturb typing. */
export function settingsView(player: Player, scenario: Scenario): TemplateResult {
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const data = new FormData(event.target as HTMLFormElement);
    player.change({ ...scenario, ...Object.fromEntries(settingNames.map((name) => [name, Number(data.get(name))])) });
    if (player.problem !== '') scrollTo({ top: 0 });
  };
  const field = (name: SettingName): TemplateResult => {
    const { label, unit, min, max } = settings[name];
    return html`<label>
      <span>${label}${unit === '' ? '' : ` (${unit})`}</span>
      <input type="number" required name=${name} min=${min} max=${max} .value=${live(String(scenario[name]))} />
    </label>`;
  };
  return html`<section class="card">
    <h2>Settings</h2>
    ${guard(
      [scenario],
      () =>
        html`<form class="settings" @submit=${apply}>${settingNames.map(field)}<button>Run with these settings</button></form>`,
    )}
  </section>`;
}
