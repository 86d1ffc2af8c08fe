import type { Crc32 } from '@quorate/interface';
import { nodeHost } from '@quorate/host/node';

/** The native CRC-32 that members use on Node. It returns the same values as the portable one, and is much faster. */
export const nodeCrc32: Crc32 = nodeHost().crc32;
