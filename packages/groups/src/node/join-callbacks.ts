/** Starts all steps, and calls `done` once each of them has called back. */
export function joinCallbacks(steps: readonly ((done: () => void) => void)[], done: () => void): void {
  let left = steps.length + 1;
  const finishOne = (): void => {
    if (--left === 0) done();
  };
  for (const step of steps) step(finishOne);
  finishOne();
}
