import { expect, test } from 'vitest';
import { envelopeBytes, envelopeKinds } from '../src/apply/envelope.ts';
import { clientLinkBounds, derivedLimits, linkBounds } from '../src/replica-limits.ts';

const mib = 1024 * 1024;

test('links between members carry what a higher limit has admitted, while those of clients do not', () => {
  expect(linkBounds({ commandBytes: 1024 }).maxFrameBytes).toBeGreaterThan(64 * mib);
  expect(clientLinkBounds({ commandBytes: 1024 }).maxFrameBytes).toBe(17 * mib);
});

test.each([
  ['the defaults', {}],
  ['large commands', { commandBytes: 40 * mib }],
  ['a wide window', { core: { windowBytes: 100 * mib } }],
  ['a narrow window', { core: { windowBytes: 1000 } }],
  ['many commands', { inFlightCommands: 2 ** 20 }],
  ['large chunks', { forwardBytes: 20 * mib, snapshotChunkBytes: 30 * mib }],
])('the queues along the path of a command fit each other: %s', (_, given) => {
  const limits = { ...derivedLimits(given), ...given };
  const core = { ...derivedLimits(given).core, ...('core' in given ? given.core : {}) };
  const { maxFrameBytes, queueBytes } = linkBounds(given);
  const wrapped = limits.commandBytes + envelopeBytes(envelopeKinds.sessionCommand);
  // The largest command fits within each of these limits.
  for (const bytes of [
    limits.inFlightBytes,
    limits.clientBytes,
    limits.gatedBytes,
    limits.heldBytes,
    core.uncommittedBytes,
    maxFrameBytes,
  ])
    expect(bytes).toBeGreaterThanOrEqual(wrapped);
  // Each chunk fits into a frame, including its overhead.
  for (const bytes of [limits.forwardBytes, limits.snapshotChunkBytes, core.messageBytes])
    expect(maxFrameBytes).toBeGreaterThan(bytes);
  // A link's queue has room for a window of forwarded commands and one of entries, each plus one frame, and for snapshot chunks.
  const snapshots = limits.snapshotReads * limits.snapshotChunkBytes;
  expect(queueBytes).toBeGreaterThanOrEqual(2 * (core.windowBytes + maxFrameBytes) + snapshots);
  // The largest answer to a client fits into a frame, and another one can wait behind it.
  expect(clientLinkBounds(given).maxFrameBytes).toBeGreaterThan(limits.clientBytes);
  expect(clientLinkBounds(given).queueBytes).toBeGreaterThan(2 * limits.clientBytes);
  // The amount that a peer may send without an acknowledgement never closes a link.
  for (const bytes of [limits.gatedBytes, limits.heldBytes]) expect(bytes).toBeGreaterThanOrEqual(core.windowBytes + wrapped);
  // The leader accepts as much as a single member accepts, and a full window.
  expect(core.uncommittedBytes).toBeGreaterThanOrEqual(Math.max(limits.inFlightBytes, core.windowBytes));
  expect(limits.unappliedEntries).toBeGreaterThanOrEqual(limits.inFlightCommands);
});
