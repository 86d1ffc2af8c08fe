import { readBarrier, submit, type Member } from '../agent/member.ts';
import type { Group } from '../machine/redis/group.ts';
import type { Seed, SentinelConfig } from './config-file.ts';
import { groupOptions } from './group-options.ts';

const retryMs = 50;

/**
 * Makes a linearizable read, proposes the groups of `--sentinel-config` that are new, and then calls `done`. It retries until each
 * step has succeeded or is refused. Returns a function that stops it.
 */
export function catchUp(member: Member, { seeds, warnings }: SentinelConfig, done: () => void): () => void {
  const { host, logger, machine } = member;
  const pending = [...seeds.values()];
  let isStopped = false;
  const retry = (): void => void host.at(host.monotonicMs() + retryMs, read);
  const read = (): void => {
    if (!isStopped) readBarrier(member, (error) => (error ? retry() : seedNext()));
  };
  const seedNext = (): void => {
    const [seed] = pending;
    if (isStopped) return;
    if (!seed) return done();
    const decided = (refusal?: string): void => {
      const group = machine.state.redis.get(seed.name);
      if (group) for (const text of differences(seed, group)) logger.warn(text);
      else if (refusal) logger.warn(`the group ${seed.name} of --sentinel-config is ignored. ${refusal.replace('ERR ', '')}`);
      pending.shift();
      seedNext();
    };
    if (machine.state.redis.get(seed.name)) decided();
    else submit(member, { op: 'monitorGroup', ...seed, seed: true }, (error, refusal) => (error ? retry() : decided(refusal)));
  };
  for (const warning of warnings) logger.warn(warning);
  read();
  return () => void (isStopped = true);
}

/** Describes the settings in which the file and the replicated state differ. Addresses do not count, because failovers change them. */
function differences({ name, settings }: Seed, group: Group): string[] {
  return [...groupOptions].flatMap(([option, field]) => {
    const value = settings[field];
    if (value === undefined || value === (group.settings[field] ?? 0) || option.startsWith('primary-')) return [];
    const shown = value === '' ? '""' : field === 'authPass' ? 'PASSWORD' : value;
    return `${option} in --sentinel-config is ignored, because the group exists with another value. To change it, send SENTINEL SET ${name} ${option} ${shown}`;
  });
}
