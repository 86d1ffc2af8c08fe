import { nodesKeepProtocol, splitCode } from '@quorate/runtime/internal';
import type { ProtocolRequest } from '../api/protocol-request.ts';
import type { HttpBackupOptions } from '../backup/http-download.ts';
import { CommandError } from '../offline/command-error.ts';
import type { OfflineCommand } from '../offline/run-command.ts';
import { connectionFlags } from './connection-flags.ts';
import type { FlagDefinition } from './flag-table.ts';
import type { FlagValues } from './flag-values.ts';

/** Sends the request to one endpoint after another, and yields each endpoint with its error, or with undefined if it has succeeded. */
export type AskForProtocol = (
  flags: FlagValues['values'],
  request: ProtocolRequest,
) => AsyncIterable<readonly [string, string | undefined]>;

const withoutFlag: FlagDefinition = {
  name: 'without',
  kind: 'list',
  default: '',
  placeholder: 'NAME,NAME',
  help: 'members that may be down; they catch up from a snapshot when they return',
};

/** The refusals that every other member would repeat. */
const refusals = new Set([
  'E_PROTOCOL',
  'E_VERSION',
  'E_USAGE',
  'E_UNAVAILABLE',
  'E_NO_QUORUM',
  'E_NOT_CAUGHT_UP',
  'E_CHANGE_IN_PROGRESS',
]);

/** Returns the subcommand `change-protocol`. `connection` has the flags for endpoints and credentials. */
export function protocolCommand(connection: readonly FlagDefinition[], ask: AskForProtocol): OfflineCommand {
  const flags = [...connection, withoutFlag];
  const run = async (protocol: string, argv: readonly string[], print: (line: string) => void): Promise<void> => {
    const values = (await import('../offline/command-flags.ts')).readCommandFlags(flags, argv);
    const problems: string[] = [];
    // The request may be repeated at another member, because it does nothing if the protocol runs already.
    for await (const [endpoint, problem] of ask(values, { protocol, without: values.get('without') as readonly string[] })) {
      if (problem === undefined) return print(`The cluster runs ${protocol}.`);
      const { code = '', text } = splitCode(problem);
      if (refusals.has(code)) throw new CommandError(code, text, code === 'E_USAGE' ? 64 : 78);
      problems.push(`${endpoint}: ${problem}`);
    }
    const advice =
      'Check --endpoints, the certificates and the login, and that the members have a leader and run this release. Repeating the command is safe.';
    throw new CommandError('E_SOURCE', `no member has confirmed the change (${problems.join('; ')}). ${advice}`, 74);
  };
  return {
    argument: 'NAME',
    description: 'changes the consensus protocol of a running cluster',
    flags,
    notes: ['NAME is raft, multi-paxos, zab, or a protocol of --parts. Afterwards no older release can open the data.'],
    load: () => Promise.resolve(run),
  };
}

/** Returns the subcommand for a service that serves `/v1/protocol`. */
export function httpProtocolCommand(options: HttpBackupOptions): OfflineCommand {
  const endpoints = { default: options.defaultEndpoint, help: 'HTTP API URLs of members; the first one that answers is used' };
  const flags = connectionFlags(endpoints, options.flags ?? [], ["the CA certificate that verifies the members' certificates"]);
  return protocolCommand(flags, async function* (values, request) {
    const { urls, send } = await (
      await import('./api-client.ts')
    ).apiClient(values, options, '/v1/protocol', 'changes its protocol only for');
    for (const url of urls) {
      const response = await send(url, request);
      if (typeof response !== 'string') response.destroy();
      yield [url.origin, typeof response === 'string' ? response : undefined];
    }
  });
}

/** What a service on nodes answers to `change-protocol`. */
export const refusedProtocolCommand: OfflineCommand = {
  argument: 'NAME',
  description: nodesKeepProtocol,
  flags: [],
  notes: [],
  load: () => Promise.reject(new CommandError('E_USAGE', nodesKeepProtocol, 64)),
};
