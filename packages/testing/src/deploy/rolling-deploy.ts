import { at, ConsensusError } from '@quorate/interface';
import type { Member } from '@quorate/member';
import type { ClusterControls } from '../cluster/cluster-controls.ts';
import type { MemberMachine } from '../cluster/member-machine.ts';
import { usage } from '../cluster/options.ts';
import { firstDifference, valueText } from '../fuzz/failure/value-text.ts';
import type { FuzzCall } from '../fuzz/options.ts';
import type { Random } from '../fuzz/random.ts';
import { resolveDeployOptions } from './deploy-options.ts';
import type { DeployOptions } from './deploy-options.ts';
import { CodeComparison } from './code-comparison.ts';

const clients = 4;
const pauseMs = 20;
const maxReadRounds = 500;
const advice = 'Keep the old commands and what they do. For a change, raise "version" once, and branch on stamp.version.';
const moveAdvice = 'Mutations run as commands while a member has "commands", so this deploy must change nothing else.';

/** One call of a test cluster's `deploy`. */
export class RollingDeploy {
  readonly #controls: ClusterControls<MemberMachine>;
  readonly #options: DeployOptions;
  readonly #random: Random;
  readonly #calls = Array.from({ length: clients }, (): FuzzCall<unknown, unknown>[] => []);
  readonly #log: { lastError?: string } = {};
  /** Throws if the two programs differ on a command. */
  #check: ((command: unknown) => void) | undefined;
  #nextId = 0;
  #isDeployed = false;

  constructor(controls: ClusterControls<MemberMachine>, given: object, random: Random) {
    controls.checkOpen();
    this.#controls = controls;
    this.#options = resolveDeployOptions(given, at(controls.all, 0).state !== undefined);
    this.#random = random;
    if (controls.all.length < 2) throw usage('deploy compares members, and this cluster has only one. Raise the option "size".');
  }

  async run(): Promise<void> {
    const { all, failures } = this.#controls;
    const earlier = failures.length;
    for (const machine of all) machine.deploy = this.#log;
    try {
      await this.#roll();
    } catch (error) {
      // A member's failure explains what followed it. Once it is reported here, `close` need not reject with it.
      throw failures.splice(earlier)[0] ?? error;
    } finally {
      for (const machine of all) machine.deploy = undefined;
    }
  }

