import type { ServiceProcess } from '../service/run-service.ts';
import type { ServiceDefinition } from '../service/service-definition.ts';

/**
 * Runs one member of a service until a signal or a failure stops it, and resolves with the exit code. It is `runService` of
 * `@quorate/server/service`, which is loaded at the first call, so that a program that only opens a member does not pay for it.
 */
export async function runService(definition: ServiceDefinition, io?: ServiceProcess): Promise<number> {
  return (await import('../service/run-service.ts')).runService(definition, io);
}
