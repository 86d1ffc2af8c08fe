// For each pair of TLS settings in the argument, dials a listener, and prints at which ends a link came up.
import process from 'node:process';
import { tcpTransport } from '@quorate/transport-tcp';

function attempt({ listener, dialler }) {
  return new Promise((resolve) => {
    const ends = [tcpTransport({ listen: ['tcp://127.0.0.1:0'], tls: listener }), tcpTransport({ listen: [], tls: dialler })];
    const finish = async (outcome) => {
      await Promise.all(ends.map((end) => new Promise((closed) => end.close(closed))));
      resolve(outcome);
    };
    const ignore = () => {};
    // The first frame that either end accepts proves that it has trusted the other one.
    let outcome;
    const decide = (text) => void (outcome ??= finish(text));
    const handlers = (self) => ({
      self,
      hello: Uint8Array.of(self),
      admit: ([peer]) => (decide('linked'), { peer, kind: 'member', incarnation: 1 }),
      trouble: (_peer, text) => decide(text),
      linkUp: ignore,
      linkDown: ignore,
      frame: ignore,
      drained: ignore,
    });
    ends[0].start(handlers(1), () => ends[1].start(handlers(2), () => ends[1].setPeers([{ id: 1, urls: ends[0].addresses }])));
  });
}

const outcomes = {};
for (const [name, settings] of Object.entries(JSON.parse(process.argv[2])))
  outcomes[name] = await attempt(settings).catch((error) => error.message);
console.log(JSON.stringify(outcomes));
