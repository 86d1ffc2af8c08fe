import { coreTime, heartbeatProblems, resolveOptions } from '@quorate/interface';
import type { CoreKind, MessageCodec, OptionTable } from '@quorate/interface';
import { resolveSetup } from '../usage/resolve-setup.ts';
import { KitCore } from './kit-core.ts';
import type { KitProtocol } from './kit-core.ts';
import { describe, Messages } from './messages.ts';
import type { Message } from './messages.ts';
import { encodeHardState, isStorable } from './state.ts';
import type { MessageDeclarations, ProtocolDefinition } from './protocol.ts';

const definitionTable: OptionTable<KitProtocol['definition']> = {
  of: 'defineProtocol',
  rules: {
    name: {
      words: 'lowercase letters, digits and dashes',
      accepts: (value) => typeof value === 'string' && /^[a-z][a-z\d-]*$/u.test(value),
    },
    formatVersion: { wholeFrom: 1 },
    messages: { words: 'an object with the fields of each message', accepts: (value) => typeof value === 'object' },
    stored: {
      words: 'an object of finite numbers, booleans and strings',
      accepts: (value) => typeof value === 'object' && Object.values(value ?? {}).every(isStorable),
    },
    failover: { oneOf: [true, false] },
    quorums: { type: 'function' },
    create: { type: 'function' },
  },
  defaults: {
    formatVersion: 1,
    stored: {},
    failover: true,
    quorums: (voters) => ({ elect: Math.floor(voters / 2) + 1, commit: Math.floor(voters / 2) + 1 }),
  },
};

const timersTable: OptionTable<Pick<KitProtocol, 'electionTimeoutMs' | 'heartbeatMs'>> = {
  of: 'timers',
  rules: { electionTimeoutMs: coreTime, heartbeatMs: coreTime },
  defaults: {},
  contradictions: heartbeatProblems,
};

/**
 * Turns messages and handlers into a protocol. The result is a module of parts: export it as the default for `--parts`, or spread it
 * into the options of `openMember`. `core()` returns the `CoreKind`, with timers of 1 000 ms and 100 ms unless others are given.
 * Throws `E_USAGE` for an invalid definition.
 */
export function defineProtocol<const D extends MessageDeclarations, S extends object = object>(
  definition: ProtocolDefinition<D, S>,
): {
  readonly core: (
    context?:
      | { readonly electionTimeoutMs?: number; readonly heartbeatMs?: number }
      | { readonly timers: { readonly electionTimeoutMs: number; readonly heartbeatMs: number } },
  ) => CoreKind<{ readonly type: string }>;
  readonly codec: MessageCodec<{ readonly type: string }>;
} {
  const checked = resolveOptions(definitionTable, definition as unknown as KitProtocol['definition']);
  const messages = new Messages(checked.messages);
  return {
    core(context = {}) {
      // The services pass the timers in a field of their context, and the simulator passes them among the fields of its plan.
      const { electionTimeoutMs = 1000, heartbeatMs = 100 } = 'timers' in context ? context.timers : context;
      return kindOf({ definition: checked, messages, ...resolveOptions(timersTable, { electionTimeoutMs, heartbeatMs }) });
    },
    codec: {
      protocol: checked.name,
      version: checked.formatVersion,
      encode: (message) => messages.encode(message),
      decode: (head) => messages.decode(head),
    },
  };
}

function kindOf(protocol: KitProtocol): CoreKind<Message> {
  const { name, formatVersion, failover, quorums } = protocol.definition;
  return {
    protocol: name,
    formatVersion,
    needs: { fifoLinks: true },
    abilities: { outOfOrderChoice: false, quorumReads: false, reconfigure: false, electsThroughPartialLinks: false, failover },
    electionTimeoutMs: protocol.electionTimeoutMs,
    votersNeeded(voters) {
      const { elect, commit } = quorums(voters);
      return Math.max(elect, commit);
    },
    baseAt: (_index, _config, epoch = { round: 1, owner: 0 }) => ({
      epoch,
      core: new Uint8Array(0),
      hardState: encodeHardState({ epoch: epoch.round, stored: {} }),
    }),
    create: (setup) => new KitCore(protocol, resolveSetup(setup)),
    describe,
  };
}
