import { decodeText } from '@quorate/interface';
import type { ReplicaStatus } from '@quorate/replica';
import type { Clients } from './clients.ts';
import type { Cluster, Machine } from './cluster.ts';
import { describeConfig } from './copies.ts';
import { hasHealthyQuorum, hasOwnVolumes, hasTrouble, healsItself } from './health.ts';
import type { Operator } from './operator.ts';
import { endTrouble } from './volume.ts';

/** The number of election timeouts in which redundancy must return. */
export const boundTimeouts = 120;

/** The advice that the simulated operator understands. */
const toMount =
  /directory that it had before|(?:copy of its|or another) data directory|Correct the option "directory"|earlier data|written together|\bmount/iu;
const toForget = /delete the file "?repair/u;
const toReplace = /\bremove(?:Member|Node)\b|\baddMember\b|remove the node|empty directory/u;

/** What follows the faults: the cluster heals what it can, the operator follows the advice of those who still wait, and all is checked. */
export class Recovery {
  private readonly cluster: Cluster;
  private readonly operator: Operator;
  private readonly clients: Clients;
  private readonly boundMs: number;

  constructor(cluster: Cluster, operator: Operator, clients: Clients) {
    this.cluster = cluster;
    this.operator = operator;
    this.clients = clients;
    this.boundMs = cluster.scene.timeouts(boundTimeouts);
  }

  /** Resolves with false if the faults have left no quorum. */
  async run(): Promise<boolean> {
    const { cluster, operator } = this;
    const { scene } = cluster;
    scene.trace('world', 'recovery', 'the faults have ended');
    let hasQuorum = await this.heal();
    if (hasQuorum && scene.marks['old data set aside'] > 0) scene.count('healed without an operator');
    if (cluster.copies.config.voters.includes(cluster.standby?.ownId ?? 0)) scene.count('standby took a vote');
    if (hasQuorum) await this.checkPendingChanges();
    const fixable = cluster.used.filter((one) => hasTrouble(one) || (!hasOwnVolumes(one) && one.own !== undefined));
    for (const machine of hasQuorum ? fixable : cluster.used) await this.checkWords(machine, hasQuorum);
    for (const machine of fixable) this.fixVolumes(machine, hasQuorum);
    if (fixable.length > 0) hasQuorum = await this.heal();
    if (!hasQuorum) return false;
    for (const machine of cluster.machines) {
      if (!this.cluster.isListed(machine)) operator.retire(machine);
      else if (await this.needsReplacement(machine)) this.advised(machine, await this.replace(machine));
    }
    for (const machine of cluster.machines) {
      const staying = cluster.used.filter((one) => one !== cluster.standby);
      if (staying.length < 3 && machine.state !== 'used')
        this.advised(machine, await operator.add(machine, 'join', this.boundMs));
    }
    const problem = await scene.until(this.boundMs, () => this.redundancyProblem(() => true));
    if (problem !== undefined) scene.violate('waits-explained', `the operator has followed the advice, but ${problem}`);
    const failed = await scene.until(scene.timeouts(10), () => this.clients.backUp(scene.pick(cluster.running) as Machine));
    if (failed !== undefined) scene.violate('redundancy-returns', `the cluster is whole, but ${failed}`);
    return true;
  }

  /** Waits for what must happen without an operator. Resolves with true if the cluster serves. */
  private async heal(): Promise<boolean> {
    const { cluster } = this;
    const { scene } = cluster;
    const isOwed = hasHealthyQuorum(cluster);
    const unserved = await scene.until(isOwed ? this.boundMs : scene.timeouts(20), () => this.writeProblem());
    if (unserved === undefined) await this.operator.undrain(scene.timeouts(20));
    const problem =
      unserved ?? (await scene.until(this.boundMs, () => this.redundancyProblem((one) => healsItself(cluster, one))));
    if (problem === undefined) return true;
    // Damage may show late, and end the quorum that there was.
    if (hasHealthyQuorum(cluster) ? isOwed || unserved === undefined : (await this.writeProblem()) === undefined && !unserved)
      scene.violate('redundancy-returns', `a quorum is healthy, but after ${boundTimeouts} election timeouts ${problem}`);
    return false;
  }

