import { isFailure, resolveOptions } from '@quorate/interface';
import type { Consistency, StateMachine } from '@quorate/interface';
import { checkCallOptions, checkConsistency } from '@quorate/runtime/internal';
import { errorOf } from '@quorate/member/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import { isPartitionMachineKey } from '../directory/partition-names.ts';
import type { NodeContext } from '../node/node-context.ts';
import { resolvePlacement } from '../placement/placement-rules.ts';
import type { GroupBackup, GroupBackupInfo } from '../recovery/backups.ts';
import type { RevivedGroup } from '../recovery/revival.ts';
import { createMachine } from '../replicas/create-machine.ts';
import { anyValue, groupName, untilOf } from './admin-calls.ts';
import type { CreateGroupOptions } from './admin-calls.ts';

/** The options of `reviveGroup`. */
export interface ReviveOptions extends CallOptions {
  /** The name of the node whose replica the group continues from. Default: the survivor with the most advanced log. */
  readonly from?: string | undefined;
}

/** The options of a backup of one group. */
export interface GroupBackupOptions {
  /**
   * `linearizable` (default): the backup has every command that was acknowledged before the call, which needs a quorum of the group.
   * `local`: it has what one replica has applied; use it after the loss of a majority.
   */
  readonly consistency?: Consistency | undefined;
  /** The name of the node whose replica is read. Default: this node's if it has a voter, and for `local` the one that has applied the most. */
  readonly from?: string | undefined;
  /** How long to wait for the group, in milliseconds. It does not limit the transfer itself. Default 30 000. */
  readonly timeoutMs?: number | undefined;
}

/** The call that repairs a group. `@quorate/server` adds backups. */
export interface RecoveryCalls {
  /**
   * Continues a group that has lost its majority for good from one surviving replica. **Acknowledged commands may be lost.** The group keeps
   * its name and placement, applies its state machine's `recoveryCommand`, and starts with one voter, to which the placer adds the others.
   * The old replicas are deleted when their nodes return.
   *
   * It needs a quorum of the directory. Rejects with `E_USAGE` while the group has a quorum, and with `E_UNAVAILABLE` if no replica is
   * running. `timeoutMs` (default 30 000) does not limit the copying of the state.
   */
  reviveGroup(name: string, options?: ReviveOptions): Promise<RevivedGroup>;
}

const from = { type: 'string' } as const;
const callRules = { timeoutMs: anyValue, signal: anyValue };
const callDefaults = { timeoutMs: undefined, signal: undefined };

export function recoveryCalls(context: NodeContext): RecoveryCalls {
  const table = { of: 'reviveGroup', rules: { from, ...callRules }, defaults: { from: undefined, ...callDefaults } };
  return {
    reviveGroup: (name, options) =>
      toPromise<RevivedGroup>(
        (done) =>
          context.recovery.revival.revive(
            groupName(name),
            resolveOptions<ReviveOptions>(table, options).from,
            untilOf(context, options),
            done,
          ),
        true,
        options,
      ),
  };
}

/** A backup of a group whose chunks may be kept. Iterate over them once, and call `close` in any case. */
export interface OpenGroupBackup extends AsyncIterable<Uint8Array> {
  readonly info: GroupBackupInfo;
  close(): void;
}

/** Begins a backup of any group of the cluster. */
export async function openGroupBackup(
  context: NodeContext,
  name: string,
  options?: GroupBackupOptions,
): Promise<OpenGroupBackup> {
  checkCallOptions(options, 0);
  const rules = { consistency: anyValue, from, timeoutMs: anyValue };
  const defaults = { consistency: undefined, from: undefined, timeoutMs: undefined };
  const given = resolveOptions<GroupBackupOptions>({ of: 'backupGroup', rules, defaults }, options);
  const request = { name: groupName(name), consistency: given.consistency ?? 'linearizable', from: given.from };
  checkConsistency(request.consistency);
  const { deadlineMs } = untilOf(context, given);
  const backup = await toPromise<GroupBackup>(
    (done) => context.recovery.backups.open(request, deadlineMs, done),
    false,
    undefined,
  );
  const next = (): Promise<Uint8Array | undefined> => toPromise((done) => backup.next(done), false, undefined);
  return {
    info: backup.info,
    close: () => backup.close(),
    async *[Symbol.asyncIterator]() {
      for (let chunk = await next(); chunk !== undefined; chunk = await next()) yield chunk;
    },
  };
}

/** A restore whose arguments have been checked. */
export interface GroupRestore {
  /** A new state machine of the group's kind. Load the backup into it first, to prove that the group will start. */
  readonly machine: StateMachine;
  run(backup: Parameters<NodeContext['recovery']['restore']>[1]): Promise<void>;
}

/** Checks the arguments of a restore. Throws `E_USAGE` if they are invalid. */
export function prepareGroupRestore(context: NodeContext, name: string, options: CreateGroupOptions): GroupRestore {
  checkCallOptions(options, 0);
  const rules = {
    machine: { oneOf: [...context.options.machines.keys()].filter((key) => !isPartitionMachineKey(key)) },
    placement: anyValue,
    ...callRules,
  };
  const given = resolveOptions<CreateGroupOptions>(
    { of: 'restoreGroup', rules, defaults: { placement: undefined, ...callDefaults } },
    options,
  );
  const group = { name: groupName(name), machine: given.machine, placement: resolvePlacement(given.placement) };
  const machine = createMachine(context.options, group);
  if (isFailure(machine)) throw errorOf(machine);
  return {
    machine,
    // An abort is reported only when the restore has noticed it, because the state must stay readable until then.
    run: (backup) =>
      new Promise((resolve, reject) =>
        context.recovery.restore(group, backup, untilOf(context, options), (error) =>
          error === undefined ? resolve() : reject(isFailure(error) ? errorOf(error) : error),
        ),
      ),
  };
}
