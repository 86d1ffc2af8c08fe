/** Rewrites the advice of `E_ENGINE` for the operator of a service. */
export function inEngineFlagTerms(text: string): string {
  return text.replace(/the option engine: (\w+)\(\)/u, '--engine $1');
}
