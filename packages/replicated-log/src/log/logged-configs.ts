import {
  at,
  crc32,
  decodeConfig,
  encodeConfig,
  invariant,
  lastOf,
  packPayloads,
  payloadOf,
  placeEntries,
} from '@quorate/interface';
import type { Config, EntryBatch, Epoch, Index, LinkId, MemberId, Recovered } from '@quorate/interface';

/**
 * A configuration and its log index. Lists of these are ascending, and begin with the configuration in effect at the log's base.
 */
export interface LoggedConfig {
  readonly index: Index;
  readonly config: Config;
}

const none: readonly LoggedConfig[] = [];

/** Decodes the configurations in a batch. A batch of any other kind yields none. */
export function configsOf(batch: EntryBatch): readonly LoggedConfig[] {
  if (batch.kind !== 'config') return none;
  return Array.from({ length: batch.count }, (_, i) => {
    const index = batch.first + i;
    const config = decodeConfig(payloadOf(batch, index));
    invariant(config !== undefined, 'configurations are checked before they enter the log');
    return { index, config };
  });
}

/** Returns the newest configuration at or before `index`, which is the one that a snapshot at `index` must record. */
export function configAt(configs: readonly LoggedConfig[], index: Index): Config {
  const entry = configs.findLast((known) => known.index <= index) ?? at(configs, 0);
  return entry.config;
}

/** Removes the configurations at or above `from` after a log truncation. Returns true if any was removed. */
export function truncateConfigs(configs: LoggedConfig[], from: Index): boolean {
  const before = configs.length;
  while (configs.length > 1 && at(configs, configs.length - 1).index >= from) configs.pop();
  return configs.length < before;
}

/** Drops the configurations that are obsolete after compaction at `index`. The newest one at or below `index` is kept. */
export function compactConfigs(configs: LoggedConfig[], index: Index): void {
  while (configs.length > 1 && at(configs, 1).index <= index) configs.shift();
}

/**
 * Makes a snapshot's configuration the first in the list. Later configurations are kept if the log, which ends at `last`, still
 * contains them.
 */
export function rebaseConfigs(configs: LoggedConfig[], base: LoggedConfig, last: Index): void {
  const above = configs.filter(({ index }) => index > base.index && index <= last);
  configs.splice(0, configs.length, base, ...above);
}

/** Takes the configurations that became committed since the last call. */
export function takeCommittedConfigs(state: {
  readonly configs: readonly LoggedConfig[];
  readonly commitIndex: Index;
  configsReported: Index;
}): readonly LoggedConfig[] {
  const { configs, commitIndex, configsReported } = state;
  state.configsReported = Math.max(configsReported, commitIndex);
  if (at(configs, configs.length - 1).index <= configsReported) return none;
  return configsBetween(configs, configsReported, commitIndex);
}

// This is a function of its own, because V8 would allocate the closure's variables in every drain.
function configsBetween(configs: readonly LoggedConfig[], after: Index, upTo: Index): readonly LoggedConfig[] {
  return configs.filter(({ index }) => index > after && index <= upTo);
}

/** Encodes a configuration as a log entry. */
export function configEntry(config: Config, index: Index, epoch: Epoch): EntryBatch {
  const payloads = packPayloads([encodeConfig(config)], (bytes) => crc32(bytes, 0));
  return placeEntries(payloads, index, epoch, 'config');
}

/**
 * True if the membership change may be proposed. Only one change runs at a time, so the newest configuration must be committed,
 * not joint, and have the expected id.
 */
export function canReconfigure(
  { configs, commitIndex }: { readonly configs: readonly LoggedConfig[]; readonly commitIndex: Index },
  change: Config,
  expectedId: number,
): boolean {
  const { index, config } = at(configs, configs.length - 1);
  const isStable = config.id !== 0 && index <= commitIndex && config.next === undefined;
  return isStable && config.id === expectedId && change.voters.length > 0 && change.next === undefined;
}

/**
 * Picks the transfer target for a leader that is no longer a voter: the connected voter with the highest `progress`. Returns
 * undefined if no voter is connected.
 */
export function successorAmong<P extends { readonly id: MemberId; readonly link: LinkId }>(
  peers: readonly P[],
  { voters }: Config,
  progress: (peer: P) => number,
): MemberId | undefined {
  return peers.filter(({ id, link }) => link !== 0 && voters.includes(id)).sort((a, b) => progress(b) - progress(a))[0]?.id;
}

/**
 * Rebuilds the list of peers for a configuration, sorted by id. Existing peers keep their state, and `join` creates the state of
 * new ones.
 */
export function updatePeers<P extends { readonly id: MemberId }>(
  state: { readonly self: MemberId; peers: P[]; readonly peerById: Map<MemberId, P> },
  { voters, learners, next }: Config,
  join: (id: MemberId) => P,
): void {
  const ids = new Set([...voters, ...learners, ...(next?.voters ?? []), ...(next?.learners ?? [])]);
  ids.delete(state.self);
  state.peers = [...ids].sort((a, b) => a - b).map((id) => state.peerById.get(id) ?? join(id));
  state.peerById.clear();
  for (const peer of state.peers) state.peerById.set(peer.id, peer);
}

/**
 * Rebuilds the list of configurations from a recovered journal, up to index `last`. Returns undefined if one cannot be decoded.
 */
export function recoverConfigs(
  { snapshot, configs }: Pick<Recovered, 'snapshot' | 'configs'>,
  genesis: Config,
  last: Index,
): LoggedConfig[] | undefined {
  const result = [{ index: snapshot?.index ?? 0, config: snapshot?.configs.at(-1) ?? genesis }];
  for (const batch of configs) {
    for (let index = batch.first; index <= lastOf(batch); index++) {
      const config = decodeConfig(payloadOf(batch, index));
      if (config === undefined) return undefined;
      if (index > at(result, result.length - 1).index && index <= last) result.push({ index, config });
    }
  }
  return result;
}
