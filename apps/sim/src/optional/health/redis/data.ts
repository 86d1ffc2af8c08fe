/** A server's data, as the chain of the writes that made it. Each write adds one key. */
export interface Data {
  readonly keys: number;
  readonly before?: Data;
}

/** The data of an empty server. */
export const noData: Data = { keys: 0 };

/** True if `whole` has every write of `part`. */
export function includes(whole: Data, part: Data): boolean {
  let data = whole;
  while (data.before !== undefined && data.keys > part.keys) data = data.before;
  return data === part;
}
