// The client of unary.bench.mjs. It uses the dynamic table as grpc-go does: every new field is added to it.
import { connect } from 'node:net';

const inFlight = 64;
const body = Buffer.alloc(1024);
const constant = [
  [':path', '/etcdserverpb.KV/Put'],
  [':authority', '127.0.0.1:2379'],
  ['content-type', 'application/grpc'],
  ['user-agent', 'grpc-go/1.71.0'],
  ['te', 'trailers'],
];

function frame(type, flags, streamId, payload) {
  const head = Buffer.from([0, payload.length >> 8, payload.length, type, flags, 0, 0, 0, 0]);
  head.writeUInt32BE(streamId, 5);
  return [head, payload];
}

/** Encodes header blocks. `table` has the newest field first. */
function blockEncoder() {
  const table = [];
  let tableBytes = 0;
  const text = (string) => [string.length, ...Buffer.from(string)];
  const indexed = (index) => (index < 127 ? [0x80 | index] : [0xff, index - 127]);
  const encode = (field) => {
    const [name, value] = field;
    const place = table.indexOf(field);
    if (place >= 0) return indexed(62 + place);
    const named = table.findIndex(([other]) => other === name);
    table.unshift(field);
    tableBytes += name.length + value.length + 32;
    while (tableBytes > 4096) tableBytes -= table.pop().join('').length + 32;
    return named === 0 ? [0x40 | 62, ...text(value)] : [0x40, ...text(name), ...text(value)];
  };
  return (fields) => Buffer.from([0x83, 0x86, ...fields.flatMap(encode)]);
}

process.on('message', ({ port, calls, hasTimeout }) => {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true });
  const encode = blockEncoder();
  let [sent, answered, rest] = [0, 0, Buffer.alloc(0)];
  const send = (pieces) => {
    for (; sent < calls && sent - answered < inFlight; sent++) {
      const block = encode(hasTimeout ? [...constant, ['grpc-timeout', `${5_000_000 - sent}u`]] : constant);
      pieces.push(...frame(1, 4, 2 * sent + 1, block), ...frame(0, 1, 2 * sent + 1, body));
    }
    if (pieces.length > 0) socket.write(Buffer.concat(pieces));
  };
  const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  socket.write(Buffer.concat([preface, ...frame(4, 0, 0, Buffer.alloc(0)), ...frame(8, 0, 0, Buffer.of(0x40, 0, 0, 0))]));
  socket.on('data', (chunk) => {
    const bytes = Buffer.concat([rest, chunk]);
    const replies = [];
    let at = 0;
    for (; at + 9 <= bytes.length && at + 9 + bytes.readUIntBE(at, 3) <= bytes.length; at += 9 + bytes.readUIntBE(at, 3)) {
      const [type, isLast] = [bytes[at + 3], (bytes[at + 4] & 1) === 1];
      if (type === 3 || type === 7) throw new Error('the server has refused a call');
      if (type === 4 && !isLast) replies.push(...frame(4, 1, 0, Buffer.alloc(0)));
      if (type === 1 && isLast) answered++;
    }
    rest = bytes.subarray(at);
    if (answered < calls) return send(replies);
    socket.destroy();
    return process.send('done');
  });
});
