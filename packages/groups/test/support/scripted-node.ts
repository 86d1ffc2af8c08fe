import { ConsensusError } from '@quorate/interface';
import { decodeList, encodeJson } from '../../src/directory/commands.ts';
import { DirectoryMachine } from '../../src/directory/directory-machine.ts';
import { replicaUrl } from '../../src/identifiers.ts';
import { programTerms } from '../../src/node/node-terms.ts';

export const unknown = (code = 'E_TIMEOUT') => new ConsensusError(code, 'scripted.', 'unknown');
export const notApplied = (code = 'E_UNAVAILABLE') => new ConsensusError(code, 'scripted.', 'not-applied');

/** The hooks of a replica whose disk and links work. */
export const healthyHooks = { diskStall: { isStalled: false }, linkCauses: { describe: () => '' } };

/** Returns a configuration whose members are on the nodes with the same ids. */
export function configOf(id: number, voters: number[], learners: number[] = []) {
  const members = [...voters, ...learners].map((one) => ({
    id: one,
    name: `n${one}`,
    peerUrls: [replicaUrl(one, one)],
    diskId: '',
  }));
  return { id, voters, learners, members };
}

export function announcement(id: number, incarnation = 1) {
  return {
    do: 'announce',
    id,
    name: `n${id}`,
    region: 'r',
    zone: 'z',
    machine: `n${id}`,
    machines: ['m', 'records/m'],
    incarnation,
  };
}

/**
 * The surroundings of one part of node 1, in a cluster of four: a real directory without replication, a clock that moves only in `advance`,
 * and peers whose answers the test gives. It reaches the exact orders of events that a whole cluster produces only by chance.
 */
export class ScriptedNode {
  readonly self = 1;
  readonly clusterId = 'c';
  readonly electionTimeoutMs = 1000;
  readonly options = { name: 'n1', core: {}, locality: { region: 'r' }, limits: {} };
  readonly terms = programTerms;
  readonly directory = new DirectoryMachine();
  readonly down = new Set<number>();
  /** The commands that the part has proposed to the directory, and its requests to nodes. */
  readonly proposed = [];
  readonly asked = [];
  readonly handlers = new Map();
  readonly readAhead = { freeBytes: 0 };
  incarnation = 1;
  nowMs = 0;
  /** Runs during a linearizable read of the directory, and may return its error. */
  onCatchUp = () => undefined;
  /** Answers a request with a reply or an error. Undefined leaves it to this node's handler. */
  answer = (_node, _name, _body) => undefined;
  readonly #timers = new Set();
  readonly #watchers = [];

  readonly host = {
    monotonicMs: () => this.nowMs,
    wallMs: () => 5000,
    random: () => 0,
    endOfTurn: (run) => void this.host.at(this.nowMs, run),
    at: (atMs, run) => {
      const timer = { atMs, run, cancel: () => void this.#timers.delete(timer) };
      this.#timers.add(timer);
      return timer;
    },
  };

  readonly network = {
    saturatedLinks: () => [],
    isUp: (node) => node !== this.self && !this.down.has(node),
    hasJustLost: (node) => this.down.has(node),
    watch: (watcher) => void this.#watchers.push(watcher),
  };

  readonly requests = {
    serve: (name, handler) => void this.handlers.set(name, handler),
    ask: (node, name, body, _deadlineMs, done, bytes) => {
      const reply = (result, data = new Uint8Array(0)) =>
        this.host.endOfTurn(() => (result instanceof Error ? done(result, undefined, data) : done(undefined, result, data)));
      this.asked.push({ node, name, body });
      const scripted = this.down.has(node) ? notApplied() : this.answer(node, name, body);
      if (scripted === undefined) this.handlers.get(name)(body, reply, this.self, bytes);
      else reply(scripted);
    },
  };

  readonly directoryReplica = {
    hooks: healthyHooks,
    status: () => ({ config: configOf(1, [1, 2, 3], [4]) }),
    query: (_query, consistency, _deadlineMs, done) =>
      this.host.endOfTurn(() => done(consistency === 'linearizable' ? this.onCatchUp() : undefined)),
    submit: (entry, _deadlineMs, done) => {
      this.proposed.push(...decodeList(entry));
      this.host.endOfTurn(() => done(undefined, this.#applyEntry(entry)));
    },
  };

  constructor() {
    for (const id of [1, 2, 3, 4]) this.apply(announcement(id));
  }

  log(): void {}

  /** Adds the group `g` with the id 1 and the revision 1. Its members 1 to 3 are on the nodes with the same ids. */
  withGroup(): this {
    this.apply({ do: 'create', name: 'g', machine: 'm', placement: {} });
    this.apply({ do: 'place', group: 1, revision: 0, nodes: [3, 2, 1] });
    return this;
  }

  /** Applies a command to the directory, and returns its group or the code of its refusal. */
  apply(command) {
    const [result] = decodeList(this.#applyEntry(encodeJson([command])));
    return result.code ?? result;
  }

  setUp(node: number, isUp: boolean): void {
    this.down[isUp ? 'delete' : 'add'](node);
    for (const watcher of this.#watchers) watcher(node, isUp);
  }

  advance(ms = 0): void {
    const endMs = this.nowMs + ms;
    for (let steps = 0; ; steps++) {
      const [next] = [...this.#timers].toSorted((a, b) => a.atMs - b.atMs);
      if (next === undefined || next.atMs > endMs) break;
      if (steps > 20_000) throw new Error('the timers never come to rest');
      this.nowMs = Math.max(this.nowMs, next.atMs);
      next.cancel();
      next.run();
    }
    this.nowMs = endMs;
  }

  /** Starts a call with a callback, and moves the clock. The returned object gets `error` and `result` when the call ends. */
  call(start, ms = 0) {
    const outcome = {};
    start((error, result) => {
      if ('error' in outcome) throw new Error('a call has ended twice');
      Object.assign(outcome, { error, result });
    });
    this.advance(ms);
    return outcome;
  }

  #applyEntry(entry: Uint8Array): Uint8Array {
    let reply;
    this.directory.apply(
      entry,
      { ordinal: this.directory.ordinal + 1 },
      { awaited: true, reply: (bytes) => void (reply = bytes) },
    );
    return reply;
  }
}
