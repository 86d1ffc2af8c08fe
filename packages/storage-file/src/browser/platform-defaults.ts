/** Replaces `node/platform-defaults.ts` in a bundle for browsers, where `disk` and `host` have no default. */
export function platformDefaults(): object {
  return {};
}
