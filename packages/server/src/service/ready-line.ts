import type { ServiceDefinition, ServiceListener, StateMachineContext } from './service-definition.ts';

/** Returns the line that a member prints once its listeners are open. `scheme` is that of the program's own transport. */
export function readyLine(
  { self, clusterId, flags }: StateMachineContext,
  { name: service, defaults }: Pick<ServiceDefinition, 'name' | 'defaults'>,
  opened: readonly ServiceListener[],
  scheme = 'tcp',
): string {
  const { listenApiUrls, listenNativeUrls, protocol, dataDir, storage, logFormat } = flags;
  const listenPeerUrls = flags.listenPeerUrls.map((url) => url.replace(/^tcp/u, scheme));
  const served = opened.map((listener) => listener.clientUrls).filter((urls) => urls !== undefined);
  const listenClientUrls = served.length > 0 || defaults.clientDoor === false ? served.flat() : flags.listenClientUrls;
  const id = self.id.toString(16);
  if (logFormat === 'json') {
    const line = {
      ready: true,
      service,
      name: self.name,
      id,
      clusterId,
      protocol,
      listenClientUrls,
      ...(listenApiUrls.length === 0 ? {} : { listenApiUrls }),
      listenPeerUrls,
      listenNativeUrls,
    };
    return `${JSON.stringify(line)}\n`;
  }
  const listeners = [
    ['clients', listenClientUrls],
    ['API', listenApiUrls],
    ['peers', listenPeerUrls],
    ['native', listenNativeUrls],
  ] as const;
  const open = listeners.flatMap(([listener, urls]) => (urls.length === 0 ? [] : [`${listener} ${urls.join(',')}`])).join(', ');
  const location = storage === 'file' ? `data in ${dataDir}` : 'data in memory';
  return `${service} ${self.name} is ready: ${protocol}, ${open}, ${location} (member ${id}, cluster ${clusterId})\n`;
}
