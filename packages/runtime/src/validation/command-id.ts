import { argumentError, describeValue, encodeText } from '@quorate/interface';

/** The maximum length of a command's id in UTF-8. It is part of the log format. */
export const maxIdBytes = 128;

/** True if the value can be the id of a command. */
export function isCommandId(id: unknown): boolean {
  // UTF-8 cannot represent half of a surrogate pair, so different ids would become equal.
  return typeof id === 'string' && id !== '' && encodeText(id).length <= maxIdBytes && !/\p{Surrogate}/u.test(id);
}

/** Throws `E_USAGE` unless the value is absent or can be the id of a command. */
export function checkCommandId(id: unknown): void {
  if (id === undefined || isCommandId(id)) return;
  const got = typeof id === 'string' ? JSON.stringify(id.slice(0, 200)) : describeValue(id);
  throw argumentError(`the option "id" must be a text of 1 to ${maxIdBytes} bytes in UTF-8, such as a UUID, got ${got}.`);
}
