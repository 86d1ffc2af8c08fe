import { plan } from '@quorate/conformance';
import { transportSuite } from '@quorate/conformance/transport';
import type { TransportEnd, TransportHarness } from '@quorate/conformance/transport';
import { describe, test } from 'vitest';
import { replicaUrl } from '../../src/identifiers.ts';
import { BareNode, BareWorld, urlOf } from './bare-nodes.ts';

const queueBytes = 16_384;
const all = { fifo: true, clients: true, privateFrames: true, exclusivePlaces: true, sever: true } as const;

function harnessOf(
  world: BareWorld,
  parts: Pick<TransportHarness, 'open'> & { urlOf(end: TransportEnd): string },
): TransportHarness {
  return {
    queueBytes,
    maxFrameBytes: 2048,
    open: (setup) => parts.open(setup),
    async until(condition, what) {
      world.advance(0);
      for (let step = 0; !condition(); step++) {
        if (step === 600) throw new Error(`the condition never held: ${what}`);
        world.advance(step);
      }
    },
    sever(a, b) {
      world.memory.cut(parts.urlOf(a), parts.urlOf(b));
      world.memory.heal(parts.urlOf(a), parts.urlOf(b));
    },
    close: () => Promise.resolve(),
  };
}

describe("the transport of the directory's replica", () => {
  const open = async (): Promise<TransportHarness> => {
    const world = new BareWorld();
    let ends = 0;
    return harnessOf(world, {
      urlOf: (end) => end.urls()[0] ?? '',
      open({ self, dialsOnly, place }) {
        const urls = dialsOnly === true ? [] : (place?.urls() ?? [urlOf(++ends)]);
        const real = world.memory.transport(urls[0]);
        const transport =
          self === 0 ? real : new BareNode(self, world.host, real, { peerQueueBytes: queueBytes }).network.directoryTransport;
        return { transport, urls: () => urls };
      },
    });
  };
  for (const { title, run } of plan(transportSuite(open), all)) test(title, run);
});

describe('the transport of any other replica', () => {
  const open = async (): Promise<TransportHarness> => {
    const world = new BareWorld();
    const ids = [1, 2, 3, 9];
    const nodes = new Map(
      ids.map((id) => [
        id,
        new BareNode(id, world.host, world.memory.transport(urlOf(id)), { peerQueueBytes: queueBytes }).start(ids),
      ]),
    );
    const members = new Map<TransportEnd, number>();
    return harnessOf(world, {
      urlOf: (end) => urlOf(members.get(end) ?? 0),
      open({ self }) {
        const transport = (nodes.get(self) as BareNode).network.transportOf({
          member: self,
          nodeOf: (id) => id,
          isBusy: () => false,
        });
        const end = { transport, urls: () => [replicaUrl(self, self)] };
        members.set(end, self);
        return end;
      },
    });
  };
  // Two processes with the same member id are two nodes with the same id, which the directory's transport tells apart.
  const cases = transportSuite(open).filter(({ name }) => !/older (life|one)/u.test(name));
  for (const { title, skipped, run } of plan(cases, { ...all, clients: 'a group has no native clients' }))
    test.skipIf(skipped)(title, run);
});
