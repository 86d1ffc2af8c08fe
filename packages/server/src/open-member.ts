import { protobufCodec, runtimeCodec } from '@quorate/codec-protobuf';
import { at, checkCallback, checkCallOptions, ConsensusError } from '@quorate/interface';
import type { CoreKind, Failure, MessageCodec, ReadReport, Transport } from '@quorate/interface';
import { clientLinkBounds, createReplica, linkBounds, memberCalls } from '@quorate/replica';
import type { CallOptions, MemberCalls, ReadOptions, Replica, ReplicaEvent } from '@quorate/replica';
import { loadProtocol, loadStorage, loadTransport } from './assembly.ts';
import { healingOf } from './healing.ts';
import { newDiskId, newLifeId } from './identity.ts';
import type { ClusterMember } from './member-flags.ts';
import { resolveMemberOptions, resolveStateOptions } from './member-options.ts';
import type { MemberOptions, ResolvedMemberOptions, StateMemberOptions } from './member-options.ts';
import { isLoopback, parseMemberUrl } from './member-url.ts';
import { nodeHost } from './node-host.ts';
import { copyOfAnswer, decodeReply, encodeCommand, plainMachine } from './plain-machine.ts';
import type { PlainMachine } from './plain-machine.ts';
import { readOnly } from './read-only.ts';
import { findSeat, keepNewSeat, keepSeat } from './seat/find-seat.ts';
import type { SeatRequest } from './seat/find-seat.ts';
import { forceNewCluster } from './seat/force-new-cluster.ts';
import { peerSchemes } from './url-flags.ts';

/** A running member: a replica with `execute`, `read`, `subscribe` and `status`, which can be closed. */
export interface Member extends Omit<Replica, 'start' | 'stop'>, MemberCalls {
  /** Hands leadership over, finishes what is committed and closes files and sockets. Idempotent. */
  close(): Promise<void>;
}

/** A member with a state of plain data: commands, replies and results of reads are values that JSON can hold. */
export interface StateMember<State, Command, Reply>
  extends Pick<Member, 'subscribe' | 'status' | 'transfer' | 'close'>, MemberCalls {
  /**
   * Replicates a command and resolves with what `apply` returned. Rejects with a `ConsensusError`: `outcome` says whether the command may
   * have taken effect. An error in `apply` gives `E_STATE_MACHINE`.
   */
  execute(command: Command, options?: CallOptions): Promise<Reply>;
  /**
   * Resolves with a copy of what `look` returns for the state, which `look` cannot change. It sees every command that was acknowledged
   * before the call; with `consistency: 'local'`, the commands that this member has applied.
   */
  read<Result>(look: (state: State) => Result, options?: ReadOptions): Promise<Result>;
}

const closeMs = 8000;
const nothing = new Uint8Array(0);

/**
 * Opens a member: recovers its directory, applies the committed commands, and joins the others. Resolves without waiting for a leader;
 * commands wait until there is one. Rejects with an error whose `code` is the printed name, such as `E_DATA_LOCKED`.
 */
export async function openMember<State extends object, Command, Reply, M = never>(
  given: StateMemberOptions<State, Command, Reply, M>,
): Promise<StateMember<State, Command, Reply>>;
/** Opens a member with a state machine, whose commands and replies are bytes. */
export async function openMember<M = never>(given: MemberOptions<M>): Promise<Member>;
export async function openMember<State extends object, Command, Reply, M>(
  given: MemberOptions<M> | StateMemberOptions<State, Command, Reply, M>,
): Promise<Member | StateMember<State, Command, Reply>> {
  if (!hasState(given)) return open(resolveMemberOptions(given));
  const { state, ...options } = resolveStateOptions(given);
  const stateMachine = plainMachine(state);
  const onEvent = options.onEvent ?? warnOfErrors;
  return stateMemberOf<State, Command, Reply>(await open({ ...options, stateMachine, onEvent }), stateMachine);
}

function hasState<M, State extends object, Command, Reply>(
  given: MemberOptions<M> | StateMemberOptions<State, Command, Reply, M>,
): given is StateMemberOptions<State, Command, Reply, M> {
  return ((given as Partial<StateMemberOptions<State, Command, Reply, M>> | undefined)?.state ?? undefined) !== undefined;
}

/** Errors such as a state that no snapshot can hold are only events: without `onEvent` they become warnings of the process. */
function warnOfErrors(event: ReplicaEvent): void {
  if (event.type === 'log' && event.level === 'error') process.emitWarning(event.text, 'QuorateWarning');
}

