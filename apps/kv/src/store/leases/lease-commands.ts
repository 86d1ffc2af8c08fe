import {
  emptyBytes,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseLeasesResponse,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
  StoredLease,
} from '@quorate/codec-protobuf/etcd';
import type { Stamp } from '@quorate/interface';
import { Method, withMethod } from '../method.ts';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import type { KeyId } from '../mvcc/row-layout.ts';
import { sortVersions } from '../mvcc/sort-versions.ts';
import { decoding, encoded } from '../operations/operation.ts';
import type { Outcome, TableCommand } from '../operations/operation.ts';
import { Status } from '../status.ts';
import type { Steps } from '../step-size.ts';
import { maxExtensionMs } from './lease-expiry.ts';

// The same limit as in etcd.
const maxTtlSeconds = 9_000_000_000;

/** The size of each lease id in a renewal command, and of each TTL in its reply. */
export const renewalBytes = 8;

export const leaseCommands: Readonly<Record<number, TableCommand>> = {
  [Method.leaseGrant]: decoding(LeaseGrantRequest, grant),
  [Method.leaseRenew]: renew,
  [Method.leaseExtendAll]: ({ leases }, _message, { clusterMs }) => {
    leases.extendedMs = clusterMs;
    return Status.ok;
  },
};

/**
 * Creates a command that renews the given leases. Its reply has one float64 TTL in seconds per id, which is 0 for an unknown
 * lease.
 */
export function renewCommand(ids: readonly bigint[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(ids.length * renewalBytes));
  ids.forEach((id, i) => view.setBigInt64(i * renewalBytes, id));
  return withMethod(Method.leaseRenew, new Uint8Array(view.buffer));
}

function grant({ leases, limits }: MvccStore, { ID, TTL }: LeaseGrantRequest, stamp: Stamp): Outcome {
  if (ID === 0n) return Status.leaseNotFound;
  if (TTL > maxTtlSeconds) return Status.ttlTooLarge;
  if (leases.get(ID) !== undefined) return Status.leaseExists;
  if (leases.size >= (limits?.leases ?? Infinity)) return Status.tooManyEntries;
  const ttlSeconds = Math.max(TTL, 1);
  leases.set({ id: ID, ttlSeconds, renewal: stamp.ordinal, renewedMs: stamp.clusterMs });
  return encoded(LeaseGrantResponse, { ID, TTL: ttlSeconds });
}

function renew({ leases }: MvccStore, message: Uint8Array, stamp: Stamp): Outcome {
  if (message.length % renewalBytes !== 0) return Status.malformed;
  const ids = new DataView(message.buffer, message.byteOffset, message.length);
  const ttls = new DataView(new ArrayBuffer(message.length));
  for (let offset = 0; offset < message.length; offset += renewalBytes) {
    const lease = leases.get(ids.getBigInt64(offset));
    if (lease === undefined) continue;
    leases.renew(lease, stamp);
    ttls.setFloat64(offset, lease.ttlSeconds);
  }
  return new Uint8Array(ttls.buffer);
}

/** The size of the cluster time with which a `Method.timeToLiveQuery` begins. */
export const timeBytes = 8;

/** Creates a query for the time that a lease has left at the cluster time `nowMs`. `request` is etcd's LeaseTimeToLiveRequest. */
export function timeToLiveQuery(nowMs: number, request: Uint8Array): Uint8Array {
  const query = new Uint8Array(1 + timeBytes + request.length);
  query[0] = Method.timeToLiveQuery;
  new DataView(query.buffer).setFloat64(1, nowMs);
  query.set(request, 1 + timeBytes);
  return query;
}

/** Answers `Method.timeToLiveQuery`. */
export function queryTimeToLive(store: MvccStore, message: Uint8Array): Steps<Outcome> | Status {
  const nowMs = message.length < timeBytes ? Number.NaN : new DataView(message.buffer, message.byteOffset).getFloat64(0);
  return Number.isNaN(nowMs) ? Status.malformed : timeToLive(store, message.subarray(timeBytes), nowMs, maxExtensionMs);
}

/**
 * Says how long a lease has left. The reply to `Method.leaseTimeToLive` must stay the same in every release, so it has no limit on the
 * extension by new leaders.
 */
export function* timeToLive(
  store: MvccStore,
  message: Uint8Array,
  nowMs: number,
  extensionMs: number = Infinity,
): Steps<Outcome> {
  const { leases, histories } = store;
  const request = LeaseTimeToLiveRequest.decode(message);
  if (request === undefined) return Status.malformed;
  const { ID } = request;
  const lease = leases.get(ID);
  if (lease === undefined) return encoded(LeaseTimeToLiveResponse, { ID, TTL: -1 });
  const startMs = Math.max(lease.renewedMs, Math.min(leases.extendedMs, lease.renewedMs + extensionMs));
  const usedMs = Math.max(0, nowMs - startMs);
  const TTL = Math.max(0, Math.floor(lease.ttlSeconds - usedMs / 1000));
  const head = encoded(LeaseTimeToLiveResponse, { ID, TTL, grantedTTL: lease.ttlSeconds });
  const encode = (keys: KeyId[]): Uint8Array =>
    encoded(LeaseTimeToLiveResponse, { keys: keys.map((key) => histories.keyView(key)) });
  return request.keys ? yield* encodeList(store, head, yield* sortedKeys(store, ID), encode) : head;
}

/** Answers `Method.leasesQuery` with the leases that exist now. */
export function listLeases(store: MvccStore): Steps<Uint8Array> {
  const encode = (part: StoredLease[]): Uint8Array =>
    encoded(LeaseLeasesResponse, { leases: part.map(({ id }) => ({ ID: id })) });
  return encodeList(store, emptyBytes, [...store.leases.all()], encode);
}

// In protobuf, messages that follow each other are one message with the items of all their lists.
function* encodeList<Item>(
  { pace }: MvccStore,
  head: Uint8Array,
  items: Item[],
  encode: (part: Item[]) => Uint8Array,
): Steps<Uint8Array> {
  const parts = [head];
  for (let from = 0; from < items.length; from += pace.keys) {
    parts.push(encode(items.slice(from, from + pace.keys)));
    yield;
  }
  const body = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let end = 0;
  for (const part of parts) {
    body.set(part, end);
    end += part.length;
  }
  return body;
}

function sortedKeys({ leases, histories, pace }: MvccStore, id: bigint): Steps<KeyId[]> {
  return sortVersions([...leases.keysOf(id)], histories.compareKeys, pace.keys);
}

/**
 * Returns the lease that a revoke or expire command ends, or an error status. An expiry is void if a renewal was applied after
 * the leader proposed it.
 */
export function leaseToEnd({ leases }: MvccStore, command: Uint8Array): bigint | Status {
  if (command[0] === Method.leaseRevoke) {
    const request = LeaseRevokeRequest.decode(command.subarray(1));
    return request === undefined ? Status.malformed : (leases.get(request.ID)?.id ?? Status.leaseNotFound);
  }
  const expired = StoredLease.decode(command.subarray(1));
  if (expired === undefined) return Status.malformed;
  return leases.get(expired.id)?.renewal === expired.renewal ? expired.id : Status.leaseNotFound;
}

/** Deletes the keys of a lease in sorted order, so that all members emit the same events. */
export function* deleteLeasedKeys(store: MvccStore, id: bigint): Steps<void> {
  for (const key of yield* sortedKeys(store, id)) {
    store.delete(key);
    if (store.pending % store.pace.keys === 0) yield;
  }
}
