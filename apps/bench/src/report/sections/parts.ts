import type { Block, Row, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { capital, duration, listed, rate } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Cell, PartNames, SystemUnderTest } from '../result/cell.ts';
import type { Group, PartRanking } from '../result/group.ts';
import { cellNamed, partsOf, systemNames } from '../systems.ts';
import { withQuotientNote } from '../quotients.ts';
import { rankedRows, ratioColumn } from './throughput.ts';
import { protocolNames, storageNames, transportNames } from '../../config/part-names.ts';

/**
 * Builds the section that lists each system's parts, and ranks protocols, transports and storages. Returns undefined for built-in
 * systems that differ only in their protocol, because the throughput table then says the same.
 */
export function partsSection(result: BenchResult): Section | undefined {
  const own = result.cells.filter(({ system }) => system.product === 'quorate');
  const ranksOthers = result.groups.some(({ byPart }) => byPart?.some(({ part }) => part !== 'protocol'));
  if (!ranksOthers && own.every(({ system }) => system.name === undefined)) return undefined;
  const rankings = result.groups.flatMap((group) => (group.byPart ?? []).flatMap((one) => rankingTable(result, group, one)));
  return {
    id: 'parts',
    heading: 'Systems and their parts',
    brief: true,
    blocks: [systemTable(result, own), ...notes(result, own), ...rankings],
  };
}

const builtInParts = new Set<string>([...protocolNames, ...storageNames, ...transportNames]);

/** Labels a system's parts. One without a name of its own has that of a system, which alone would not say what it is. */
function partLabels({ cells }: BenchResult, system: SystemUnderTest): PartNames {
  const isOfSystem = (name: string): boolean => !builtInParts.has(name) && cells.some((cell) => cell.system.name === name);
  const label = (kind: string, name: string): string => (isOfSystem(name) ? `${kind} of ${name}` : name);
  const { protocol, transport, storage } = partsOf(system);
  const [core = '', ...codecs] = protocol.split(', codec ');
  const ofParts = [label('core', core), ...codecs.map((name) => `codec ${isOfSystem(name) ? 'of ' : ''}${name}`)].join(', ');
  return {
    // A core and a codec of the same name are one protocol.
    protocol: codecs[0] === core ? core : ofParts,
    transport: label('transport', transport),
    storage: label('storage', storage),
  };
}

function systemTable(result: BenchResult, cells: readonly Cell[]): Block {
  const nameOf = systemNames(result);
  const keyOf = ({ system }: Cell): string => `${nameOf(system)} ${system.durability}`;
  const rows = [...new Set(cells.map(keyOf))].flatMap((key): Row[] => {
    const alike = cells.filter((cell) => keyOf(cell) === key);
    const system = alike[0]?.system;
    if (system === undefined) return [];
    const { protocol, transport, storage } = partLabels(result, system);
    const kills = alike.flatMap(({ repeats }) => repeats).filter(({ survivedKill }) => survivedKill === true).length;
    const checked = kills === 0 ? 'not checked' : `kept all writes in ${kills === 1 ? '1 kill' : `${kills} kills`}`;
    return [{ cells: [nameOf(system), protocol, transport, storage, system.durability === 'synced' ? checked : 'not durable'] }];
  });
  return {
    kind: 'table',
    caption: 'Systems',
    columns: columns('system', 'protocol', 'transport', 'storage', 'durability'),
    rows,
  };
}

function notes(result: BenchResult, cells: readonly Cell[]): readonly Block[] {
  const names = (some: readonly Cell[]): string[] => [...new Set(some.map(({ system }) => systemNames(result)(system)))];
  const isPaired = ({ id }: Cell): boolean => result.groups.some(({ byPart }) => byPart?.some((one) => one.cells.includes(id)));
  const hasRivals = ({ id }: Cell): boolean => result.groups.some((group) => group.cells.length > 1 && group.cells.includes(id));
  const alone = names(cells.filter((cell) => hasRivals(cell) && !isPaired(cell)));
  const { electionTimeoutMs } = result.settings;
  const ownTimers = names(cells.filter(({ system }) => (system.electionTimeoutMs ?? electionTimeoutMs) !== electionTimeoutMs));
  const sentences = [
    ownTimers.length > 0 &&
      `The election timeout of ${listed(ownTimers)} is not that of the flags. To use it, create the core in a function, from its argument timers.`,
    cells.some(({ system }) => system.durability === 'synced') &&
      'A kill ends all members under load with SIGKILL and restarts them. It spares the page cache, so it cannot reveal a missing sync.',
    cells.some(({ system }) => system.durability === 'memory') &&
      'A system that is not durable may lose acknowledged writes, and is ranked only against others of its kind.',
    alone.length > 0 && `No other system differs in exactly one part from ${listed(alone)}, so only the whole system is ranked.`,
  ].filter((sentence) => sentence !== false);
  return [prose(sentences.join(' '))];
}

function rankingTable(result: BenchResult, group: Group, { part, cells: ids, ranking }: PartRanking): readonly Block[] {
  const cells = ids.flatMap((id) => cellNamed(result, id) ?? []);
  const rows = rankedRows({ ...group, ranking }, cells, ({ system, operationsPerSecond, latency }) => [
    partLabels(result, system)[part],
    systemNames(result)(system),
    rate(operationsPerSecond.median),
    duration(latency.p50Ms),
  ]);
  const base = cells[0] && partLabels(result, cells[0].system);
  const same = Object.entries(base ?? {}).flatMap(([field, name]) => (field === part ? [] : [name]));
  const caption = `${capital(part)}s with ${listed(same)}: ${group.text}`;
  const names = columns('rank', part, 'system', '>operations', '>p50', ratioColumn(group, base?.[part] ?? ''));
  return withQuotientNote({ kind: 'table', caption, columns: names, rows });
}
