/**
 * The health-check service `quorate-health`: Consul's API and DNS, and failover of Redis behind Sentinel's port.
 *
 * @packageDocumentation
 */

export { healthService } from './health-service.ts';
