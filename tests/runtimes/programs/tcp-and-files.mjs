import { nodeHost } from '@quorate/host/node';
import { openMember } from '@quorate/member';
import { raft } from '@quorate/raft';
import { fileStorage, nodeDisk } from '@quorate/storage-file';
import { tcpTransport } from '@quorate/transport-tcp';

export function open({ name, members, directory, syncLimits, ...options }) {
  const host = nodeHost();
  return openMember({
    name,
    members,
    state: { name: 'counter', initial: { total: 0 }, apply: (state, { add }) => (state.total += add) },
    core: raft(),
    transport: tcpTransport({ listen: [members[name]] }),
    storage: fileStorage({ directory, disk: nodeDisk({ syncLimits, report: console.error }), host }),
    host,
    ...options,
  });
}
