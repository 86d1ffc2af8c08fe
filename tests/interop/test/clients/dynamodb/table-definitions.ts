/** The key of a table or an index, from the names of its partition key and its sort key. */
export function keySchema(...names: string[]): object[] {
  return names.map((AttributeName, position) => ({ AttributeName, KeyType: position === 0 ? 'HASH' : 'RANGE' }));
}

/** `AttributeDefinitions`, from the type of each name. */
export function attributes(types: Readonly<Record<string, string>>): object[] {
  return Object.entries(types).map(([AttributeName, AttributeType]) => ({ AttributeName, AttributeType }));
}

/** An index. `projected` is a type of projection, or the attributes to include. */
export function index(IndexName: string, key: readonly string[], projected: string | string[] = 'ALL'): object {
  const Projection = Array.isArray(projected)
    ? { ProjectionType: 'INCLUDE', NonKeyAttributes: projected }
    : { ProjectionType: projected };
  return { IndexName, KeySchema: keySchema(...key), Projection };
}

/** A request for a table of orders, with a global and a local index. */
export function ordersTable(TableName: string): object {
  return {
    TableName,
    BillingMode: 'PAY_PER_REQUEST',
    AttributeDefinitions: attributes({ customer: 'S', id: 'N', stage: 'S', price: 'N' }),
    KeySchema: keySchema('customer', 'id'),
    GlobalSecondaryIndexes: [index('by-stage', ['stage', 'id'], ['price'])],
    LocalSecondaryIndexes: [index('by-price', ['customer', 'price'], 'KEYS_ONLY')],
  };
}
