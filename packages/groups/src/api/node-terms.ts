import { advice, translator } from '@quorate/interface/internal';

/** Rewrites the advice in an error or log line of a replica for a program that runs a node. */
export const inNodeTerms: (text: string) => string = translator(Object.values(advice), ['operator', 'member'], 'node');
