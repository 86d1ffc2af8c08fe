import type { Block, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { duration, percentage, rate } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { CallFigures, Cell } from '../result/cell.ts';
import type { SimulatedSystems } from '../result/simulated-systems.ts';
import { cellNamed, flaggedName, systemNames } from '../systems.ts';

/** The id of the section on the types of calls. */
export const callsId = 'calls';

/** What the reader must know about refused calls. */
export const refusalNote =
  'A call is refused if its mutation or query throws. All rates and latencies include the refused calls.';

const barrierNote = 'A read barrier runs no query. To measure a query, give the workload a function read that returns the query.';

/** Builds the section on each type of call in a config's workloads, from real processes or else from virtual time. */
export function callsSection(measured: BenchResult | undefined, simulated: SimulatedSystems | undefined): Section | undefined {
  const real = measured === undefined ? [] : measuredRows(measured);
  const virtual = (simulated?.rows ?? []).flatMap(({ workload, system, calls }) =>
    rowsOf(`${workload}, in virtual time`, system, calls),
  );
  const all = real.length > 0 ? real : virtual;
  const tables = [...new Set(all.map(({ caption }) => caption))].map((caption): Block => {
    const rows = all.filter((row) => row.caption === caption).map(({ cells }) => ({ cells }));
    return {
      kind: 'table',
      caption,
      columns: columns('system', 'call', '>mean rate', '>p50', '>p99', '>refused'),
      keys: 2,
      rows,
    };
  });
  const barriers = all.some(({ cells }) => cells[1] === 'read barrier') ? [barrierNote] : [];
  const notes = [refusalNote, ...callWarnings(all.map(({ call }) => call)), ...barriers].map(prose);
  return all.length === 0 ? undefined : { id: callsId, heading: 'Types of calls', brief: true, blocks: [...tables, ...notes] };
}

/** Returns one warning for each type of mutation that has thrown an error such as a `TypeError`. */
export function callWarnings(calls: readonly CallFigures[]): readonly string[] {
  const byName = new Map(calls.flatMap((call) => (call.warning === undefined ? [] : [[callName(call), call.warning] as const])));
  const advice = 'To refuse a call without this warning, throw an Error.';
  return [...byName].map(([name, warning]) => `Warning: ${name} threw ${warning.replace(/\.$/u, '')}. ${advice}`);
}

/** Names a type of call, such as `book` or `read guest`. */
export function callName({ type, isRead }: CallFigures): string {
  return isRead ? `read ${type}`.trim() : type || 'command';
}

function measuredRows(result: BenchResult): ReturnType<typeof rowsOf> {
  const nameOf = ({ system, verdict }: Cell): string => flaggedName(systemNames(result)(system), verdict.reasons);
  return result.groups.flatMap(({ cells, text }) =>
    cells.flatMap((id) => cellNamed(result, id) ?? []).flatMap((cell) => rowsOf(text, nameOf(cell), cell.calls)),
  );
}

function rowsOf(
  caption: string,
  system: string,
  calls: Cell['calls'] = [],
): { caption: string; call: CallFigures; cells: string[] }[] {
  return calls.map((call) => {
    const { perSecond, p50Ms, p99Ms, refused, count } = call;
    const figures = [perSecond === undefined ? '' : rate(perSecond), duration(p50Ms), duration(p99Ms)];
    return { caption, call, cells: [system, callName(call), ...figures, percentage(refused / count)] };
  });
}
