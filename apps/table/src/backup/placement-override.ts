import type { SavedSpace } from '@quorate/server/internal';
import type { Tag } from '../requests/table-requests.ts';
import { definitionOf, settingsOf } from '../tables/stored-definition.ts';
import { checkLength } from '../tables/table-spaces.ts';
import { placementOf, withTags } from '../tables/tags.ts';

/** Converts the entries of `--placement`, such as `replicas=3`, to tags. Throws an `ApiError` if they are no placement. */
export function placementTags(entries: readonly string[]): Tag[] {
  const tags = (entries.join() === 'default' ? [] : entries).map((entry) => {
    const [name, ...value] = entry.split('=');
    return { Key: `quorate:${name}`, Value: value.join('=') };
  });
  placementOf(withTags([], tags));
  return tags;
}

/** Replaces a table's placement, and the tags that stand for it. */
export function withPlacement(space: SavedSpace, added: readonly Tag[]): SavedSpace {
  const saved = definitionOf(JSON.parse(space.settings));
  const others = saved.tags.filter(([key]) => !/^quorate:/iu.test(key));
  const definition = { ...saved, tags: withTags(others, added) };
  checkLength(definition);
  return { ...space, placement: placementOf(definition.tags), settings: JSON.stringify(settingsOf(definition)) };
}
