// One member of the cluster in transports.bench.mjs.
import { openMember } from '@quorate/server';
import { tcpTransport } from '@quorate/transport-tcp';

const { name, members, directory, native, tls } = JSON.parse(process.argv[2]);
const done = Uint8Array.of(1, 0, 0, 0);
let value = new Uint8Array(0);

await openMember({
  name,
  members,
  directory,
  transport: tcpTransport({ listen: [members[name]], tls }),
  clientTransport: tcpTransport({ listen: [native], tls }),
  // It keeps the last command and answers with four bytes.
  stateMachine: {
    name: 'register',
    version: 1,
    apply(command, _stamp, out) {
      value = command;
      if (out.awaited) out.reply(done);
    },
    query: () => value,
    snapshot() {
      const chunks = [Uint8Array.from(value)];
      return { next: () => chunks.pop(), close() {} };
    },
    restore: () => ({ write: (chunk) => void (value = Uint8Array.from(chunk)), finish() {} }),
  },
});
console.log('open');
