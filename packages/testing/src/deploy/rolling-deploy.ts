import { at } from '@quorate/interface';
import type { Member } from '@quorate/member';
import type { ClusterControls } from '../cluster/cluster-controls.ts';
import type { MemberMachine } from '../cluster/member-machine.ts';
import { usage } from '../cluster/options.ts';
import { valueText } from '../fuzz/failure/value-text.ts';
import type { Random } from '../fuzz/random.ts';
import { advice, DeployClients, failed, isFinding, pauseMs } from './deploy-clients.ts';
import { resolveDeployOptions } from './deploy-options.ts';
import type { DeployOptions } from './deploy-options.ts';
import { CodeComparison } from './code-comparison.ts';
import { stateDifference } from './state-difference.ts';

const maxReadRounds = 500;
const moveAdvice = 'Mutations run as commands while a member has "commands", so this deploy must change nothing else.';

/** One call of a test cluster's `deploy`. */
export class RollingDeploy {
  readonly #controls: ClusterControls<MemberMachine>;
  readonly #options: DeployOptions;
  readonly #clients: DeployClients;
  readonly #log: { lastError?: string } = {};

  constructor(controls: ClusterControls<MemberMachine>, given: object, random: Random) {
    controls.checkOpen();
    this.#controls = controls;
    this.#options = resolveDeployOptions(given, at(controls.all, 0).state !== undefined);
    this.#clients = new DeployClients(controls.calls(), this.#options, random, (command) =>
      random
        .pick(controls.all)
        .handle()
        .execute(command as Uint8Array),
    );
    if (controls.all.length < 2) throw usage('deploy compares members, and this cluster has only one. Raise the option "size".');
  }

  /** True while members with mutations have different initial states. */
  get #mayBeEdited(): boolean {
    const states = this.#controls.all.map(({ state }) => state);
    return (
      states.every((state) => state?.runsOnLeader === true) &&
      new Set(states.map((state) => JSON.stringify(state?.initial))).size > 1
    );
  }

  async run(): Promise<void> {
    const { all, failures } = this.#controls;
    const earlier = failures.length;
    for (const machine of all) machine.deploy = this.#log;
    try {
      await this.#roll();
    } catch (error) {
      // A member's failure explains what followed it. Once it is reported here, `close` need not reject with it.
      throw failures.splice(earlier)[0] ?? (isFinding(error) ? error : (this.#wrongState('during the deploy') ?? error));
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
    await this.#clients.serve('before the deploy');
    await this.#compare('before the deploy');
    // A crash makes the new code replay the log. No command runs meanwhile, because it could overwrite a difference.
    await first.start(changes);
    await this.#compare(`after ${first.name} has crashed and replayed its log through the new code`, advice);
    for (const machine of all.slice(1)) {
      await this.#clients.load();
      await this.#compare('while old and new code run side by side', advice);
      const closed = machine.handle().close();
      await this.#clients.load(closed.then(() => machine.start(changes)));
    }
    await this.#awaitVersion();
    await this.#compare('once all run the new code');
    this.#clients.isDeployed = true;
    await this.#clients.serve('after the deploy');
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
    this.#clients.check = (command, count) => {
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

  /** Returns the JSON on which all members agree. Leader tasks may go on writing, so it reads until all have answered at one index. */
  async #compare(when: string, remedy = 'The code must be deterministic, and the same on all members.'): Promise<string> {
    const { all } = this.#controls;
    const seen = new Map<number, Map<string, string>>();
    // A member whose state is wrong never gets ready, but its local reads show the difference.
    await Promise.all(all.filter((one) => one.status()?.stateProblem === undefined).map((one) => one.handle().ready()));
    for (let round = 0; round < maxReadRounds; round++) {
      const readable = all.filter((one) => (one.state?.minVersion ?? 1) <= (one.status()?.machine.versionInForce ?? Infinity));
      for (const machine of readable) {
        const { index, json } = await this.#read(machine.handle());
        const answers = (seen.get(index) ?? new Map<string, string>()).set(machine.name, json);
        seen.set(index, answers);
        for (const [name, other] of answers) {
          const difference = stateDifference(other, json, this.#options.query ? 'the answer' : 'state', this.#mayBeEdited);
          if (difference !== undefined) throw failed(`${name} and ${machine.name} differ ${when}: ${difference}. ${remedy}`);
        }
        if (answers.size < readable.length) continue;
        const wrong = this.#wrongState(when);
        if (wrong !== undefined) throw wrong;
        return json;
      }
      await this.#controls.calls().advance(1);
    }
    throw usage(`the members were never at the same index ${when}. Let the test's own commands pause now and then.`);
  }

  #wrongState(when: string): Error | undefined {
    const wrong = this.#controls.all.find((one) => one.status()?.stateProblem !== undefined);
    return wrong && failed(`the state of ${wrong.name} is wrong ${when}. ${advice}`);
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
