import { isFailure } from '@quorate/interface';
import { protocolsOf } from '@quorate/member/internal';
import type { ProtocolParts } from '../bootstrap/load-parts.ts';
import type { Parts } from './parts.ts';

/** Returns the entry of `protocols` that takes the place of a built-in protocol, if the core is chosen by that name. */
export function listedProtocol(protocols: Parts['protocols'], core: unknown = 'raft'): ProtocolParts | undefined {
  let listed: ProtocolParts | undefined;
  if (typeof core === 'string') protocolsOf(protocols).load(core, (found) => (listed = isFailure(found) ? undefined : found));
  return listed;
}
