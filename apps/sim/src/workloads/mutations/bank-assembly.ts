import type { CoreKind, Effects } from '@quorate/interface';
import { drawKinds } from '@quorate/simulator';
import type { Assembly, SimulationContext } from '@quorate/simulator';
import { assembly } from '@quorate/testing/seeds';
import { decorateCore } from '../../injected-bugs/decorate.ts';
import type { ProtocolUnderTest } from '../../protocols.ts';
import { bankMachine } from './bank-machine.ts';
import { releaseAt } from './bank-plan.ts';

const rejectedShare = 0.1;

/** Assembles members whose code differs at each start. With two seeds in three, their cores also reject proposals during the faults. */
export function bankAssembly({ world, plan }: SimulationContext, protocol: ProtocolUnderTest): Assembly {
  const random = world.chance.stream(drawKinds.workload, 1);
  const plain = assembly(protocol, plan, { stateMachine: () => bankMachine(random, releaseAt(plan, world.time.nowMs)) });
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
