import { expect, it } from 'vitest';
import { SortedNames } from '../../src/machine/keys/sorted-names.ts';

it('keeps names sorted while chunks split and empty', () => {
  const names = Array.from({ length: 5000 }, (_, i) => String((i * 3001) % 5000));
  const sorted = new SortedNames();
  const expectAll = (present: readonly string[]): void => {
    for (const prefix of ['', '0', '19', '2', '4999', '9', 'x'])
      expect([...sorted.withPrefix(prefix)]).toEqual(present.filter((name) => name.startsWith(prefix)).toSorted());
  };
  for (const name of names) sorted.add(name);
  expectAll(names);
  for (const name of names) if (name < '3') sorted.delete(name);
  expectAll(names.filter((name) => name >= '3'));
  for (const name of names) if (name >= '3') sorted.delete(name);
  sorted.add('x');
  expectAll(['x']);
});
