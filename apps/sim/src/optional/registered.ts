import { health } from './health/health.ts';
import { nodes } from './nodes/nodes.ts';
import type { Registration } from './registration.ts';

/** The optional parts. The rest of the simulator reaches them only through this list and `registered-marks.ts`, which `npm run tidy` checks. */
export const registered: readonly Registration[] = [health, nodes];
