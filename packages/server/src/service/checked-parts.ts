import { failure } from '@quorate/interface';
import type { CoreKind, Failure, Storage, Transport } from '@quorate/interface';
import { openUrlsOf } from '@quorate/member/internal';
import { bypassesData } from '../bootstrap/owner-of.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import { peerTlsFlagsOf } from '../flags/tls-flags.ts';
import type { Logger } from '../observability/logger.ts';
import type { OwnParts } from '../parts/own-parts.ts';
import { must } from './start-failures.ts';

/** Wraps a program's own parts, so that the start fails if one of them cannot provide what the flags promise. */
export function checkedParts(parts: OwnParts, flags: MemberFlags, logger: Logger): OwnParts {
  const protocol = parts.protocol?.bind(parts);
  const transport = parts.transport?.bind(parts);
  const storage = parts.storage?.bind(parts);
  return {
    file: parts.file,
    scheme: parts.scheme,
    protocols: parts.protocols,
    limits: parts.limits,
    ...(protocol && { protocol }),
    ...(transport && {
      async transport(listen, host) {
        const own = await transport(listen, host);
        // The transport for joining listens nowhere, and is created after the one that was checked.
        if (listen.length > 0) must(securityRefusal(flags) ?? exposureRefusal(own, flags, logger));
        return own;
      },
    }),
    ...(storage && {
      async storage(directory, host) {
        const own = await storage(directory, host);
        must(await bypassedData(own, directory));
        return own;
      },
    }),
  };
}

/** Refuses options of the protocol that do not fit the cluster which this start creates. */
export function votersRefusal(core: CoreKind<never>, voters: number): Failure | undefined {
  const problem = core.votersProblem?.(voters);
  return problem === undefined
    ? undefined
    : failure('E_QUORUM_SIZES', `${problem}. Correct the options of the protocol; a size that is not set is a majority.`, 78);
}

/** Refuses preferred leaders for a protocol that cannot move its leader. */
export function preferenceRefusal({ protocol, abilities }: CoreKind<never>, flags: MemberFlags): Failure | undefined {
  if (flags.preferredLeaders === undefined || abilities.failover !== false) return undefined;
  return failure('E_PARTS', `the protocol ${protocol} has a fixed leader. Remove --preferred-leaders.`, 78);
}

/** An own transport never receives the TLS and CURVE flags. Even if it authenticates members, it may trust others, or not encrypt. */
function securityRefusal({ peerTls, peerCurve }: MemberFlags): Failure | undefined {
  const given = [
    ...peerTlsFlagsOf(peerTls ?? {}),
    ...(peerCurve ? ['--peer-curve-key-file', '--peer-curve-trusted-keys-file'] : []),
  ];
  if (given.length === 0) return undefined;
  const text = `this program has its own transport, which cannot honour ${given.join(', ')}. Remove these flags, use tcp:// peer URLs, and configure the protection in that transport.`;
  return failure(peerCurve ? 'E_CURVE' : 'E_TLS', text, 78);
}

function exposureRefusal(own: Transport, flags: MemberFlags, logger: Logger): Failure | undefined {
  // A transport may listen elsewhere than it was told to.
  const listen = [...new Set([...flags.listenPeerUrls, ...(own.exposure?.listen ?? [])])];
  const open = openUrlsOf({ exposure: { listen, isAuthenticated: own.exposure?.isAuthenticated === true } });
  if (open.length === 0) return undefined;
  const text = `${open.join(', ')} can be reached from other machines, and this program's own transport does not declare exposure.isAuthenticated`;
  if (!flags.insecure) return failure('E_INSECURE', `${text}. Listen on loopback, or pass --insecure.`, 78);
  logger.warn(`${text} (--insecure)`);
  return undefined;
}

/** Prevents an empty start beside data that the built-in storage has written, for example in a restore by another program. */
async function bypassedData(storage: Storage, directory: string): Promise<Failure | undefined> {
  if (!(await bypassesData(storage, directory))) return undefined;
  const text = `${directory} holds a member in the built-in storage, but this program's own storage is empty. Restore a backup with this program into another --data-dir, or choose another one to start empty.`;
  return failure('E_DATA_DIR', text, 78);
}
