/**
 * The table service `quorate-table`: DynamoDB's API on partitions that are replicated across machines, zones or regions.
 *
 * @packageDocumentation
 */

export { tableService } from './server/table-service.ts';
