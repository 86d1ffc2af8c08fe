import { expect, test } from 'vitest';
import { withPacing } from '../../src/peers/pacing.ts';

test.each([{ delivery: 'datagram' }, { delivery: 'fifo', saturatedAt: () => undefined }])(
  'a transport that may reorder frames, or is paced by its node, stays as it is: %o',
  (transport) => {
    expect(withPacing({ transport } as never, () => expect.unreachable()).transport).toBe(transport);
  },
);
