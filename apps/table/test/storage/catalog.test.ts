import { ConsensusError } from '@quorate/interface';
import { expect, test } from 'vitest';
import { Catalog } from '../../src/storage/catalog.ts';

test('a call reaches a recreated table although the directory of its node still shows the deleted one', async () => {
  const openSpace = (name: string, { consistency }) =>
    Promise.resolve({ name, info: () => ({ settings: { id: consistency === 'local' ? 'deleted' : 'recreated' } }) });
  const reached = new Catalog({ openSpace }).using(['t'], ([{ definition }]) =>
    definition.id === 'deleted'
      ? Promise.reject(new ConsensusError('E_NO_SPACE', 'scripted.', 'not-applied'))
      : Promise.resolve(definition.id),
  );
  expect(await reached).toBe('recreated');
});
