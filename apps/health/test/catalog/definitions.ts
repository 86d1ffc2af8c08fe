import type { CheckDefinition, ServiceDefinition } from '../../src/machine/catalog/records.ts';
import type { Command } from '../../src/machine/commands.ts';
import type { HealthStateMachine } from '../../src/machine/health-state-machine.ts';
import { encodeJson } from '../../src/machine/json.ts';

/** Returns an instance with the defaults of a registration. */
export function instance(name: string, fields: Partial<ServiceDefinition> = {}): ServiceDefinition {
  const weights = { passing: 1, warning: 1 };
  return { id: name, name, tags: [], address: '', port: 0, meta: [], weights, enableTagOverride: false, ...fields };
}

/** Returns a passing check of a node, with a TTL of 10 s. */
export function check(id: string, fields: Partial<CheckDefinition> = {}): CheckDefinition {
  const source = { kind: 'ttl', ttlMs: 10_000 } as const;
  return { id, name: id, notes: '', serviceId: '', status: 'passing', source, deregisterAfterMs: 0, ...fields };
}

/** Announces the node `n1`, and returns a function that applies further commands without a cluster. */
export function withNode(machine: HealthStateMachine): (command: Command | Uint8Array) => void {
  let ordinal = 0;
  const apply = (command: Command | Uint8Array): void => {
    const stamp = { ordinal: ++ordinal, index: ordinal, clusterMs: 0, wallMs: 0 };
    machine.apply(command instanceof Uint8Array ? command : encodeJson(command), stamp, {
      awaited: false,
      reply() {},
      emit() {},
    });
  };
  const clientUrls = ['dns://0.0.0.0:8600'];
  apply({ op: 'announceNode', node: { name: 'n1', memberId: 1, clusterId: '', clientUrls, peerUrls: ['tcp://10.0.0.1:8300'] } });
  return apply;
}
