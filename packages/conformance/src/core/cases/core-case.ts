import type { CoreCapability, CoreSubject } from '../core-subject.ts';

/** A case of the core suite. It is generic in the core's message type, because no case inspects messages. */
export interface CoreCase {
  readonly name: string;
  readonly needs: readonly CoreCapability[];
  /** Returns why the case does not apply to a core, if that shows only in its behaviour. */
  readonly skipReason?: <M>(subject: CoreSubject<M>) => string | undefined;
  readonly check: <M>(subject: CoreSubject<M>) => void;
}
