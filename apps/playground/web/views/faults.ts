import { html, nothing } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { burst, cpuLimit, faultTable, lateMs, lossShare, slowSyncMs, throttledRate } from '../../src/scenario/scenario.ts';
import type { FaultName, Scenario } from '../../src/scenario/scenario.ts';
import type { Player } from '../player/player.ts';
import { timeText } from './format.ts';

const effects: Readonly<Record<FaultName, string>> = {
  kill: 'Its connections close at once. It stays down until you restart it.',
  restart: 'A running member is killed first.',
  freeze: 'It falls silent until you heal, as in a long garbage collection.',
  cut: 'No message passes until you heal.',
  'cut-one-way': 'Messages from the first to the second do not pass until you heal.',
  partition: 'These lose the others until you heal. The client reaches all.',
  'slow-disk': `Each sync takes over ${slowSyncMs} ms until you heal.`,
  'limit-cpu': `It runs for ${cpuLimit.runningMs} ms and is stopped for ${cpuLimit.stoppedMs} ms, in turn, until you heal.`,
  'delay-packets': `All that it sends to other members is ${lateMs} ms late until you heal.`,
  heal: 'Ends all cuts, partitions, freezes, slow disks, CPU limits, late or lost packets, and throttling.',
  add: 'A new member catches up and becomes a voter.',
  remove: 'It leaves the configuration and stops.',
  stop: 'A leader hands over first. It stays down until you restart it.',
  'lose-packets': `${lossShare * 100} % of the messages are sent again after 200 ms, and delay those behind them, until you heal.`,
  throttle: `Each link carries ${throttledRate} kB/s until you heal.`,
  burst: `The leader gets ${burst.writes} writes of ${burst.bytes / 1000} kB at once.`,
};

/** The fault that the form offers. The members are read from the form when it is submitted. */
let chosen: FaultName = 'kill';

/** The form that applies a fault to all lanes at the current time. */
export function faultForm(player: Player): TemplateResult {
  const { min, max } = faultTable[chosen];
  const ids = new Set(player.run.lanes.flatMap((lane) => lane?.membersAt(player.nowMs).map(({ id }) => `n${id}`) ?? []));
  const names = ['leader', 'follower', ...ids];
  const choose = (event: Event): void => {
    chosen = (event.target as HTMLSelectElement).value as FaultName;
    player.changed();
  };
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const given = new FormData(event.target as HTMLFormElement).getAll('target') as string[];
    player.addFault({ name: chosen, targets: given.filter((target) => target !== '') });
  };
  const select = (i: number): TemplateResult =>
    html`<select name="target" aria-label=${i === 0 ? 'Member' : 'Second member'}>
      ${min === 0 ? html`<option value="">all that are down</option>` : nothing}
      ${names.map((name, position) => html`<option ?selected=${min > 0 && position === i}>${name}</option>`)}
    </select>`;
  const checkbox = (name: string, i: number): TemplateResult =>
    html`<label><input type="checkbox" name="target" value=${name} ?checked=${i === 0} />${name}</label>`;
  return html`<form class="fault" aria-label="Fault" @submit=${apply}>
    <select aria-label="Kind of fault" @change=${choose}>
      ${Object.entries(faultTable).map(([name, { label }]) => html`<option value=${name} ?selected=${name === chosen}>${label}</option>`)}
    </select>
    ${keyed(chosen, max > 2 ? names.map(checkbox) : Array.from({ length: max }, (_, i) => select(i)))}
    <button class="primary">Apply now</button>
    <span class="hint">${effects[chosen]}</span>
  </form>`;
}

/** The faults of the run, each of which can be visited or deleted. */
export function faultList(player: Player, scenario: Scenario): TemplateResult {
  const { faults } = scenario;
  return html`<section class="card">
    <h2>Faults</h2>
    ${faults.length === 0 ? html`<p class="hint">None yet. A fault strikes all three clusters at the current time.</p>` : nothing}
    <ol class="faults">
      ${faults.map(({ atMs, name, targets }, i) => {
        const text = `${faultTable[name].label}${targets.length > 0 ? ':' : ''} ${targets.join(', ')}`;
        const remove = (): void => player.change({ ...scenario, faults: faults.toSpliced(i, 1) }, atMs);
        return html`<li class=${atMs > player.nowMs ? 'future' : ''}>
          <button @click=${() => player.seek(atMs)}><time>${timeText(atMs)}</time> ${text}</button>
          <button aria-label="Delete ${text}" title="Delete" @click=${remove}>×</button>
        </li>`;
      })}
    </ol>
  </section>`;
}

/** The faults that took effect in the run of a seed. */
export function seedFaultList(player: Player): TemplateResult {
  const { fromMs, lanes } = player.run;
  const notes = lanes[0]?.recording.notes.filter(({ atMs }) => atMs >= fromMs) ?? [];
  return html`<section class="card">
    <h2>Faults</h2>
    <ol class="faults">
      ${notes.map(
        ({ atMs, text }) =>
          html`<li class=${atMs > player.nowMs ? 'future' : ''}>
            <button @click=${() => player.seek(atMs)}><time>${timeText(atMs)}</time> ${text}</button>
          </li>`,
      )}
    </ol>
  </section>`;
}
