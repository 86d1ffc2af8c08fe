import { createServer } from 'node:net';
import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { parseMemberUrl } from '@quorate/member/internal';
import type { MachineChecks } from '@quorate/member/internal';
import { listenProblem } from '../http/listen-problem.ts';
import { findForeignData, foreignData } from './foreign-data.ts';

/** The checks before a member's start that need Node. */
export const nodeChecks: MachineChecks = { checkNewDirectory: foreignData, checkUsedDirectory: foreignDataWarning, tryToListen };

/** Foreign data is only a warning here: earlier versions started beside it, and what they have stored since must stay available. */
function foreignDataWarning(directory: string): string | undefined {
  const foreign = findForeignData(directory);
  if (foreign === undefined) return undefined;
  return `${directory} also holds data of ${foreign.program} (${foreign.path}), which is not served. To import it, use the migrate command`;
}

/**
 * Checks that an address can be listened on, because the real listeners open only after the cluster has been forced. Addresses
 * that are not a host and port are skipped.
 */
function tryToListen(url: string): Promise<Failure | undefined> {
  const address = parseMemberUrl(url, [url.slice(0, url.indexOf(':'))]);
  if ('bad' in address) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.on('error', (error) => {
      const [name, advice] = listenProblem(error);
      resolve(failure(name, `cannot listen at ${url} (${error.message}), so no new cluster was forced. ${advice}.`, 78));
    });
    server.listen({ host: address.host, port: address.port, exclusive: true }, () => server.close(() => resolve(undefined)));
  });
}
