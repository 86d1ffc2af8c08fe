import { storageNames } from '../bootstrap/load-parts.ts';
import type { FlagDefinition } from '../cli/flag-table.ts';
import { defaultHealAfterMs, memberDefaults } from '@quorate/member/internal';
import { defaultScrubIntervalMs } from '@quorate/replica/internal';
import { defaultTimers } from '@quorate/runtime/internal';
import type { ServiceDefaults } from '../service/service-definition.ts';
import { tlsFlags } from './tls-flags.ts';

/** The protocols and transports that a member can be assembled from. */
export interface AvailableNames {
  readonly protocols: readonly string[];
  readonly transports: readonly string[];
}

/** Returns the flags of every member, in the order of `--help`. The names follow etcd's, so that operators recognise them. */
export function memberFlagTable(
  defaults: ServiceDefaults,
  names: AvailableNames,
  partFlags: readonly FlagDefinition[] = [],
): readonly FlagDefinition[] {
  return [
    text('name', 'default', 'name of this member, as listed in --initial-cluster'),
    {
      ...text('data-dir', '', 'directory for the log, snapshots and identity of this member; ./NAME.quorate if not set'),
      placeholder: 'DIR',
    },
    choice(
      'protocol',
      names.protocols,
      'consensus protocol, the same on all members; after a change of protocol, the data directory decides',
    ),
    choice('transport', names.transports, 'transport between members, the same on all of them; memory: only for a single member'),
    choice('storage', storageNames, 'where data is kept; with memory, all data is lost at exit, so use it only for experiments'),
    ...partFlags,
    list(
      'listen-client-urls',
      defaults.listenClientUrls,
      defaults.clientDoor === false ? 'accepted but unused: this service does not listen there' : 'URLs to listen on for clients',
    ),
    list('advertise-client-urls', '', 'client URLs that this member advertises; --listen-client-urls if not set'),
    ...(defaults.listenApiUrls === undefined
      ? []
      : [list('listen-api-urls', defaults.listenApiUrls, 'URLs to listen on for the HTTP/JSON API')]),
    list('listen-metrics-urls', '', 'additional URLs that serve only health probes, /version and /metrics; off if not set'),
    list('listen-peer-urls', defaults.listenPeerUrls, 'URLs to listen on for other members'),
    list('initial-advertise-peer-urls', '', 'URLs at which other members reach this one; --listen-peer-urls if not set'),
    ...clusterFlags,
    ...tuningFlags,
    integer(
      'max-request-bytes',
      { default: defaults.maxRequestBytes ?? 1_572_864, min: 1024, max: 33_554_432 },
      'maximum size of a client request, in bytes',
    ),
    ...logFlags,
    ...(defaults.nativeClients === false ? [] : [nativeFlag]),
    {
      ...list(
        'cors',
        defaults.cors ?? '',
        "origins of web pages that may send HTTP requests (CORS); * allows all, except that the store's gateway needs each origin named",
      ),
      placeholder: 'ORIGIN,ORIGIN',
    },
    {
      ...list(
        'host-whitelist',
        '',
        "additional Host names, such as a proxy's, that HTTP listeners accept; * allows all, as listeners beyond loopback with TLS or a login do if not set",
      ),
      placeholder: 'NAME,NAME',
    },
    flagSwitch(
      'insecure',
      'allow listening beyond loopback without TLS, CURVE or a login; anyone who can connect can then read and write',
    ),
    ...tlsFlags,
    ...curveFlags,
  ];
}

const curveFlags: readonly FlagDefinition[] = [
  file(
    'peer-curve-key-file',
    'private key for CURVE encryption between members over ZeroMQ; create it with openssl genpkey -algorithm x25519',
  ),
  file(
    'peer-curve-trusted-keys-file',
    'public CURVE keys of the members, one line NAME PUBLIC-KEY URL each; reloaded when it changes',
  ),
];

const nativeFlag = list(
  'listen-native-urls',
  '',
  "URLs to listen on for Quorate's native client, such as tcp://127.0.0.1:2378; off if not set",
);

