// The refusals of Previews 1 to 5 have no fields. Those releases read the same parts of our texts.
import type { RefusalFields } from '../peers/refusal-fields.ts';

const patterns = [
  /^E_MEMBER_WIPED:.*\(got=(?<diskId>[^,]*),/u,
  /^E_OTHER_HISTORY:.*\(got=(?<history>[^,]*),/u,
  /^E_CLUSTER_ID: (?<owner>.*?) has the data of another cluster \(got=(?<clusterId>[^,]*),/u,
  /^E_REMOVED: member (?<member>\w+) .*?\(configuration (?<configId>\d+)\)/u,
  /^E_VERSION: member (?<member>\w+) \(/u,
];

/** Recovers the fields from the text of a refusal. */
export function fieldsInText(text: string): RefusalFields {
  const { member, configId, ...texts } = patterns.map((pattern) => pattern.exec(text)?.groups).find(Boolean) ?? {};
  return {
    ...texts,
    ...(member !== undefined && { member: Number.parseInt(member, 16) }),
    ...(configId !== undefined && { configId: Number(configId) }),
  };
}

/** True if `text` is the `wrongListenerRefusal` of a client. */
export function isMembersOnlyRefusal(text: string): boolean {
  return text.startsWith('E_PROTOCOL: this address is for members');
}

/** True if `text` comes from a release that takes a request for a repair for one to join, and does not allow joins. */
export function isJoinRefusal(text: string): boolean {
  return text.startsWith('E_PERMISSION:') && text.includes('does not let members join');
}
