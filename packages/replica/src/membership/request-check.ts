import { argumentError, resolveOptions } from '@quorate/interface';
import type { OptionRule } from '@quorate/interface';
import type { MemberRequest, NewMember } from './member-calls.ts';

const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= 512;
const isId = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) > 0;

/** True if the value is a plausible list of peer URLs. Checking their syntax is left to the transport. */
export function isUrls(value: unknown): boolean {
  return (
    Array.isArray(value) && value.length > 0 && value.length <= 16 && Array.from(value).every((url) => isText(url) && url !== '')
  );
}

/** True if the value describes a member that can be added. */
export function isNewMember(value: unknown): boolean {
  const { name = '', peerUrls, ...rest } = (value ?? {}) as Partial<NewMember>;
  return isText(name) && isUrls(peerUrls) && Object.keys(rest).length === 0;
}

const id = { words: 'the id of a member', accepts: isId };
const peerUrls = { words: 'a list of 1 to 16 URLs', accepts: isUrls };
const list: OptionRule = {
  words: 'a list of ids, and of { name, peerUrls } for new members',
  accepts: (value) => Array.isArray(value) && Array.from(value).every((item) => isId(item) || isNewMember(item)),
};

const fields: Readonly<Record<MemberRequest['do'], Record<string, OptionRule>>> = {
  list: {},
  reconfigure: { voters: list, learners: list, expectedConfigId: { wholeFrom: 0 } },
  add: { name: { words: 'a string of at most 512 characters', accepts: isText }, peerUrls, learner: { oneOf: [true, false] } },
  remove: { id },
  promote: { id },
  update: { id, peerUrls },
};

/**
 * Validates a request, because a malformed configuration must never enter the log. Returns a copy that the caller cannot modify,
 * or throws `E_USAGE`.
 */
export function checkedRequest(request: MemberRequest | undefined): MemberRequest {
  const rules = { do: { oneOf: Object.keys(fields) }, ...fields[typeof request?.do === 'string' ? request.do : 'list'] };
  const defaults = { name: undefined, learner: undefined, learners: undefined, expectedConfigId: undefined };
  const checked = resolveOptions<Record<string, unknown>>(
    { of: 'changeMembers', error: argumentError, rules, defaults },
    { ...request },
  );
  return JSON.parse(JSON.stringify(checked)) as MemberRequest;
}
