import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { ignoreIfCreated } from '../bootstrap/data-directory.ts';
import { loadProtocol } from '../bootstrap/load-parts.ts';
import type { ProtocolParts } from '../bootstrap/load-parts.ts';
import { ownerOf } from '../bootstrap/owner-of.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import type { ServiceParts } from '../service/service-definition.ts';
import type { Parts } from './parts.ts';
import { listedProtocol } from './listed-protocol.ts';

/** The parts that replace those of the flags: a program's own, those of `--parts`, or both. */
export interface OwnParts extends ServiceParts {
  /** A subcommand that reads a data directory has no flags for the member, and passes what the directory records. */
  protocol?(stored?: StoredNames): ReturnType<Required<ServiceParts>['protocol']>;
  readonly protocols?: Parts['protocols'] | undefined;
  readonly limits?: Parts['limits'] | undefined;
  /** The value of `--parts`. */
  readonly file?: string | undefined;
  /** The scheme of the transport's URLs. */
  readonly scheme?: string | undefined;
  /** Which flags still reach the core that `protocol` returns: all of them, the two timers, or by default none. */
  readonly coreFollows?: 'flags' | 'timers' | undefined;
}

interface StoredNames {
  readonly name: string;
  readonly members: readonly string[];
  readonly protocol: string;
}

/** Creates the core and the codec with which a member will run. */
export async function protocolOf(parts: OwnParts, flags: MemberFlags): Promise<ProtocolParts | Failure> {
  const listed = flags.protocolOptions === undefined ? listedProtocol(parts.protocols, flags.protocol) : undefined;
  return ((await parts.protocol?.()) as ProtocolParts | undefined) ?? listed ?? loadProtocol(flags.protocol, flags);
}

/** Names the module in a data directory whose storage it provides. */
const markerName = 'parts.txt';

/** Marks a data directory as that of the storage of `--parts`, once the storage holds a member, and hides a new one from git. */
export function markOwnStorage(parts: OwnParts, directory: string): void {
  ignoreIfCreated(directory);
  if (parts.file !== undefined && parts.storage !== undefined) markDirectory(directory, resolve(parts.file));
}

/** Marks a data directory that the built-in storage cannot read. `module` is empty for the storage of an embedded member. */
export function markDirectory(directory: string, module: string): void {
  const path = join(directory, markerName);
  if (existsSync(directory) && !existsSync(path) && ownerOf(directory) === undefined) writeFileSync(path, `${module}\n`);
}

/** Returns the `module` with which a directory was marked, or undefined if it has no mark. */
export function markOf(directory: string): string | undefined {
  const path = join(directory, markerName);
  // Node would throw here without naming the path. The storage reports that it cannot read the directory.
  if ((process as Partial<NodeJS.Process>).permission?.has('fs.read', resolve(directory)) === false) return undefined;
  return existsSync(path) ? readFileSync(path, 'utf8').trim() : undefined;
}

/** Refuses the built-in storage for a directory that {@link markOwnStorage} has marked, where the member would start empty. */
export function forgottenParts(directory: string): Failure | undefined {
  const module = markOf(directory);
  if (module === undefined) return undefined;
  const text = `${directory} belongs to the storage of a module. Add --parts ${module === '' ? 'with that module' : module}, or use another data directory.`;
  return failure('E_PARTS', text, 78);
}
