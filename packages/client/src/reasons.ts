import type { ConsensusErrorCode } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';
import type { Reason } from './operation.ts';

export function reasonOf(code: ConsensusErrorCode, text: string): Reason {
  return { code, text, leader: undefined };
}

export function fatalReason(refusal: string): Reason {
  const { code, text } = splitCode(refusal);
  return reasonOf(code === 'E_CLUSTER_ID' || code === 'E_VERSION' ? code : 'E_UNAVAILABLE', text);
}