  async #roll(): Promise<void> {
    const { all } = this.#controls;
    const { state, stateMachine } = this.#options;
    const changes = { ...(state && { state }), ...(stateMachine && { stateMachine }) };
    const first = at(all, 0);
    this.#beginChecks(first, await this.#compare('before the deploy'));
    await this.#serve('before the deploy');
    await this.#compare('before the deploy');
    // A crash makes the new code replay the log. No command runs meanwhile, because it could overwrite a difference.
    await first.start(changes);
    await this.#compare(`after ${first.name} has crashed and replayed its log through the new code`, advice);
    for (const machine of all.slice(1)) {
      await this.#load();
      await this.#compare('while old and new code run side by side', advice);
      const closed = machine.handle().close();
      await this.#load(closed.then(() => machine.start(changes)));
    }
    await this.#awaitVersion();
    await this.#compare('once all run the new code');
    this.#isDeployed = true;
    await this.#serve('after the deploy');
    await this.#compare('after the deploy');
  }

  #beginChecks(first: MemberMachine, json: string): void {
    const { state } = this.#options;
    if (first.state === undefined || state === undefined) return;
    const [had, has] = [first.state.runsOnLeader === true, state.runsOnLeader === true];
    // Only the leader runs a mutation, so the two programs need not agree.
    if (had && has) return;
    const { machine, ordinal, applied, clusterMs } = first.handle().status();
    const version = machine.versionInForce;
    const pair = new CodeComparison(first.state, state, json, version);
    this.#check = (command) => {
      const count = this.#nextId;
      const nowMs = clusterMs + count * pauseMs;
      const stamp = { version, ordinal: ordinal + count, index: applied + count, clusterMs: nowMs, wallMs: nowMs };
      const difference = pair.differenceOf(command, stamp);
      if (difference !== undefined)
        throw failed(`the deploy changes history: ${difference}. ${had || has ? moveAdvice : advice}`);
    };
  }

  async #awaitVersion(): Promise<void> {
    const { all } = this.#controls;
    const { version } = at(all, 0).handle().status().machine;
    // The comparison that follows reports a member that has stopped.
    const isOver = (): boolean => all.every((one) => (one.status()?.machine.versionInForce ?? version) === version);
    await this.#controls.until(isOver, `version ${version} did not become active`).catch((error: unknown) => {
      const logged = this.#log.lastError;
      throw logged === undefined ? error : failed(`version ${version} did not become active: ${logged}`);
    });
  }

  /** Runs a step in which a command must succeed, or the comparisons would prove nothing. */
  async #serve(when: string): Promise<void> {
    const errors = await this.#load();
    if (!errors.includes(undefined)) throw failed(`no command succeeded ${when}: ${errors[0] ?? '"command" returned none.'}`);
  }

  /** Sends the commands of one step, or else sends until `restart` settles. Returns the error of each, or undefined for a success. */
  async #load(restart?: Promise<void>): Promise<(string | undefined)[]> {
    const errors: (string | undefined)[] = [];
    let left = restart === undefined ? this.#options.commandsPerStep : Infinity;
    const sending = this.#calls.map(async (calls, client) => {
      while (left-- > 0) {
        const command = this.#options.command(this.#random, { client, id: this.#nextId++, calls, isDeployed: this.#isDeployed });
        if (command !== undefined) errors.push(await this.#send(command, client));
        await this.#controls.calls().advance(pauseMs);
      }
    });
    // The first task that ends also ends the others, so that none outlives a failed deploy.
    const tasks = [...(restart === undefined ? [] : [restart]), ...sending].map((task) => task.finally(() => (left = 0)));
    for (const result of await Promise.allSettled(tasks)) if (result.status === 'rejected') throw result.reason;
    return errors;
  }

  async #send(command: unknown, client: number): Promise<string | undefined> {
    if (!this.#isDeployed) this.#check?.(command);
    const time = this.#controls.calls();
    const call = { type: (command as { type?: unknown } | null)?.type, client, command, startMs: time.now() };
    const member = this.#random.pick(this.#controls.all).handle();
    try {
      const reply = await member.execute(command as Uint8Array);
      at(this.#calls, client).push({ ...call, endMs: time.now(), outcome: 'applied', reply });
      return undefined;
    } catch (error) {
      const { code, outcome, message, cause } = error as ConsensusError;
      if (code === 'E_USAGE') throw error;
      at(this.#calls, client).push({ ...call, endMs: time.now(), outcome, code, ...(cause !== undefined && { cause }) });
      return message;
    }
  }

  /** Returns the JSON on which all members agree. Leader tasks may go on writing, so it reads until all have answered at one index. */
  async #compare(when: string, remedy = 'The code must be deterministic, and the same on all members.'): Promise<string> {
    const { all } = this.#controls;
    const seen = new Map<number, Map<string, string>>();
    await Promise.all(all.map((machine) => machine.handle().ready()));
    for (let round = 0; round < maxReadRounds; round++) {
      for (const machine of all) {
        const { index, json } = await this.#read(machine.handle());
        const answers = (seen.get(index) ?? new Map<string, string>()).set(machine.name, json);
        seen.set(index, answers);
        for (const [name, other] of answers) {
          if (other === json) continue;
          const difference = firstDifference(JSON.parse(other), JSON.parse(json), this.#options.query ? 'the answer' : 'state');
          throw failed(`${name} and ${machine.name} differ ${when}: ${difference}. ${remedy}`);
        }
        if (answers.size === all.length) return json;
      }
      await this.#controls.calls().advance(1);
    }
    throw usage(`the members were never at the same index ${when}. Let the test's own commands pause now and then.`);
  }

  async #read(member: Member): Promise<{ index: number; json: string }> {
    const { query } = this.#options;
    let index = 0;
    // The `read` of a plain state takes a function.
    const request = query ?? (((state: object) => state) as never);
    const answer = await member.read(request, { consistency: 'local', onServed: (report) => void (index = report.index) });
    return { index, json: JSON.stringify(query === undefined ? answer : valueText(answer, Infinity)) };
  }
}

function failed(text: string): ConsensusError {
  return new ConsensusError('E_STATE_MACHINE', text, 'unknown');
}
