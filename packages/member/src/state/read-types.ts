/**
 * Lists are written as array types and not as mapped types, because only the former may be recursive, as a type for JSON is. A tuple
 * directly within a tuple is left as it is, because the mapping of a recursive tuple would never end.
 */
type Writable<T, IsInTuple = false> = T extends string | number | boolean
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Item[] extends T
      ? readonly Writable<Item>[]
      : Item[] extends T
        ? Writable<Item>[]
        : IsInTuple extends true
          ? T
          : { [Position in keyof T]: Writable<T[Position], true> }
    : T extends object
      ? { -readonly [Key in keyof T]: Writable<T[Key]> }
      : T;

/** The copy of a result that `read` and `watch` return, which the caller may modify. */
export type ResultCopy<Result> = Writable<Result> extends infer Copy extends Result ? Copy : Result;

/**
 * Selects a result whose copy the compiler can compute. A function with a generic result does not match, and takes the next overload.
 * The state has no read-only type, because the function's own copies of the state would get that type too.
 */
export type Selector<State, Result> = ((state: State) => Result) & NoInfer<(state: State) => ResultCopy<Result>>;
