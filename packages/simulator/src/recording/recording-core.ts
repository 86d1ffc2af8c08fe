import type { Core, CoreInput, CoreKind, CoreSetup } from '@quorate/interface';
import type { Ledger, MemberRecord } from './ledger.ts';

/** Wraps a core so that the ledger records its effects. */
export function recordingCore<M>(kind: CoreKind<M>, ledger: Ledger, record: MemberRecord): CoreKind<M> {
  return {
    protocol: kind.protocol,
    formatVersion: kind.formatVersion,
    needs: kind.needs,
    abilities: kind.abilities,
    electionTimeoutMs: kind.electionTimeoutMs,
    timesLeaderOut: kind.timesLeaderOut,
    votersNeeded: kind.votersNeeded,
    votersProblem: kind.votersProblem,
    describe: (message) => kind.describe(message),
    create: (setup) => watch(kind, setup, { ledger, record }),
  };
}

function watch<M>(kind: CoreKind<M>, setup: CoreSetup, recorder: { ledger: Ledger; record: MemberRecord }): Core<M> {
  const { ledger, record } = recorder;
  const core = kind.create(setup);
  const status = (): ReturnType<Core<M>['status']> => core.status();
  record.status = status;
  return {
    step: (input: CoreInput<M>, now) => {
      if (input.type === 'transfer' && record.role?.role === 'leader') ledger.transferring(record, input.to);
      core.step(input, now);
    },
    drain: (now) => {
      const effects = core.drain(now);
      ledger.drained(record, effects, status);
      return effects;
    },
    progress: (peer, progress, now) => core.progress?.(peer, progress, now),
    cached: (from, maxBytes) => core.cached(from, maxBytes),
    metaAt: (index) => core.metaAt(index),
    status,
  };
}
