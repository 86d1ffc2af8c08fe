// The refusals that the refused process acts on.
import type { LinkKind, MemberId } from '@quorate/interface';
import type { Advice } from '@quorate/runtime/internal';
import { type Feature, featureTable } from '../features/feature-table.ts';
import { withFields } from './refusal-fields.ts';

/** Refuses a member whose disk id is not the `known` one. */
export function wipedRefusal(name: string, diskId: string, known: string | undefined, advice: Advice): string {
  const text = `E_MEMBER_WIPED: ${name} has a different data directory than at first contact (got=${diskId}, allowed=${known ?? 'any'}). ${advice.previousDirectory} ${advice.noData}`;
  return withFields(text, { diskId });
}

/** What helps if two clusters have the same settings. */
export const volumesAdvice =
  'Stop all members that have started without their volumes, and then start them with their earlier data.';

/** Refuses a member of another cluster that has the same settings. */
export function otherHistoryRefusal(
  name: string,
  got: string,
  own: { readonly history: string | undefined; readonly options: { readonly name: string } },
): string {
  const text = `E_OTHER_HISTORY: ${name} and ${own.options.name} hold the data of two clusters that were founded with the same settings (got=${got}, allowed=${own.history}). ${volumesAdvice}`;
  return withFields(text, { history: got });
}

/** Returns what helps if two members have different cluster ids. */
export function clusterIdAdvice(advice: Advice): string {
  return `${advice.sameCluster}. If one had different values, ${advice.restartCorrected}. A member that is added later, even to a forced cluster, ${advice.addedLater}.`;
}

/** Refuses a member with other settings that has no history yet, at a member that has data. */
export function foundedRefusal(got: string, allowed: string, name: string, advice: Advice): string {
  const text = `E_CLUSTER_ID: ${name} has the data of another cluster (got=${got}, allowed=${allowed}). Keep it, and correct the other end. ${clusterIdAdvice(advice)}`;
  return withFields(text, { clusterId: got, owner: name });
}

/** Refuses a member that was removed. */
export function removedRefusal(id: MemberId, configId: number): string {
  const text = `E_REMOVED: member ${id.toString(16)} was removed from the cluster (configuration ${configId}).`;
  return withFields(text, { member: id, configId });
}

/** Refuses a member whose program does not support the active version. `known` is 0 if that member reports no version. */
export function versionRefusal(
  peer: { readonly id: MemberId; readonly name: string; readonly known: number },
  machine: { readonly name: string; readonly versionInForce: number },
): string {
  const knows = peer.known === 0 ? 'only an earlier one' : `only version ${peer.known}`;
  const text = `E_VERSION: member ${peer.id.toString(16)} (${peer.name}) is refused: version ${machine.versionInForce} of the state machine ${machine.name} is active, but its program supports ${knows}. Upgrade ${peer.name} and start it again. Its data was not changed.`;
  return withFields(text, { member: peer.id });
}

/** Refuses a member whose release cannot read the entries of an active feature. */
export function featureRefusal(id: MemberId, name: string, feature: Feature): string {
  const text = `E_VERSION: member ${id.toString(16)} (${name}) is refused: its release cannot follow the cluster's ${featureTable[feature].ofAll}. Upgrade ${name} and start it again. Its data was not changed.`;
  return withFields(text, { member: id });
}

/** Refuses a client at the address for members, or a member at the address for clients. */
export function wrongListenerRefusal(listener: LinkKind, role: string): string {
  const right = listener === 'client' ? 'native clients' : 'members';
  return `E_PROTOCOL: this address is for ${right} (got=${role}). Use the other address of this member.`;
}
