import { invariant } from '@quorate/interface';
import type { Shards } from '@quorate/shards/internal';

/** The parts behind the node of each running service, which its routes for backups need. */
export const serviceShards: WeakMap<object, Shards> = new WeakMap();

export function shardsOf(node: object): Shards {
  const shards = serviceShards.get(node);
  invariant(shards !== undefined, 'a service must be run by the version of @quorate/server that it depends on');
  return shards;
}