function stateMemberOf<State extends object, Command, Reply>(
  member: Member,
  machine: PlainMachine<State>,
): StateMember<State, Command, Reply> {
  return {
    ...memberCalls(member, changeDeadlineMs),
    execute: async (command, options) => decodeReply(await member.execute(encodeCommand(command), options)) as Reply,
    read: async (look, options) => {
      checkCallback(look, 'look');
      checkCallOptions(options, 0);
      // Once this member may answer a linearizable read, its state is new enough. Commands that it applies before `look` runs only make it
      // newer.
      const reports: ReadReport[] = [];
      await member.read(nothing, options?.onServed ? { ...options, onServed: (report) => reports.push(report) } : options);
      for (const { method } of reports) options?.onServed?.({ method, index: member.status().applied });
      return copyOfAnswer(look(readOnly(machine.state())));
    },
    subscribe: (listener) => member.subscribe(listener),
    status: () => member.status(),
    transfer: (to) => member.transfer(to),
    close: () => member.close(),
  };
}

async function open<M>(options: ResolvedMemberOptions<M>): Promise<Member> {
  const host = nodeHost();
  const members = membersOf(options);
  const { name, token, stateMachine, snapshotCount, compareStatesEvery, limits } = options;
  const own = members.find((member) => member.name === name);
  if (own === undefined) throw usage(`members has no member called ${name}. Add it, or correct name`);
  const parts = await protocolOf(options);
  const forPeers = { listen: own.peerUrls, tls: options.peerTls, curve: options.peerCurve, ...linkBounds(limits) };
  const kind = forPeers.curve === undefined ? 'tcp' : 'zeromq';
  const transport = options.transport ?? orThrow(await loadTransport(kind, forPeers));
  const clientTransport = await clientTransportOf(options);
  const report = (text: string): void => options.onEvent?.({ type: 'log', level: 'warn', text, peer: undefined });
  const directory = options.directory ?? `./${name}.quorate`;
  const asking = askingOf(options, () => loadTransport(kind, { ...forPeers, listen: [] }));
  const request = {
    ...own,
    token,
    cluster: members,
    directory: options.storage === undefined ? directory : undefined,
    asking,
    report,
  };
  let seat = orThrow(await findSeat(request));
  if (options.forceNewCluster === true)
    seat = orThrow(
      await forceNewCluster(seat, request, { core: parts.core, machine: { service: '', name: stateMachine.name }, host }),
    );
  const storage = options.storage ?? (await loadStorage('file', { directory, host, report }));
  const onEvent = (event: ReplicaEvent): void => {
    options.onEvent?.(event);
    if (event.type === 'fatal') (options.onFailure ?? throwLater)(event.failure);
  };
  const diskId = newDiskId();
  const replica = createReplica<M>({
    host,
    ...parts,
    runtimeCodec,
    transport,
    ...(clientTransport === undefined ? {} : { clientTransport }),
    storage,
    stateMachine,
    ...seat,
    ...healingOf(options, parts.core.electionTimeoutMs ?? 1000),
    newDiskId: diskId,
    newLifeId: newLifeId(),
    snapshotCount,
    compareStatesEvery,
    readFrom: options.readFrom ?? 'leader',
    ...(limits === undefined ? {} : { limits }),
    onEvent,
  });
  const failed = await new Promise<Failure | undefined>((resolve) => replica.start(resolve));
  if (failed !== undefined) keepNewSeat(request, seat, diskId);
  orThrow(failed);
  keepSeat(request, seat, options.forceNewCluster);
  return memberOf(
    replica,
    () => host.monotonicMs() + closeMs,
    (url) => at(at(membersOf({ ...options, members: { 'the member': url } }), 0).peerUrls, 0),
  );
}

function askingOf<M>(
  { existing = false, transport }: ResolvedMemberOptions<M>,
  usual: SeatRequest['asking'],
): SeatRequest['asking'] {
  if (typeof existing === 'object') return () => Promise.resolve(existing);
  if (existing && transport !== undefined) throw usage('transport starts only once: give a second one as existing');
  return existing ? usual : undefined;
}

/** A change may wait for a joiner to copy the state. */
function changeDeadlineMs(options: CallOptions | undefined): number {
  return performance.now() + (options?.timeoutMs ?? 60_000);
}

/** The request with its URLs in the form that members have for themselves. Values of a wrong type stay, for the replica to refuse. */
function withPeerUrls<T>(value: T, urlOf: (url: string) => string): T {
  if (typeof value !== 'object' || value === null) return value;
  const mapped = (key: string, item: unknown): unknown =>
    key === 'peerUrls' && typeof item === 'string' ? urlOf(item) : withPeerUrls(item, urlOf);
  return Object.fromEntries(
    Object.entries(value).map(([key, field]: [string, unknown]) => [
      key,
      Array.isArray(field) ? field.map((item) => mapped(key, item)) : field,
    ]),
  ) as T;
}

