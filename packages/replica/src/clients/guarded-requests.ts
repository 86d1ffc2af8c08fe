import type { ReplicaContext } from '../replica-context.ts';
import type { ClientLink } from './client-answers.ts';

/** A frame of requests with consecutive numbers. */
interface Requests {
  readonly first: number;
  readonly deadlineMs: number;
  readonly slacksMs?: readonly number[];
  readonly lengths: readonly number[];
}

/** What a waiting frame needs besides its bytes, and what each of its requests does. */
const overheadBytes = { frame: 256, request: 8 } as const;

/** Serves requests until a time, and at least one, and returns their number. Without a time it refuses all, and calls no guard. */
type Serve<Message> = (message: Message, raw: Uint8Array, untilMs: number | undefined) => number;

/** Serves the requests of one client as the time budget allows, because its `clientGuard` runs for each. */
export class GuardedRequests<Message extends Requests> {
  private readonly member: Pick<ReplicaContext<unknown>, 'now' | 'callbacks'>;
  private readonly link: ClientLink;
  private readonly serve: Serve<Message>;
  private waitingBytes = 0;

  constructor(member: GuardedRequests<Message>['member'], link: ClientLink, serve: Serve<Message>) {
    this.member = member;
    this.link = link;
    this.serve = serve;
  }

  take(message: Message, raw: Uint8Array): void {
    const { member, link } = this;
    if (this.waitingBytes > link.maxBytes) return void this.serve(message, raw, undefined);
    const bytes = raw.length + overheadBytes.frame + overheadBytes.request * message.lengths.length;
    const dueMs = member.now() + message.deadlineMs;
    let [rest, restBytes] = [message, raw];
    this.waitingBytes += bytes;
    return member.callbacks.add((untilMs) => {
      if (link.isGone) return false;
      const deadlineMs = dueMs - member.now();
      const count = this.serve({ ...rest, deadlineMs }, restBytes, deadlineMs < 0 ? undefined : untilMs);
      if (count < rest.lengths.length) {
        restBytes = restBytes.subarray(rest.lengths.slice(0, count).reduce((sum, length) => sum + length, 0));
        rest = { ...rest, first: rest.first + count, lengths: rest.lengths.slice(count), slacksMs: rest.slacksMs?.slice(count) };
        return true;
      }
      this.waitingBytes -= bytes;
      return false;
    });
  }
}
