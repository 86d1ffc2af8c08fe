import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import { type Json, randomScalar, randomType, randomValue, type ScalarType, usualTypes, type ValueType } from './values.ts';

type Path = readonly (string | number)[];

const nestedPaths: readonly (readonly [Path, ValueType])[] = [
  [['m', 's'], 'S'],
  [['m', 'n'], 'N'],
  [['m', 'ss'], 'SS'],
  [['m', 'm', 'n'], 'N'],
  [['l', 0], 'N'],
  [['l', 1], 'N'],
  [['l', 7], 'N'],
  [['l', 2, 's'], 'S'],
];

/** Makes the expressions of one request, and collects the names and values that they use. */
export class RandomExpressions {
  private readonly random: SeededRandom;
  private readonly paths: readonly (readonly [Path, ValueType])[];
  private readonly names: Record<string, string> = {};
  private readonly values: Json = {};

  /** `indexKeys` are further attributes, with their types. */
  constructor(random: SeededRandom, indexKeys: Readonly<Record<string, ScalarType>>) {
    this.random = random;
    this.paths = [
      ...Object.entries({ ...usualTypes, ...indexKeys }).map(([name, type]) => [[name], type] as const),
      ...nestedPaths,
    ];
  }

  /** The fields of the request that define the placeholders. Call it after making the expressions. */
  placeholders(): Json {
    return {
      ...(Object.keys(this.names).length > 0 && { ExpressionAttributeNames: this.names }),
      ...(Object.keys(this.values).length > 0 && { ExpressionAttributeValues: this.values }),
    };
  }

  projection(): string {
    return [this.path(), ...this.random.upTo(3, () => this.path())].map(([path]) => path).join(', ');
  }

  condition(depth = 0): string {
    const { random } = this;
    if (depth > 1 || !random.oneIn(3)) return this.predicate();
    const [left, form] = [this.condition(depth + 1), random.pick('AND', 'or', 'OR', 'NOT', '()')];
    if (form === 'NOT') return `NOT ${left.startsWith('NOT') ? `(${left})` : left}`;
    return form === '()' ? `(${left})` : `${left} ${form} ${this.condition(depth + 1)}`;
  }

  keyCondition([name, type]: readonly [string, ScalarType], sortKey?: readonly [string, ScalarType]): string {
    const { random } = this;
    const partition = `${this.name(name)} = ${this.placeholder(randomScalar(random, type, 3))}`;
    if (sortKey === undefined || random.oneIn(3)) return partition;
    const [key, value] = [this.name(sortKey[0]), () => this.placeholder(randomScalar(random, sortKey[1]))];
    const sort = random.pick(
      () => `${key} ${random.pick('=', '<', '<=', '>', '>=')} ${value()}`,
      () => `${value()} ${random.pick('<', '<=', '>', '>=')} ${key}`,
      () => `${key} BETWEEN ${value()} AND ${value()}`,
      () => `begins_with(${key}, ${value()})`,
    )();
    return random.oneIn(4) ? `(${sort}) and ${partition}` : `${partition} AND ${sort}`;
  }

  update(): string {
    const clauses = new Map<string, string[]>();
    for (const [keyword, action] of [this.action(), ...this.random.upTo(2, () => this.action())])
      clauses.set(keyword, [...(clauses.get(keyword) ?? []), action]);
    return [...clauses].map(([keyword, actions]) => `${keyword} ${actions.join(', ')}`).join(' ');
  }

  private predicate(): string {
    const { random } = this;
    const [path, type] = this.path();
    const element = type === 'L' ? 'N' : /^[SNB]S$/.test(type) ? (type[0] as ScalarType) : type;
    const comparator = () => random.pick('=', '<>', '<', '<=', '>', '>=');
    return random.pick(
      () => `${path} ${comparator()} ${this.value(type)}`,
      () => `${path} ${comparator()} ${this.path(type)[0]}`,
      () => `${path} <> ${this.value(type)}`,
      () => `size(${path}) ${comparator()} ${this.value('N')}`,
      () => `${path} BETWEEN ${this.value(type)} AND ${this.value(type)}`,
      () => `${path} IN (${[this.value(type), ...random.upTo(3, () => this.value(type))].join(', ')})`,
      () => `${random.pick('attribute_exists', 'attribute_not_exists')}(${path})`,
      () => `attribute_type(${path}, ${this.placeholder({ S: random.pick<string>(type, type, randomType(random), 'X') })})`,
      () => `begins_with(${path}, ${this.value(type === 'B' ? 'B' : 'S')})`,
      () => `contains(${path}, ${this.value(element)})`,
    )();
  }

  private action(): [keyword: string, action: string] {
    const { random } = this;
    const set = random.pick<ValueType>('SS', 'NS', 'BS');
    const operand = (type: ValueType) =>
      random.pick(
        () => this.value(type),
        () => this.value(type),
        () => this.path(type)[0],
        () => `if_not_exists(${this.path(type)[0]}, ${this.value(type)})`,
      )();
    const assign = ([path, type]: [string, ValueType]): [string, string] => ['SET', `${path} = ${operand(type)}`];
    return random.pick<() => [string, string]>(
      () => assign(this.path()),
      () => assign(this.path()),
      () => ['SET', `${this.path('N')[0]} = ${operand('N')} ${random.pick('+', '-')} ${operand('N')}`],
      () => ['SET', `${this.path('L')[0]} = list_append(${operand('L')}, ${operand('L')})`],
      () => ['REMOVE', this.path()[0]],
      () => ['ADD', `${this.path('N')[0]} ${this.value('N')}`],
      () => [random.pick('ADD', 'delete'), `${this.path(set)[0]} ${this.value(set)}`],
    )();
  }

  /** A path, most often one that has the wanted type, and its usual type. */
  private path(wanted?: ValueType): [text: string, type: ValueType] {
    const isAny = wanted === undefined || this.random.oneIn(15);
    const [path, type] = this.random.pick(...this.paths.filter(([, usual]) => isAny || usual === wanted));
    const steps = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${this.name(step)}`));
    return [steps.join('').slice(1), type];
  }

  private name(name: string): string {
    if (name !== 'name' && !name.includes('.') && !this.random.oneIn(4)) return name;
    const placeholder = `#${name.replace('.', '_')}`;
    this.names[placeholder] = name;
    return placeholder;
  }

  private value(usual: ValueType): string {
    return this.placeholder(randomValue(this.random, this.random.oneIn(15) ? undefined : usual));
  }

  private placeholder(value: Json): string {
    const placeholder = `:v${Object.keys(this.values).length}`;
    this.values[placeholder] = value;
    return placeholder;
  }
}
