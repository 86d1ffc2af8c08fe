const routesWithBody = new Set(['POST /v1/members', 'POST /v1/restores', 'PUT /v1/restores/ID']);
const capacityFields = ['OnDemandThroughput', 'WarmThroughput'];

/** Returns the fields of an API request that DynamoDB acts on, and that this service neither stores nor refuses. */
export function droppedFields(operation: string, json: unknown): readonly string[] | undefined {
  if (operation !== 'CreateTable' && operation !== 'UpdateTable') return undefined;
  const field = (parent: unknown, name: string): unknown => (parent as Record<string, unknown> | null | undefined)?.[name];
  const updates = [field(json, 'GlobalSecondaryIndexUpdates')]
    .flat()
    .flatMap((one) => [field(one, 'Update'), field(one, 'Create')]);
  const parents = [json, field(json, 'GlobalSecondaryIndexes'), updates].flat();
  const dropped = capacityFields.filter((name) => parents.some((parent) => Boolean(field(parent, name))));
  return dropped.length > 0 ? dropped : undefined;
}

/** Returns what a route of the cluster, such as `DELETE /v1/members/ID`, does not read of its request. */
export function unreadParts(route: string, query: URLSearchParams, body: Buffer): readonly string[] {
  const isRead = ([name, value]: [string, string]): boolean =>
    (name === 'table' && / \/v1\/(?:partitions|backup|export)$/u.test(route)) ||
    (name === 'offset' && route === 'PUT /v1/restores/ID') ||
    (name === 'force' && route === 'DELETE /v1/members/ID' && (value === 'true' || value === 'false'));
  const names = [...query].filter((parameter) => !isRead(parameter)).map(([name]) => name);
  return body.length > '{}'.length && !routesWithBody.has(route) ? [...names, 'the body'] : names;
}
