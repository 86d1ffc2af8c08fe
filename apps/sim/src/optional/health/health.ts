import type { Registration } from '../registration.ts';
import { healthBugs } from './health-bugs.ts';
import { healthUnderTest } from './health-under-test.ts';

export const health: Registration = { workloads: [healthUnderTest], bugs: healthBugs };
