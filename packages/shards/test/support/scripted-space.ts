import { notApplied, ScriptedNode } from '../../../groups/test/support/scripted-node.ts';
import { decodeLogEntry } from '../../src/format/commands.ts';
import { decodeQuery } from '../../src/format/queries.ts';
import { encodeReply } from '../../src/format/replies.ts';
import { KeyWaits } from '../../src/hosting/key-waits.ts';
import { endOfKeys } from '../../src/keys.ts';
import { PartitionClient } from '../../src/routing/partition-client.ts';
import { RangeTable } from '../../src/routing/range-table.ts';
import { WritePauses } from '../../src/snapshots/write-pauses.ts';
import { Transaction } from '../../src/transactions/transaction.ts';
import { TestPartition, wholeSpace } from './machine.ts';

export { notApplied, unknown } from '../../../groups/test/support/scripted-node.ts';

/** The routing context of a `ScriptedNode`, with the space 1. Its partitions 1, 2 and so on are real state machines without replication. */
export class ScriptedSpace {
  readonly node = new ScriptedNode();
  readonly options = { partitionBytes: 1_000_000 };
  readonly ranges = new RangeTable(this.node.directory);
  readonly client = new PartitionClient(this.node);
  readonly counters = {
    ids: 0,
    attempts: 0,
    commits: 0,
    conflicts: 0,
    recoveries: 0,
    splits: 0,
    merges: 0,
    forwarded: 0,
    batched: 0,
  };
  readonly voting = new Set<number>();
  readonly pauses = new WritePauses(this.node);
  readonly partitions: Record<number, TestPartition> = {};
  /** Each command and query so far, such as `prepare 2` or `get 1 local`. */
  readonly sent: string[] = [];
  readonly #scripts = new Map();

  constructor(starts = ['', 'm']) {
    const { node } = this;
    node.apply({ do: 'createSpace', name: 's', kind: 'm', placement: {}, settings: '', exclusive: true });
    for (const [i, start] of starts.entries()) {
      if (i > 0) node.apply({ do: 'endSplit', space: 1, group: node.apply({ do: 'split', space: 1, group: i, start }) });
      node.apply({ do: 'place', group: i + 1, revision: 0, nodes: [1, 2, 3] });
      this.add(i + 1).apply({ do: 'adopt', ...wholeSpace, start, end: starts[i + 1] ?? endOfKeys });
    }
    node.replicas = { of: () => undefined };
    node.router = {
      nodeFor: () => 1,
      submit: (name, _machine, entry, _deadlineMs, done) => {
        const { command, forget } = decodeLogEntry(entry);
        this.#send(name, command.do, '', (partition) => partition.apply(command, forget), done);
      },
      query: (name, _machine, bytes, consistency, _deadlineMs, done) => {
        const query = decodeQuery(bytes);
        this.#send(name, query.ask, consistency === 'local' ? ' local' : '', (partition) => partition.query(query), done);
      },
    };
    node.requests.serve('partition-wait', ({ group, ordinal, timeoutMs }, reply, _from, bytes) =>
      this.partitions[group].waits.add(decodeQuery(bytes), ordinal, node.nowMs + timeoutMs, (answer, isStalled) =>
        reply(isStalled, answer && encodeReply(answer)),
      ),
    );
  }

  /** Adds the state machine of a partition that owns no keys yet. */
  add(group: number): TestPartition {
    const partition = new TestPartition({ isOpen: false });
    partition.waits = new KeyWaits(this.node.host, partition.machine);
    partition.machine.listener = (_command, freed) => partition.waits.onChange(freed);
    return (this.partitions[group] = partition);
  }

  /** Lets `script` handle the next messages of a name in `sent`. It may call `deliver`, and returns a reply, an error, or nothing for silence. */
  on(message: string, script: (deliver: () => object) => object | undefined, times = 1): void {
    this.#scripts.set(message, { script, times });
  }

  /** Runs a transaction with a timeout of 5 s, and moves the clock by `ms`. */
  transact(steps: object[], ms = 100) {
    const options = { until: { deadlineMs: this.node.nowMs + 5000 }, track: () => () => {} };
    const inSpace = steps.map((step) => ({ space: 1, ...step }));
    return this.node.call((done) => new Transaction(this, inSpace, options, done).start(), ms);
  }

  /** Returns the records of keys as text, or why they cannot be read. */
  get(...keys: string[]) {
    return keys.map((key) => this.partitions[this.ranges.find(1, key)].get(key));
  }

  /** The number of transactions that each partition remembers. */
  get remembered(): number[] {
    return Object.values(this.partitions).map(({ machine }) => machine.state.transactions.size);
  }

  #send(name: string, kind: string, suffix: string, run, done): void {
    const group = Number(name.split('/')[1]);
    const message = `${kind} ${group}${suffix}`;
    const deliver = () => (group in this.partitions ? run(this.partitions[group]) : notApplied('E_NO_GROUP'));
    this.sent.push(message);
    this.node.host.at(this.node.nowMs + 1, () => {
      const scripted = this.#scripts.get(message);
      const reply = scripted !== undefined && scripted.times-- > 0 ? scripted.script(deliver) : deliver();
      if (reply instanceof Error) done(reply);
      else if (reply !== undefined) done(undefined, encodeReply(reply));
    });
  }
}
