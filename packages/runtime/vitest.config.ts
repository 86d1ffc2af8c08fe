// Vitest looks for its configuration only in the folder where it runs.
export { default } from '../../vitest.config.ts';
