import type { ConsensusError } from '@quorate/interface';
import type { NodeContext, NodeId } from '@quorate/groups/assembly';

/** A request about a snapshot. Its name on the wire begins with `snapshot-`. */
export interface SnapshotRequest {
  readonly to: NodeId;
  readonly name: 'pin' | 'page' | 'renew' | 'close' | 'pause' | 'resume';
  readonly body: unknown;
  readonly timeoutMs: number;
}

type Replied<Reply> = (error: ConsensusError | undefined, reply: Reply | undefined, bytes: Uint8Array) => void;

/** Lets other nodes send their requests about snapshots through this one. */
export function serveRelay(node: NodeContext): void {
  node.requests.serve<SnapshotRequest, unknown>('snapshot-relay', (request, reply) =>
    askDirectly(node, request, (error, result, bytes) => reply(error ?? result, bytes)),
  );
}

/** Sends a request, through another node if this one has no link to its target. `done` is never called within this call. */
export function askNode<Reply>(node: NodeContext, request: SnapshotRequest, done: Replied<Reply> = () => {}): void {
  const { host, self, network, directory, requests } = node;
  const deadlineMs = host.monotonicMs() + request.timeoutMs;
  const through = ([relay, ...others]: readonly NodeId[]): void =>
    relay === undefined
      ? askDirectly(node, request, done)
      : requests.ask<Reply>(relay, 'snapshot-relay', request, deadlineMs, (error, reply, bytes) =>
          error?.code === 'E_UNAVAILABLE' ? through(others) : done(error, reply, bytes),
        );
  through(request.to === self || network.isUp(request.to) ? [] : [...directory.nodes.keys()].filter((id) => network.isUp(id)));
}

function askDirectly<Reply>({ requests, host }: NodeContext, request: SnapshotRequest, done: Replied<Reply>): void {
  requests.ask(request.to, `snapshot-${request.name}`, request.body, host.monotonicMs() + request.timeoutMs, done);
}
