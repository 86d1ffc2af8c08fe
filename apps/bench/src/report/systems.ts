import type { BenchResult } from './result/bench-result.ts';
import type { Cell, PartNames, SystemUnderTest, VerdictReason } from './result/cell.ts';
import type { MeasuredVariant } from '../studies/simulated/simulated-result.ts';

/** The display name of each protocol. */
const protocolNames: Readonly<Record<string, string>> = { raft: 'Raft', 'multi-paxos': 'Multi-Paxos', zab: 'ZAB' };

/** The display names of all protocols. */
export const protocolsByName: readonly string[] = Object.values(protocolNames);

/** Returns the display name of a protocol variant. */
export function variantName({ protocol, option }: MeasuredVariant): string {
  const name = protocolNames[protocol] ?? protocol;
  return option === '' ? name : `${name}, ${option}`;
}

/** Returns the display name of a protocol. */
export function protocolName(protocol: string): string {
  return protocolNames[protocol] ?? protocol;
}

/** Returns a protocol's style slot, which is the same in all reports. */
export function protocolSlot(protocol: string): number {
  return Object.keys(protocolNames).indexOf(protocol);
}

/** Returns the names of a system's parts. */
export function partsOf({ protocol, transport, storage, storageName }: SystemUnderTest): PartNames {
  return { protocol, transport, storage: storageName ?? storage };
}

/** True if all members of the system run in one process, so that its speed says nothing about a real cluster. */
export function sharesProcess({ transport }: Pick<PartNames, 'transport'>): boolean {
  return transport === 'memory';
}

/** Says what a system gives up for its speed. */
export function marksOf(system: SystemUnderTest): readonly string[] {
  return [...(sharesProcess(system) ? ['one process'] : []), ...(system.durability === 'memory' ? ['not durable'] : [])];
}

/** Returns a function that names a system as its config does, or else by its protocol, plus whatever else distinguishes the systems of this result. */
export function systemNames(result: BenchResult): (system: SystemUnderTest) => string {
  const own = [...result.cells, ...result.failovers].map(({ system }) => system).filter(({ product }) => product === 'quorate');
  const differ = (what: 'transport' | 'door' | 'service', among = own): boolean =>
    new Set(among.map((system) => system[what])).size > 1;
  const transports = differ('transport');
  const services = differ('service');
  // Each lock workload uses a fixed API, so only the key-value systems can differ in it.
  const apisDiffer = differ(
    'door',
    own.filter(({ service }) => service === undefined),
  );
  return ({ label, name, product, protocol, transport, door, service }) => {
    if (product !== 'quorate' || name !== undefined) return label;
    const rest = [
      ...(transports ? [transport] : []),
      ...(apisDiffer && service === undefined ? [door] : []),
      ...(services && service !== undefined ? [service] : []),
    ];
    return [protocolName(protocol), ...rest].join(' · ');
  };
}

/** Returns a function that gives each system its style slot for all charts of a report, in order of measurement. */
export function systemSlots(result: BenchResult): (system: SystemUnderTest) => number {
  const name = systemNames(result);
  const labels = [...new Set([...result.cells, ...result.failovers].map(({ system }) => name(system)))];
  return (system) => labels.indexOf(name(system));
}

/** Finds a cell by its id. */
export function cellNamed(result: BenchResult, id: string): Cell | undefined {
  return result.cells.find((cell) => cell.id === id);
}

/** Reasons why the figures of a system mislead: operations failed, or it missed the requested rate. */
function flaws(reasons: readonly VerdictReason[]): readonly VerdictReason[] {
  return reasons.filter(({ kind }) => kind === 'lost-operations' || kind === 'rate-missed');
}

/** True if the figures are unreliable and must be marked as such. */
export function isFlawed(reasons: readonly VerdictReason[]): boolean {
  return flaws(reasons).length > 0;
}

/** Returns a system's name for a table or chart, followed by any reasons why its figures are unreliable. */
export function flaggedName(name: string, reasons: readonly VerdictReason[]): string {
  const kinds = new Set(flaws(reasons).map(({ kind }) => kind.replaceAll('-', ' ')));
  return [name, ...kinds].join(', ');
}
