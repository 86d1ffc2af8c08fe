/** All leaderships share the counter, because a campaign may re-enter a grant of its session that has had proclamations. */
let latest = 0;

/** Returns the `proclaim` of one leadership. It numbers its requests, so that the service ignores a copy that arrives after a later one. */
export function numberedProclaim(send: (fields: object) => Promise<unknown>): (value: string) => Promise<void> {
  return async (value) => {
    await send({ value, sequence: ++latest });
  };
}
