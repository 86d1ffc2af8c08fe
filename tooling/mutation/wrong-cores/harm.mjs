import { stories } from './stories.mjs';

/** What a client can suffer, by the message with which a group reports it. A broken rule of the contract alone does not count. */
const harms = {
  'an acknowledged entry is lost': /a settled leader has applied every entry that was acknowledged/u,
  'two members apply different entries': /members apply the same entries/u,
  'a read is stale': /a read index covers every entry/u,
  'the group never recovers': /within the time limit/u,
};

/** Runs the variations of a story, and returns the first harm that a core does, or undefined. Throws if the story fails otherwise. */
export function harmOf(kind, story) {
  if (!Object.hasOwn(stories, story)) throw new Error(`there is no story "${story}" in stories.mjs`);
  let other;
  for (let seed = 1; seed <= 12; seed++) {
    try {
      stories[story](kind, seed);
    } catch (error) {
      const harm = Object.keys(harms).find((name) => harms[name].test(error.message));
      if (harm !== undefined) return harm;
      other ??= error;
    }
  }
  if (other !== undefined) throw other;
  return undefined;
}
