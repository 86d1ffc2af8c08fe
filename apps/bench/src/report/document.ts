import type { Chart } from './chart/chart.ts';

/** Content of a report, independent of its output format. All text is plain: each renderer escapes it. */
export interface ReportDocument {
  readonly title: string;
  readonly subtitle: string;
  readonly sections: readonly Section[];
}

/** A chapter of a report. */
export interface Section {
  /** Unique in a report; letters and hyphens. */
  readonly id: string;
  readonly heading: string;
  readonly blocks: readonly Block[];
  /** True: it belongs to the few lines that a terminal shows at the end of a run. */
  readonly brief: boolean;
}

/** One part of a section, such as a paragraph or a table. */
export type Block = Prose | Lesson | Question | Choices | Statements | Table | Figures | Checks | Facts | Commands;

/** A paragraph. */
export interface Prose {
  readonly kind: 'prose';
  readonly text: string;
}

/** Conclusions of a comparison in plain sentences, the most important first. */
export interface Lesson {
  readonly kind: 'lesson';
  readonly sentences: readonly string[];
}

/** A question, and its answer as bars. Every format draws them. */
export interface Question {
  readonly kind: 'question';
  readonly question: string;
  readonly groups: readonly BarGroup[];
}

/** Bars of one figure. */
export interface BarGroup {
  /** Which figure. */
  readonly label: string;
  readonly source: FigureSource;
  /** Groups of one unit have one scale, so that they can be compared. */
  readonly unit: string;
  readonly bars: readonly Bar[];
}

/** `exact`: in virtual time, equal on every machine. `this machine`: measured here, with real processes. */
export type FigureSource = 'exact' | 'this machine';

/** One bar, with its name and its figure beside it. */
export interface Bar {
  readonly label: string;
  /** Decides the colour. Undefined: all systems together. */
  readonly slot: number | undefined;
  readonly value: number;
  readonly text: string;
  /** Half of the measurements lie between these two. */
  readonly middle?: readonly [number, number];
}

/** Cases, and what fits each of them. */
export interface Choices {
  readonly kind: 'choices';
  readonly question: string;
  readonly items: readonly Choice[];
}

/** One case. */
export interface Choice {
  readonly need: string;
  readonly names: readonly { readonly name: string; readonly slot: number }[];
  readonly reason: string;
}

/** Conclusions, the most important first. */
export interface Statements {
  readonly kind: 'statements';
  readonly items: readonly Statement[];
}

/** One conclusion. */
export interface Statement {
  readonly text: string;
  /** How sure that is, and by what. */
  readonly confidence: string;
}

/** Rows and columns. */
export interface Table {
  readonly kind: 'table';
  readonly caption: string;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  /** How many columns, from the first text on, say which row it is. Default 1. */
  readonly keys?: number;
  /** True: for readers who want to know; a page folds it away, a terminal leaves it out. */
  readonly detail?: boolean;
  /** True: a terminal leaves it out, because a sentence near it says what matters there. */
  readonly pageOnly?: boolean;
}

/** Text stands left, figures right. */
export interface Column {
  readonly name: string;
  readonly align: 'left' | 'right';
}

/** One row. `unranked`: its figures mislead, and look so. */
export interface Row {
  readonly cells: readonly Cell[];
  readonly unranked?: boolean;
}

/** Plain; or one that is not where theory has it; or one that says nothing, such as a ratio that may as well be 1. */
export type Cell = string | { readonly text: string; readonly flag: 'deviates' | 'unranked' };

/** Charts beside each other. Tables near them hold the same figures: text formats leave charts out. */
export interface Figures {
  readonly kind: 'figures';
  readonly charts: readonly Chart[];
  /** How to read them. */
  readonly note?: string;
}

/** Things that were looked at. */
export interface Checks {
  readonly kind: 'checks';
  readonly items: readonly Check[];
}

/** One reason to doubt, or one that was looked for and not found. */
export interface Check {
  readonly state: 'doubt' | 'fine' | 'unknown';
  readonly name: string;
  readonly text: string;
}

/** Names and values. */
export interface Facts {
  readonly kind: 'facts';
  readonly items: readonly { readonly name: string; readonly value: string }[];
}

/** Lines for a shell. A terminal leaves them out. */
export interface Commands {
  readonly kind: 'commands';
  readonly lines: readonly string[];
}

/** The highest figure of all groups with the same unit. */
export function mostOf(groups: readonly BarGroup[], { unit }: BarGroup): number {
  const alike = groups.filter((group) => group.unit === unit).flatMap(({ bars }) => bars);
  return Math.max(...alike.flatMap(({ value, middle }) => [value, ...(middle ?? [])]));
}

/** The text of a cell. */
export function cellText(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text;
}

/** A paragraph. */
export function prose(text: string): Prose {
  return { kind: 'prose', text };
}

/** Columns from names; a name that begins with `>` is of figures. */
export function columns(...names: readonly string[]): readonly Column[] {
  return names.map((name) =>
    name.startsWith('>') ? { name: name.slice(1), align: 'right' as const } : { name, align: 'left' as const },
  );
}
