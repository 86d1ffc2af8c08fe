import { join } from 'node:path';
import { software } from '../../../tooling/interop/software.mjs';
import { windowsPath } from './open-wine.mjs';

/**
 * The variables with which programs of this checkout run under Wine. Wine has no junctions, so pnpm cannot install there. The programs use
 * what Linux has installed and built instead, and find the addons for Windows in a folder of their own.
 */
export async function checkoutEnvironment() {
  return { NODE_PATH: windowsPath(join(await software.addonsForWindows(), 'node_modules')), TEST_IS_PREPARED: '1' };
}
