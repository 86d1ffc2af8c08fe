import type { Difference } from './differences.ts';

interface IntendedDifference {
  /** The item of the list in the manual, word for word. */
  readonly text: string;
  readonly covers: (difference: Difference) => boolean;
}

const inHttp: readonly IntendedDifference[] = [];

// The requests of these differences start with "DNS".

const isNone = (records: unknown): boolean => Array.isArray(records) && records.length === 0;

const inDns: readonly IntendedDifference[] = [
  {
    text: 'DNS has no TXT records, because nodes have no metadata.',
    covers: ({ path, ours, theirs }) =>
      path === 'metadata' && isNone(ours) && /^(?:consul-network-segment=,?)+$/.test(String(theirs)),
  },
  {
    text: 'Only the name `consul` has SOA and NS records. Consul returns them for every name.',
    covers: ({ request }) => /^DNS (?:SOA|NS) \S+\.consul /i.test(request),
  },
  {
    text: 'A DNS answer has only aliases and records of the requested type, and an empty one always comes with the SOA record.',
    covers: ({ path, ours, theirs, answers }) =>
      (path === 'otherTypes' && isNone(ours)) ||
      (path === 'answers' && isNone(theirs) && String(ours).startsWith('CNAME') && !isNone(answers.theirs['otherTypes'])) ||
      (path === 'authorities' && isNone(theirs) && isNone(answers.ours['answers'])),
  },
  {
    text: 'Whether a name exists does not depend on the type of the query: `consul` and `_NAME._TAG.consul` do, and unknown nodes and malformed `addr` names do not.',
    covers: ({ request, path, theirs }) =>
      path === 'status' &&
      (theirs === 'NXDOMAIN'
        ? /^DNS (?!SRV|SOA|NS)\w+ (?:_[\w-]+\._\w+\.(?:\w+\.)?)?consul /i.test(request)
        : /^DNS (?:(?:SRV|MX|CNAME) (?:none\.node|n1\.node\.dc2)|\w+ 7f\.addr)\./i.test(request)),
  },
  {
    text: 'Names outside `consul`, including reverse lookups of unknown addresses, get REFUSED instead of SERVFAIL.',
    covers: ({ request, ours, theirs }) => ours === 'REFUSED' && theirs === 'SERVFAIL' && !/consul /i.test(request),
  },
  {
    text: 'A DNS answer of 512 bytes has three SRV records also where Consul, which counts uncompressed names, sends fewer.',
    covers: ({ request, path, ours, theirs }) =>
      request.startsWith('DNS SRV') && path === 'selected' && ours === 3 && theirs === 2,
  },
];

/** Where the service differs from Consul 1.7.3 on purpose. The test fails if one of them never occurs. */
export const intendedDifferences: readonly IntendedDifference[] = [...inHttp, ...inDns];
