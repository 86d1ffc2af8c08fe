import { ConsensusError } from '@quorate/interface';
import { lockStateMachine } from '../../src/machine/index.ts';
import { ProtocolClient, zooKeeperServer } from '../../src/zookeeper/index.ts';
import { defaultZooKeeperSettings } from '../../src/zookeeper/server-options.ts';
import { nodeSecrets } from '../../src/zookeeper/sockets/node-secrets.ts';

export const bytes = (text) => new TextEncoder().encode(text);
export const textOf = (data) => new TextDecoder().decode(data);

/** A ZooKeeper server on a fake replica whose log and clock the test advances by hand. */
export class ManualMember {
  machine = lockStateMachine();
  nowMs = 1;
  /** The first entry is the one that activated version 2. */
  ordinal = 1;
  /** Commands that were submitted and have no answer yet. */
  submitted = [];
  /** If false, `settle` does not apply the submitted commands. */
  commits = true;
  takesMore = true;
  warnings = [];
  status = {
    leader: 1,
    settled: true,
    identity: { member: 1 },
    machine: { versionInForce: 2 },
    config: { id: 1, voters: [1], learners: [], members: [{ id: 1, name: 'n1', peerUrls: ['tcp://127.0.0.1:1'] }] },
    links: [],
    queues: { reads: 0 },
    snapshot: { bytes: 0 },
  };
  queries = [];
  #turn = [];
  #timers = new Set();
  #listener;

  constructor(settings = {}, users, limits) {
    const at = (atMs, run) => {
      const timer = { atMs, run };
      this.#timers.add(timer);
      return { cancel: () => this.#timers.delete(timer) };
    };
    this.server = zooKeeperServer({
      machine: this.machine,
      host: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs, endOfTurn: (run) => this.#turn.push(run), at },
      secrets: nodeSecrets(users),
      limits,
      settings: { ...defaultZooKeeperSettings, ...settings },
      warn: (text) => this.warnings.push(text),
      replica: {
        submit: (command, _deadlineMs, done) => this.submitted.push({ command: command.slice(), done }),
        takesMore: () => this.takesMore,
        query: (_request, level, _deadlineMs, done) => (level === 'local' ? done() : this.queries.push(done)),
        subscribe: (listener) => ((this.#listener = listener), () => {}),
        status: () => this.status,
      },
    });
  }

  /** Applies a command. Without `done`, its reply is not awaited. */
  apply({ command, done }) {
    const events = [];
    let answer = new Uint8Array(0);
    const ordinal = ++this.ordinal;
    const stamp = {
      clusterMs: this.nowMs,
      wallMs: this.nowMs,
      ordinal,
      index: ordinal,
      version: this.status.machine.versionInForce,
    };
    this.machine.apply(command, stamp, {
      awaited: done !== undefined,
      reply: (result) => (answer = result),
      emit: (event) => events.push(event),
    });
    this.#listener(events, stamp);
    done?.(undefined, answer);
    return answer;
  }

  fail({ done }, code = 'E_NOT_LEADER') {
    done(new ConsensusError(code, 'a test.', 'unknown'), undefined);
  }

  /** Runs all pending work that needs no time to pass. */
  settle() {
    while (this.#turn.length > 0 || (this.commits && this.submitted.length > 0)) {
      if (this.commits) for (const one of this.submitted.splice(0)) this.apply(one);
      for (const run of this.#turn.splice(0)) run();
    }
  }

  pass(ms) {
    for (const untilMs = this.nowMs + ms; this.nowMs < untilMs; this.settle()) {
      this.nowMs += 5;
      for (const timer of this.#timers) if (timer.atMs <= this.nowMs && this.#timers.delete(timer)) timer.run();
    }
  }

  /** A connection without a client. `output` has what the member wrote. */
  socket(take = () => {}) {
    const socket = {
      address: '10.0.0.7',
      port: 5,
      unsentBytes: 0,
      isPaused: false,
      isEnded: false,
      output: Buffer.alloc(0),
      write: (chunks) => take((socket.output = Buffer.concat(chunks))),
      pause: () => (socket.isPaused = true),
      resume: () => (socket.isPaused = false),
      end: () => (socket.isEnded = true),
    };
    return Object.assign(socket, { listener: this.server.accept(socket) });
  }

  /** `received` has the results and events in the order of their arrival. */
  connect(request = {}) {
    const client = { received: [], welcome: undefined };
    client.socket = this.socket((chunk) => client.conversation.received(chunk));
    client.conversation = new ProtocolClient(
      {
        send: (frame) => this.#turn.push(() => client.socket.listener.received(frame)),
        welcomed: (welcome) => (client.welcome = welcome),
        notified: (event) => client.received.push(event),
      },
      { timeoutMs: 6000, ...request },
    );
    client.send = (...operations) => {
      for (const operation of operations) client.conversation.call(operation, (result) => client.received.push(result));
      this.settle();
      return client.received.at(-1);
    };
    this.settle();
    return client;
  }

  snapshot(reader = this.machine.snapshot()) {
    const chunks = [];
    for (let chunk = reader.next(64); chunk !== undefined; chunk = reader.next(64)) chunks.push(chunk);
    reader.close();
    return new Uint8Array(Buffer.concat(chunks));
  }
}

export function restore(machine, snapshot) {
  const sink = machine.restore();
  sink.write(snapshot);
  sink.finish();
  return machine;
}
