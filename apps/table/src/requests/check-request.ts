import { Findings } from './findings.ts';
import type { ItemRequests } from './item-requests.ts';
import { itemShapes } from './item-shapes.ts';
import type { Shape } from './shapes.ts';
import type { TableRequests } from './table-requests.ts';
import { tableShapes } from './table-shapes.ts';

/** The checked request of each operation, with DynamoDB's names for the fields. */
export interface Requests extends ItemRequests, TableRequests {}

export type Operation = keyof Requests;

const shapes: { readonly [Op in Operation]: Shape<Requests[Op]> } = { ...itemShapes, ...tableShapes };

export function isOperation(name: string): name is Operation {
  return Object.hasOwn(shapes, name);
}

/**
 * Checks the shape of a request, and returns a copy without nulls and unknown fields, with canonical attribute values, and with the name of a
 * table in place of its ARN. Throws a `SerializationException` for a wrong JSON type, and a `ValidationException` for any other mistake.
 * Expressions, sizes of items, and all that depends on a table are left to the caller.
 */
export function checkRequest<Op extends Operation>(operation: Op, json: unknown): Requests[Op] {
  const findings = new Findings();
  const request = shapes[operation](json, findings);
  findings.throwIfAny();
  return request;
}
