import { advice, translator } from '@quorate/interface/internal';

const translate = translator(Object.values(advice), ['operator'], 'member');

/** Rewrites the advice in an error or log line for a program that embeds a member, which has options instead of flags. */
export function inOptionTerms(text: string): string {
  return translate(text);
}
