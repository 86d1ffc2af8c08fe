import { emptyBytes, RangeRequest, RangeResponse, SnapshotResponse } from '@quorate/codec-protobuf/etcd';
import { CommandError } from '@quorate/server/service';
import type { FlagValues } from '@quorate/server/service';
import { statusOf } from '../grpc/rpc-status.ts';
import { encoded } from '../store/operations/operation.ts';
import { connectTo, retryableError, type SourceConnection } from './migrate/source-connection.ts';
import { endpointsToTry, readSourceOptions } from './migrate/source-options.ts';

/** Downloads a backup from the first member that has every acknowledged write, or with `--serializable` from the first that responds. */
export async function* download(flags: FlagValues['values']): AsyncGenerator<Uint8Array, void> {
  const source = await readSourceOptions(flags);
  const reasons: string[] = [];
  for (const url of await endpointsToTry(source)) {
    const connection = await connectTo(url, source);
    let hasBegun = false;
    try {
      await connection.logInForBackup();
      const acknowledged = flags.get('serializable') === true ? 0 : await catchUp(connection);
      for await (const { header, blob } of connection.responses('Maintenance/Snapshot', SnapshotResponse, emptyBytes)) {
        // A proxy may have passed the two calls to different members.
        if ((header?.revision ?? 0) < acknowledged) throw retryableError('the member lacks acknowledged writes');
        hasBegun = true;
        yield blob;
      }
      return;
    } catch (error) {
      reasons.push(`${url}: ${statusOf(error).text}`);
      // A download that has begun cannot continue at another member, whose backup has different bytes.
      if (hasBegun) break;
    } finally {
      connection.close();
    }
  }
  const advice =
    'Check --endpoints and the certificates. If authentication is enabled, give --user and --password-file of a root user. ' +
    'If the cluster has lost quorum, add --serializable.';
  throw new CommandError('E_SOURCE', `could not download a backup (${reasons.join('; ')}). ${advice}`, 74);
}

/**
 * Makes a linearizable read, and resolves with its revision. As in etcd, Maintenance.Snapshot alone would serve the state of a member
 * that is cut off.
 */
async function catchUp(connection: SourceConnection): Promise<number> {
  const request = encoded(RangeRequest, { key: Uint8Array.of(0), countOnly: true });
  return (await connection.call('KV/Range', RangeResponse, request)).header?.revision ?? 0;
}
