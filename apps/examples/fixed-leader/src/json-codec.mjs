/** @import { MessageCodec } from '@quorate/interface' */
/** @import { Message } from './fixed-leader.mjs' */
import { decodeText, encodeText } from '@quorate/interface';
import { isWellFormed } from './messages.mjs';

/** Encodes heads as JSON, which is slow, but easy to read on the network. Entries follow as raw bytes, as with every codec. @type {MessageCodec<Message>} */
export const fixedLeaderCodec = {
  protocol: 'fixed-leader',
  version: 1,
  encode(message) {
    if (message.kind !== 'offer') return encodeText(JSON.stringify(message));
    return encodeText(JSON.stringify({ ...message, meta: { ...message.meta, core: [...message.meta.core] } }));
  },
  decode(head) {
    try {
      /** @type {Message} */
      const message = JSON.parse(decodeText(head) ?? '', wholeNumbersOnly);
      const read =
        message.kind === 'offer' ? { ...message, meta: { ...message.meta, core: Uint8Array.from(message.meta.core) } } : message;
      return isWellFormed(read, []) ? read : undefined;
    } catch {
      return undefined; // Malformed input from the network must never make the codec throw.
    }
  },
};

/**
 * Refuses the numbers that JSON allows, but no member sends.
 *
 * @param {string} key
 * @param {unknown} value
 */
function wholeNumbersOnly(key, value) {
  if (typeof value !== 'number' || (Number.isSafeInteger(value) && !Object.is(value, -0))) return value;
  throw new RangeError(`${key} is not a whole number`);
}
