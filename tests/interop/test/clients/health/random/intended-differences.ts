import { type Difference, isObject } from './differences.ts';

interface IntendedDifference {
  /** The item of the list in the manual, word for word. */
  readonly text: string;
  readonly covers: (difference: Difference) => boolean;
}

/** The object in an answer that has the field which differs. */
function ownerOf({ path, answers }: Difference, side: 'ours' | 'theirs' = 'ours'): Record<string, unknown> {
  const names = path.replace(/\.\d+$/, '').split('.');
  const owner = names.slice(0, -1).reduce<unknown>((value, name) => isObject(value) && value[name], answers[side]);
  return isObject(owner) ? owner : {};
}

/** False if our answer shows a check beside its instance, and their tags differ. */
function hasTagsOfRow(one: Difference): boolean {
  const [check, { Service }] = [ownerOf(one), ownerOf({ ...one, path: one.path.replace(/(?<=\.Checks)\..*/, '') })];
  return !isObject(Service) || String(check['ServiceTags']) === String(check['ServiceID'] === '' ? [] : Service['Tags']);
}

const hasNodeCheck = (value: unknown): boolean =>
  isObject(value) &&
  ((value['ServiceID'] === '' && value['CheckID'] !== '_node_maintenance') || Object.values(value).some(hasNodeCheck));
const hasStatuses = ({ answers }: Difference, ours: number, theirs: number): boolean =>
  answers.ours.status === ours && answers.theirs.status === theirs;
const errorOf = ({ answers }: Difference, side: 'ours' | 'theirs'): string => JSON.stringify(answers[side]['body']);
const setOf = (...lists: unknown[]): string =>
  JSON.stringify([...new Set(lists.flatMap((list) => list ?? []).map(String))].toSorted());
const isEmpty = (value: unknown): boolean => (isObject(value) ? Object.values(value).every(isEmpty) : !value || value === '0s');
/** Patroni looks for these words. */
const knownStartOf = (text: unknown) => /^(?:invalid session|Invalid Session TTL)/.exec(String(text))?.[0];

