import type { DurableCapability } from './durable-subject.ts';
import type { EngineDriver } from './engine-driver.ts';

/** A case of the suite for durable state. */
export interface DurableCase {
  readonly name: string;
  readonly needs?: readonly DurableCapability[];
  /** `engine` is open and empty. `create` returns a closed engine on the storage of `beside`, or else on new storage. */
  readonly check: (
    engine: EngineDriver,
    create: (beside?: Pick<EngineDriver, 'harness'>, key?: string) => Promise<EngineDriver>,
  ) => Promise<void>;
}
