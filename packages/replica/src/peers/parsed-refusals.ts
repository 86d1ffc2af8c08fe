// The refusals whose text the refused process acts on, each with its writer and its recogniser. A refusal has no other fields, so
// the parts that a recogniser reads are wire format: every release must write and recognise them alike.
import { noDataAdvice } from '@quorate/interface';
import type { LinkKind, MemberId } from '@quorate/interface';
import { advice } from '@quorate/interface/internal';

/** Refuses a member whose disk id is not the `known` one. */
export function wipedRefusal(name: string, diskId: string, known: string | undefined): string {
  return `E_MEMBER_WIPED: ${name} has a different data directory than at first contact (got=${diskId}, allowed=${known ?? 'any'}). ${advice.previousDirectory.operator} ${noDataAdvice}`;
}

/** True if `text` is a `wipedRefusal` of this disk id. */
export function isWipedRefusalOf(text: string, diskId: string): boolean {
  return text.startsWith('E_MEMBER_WIPED:') && text.includes(`(got=${diskId},`);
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
  return `E_OTHER_HISTORY: ${name} and ${own.options.name} hold the data of two clusters that were founded with the same settings (got=${got}, allowed=${own.history}). ${volumesAdvice}`;
}

/** True if `text` is an `otherHistoryRefusal` of this history. */
export function isHistoryRefusalOf(text: string, history: string | undefined): boolean {
  return text.startsWith('E_OTHER_HISTORY:') && text.includes(`(got=${history},`);
}

/** Refuses a member with other settings that has no history yet, at a member that has data. */
export function foundedRefusal(got: string, allowed: string, name: string): string {
  return `E_CLUSTER_ID: ${name} has the data of another cluster (got=${got}, allowed=${allowed}).`;
}

/** If `text` is a `foundedRefusal` of a member with this cluster id, returns the name in it. */
export function founderRefusedBy(text: string, clusterId: string): string | undefined {
  const [, name, got] = /^E_CLUSTER_ID: (.*?) has the data of another cluster \(got=([^,]*),/u.exec(text) ?? [];
  return got === clusterId ? name : undefined;
}

/** Refuses a member that was removed. */
export function removedRefusal(id: MemberId, configId: number): string {
  return `E_REMOVED: member ${id.toString(16)} was removed from the cluster (configuration ${configId}).`;
}

/** If `text` is a `removedRefusal` of this member, returns the configuration id in it. Otherwise returns 0. */
export function removingConfigId(text: string, self: MemberId): number {
  const [, id, configId] = /^E_REMOVED: member (\w+) .*?\(configuration (\d+)\)/u.exec(text) ?? [];
  return id === self.toString(16) ? Number(configId) : 0;
}

/** Refuses a member whose program does not support the active version. `known` is 0 if that member reports no version. */
export function versionRefusal(
  peer: { readonly id: MemberId; readonly name: string; readonly known: number },
  machine: { readonly name: string; readonly versionInForce: number },
): string {
  const knows = peer.known === 0 ? 'only an earlier one' : `only version ${peer.known}`;
  return `E_VERSION: member ${peer.id.toString(16)} (${peer.name}) is refused: version ${machine.versionInForce} of the state machine ${machine.name} is active, but its program supports ${knows}. Upgrade ${peer.name} and start it again. Its data was not changed.`;
}

/** Refuses a member whose release cannot read the commands with ids that the cluster has applied. */
export function commandIdRefusal(id: MemberId, name: string): string {
  return `E_VERSION: member ${id.toString(16)} (${name}) is refused: the cluster has commands with ids, which its release cannot read. Upgrade ${name} and start it again. Its data was not changed.`;
}

/** True if `text` is a `versionRefusal` or a `commandIdRefusal` that names this member. */
export function isVersionRefusalOf(text: string, self: MemberId): boolean {
  return text.startsWith(`E_VERSION: member ${self.toString(16)} (`);
}

/** Refuses a client at the address for members, or a member at the address for clients. */
export function wrongListenerRefusal(listener: LinkKind, role: string): string {
  const right = listener === 'client' ? 'native clients' : 'members';
  return `E_PROTOCOL: this address is for ${right} (got=${role}). Use the other address of this member.`;
}

/** True if `text` is the `wrongListenerRefusal` of a client. */
export function isMembersOnlyRefusal(text: string): boolean {
  return text.startsWith('E_PROTOCOL: this address is for members');
}

/** True if `text` comes from a release that takes a request for a repair for one to join, and does not allow joins. */
export function isJoinRefusal(text: string): boolean {
  return text.startsWith('E_PERMISSION:') && text.includes('does not let members join');
}

/** Refuses a release that cannot follow a change of protocol. It begins like {@link versionRefusal}, so that the member stops. */
export function eraRefusal(id: MemberId, name: string): string {
  return `E_VERSION: member ${id.toString(16)} (${name}) runs a release that cannot follow the cluster's change of protocol. Upgrade it.`;
}