  private async writeProblem(): Promise<string | undefined> {
    const { running, lists } = this.cluster;
    const write = async (machine: Machine): Promise<string | undefined> =>
      (await Promise.all(lists.map((list) => this.clients.append(machine, list)))).find(Boolean);
    const problems = await Promise.all(running.map(write));
    return problems.includes(undefined) ? undefined : (problems[0] ?? 'no member is open');
  }

  /** Returns what keeps the cluster from having the redundancy that the expected machines allow. */
  async redundancyProblem(isExpected: (machine: Machine) => boolean): Promise<string | undefined> {
    const { cluster } = this;
    const { copies, scene, standby } = cluster;
    const isWanted = (one: Machine): boolean => this.cluster.isListed(one) || (one.state === 'used' && copies.idsOf(one) === 0);
    const expected = cluster.machines.filter((one) => isWanted(one) && isExpected(one));
    const problems = await Promise.all(expected.map(async (one) => this.withWords(one, await this.clients.read(one))));
    const { config } = copies;
    const found = (text: string): string => `${text}, in configuration ${describeConfig(config)}`;
    const problem = problems.find(Boolean);
    if (problem !== undefined) return found(problem);
    const changing = config.members.find(
      ({ name, becomes }) => becomes && expected.some((one) => one.name === name && !this.isSuperseded(one)),
    );
    if (changing !== undefined) return found(`the change of ${changing.name} has not ended`);
    const asked = scene.pick(expected)?.program;
    if (cluster.setup.onNodes) {
      const result = expected.length < 3 || asked === undefined ? undefined : await scene.attempt(asked.groupProblem());
      return result instanceof Error ? result.message : result && found(result);
    }
    const isDead = (id: number): boolean => cluster.running.every(({ identity }) => identity?.member !== id);
    const isFree = standby !== undefined && expected.includes(standby) && config.learners.includes(standby.ownId ?? 0);
    if (isFree && config.voters.some(isDead)) return found('the standby has not replaced a dead voter');
    return config.voters.length < scene.plan.voters - this.operator.removals ? found('a vote is missing') : undefined;
  }

  /** A machine that does not serve must have logged why. Beside a quorum it must also have given advice. */
  private async checkWords(machine: Machine, hasQuorum: boolean): Promise<boolean> {
    const { scene } = this.cluster;
    const wanted = hasQuorum && !hasTrouble(machine) ? [toMount, toReplace] : [/./u];
    let isServing = false;
    const problem = await scene.until(scene.timeouts(30), async () => {
      const unserved = await this.clients.read(machine);
      isServing = unserved === undefined;
      // A process cannot tell a start on a hanging disk from a slow one.
      const isStarting = machine.program === undefined && hasTrouble(machine);
      // Nor can a second cluster know of the first one while that is down.
      const isUnaware = !hasQuorum && this.cluster.mayFoundAgain && !this.cluster.copies.isGenuine(machine);
      // The simulated transport logs no refused connections, so the error of the call has to name the missing members.
      const isCutOff = !hasQuorum && unserved?.includes('is not connected') === true;
      if (isServing || isStarting || isUnaware || isCutOff || wanted.some((words) => has(machine, words))) return undefined;
      // A healthy node does not wait itself. Its list of groups must name the one that does.
      const listed = hasQuorum || machine.program === undefined ? undefined : await scene.attempt(machine.program.groupProblem());
      return typeof listed === 'string' && listed.includes('no-quorum') ? undefined : unserved;
    });
    if (problem !== undefined && this.cluster.isListed(machine))
      scene.violate(
        'waits-explained',
        this.withWords(machine, `${problem}, and it gives no ${hasQuorum ? 'advice' : 'reason'}`) ?? '',
      );
    if (!isServing) scene.count(hasQuorum ? 'waited beside a quorum, and gave advice' : 'waited without a quorum, and said so');
    return !isServing;
  }

