import type { SeededRandom } from '../../../oracle/seeded-random.ts';

export type Json = Record<string, unknown>;
export type ScalarType = 'S' | 'N' | 'B';
export type ValueType = ScalarType | `${ScalarType}S` | 'BOOL' | 'NULL' | 'L' | 'M';

/** Few values, so that conditions often hold and keys collide. They include prefixes of each other, and several spellings of numbers. */
const scalars: Readonly<Record<ScalarType, readonly string[]>> = {
  S: ['a', 'ab', 'b', 'a\u0000', 'B', 'abc', 'é', '日本'],
  N: ['1', '-1.50', '0', '2e1', '0.001', '3', '-20', '12345678901234567890.123456789'],
  B: ['\u0001', '\u0001\u0000', '\u0000', 'a', '\u007F', 'ab', '\u0001\u0002', 'b'].map((bytes) => btoa(bytes)),
};

/** The usual type of each attribute. Others occur too, but with these most updates are valid. */
export const usualTypes: Readonly<Record<string, ValueType>> = {
  s: 'S',
  n: 'N',
  b: 'B',
  ok: 'BOOL',
  nil: 'NULL',
  ss: 'SS',
  ns: 'NS',
  bs: 'BS',
  l: 'L',
  m: 'M',
  'a.b': 'N',
  name: 'S',
};

export function randomScalar(random: SeededRandom, type: ScalarType, choices = 8): Json {
  return { [type]: random.pick(...scalars[type].slice(0, choices)) };
}

export function randomType(random: SeededRandom): ValueType {
  return random.pick(...Object.values(usualTypes));
}

export function randomValue(random: SeededRandom, type = randomType(random), depth = 0): Json {
  const inner = (usual: ValueType) => randomValue(random, depth < 2 && random.oneIn(4) ? undefined : usual, depth + 1);
  if (type === 'BOOL') return { BOOL: true };
  if (type === 'NULL') return { NULL: true };
  if (type === 'L') return { L: random.upTo(4, () => inner('N')) };
  if (type === 'M')
    return {
      M: Object.fromEntries(['s', 'n', 'ss'].filter(() => !random.oneIn(3)).map((name) => [name, inner(usualTypes[name])])),
    };
  if (type === 'S' || type === 'N' || type === 'B') return randomScalar(random, type);
  const element = () => random.pick(...scalars[type[0] as ScalarType].slice(0, 4));
  return { [type]: [...new Set([element(), ...random.upTo(2, element)])] };
}

/** dynalite's expressions take these values for absent ones, so they occur only in an attribute that no expression names. */
const blanks = { L: [{ BOOL: false }, { S: '' }, { B: '' }] };

/** The attributes of an item other than its keys. The padding makes the tables split. */
export function randomAttributes(random: SeededRandom): Json {
  const present = Object.entries(usualTypes).filter(() => !random.oneIn(4));
  const attributes = present.map(([name, type]) => [name, randomValue(random, random.oneIn(10) ? undefined : type)]);
  return { ...Object.fromEntries(attributes), blanks, padding: { S: 'x'.repeat(random.pick(0, 400, 4400, 9400)) } };
}

export function invalidValue(random: SeededRandom): unknown {
  const numbers = ['', 'x', '1e126', '1e-131', '1'.repeat(39), '1 ', '0x1'].map((N) => ({ N }));
  const sets = [
    { SS: [] },
    { NS: [] },
    { BS: [] },
    { SS: ['a', 'a'] },
    { NS: ['1', '1.0'] },
    { BS: ['YQ==', 'YQ=='] },
    { NS: ['x'] },
  ];
  const shapes = [{}, { X: 'a' }, { S: 'a', N: '1' }, { NULL: false }, { L: [{}] }, { M: { a: { N: 'x' } } }];
  return random.pick<unknown>(...numbers, ...sets, ...shapes, { B: 'a' }, { S: 1 }, { L: 'a' }, 'a');
}
