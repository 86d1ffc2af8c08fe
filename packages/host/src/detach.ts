// An import would keep this module out of browsers, which have no asynchronous context.
const hooks = (globalThis as { process?: Partial<NodeJS.Process> }).process?.getBuiltinModule?.('node:async_hooks');
/** The context in which this module was loaded. That of a host's creation may already belong to a request. */
const outside = hooks && new hooks.AsyncResource('Quorate');

/**
 * Implements `Host.detach`. One task or timer serves many callers, so it must not inherit the context of the one that happened to
 * schedule it.
 */
export function detach<Result>(run: () => Result): Result {
  return outside === undefined ? run() : outside.runInAsyncScope(run);
}
