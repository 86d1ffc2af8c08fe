import process from 'node:process';

/** Returns the number of seeds or cases to run: a fifth in `npm test`, and all of them with `--thorough` and in every other run. */
export function scaled(count: number): number {
  return process.env['TEST_SIZE'] === 'quick' ? Math.ceil(count / 5) : count;
}
