/** An array whose mutating methods cannot be called. Unlike a `ReadonlyArray`, it may be passed to a function that takes an array. */
interface ListView<Item> extends Array<Item> {
  readonly [index: number]: Item;
  readonly length: number;
  copyWithin(this: never, ...given: never[]): this;
  fill(this: never, ...given: never[]): this;
  pop(this: never): Item | undefined;
  push(this: never, ...items: Item[]): number;
  reverse(this: never): Item[];
  shift(this: never): Item | undefined;
  sort(this: never, compare?: (a: Item, b: Item) => number): this;
  splice(this: never, start: number, count?: number, ...items: Item[]): Item[];
  unshift(this: never, ...items: Item[]): number;
}

type Locked<T> = T extends (infer Item)[]
  ? Item[] extends T
    ? ListView<Locked<Item>>
    : T
  : T extends string | number | boolean
    ? T
    : T extends object
      ? { readonly [Key in keyof T]: Locked<T[Key]> }
      : T;

type Unlocked<T> = T extends (infer Item)[]
  ? ListView<Item> extends T
    ? Unlocked<Item>[]
    : T
  : T extends string | number | boolean
    ? T
    : T extends object
      ? { -readonly [Key in keyof T]: Unlocked<T[Key]> }
      : T;

/** The state as `read` and `watch` show it. It cannot be modified, but it is assignable to `State`. */
export type StateView<State> = Locked<State> extends infer View extends State ? View : State;

/** The copy of a result that `read` and `watch` return, which the caller may modify. */
export type CopyOf<Result> = Unlocked<Result> extends infer Copy extends Result ? Copy : Result;
