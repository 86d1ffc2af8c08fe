import { axisMaximum, choiceText, sourceLabel } from '../document.ts';
import type { Bar, BarGroup, Choices, Lesson, Question } from '../document.ts';
import { slotClass } from '../chart/svg.ts';
import { escaped } from './escape.ts';

/** Renders the conclusions at the top of the page. */
export function lessonMarkup({ sentences }: Lesson): string {
  return `<ul class="lesson">${sentences.map((sentence) => `<li>${escaped(sentence)}</li>`).join('')}</ul>`;
}

/**
 * Renders a question with its bars. It uses HTML text instead of SVG, so that labels keep the page's font size on every screen.
 */
export function questionMarkup({ question, groups, note }: Question): string {
  const below = note === undefined ? '' : `<p class="note">${escaped(note)}</p>`;
  const bars = groups.map((group) => groupMarkup(group, axisMaximum(groups, group)));
  return `<article class="question"><h2>${escaped(question)}</h2>${bars.join('')}${below}</article>`;
}

function groupMarkup({ label, source, bars }: BarGroup, most: number): string {
  const from = `<span class="from ${source === 'exact' ? 'exact' : 'here'}">${sourceLabel(source)}</span>`;
  return `<h3>${escaped(label)} ${from}</h3><ul class="bars">${bars.map((bar) => barMarkup(bar, most)).join('')}</ul>`;
}

function barMarkup({ label, slot, value, text, middle, spread: bounds }: Bar, most: number): string {
  const share = (one: number): string => (most > 0 && Number.isFinite(one) ? Math.max(0, one / most) : 0).toFixed(4);
  const [low, high] = middle ?? [value, value];
  const positions = `--value:${share(value)};--low:${share(low)};--high:${share(high)};--end:${share(Math.max(value, high))}`;
  const spread = middle === undefined ? '' : '<i class="spread"></i>';
  const style = slot === undefined ? 'all' : slotClass(slot);
  return `<li class="${style}" style="${positions}"><span>${escaped(label)}</span><span class="track"><i class="bar"></i>${spread}<b>${escaped(text)}</b></span>${bounds === undefined ? '' : `<small>${escaped(bounds)}</small>`}</li>`;
}

/** Renders the use cases with their recommended protocols. */
export function choicesMarkup({ question, items }: Choices): string {
  const rows = items.map((item) => {
    const { need, names, reason, cause = '' } = item;
    const chosen = names.map(({ name, slot }) => `<b class="${slotClass(slot)}">${escaped(name)}</b>`).join(' or ');
    return `<li><span class="need">${escaped(need)}</span><span class="fits">${chosen === '' ? escaped(choiceText(item)) : chosen}</span><span class="reason">${escaped(`${reason} ${cause}`.trim())}</span></li>`;
  });
  return `<article class="question choices"><h2>${escaped(question)}</h2><ul>${rows.join('')}</ul></article>`;
}
