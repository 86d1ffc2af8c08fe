import { isUtf8 } from 'node:buffer';
import { ApiError, invalid } from '../errors.ts';
import { requestLimits } from './request-memory.ts';

/** Each of an item's 32 levels takes two of JSON. The exact limit is checked later, with the item. */
const maxDepth = 100;

const [quote, backslash, comma] = [0x22, 0x5c, 0x2c];
/** A square bracket with this bit set is the corresponding brace. */
const braceBit = 0x20;
const [openBrace, closeBrace] = [0x7b, 0x7d];

/** Parses the body of a request. Throws an `ApiError` if it is not JSON, or would take too long to parse. */
export function parseBody(body: Buffer, maxValues: number = requestLimits(Infinity).maxJsonValues): unknown {
  if (!isUtf8(body)) throw new ApiError('SerializationException', 'The request body is not valid UTF-8');
  const text = body.toString();
  checkStructure(text, maxValues);
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw new ApiError('SerializationException', 'The request body is not valid JSON');
  }
}

/** `JSON.parse` cannot be interrupted, and takes seconds for megabytes of tiny values. The node's groups would elect other leaders meanwhile. */
function checkStructure(text: string, maxValues: number): void {
  let depth = 0;
  let values = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code === quote) i = endOfString(text, i);
    else if ((code | braceBit) === closeBrace) depth--;
    else if (code === comma || (code | braceBit) === openBrace) {
      if (code !== comma && ++depth > maxDepth) throw invalid('Nesting Levels have exceeded supported limits');
      if (++values > maxValues)
        throw invalid(`The request has more than ${maxValues} JSON values. Send fewer items in each request`);
    }
  }
}

/** Returns the position of the quote that ends the string at `start`, or the end of the text. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let escapes = 0;
    while (text.charCodeAt(end - 1 - escapes) === backslash) escapes++;
    if (escapes % 2 === 0) return end;
  }
  return text.length;
}
