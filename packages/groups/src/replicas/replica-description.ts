import { decodeText, encodeText, failure } from '@quorate/interface';
import type { Config, Failure, MemberId, StoredReplica } from '@quorate/interface';
import type { GroupId } from '../identifiers.ts';

/** What a node stores with a replica, so that it can start the replica without a directory quorum. It never changes. */
export interface ReplicaDescription {
  readonly member: MemberId;
  readonly group: GroupId;
  /** The group's name. */
  readonly name: string;
  /** The key of the state machine in the option `machines`. */
  readonly machine: string;
  /** The name and version of the state machine with which the replica was created. */
  readonly stateMachine: { readonly name: string; readonly version: number };
  readonly genesis: Config;
  /** True if a restore or a revival wrote the first state. The replica may start only once the directory shows that it is complete. */
  readonly isSeeded: boolean;
}

const format = 1;

/** Encodes a description as JSON. */
export function encodeDescription({ member, ...fields }: ReplicaDescription): StoredReplica {
  return { member, description: encodeText(JSON.stringify({ format, ...fields })) };
}

/** Decodes a description. The storage has verified its checksum. A node's engine hides the one that marks its use. */
export function decodeDescription({ member, description }: StoredReplica): ReplicaDescription | Failure {
  const { format: found, ...fields } = JSON.parse(decodeText(description) ?? '') as ReplicaDescription & { format: number };
  if (found === format) return { ...fields, member };
  if (found === 2 && 'engine' in fields) {
    const engine = String(fields.engine);
    const fact = `this node keeps its records in the engine ${engine}.`;
    const advice = `Pass the option engine: ${engine}(). The data was not changed.`;
    return failure('E_ENGINE', { fact, advice, reason: 'other-engine', fields: { engine } }, 78);
  }
  const text = `a newer release has written this data directory (replica format ${found}, supported: ${format}). Upgrade this node.`;
  return failure('E_VERSION', text, 78);
}
