import { decodeText, encodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { encodeCommand, plainMachine } from '@quorate/member/internal';
import type { PlainMachine } from '@quorate/member/internal';
import { firstDifference, valueText } from '../fuzz/failure/value-text.ts';
import type { AnyState } from './deploy-options.ts';

type Machine = PlainMachine<object>;

/**
 * Applies each command with the old and the new code, to two copies of a state. Unlike a comparison of members, this names the command, and
 * sees replies, events, and values that a later command overwrites.
 */
export class CodeComparison {
  readonly #old: Machine;
  readonly #new: Machine;

  constructor(before: AnyState, after: AnyState, json: string, version: number) {
    [this.#old, this.#new] = [plainMachine(before), plainMachine(after)];
    for (const machine of [this.#old, this.#new]) {
      const sink = machine.restore(version);
      sink.write(encodeText(json));
      sink.finish();
    }
  }

  /** Describes what the new code does differently with this command, if anything. */
  differenceOf(command: unknown, stamp: Required<Stamp>): string | undefined {
    const given = encodeCommand(command);
    const byOld = prepared(this.#old, given, stamp);
    if (byOld === undefined) return undefined;
    // Either program may lead during a deploy, and the other must apply what it has prepared.
    const entry = stamp.ordinal % 2 === 0 ? byOld : (prepared(this.#new, given, stamp) ?? byOld);
    const [before, after] = [effectOf(this.#old, entry, stamp), effectOf(this.#new, entry, stamp)];
    const what = `the command ${valueText(command)} at version ${stamp.version}`;
    // The text of an error has a line number, which any edit may change.
    if ((before.error === undefined) !== (after.error === undefined))
      return `${what} fails only in the ${after.error === undefined ? 'old' : 'new'} code (${after.error ?? before.error})`;
    const part = (['state', 'reply', 'events'] as const).find(
      (name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]),
    );
    return part && `the old and the new code differ on ${what}: ${firstDifference(before[part], after[part], part)}`;
  }
}

function prepared(machine: Machine, command: Uint8Array, stamp: Required<Stamp>): Uint8Array | undefined {
  try {
    return machine.prepare?.(command, stamp);
  } catch {
    // A refused command reaches no log.
    return undefined;
  }
}

function effectOf(
  machine: Machine,
  entry: Uint8Array,
  stamp: Stamp,
): { state: object; events: unknown[]; reply?: unknown; error?: string } {
  const effect = { state: machine.state(), events: [] as unknown[] };
  try {
    machine.apply(entry, stamp, {
      awaited: true,
      reply: (bytes) => void Object.assign(effect, JSON.parse(decodeText(bytes) ?? '')),
      emit: (event) => void effect.events.push(JSON.parse((event as { json: string }).json)),
    });
    return effect;
  } catch (error) {
    return { ...effect, error: String(error).replace(/\. .*/su, '') };
  }
}
