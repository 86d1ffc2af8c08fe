import type { ListTransaction } from './list-history.ts';
import { describeList, type ListViolation, type ReadKind } from './list-violation.ts';

export interface Append {
  readonly key: string;
  readonly value: number;
  readonly writer: number;
  /** The writer's previous and next append to the same key. */
  readonly previous: Append | undefined;
  next: Append | undefined;
  /** The position in the list, or `Infinity` if no other transaction read the value. */
  position: number;
}

/** What the history reveals about one list. */
export interface VersionOrder {
  readonly key: string;
  readonly appends: Map<number, Append>;
  /** The longest list that was read. Every other read is a prefix of it. */
  readonly order: Append[];
  /** The transaction that read all of `order` first. */
  witness: number;
  /** For each transaction that read the list, how many values of other transactions it saw. */
  readonly reads: Map<number, number>;
  /** The first impossible read. If there is one, the other fields are incomplete. */
  violation: ListViolation | undefined;
}

/** Infers the order of each list from the reads of committed transactions, and finds the reads that no order explains. */
export function inferVersionOrders(history: readonly ListTransaction[]): readonly VersionOrder[] {
  const lists = new Map<string, VersionOrder>();
  for (const [writer, { steps }] of history.entries()) {
    const latest = new Map<string, Append>();
    for (const step of steps) {
      const { key } = step;
      if (!lists.has(key))
        lists.set(key, { key, appends: new Map(), order: [], witness: -1, reads: new Map(), violation: undefined });
      if (step.op === 'read') continue;
      const previous = latest.get(key);
      const append = { key, value: step.value, writer, previous, next: undefined, position: Infinity };
      if (previous !== undefined) previous.next = append;
      latest.set(key, append);
      lists.get(key)?.appends.set(step.value, append);
    }
  }
  for (const [reader, { steps, outcome }] of history.entries()) {
    if (outcome !== 'ok') continue;
    const appended = new Map<string, number[]>();
    for (const step of steps) {
      const list = lists.get(step.key) as VersionOrder;
      const own = appended.get(step.key) ?? [];
      if (step.op === 'read') list.violation ??= addRead(history, list, { reader, values: step.list ?? [], own });
      else if (own.push(step.value) === 1) appended.set(step.key, own);
    }
  }
  return [...lists.values()];
}

interface Read {
  readonly reader: number;
  readonly values: readonly number[];
  /** What the reader had appended to the list before this read. */
  readonly own: readonly number[];
}

function addRead(
  history: readonly ListTransaction[],
  list: VersionOrder,
  { reader, values, own }: Read,
): ListViolation | undefined {
  const { key, appends, order, reads, witness } = list;
  const violation = (kind: ReadKind, text: string, other = reader): ListViolation => {
    return { kind, transactions: [...new Set([other, reader])], cycle: [], text: `t${reader} read ${key} ${text}` };
  };
  const length = values.length - own.length;
  if (own.some((value, i) => values[length + i] !== value))
    return violation('internal', `without its own appends ${describeList(own)} at the end`);

  // Values that agree with `order` were checked when they entered it, except against this reader's own appends.
  let common = 0;
  for (; common < Math.min(length, order.length); common++) {
    const { value, writer } = order[common] as Append;
    if (value !== values[common] || writer === reader) break;
  }
  for (let i = common; i < length; i++) {
    const append = appends.get(values[i] as number);
    if (append === undefined) return violation('garbage', `with ${values[i]}, which no transaction appended to it`);
    const { value, writer, previous } = append;
    if (history[writer]?.outcome === 'failed')
      return violation('G1a', `with ${value}, although its writer t${writer} failed`, writer);
    if (append.position < i || (writer === reader && own.includes(value)))
      return violation('duplicate', `with ${value} twice`, writer);
    if (writer === reader) return violation('internal', `with ${value} before it appended that value`);
    if (i < order.length)
      return violation(
        'incompatible-order',
        `with ${value} at position ${i}, where t${witness} read ${order[i]?.value}`,
        witness,
      );
    if (previous?.position === Infinity)
      return violation(
        'incompatible-order',
        `with ${value} but not ${previous.value} before it, as t${writer} appended them`,
        writer,
      );
    append.position = order.push(append) - 1;
    list.witness = reader;
  }

  const last = order[length - 1];
  if (last?.next !== undefined)
    return violation('G1b', `up to ${last.value}, but t${last.writer} went on to append ${last.next.value}`, last.writer);
  if ((reads.get(reader) ?? length) !== length)
    return violation('internal', 'twice, and saw different appends of other transactions');
  reads.set(reader, length);
  return undefined;
}
