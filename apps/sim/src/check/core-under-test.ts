import { at } from '@quorate/interface';
import type { CoreKind, MessageCodec } from '@quorate/interface';
import { createProtocol, importParts, PartError } from '@quorate/server/internal';
import type { Parts } from '@quorate/server/service';
import type { Plan } from '@quorate/simulator';
import { sizesOf } from '@quorate/testing/internal';
import { protocolNamed } from '../protocols.ts';
import type { ProtocolUnderTest } from '../protocols.ts';
import type { CoreSource } from './check-task.ts';

/** A core and its codec, in the forms that the stages of `check` need. */
export interface CoreUnderTest {
  readonly parts: Parts;
  readonly codec: MessageCodec<unknown>;
  /** Returns the core for a cluster of this size. A function in the parts may derive its quorums from the members. */
  kindFor(voters: number): CoreKind<unknown>;
  /** The protocol for drawing plans, which ignores their timers. */
  readonly protocol: ProtocolUnderTest;
  /** Returns the protocol for running one plan. */
  protocolFor(plan: Plan): Promise<ProtocolUnderTest>;
  /** Adapts a drawn plan to a core that keeps timers of its own. */
  fitted(plan: Plan): Plan;
}

type Timers = Pick<Plan, 'electionTimeoutMs' | 'heartbeatMs'>;

const suiteTimers: Timers = { electionTimeoutMs: 100, heartbeatMs: 10 };
const clusterSizes = [1, 2, 3, 4, 5, 6, 7];

/** Creates the core of a source, or returns why that fails. */
export async function loadCore(source: CoreSource): Promise<CoreUnderTest | { readonly problem: string }> {
  const parts = 'parts' in source ? await importParts(source.parts) : ({ core: source.protocol } as Parts);
  const refuse = (text: string): { problem: string } => ({
    problem: `E_PARTS: --parts ${Object.values(source).join('')}: ${text}`,
  });
  if (Array.isArray(parts)) return refuse(parts.join(' '));
  if (parts.core === undefined && parts.codec === undefined)
    return refuse('the default export has neither a core nor a codec, so there is nothing to check. Add the field core.');
  try {
    return await coreOf(parts, 'protocol' in source ? protocolNamed(source.protocol) : undefined);
  } catch (error) {
    if (!(error instanceof PartError)) return refuse(`the core cannot be used (${String(error)}). Compare it with CoreKind.`);
    return refuse('cause' in error ? `${error.message} (${String(error.cause)}). Correct the module.` : error.message);
  }
}

async function coreOf(parts: Parts, builtIn: ProtocolUnderTest | undefined): Promise<CoreUnderTest> {
  const create = async (voters: number, timers: Timers): Promise<{ core: CoreKind<unknown>; codec: MessageCodec<unknown> }> => {
    const members = Array.from({ length: voters }, (_, i) => `n${i + 1}`);
    return createProtocol(parts, { name: 'n1', members, timers });
  };
  const { core: usual, codec } = await create(3, suiteTimers);
  if (typeof usual.needs.fifoLinks !== 'boolean' || typeof usual.abilities.reconfigure !== 'boolean')
    throw new TypeError('needs.fifoLinks and abilities.reconfigure must be true or false');
  const kinds: CoreKind<unknown>[] = [];
  // A function may refuse some sizes by throwing, which means the same as `votersProblem`.
  for (const voters of clusterSizes)
    kinds.push(
      await create(voters, suiteTimers).then(
        ({ core }) => core,
        (error: unknown) => refusing(usual, error as Error),
      ),
    );
  const kindFor = (voters: number): CoreKind<unknown> => at(kinds, Math.min(voters, kinds.length) - 1);
  const protocolOf = (core: (plan: Partial<Plan>) => CoreKind<unknown>): ProtocolUnderTest =>
    builtIn ?? { name: usual.protocol, core: core as () => CoreKind<never>, codec, invariants: () => [] };
  const protocol = protocolOf(({ voters = 3 }) => kindFor(voters));
  // This throws if the core accepts no size at all.
  sizesOf(protocol);
  // The replica assumes the same for a core that declares no timeout.
  const ownTimeoutMs = usual.electionTimeoutMs ?? 1000;
  const { core: slower } = await create(3, { electionTimeoutMs: 300, heartbeatMs: 30 });
  const holdsNoElections = usual.abilities.failover === false && usual.electionTimeoutMs === undefined;
  const followsTimers = holdsNoElections ? slower !== usual : slower.electionTimeoutMs === 300 && ownTimeoutMs === 100;
  return {
    parts,
    codec,
    kindFor,
    protocol,
    async protocolFor({ voters, electionTimeoutMs, heartbeatMs }) {
      if (!followsTimers) return protocol;
      const { core } = await create(voters, { electionTimeoutMs, heartbeatMs });
      return protocolOf(() => core);
    },
    fitted: (plan) => (followsTimers ? plan : stretched(plan, ownTimeoutMs)),
  };
}

function refusing(kind: CoreKind<unknown>, error: Error): CoreKind<unknown> {
  return { ...kind, votersProblem: () => `${error.message} (${String(error.cause)})` };
}

/** Slows a plan down to a longer election timeout. Otherwise most faults would end before anybody had noticed them. */
function stretched(plan: Plan, electionTimeoutMs: number): Plan {
  const factor = Math.max(1, electionTimeoutMs / plan.electionTimeoutMs);
  return {
    ...plan,
    electionTimeoutMs,
    heartbeatMs: (plan.heartbeatMs * electionTimeoutMs) / plan.electionTimeoutMs,
    chaosMs: Math.round(plan.chaosMs * factor),
    idleMs: Math.round(plan.idleMs * factor),
    workload: { ...plan.workload, operationsPerSecond: Math.ceil(plan.workload.operationsPerSecond / factor) },
    actions: plan.actions.map((action) => ({
      ...action,
      atMs: action.atMs * factor,
      // The cost of an overload grows with its length.
      forMs: action.kind === 'overload' ? action.forMs : action.forMs * factor,
    })),
  };
}