  /** A change that waits for a dead machine must show in the status and in a log. */
  private async checkPendingChanges(): Promise<void> {
    const { cluster } = this;
    const { scene, copies } = cluster;
    const problemOf = (): string | undefined => {
      const shown = cluster.running.flatMap(({ program }) => (program.handle.status() as ReplicaStatus).pendingChanges ?? []);
      const isLogged = (name: string): boolean => scene.lines.some(({ text }) => text.includes(`${name} to connect`));
      const isHidden = (name: string): boolean => !isLogged(name) || shown.every((change) => change.name !== name);
      const hidden = copies.config.members.find(({ name, becomes }) => becomes?.votes === true && isHidden(name));
      return hidden && `the change of ${hidden.name} waits, but does not show in both a status and a log`;
    };
    const problem = await scene.until(this.boundMs, () => Promise.resolve(problemOf()));
    if (problem !== undefined) scene.violate('waits-explained', problem);
    else if (copies.config.members.some(({ becomes }) => becomes?.votes)) scene.count('pending change shown');
  }

  /** Without a quorum nobody can be replaced, so the operator looks at all volumes. */
  private fixVolumes(machine: Machine, hasQuorum: boolean): void {
    const { scene } = this.cluster;
    for (const volumes of [machine.mounted, machine.own ?? machine.mounted]) Object.values(volumes).forEach(endTrouble);
    if (hasOwnVolumes(machine) || machine.own === undefined || (hasQuorum && !has(machine, toMount))) return;
    scene.trace('operator', 'mount', machine.name);
    scene.count('operator mounted the right volume');
    // The advice may date from an earlier process, if the volume with the pending repair has been away since.
    const isPending =
      decodeText(machine.own.data.medium.content('data/repair') ?? new Uint8Array(0))?.includes('"pending"') === true;
    const wasAdvised = scene.lines.some(({ who, text }) => who === machine.name && toForget.test(text));
    if (has(machine, toForget) || (isPending && wasAdvised)) machine.own.data.medium.replace('data/repair', undefined);
    this.operator.mountOwn(machine);
  }

  private async needsReplacement(machine: Machine): Promise<boolean> {
    if (machine.state !== 'used' || this.isSuperseded(machine)) return true;
    return !healsItself(this.cluster, machine) && this.checkWords(machine, true);
  }

  /** A superseded machine still votes. The operator lets earlier replacements catch up, so that stopping it does not end the quorum. */
  private async replace(machine: Machine): Promise<string | undefined> {
    const { cluster } = this;
    const isNeeded = (): Promise<string | undefined> =>
      Promise.resolve(hasHealthyQuorum(cluster, [machine]) ? undefined : 'needed');
    if (this.isSuperseded(machine)) await cluster.scene.until(this.boundMs, isNeeded);
    return this.operator.replace(machine, this.boundMs);
  }

  private advised({ name }: Machine, problem: string | undefined): void {
    const { scene } = this.cluster;
    scene.count('operator replaced a machine');
    if (problem !== undefined) scene.violate('waits-explained', `the operator cannot replace ${name}: ${problem}`);
  }

  /** True if a machine got its old volumes back during a repair. It keeps its vote, and its successor can only be removed. */
  private isSuperseded({ name, identity }: Machine): boolean {
    const named = this.cluster.copies.config.members.filter((info) => info.name === name);
    return named.length > 1 && named.some(({ id, becomes }) => id === identity?.member && becomes?.leaves === true);
  }

  private withWords({ said }: Machine, problem: string | undefined): string | undefined {
    return problem && `${problem} (its last words: ${said.at(-1) ?? 'none'})`;
  }
}

function has({ said }: Machine, words: RegExp): boolean {
  return said.some((text) => words.test(text));
}
