import { at, ConsensusError } from '@quorate/interface';
import type { SharedCalls } from '../cluster/cluster-controls.ts';
import type { FuzzCall } from '../fuzz/options.ts';
import type { Random } from '../fuzz/random.ts';
import type { DeployLoad } from './deploy-options.ts';

const clients = 4;
export const pauseMs = 20;
export const advice = 'Keep the old commands and what they do. For a change, raise "version" once, and branch on stamp.version.';

type Load = Required<DeployLoad<unknown, unknown>>;

/** The clients that send commands during a `deploy`, of members or of nodes. */
export class DeployClients {
  isDeployed = false;
  /** Throws if the two programs differ on a command. */
  check: ((command: unknown, count: number) => void) | undefined;
  readonly #time: SharedCalls;
  readonly #options: Load;
  readonly #random: Random;
  readonly #execute: (command: unknown) => Promise<unknown>;
  readonly #calls = Array.from({ length: clients }, (): FuzzCall<unknown, unknown>[] => []);
  #nextId = 0;

  constructor(time: SharedCalls, options: Load, random: Random, execute: (command: unknown) => Promise<unknown>) {
    this.#time = time;
    this.#options = options;
    this.#random = random;
    this.#execute = execute;
  }

  /** Runs a step in which a command must succeed, or the comparisons would prove nothing. */
  async serve(when: string): Promise<void> {
    const errors = await this.load();
    if (!errors.includes(undefined)) throw failed(`no command succeeded ${when}: ${errors[0] ?? '"command" returned none.'}`);
  }

  /** Sends the commands of one step, or else sends until `restart` settles. Returns the error of each, or undefined for a success. */
  async load(restart?: Promise<void>): Promise<(string | undefined)[]> {
    const errors: (string | undefined)[] = [];
    let left = restart === undefined ? this.#options.commandsPerStep : Infinity;
    const sending = this.#calls.map(async (calls, client) => {
      while (left-- > 0) {
        const command = this.#options.command(this.#random, { client, id: this.#nextId++, calls, isDeployed: this.isDeployed });
        if (command !== undefined) errors.push(await this.#send(command, client));
        await this.#time.advance(pauseMs);
      }
    });
    // The first task that ends also ends the others, so that none outlives a failed deploy.
    const tasks = [...(restart === undefined ? [] : [restart]), ...sending].map((task) => task.finally(() => (left = 0)));
    for (const result of await Promise.allSettled(tasks)) if (result.status === 'rejected') throw result.reason;
    return errors;
  }

  async #send(command: unknown, client: number): Promise<string | undefined> {
    if (!this.isDeployed) this.check?.(command, this.#nextId);
    const time = this.#time;
    const call = { type: (command as { type?: unknown } | null)?.type, client, command, startMs: time.now() };
    try {
      const reply = await this.#execute(command);
      at(this.#calls, client).push({ ...call, endMs: time.now(), outcome: 'applied', reply });
      return undefined;
    } catch (error) {
      const { code, outcome, message, cause } = error as ConsensusError;
      if (code === 'E_USAGE') throw error;
      at(this.#calls, client).push({ ...call, endMs: time.now(), outcome, code, ...(cause !== undefined && { cause }) });
      return message;
    }
  }
}

export function failed(text: string): ConsensusError {
  return new ConsensusError('E_STATE_MACHINE', text, 'unknown');
}

/** True for an error from {@link failed}. Any other one may only be the refusal of a member whose state is wrong. */
export function isFinding(error: unknown): boolean {
  return (error as Partial<ConsensusError> | undefined)?.code === 'E_STATE_MACHINE';
}
