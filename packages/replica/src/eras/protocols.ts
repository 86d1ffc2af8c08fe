import { failure, invariant, isFailure } from '@quorate/interface';
import type { CoreKind, Failure, Identity, MessageCodec, QuorumSizes } from '@quorate/interface';
import type { Advice } from '@quorate/runtime/internal';
import { MemberStop } from '../member-stop.ts';
import { preferenceProblems } from '../membership/announced-options.ts';
import type { Refusal } from '../membership/plan-change.ts';
import { coreProblems } from '../replica-options.ts';
import type { Target } from './era-messages.ts';
import type { ResolvedOptions } from '../replica-options.ts';
import type { Era } from './era.ts';

/** A core with the codec of its messages. */
export interface Protocol<M> {
  readonly core: CoreKind<M>;
  readonly codec: MessageCodec<M>;
}

/** The part of a member that loading needs. */
interface Owner<M> {
  readonly options: Omit<ResolvedOptions<M>, 'core' | 'codec'>;
  readonly advice: Advice;
  amendIdentity(fields: Partial<Identity>): void;
  post(task: () => void): void;
}

/** The protocol that a member runs, and the others that it can run. Each is loaded when it is first needed, and every callback runs inside a turn. */
export class Protocols<M> {
  /** Undefined until the cluster has changed its protocol. */
  era: Era | undefined;
  eraNumber = 0;
  core: CoreKind<M>;
  codec: MessageCodec<M>;
  private readonly member: Owner<M>;
  private readonly loaded: Protocol<M>[];

  constructor(member: Owner<M>, { core, codec }: Protocol<M>) {
    this.member = member;
    this.core = core;
    this.codec = codec;
    this.loaded = [{ core, codec }];
  }

  /** Makes a protocol the one that all components see. */
  enter(era: Era | undefined, { core, codec }: Protocol<M>): void {
    invariant((era?.number ?? 0) >= this.eraNumber, 'a member never returns to an earlier era');
    [this.era, this.eraNumber, this.core, this.codec] = [era, era?.number ?? 0, core, codec];
    if (era !== undefined) this.member.amendIdentity({ protocol: core.protocol });
  }

  /** Finds a protocol, or says why this member cannot run it. */
  find(wanted: string, done: (found: Protocol<M> | Refusal) => void): void {
    const { member, loaded } = this;
    const { options } = member;
    const refuse = (why: string): void => done({ code: 'E_PROTOCOL', text: `${options.name} cannot run ${wanted}: ${why}` });
    const known = loaded.find(({ core }) => core.protocol === wanted);
    if (known !== undefined) return done(known);
    if (options.protocols?.names.includes(wanted) !== true) {
      const names = new Set([...loaded.map(({ core }) => core.protocol), ...(options.protocols?.names ?? [])]);
      return refuse(`it has only ${[...names].join(', ')}. Check the name, or ${this.member.advice.listProtocol}.`);
    }
    return options.protocols.load(wanted, (result) =>
      member.post(() => {
        if (isFailure(result)) return refuse(result.text);
        const protocol = result as unknown as Protocol<M>;
        const [problem] = [...coreProblems({ ...options, ...protocol }), ...preferenceProblems(options, protocol.core)];
        if (problem !== undefined) return refuse(`${problem}.`);
        loaded.push(protocol);
        return done(protocol);
      }),
    );
  }

  /** Like `find`, for a protocol that continues the log of another. */
  findTarget(target: Target, done: (found: Protocol<M> | Refusal) => void): void {
    this.find(target.protocol, (found) => done('core' in found ? (this.mismatch(found.core, target) ?? found) : found));
  }

  /** Finds the protocol of an era, or that of era 0 by its name. Stops the member if it cannot run that protocol. */
  require(target: Target | string, done: (protocol: Protocol<M>) => void): void {
    const take = (found: Protocol<M> | Refusal): void => {
      if ('core' in found) return done(found);
      throw new MemberStop(unrunnable(found));
    };
    if (typeof target === 'string') this.find(target, take);
    else this.findTarget(target, take);
  }

  private mismatch({ baseAt, formatVersion, quorumSizes }: CoreKind<M>, target: Target): Refusal | undefined {
    const core = `the ${target.protocol} core of ${this.member.options.name}`;
    if (baseAt === undefined)
      return { code: 'E_PROTOCOL', text: `${core} cannot continue another protocol's log. Implement baseAt.` };
    if (formatVersion < target.formatVersion)
      return {
        code: 'E_VERSION',
        text: `${core} has format ${formatVersion}, but ${target.formatVersion} is needed. Upgrade it.`,
      };
    if (quorumSizes === undefined || target.quorumSizes === undefined) return undefined;
    const [own, needed] = [describe(quorumSizes), describe(target.quorumSizes)];
    return own === needed ? undefined : { code: 'E_PROTOCOL', text: `${core} has ${own}. Start all members with ${needed}.` };
  }
}

function describe({ q1, q2 }: QuorumSizes): string {
  return q1 === 0 && q2 === 0 ? 'majority quorums' : `q1Size=${q1},q2Size=${q2}`;
}

function unrunnable({ code, text }: Refusal): Failure {
  return failure(code, `this member cannot follow the cluster's log, because ${text}`, 78);
}
