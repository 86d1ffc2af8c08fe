import { addressText, type Group } from '../../machine/redis/group.ts';
import { errorOf, type RedisReply } from './dial.ts';
import type { Order } from './next-actions.ts';

/** The commands of one attempt at an order. */
export interface Attempt {
  readonly commands: readonly (readonly string[])[];
  /** The command that matters, for the log. */
  readonly text: string;
  /** Takes the replies, and returns true if the server has carried the order out. */
  readonly judge: (replies: readonly RedisReply[]) => boolean;
}

/** A primary holds all writes while its candidate catches up, so it gives up after this time. */
const maxHandOverMs = 5000;
/** These make clients ask for the primary again. */
const kills = ['normal', 'pubsub'].map((type) => ['CLIENT', 'KILL', 'TYPE', type]);

/** Turns the orders for one group into commands, and learns from refusals which forms its servers allow. */
export class OrderCommands {
  /** The ACL that Redis recommends for Sentinel allows only the command's old name, so a refusal makes the next order use the other. */
  #usesOldName = false;
  /** The servers whose next attempt needs no transaction: they lack `CLIENT KILL`, or queue nothing because their memory is full. */
  readonly #withoutTransaction = new Set<string>();

  attempt(order: Order, { settings }: Group): Attempt {
    if (order.kind === 'abort') return plain([['FAILOVER', 'ABORT']]);
    if (order.kind === 'evict') return plain(kills);
    const target = 'target' in order ? [order.target.host, String(order.target.port)] : ['NO', 'ONE'];
    if (order.kind !== 'hand-over') return this.#changeRole(addressText(order.server), target);
    const timeoutMs = Math.min(maxHandOverMs, Math.ceil(settings.failoverTimeoutMs / 2));
    return plain([['FAILOVER', 'TO', ...target, 'TIMEOUT', String(timeoutMs)]]);
  }

  #changeRole(server: string, target: readonly string[]): Attempt {
    const usesOldName = this.#usesOldName;
    const change = [usesOldName ? 'SLAVEOF' : 'REPLICAOF', ...target];
    const steps = this.#withoutTransaction.delete(server) ? [change, ...kills] : [['MULTI'], change, ...kills, ['EXEC']];
    return {
      // Within the transaction, a disabled CONFIG would abort the change.
      commands: [...steps, ['CONFIG', 'REWRITE']],
      text: change.join(' '),
      judge: (replies) => {
        const reply = replies[steps.indexOf(change)];
        const error = errorOf(reply === 'QUEUED' ? [replies[steps.length - 1]].flat()[0] : reply);
        if (error === undefined) return true;
        if (/^(?:NOPERM|ERR unknown command)/u.test(error)) this.#usesOldName = !usesOldName;
        else if (/^(?:EXECABORT|OOM)/u.test(error)) this.#withoutTransaction.add(server);
        return false;
      },
    };
  }
}

function plain(commands: Attempt['commands']): Attempt {
  return { commands, text: commands[0]?.join(' ') ?? '', judge: ([reply]) => errorOf(reply) === undefined };
}
