/** Formats a virtual time, such as "1.520 s". */
export function timeText(ms: number): string {
  return `${(ms / 1000).toFixed(3)}\u00A0s`;
}

/** Formats a duration with the digits that matter. */
export function durationText(ms: number): string {
  return ms >= 1000 ? `${Number((ms / 1000).toFixed(2))}\u00A0s` : `${Number(ms.toFixed(ms < 10 ? 1 : 0))}\u00A0ms`;
}

/** Separates thousands in the same way in every locale. */
export function countText(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/gu, '\u202F');
}
