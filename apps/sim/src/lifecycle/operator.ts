import type { Cluster, Machine } from './cluster.ts';
import type { Program } from './programs.ts';

/** Changes the membership as the manual says. Each method resolves with the reason if it has not succeeded in time. */
export class Operator {
  /** The number of members that the operator has tried to remove. */
  removals = 0;
  private readonly cluster: Cluster;
  private readonly draining = new Set<Machine>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** Repeats a call at any running member until it succeeds. */
  ask(
    what: string,
    limitMs: number,
    call: (program: Program) => Promise<unknown>,
    except?: Machine,
  ): Promise<string | undefined> {
    const { scene } = this.cluster;
    return scene.until(limitMs, async () => {
      const asked = scene.pick(this.cluster.running.filter((machine) => machine !== except));
      const result = asked === undefined ? new Error('no member is open') : await scene.attempt(call(asked.program));
      const problem = result instanceof Error ? `${what} fails with ${result.message}` : undefined;
      scene.trace('operator', 'call', problem ?? what);
      return problem;
    });
  }

  /** Adds a machine with empty volumes. An absent one never starts. */
  async add(machine: Machine, how: 'join' | 'voter' | 'learner' | 'absent', limitMs: number): Promise<string | undefined> {
    const { cluster } = this;
    const { name } = machine;
    const isListed = (other: Machine): boolean => cluster.isListed(other);
    machine.state = how === 'absent' ? 'lost' : 'retired';
    const call = async (program: Program): Promise<unknown> => isListed(machine) || program.add(name, how === 'learner');
    const problem = how === 'join' ? undefined : await this.ask(`adding ${name}`, limitMs, call);
    if (problem !== undefined || how === 'absent') return problem;
    cluster.mount(machine, (machine.own = cluster.scene.newVolumes()));
    Object.assign(machine, { isDamaged: false, ownId: undefined });
    cluster.enlist(machine, how === 'join' ? 'join' : 'existing', cluster.machines.filter(isListed));
    return undefined;
  }

  /** Removes a member, and then turns its machine off. */
  async remove(machine: Machine, limitMs: number): Promise<string | undefined> {
    const { name } = machine;
    this.removals += 1;
    const call = (program: Program): Promise<void> => program.remove(name, machine.program !== undefined);
    const problem = await this.ask(`removing ${name}`, limitMs, call, machine);
    if (problem === undefined) this.retire(machine);
    else this.draining.add(machine);
    return problem;
  }

  /** Ends the drains of the removals that have failed, because a draining node is no free machine. */
  async undrain(limitMs: number): Promise<void> {
    for (const machine of this.draining) {
      const call = async (program: Program): Promise<unknown> =>
        this.cluster.isListed(machine) && program.undrain?.(machine.name);
      if ((await this.ask(`keeping ${machine.name}`, limitMs, call)) === undefined) this.draining.delete(machine);
    }
  }

  /** Stops a member, removes it, and adds it again with empty volumes. */
  async replace(machine: Machine, limitMs: number): Promise<string | undefined> {
    const { cluster } = this;
    const { config } = cluster.copies;
    const isLearner = config.members.some(
      ({ id, name, becomes }) => name === machine.name && config.learners.includes(id) && !becomes,
    );
    this.retire(machine);
    const how = cluster.setup.onNodes ? 'join' : isLearner ? 'learner' : 'voter';
    return (await this.remove(machine, limitMs)) ?? this.add(machine, how, limitMs);
  }

  /** Gives a machine its own volumes back, and so does to the machine that had them. */
  mountOwn(machine: Machine): void {
    const { own } = machine;
    if (own === undefined) return;
    const other = this.cluster.machines.find((one) => one !== machine && one.mounted.data === own.data);
    if (other !== undefined) this.cluster.mount(other, other.own ?? this.cluster.scene.newVolumes());
    this.cluster.mount(machine, own);
  }

  retire(machine: Machine): void {
    this.cluster.stop(machine, 'kill');
    if (machine.state === 'used') machine.state = 'retired';
  }
}
