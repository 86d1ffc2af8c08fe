import { cellText, heatTable } from './document.ts';
import type { Block, Column, ReportDocument, Row, Table } from './document.ts';
import { choicesText, questionText } from './terminal-answer.ts';

/** The answer is wrapped for the smallest usual screen, also in a log. */
const answerColumns = 80;

/**
 * Renders the main sections of a report as text that is `columnCount` columns wide, but at least 40. The answer comes last, and the
 * text ends with a line feed.
 */
export function terminalReport({ sections }: ReportDocument, columnCount: number): string {
  const width = Math.max(40, columnCount);
  const shown = sections.filter(({ brief }) => brief);
  const answer = shown.flatMap(({ blocks }) => blocks.filter(isAnswer));
  const parts = [
    ...shown.flatMap(({ heading, blocks }) =>
      sectionParts(
        heading,
        blocks.filter((block) => !isAnswer(block)),
        width,
      ),
    ),
    ...sectionParts('Answer', answer, Math.min(width, answerColumns)),
  ];
  return `${parts.join('\n\n')}\n`;
}

function isAnswer(block: Block): boolean {
  return block.kind === 'lesson' && block.isAnswer === true;
}

function sectionParts(heading: string, blocks: readonly Block[], width: number): readonly string[] {
  const parts = blocks.flatMap((block) => blockParts(block, width));
  return parts.length === 0 ? [] : [clipped(clean(heading.toUpperCase()), width), ...parts];
}

function blockParts(block: Block, width: number): readonly string[] {
  switch (block.kind) {
    case 'prose':
      return [wrapped(block.text, width, '')];
    case 'lesson':
      return [block.sentences.map((sentence) => wrapped(`* ${sentence}`, width, '  ')).join('\n')];
    case 'question':
      return [
        `${wrapped(block.question, width, '')}\n${lines(questionText(block, width), width)}`,
        ...(block.note === undefined ? [] : [wrapped(block.note, width, '')]),
      ];
    case 'heat-map':
      return [tableText(heatTable(block), width), wrapped(block.note, width, '')].filter(Boolean);
    case 'choices':
      return [
        `${wrapped(block.question, width, '')}\n${lines(choicesText(block), width)}`,
        block.items
          .flatMap(({ need, cause }) => (cause === undefined ? [] : wrapped(`▼ ${need}. ${cause}`, width, '  ')))
          .join('\n'),
      ].filter(Boolean);
    case 'statements':
      return [block.items.map(({ text, confidence }) => wrapped(`* ${text} ${confidence}`, width, '  ')).join('\n')];
    case 'table':
      return block.detail === true || block.pageOnly === true || block.rows.length === 0 ? [] : [tableText(block, width)];
    case 'commands':
      return block.brief === true ? [block.lines.map(clean).join('\n')] : [];
    case 'checks': {
      const doubts = block.items.filter(({ state }) => state === 'doubt');
      return doubts.length === 0
        ? ['No problems were found.']
        : [doubts.map(({ name, text }) => wrapped(`! ${name}: ${text}`, width, '  ')).join('\n')];
    }
    default:
      return [];
  }
}

/** Joins preformatted lines, and clips each to the width. */
function lines(texts: readonly string[], width: number): string {
  return texts.map((text) => clipped(clean(text).trimEnd(), width)).join('\n');
}

/** Renders a table. Columns that do not fit continue in another table below, which repeats the key columns. */
function tableText({ caption, columns: given, rows, keys = 1 }: Table, width: number): string {
  const columns = given.map((column) => ({ ...column, name: clean(column.name) }));
  const texts = rows.map((row) => columns.map((_, i) => rowCell(row, i)));
  const widths = columns.map(({ name }, i) => Math.max(length(name), ...texts.map((cells) => length(cells[i] ?? ''))));
  const shown = columns.map((_, i) => i).filter((i) => texts.some((cells) => (cells[i] ?? '') !== ''));
  const lines = chunks(shown, widths, width, keyColumns(columns, keys)).map((positions) =>
    [columns.map(({ name }) => name), ...texts]
      .map((cells) =>
        positions
          .map((i) => pad(cells[i] ?? '', widths[i] ?? 0, columns[i]?.align ?? 'left'))
          .join('  ')
          .trimEnd(),
      )
      .map((line) => clipped(line, width))
      .join('\n'),
  );
  return [clipped(clean(caption), width), ...lines].join('\n');
}

/** Returns the positions of the columns that identify a row. */
function keyColumns(columns: readonly Column[], keys: number): readonly number[] {
  const first = columns.findIndex(({ name, align }) => align === 'left' && name !== 'rank');
  return first < 0 ? [] : Array.from({ length: keys }, (_, i) => first + i);
}

function chunks(
  shown: readonly number[],
  widths: readonly number[],
  width: number,
  keys: readonly number[],
): readonly (readonly number[])[] {
  const groups: number[][] = [];
  const widthOf = (positions: readonly number[]): number => positions.reduce((sum, i) => sum + (widths[i] ?? 0) + 2, 0);
  let group: number[] = [];
  for (const i of shown) {
    if (group.some((one) => !keys.includes(one)) && widthOf([...group, i]) > width + 2) {
      groups.push(group);
      group = [...keys];
    }
    group.push(i);
  }
  return [...groups, group];
}

/** Returns a cell's text, in parentheses if the figure is unranked. */
function rowCell({ cells, unranked }: Row, i: number): string {
  const cell = cells[i];
  const text = cell === undefined ? '' : clean(cellText(cell));
  const isUnsure = unranked === true || (typeof cell === 'object' && cell.flag === 'unranked');
  return isUnsure && text !== '' ? `(${text})` : text;
}

function pad(text: string, width: number, align: Column['align']): string {
  const space = ' '.repeat(Math.max(0, width - length(text)));
  return align === 'right' ? space + text : text + space;
}

function wrapped(text: string, width: number, indent: string): string {
  const lines: string[] = [];
  let line = '';
  for (const word of clean(text).split(' ')) {
    const candidate = line === '' ? word : `${line} ${word}`;
    if (length(candidate) > width && line !== '') {
      lines.push(line);
      line = indent + word;
    } else line = candidate;
  }
  return [...lines, line].join('\n');
}

function clipped(line: string, width: number): string {
  const signs = Array.from(line);
  return signs.length <= width ? line : `${signs.slice(0, width - 1).join('')}…`;
}

function length(text: string): number {
  return Array.from(text).length;
}

/** Replaces control characters, so that an untrusted result cannot inject terminal escape sequences. */
function clean(text: string): string {
  return text.replaceAll(controls, ' ');
}

// oxlint-disable-next-line no-control-regex
const controls = /[\u0000-\u001F\u007F-\u009F]/g;
