/** Returns how many bytes a padded base64 text stands for. */
export function base64Length(text: string): number {
  return (text.length / 4) * 3 - (text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0);
}

/** Whether a text is padded base64 whose unused last bits are zero, so that no other text stands for the same bytes. */
export function isCanonicalBase64(text: string): boolean {
  if (text.length % 4 !== 0 || /[^A-Za-z0-9+/=]/.test(text)) return false;
  const padding = text.indexOf('=');
  return padding < 0 || /^(?:[AQgw]==|[AEIMQUYcgkosw048]=)$/.test(text.slice(Math.max(padding - 1, 0)));
}
