import type { Index } from '@quorate/interface';
import type { Interpreter } from './interpreter.ts';

/** How far a member has applied its log, and the replicated state outside the state machine. */
export interface AppliedState extends Readonly<
  Pick<Interpreter, 'ordinal' | 'clusterMs' | 'wallMs' | 'tenure' | 'tokens' | 'marks' | 'sessions' | 'commandIds'>
> {
  readonly applied: Index;
  readonly visible: Index;
  readonly visibleOrdinal: number;
  readonly unapplied: number;
  readonly midCommand: boolean;
}
