import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { failure } from '@quorate/interface';
import { textOf } from '@quorate/runtime/internal';
import { absolutePath } from '@quorate/storage-file';
import { protocolsOf } from '@quorate/member/internal';
import { loadProtocol } from '../bootstrap/load-parts.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import { must } from '../service/start-failures.ts';
import { partsProblems } from './check-parts.ts';
import { PartError, createProtocol } from './create-parts.ts';
import type { OwnParts } from './own-parts.ts';
import type { Parts } from './parts.ts';
import { servicePartsOf } from './service-parts.ts';

/** Imports the module of `--parts`. Returns its default export, or a sentence for each mistake. */
export async function importParts(file: string): Promise<Parts | string[]> {
  if (!existsSync(file)) return [`there is no file ${resolve(file)}. Correct the path.`];
  let parts: unknown;
  try {
    ({ default: parts } = (await import(pathToFileURL(file).href)) as { readonly default?: unknown });
  } catch (error) {
    const isUnreadable = (error as NodeJS.ErrnoException | undefined)?.code === 'ERR_UNKNOWN_FILE_EXTENSION';
    const advice = isUnreadable ? 'Compile it to JavaScript' : `Make "node ${file}" run without an error`;
    return [`the module cannot be imported (${String(error)}). ${advice}.`];
  }
  // A module that was compiled to CommonJS has its default export one level deeper.
  if (typeof parts === 'object' && parts !== null && '__esModule' in parts && 'default' in parts) parts = parts.default;
  const problems = partsProblems(parts, 'the default export', '');
  if (problems.length > 0) return [...problems];
  try {
    protocolsOf((parts as Parts).protocols);
  } catch (error) {
    return [textOf(error as Error)];
  }
  return parts as Parts;
}

/** Returns the parts of a module for the member that `flags` describes. One that cannot be created ends the start with `E_PARTS`. */
export function ownPartsOf(parts: Parts, file: string, flags: MemberFlags): OwnParts {
  const {
    name,
    dataDir: directory,
    heartbeatMs,
    electionTimeoutMs,
    listenPeerUrls: [url = ''],
  } = flags;
  const members = flags.initialCluster.map((member) => member.name);
  const member = { name, members, timers: { heartbeatMs, electionTimeoutMs }, url, directory: absolutePath(directory) };
  const { protocol, transport, storage } = servicePartsOf(parts, member);
  const refuse = (error: unknown, hint = ''): never => {
    const what = error instanceof PartError ? error.message : 'a part cannot be created';
    const cause = String(error instanceof PartError ? error.cause : error);
    const text =
      error instanceof PartError && !('cause' in error) ? what : `${what} (${cause}). Correct the module, or what it needs.`;
    return must<never>(failure('E_PARTS', `--parts ${file}: ${text}${hint}`, 78));
  };
  const schemeHint = parts.scheme === undefined ? ' The transport gets a tcp:// URL unless the module has a scheme.' : '';
  const isBuiltIn = typeof (parts.core ?? '') === 'string';
  return {
    file,
    scheme: parts.scheme,
    protocols: parts.protocols,
    limits: parts.limits,
    coreFollows: isBuiltIn ? 'flags' : typeof parts.core === 'function' ? 'timers' : undefined,
    ...(protocol && {
      async protocol(stored) {
        const core = isBuiltIn && must(await loadProtocol(stored?.protocol ?? flags.protocol, flags)).core;
        const context = { name: stored?.name ?? name, members: stored?.members ?? members, timers: member.timers };
        return createProtocol({ ...parts, ...(core && { core }) }, context).catch(refuse);
      },
    }),
    ...(transport && {
      transport: (listen, host) => transport(listen, host).catch((error: unknown) => refuse(error, schemeHint)),
    }),
    ...(storage && { storage: (path, host) => storage(path, host).catch(refuse) }),
  };
}