function memberOf(replica: Replica, deadlineMs: () => number, urlOf: (url: string) => string): Member {
  const changeMembers: Replica['changeMembers'] = (request, deadline, done) =>
    replica.changeMembers(withPeerUrls(request, urlOf), deadline, done);
  let closing: Promise<void> | undefined;
  const close = (): Promise<void> =>
    new Promise((resolve, reject) => {
      replica.stop({ handOver: true, deadlineMs: deadlineMs() }, (failed) =>
        failed === undefined ? resolve() : reject(errorOf(failed)),
      );
    });
  return {
    ...memberCalls({ changeMembers }, changeDeadlineMs),
    execute: (command, options) => replica.execute(command, options),
    read: (request, options) => replica.read(request, options),
    submit: (command, deadline, done, urgent) => replica.submit(command, deadline, done, urgent),
    takesMore: () => replica.takesMore(),
    query: (...query) => replica.query(...query),
    subscribe: (listener) => replica.subscribe(listener),
    status: () => replica.status(),
    queues: () => replica.queues(),
    changeMembers,
    transfer: (to) => replica.transfer(to),
    close: () => {
      closing ??= close();
      return closing;
    },
  };
}

function membersOf<M>({ members, transport, insecure, peerTls, peerCurve }: ResolvedMemberOptions<M>): readonly ClusterMember[] {
  const problems: string[] = [];
  const advice = transport === undefined ? 'peerTls' : 'peerCurve or peerTls in place of transport';
  if (transport !== undefined && peerTls !== undefined) problems.push('peerTls and transport are both given: leave one out');
  if (peerCurve !== undefined && (transport ?? peerTls) !== undefined)
    problems.push('peerCurve chooses the transport: leave out transport and peerTls');
  const result = Object.entries(members).map(([name, url]): ClusterMember => {
    // A custom transport may have its own form of addresses, and its own rules about access.
    if (transport !== undefined && isForeign(url)) return { name, peerUrls: [url] };
    const parsed = parseMemberUrl(url, peerSchemes);
    problems.push(...urlProblems(url, name, insecure || (peerTls ?? peerCurve) !== undefined ? undefined : advice));
    return { name, peerUrls: ['bad' in parsed ? url : parsed.href] };
  });
  if (new Set(result.map(({ peerUrls }) => peerUrls[0])).size < result.length) problems.push('two members have one URL');
  if (problems.length > 0) throw usage(problems.join('; '));
  return result;
}

async function clientTransportOf<M>(options: ResolvedMemberOptions<M>): Promise<Transport | undefined> {
  const { clientUrl, clientTransport, clientTls, insecure, limits } = options;
  if (clientUrl === undefined && clientTls !== undefined)
    throw usage('clientTls is for the listener at clientUrl: give clientUrl');
  if (clientUrl === undefined) return clientTransport;
  const isGuarded = insecure || typeof clientTls?.trustedCaFile === 'string';
  const problems = urlProblems(clientUrl, 'clientUrl', isGuarded ? undefined : 'clientTls with trustedCaFile');
  if (clientTransport !== undefined) problems.push('clientUrl and clientTransport are both given: leave one out');
  if (problems.length > 0) throw usage(problems.join('; '));
  return orThrow(await loadTransport('tcp', { listen: [clientUrl], tls: clientTls, ...clientLinkBounds(limits) }));
}

/** `missing`: the option without which the URL has to stay on loopback; undefined: it may be anywhere. */
function urlProblems(url: string, of: string, missing: string | undefined): string[] {
  const parsed = parseMemberUrl(url, peerSchemes);
  if ('bad' in parsed) return [`the URL of ${of}, ${JSON.stringify(url)}, ${parsed.bad}`];
  return missing === undefined || isLoopback(parsed)
    ? []
    : [`${url} of ${of} is beyond loopback and there is no TLS: set insecure, or give ${missing}`];
}

/** True for a URL whose scheme none of our transports uses. */
function isForeign(url: string): boolean {
  const scheme = /^([a-z][a-z0-9+.-]*):\/\/./u.exec(url)?.[1];
  return scheme !== undefined && !peerSchemes.includes(scheme);
}

async function protocolOf<M>(options: ResolvedMemberOptions<M>): Promise<{ core: CoreKind<M>; codec: MessageCodec<M> }> {
  const { core, codec } = options;
  if (core === undefined) {
    const parts = orThrow(await loadProtocol('raft', { heartbeatMs: 100, electionTimeoutMs: 1000 }));
    return parts;
  }
  const found = codec ?? protobufCodec(core.protocol);
  if (found === undefined) throw usage(`there is no codec for ${core.protocol}. Give one as codec`);
  return { core, codec: found };
}

function usage(text: string): ConsensusError {
  return new ConsensusError('E_USAGE', `${text}.`, 'not-applied');
}

function orThrow<T>(result: T | Failure): T {
  if (typeof result === 'object' && result !== null && 'failure' in result) throw errorOf(result);
  return result;
}

/** Turns a failure into an error, whose `code` is the printed name. */
function errorOf({ code, text }: Failure): Error {
  return Object.assign(new Error(`${code}: ${text}`), { code });
}

function throwLater(failed: Failure): void {
  // A removal was asked for, and is no reason to end the program around the member.
  if (failed.code === 'E_REMOVED') {
    process.emitWarning(errorOf(failed));
    return;
  }
  setImmediate(() => {
    throw errorOf(failed);
  });
}
