import { ProtobufReader, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { Status } from '../status.ts';

// The depth allows 128 nested txns at two message levels each. Deeper txns are rejected anyway, for having too many operations.
const limits = { depth: 1000, items: 65_536 };

/** Decodes a txn, or returns undefined if it is malformed. Byte fields are views of `bytes`. */
export function decodeTxn(bytes: Uint8Array): TxnRequest | undefined {
  return TxnRequest.decode(bytes, limits);
}

/**
 * Tells why {@link decodeTxn} failed: the txn is malformed, or it exceeds the decoder's limits and so has too many operations.
 */
export function txnDecodeError(bytes: Uint8Array): Status {
  try {
    TxnRequest.read(new ProtobufReader(bytes, limits), bytes.length);
  } catch (error) {
    if ((error as { readonly code?: string }).code === 'E_TOO_LARGE') return Status.tooManyOperations;
  }
  return Status.malformed;
}
