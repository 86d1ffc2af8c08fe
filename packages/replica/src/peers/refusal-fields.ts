import { encodeText, type MemberId } from '@quorate/interface';
import { decodeJson } from '../eras/era.ts';

/** What a refusal says about the refused end. Both ends of a link see the refusal, and these fields tell which end is meant. */
export interface RefusalFields {
  readonly member?: MemberId;
  readonly diskId?: string;
  readonly history?: string;
  readonly clusterId?: string;
  /** The configuration that no longer has the member. */
  readonly configId?: number;
  /** The name of the member that has the data of another cluster. */
  readonly owner?: string;
}

/** A refusal or another warning of a transport. `text` is for people, and begins with the code. */
export interface LinkRefusal {
  readonly code: string | undefined;
  readonly text: string;
  readonly fields: RefusalFields;
}

const encodedFields = / fields=(\{(?:"\w+":(?:\d+|"(?:[^"\\]|\\.)*"),?)+\})/gu;

/** Transports carry a refusal as one text, so the fields follow the text as a JSON object of strings and whole numbers. */
export function withFields(text: string, fields: RefusalFields): string {
  return `${text} fields=${JSON.stringify(fields)}`;
}

/** Undoes {@link withFields}, whatever a transport has appended. The last fields count, because a text may quote a peer's name. */
export function readRefusal(warning: string): LinkRefusal {
  const code = /^E_[A-Z_]+/u.exec(warning)?.[0];
  const [whole, json] = [...warning.matchAll(encodedFields)].at(-1) ?? [];
  if (whole === undefined || json === undefined) return { code, text: warning, fields: {} };
  return { code, text: warning.replace(whole, ''), fields: decodeJson(encodeText(json)) };
}
