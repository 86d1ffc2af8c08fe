/** A message to other members, or something that a member does if `to` is empty. */
interface Step {
  readonly member: string;
  readonly to: readonly string[];
  readonly label: string;
  /** True if the message leaves only after the sender's write is durable. */
  readonly waits?: boolean;
}

const width = 224;
const margin = 34;
const rowHeight = 24;
const ink = '#1b1d22';
/** The lines of a trace that become boxes, by the label of the box. */
const actions: Readonly<Record<string, { readonly line: RegExp; readonly fill: string }>> = {
  writes: { line: /^\d writes /u, fill: '#fde7b0' },
  applies: { line: /^\d applies .*\d:[xy]$/u, fill: '#c9ecd9' },
  serves: { line: /^\d is leader .* settled$/u, fill: '#c9ecd9' },
  restarts: { line: /^\d restarts/u, fill: '#e3e5ea' },
};

/** Draws the block of a golden trace that follows the comment `# Diagram: NAME`, as SVG, with every message in the order of sending. */
export function sequenceDiagram(trace: string, name: string, title: string): string {
  const output = trace.split(`# Diagram: ${name}\n`)[1]?.split('----\n')[1]?.split('\n\n')[0];
  if (output === undefined) throw new Error(`the trace of ${title} has no block "# Diagram: ${name}"`);
  const steps = output.split('\n').flatMap(stepsOf);
  const members = [...new Set(steps.flatMap(({ member, to }) => [member, ...to]))].toSorted();
  const xOf = (member: string): number => margin + (members.indexOf(member) * (width - 2 * margin)) / (members.length - 1);
  const height = 62 + steps.length * rowHeight;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="Arial,Helvetica,sans-serif" font-size="12" text-anchor="middle" fill="${ink}">`,
    `<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8" fill="#fff" stroke="#d9d6cf"/>`,
    `<text x="${width / 2}" y="21" font-size="14" font-weight="bold">${title}</text>`,
    ...members.map((member) => {
      const x = xOf(member);
      return `<text x="${x}" y="42">member ${member}</text><line x1="${x}" y1="48" x2="${x}" y2="${height - 8}" stroke="#c4c8d0"/>`;
    }),
    ...steps.map((step, i) => drawStep(step, xOf, 70 + i * rowHeight)),
    '</svg>',
  ].join('\n');
}

function stepsOf(line: string): readonly Step[] {
  const member = line.charAt(0);
  const [, to, kind] = /^\d->([\d,]+) \w+: (vote for \d|[\w-]+)/u.exec(line) ?? [];
  if (to !== undefined && kind !== undefined)
    return [{ member, to: to.split(','), label: kind, waits: line.includes('waits for') }];
  return Object.entries(actions).flatMap(([label, action]) => (action.line.test(line) ? [{ member, to: [], label }] : []));
}

function drawStep({ member, to, label, waits }: Step, xOf: (member: string) => number, y: number): string {
  const x = xOf(member);
  if (to.length === 0) {
    const box = `<rect x="${x - 26}" y="${y - 15}" width="52" height="18" rx="4" fill="${actions[label]?.fill}"/>`;
    return `${box}<text x="${x}" y="${y - 2}">${label}</text>`;
  }
  const ends = to.map(xOf);
  const [left, right] = [Math.min(x, ...ends), Math.max(x, ...ends)];
  return [
    `<text x="${(left + right) / 2}" y="${y - 6}" stroke="#fff" stroke-width="4" paint-order="stroke">${label}</text>`,
    `<line x1="${left}" y1="${y}" x2="${right}" y2="${y}" stroke="${ink}"/>`,
    ...ends.map((end) => `<path d="M${end} ${y}l${end > x ? -8 : 8} -3.5v7z"/>`),
    waits === true ? `<circle cx="${x}" cy="${y}" r="4" fill="#d97706"/>` : '',
  ].join('');
}
