/** The compiler shows this text for a call that would modify the state. */
type Refusal = 'a copy of the array, because only commands may modify the state';

/** An array whose mutating methods cannot be called. Unlike a `ReadonlyArray`, it may be passed to a function that takes an array. */
interface ListView<Item> extends Array<Item> {
  readonly [index: number]: Item;
  readonly length: number;
  /** Exists only in the type. A variable that is assigned an ordinary array is narrowed to that, because the array lacks this field. */
  readonly '~view': true;
  copyWithin(this: Refusal, ...given: never[]): this;
  fill(this: Refusal, ...given: never[]): this;
  pop(this: Refusal): Item | undefined;
  push(this: Refusal, ...items: Item[]): number;
  reverse(this: Refusal): Item[];
  shift(this: Refusal): Item | undefined;
  sort(this: Refusal, compare?: (a: Item, b: Item) => number): this;
  splice(this: Refusal, start: number, count?: number, ...items: Item[]): Item[];
  unshift(this: Refusal, ...items: Item[]): number;
}

// Lists are written as array types and not as mapped types, because only the former may be recursive, as a type for JSON is.
type Locked<T> = T extends string | number | boolean
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Item[] extends T
      ? readonly Locked<Item>[]
      : Item[] extends T
        ? ListView<Locked<Item>> | Locked<Item>[]
        : T
    : T extends object
      ? { readonly [Key in keyof T]: Locked<T[Key]> }
      : T;

/** This alias makes both halves of a locked array the same type. Its condition keeps its name out of the messages of the compiler. */
type UnlockedList<Item> = [Item] extends [unknown] ? Unlocked<Item>[] : never;

/** A tuple directly within a tuple is left as it is, because the mapping of a recursive tuple would never end. */
type Unlocked<T, IsInTuple = false> = T extends string | number | boolean
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Item[] extends T
      ? readonly Unlocked<Item>[]
      : ListView<Item> extends T
        ? UnlockedList<Item>
        : IsInTuple extends true
          ? T
          : { [Position in keyof T]: Unlocked<T[Position], true> }
    : T extends object
      ? { -readonly [Key in keyof T]: Unlocked<T[Key]> }
      : T;

/** The state as `read` and `watch` show it. It cannot be modified, but it is assignable to `State`. */
export type StateView<State> = Locked<State> extends infer View extends State ? View : State;

/** The copy of a result that `read` and `watch` return, which the caller may modify. */
export type CopyOf<Result> = Unlocked<Result> extends infer Copy extends Result ? Copy : Result;
