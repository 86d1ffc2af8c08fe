import { runtimeCodec } from '@quorate/codec-protobuf';
import { decodeConfig, failure, isFailure, parseFrame } from '@quorate/interface';
import type { Failure, LinkId, MemberId, Transport, TransportHandlers } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';
import { adviceFor, scaledWaitMs, splitCode } from '@quorate/runtime/internal';
import { isHistoryId } from '@quorate/replica/internal';
import type { MemberIdentity, IdentityRequest } from './member-identity.ts';

/** The part of its identity that a new member gets from the running cluster. */
export type AssignedIdentity = Pick<MemberIdentity, 'self' | 'clusterId' | 'genesis' | 'history'>;

/** A request to join. `directory` is the location of the storage, for error messages. */
type JoinRequest = IdentityRequest & { readonly directory: string | undefined };

/**
 * How long to keep asking. A new member may be started shortly before it is added to the cluster, or before a host name resolves.
 */
const timeoutMs = 5000;
const retryMs = 200;
/** How often that time is granted again while a lookup is in progress. Each dead name server costs a lookup several seconds. */
const maxExtensions = 11;

/** Asks the running members for the cluster id, and for the member id that was assigned to this member's peer URLs. */
export async function joinCluster(
  request: JoinRequest,
  joinTransport: () => Promise<Transport | Failure>,
): Promise<AssignedIdentity | Failure> {
  const advice = adviceFor(request.audience);
  const others = request.cluster.filter(({ name }) => name !== request.name);
  if (others.length === 0) return cannotJoin(request, advice.nobodyToAsk);
  const transport = await joinTransport();
  if (isFailure(transport)) return transport;
  let trouble = 'no answer';
  let answered: string | undefined;
  const hellos = new Map<MemberId, Hello>();
  const peers = new Map<LinkId, MemberId>();
  const lookingUp = new Set<MemberId | undefined>();
  const { host } = request;
  const timers: { cancel(): void }[] = [];
  const after = (delayMs: number, run: () => void): void => void timers.push(host.at(host.monotonicMs() + delayMs, run));
  const result = await new Promise<AssignedIdentity | Failure>((resolve) => {
    const frame = (link: LinkId, bytes: Uint8Array): void => {
      const answer = assignedIdentityIn(bytes, request);
      if (typeof answer === 'object') return resolve(withHistory(answer, hellos.get(peers.get(link) ?? 0)));
      answered = answer;
      // A member answers only once per link, so the link is closed to ask again.
      return after(retryMs, () => transport.closeLink(link, 'asking again'));
    };
    const onTrouble = (peer: MemberId | undefined, text: string): void => {
      trouble = text;
      if (splitCode(text).code === 'E_LOOKUP_SLOW') lookingUp.add(peer);
      else lookingUp.delete(peer);
    };
    const linkUp = (peer: MemberId, link: LinkId): void => void peers.set(link, peer);
    const handlers = {
      ...clientHandlers(request, resolve, (hello) => void hellos.set(hello.member, hello)),
      frame,
      linkUp,
      trouble: onTrouble,
    };
    transport.start(handlers, (problem) => {
      if (problem === undefined) transport.setPeers(others.map(({ peerUrls }, i) => ({ id: i + 1, urls: peerUrls })));
      else resolve(failure(problem.code, problem.text, 78));
    });
    const wait = (extensions: number): void =>
      after(scaledWaitMs(timeoutMs, request.electionTimeoutMs), () => {
        if (answered === undefined && lookingUp.size > 0 && extensions > 0) wait(extensions - 1);
        else resolve(cannotJoin(request, answered ?? `${advice.nobodyReached} (${trouble})`));
      });
    wait(maxExtensions);
  });
  await new Promise<void>((resolve) => transport.close(resolve));
  for (const timer of timers) timer.cancel();
  return result;
}

/** Ties a new member to the history of the member that has admitted it, so that the new member cannot connect to another. */
export function withHistory(assigned: AssignedIdentity, hello: Hello | undefined): AssignedIdentity {
  return isHistoryId(hello?.history) ? { ...assigned, history: hello.history } : assigned;
}

/** True if a new member can run the protocol of a cluster. In a cluster that has never changed, that must be the protocol it starts with. */
export function canFollow(hello: Hello, protocol: string, others: readonly string[] = []): boolean {
  return hello.protocol === protocol || (hello.hasChangedProtocol === true && others.includes(hello.protocol));
}

/** The hello of a process that is not a member yet. */
export const anonymousHello: Hello = {
  kind: 'hello',
  role: 'client',
  clusterId: '',
  member: 0,
  diskId: '',
  incarnation: 0,
  protocol: '',
  minVersion: 1,
  maxVersion: 1,
};

const ignore = (): void => undefined;

function clientHandlers(
  { name, peerUrls, protocol, otherProtocols, onMachineName, audience }: IdentityRequest,
  fail: (why: Failure) => void,
  onHello: (hello: Hello) => void,
): Omit<TransportHandlers, 'frame' | 'linkUp' | 'trouble'> {
  return {
    self: 0,
    hello: runtimeCodec.encode({ ...anonymousHello, presence: { name, peerUrls, configId: 0 } }),
    admit(bytes) {
      const hello = runtimeCodec.decode(bytes);
      if (hello?.kind !== 'hello') return { refuse: 'E_PROTOCOL: no member answers at this address.' };
      if (protocol !== undefined && hello.protocol !== '' && !canFollow(hello, protocol, otherProtocols)) {
        const text = `the cluster runs ${hello.protocol}, but this member was started with ${protocol}. ${adviceFor(audience).correctProtocol}.`;
        fail(failure('E_PROTOCOL', text, 78));
        return { refuse: `E_PROTOCOL: a new member was started with ${protocol}. It has stopped.` };
      }
      if (hello.machine !== undefined) onMachineName?.(hello.machine.name);
      onHello(hello);
      return { peer: hello.member, kind: 'member', incarnation: hello.incarnation };
    },
    linkDown: ignore,
    drained: ignore,
  };
}

/**
 * Extracts this member's identity from a member's reply. Returns a string with the reason if the reply does not allow it to join.
 */
function assignedIdentityIn(bytes: Uint8Array, { peerUrls, audience }: IdentityRequest): AssignedIdentity | string {
  const frame = parseFrame(bytes);
  const message = frame && runtimeCodec.decode(frame.head);
  const genesis = frame && decodeConfig(frame.rest);
  if (message?.kind !== 'members' || genesis === undefined) return 'a member sent a reply that cannot be decoded';
  const own = genesis.members.find(
    (info) => info.becomes?.leaves !== true && info.peerUrls.some((url) => peerUrls.includes(url)),
  );
  if (own === undefined) return `the cluster has no member at ${peerUrls.join(',')}`;
  // An empty directory must never take over a voter's id, because the votes and promises that the voter had stored are lost.
  if (!(genesis.next ?? genesis).learners.includes(own.id) || genesis.voters.includes(own.id))
    return `member ${own.id.toString(16)} at this address is a voter, which cannot start without its data. If the data is lost, ${adviceFor(audience).removeVoter}, then add it again`;
  return { self: own.id, clusterId: message.clusterId, genesis };
}

function cannotJoin({ directory = 'the storage', audience }: JoinRequest, why: string): Failure {
  const advice = adviceFor(audience);
  return failure(
    'E_CLUSTER_STATE',
    `${advice.existingIsSet}, but ${directory} has no member data, and ${why}. ${advice.addFirst}.`,
    78,
  );
}
