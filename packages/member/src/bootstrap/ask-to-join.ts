import { runtimeCodec } from '@quorate/codec-protobuf';
import { decodeConfig, failure, parseFrame } from '@quorate/interface';
import type { Failure, Host, MemberId, StateMachine, Transport, TransportFailure, TransportHandlers } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';
import { scaledWaitMs, splitCode } from '@quorate/runtime/internal';
import { announces, joinFeatures, oldReleaseRefusal, readRefusal, withFeatures } from '@quorate/replica/internal';
import type { KnownCluster } from '../repair/known-cluster.ts';
import { anonymousHello, canFollow, withHistory } from './join-cluster.ts';
import type { AssignedIdentity } from './join-cluster.ts';
import type { IdentityRequest } from './member-identity.ts';

/** Whom a new member asks to add it, and what it tells them about its program. */
export interface JoinSettings {
  readonly urls: readonly string[];
  readonly timeoutMs: number;
  readonly protocol: string;
  readonly stateMachine: Pick<StateMachine, 'name' | 'version'>;
  /** True if the member must stay a learner until it is promoted. Default false. */
  readonly asLearner?: boolean;
}

/** The outcome of asking once: an identity, a text of the form `E_NAME: text`, or undefined if the transport gave no reason. */
type Answer = AssignedIdentity | string | undefined;

/** Asks the member at one URL, and gives up at `untilMs`, when that member should have answered, or after `helloMs` without its hello. */
export type Ask = (url: string, untilMs: number, helloMs?: number) => Promise<Answer>;

/** A request to join, or with `repair` to be replaced. */
interface Petition extends Omit<JoinSettings, 'timeoutMs'> {
  readonly repair?: { readonly cause: string; readonly member: MemberId; readonly clusterId: string; readonly service: string };
  /** What damaged data records of its cluster. Only members that agree with it are asked. */
  readonly known?: KnownCluster | undefined;
}

/** A member answers within 5 s, even if it has no quorum. */
const answerMs = 7000;
/** While other members have not been asked, a silent member gets only this time. */
const firstHelloMs = 1000;
const retryMs = 200;
/** Members that start together miss each other at first, so silence is reported only after this time. */
export const quietMs = 5000;

/** The refusals that a member would repeat. Anything else may pass, for example while the cluster starts or elects a leader. */
const finalRefusal = /^E_(?:PERMISSION|CLUSTER_ID|PROTOCOL|SERVICE|VERSION|TLS_IDENTITY|MEMBER_EXISTS|TOO_LARGE|USAGE): /u;

const noLearners =
  'E_VERSION: the member runs a release that would make this one a voter. Upgrade it and open it with { allowJoin: true }, or call addMember with { learner: true } there and open this one with { existing: true }.';

const otherDisk = (peer: string | undefined, name: string): string =>
  `E_OTHER_HISTORY: ${peer ?? 'the member'} has another data directory than the one that ${name} knows, so ${name} keeps its damaged data. Start ${peer ?? 'that member'} with its earlier data.`;

/**
 * Asks the members at the given URLs in turn to add this one, until one does, all have refused for good, or the time is up.
 * Asking again is harmless, because a member that was already added gets the same id.
 */
export function askToJoin(
  request: IdentityRequest,
  settings: JoinSettings,
  transport: Transport,
): Promise<AssignedIdentity | Failure> {
  return withAsker(request, settings, transport, (ask) => askInTurn(request, settings, ask));
}

/** Starts the transport, lets `use` send the request to one member at a time, and closes the transport. */
export async function withAsker<Result>(
  request: IdentityRequest,
  settings: Petition,
  transport: Transport,
  use: (ask: Ask) => Promise<Result>,
): Promise<Result | Failure> {
  let receive: (answer: Answer) => void = () => undefined;
  let silence: ReturnType<Host['at']> | undefined;
  const ask: Ask = async (url, untilMs, helloMs) => {
    const answer = new Promise<Answer>((resolve) => (receive = resolve));
    if (helloMs !== undefined) silence = request.host.at(request.host.monotonicMs() + helloMs, () => receive(undefined));
    const timer = request.host.at(
      Math.min(untilMs, request.host.monotonicMs() + scaledWaitMs(answerMs, request.electionTimeoutMs)),
      () => receive(undefined),
    );
    // Each URL has its own id, because a transport limits the rate of its warnings for each peer.
    transport.setPeers([{ id: settings.urls.indexOf(url) + 1, urls: [url] }]);
    await answer;
    timer.cancel();
    silence?.cancel();
    transport.setPeers([]);
    return answer;
  };
  const handlers = handlersOf(request, settings, (answer) => receive(answer));
  const admit: TransportHandlers['admit'] = (...hello) => (silence?.cancel(), handlers.admit(...hello));
  const problem = await new Promise<TransportFailure | undefined>((resolve) => transport.start({ ...handlers, admit }, resolve));
  const result = problem === undefined ? await use(ask) : failure(problem.code, problem.text, 78);
  await new Promise<void>((resolve) => transport.close(resolve));
  return result;
}