const clusterFlags: readonly FlagDefinition[] = [
  {
    ...list('initial-cluster', '', 'all members with their peer URLs, the same on each member; only this member if not set'),
    placeholder: 'NAME=URL,NAME=URL',
  },
  text(
    'initial-cluster-token',
    memberDefaults.token,
    'token that distinguishes this cluster from others; the same on all its members',
  ),
  choice(
    'initial-cluster-state',
    ['new', 'existing'],
    'whether an empty data directory starts a new cluster or joins an existing one',
  ),
  flagSwitch(
    'force-new-cluster',
    "after losing the majority, start a new one-member cluster from this member's data; stop the other members first",
  ),
  {
    ...list(
      'preferred-leaders',
      '',
      'names of the voters that should lead, the best first; the same on all members; any voter if not set',
    ),
    placeholder: 'NAME,NAME',
  },
  flagSwitch('keep-slow-leader', 'keep leading even if the disk, event loop or links are much slower here than on the others'),
  {
    ...list('standbys', '', 'names of learners that may automatically replace a dead voter (self-healing); off if not set'),
    placeholder: 'NAME,NAME',
  },
  integer(
    'heal-after',
    { default: defaultHealAfterMs, min: 100, max: 86_400_000 },
    'milliseconds that a voter must be unreachable before one of --standbys replaces it',
  ),
  flagSwitch(
    'self-repair',
    'if the data is corrupt, have a healthy quorum replace this member, and keep the old files; set it on all members',
  ),
  flagSwitch('self-repair-wiped', 'with --self-repair, do the same if the data directory is empty or a stale copy'),
];

const tuningFlags: readonly FlagDefinition[] = [
  integer(
    'heartbeat-interval',
    { default: defaultTimers().heartbeatMs, min: 1, max: 60_000 },
    "milliseconds between the leader's heartbeats; less than half of --election-timeout",
  ),
  integer(
    'election-timeout',
    { default: defaultTimers().electionTimeoutMs, min: 10, max: 600_000 },
    'milliseconds without hearing from a leader before a member starts an election',
  ),
  integer(
    'read-lease',
    { default: 0, min: 0, max: 600_000 },
    'milliseconds of the leader lease, during which the leader serves linearizable reads without asking a quorum; 0 disables it',
  ),
  integer(
    'max-clock-drift',
    { default: 5, min: 0, max: 50 },
    "percent by which this member's clock may run fast or slow; used by --read-lease",
  ),
  integer(
    'snapshot-count',
    { default: memberDefaults.snapshotCount, min: 1, max: 1_000_000_000 },
    'number of log entries after which a snapshot is due; it is due earlier after 64 MiB of journal',
  ),
  integer(
    'scrub-interval',
    { default: defaultScrubIntervalMs, min: 0, max: 2_000_000_000 },
    'milliseconds between two background checks of the data directory, which repair damage; 0 turns them off',
  ),
];

const logFlags: readonly FlagDefinition[] = [
  choice('log-format', ['text', 'json', 'console'], 'format of the log; console is an alias of text'),
  {
    ...choice(
      'log-level',
      ['info', 'debug', 'warn', 'error', 'dpanic', 'panic', 'fatal'],
      'lowest level that is logged: info, warn or error; debug means info, and dpanic, panic and fatal mean error',
    ),
    placeholder: 'LEVEL',
  },
  {
    ...list('log-outputs', 'stderr', 'destinations of the log: stderr, stdout, or files to append to'),
    placeholder: 'OUTPUT,OUTPUT',
  },
];

function file(name: string, help: string): FlagDefinition {
  return { ...text(name, '', help), placeholder: 'FILE' };
}

function text(name: string, value: string, help: string): FlagDefinition {
  return { name, kind: 'text', default: value, help };
}

function list(name: string, value: string, help: string): FlagDefinition {
  return { name, kind: 'list', default: value, help, placeholder: 'URL,URL' };
}

function choice(name: string, choices: readonly string[], help: string): FlagDefinition {
  return { name, kind: 'choice', default: choices[0] ?? '', help, choices };
}

function integer(name: string, range: { default: number; min: number; max: number }, help: string): FlagDefinition {
  return { name, kind: 'integer', default: `${range.default}`, help, min: range.min, max: range.max };
}

function flagSwitch(name: string, help: string): FlagDefinition {
  return { name, kind: 'switch', default: 'false', help };
}
