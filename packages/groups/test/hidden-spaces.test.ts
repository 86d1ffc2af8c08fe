import { expect, test } from 'vitest';
import { decodeList, encodeJson } from '../src/directory/commands.ts';
import { DirectoryMachine } from '../src/directory/directory-machine.ts';

const reserve = (name: string) => ({
  do: 'reserveSpace',
  id: 'r',
  node: 1,
  name,
  kind: 'k',
  placement: {},
  settings: '12',
  revision: 7,
});

function directoryOf(version: number) {
  const directory = new DirectoryMachine();
  directory.versionActivated(version);
  const apply = (...commands: object[]) => {
    let results = [];
    directory.apply(
      encodeJson(commands),
      { ordinal: 1 },
      { awaited: true, reply: (bytes) => (results = [...decodeList(bytes)]) },
    );
    return results.map((result) => result.code ?? result);
  };
  return { directory, apply };
}

test('the directory refuses a restore until all nodes support it', () => {
  const { directory, apply } = directoryOf(1);
  expect([apply(reserve('a')), directory.groups.size]).toEqual([['E_VERSION'], 0]);
});

test('hidden spaces survive a snapshot, take no other command, and appear together', () => {
  const { directory, apply } = directoryOf(2);
  apply(reserve('a'), reserve('b'), { do: 'reservePartitions', space: 1, starts: ['m'] });
  const [reader, sink] = [directory.snapshot(), directory.restore()];
  for (let chunk = reader.next(100); chunk !== undefined; chunk = reader.next(100)) sink.write(chunk);
  sink.finish();
  expect([directory.spaces.size, directory.hiddenSpaces.size, directory.spaceNamed('a')]).toEqual([0, 2, undefined]);
  expect(apply({ do: 'dropSpace', space: 1, force: true }, { do: 'split', space: 1, group: 1, start: 'c' })).toEqual([
    'E_NO_SPACE',
    'E_NO_SPACE',
  ]);
  expect(apply({ do: 'publishSpaces', id: 'r', count: 2 }, { do: 'abandonSpaces', id: 'r' })).toEqual([0, 0]);
  expect(directory.spaceNamed('a')).toEqual({ id: 1, name: 'a', kind: 'k', placement: {}, settings: '12', revision: 7 });
  expect([directory.hiddenSpaces.size, directory.groups.size, directory.settingsLength]).toEqual([0, 3, 4]);
});

test('a restore that was abandoned midway is not published, and leaves the names to their owners', () => {
  const { directory, apply } = directoryOf(2);
  const abandon = { do: 'abandonSpaces', id: 'r' };
  apply(
    { do: 'createSpace', name: 'a', kind: 'k', placement: {}, settings: '1', exclusive: true },
    reserve('a'),
    abandon,
    reserve('b'),
  );
  expect(apply({ do: 'publishSpaces', id: 'r', count: 2 }, abandon)).toEqual(['E_ABORTED', 0]);
  expect([directory.spaceNamed('a')?.id, directory.groups.size, directory.settingsLength]).toEqual([1, 1, 1]);
});
