import type { ReadReport } from '@quorate/interface';

/**
 * All values of `ReadReport.method`. A method's position in this list is its number on the wire, so new methods may only be
 * appended.
 */
export const reportedMethods: readonly ReadReport['method'][] = [
  'local',
  'session',
  'log',
  'read-index',
  'quorum',
  'lease',
  'sync',
];
