/** A field of a message, for programs that convert messages without knowing them. */
export type FieldSchema = {
  /** As in etcd's .proto files and JSON answers, such as `range_end`. */
  readonly name: string;
  /** The other name that JSON requests may use, such as `rangeEnd`. */
  readonly camelName: string;
  readonly number: number;
  readonly repeated: boolean;
  /** Of the fields with the same `oneof`, a message has at most one. */
  readonly oneof?: string;
} & (
  | { readonly kind: 'bool' | 'bytes' | 'string' | 'int64' | 'uint64' | 'uint32' }
  | { readonly kind: 'enum'; readonly names: readonly string[] }
  | { readonly kind: 'message'; readonly message: string }
);
