import { nearest } from '@quorate/server/internal';
import { usageExit } from '../cli/exit-codes.ts';
import { Refusal } from '../studies/virtual/study.ts';
import { sitePosition } from './sites.ts';

/** Returns the sites of a flag as the matrix spells them. Only `--placement` may repeat one. Throws a `Refusal`. */
export function sitesIn(names: readonly string[], flag: string, words: readonly string[]): readonly string[] {
  const sites = words.map((word) => {
    const name = names[sitePosition(names, word)];
    if (name !== undefined) return name;
    const close = nearest(word, names);
    const advice = close === undefined ? 'Choose one of these.' : `Did you mean ${close}?`;
    const known = `The sites are ${names.slice(0, 60).join(', ')}${names.length > 60 ? ' and more' : ''}`;
    return refuse(`E_FLAG_VALUE: --${flag} has the unknown site ${JSON.stringify(word)}. ${known}. ${advice}`);
  });
  const twice = sites.find((site, i) => flag !== 'placement' && sites.indexOf(site) < i);
  return twice === undefined ? sites : refuse(`E_FLAG_VALUE: --${flag} lists ${twice} twice. Remove the duplicate.`);
}

/** Reads the words of `--client-sites`, which are `SITE` or `SITE=WEIGHT`. The shares add up to 1. Throws a `Refusal`. */
export function clientsIn(names: readonly string[], words: readonly string[]): { sites: readonly string[]; shares: number[] } {
  const entries = words.map((text) => {
    const [, name = text, digits = '1'] = (sitePosition(names, text) < 0 && /^(.*)=(.*?)%?$/u.exec(text)) || [];
    const weight = Number(digits);
    if (weight > 0 && weight < 1e15) return { name, weight };
    return refuse(`E_FLAG_VALUE: --client-sites has "${text}". Give a weight above 0, as in ${name}=3.`);
  });
  const total = entries.reduce((sum, { weight }) => sum + weight, 0);
  const named = entries.map(({ name }) => name);
  return { sites: sitesIn(names, 'client-sites', named), shares: entries.map(({ weight }) => weight / total) };
}

/** Ends the command with a usage error. */
export function refuse(text: string): never {
  throw new Refusal(text, usageExit);
}
