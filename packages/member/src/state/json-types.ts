// The types with which the compiler refuses what a member would refuse when it runs. They follow `plainProblem`.

type Leaf = string | number | boolean | null | undefined | void;

/** Says what a type is, if it is none that JSON has at its top level. */
type Kind<T> = T extends bigint
  ? 'a bigint: use a number or a string'
  : T extends symbol
    ? 'a symbol: use a string'
    : T extends { getTime(): number }
      ? 'a Date: use milliseconds or an ISO string'
      : T extends ReadonlyMap<unknown, unknown>
        ? 'a Map: use an object'
        : T extends ReadonlySet<unknown>
          ? 'a Set: use an array'
          : T extends PromiseLike<unknown>
            ? 'a Promise: the function must not be async'
            : T extends ArrayBufferView | ArrayBuffer
              ? 'binary data: use a base64 string'
              : T extends (...given: never) => unknown
                ? 'a function or a method: use data alone, without classes'
                : never;

/** The next lower number. A recursive type has shown all its parts long before the depth ends. */
type Lower = [never, 0, 1, 2, 3, 4, 5, 6, 7];

/** The path to each part of a type that is not JSON, followed by what it is. `never` if there is none, and for `any` and `unknown`. */
type Problem<T, Depth extends number = 8> = [Depth] extends [never]
  ? never
  : unknown extends T
    ? never
    : T extends Leaf
      ? never
      : [Kind<T>] extends [never]
        ? T extends readonly (infer Item)[]
          ? `[]${Problem<Item, Lower[Depth]>}`
          : {
              [Key in keyof T]-?: `.${string extends Key ? '*' : Key & (string | number)}${Problem<T[Key], Lower[Depth]>}`;
            }[keyof T]
        : ` is ${Kind<T>}`;

/** The message for a type that is not JSON, or `never`. */
export type NotJson<T, Name extends string> = `Not JSON: ${Name}${Problem<T> & string}`;

/**
 * `initial` if there is no message, and otherwise `any`. In a generic function the message is not known yet. The compiler then assumes the
 * branch that is not `any`, and so accepts the definition. With `name` in that place, it would refuse every generic one.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- as explained above
type Verdict<Message> = [Message] extends [never] ? 'initial' : any;

/** `any` takes both branches. */
type CheckedKeys<Key> = Key extends 'initial' ? 'initial' : 'name';

/** A type that a definition has only if there is no message. Otherwise its `name`, which is no object, fails with that message. */
export type Refusing<Message> = { readonly [Key in CheckedKeys<Verdict<Message>>]: Message | object };
