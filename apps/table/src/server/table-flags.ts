import { hostname } from 'node:os';
import type { FlagDefinition, MemberFlags, Problem } from '@quorate/server/service';
import { readAccessKeys } from './access/access-keys.ts';

const mib = 2 ** 20;
const maxPlaceLength = 255;

export const keysFlag = 'access-keys-file';
const signedStatusFlag = 'require-signed-status';

const defaultQuotaBytes = 2048 * mib;

export const engineFlag: FlagDefinition = {
  name: 'engine',
  kind: 'choice',
  choices: ['memory', 'rocksdb'],
  default: 'memory',
  help: 'where this node keeps its partitions; a node cannot return from rocksdb to memory',
};

export const tableFlags: readonly FlagDefinition[] = [
  {
    name: 'region',
    kind: 'text',
    default: 'default',
    help: 'region of this node; unrelated to the region that clients sign with',
  },
  { name: 'zone', kind: 'text', default: 'default', help: 'zone of this node within its region' },
  {
    name: 'machine',
    kind: 'text',
    default: '',
    help: "machine of this node, the same for nodes that fail together; the host's name if not set",
  },
  {
    name: 'partition-bytes',
    kind: 'integer',
    default: `${64 * mib}`,
    min: 65_536,
    max: Number.MAX_SAFE_INTEGER,
    help: 'size in bytes above which a partition is split; the same on all nodes',
  },
  engineFlag,
  {
    name: 'quota-backend-bytes',
    kind: 'integer',
    default: `${defaultQuotaBytes}`,
    min: 1,
    max: Number.MAX_SAFE_INTEGER,
    help: "size in bytes of this node's partitions above which they refuse to grow; with rocksdb, what the disk holds if not set",
  },
  {
    name: keysFlag,
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'a line ID SECRET for each access key; requests must then be signed with one of them; reloaded when it changes',
  },
  {
    name: signedStatusFlag,
    kind: 'switch',
    default: 'false',
    help: 'require a signature also to read /status.json, /v1/members and /v1/partitions; the status page then shows no data',
  },
];

interface Settings {
  readonly place: { readonly region: string; readonly zone: string; readonly machine: string };
  readonly sizes: { readonly partitionBytes: number; readonly quotaBytes?: number };
  readonly isOnRocksdb: boolean;
  /** Empty if requests need no signature. */
  readonly keysFile: string;
  readonly isStatusSigned: boolean;
}

/** Returns the values of the service's own flags. */
export function settingsOf({ extra, given }: MemberFlags): Settings {
  const text = (flag: string): string => String(extra.get(flag));
  const quotaBytes = Number(extra.get('quota-backend-bytes'));
  const hasQuota = given?.has('quota-backend-bytes') ?? quotaBytes !== defaultQuotaBytes;
  return {
    place: { region: text('region') || 'default', zone: text('zone') || 'default', machine: text('machine') || hostname() },
    sizes: { partitionBytes: Number(extra.get('partition-bytes')), ...(hasQuota && { quotaBytes }) },
    isOnRocksdb: extra.get('engine') === 'rocksdb',
    keysFile: text(keysFlag),
    isStatusSigned: extra.get(signedStatusFlag) === true,
  };
}

/** Checks the service's own flags, before the node creates anything. */
export function checkFlags(flags: MemberFlags, problems: Problem[]): void {
  const { place, keysFile, isStatusSigned, isOnRocksdb } = settingsOf(flags);
  const refuse = (text: string): void => void problems.push({ code: 'E_FLAG_VALUE', text, exit: 78 });
  for (const [flag, value] of Object.entries(place))
    if (value.length > maxPlaceLength) refuse(`--${flag} has ${value.length} characters. Use at most ${maxPlaceLength}.`);
  if (isStatusSigned && keysFile === '') refuse(`--${signedStatusFlag} needs access keys. Set --${keysFlag}.`);
  if (isOnRocksdb && flags.storage !== 'file')
    refuse('--engine rocksdb needs a log that outlives the process. Use --storage file.');
  const keys = keysFile === '' ? undefined : readAccessKeys(keysFile);
  if (typeof keys === 'string') refuse(keys);
}
