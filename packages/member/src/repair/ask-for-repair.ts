import type { Host } from '@quorate/interface';
import { pause, quietMs } from '../bootstrap/ask-to-join.ts';
import type { Ask } from '../bootstrap/ask-to-join.ts';
import type { AssignedIdentity } from '../bootstrap/join-cluster.ts';

/** Whom a damaged member asks, and for how long. */
export interface RepairPetition {
  readonly host: Host;
  readonly urls: readonly string[];
  readonly deadlineMs: number;
  /** How long to wait for a member's hello. It matters for a start that must ask every time, also in a new cluster. Default: 7 s. */
  readonly helloMs?: number | undefined;
  /** True for an empty storage, which may as well belong to a new member. It waits only while a member says that it should. */
  readonly isTentative: boolean;
  readonly isCanceled: () => boolean;
  readonly report: (text: string) => void;
}

const retryMs = 200;
const roundMs = 1000;

/** The refusals that speak for the whole cluster. */
const ofCluster = /^E_(?:NOT_MEMBER|MEMBER_EXISTS|MEMBER_WIPED|QUOTA|PLACEMENT|TOO_LARGE): /u;
/** The refusals that one member would repeat, while another may agree. */
const ofMember = /^E_(?:PERMISSION|CLUSTER_ID|PROTOCOL|SERVICE|VERSION|TLS_IDENTITY|USAGE): /u;
const notYet = /^E_(?:NO_QUORUM|CHANGE_IN_PROGRESS|NOT_READY): /u;

/**
 * Asks the members in turn for a new id. Resolves with the reason if the refusal is final or the time is up, and with undefined if nobody
 * knows the owner of an empty storage.
 */
export async function askForRepair(petition: RepairPetition, ask: Ask): Promise<AssignedIdentity | string | undefined> {
  const { host, urls, deadlineMs, helloMs, isTentative, isCanceled, report } = petition;
  const reasons = new Map<string, string>();
  const logged = new Map<string, string>();
  const quietUntilMs = host.monotonicMs() + quietMs;
  let wasPutOff = false;
  for (;;) {
    const answers: string[] = [];
    for (const url of urls) {
      if (isCanceled()) return isTentative ? undefined : 'the member is stopping.';
      const given = await ask(url, deadlineMs, helloMs);
      const answer = given ?? 'no answer.';
      if (typeof answer === 'object') return answer;
      if (ofCluster.test(answer) && !(isTentative && answer.startsWith('E_NOT_MEMBER'))) return `${url} refuses with ${answer}`;
      // A transport limits the rate of its warnings, so a repeated refusal often comes without its text.
      const isNew = answer !== logged.get(url) && (given !== undefined || !logged.has(url));
      const isSilent = given === undefined && host.monotonicMs() >= quietUntilMs;
      if (isNew && (!isTentative || isSilent || notYet.test(answer)))
        report(`self-repair: waiting, because of ${url}: ${answer}`);
      if (isNew) logged.set(url, answer);
      if (given !== undefined || !reasons.has(url)) reasons.set(url, answer);
      answers.push(answer);
      // The pause also lets the events of the last connection pass, so that they are not taken for the next answer.
      await pause(host, retryMs);
    }
    const isPutOff = answers.some((one) => notYet.test(one));
    wasPutOff ||= isPutOff;
    // The deadline cuts the last answers short, which must not pass for a cluster that does not know this member.
    if (isTentative && !isPutOff && !(wasPutOff && host.monotonicMs() >= deadlineMs)) return undefined;
    const isOver = answers.every((one) => ofMember.test(one));
    if (isOver || host.monotonicMs() >= deadlineMs) return [...reasons].map(([url, reason]) => `${url}: ${reason}`).join(' ');
    await pause(host, roundMs);
  }
}
