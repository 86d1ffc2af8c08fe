import type { Recovered } from '@quorate/interface';
import type { Ledger, MemberRecord, Observer } from '@quorate/simulator';
import { headOf } from './engine-files.ts';
import type { EngineMark } from './engine-marks.ts';
import type { Commit } from './model-engine.ts';

/** The engines that a member must not run on, with the code of the refusal. Only one that is behind may be restored instead. */
const refusals = {
  'engine behind the mark': 'E_DATA_DAMAGED',
  'engine beyond the log': 'E_DATA_OLD',
  'foreign engine': 'E_MEMBER_ID',
  'unknown engine': 'E_SERVICE',
} as const;

/** Compares what each engine holds at a start with its journal, independently of the replica, and checks what the replica then does. */
export class EngineStarts {
  private readonly count: (mark: EngineMark) => void;
  private readonly journals = new Map<MemberRecord, Recovered>();
  private readonly unfit = new Map<MemberRecord, keyof typeof refusals>();
  private readonly codes = new Map<MemberRecord, string>();

  constructor(count: (mark: EngineMark) => void) {
    this.count = count;
  }

  /** Only if a `fault` has replaced the engine's data may the member refuse it. */
  opened(
    record: MemberRecord,
    found: Commit | 'empty' | 'unknown',
    fault: 'none' | 'foreign' | 'other',
    isOnNode: boolean,
  ): void {
    const journal = this.journals.get(record);
    if (journal === undefined) return;
    const { snapshot, commit, runs } = journal;
    const [index, mark] = [typeof found === 'string' ? 0 : headOf(found).index, snapshot?.index ?? 0];
    if (found === 'unknown') this.unfit.set(record, 'unknown engine');
    else if (fault === 'foreign') this.unfit.set(record, 'foreign engine');
    else if (index > Math.max(commit, runs.at(-1)?.to ?? 0)) this.unfit.set(record, 'engine beyond the log');
    else if (index < mark) this.unfit.set(record, 'engine behind the mark');
    else if (index > commit) this.count('engine ahead of the stored commit index');
    else if (index > 0) this.count(index > mark ? 'engine ahead of the mark' : 'engine at the mark');
    const unfit = this.unfit.get(record);
    if (unfit !== undefined) {
      const isWrongMount = unfit === 'engine behind the mark' && !isOnNode;
      const code = isWrongMount ? 'E_DATA_OLD' : refusals[unfit];
      this.codes.set(record, code);
      if (fault !== 'none') record.expectedCode = code;
    }
    // The entries of a checkpoint were committed, so the core must not start with a lower commit index.
    if (unfit === undefined) record.commit = Math.max(record.commit, index);
  }

  observer(ledger: Ledger): Observer {
    const runs = (record: MemberRecord): void => {
      const unfit = this.unfit.get(record);
      if (unfit !== undefined) ledger.violate('true-engines', `member ${record.id} runs in spite of its ${unfit}`);
    };
    const ended = (record: MemberRecord, code: string | undefined): void => {
      const unfit = this.unfit.get(record);
      if (unfit !== undefined && code === this.codes.get(record)) this.count(`${unfit} refused`);
      this.unfit.delete(record);
    };
    return {
      recovered: (record, recovered) => void this.journals.set(record, recovered),
      drained: runs,
      applied: runs,
      restored: (record) => {
        if (this.unfit.get(record) !== 'engine behind the mark') return runs(record);
        this.unfit.delete(record);
        return this.count('engine behind the mark restored');
      },
      event: (record, event) => void (event.type === 'fatal' && ended(record, event.failure.code)),
      ended: (record, { code }) => ended(record, code),
    };
  }
}
