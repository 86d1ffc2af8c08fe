import { nodeHost } from '@quorate/host/node';
import { memoryNetwork } from '@quorate/transport-memory';
import type { MemoryNetwork } from '@quorate/transport-memory';

/**
 * The network of the transport `memory`. Members find each other by URL alone, so there is one for the whole thread. It copies frames,
 * so that members share no buffers, as with the other transports.
 */
export const processNetwork: MemoryNetwork = memoryNetwork({ host: nodeHost(), mode: 'serialised' });
