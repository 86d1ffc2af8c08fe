/** True if a text from a peer has the form of a history id. */
export function isHistoryId(text: string | undefined): text is string {
  return text !== undefined && /^[0-9a-f]{1,64}$/u.test(text);
}
