import type { Socket } from 'node:net';
import type { MetricSample } from '@quorate/server/service';
import { counter } from './counter.ts';

/** Sums the byte counters of all client sockets, open and closed, at scrape time. */
export class ClientTraffic {
  private readonly open = new Set<Socket>();
  private readonly closed = { bytesRead: 0, bytesWritten: 0 };
  private sentBytes = 0;

  watch(socket: Socket): void {
    this.open.add(socket);
    socket.on('close', () => {
      this.open.delete(socket);
      this.closed.bytesRead += socket.bytesRead;
      this.closed.bytesWritten += socket.bytesWritten;
    });
  }

  *samples(): Iterable<MetricSample> {
    let { bytesRead, bytesWritten } = this.closed;
    for (const socket of this.open) {
      bytesRead += socket.bytesRead;
      bytesWritten += socket.bytesWritten;
    }
    // `bytesWritten` includes buffered bytes and drops if the socket breaks. Keep the maximum, because a counter that decreases
    // looks like a restart.
    this.sentBytes = Math.max(this.sentBytes, bytesWritten);
    yield counter('etcd_network_client_grpc_received_bytes_total', 'Bytes received from clients.', bytesRead);
    yield counter('etcd_network_client_grpc_sent_bytes_total', 'Bytes sent to clients.', this.sentBytes);
  }
}
