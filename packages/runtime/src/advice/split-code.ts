/** Splits a message of the form `E_NAME: text`. If it has no code, the whole message is the text. */
export function splitCode(message: string): { readonly code: string | undefined; readonly text: string } {
  const code = /^E_[A-Z_]+(?=: )/u.exec(message)?.[0];
  return { code, text: code === undefined ? message : message.slice(code.length + ': '.length) };
}

/** Returns the message of an error without its code. */
export function textOf({ message }: Error): string {
  return splitCode(message).text;
}
