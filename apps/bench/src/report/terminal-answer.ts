import { axisMaximum, barFigure, choiceText, sourceLabel } from './document.ts';
import type { Bar, Choices, Question } from './document.ts';

/** Counts code points, which approximates the width in a terminal. */
const length = (text: string): number => Array.from(text).length;

const longestBar = 30;
const shortestBar = 6;
/** Partial block characters, which give bars a resolution of an eighth of a column. */
const eighths = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

/** Renders a question's bars as lines: the group's title on the left, then each bar with its label and value. */
export function questionText({ groups }: Question, width: number): readonly string[] {
  const titles = groups.map(({ label, source }) => `${label}, ${sourceLabel(source)}`);
  const bars = groups.flatMap((group) => group.bars);
  const [title, name, figure] = [titles, bars.map(({ label }) => label), bars.map(barFigure)].map((texts) =>
    Math.max(...texts.map(length)),
  ) as [number, number, number];
  const beside = width - title - name - figure - 8 >= shortestBar;
  const left = beside ? title + 4 : 4;
  const barWidth = Math.max(1, Math.min(longestBar, width - left - name - figure - 4));
  return groups.flatMap((group, i) => {
    const most = axisMaximum(groups, group);
    const own = group.bars.map((bar) => `${bar.label.padEnd(name)}  ${barText(bar, most, barWidth)} ${barFigure(bar)}`);
    const heading = titles[i] ?? '';
    return beside
      ? own.map((line, row) => `  ${(row === 0 ? heading : '').padEnd(left - 2)}${line}`)
      : [`  ${heading}`, ...own.map((line) => `    ${line}`)];
  });
}

function barText({ value }: Bar, most: number, width: number): string {
  const parts = most > 0 ? Math.round((value / most) * width * 8) : 0;
  return '█'.repeat(Math.floor(parts / 8)) + (eighths[parts % 8] ?? '');
}

/** Renders the use cases with their recommended protocols. */
export function choicesText({ items }: Choices): readonly string[] {
  const names = items.map(choiceText);
  const need = Math.max(...items.map((item) => length(item.need)));
  return items.map((item, i) => `  ${item.need.padEnd(need)}  ${names[i] ?? ''}`);
}
