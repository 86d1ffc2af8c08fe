import type { Chart } from './chart/chart.ts';
import type { Network } from './chart/draw-network.ts';

/** Content of a report, independent of its output format. All text is plain: each renderer escapes it. */
export interface ReportDocument {
  readonly title: string;
  readonly subtitle: string;
  readonly sections: readonly Section[];
}

/** A chapter of a report. */
export interface Section {
  /** An id that is unique in the report, made of letters and hyphens. */
  readonly id: string;
  readonly heading: string;
  readonly blocks: readonly Block[];
  /** True if the terminal report shows this section too. */
  readonly brief: boolean;
}

/** One part of a section, such as a paragraph or a table. */
export type Block = Prose | Lesson | Question | HeatMap | Choices | Statements | Table | Figures | Checks | Facts | Commands;

/** A paragraph. */
export interface Prose {
  readonly kind: 'prose';
  readonly text: string;
}

/** Conclusions of a comparison in plain sentences, the most important first. */
export interface Lesson {
  readonly kind: 'lesson';
  readonly sentences: readonly string[];
  /** True if the sentences say what to take. A terminal prints them last, because only its last lines stay in view. */
  readonly isAnswer?: boolean;
}

/** A question that is answered by bar charts. Every output format shows it. */
export interface Question {
  readonly kind: 'question';
  readonly question: string;
  readonly groups: readonly BarGroup[];
  /** A caveat on how to read the bars, shown directly below them. */
  readonly note?: string;
}

/** The bars that compare one quantity. */
export interface BarGroup {
  /** The name of the quantity. */
  readonly label: string;
  readonly source: FigureSource;
  /** Groups with the same unit share a scale, so that their bars can be compared. */
  readonly unit: string;
  readonly bars: readonly Bar[];
}

/** Where a figure comes from: `exact` is virtual time, which is the same on every machine; the others are real processes. */
export type FigureSource = 'exact' | 'this machine' | 'the hosts';

/** Says where the members of a result ran. */
export function placeOf(result: { readonly hosts?: unknown } | undefined): FigureSource {
  return result?.hosts === undefined ? 'this machine' : 'the hosts';
}

/** Returns the label that tells readers where a figure comes from. */
export function sourceLabel(source: FigureSource): string {
  return source === 'exact' ? 'virtual time' : source;
}

/** One bar, with its label and its formatted value. */
export interface Bar {
  readonly label: string;
  /** Selects the color. Undefined if the bar stands for all systems. */
  readonly slot: number | undefined;
  readonly value: number;
  readonly text: string;
  /** The 95 % interval of the median, or the range of fewer than six measurements. */
  readonly middle?: readonly [number, number];
  /** The same bounds as text, or a word that there was only one measurement. */
  readonly spread?: string;
}

/** Returns the figure of a bar with its bounds, for formats that draw no line. */
export function barFigure({ text, spread }: Bar): string {
  return spread === undefined ? text : `${text} (${spread})`;
}

/** A table whose cells are colored by how bad they are. */
export interface HeatMap {
  readonly kind: 'heat-map';
  readonly question: string;
  readonly columns: readonly string[];
  /** A cell is undefined if it was not run. Only HTML draws the network. */
  readonly rows: readonly {
    readonly label: string;
    readonly network?: Network | undefined;
    readonly cells: readonly (HeatCell | undefined)[];
  }[];
  readonly note: string;
  /** Explains the links to the playground, which only HTML has. */
  readonly linkNote: string;
}

/** One cell of a heat map. `level` goes from 0, which is harmless, to 4. */
export interface HeatCell {
  readonly text: string;
  readonly detail: string;
  /** Further figures by their names, which only some rows have. */
  readonly more?: Readonly<Record<string, string>>;
  readonly level: number;
  /** The run in the playground. */
  readonly url: string;
  /** Present if another system does better: the cause in a few words. */
  readonly behind?: string | undefined;
  /** The run, which HTML shows when the reader opens the cell. */
  readonly run?: Omit<Section, 'brief'> | undefined;
}

