import { lastOf } from '@quorate/interface';
import type { Core, CoreInput, CoreKind, CoreSetup, Effects, EntryBatch, LinkId, MemberId } from '@quorate/interface';
import type { TraceLine } from '../trace/trace-format.ts';
import { describeBatch, describeEpoch, describeRole } from '../trace/tracer.ts';

/** Creates a core that writes a line for each of its inputs, and for each effect that others can see. */
export function tracedCore<M>(kind: CoreKind<M>, setup: CoreSetup, write: (line: TraceLine) => void): Core<M> {
  const say = (atMs: number, what: string, text: string): void =>
    write({ atMs, who: `n${setup.self}.${setup.incarnation}`, what, text });
  let { commit } = setup.recovered;
  say(setup.now, 'start', `recovered entries to ${setup.recovered.runs.at(-1)?.to ?? 0}, commit ${commit}`);
  const core = kind.create(setup);
  const peers = new Map<LinkId, MemberId>();
  const tell = (effects: Effects<M>, now: number): void => {
    if (effects.role !== undefined) say(now, 'role', describeRole(effects.role));
    if (effects.write !== undefined) say(now, 'append', describeBatch(effects.write));
    for (const { links, message, entries, gate } of effects.sends) {
      const to = links.map((link) => `n${peers.get(link) ?? '?'}`).join(' ');
      say(now, 'send', `to ${to}${gate > 0 ? ` once write ${gate} is durable` : ''}: ${messageText(kind, message, entries)}`);
    }
    for (const { link, reason } of effects.closes) say(now, 'close', `the link to n${peers.get(link) ?? '?'}: ${reason}`);
    if (effects.commit.index !== commit) say(now, 'commit', `entries to ${(commit = effects.commit.index)}`);
    for (const read of effects.reads) say(now, 'read', JSON.stringify(read));
  };
  return {
    step(input, now) {
      if (input.type === 'linkUp') peers.set(input.link, input.peer);
      say(now, input.type === 'message' ? 'receive' : 'input', inputText(kind, input));
      core.step(input, now);
    },
    drain(now) {
      const effects = core.drain(now);
      tell(effects, now);
      return effects;
    },
    progress: (peer, progress, now) => core.progress?.(peer, progress, now),
    cached: (from, maxBytes) => core.cached(from, maxBytes),
    metaAt: (index) => core.metaAt(index),
    status: () => core.status(),
  };
}

/** Describes an input in one line. */
export function inputText<M>(kind: CoreKind<M>, input: CoreInput<M>): string {
  if (input.type === 'message') return `from n${input.from}: ${messageText(kind, input.message, input.entries)}`;
  if (input.type === 'propose') return `propose ${input.run.count} commands`;
  if (input.type === 'fetched') return `fetched ${input.lost ?? entriesText(input.entries)}`;
  if ('meta' in input) return `${input.type} at ${input.meta.index}`;
  if ('change' in input) return `reconfigure to the voters ${input.change.voters.join(' ')}`;
  const { type, ...fields } = input;
  return [type, ...Object.entries(fields).flat()].join(' ');
}

function messageText<M>(kind: CoreKind<M>, message: M, entries: readonly EntryBatch[]): string {
  const carried = entries.length === 0 ? '' : ` with ${entriesText(entries)}`;
  try {
    return `${kind.describe(message)}${carried}`;
  } catch (error) {
    // The suite also sends malformed messages, which `describe` need not expect.
    return `a message for which describe() throws ${String(error)}${carried}`;
  }
}

function entriesText(entries: readonly EntryBatch[]): string {
  return `entries ${entries.map((run) => `${run.first}-${lastOf(run)} of ${describeEpoch(run.epoch)}`).join(', ')}`;
}
