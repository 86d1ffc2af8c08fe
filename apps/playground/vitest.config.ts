// Without this file, Vitest would take the page's vite.config.ts.
export { default } from '../../vitest.config.ts';
