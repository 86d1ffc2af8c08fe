import type { Index, StateMachine } from '@quorate/interface';
import type { Ledger, MemberRecord, Observer } from '@quorate/simulator';

/** Checks that only commands change a state between the download of a snapshot and the end of its restore, because local reads see it. */
export class IntactStates {
  private readonly machines = new Map<MemberRecord, StateMachine>();
  private readonly installs = new Map<MemberRecord, { readonly index: Index; hash: number | undefined }>();

  readonly observer: Observer = {
    event: (record, event) => {
      if (event.type === 'snapshot' && event.stage === 'received')
        this.installs.set(record, { index: event.meta.index, hash: this.machines.get(record)?.stateHash?.() });
    },
    applied: (record, _command, { index }) => {
      const install = this.installs.get(record);
      if (install !== undefined && index < install.index) install.hash = this.machines.get(record)?.stateHash?.();
      else this.installs.delete(record);
    },
    restored: (record) => void this.installs.delete(record),
    ended: (record) => void this.installs.delete(record),
  };

  watch(record: MemberRecord, machine: StateMachine, ledger: Ledger): void {
    this.machines.set(record, machine);
    const restore = machine.restore.bind(machine);
    machine.restore = (version) => {
      const sink = restore(version);
      const finish = (): void => {
        const install = this.installs.get(record);
        if (install !== undefined && install.hash !== machine.stateHash?.())
          ledger.violate(
            'equal-states',
            `the state of member ${record.id} changed before the restore of a snapshot had finished`,
          );
        sink.finish();
      };
      return { write: (chunk) => sink.write(chunk), finish };
    };
  }
}
