import { appendFileSync } from 'node:fs';
import { startRegistry } from '../loopback-registry.mjs';

type Registry = Awaited<ReturnType<typeof startRegistry>>;

/**
 * Starts a second registry, at which the user of `first` is logged in too. `first` stays the default, so a command that ignores the
 * registry that it was given publishes there, where a test can see it.
 */
export async function startSecondRegistry(first: Registry, directory: string): Promise<Registry> {
  const second = await startRegistry(directory);
  appendFileSync(first.env.npm_config_userconfig, `${second.loginSetting}\n`);
  return second;
}
