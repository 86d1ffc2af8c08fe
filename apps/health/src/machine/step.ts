import type { Stamp } from '@quorate/interface';
import type { CatalogEvent } from './catalog/catalog.ts';
import type { HealthState } from './health-state.ts';
import type { KeyEvent } from './keys/keys.ts';
import type { RedisEvent } from './redis/group.ts';
import type { SessionEvent } from './sessions/sessions.ts';

/** What a command's handler works with. */
export interface Step {
  readonly state: HealthState;
  readonly stamp: Stamp;
  /** Tells this member's subscribers of a change, once the whole command is applied. */
  readonly emit: (event: HealthEvent) => void;
}

/** A change of the state. `restored` means that a snapshot has replaced all of it. */
export type HealthEvent = { readonly kind: 'restored' } | KeyEvent | SessionEvent | CatalogEvent | RedisEvent;
