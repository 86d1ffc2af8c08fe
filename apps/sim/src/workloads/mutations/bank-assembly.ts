import { invariant } from '@quorate/interface';
import type { CoreKind, Effects } from '@quorate/interface';
import { drawKinds } from '@quorate/simulator/internal';
import type { Assembly, SimulationContext } from '@quorate/simulator';
import { assembly } from '@quorate/testing/internal';
import { decorateCore } from '../../injected-bugs/decorate.ts';
import type { MutationMark } from '../../coverage.ts';
import type { ProtocolUnderTest } from '../../protocols.ts';
import { bankMachine } from './bank-machine.ts';
import type { BankMachine } from './bank-machine.ts';
import { releaseAt } from './bank-plan.ts';

const rejectedShare = 0.1;

/** Assembles members whose code differs at each start. With two seeds in three, their cores also reject proposals during the faults. */
export function bankAssembly(
  { world, plan }: SimulationContext,
  protocol: ProtocolUnderTest,
  count: (mark: MutationMark) => void,
): Assembly {
  const random = world.chance.stream(drawKinds.workload, 1);
  const names = new Map<number, string>();
  // A real process reads the name from its data, or learns it when it joins. Here a machine keeps the name of its first release.
  const machineOf = (member: number): BankMachine => {
    const machine = bankMachine(random, releaseAt(plan, world.time.nowMs, member));
    const name = names.get(member) ?? bankMachine(() => 0, releaseAt(plan, 0, member)).name;
    if (name !== machine.name) count('initial edited at a restart');
    else if (!names.has(member) && [...names.values()].some((other) => other !== name)) count('founders with different initials');
    names.set(member, name);
    invariant(machine.adoptName(name), 'every release must take over the data of the first');
    return machine;
  };
  let starting = 0;
  const assemble = assembly(protocol, plan, { stateMachine: () => machineOf(starting) });
  const plain: Assembly = (context) => {
    starting = context.member;
    return assemble(context);
  };
  // The checks of an overload assume that nothing else delays a command.
  if (plan.seed % 3 === 0 || plan.actions.some(({ kind }) => kind === 'overload')) return plain;
  const rejects = (): boolean => world.time.nowMs < plan.chaosMs && random() < rejectedShare;
  return (context) => {
    const parts = plain(context);
    return { ...parts, core: rejecting(parts.core, rejects) };
  };
}

/** Any core may reject one proposal and take the next, whose patches then lack their base. The built-in cores rarely do. */
function rejecting(kind: CoreKind<never>, rejects: () => boolean): CoreKind<never> {
  return decorateCore(kind, (core) => {
    const rejected: Effects<never>['rejected'][number][] = [];
    return {
      step(input, now) {
        if (input.type === 'propose' && rejects())
          rejected.push({ first: input.run.firstId, count: input.run.count, reason: 'not-ready' });
        else core.step(input, now);
      },
      drain(now) {
        const effects = core.drain(now);
        return rejected.length === 0 ? effects : { ...effects, rejected: [...effects.rejected, ...rejected.splice(0)] };
      },
    };
  });
}
