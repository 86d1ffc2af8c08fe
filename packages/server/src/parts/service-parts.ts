import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { Storage, Transport } from '@quorate/interface';
import { makeForParts } from '../bootstrap/data-directory.ts';
import type { ServiceParts } from '../service/service-definition.ts';
import { createPart, createProtocol, PartError } from './create-parts.ts';
import type { Parts, ProtocolContext } from './parts.ts';

/** The facts about a member that the functions of {@link Parts} receive. A `url` with `tcp` gets the scheme of the parts. */
export interface PartsMember extends ProtocolContext {
  readonly url: string;
  readonly directory: string;
  /** Receives the warnings of the disk. */
  readonly report?: (text: string) => void;
}

/** Like {@link ServiceParts}, with functions that need no `this`. */
interface PartFunctions {
  readonly protocol?: Required<ServiceParts>['protocol'];
  readonly transport?: Required<ServiceParts>['transport'];
  readonly storage?: Required<ServiceParts>['storage'];
}

/** Returns the parts that replace those of the flags. Their functions reject with a `PartError`. */
export function servicePartsOf(parts: Parts, member: PartsMember): PartFunctions {
  const { core = '', codec, transport, storage, scheme = 'tcp' } = parts;
  const { name, members, timers, report } = member;
  const ownUrl = withScheme(member.url, scheme);
  const forProtocol: ProtocolContext = { name, members, timers };
  return {
    ...((typeof core !== 'string' || codec !== undefined) && { protocol: () => createProtocol(parts, forProtocol) }),
    ...(typeof transport === 'function' && {
      async transport(listen, host) {
        // A member that joins asks through a second transport, which the running members must not find at the member's URL.
        const url = listen.length > 0 ? ownUrl : withScheme(await unusedUrl(), ownUrl.slice(0, ownUrl.indexOf(':')));
        const directory = made(member.directory);
        return dialling(await createPart('transport', () => transport({ ...forProtocol, url, directory, host })), scheme);
      },
    }),
    ...(typeof storage === 'function' && {
      async storage(directory, host) {
        const disk = (await import('@quorate/storage-file')).nodeDisk({ crc32: host.crc32, ...(report && { report }) });
        const context = { ...forProtocol, url: ownUrl, directory: made(directory), host, disk };
        return createPart<Storage>('storage', () => storage(context));
      },
    }),
  };
}

/** Gives a peer URL the scheme of the transport. The membership records `tcp://` URLs, so that the transport can be replaced. */
function withScheme(url: string, scheme: string): string {
  return url.replace(/^tcp:/u, `${scheme}:`);
}

function dialling(transport: Transport, scheme: string): Transport {
  const setPeers = transport.setPeers.bind(transport);
  transport.setPeers = (peers) =>
    setPeers(peers.map((peer) => ({ ...peer, urls: peer.urls.map((url) => withScheme(url, scheme)) })));
  return transport;
}

function made(directory: string): string {
  try {
    makeForParts(directory);
  } catch (cause) {
    throw new PartError(`creating the directory ${directory} failed`, { cause });
  }
  return directory;
}

async function unusedUrl(): Promise<string> {
  const server = createServer().listen({ host: '127.0.0.1', port: 0, exclusive: true });
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return `tcp://127.0.0.1:${port}`;
}