/** Converts a heat map into a table, with shades in place of colors. Further figures get lines of their own, to keep it narrow. */
export function heatTable({ question, columns: names, rows }: HeatMap): Table {
  const textOf = (cell: HeatCell | undefined): string =>
    cell === undefined
      ? 'not run'
      : `${cell.behind === undefined ? '' : '▼ '}${cell.text}, ${cell.detail} ${['·', '░', '▒', '▓', '█'][cell.level]}`;
  return {
    kind: 'table',
    caption: question,
    columns: [{ name: 'fault', align: 'left' }, ...names.map((name) => ({ name, align: 'right' as const }))],
    rows: rows.flatMap(({ label, cells }) => {
      const further = [...new Set(cells.flatMap((cell) => Object.keys(cell?.more ?? {})))];
      const lines = further.map((name) => ({ cells: [`… ${name}`, ...cells.map((cell) => cell?.more?.[name] ?? '')] }));
      return [{ cells: [label, ...cells.map(textOf)] }, ...lines];
    }),
  };
}

/** Use cases, each with the recommended protocols. */
export interface Choices {
  readonly kind: 'choices';
  readonly question: string;
  readonly items: readonly Choice[];
}

/** One use case and its recommendation. It has no names if there is no difference. */
export interface Choice {
  readonly need: string;
  readonly names: readonly { readonly name: string; readonly slot: number }[];
  /** Stands in place of the names if there are none. */
  readonly verdict?: string;
  readonly reason: string;
  readonly cause?: string;
}

/** Conclusions, the most important first. */
export interface Statements {
  readonly kind: 'statements';
  readonly items: readonly Statement[];
}

/** One conclusion. */
export interface Statement {
  readonly text: string;
  /** The evidence for the conclusion, such as a confidence interval. */
  readonly confidence: string;
}

/** A table. */
export interface Table {
  readonly kind: 'table';
  readonly caption: string;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  /** The number of columns that identify a row, counted from the first text column. Default: 1. */
  readonly keys?: number;
  /** True for a table of details, which HTML and Markdown collapse and the terminal report omits. */
  readonly detail?: boolean;
  /** True if the terminal report omits the table, because a nearby sentence summarizes it. */
  readonly pageOnly?: boolean;
}

/** A table column. Text is aligned left and numbers right. */
export interface Column {
  readonly name: string;
  readonly align: 'left' | 'right';
}

/** A table row. `unranked` marks its figures as unreliable. */
export interface Row {
  readonly cells: readonly Cell[];
  readonly unranked?: boolean;
}

/** A table cell: plain text, or text flagged as unexpected (`deviates`) or as not significant (`unranked`). */
export type Cell = string | { readonly text: string; readonly flag: 'deviates' | 'unranked' };

/** Charts shown side by side. Only HTML draws them, so a nearby table must hold the same figures. */
export interface Figures {
  readonly kind: 'figures';
  readonly charts: readonly Chart[];
  /** A hint on how to read the charts. */
  readonly note?: string;
}

/** A checklist. */
export interface Checks {
  readonly kind: 'checks';
  readonly items: readonly Check[];
}

/** One check of a result. `doubt` means that it found a reason to distrust the figures. */
export interface Check {
  readonly state: 'doubt' | 'fine' | 'unknown';
  readonly name: string;
  readonly text: string;
}

/** A list of name-value pairs. */
export interface Facts {
  readonly kind: 'facts';
  readonly items: readonly { readonly name: string; readonly value: string }[];
}

/** Shell commands. */
export interface Commands {
  readonly kind: 'commands';
  /** The language of lines that are not for a shell. */
  readonly language?: string;
  /** True if the terminal report shows them too. It neither wraps nor clips them, so that they can be pasted. */
  readonly brief?: boolean;
  readonly lines: readonly string[];
}

/** Returns the highest value among all groups with the same unit, which sets their common scale. */
export function axisMaximum(groups: readonly BarGroup[], { unit }: BarGroup): number {
  const alike = groups.filter((group) => group.unit === unit).flatMap(({ bars }) => bars);
  return Math.max(...alike.flatMap(({ value, middle }) => [value, ...(middle ?? [])]));
}

/** Returns the names that a choice recommends. */
export function choiceText({ names, verdict = 'no difference' }: Choice): string {
  return names.length === 0 ? verdict : names.map(({ name }) => name).join(' or ');
}

/** Returns the text of a table cell. */
export function cellText(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text;
}

/** A paragraph. */
export function prose(text: string): Prose {
  return { kind: 'prose', text };
}

/** Builds columns from their names. A leading `>` marks a right-aligned column of numbers. */
export function columns(...names: readonly string[]): readonly Column[] {
  return names.map((name) =>
    name.startsWith('>') ? { name: name.slice(1), align: 'right' as const } : { name, align: 'left' as const },
  );
}