async function askInTurn(
  { host, report }: IdentityRequest,
  { urls, timeoutMs }: JoinSettings,
  ask: Ask,
): Promise<AssignedIdentity | Failure> {
  const deadlineMs = host.monotonicMs() + timeoutMs;
  const quietUntilMs = host.monotonicMs() + quietMs;
  const waiting = [...urls];
  const reasons = new Map<string, string>();
  let unasked = urls.length;
  for (let url = waiting.shift(); url !== undefined; url = waiting.shift()) {
    const answer = await ask(url, deadlineMs, --unasked > 0 ? firstHelloMs : undefined);
    if (typeof answer === 'object') return answer;
    if (answer !== undefined && finalRefusal.test(answer)) {
      const { code = '', text } = splitCode(answer);
      if (waiting.length === 0) return failure(code, `cannot join through ${url}: ${text}`, 78);
    } else waiting.push(url);
    const reason = answer ?? reasons.get(url) ?? (host.monotonicMs() >= quietUntilMs ? 'no answer' : undefined);
    if (reason !== undefined && reason !== reasons.get(url)) {
      report(`cannot join through ${url} yet: ${reason}`);
      reasons.set(url, reason);
    }
    // The pause also lets the events of the last connection pass, so that they are not taken for the next answer.
    await pause(host, retryMs);
    if (host.monotonicMs() >= deadlineMs) break;
  }
  const why = urls.map((url) => `${url}: ${reasons.get(url) ?? 'no answer'}`).join('; ');
  return failure(
    'E_CLUSTER_STATE',
    `no member added this one within ${timeoutMs} ms (${why}). Check that the option "join" has the peer URL of a running member, and that a majority of the cluster runs.`,
    78,
  );
}

/** Resolves after `delayMs`. */
export function pause(host: Host, delayMs: number): Promise<void> {
  return new Promise((resolve) => void host.at(host.monotonicMs() + delayMs, resolve));
}

function handlersOf(
  { name, peerUrls, token, otherProtocols, onMachineName }: IdentityRequest,
  { protocol, stateMachine, asLearner = false, repair, known }: Petition,
  receive: (answer: Answer) => void,
): TransportHandlers {
  const machine = { service: repair?.service ?? '', name: stateMachine.name, version: stateMachine.version, versionInForce: 0 };
  const refused = (refuse: string): { readonly refuse: string } => {
    receive(refuse);
    return { refuse };
  };
  let admitted: Hello | undefined;
  return {
    self: 0,
    hello: runtimeCodec.encode(
      withFeatures(
        {
          ...anonymousHello,
          clusterId: repair?.clusterId ?? '',
          protocol,
          machine,
          ...(known?.history !== undefined && { history: known.history }),
          presence: { name, peerUrls, configId: 0, ...(asLearner && { joinsAsLearner: true }) },
          join: {
            token,
            ...(repair && {
              repair: { cause: repair.cause, member: repair.member, ...(known?.lives && { witnessed: { known: known.lives } }) },
            }),
          },
        },
        joinFeatures(stateMachine),
      ),
    ),
    admit(bytes) {
      const hello = runtimeCodec.decode(bytes);
      if (hello?.kind !== 'hello') return refused('E_PROTOCOL: no member answers at this address.');
      const tooOld = oldReleaseRefusal(hello, hello.presence?.name ?? 'the member');
      if (tooOld !== undefined) return refused(tooOld);
      // A member acts on the request only once the link is up, so after this refusal it adds nobody.
      if (asLearner && !announces(hello, 'learners')) return refused(noLearners);
      if (hello.hasChangedProtocol === true && !canFollow(hello, protocol, otherProtocols))
        return refused(`E_PROTOCOL: the cluster has changed to ${hello.protocol}. Add that core to "protocols".`);
      if ((known?.peerDisks?.get(hello.member) ?? hello.diskId) !== hello.diskId)
        return refused(otherDisk(hello.presence?.name, name));
      admitted = hello;
      return { peer: hello.member, kind: 'member', incarnation: hello.incarnation };
    },
    frame(_link, bytes) {
      const answer = answerIn(bytes, peerUrls);
      if (typeof answer === 'object' && admitted?.machine !== undefined) onMachineName?.(admitted.machine.name);
      receive(typeof answer === 'object' ? withHistory(answer, admitted) : answer);
    },
    trouble: (_peer, warning) => receive(readRefusal(warning).text),
    unreachable: () => receive(undefined),
    linkDown: () => receive(undefined),
    linkUp: () => undefined,
    drained: () => undefined,
  };
}

function answerIn(bytes: Uint8Array, peerUrls: readonly string[]): Answer {
  const frame = parseFrame(bytes);
  const message = frame && runtimeCodec.decode(frame.head);
  if (message?.kind === 'change-refused') return `${message.code}: ${message.text}`;
  const genesis = frame && decodeConfig(frame.rest);
  const own = genesis?.members.find(
    (info) => genesis.learners.includes(info.id) && info.becomes?.leaves !== true && info.peerUrls.join() === peerUrls.join(),
  );
  if (message?.kind !== 'members' || genesis === undefined || own === undefined)
    return 'E_PROTOCOL: the member sent a reply that cannot be decoded. Upgrade the older side.';
  return { self: own.id, clusterId: message.clusterId, genesis };
}
