import process from 'node:process';
import type { TestProject } from 'vitest/node';
import { compile } from '../setup/compile.mjs';
import { packageOf, withDependencies, workspaceFolders } from '../setup/repository.mjs';

/** Vitest's global setup: builds what the selected tests start as processes, before the first run and each run of watch mode. */
export async function setup(project: TestProject): Promise<void> {
  const { config, state, logger } = project.vitest;
  // Turbo has built the package and its dependencies, and may be building others right now.
  if (process.env['TURBO_HASH'] !== undefined && config.mode === 'test') return;
  await compile(foldersToBuild(config.mode, state.getPaths()));
  project.onTestsRerun(async (specifications) => {
    const files = specifications.map(({ moduleId }) => moduleId);
    // A type error in a file that is being edited must not end watch mode.
    await compile(foldersToBuild(config.mode, files)).catch((error: Error) =>
      logger.error(`${error.message} Tests that start processes use the last build.`),
    );
  });
}

/** The quick tests of the library and the tooling use only sources, so that a type error does not keep them from running. */
function foldersToBuild(mode: string, files: readonly string[]): string[] {
  if (mode !== 'test') return workspaceFolders();
  const folders = workspaceFolders();
  const tested = files.flatMap((file) => packageOf(file, folders) ?? []);
  return withDependencies(tested.filter((folder) => /^(?:apps|tests)\/[^/]+$/u.test(folder)));
}
