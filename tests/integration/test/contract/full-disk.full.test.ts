import { preload } from './calls.ts';
import { planned, row } from './cells.ts';
import { fill, largeValues, resizeDisk, restartAndDelete, writeAgain } from './fill.ts';

row(
  'with a full disk, refuses growth, restarts and deletes',
  ({ growth }) => growth,
  async (cell, growth) => {
    // An engine keeps room for its own log and for compactions.
    const capacityBytes = (growth.isOnDisk === true ? 128 : 64) * 2 ** 20;
    const { first: member } = await planned(cell, { nodeFlags: [preload('small-disk', {})] });
    resizeDisk(member, capacityBytes);
    await member.serve();
    await cell.subject.prepare?.(member);
    const filling = { ...cell, growth, member, batch: largeValues, capacityBytes };
    await restartAndDelete(filling, await fill(filling));
    resizeDisk(member, 100 * capacityBytes);
    await writeAgain(filling);
  },
);
