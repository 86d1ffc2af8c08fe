import { element } from './view.mjs';

// What the reader has chosen is in the fragment of the URL, so that links, reloads and the browser's history keep it.

/** The chosen path, order and pages. */
export function place() {
  return Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
}

/** The fragment for the present place with some changes; an empty text removes a choice. */
export function fragment(changes) {
  return `#${new URLSearchParams(Object.entries({ ...place(), ...changes }).filter(([, value]) => value !== ''))}&`;
}

export function link(text, changes) {
  return Object.assign(element('a', '', text), { href: fragment(changes) });
}

/** The links to the first and the next page of a list; `last` is undefined where there is no next one. */
export function pager(choice, last, ...others) {
  const first = place()[choice] === undefined ? [] : [link('First page', { [choice]: '' })];
  const next = last === undefined ? [] : [link('Next page', { [choice]: last })];
  return element('nav', '', ...first, ...next, ...others);
}
