import { type Difference, differencesOf } from './differences.ts';
import { send } from './http.ts';
import { intendedDifferences } from './intended-differences.ts';
import type { Operation } from './operation.ts';
import type { Both, Server } from './servers.ts';

/** Runs operations on the service and on Consul, and compares their answers. */
export class Comparison {
  /** How often both sides gave the same status, by the kind of operation and that status, as in "GET kv 404". */
  readonly agreements = new Map<string, number>();
  /** The texts of the intended differences that have occurred. */
  readonly occurred = new Set<string>();
  private readonly servers: () => Both<Server>;

  constructor(servers: () => Both<Server>) {
    this.servers = servers;
  }

  /** Empties both servers, and runs a sequence. Returns a report of the first answer that differs, or an empty text. */
  async run(operations: readonly Operation[]): Promise<string> {
    await Promise.all([clear(this.servers().ours), clear(this.servers().theirs)]);
    for (const [at, operation] of operations.entries()) {
      const differences = await this.compare(operation);
      if (differences.length === 0) continue;
      const writes = operations.slice(0, at).filter(({ request }) => /^(?:PUT|DELETE)/.test(request));
      const values = differences.map(({ path, ours, theirs }) => `${path}: ${JSON.stringify({ ours, theirs })}`);
      return [operation.request, ...values, 'after:', ...writes.map(({ request }) => request)].join('\n');
    }
    return '';
  }

  /** Returns the differences that are not intended. */
  async compare(operation: Operation): Promise<Difference[]> {
    const [ours, theirs] = await Promise.all([operation.run(this.servers().ours), operation.run(this.servers().theirs)]);
    const outcome = `${operation.kind} ${ours.status}`;
    if (ours.status === theirs.status) this.agreements.set(outcome, (this.agreements.get(outcome) ?? 0) + 1);
    return differencesOf(operation.request, { ours, theirs }).filter((difference) => {
      const intended = intendedDifferences.find(({ covers }) => covers(difference));
      if (intended) this.occurred.add(intended.text);
      return intended === undefined;
    });
  }
}

async function clear(server: Server): Promise<void> {
  for (const id of server.sessions.splice(0)) await send(server, `PUT session/destroy/${id}`);
  for (const kind of ['service', 'check'])
    for (const id of Object.keys((await send(server, `GET agent/${kind}s`)).body as object))
      await send(server, `PUT agent/${kind}/deregister/${encodeURIComponent(id)}`);
  await send(server, 'DELETE kv/?recurse');
  server.indexes.clear();
}
