import module from 'node:module';

/**
 * Registers the synchronous `resolve` and `load` hooks of a module. Node 20 has only `register`, which Node 26 deprecates.
 *
 * @param {string} url
 */
export async function registerHooks(url) {
  if (module.registerHooks === undefined) module.register(url);
  else module.registerHooks(await import(url));
}
