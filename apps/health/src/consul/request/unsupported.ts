import type { IncomingHttpHeaders } from 'node:http';
import { HttpError } from '../http-error.ts';
import { refuseUnknownParameter } from './unused-inputs.ts';

/** Parameters that select or extend a result in Consul, so that ignoring them would give a wrong one. */
const parameters = new Set(
  'filter node-meta ns partition ap peer sameness-group merge-central-config segment wan hash'.split(' '),
);

/** Parts of Consul's API, by the start of their paths after `/v1/`. */
const features: readonly (readonly [RegExp, string])[] = [
  [/^acl\b/u, 'ACLs (use --token-file or client certificates)'],
  [/^(?:(?:agent\/|health\/|catalog\/)?connect|config|discovery-chain)\b/u, 'the service mesh'],
  [/^catalog\/(?:de)?register\b/u, 'catalog/register and catalog/deregister (use /v1/agent/service/register)'],
  [/^query\b/u, 'prepared queries'],
  [/^event\b/u, 'events'],
  [/^snapshot\b/u, "Consul's snapshots (use quorate-health backup)"],
  [/^(?:coordinate|agent\/(?:join|leave|force-leave)|operator\/keyring)\b/u, 'gossip (change members at /v1/members)'],
  [/^(?:namespaces?|partitions?|peerings?)\b/u, 'namespaces, partitions and peerings'],
];

/** Returns the answer to a path without a route. */
export function unknownPath(path: string): HttpError {
  const feature = features.find(([pattern]) => pattern.test(path.slice('/v1/'.length)))?.[1];
  return new HttpError(404, `quorate-health does not support ${feature ?? 'this path'}.`);
}

/** Throws if a request has an unknown parameter, or asks for something that is not supported and would change its result. */
export function refuseUnsupported(query: URLSearchParams, headers: IncomingHttpHeaders, datacenter: string): void {
  for (const [name, value] of query) {
    if (!parameters.has(name)) refuseUnknownParameter(name);
    // `consul members` asks for all segments, and there is only one.
    if (value === '' || (name === 'segment' && value === '_all')) continue;
    if (parameters.has(name)) throw new HttpError(400, `quorate-health does not support the parameter "${name}". Leave it out.`);
    if ((name === 'dc' || name === 'datacenter') && value !== datacenter) throw new HttpError(500, 'No path to datacenter');
  }
  for (const name of ['x-consul-namespace', 'x-consul-partition'])
    if (headers[name]) throw new HttpError(400, `quorate-health does not support the header ${name}. Leave it out.`);
}
