import { barFigure, cellText, choiceText, columns, heatTable, sourceLabel } from './document.ts';
import type { Block, Cell, Choices, Question, ReportDocument, Row, Section, Table } from './document.ts';

/** Renders a report as Markdown, without the charts. The text ends with a line feed. */
export function markdownReport({ title, subtitle, sections }: ReportDocument): string {
  const parts = [`# ${inline(title)}`, ...(subtitle === '' ? [] : [inline(subtitle)]), ...sections.flatMap(sectionParts)];
  return `${parts.join('\n\n')}\n`;
}

function sectionParts({ heading, blocks }: Section): readonly string[] {
  const parts = blocks.flatMap(blockParts);
  return parts.length === 0 ? [] : [`## ${inline(heading)}`, ...parts];
}

function blockParts(block: Block): readonly string[] {
  switch (block.kind) {
    case 'prose':
      return [inline(block.text)];
    case 'lesson':
      return [block.sentences.map((sentence) => `- ${inline(sentence)}`).join('\n')];
    case 'question':
      return [...tableParts(questionTable(block)), ...(block.note === undefined ? [] : [inline(block.note)])];
    case 'heat-map':
      return [...tableParts(heatTable(block)), ...(block.note === '' ? [] : [inline(block.note)])];
    case 'choices':
      return tableParts(choicesTable(block));
    case 'statements':
      return [block.items.map(({ text, confidence }) => `- **${inline(text)}** ${inline(confidence)}`).join('\n')];
    case 'table':
      return tableParts(block);
    case 'figures':
      return [];
    case 'commands': {
      const code = block.lines.join('\n');
      // Only a run of backticks that is as long as the fence can end it.
      const fence = '`'.repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
      return [`${fence}${block.language ?? 'sh'}\n${code}\n${fence}`];
    }
    case 'checks':
      return [block.items.map(({ state, name, text }) => `- ${marks[state]} **${inline(name)}**: ${inline(text)}`).join('\n')];
    default:
      return [block.items.map(({ name, value }) => `- ${inline(name)}: ${inline(value)}`).join('\n')];
  }
}

const marks = { doubt: '⚠', unknown: '?', fine: '✓' } as const;

/** Converts a bar chart into a table. */
function questionTable({ question, groups }: Question): Table {
  const rows = groups.flatMap(({ label, source, bars }) =>
    bars.map((bar, i) => ({ cells: [i === 0 ? `${label}, ${sourceLabel(source)}` : '', bar.label, barFigure(bar)] })),
  );
  return { kind: 'table', caption: question, columns: columns('what', 'protocol', '>figure'), rows };
}

function choicesTable({ question, items }: Choices): Table {
  const rows = items.map((item) => ({ cells: [item.need, choiceText(item), [item.reason, item.cause ?? []].flat().join(' ')] }));
  return { kind: 'table', caption: question, columns: columns('case', 'system', 'reason'), rows };
}

function tableParts({ caption, columns, rows, detail }: Table): readonly string[] {
  if (rows.length === 0) return [];
  const head = [
    line(columns.map(({ name }) => inline(name))),
    line(columns.map(({ align }) => (align === 'right' ? '--:' : '---'))),
  ];
  const table = [...head, ...rows.map(rowLine)].join('\n');
  if (detail === true) return [`<details><summary>${inline(caption)}</summary>`, table, '</details>'];
  return [`**${inline(caption)}**`, table];
}

/** Renders a table row. Unranked figures are put in parentheses, because Markdown cannot gray them out. */
function rowLine({ cells, unranked }: Row): string {
  return line(cells.map((cell) => (unranked === true && cellText(cell) !== '' ? `(${cellOf(cell)})` : cellOf(cell))));
}

function cellOf(cell: Cell): string {
  if (typeof cell === 'string') return inline(cell);
  return cell.flag === 'deviates' ? `**${inline(cell.text)}**` : `(${inline(cell.text)})`;
}

function line(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}

/** Escapes Markdown and HTML syntax in a text, and joins its lines. */
function inline(text: string): string {
  return text
    .replaceAll(/\s*[\r\n]+\s*/g, ' ')
    .replaceAll(/[\\`*_[\]|~]/g, String.raw`\$&`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
