import { encodeText } from '@quorate/interface';
import { hashedHealthMachine } from './health-machine.ts';
import { HealthWorkload } from './health-workload.ts';
import { isKeyWrite } from './sessions/session-client.ts';
import type { ServiceUnderTest } from '../../service-under-test.ts';

/** The health-check service, with its agents. */
export const healthUnderTest: ServiceUnderTest = {
  name: 'health',
  stateMachine: hashedHealthMachine,
  isUnique: isKeyWrite,
  // No session has this id, so the command changes nothing.
  loadCommand: (ordinal, bytes) =>
    encodeText(JSON.stringify({ op: 'destroySession', id: `load ${ordinal} `.padEnd(bytes, '.') })),
  workload: (scene) => new HealthWorkload(scene),
};
