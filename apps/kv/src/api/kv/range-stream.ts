import { emptyBytes, ProtobufReader, RangeRequest } from '@quorate/codec-protobuf/etcd';
import { plainFrame } from '../../grpc/grpc-frame.ts';
import { bytesFieldBytes, putBytesField } from '../../store/encoding/protobuf.ts';
import { recordTags } from '../../store/operations/op-result.ts';
import type { CallHandler } from '../context.ts';
import { callLocally } from '../local-call.ts';
import { singleRequest } from '../route.ts';
import type { StreamRoute } from '../route.ts';

const chunkBytes = 256 * 1024;

/** Implements KV.RangeStream by splitting the response of one Range between keys, so all messages show the same revision. */
export const rangeStream: StreamRoute<CallHandler> = singleRequest(
  RangeRequest,
  async ({ service, stream, signal, untilWritable }, _request, message) => {
    const { token, commonName, requiresLeader, deadlineMs, socket } = stream;
    const caller = { token, commonName, requiresLeader, socket, waits: { deadlineMs, signal } };
    const send = (part: Uint8Array): void => {
      const response = new Uint8Array(bytesFieldBytes(part.length));
      putBytesField(response, 0, 0x0a, part);
      stream.send([plainFrame(response)]);
    };
    let header: Uint8Array | undefined;
    let rest: Uint8Array = emptyBytes;
    for await (const chunk of callLocally(service, caller, '/etcdserverpb.KV/Range', message)) {
      rest = Buffer.concat([rest, chunk]);
      if (header === undefined) {
        header = rest.subarray(0, endOfFields(rest, 0x0a));
        rest = rest.subarray(header.length);
      }
      const end = rest.length < chunkBytes ? 0 : endOfFields(rest, recordTags.range);
      if (end > 0) send(rest.subarray(0, end));
      rest = rest.subarray(end);
      await untilWritable();
    }
    send(Buffer.concat([header ?? emptyBytes, rest]));
  },
);

/** Returns the offset after the last complete field in the run of fields with this tag at the start of `bytes`. */
function endOfFields(bytes: Uint8Array, tag: number): number {
  const reader = new ProtobufReader(bytes);
  const maxHeadBytes = 6;
  let end = 0;
  while (bytes[end] === tag && end + maxHeadBytes <= bytes.length) {
    reader.pos = end + 1;
    const next = reader.uint32() + reader.pos;
    if (next > bytes.length) break;
    end = next;
  }
  return end;
}
