import { ApiError, invalid } from '../errors.ts';
import { checkItem, checkValue } from '../values/check-value.ts';
import { newItem } from '../values/value.ts';
import type { Item } from '../values/value.ts';
import { shorten } from './findings.ts';
import { asObject, text } from './shapes.ts';
import type { Shape } from './shapes.ts';

function isInvalid(error: unknown): error is ApiError {
  return error instanceof ApiError && error.type === 'ValidationException';
}

/** Attribute values by name. `explain` words the error for the parameter that holds them. */
function attributes(explain: (error: ApiError, json: unknown) => ApiError): Shape<Item> {
  return (json, findings) => {
    try {
      return checkItem(json);
    } catch (error) {
      if (!isInvalid(error)) throw error;
      if (findings.isClean) findings.defer(explain(error, json));
      return newItem();
    }
  };
}

export const item: Shape<Item> = attributes((error) => error);

/** DynamoDB names the parameter only for mistakes that are not about numbers or repetitions. */
export const startKey: Shape<Item> = attributes((error) =>
  /number|numeric|duplicates/i.test(error.message) ? error : invalid(`The provided starting key is invalid: ${error.message}`),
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

export const expressionNames: Shape<Readonly<Record<string, string>>> = (json, findings) => {
  const given = asObject(json);
  const names = Object.create(null) as Record<string, string>;
  for (const key of Object.keys(given)) names[key] = findings.at({ member: key }, anyText, given[key]);
  return names;
};
