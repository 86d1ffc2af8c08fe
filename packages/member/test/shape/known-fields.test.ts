import { expect, test } from 'vitest';
import { nextKnownFields } from '../../src/state/shape/known-fields.ts';
import { StateShape } from '../../src/state/shape/state-shape.ts';
import { shop } from './shop.ts';

test('a version forgets only the fields that neither the data nor the program has', () => {
  const situation = { fields: { gone: {}, kept: {}, own: {} }, own: { own: {} }, deleted: [] };
  expect(nextKnownFields({ ...situation, state: { kept: 1 } }, [])).toEqual({
    fields: { kept: {}, own: {} },
    unattended: ['state.kept'],
  });
  expect(nextKnownFields({ ...situation, state: {} }, [])).toStrictEqual({ fields: { own: {} } });
});

test.each([
  ['an unedited state', false, 1, false],
  ['an edited state', true, 1, true],
  ['an edited state with very many fields', true, 1000, false],
])(
  'the first patch of a process repeats the known fields of %s only where members may disagree',
  (_, isEdited, count, repeats) => {
    const objectOf = (value) => Object.fromEntries(Array.from({ length: count }, (__, i) => [`f${i}`, value]));
    const [state, fields] = [objectOf(1), objectOf({})];
    const shape = new StateShape(shop(state), { state, version: 1 });
    shape.adoptName(isEdited ? 'shop from {}' : shape.name);
    shape.restored({ fields }, true);
    expect(shape.additions(state)).toEqual(repeats ? { known: { fields }, defaults: [], isNeeded: false } : undefined);
    shape.beforePatch({ fields });
    expect(shape.additions(state)).toBeUndefined();
  },
);
