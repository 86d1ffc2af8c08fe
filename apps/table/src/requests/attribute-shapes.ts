import { ApiError, invalid } from '../errors.ts';
import { checkAttributeName, checkItem, checkValue } from '../values/check-value.ts';
import { newItem } from '../values/value.ts';
import type { Item, Value } from '../values/value.ts';
import { shorten } from './findings.ts';
import { asObject, text } from './shapes.ts';
import type { Shape } from './shapes.ts';

function isInvalid(error: unknown): error is ApiError {
  return error instanceof ApiError && error.type === 'ValidationException';
}

/** Defers the `ValidationException` of a check. `explain` words it for the parameter that holds the value. */
function deferring<T>(
  check: (json: unknown) => T,
  standIn: T,
  explain = (error: ApiError, _json: unknown): ApiError => error,
): Shape<T> {
  return (json, findings) => {
    try {
      return check(json);
    } catch (error) {
      if (!isInvalid(error)) throw error;
      if (findings.isClean) findings.defer(explain(error, json));
      return standIn;
    }
  };
}

/** Attribute values by name. */
function attributes(explain: (error: ApiError, json: unknown) => ApiError): Shape<Item> {
  return deferring(checkItem, newItem(), explain);
}

export const attributeValue: Shape<Value> = deferring(checkValue, { NULL: true });

export const item: Shape<Item> = attributes((error) => error);

/** DynamoDB names the parameter only for mistakes that are not about numbers or repetitions. */
export const startKey: Shape<Item> = attributes((error) =>
  error.subject === 'number' || error.subject === 'duplicates'
    ? error
    : invalid(`The provided starting key is invalid: ${error.message}`),
);

export const expressionValues: Shape<Item> = attributes((whole, json) => {
  for (const [key, value] of Object.entries(asObject(json))) {
    try {
      checkValue(value);
    } catch (error) {
      if (!isInvalid(error)) throw error;
      return invalid(`ExpressionAttributeValues contains invalid value: ${error.message} for key ${shorten(key)}`);
    }
  }
  return whole;
});

const anyText = text();
const checkedName = deferring((json) => checkAttributeName(json as string), '');

export const attributeName: Shape<string> = (json, findings) => checkedName(anyText(json, findings), findings);

export const expressionNames: Shape<Readonly<Record<string, string>>> = (json, findings) => {
  const given = asObject(json);
  const names = Object.create(null) as Record<string, string>;
  for (const key of Object.keys(given)) names[key] = findings.at({ member: key }, anyText, given[key]);
  return names;
};
