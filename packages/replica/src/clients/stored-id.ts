import { ConsensusError, encodeText } from '@quorate/interface';
import { isCommandId, maxIdBytes } from '@quorate/runtime/internal';

/**
 * Returns the id under which a client's command is stored. Each identity has its own ids, because a repetition gets the stored reply,
 * and a used id keeps another command from being applied.
 */
export function storedId(id: string, owner: string): string | ConsensusError {
  const scope = owner === '' ? '' : JSON.stringify(owner);
  if (id !== '' && isCommandId(scope + id)) return scope + id;
  const text = `an id must have 1 to ${maxIdBytes} bytes, of which this client's identity takes ${encodeText(scope).length}. Shorten one of them.`;
  return new ConsensusError('E_USAGE', text, 'not-applied');
}
