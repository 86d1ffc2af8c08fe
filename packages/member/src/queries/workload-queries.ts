import { argumentError, describeValue } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { languageErrors } from '../state/mutations/run-mutation.ts';
import { decodeResult, encodeQuery } from './query-messages.ts';

// `fuzz` and the bench share these functions, so that both judge the queries of a workload alike.

/** Encodes what the `read` of a workload has returned. Throws `E_USAGE` unless that value is a query. */
export function encodeWorkloadQuery(query: unknown): Uint8Array {
  if (typeof (query as { readonly type?: unknown } | undefined)?.type === 'string') return encodeQuery(query, 'read');
  throw argumentError(`read must return an object with the "type" of a query, but returned ${describeValue(query)}.`);
}

/**
 * True if the answer says that the query threw on purpose, and false if the answer has a result. Throws the query's error if that shows a
 * mistake: an unknown type, a result that is no JSON, a change of the state, or an error of the language such as a `TypeError`.
 */
export function isQueryRefused(answer: Uint8Array): boolean {
  try {
    decodeResult(answer);
    return false;
  } catch (error) {
    const cause = (error as ConsensusError).cause as { readonly name: string; readonly code?: unknown } | undefined;
    if (cause === undefined || cause.code === 'E_USAGE' || languageErrors.has(cause.name)) throw error;
    return true;
  }
}
