// A writer looks into its files with these functions, and fails unless they have the format that it is meant to record.
import { Buffer } from 'node:buffer';
import { readdirSync, readFileSync } from 'node:fs';

/** Returns the paths below the current folder that match. */
export function storedFiles(pattern) {
  return readdirSync('.', { recursive: true, encoding: 'utf8' }).filter((file) => pattern.test(file));
}

export const snapshotFiles = () => storedFiles(/\.snapshot$/u);

/** Counts how often a text or a list of bytes occurs in the journals. */
export function countInJournal(content) {
  const sought = Buffer.from(content).toString('latin1');
  return storedFiles(/\.seg$/u).reduce((count, file) => count + readFileSync(file, 'latin1').split(sought).length - 1, 0);
}

/** Returns the note of a plain state's snapshot, or '' if none has this field. It is stored in base 4, with white space as digits. */
export function snapshotNote(field = 'fields') {
  const snapshots = snapshotFiles().map((file) => readFileSync(file, 'latin1'));
  const [digits = ''] = /[ \t\n\r]{40,}/u.exec(snapshots.join()) ?? [];
  // The bytes before the note may happen to be white space too.
  const readings = [0, 1, 2, 3].map((skipped) => decodeBase4(digits.slice(skipped)));
  return readings.find((text) => text.includes(`"${field}"`)) ?? '';
}

function decodeBase4(digits) {
  const byteOf = (four) => four.split('').reduce((byte, digit, i) => byte + ' \t\n\r'.indexOf(digit) * 4 ** i, 0);
  return Buffer.from((digits.match(/.{4}/gsu) ?? []).map(byteOf)).toString();
}
