/**
 * Replaces the last random digits of a new disk id. Releases have written it since Preview 5, so a data directory without it may have
 * entries that were applied by the rules of an earlier release.
 */
export const commandIdDiskMark = '00001d01';
