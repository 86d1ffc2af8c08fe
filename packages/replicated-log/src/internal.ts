// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { appendBatch, appendEpochs, compactLog, truncateLog } from './log/entry-log.ts';
