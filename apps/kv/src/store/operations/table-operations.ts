import { AlarmRequest, CompactionRequest, Member, MemberListResponse, StatusResponse } from '@quorate/codec-protobuf/etcd';
import { authCommands } from '../auth/auth-commands.ts';
import { authQueries } from '../auth/auth-queries.ts';
import { leaseCommands, listLeases, queryTimeToLive } from '../leases/lease-commands.ts';
import { Method } from '../method.ts';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import { Status } from '../status.ts';
import { changeAlarm, listAlarms } from './alarms.ts';
import { decodeMember } from './member-attributes.ts';
import { decoding, encoded } from './operation.ts';
import type { TableCommand, TableQuery } from './operation.ts';

/** The commands that change no keys, by method. */
export const tableCommands: Readonly<Partial<Record<number, TableCommand>>> = {
  [Method.compact]: decoding(CompactionRequest, compact),
  [Method.memberAttributes]: setMember,
  [Method.alarm]: decoding(AlarmRequest, changeAlarm),
  ...leaseCommands,
  ...authCommands,
};

/** The queries that read no keys, by method. */
export const tableQueries: Readonly<Partial<Record<number, TableQuery>>> = {
  [Method.membersQuery]: listMembers,
  [Method.sizeQuery]: ({ bytes }) => encoded(StatusResponse, { dbSize: bytes, dbSizeInUse: bytes }),
  [Method.alarmsQuery]: decoding(AlarmRequest, listAlarms),
  [Method.leasesQuery]: listLeases,
  [Method.timeToLiveQuery]: queryTimeToLive,
  ...authQueries,
};

function compact(store: MvccStore, { revision }: CompactionRequest): Status {
  if (revision <= store.compacted) return Status.compacted;
  if (revision > store.revision) return Status.futureRevision;
  store.compact(revision);
  return Status.ok;
}

function setMember(store: MvccStore, message: Uint8Array): Status {
  const member = decodeMember(message);
  if (member === undefined) return Status.malformed;
  store.setMember(member.id, member.attributes);
  return Status.ok;
}

function listMembers(store: MvccStore): Uint8Array {
  const members = [...store.members].map(([id, { name, clientUrls }]) =>
    Member.create({ ID: BigInt(id), name, clientURLs: clientUrls }),
  );
  return encoded(MemberListResponse, { members });
}
