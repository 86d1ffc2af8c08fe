import { lastOf } from '@quorate/interface';
import type { EntryBatch, Epoch } from '@quorate/interface';

/** Multi-Paxos counts the configurations in the billions of a ballot's round. */
const roundsPerConfig = 1e9;

/** Returns the name of a term, ballot or epoch. A ballot is round.proposer, and c:round.proposer after c changes of the voters. */
export function epochName({ round, owner }: Epoch): string {
  if (owner === 0) return `${round}`;
  const changes = Math.floor(round / roundsPerConfig);
  return `${changes > 0 ? `${changes}:` : ''}${round % roundsPerConfig}.${owner}`;
}

/** Returns JSON for any value that a protocol may put into a message or a status. */
export function plainJson(value: unknown): string {
  const text = JSON.stringify(value, (_name, part: unknown) => {
    if (typeof part === 'bigint') return String(part);
    if (ArrayBuffer.isView(part)) return `${part.byteLength} bytes`;
    return part instanceof Map || part instanceof Set ? [...part] : part;
  });
  return text ?? 'null';
}

/** Formats the entries of a message, such as "4–6 of term 1, 7 of term 2". `word` is the protocol's word for an epoch. */
export function entriesText(batches: readonly EntryBatch[], word: string): string {
  const runs: { readonly from: number; to: number; readonly epoch: string }[] = [];
  for (const batch of batches) {
    const [before, epoch] = [runs.at(-1), epochName(batch.epoch)];
    if (before?.epoch === epoch && before.to + 1 === batch.first) before.to = lastOf(batch);
    else if (batch.count > 0) runs.push({ from: batch.first, to: lastOf(batch), epoch });
  }
  return runs.map(({ from, to, epoch }) => `${rangeText(from, to)} of ${word} ${epoch}`).join(', ');
}

function rangeText(from: number, to: number): string {
  return from === to ? `${from}` : `${from}–${to}`;
}

/** Formats a member's id, which is 0 for none. */
export function memberText(id: unknown): string {
  return typeof id === 'number' && id > 0 ? `n${id}` : 'none';
}

/** Formats a JSON value for people. Ballots become 3.2, and ranges 4–6. */
export function valueText(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.map(valueText).join(', ');
  if (typeof value !== 'object' || value === null) return String(value);
  const { round, owner, from, to, ballot } = value as Readonly<Record<string, unknown>>;
  if (typeof round === 'number' && typeof owner === 'number') return epochName({ round, owner });
  if (typeof from === 'number' && typeof to === 'number')
    return `${rangeText(from, to)}${ballot === undefined ? '' : ` in ballot ${valueText(ballot)}`}`;
  return `{${Object.entries(value)
    .map(([name, part]) => `${name} ${valueText(part)}`)
    .join(', ')}}`;
}
