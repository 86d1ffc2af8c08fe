import { transportNames } from '@quorate/server/internal';

export { protocolNames, storageNames, transportNames } from '@quorate/server/internal';

/** The transports that connect processes. */
export const socketTransports: readonly string[] = transportNames.filter((name) => name !== 'memory');
