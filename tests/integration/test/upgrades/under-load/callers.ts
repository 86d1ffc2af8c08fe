import assert from 'node:assert/strict';
import type { Caller } from './load.ts';

/** What a call may fail with while a member restarts. Any other error fails the test. */
const outages = new Set(['E_STOPPED', 'E_LINK_LOST', 'E_NOT_LEADER', 'E_NO_LEADER', 'E_UNAVAILABLE', 'E_TIMEOUT']);

type Outcome = 'applied' | 'not-applied' | 'unknown';

/** Resolves with the reply of a call, or with the outcome of one that an outage has ended. */
async function attempt<Reply>(call: Promise<Reply>): Promise<{ outcome: Outcome; reply?: Reply }> {
  try {
    return { outcome: 'applied', reply: await call };
  } catch (error) {
    const { code, outcome } = error as { code: string; outcome: Outcome };
    if (!outages.has(code)) throw error;
    return { outcome };
  }
}

/** Each write adds 1 to a key of its own, so that the count of a key tells whether its write was lost or doubled. */
export class Writes {
  readonly #outcomes = new Map<string, Outcome>();
  readonly #replies = new Map<string, number>();

  /** Sends each write once. */
  withoutIds(write: (key: string) => Promise<unknown>): Caller {
    return async () => {
      const key = this.#newKey();
      const { outcome } = await attempt(write(key));
      this.#outcomes.set(key, outcome);
      return outcome === 'applied';
    };
  }

  /** Repeats each write under its id until it is acknowledged. Then it repeats an earlier one, which must get its first reply. */
  withIds(write: (key: string) => Promise<number>): Caller {
    let pending: string | undefined;
    let repeated = 0;
    return async () => {
      const key = (pending ??= this.#newKey());
      const { reply } = await attempt(write(key));
      if (reply === undefined) return false;
      pending = undefined;
      this.#outcomes.set(key, 'applied');
      this.#replies.set(key, reply);

      // This falls further and further behind, so most repetitions meet another release than their first call.
      const [earlier = '', firstReply] = [...this.#replies][repeated++ >> 1] ?? [];
      const again = await attempt(write(earlier));
      if (again.outcome === 'applied') assert.equal(again.reply, firstReply, `a repetition of ${earlier} gets its first reply`);
      return true;
    };
  }

  /** Repeats every write that had an id, and expects its first reply. */
  async repeatAll(write: (key: string) => Promise<number>): Promise<void> {
    assert.deepEqual(await Promise.all([...this.#replies.keys()].map((key) => write(key))), [...this.#replies.values()]);
  }

  /** Sends another command under the oldest and the newest id, which the two releases have stored, and expects its refusal. */
  async misuseIds(writeAnother: (id: string) => Promise<number>): Promise<void> {
    const ids = [...this.#replies.keys()];
    for (const id of [ids[0], ids.at(-1)]) await assert.rejects(writeAnother(id ?? ''), { code: 'E_ID_USED' });
  }

  /** Expects that each acknowledged write counts once, one with an unknown outcome at most once, and no other at all. */
  expectCounts(counts: Readonly<Record<string, number>>): void {
    const counted = [...this.#outcomes].filter(
      ([key, outcome]) => outcome === 'applied' || (outcome === 'unknown' && key in counts),
    );
    assert.deepEqual({ ...counts }, Object.fromEntries(counted.map(([key]) => [key, 1])));
  }

  #newKey(): string {
    const key = `key-${this.#outcomes.size}`;
    this.#outcomes.set(key, 'unknown');
    return key;
  }
}
