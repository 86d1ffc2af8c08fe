import { checkCallOptions, checkListenerOptionNames } from '@quorate/runtime/internal';

/** Returns the option `timeoutMs` of `close`. A program may pass `close` itself as a listener, which then gets any argument. */
export function closeTimeoutMs(options: unknown): number | undefined {
  checkListenerOptionNames('close', options, ['timeoutMs']);
  const timeoutMs = (options as { readonly timeoutMs?: number } | null | undefined)?.timeoutMs ?? undefined;
  checkCallOptions({ timeoutMs }, 0);
  return timeoutMs;
}