const inHttp: readonly IntendedDifference[] = [
  {
    text: 'Errors are worded differently, apart from the beginnings `invalid session` and `Invalid Session TTL`.',
    covers: ({ path, ours, theirs, answers }) =>
      Number(answers.ours.status) >= 400 &&
      ![429, 503].includes(Number(answers.ours.status)) &&
      (path.endsWith('.What') || (path === 'body' && String(ours).startsWith(knownStartOf(theirs) ?? ''))),
  },
  {
    text: 'A malformed request gets 400, and an unknown TTL check 404, where Consul answers 500 or 409.',
    covers: (one) =>
      (hasStatuses(one, 400, 409) && /unknown KV verb|Must provide key/.test(errorOf(one, 'theirs'))) ||
      (hasStatuses(one, 400, 500) && /strconv|ID missing|associated TTL/.test(errorOf(one, 'theirs'))) ||
      (hasStatuses(one, 404, 500) && errorOf(one, 'theirs').includes('associated TTL')),
  },
  {
    text: 'Unsupported inputs get 400, as do impossible ports, negative durations, repeated check ids, and empty or overlong names.',
    covers: (one) =>
      one.path === 'status' &&
      one.ours === 400 &&
      /does not support|Invalid format|Port must|LockDelay must|same CheckID|Missing service ID|at most 512/.test(
        errorOf(one, 'ours'),
      ) &&
      /Connect|SuccessBefore|node-meta|=xml|-1|65536|CheckID|\/$|\w{513}/.test(one.request),
  },
  {
    text: 'Unknown parameters and fields are refused, and empty checks and tagged addresses are skipped. The value of a flag counts, so `recurse=false` or `recurse=no` deletes no tree.',
    covers: (one) =>
      (hasStatuses(one, 200, 400) && /"Unknown"|"Checks":\[\{\}\]|=no$/.test(one.request)) ||
      (one.path.endsWith('TaggedAddresses') && one.ours === undefined && isEmpty(one.theirs)),
  },
  {
    text: 'A transaction may have 128 operations and the verb `get-or-empty`, as in later versions of Consul.',
    covers: (one) => one.path === 'status' && one.ours === 200 && /65 > 64|get-or-empty/.test(errorOf(one, 'theirs')),
  },
  {
    text: 'A malformed or empty session id is treated as an unknown one.',
    covers: (one) => one.path === 'status' && one.theirs === 500 && /UUID must be|missing session/.test(errorOf(one, 'theirs')),
  },
  {
    text: 'A session lists its `Checks` among its `NodeChecks`, each once. An empty list in one field does not cancel the other.',
    covers: (one) =>
      (hasStatuses(one, 500, 200) && one.request.includes('"Checks":[],"NodeChecks"')) ||
      (one.request.includes(' session/') &&
        /\.(?:Node)?Checks$/.test(one.path) &&
        setOf(ownerOf(one)['NodeChecks']) === setOf(ownerOf(one, 'theirs')['NodeChecks'], ownerOf(one, 'theirs')['Checks'])),
  },
  {
    text: 'On every route, names of nodes and services are case-insensitive, and ids are case-sensitive.',
    covers: (one) =>
      (one.ours === 'n1' && one.theirs === 'n1'.toUpperCase()) ||
      (hasStatuses(one, 200, 404) && one.request.endsWith('/name/Web')) ||
      (one.path === 'body' && one.request.endsWith('/twins')),
  },
  {
    text: 'An `Output` is cut after 4,096 characters without a remark, and never has the body of an HTTP response.',
    covers: ({ path, ours, theirs }) =>
      path.endsWith('Output') &&
      String(theirs).startsWith(String(ours)) &&
      (String(ours).length === 4096 || String(ours).startsWith('HTTP ')),
  },
  {
    text: "Answers omit `Proxy`, `Connect`, `Namespace`, `ContentHash`, Consul's own metadata, and the headers that a transaction repeats in its body.",
    covers: ({ path, ours }) =>
      ours === undefined &&
      (/(?:Proxy|Connect|Namespace|ContentHash|Meta\.(?:consul-network-segment|(?:raft_)?version|serf_protocol_\w+))$/.test(
        path,
      ) ||
        /^body\.(?:Index|LastContact|KnownLeader|ConsistencyLevel)$/.test(path)),
  },
  {
    text: 'Empty tags are always `[]`, empty metadata `{}`, and empty `ServiceChecks` `null`.',
    covers: ({ path, ours, theirs }) =>
      isEmpty([ours, theirs]) &&
      (path.endsWith('.ServiceChecks') ? ours === null : /(?:Tags|Meta)$/.test(path) && theirs === null && isObject(ours)),
  },
  {
    text: 'Under `agent`, instances and checks have the same fields as under `health`.',
    covers: ({ request, path, theirs }) =>
      request.startsWith('GET agent/') && /\.(?:CreateIndex|ModifyIndex|Type|Definition\.\w+)$/.test(path) && isEmpty(theirs),
  },
  {
    text: 'A check shows the present name and tags of its instance. In Consul it can keep earlier ones.',
    covers: (one) =>
      (/\.ServiceTags(?:\.\d+)?$/.test(one.path) && 'CheckID' in ownerOf(one) && hasTagsOfRow(one)) ||
      (one.path.endsWith('.ServiceName') && one.ours === 'renamed'),
  },
  {
    text: 'Only changes of status are replicated, so `health` shows the `Output` of the last change. `agent/checks` has the newest.',
    covers: (one) => one.request.startsWith('GET health/') && one.path.endsWith('.Output') && ownerOf(one)['Type'] === 'ttl',
  },
  {
    text: 'Maintenance outranks another critical instance in `agent/health`. Enabling it again replaces the reason, whose default differs.',
    covers: (one) =>
      (one.path.endsWith('.Notes') && ownerOf(one)['Type'] === 'maintenance') ||
      (one.request.includes('/service/name/') && one.path === 'body' && one.ours === 'maintenance' && one.theirs === 'critical'),
  },
  {
    text: 'Of the checks of the node, `agent/health` counts only maintenance. `health/service` and DNS count all.',
    covers: ({ request, path, answers: { ours, theirs } }) =>
      request.startsWith('GET agent/health') &&
      ours.status !== 404 &&
      Number(theirs.status) >= Number(ours.status) &&
      /^(?:status|body)$|(?:Checks|AggregatedStatus)$/.test(path) &&
      // An answer in plain text does not show its checks.
      (/^(?:warning|critical)$/.test(String(theirs['body'])) || hasNodeCheck(theirs['body'])),
  },
  {
    text: 'A lock-delay hides no other failure: an ended session still gets `invalid session`, and a transaction lists all its errors.',
    covers: (one) =>
      (hasStatuses(one, 500, 200) && errorOf(one, 'ours').includes('invalid session') && errorOf(one, 'theirs') === 'false') ||
      (one.path === 'body.Errors' &&
        (one.theirs as { OpIndex: number; What: string }[]).every(
          ({ OpIndex, What }) => What.endsWith('lock delay') && errorOf(one, 'ours').includes(`"OpIndex":${OpIndex},`),
        )),
  },
  {
    text: "A write keeps a key's `LockIndex`. Consul resets it to 0, which counts as a change.",
    covers: (one) =>
      one.path.endsWith('.LockIndex')
        ? Number(one.ours) > Number(one.theirs)
        : one.path.endsWith('.ModifyIndex') &&
          one.ours === 'stayed' &&
          Number(ownerOf(one)['LockIndex']) > 0 &&
          ownerOf(one, 'theirs')['LockIndex'] === 0,
  },
];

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
