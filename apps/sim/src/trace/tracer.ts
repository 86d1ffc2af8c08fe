import { lastOf } from '@quorate/interface';
import type { Epoch, JournalBatch, RoleChange } from '@quorate/interface';
import type { MemberRecord, Observer, SimulationContext, World } from '@quorate/simulator';
import type { TraceLine } from './trace-format.ts';

/** Returns an observer that writes a trace line for each event of each member. */
export function tracer({ world }: SimulationContext, write: (line: TraceLine) => void): Observer {
  return groupTracer(world, 'n', write);
}

/** `prefix` precedes the id of each member. */
function groupTracer(world: World, prefix: string, write: (line: TraceLine) => void): Observer {
  const say = (member: MemberRecord, what: string, text: string, data: object = {}): void =>
    write({ atMs: world.time.nowMs, who: `${prefix}${member.id}.${member.lives}`, what, text, data: { ...data, text } });
  return {
    recovered: (member, { commit, snapshot, runs, damaged }) => {
      const last = runs.at(-1);
      const held = last === undefined ? 'no entries' : `entries to ${last.to}`;
      const below = snapshot === undefined ? '' : `, snapshot at ${snapshot.index}`;
      const spoiled = damaged.length === 0 ? '' : `, ${damaged.length} damaged ranges`;
      say(member, 'start', `incarnation ${member.lives} recovered ${held}, commit ${commit}${below}${spoiled}`, { commit });
    },
    appended: (member, batch, number) => say(member, 'append', `write ${number}: ${describeBatch(batch)}`, { write: number }),
    durable: (member, number) =>
      say(member, 'durable', `up to write ${number}: entries to ${member.durable.last}`, {
        write: number,
        last: member.durable.last,
      }),
    drained: (member, { role }) => {
      if (role !== undefined) say(member, 'role', describeRole(role), { role });
    },
    committed: (member, from, to) => say(member, 'commit', from === to ? `entry ${to}` : `entries ${from}-${to}`, { from, to }),
    groupAdded: (ledger, name) => ledger.add(groupTracer(world, `${name}m`, write)),
    restored: (member) => say(member, 'restore', 'the state machine was restored from a snapshot'),
    event: (member, event) => {
      if (event.type === 'trace') for (const each of event.events) say(member, 'core', describeEvent(each), each);
      else if (event.type === 'log') say(member, 'log', event.text);
      else if (event.type === 'link')
        say(
          member,
          'link',
          `link ${event.link} to ${prefix}${event.peer} is ${event.stage}${event.reason === undefined ? '' : `: ${event.reason}`}`,
        );
      else if (event.type === 'snapshot')
        say(member, 'snapshot', `${event.stage} at ${event.meta.index} (${event.meta.bytes} bytes)`, {
          stage: event.stage,
          index: event.meta.index,
        });
      else if (event.type === 'config')
        say(member, 'config', `${event.stage}: configuration ${event.config.id}, voters ${event.config.voters.join(' ')}`);
      else if (event.type === 'fatal') say(member, 'fatal', `${event.failure.code}: ${event.failure.text}`);
    },
    struck: (action, target) => {
      const { kind, peer, forMs, amount, slows } = action;
      const text = `${kind}${slows === undefined ? '' : ` (slow ${slows})`} hits member ${target} (peer ${peer}, for ${forMs.toFixed(0)} ms, amount ${amount.toPrecision(4)})`;
      write({ atMs: world.time.nowMs, who: 'world', what: 'fault', text, data: { kind, target, peer, forMs, amount } });
    },
    ended: (member, { how, code, text, exit }) =>
      say(member, 'end', how === 'exit' ? `exited with status ${exit}: ${code}: ${text}` : how, {
        how,
        ...(code === undefined ? {} : { code }),
      }),
  };
}

/** Formats a role with its epoch and leader. */
export function describeRole({ role, epoch, leader, ready, settled }: RoleChange): string {
  const how = [ready ? 'ready' : '', settled ? 'settled' : ''].filter((part) => part !== '').join(', ');
  const under = leader === undefined ? ' without a leader' : ` under ${leader}`;
  return `${role} in ${describeEpoch(epoch)}${role === 'leader' ? '' : under}${how === '' ? '' : ` (${how})`}`;
}

/** Formats a write to the journal. */
export function describeBatch({ entries, truncateFrom, hardState, snapshotMark, compactBelow, commit }: JournalBatch): string {
  const parts = entries
    .filter(({ count }) => count > 0)
    .map((run) => `${run.first}-${lastOf(run)} of ${describeEpoch(run.epoch)} (${run.kind})`);
  if (truncateFrom !== undefined) parts.unshift(`truncate from ${truncateFrom}`);
  if (snapshotMark !== undefined) parts.unshift(`snapshot mark at ${snapshotMark.index}`);
  if (hardState !== undefined) parts.push('hard state');
  if (compactBelow !== undefined) parts.push(`compact below ${compactBelow}`);
  return [...parts, `commit ${commit}`].join(', ');
}

function describeEvent(event: object): string {
  const { event: name, ...rest } = event as { readonly event?: string };
  const details = Object.entries(rest).map(([key, value]) => `${key} ${describeValue(value)}`);
  return [name ?? 'event', ...details].join(' ');
}

/** Formats ballots, zxids and votes, which are small objects, as `{round 3, owner 2}`. */
function describeValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(describeValue).join(' ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Map) return describeValue([...value]);
  if (Symbol.iterator in value) return describeValue([...(value as Iterable<unknown>)]);
  return `{${Object.entries(value)
    .map(([key, part]) => `${key} ${describeValue(part)}`)
    .join(', ')}}`;
}

/** Formats an epoch. Only Multi-Paxos ballots have an owner. */
export function describeEpoch({ round, owner }: Epoch): string {
  return owner === 0 ? `epoch ${round}` : `ballot ${round}.${owner}`;
}
