import { isUtf8 } from 'node:buffer';
import { ApiError, invalid } from '../errors.ts';

/** Each of an item's 32 levels takes two of JSON. The exact limit is checked later, with the item. */
const maxDepth = 100;
/** More than any one item can have. Parsing and checking this many blocks the node for about a tenth of a second. */
const maxValues = 500_000;

const [quote, backslash, comma] = [0x22, 0x5c, 0x2c];
/** A square bracket with this bit set is the corresponding brace. */
const braceBit = 0x20;
const [openBrace, closeBrace] = [0x7b, 0x7d];

/** Parses the body of a request. Throws an `ApiError` if it is not JSON, or would take too long to parse. */
export function parseBody(body: Buffer): unknown {
  checkStructure(body);
  if (!isUtf8(body)) throw new ApiError('SerializationException', 'The request body is not valid UTF-8');
  try {
    return JSON.parse(body.toString()) as unknown;
  } catch {
    throw new ApiError('SerializationException', 'The request body is not valid JSON');
  }
}

/** `JSON.parse` cannot be interrupted, and takes seconds for megabytes of tiny values. The node's groups would elect other leaders meanwhile. */
function checkStructure(body: Buffer): void {
  let depth = 0;
  let values = 0;
  for (let i = 0; i < body.length; i++) {
    const byte = body[i] ?? 0;
    if (byte === quote) {
      for (i++; i < body.length && body[i] !== quote; i++) if (body[i] === backslash) i++;
    } else if ((byte | braceBit) === closeBrace) depth--;
    else if (byte === comma || (byte | braceBit) === openBrace) {
      if (byte !== comma && ++depth > maxDepth) throw invalid('Nesting Levels have exceeded supported limits');
      if (++values > maxValues)
        throw invalid(`The request has more than ${maxValues} JSON values. Send fewer items in each request`);
    }
  }
}
