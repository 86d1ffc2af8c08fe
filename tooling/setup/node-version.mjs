import process from 'node:process';
import { Problem } from './problem.mjs';

/** True if a version such as `26.15.1` is at least the minimum of a range such as `>=26`. */
export function reaches(version, range) {
  const floor = numbers(range);
  const have = numbers(version);
  for (let at = 0; at < floor.length; at++) {
    const difference = (have[at] ?? 0) - floor[at];
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/** Throws if the tools do not run on this version of Node. */
export function checkNode(range, version = process.versions.node) {
  if (reaches(version, range)) return;
  throw new Problem(
    `This is Node ${version}; Quorate needs ${range}.`,
    'install Node 26 or newer (https://nodejs.org) and run the command again.',
  );
}

function numbers(text) {
  return text
    .replace(/^[^0-9]+/, '')
    .split('.')
    .map(Number);
}
