/** How a situation has ended under one monitor. */
export interface Outcome {
  /** With `one primary`, the named server takes writes and all working servers are copies of it. */
  readonly end: 'one primary' | 'conflict' | 'disorder';
  /** The acknowledged writes that a working server still has, and the others. */
  readonly kept: readonly string[];
  readonly lost: readonly string[];
}

/** Ours is worse if it loses a write that Sentinel keeps, or ends with neither one writable primary nor a reported conflict. */
export function verdictOf(ours: Outcome, sentinel: Outcome): 'worse' | 'same' | 'better' {
  if (ours.end === 'disorder' || ours.lost.some((name) => sentinel.kept.includes(name))) return 'worse';
  return sentinel.end === 'disorder' || sentinel.lost.some((name) => ours.kept.includes(name)) ? 'better' : 'same';
}
