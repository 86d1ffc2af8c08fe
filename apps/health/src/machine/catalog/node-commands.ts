import type { Sliced } from '../slices.ts';
import type { Step } from '../step.ts';
import { dropVerdictsOf } from '../redis/drop-verdicts.ts';
import { endSessionsOf } from '../sessions/end-sessions.ts';
import { putCheck, putResult, registered, removeCheck, removeService, revised, touchServicesOn } from './changes.ts';
import { serfHealth, type CheckResult, type NodeDefinition } from './records.ts';

const alive: CheckResult = { status: 'passing', output: 'Agent alive and reachable' };
const failed: CheckResult = { status: 'critical', output: 'Agent not live or unreachable' };
const serfCheck = { id: serfHealth, name: 'Serf Health Status', notes: '', serviceId: '', deregisterAfterMs: 0 };

/** Names one member's node, so that a late command does not affect a successor with the same name. */
type NodeOfMember = Pick<NodeDefinition, 'name' | 'memberId'>;

/** Creates or updates the node of a member that has started, or that has found itself marked as failed. It is then alive. */
export function* announceNode(
  step: Step,
  { node, isRepaired }: { readonly node: NodeDefinition; readonly isRepaired?: true },
): Sliced {
  const { catalog } = step.state;
  const known = catalog.node(node.name);
  if (known?.clusterId === node.clusterId && known.memberId !== node.memberId) {
    // A member that has repaired itself still runs beside its services. Sessions never outlive a member id.
    if (isRepaired === true && (step.stamp.version ?? 1) >= 3) yield* endSessionsOf(step, node.name);
    else yield* removeNode(step, known);
  }
  const record = revised(step, catalog.node(node.name), node);
  if (record !== known) {
    catalog.nodeTable.set(record);
    yield* nodeChanged(step, node.name);
  }
  const check = catalog.check(node.name, serfHealth);
  if (check) yield* putResult(step, check, alive);
  else yield* putCheck(step, { ...registered(step, node.name, { ...serfCheck, ...alive, source: { kind: 'serf' } }), ...alive });
  dropVerdictsOf(step, node.name);
}

/** Makes the `serfHealth` of a silent member critical. */
export function* failNode(step: Step, { name, memberId }: NodeOfMember): Sliced {
  const check = step.state.catalog.check(name, serfHealth);
  if (!check || step.state.catalog.node(name)?.memberId !== memberId) return;
  yield* putResult(step, check, failed);
  dropVerdictsOf(step, name);
}

/** Removes the node of a former member, with its services, checks and sessions. */
export function* removeNode(step: Step, { name, memberId }: NodeOfMember): Sliced {
  const { catalog } = step.state;
  if (catalog.node(name)?.memberId !== memberId) return;
  for (const service of yield* catalog.servicesByNode.inSlices(name)) yield* removeService(step, service);
  for (const check of yield* catalog.checksByNode.inSlices(name)) yield* removeCheck(step, check);
  yield* endSessionsOf(step, name);
  catalog.nodeTable.delete(name);
  yield* nodeChanged(step, name);
  dropVerdictsOf(step, name);
}

function* nodeChanged(step: Step, node: string): Sliced {
  step.state.catalog.nodeTable.index = step.stamp.ordinal;
  step.emit({ kind: 'node-changed', node });
  yield* touchServicesOn(step, node);
}
