import { link, pager } from './place.mjs';
import { count, duration, element, empty, note, size, table } from './view.mjs';

const permissionLetters = { c: 4, d: 8, r: 1, w: 2, a: 16 };

/** The links to a path and its ancestors. */
export function trail(path) {
  const names = path.split('/').filter((name) => name !== '');
  const links = names.flatMap((name, depth) => [
    ' / ',
    link(name, { path: `/${names.slice(0, depth + 1).join('/')}`, child: '' }),
  ]);
  return element('h3', '', link('root', { path: '', child: '' }), ...links);
}

export function nodeView(node) {
  const own = element('div', '', statView(node), ...dataView(node), ...aclView(node));
  return [element('div', 'node', element('div', '', ...childrenView(node)), own)];
}

function childrenView({ path, children, more }) {
  const rows = children.map(({ name, stat }) => {
    if (stat === null) return [[name, note('closed to anonymous callers')], '–', '–'];
    const title = link(name, { path: `${path === '/' ? '' : path}/${name}`, child: '' });
    const owner = stat.ephemeralOwner === 0 ? [] : [note(`ephemeral, session ${stat.ephemeralOwner}`)];
    return [[title, ...owner], count(stat.numChildren), size(stat.dataLength)];
  });
  return [
    rows.length === 0 ? empty('No children.') : table(['Name', 'Children', 'Data'], rows),
    pager('child', more ? children.at(-1).name : undefined),
  ];
}

function statView({ kind, ttlMs, stat }) {
  const textOf = (name, value) => {
    if (name.endsWith('time')) return value === 0 ? '–' : new Date(value).toLocaleString();
    return /zxid|Owner/u.test(name) && value > 0 ? `${value} (0x${value.toString(16)})` : count(value);
  };
  const facts = [
    ['kind', ttlMs > 0 ? `${kind}, ${duration(ttlMs)}` : kind],
    ...Object.entries(stat).map(([name, value]) => [name, textOf(name, value)]),
  ];
  return element(
    'dl',
    'facts',
    ...facts.map(([name, text]) => element('div', '', element('dt', '', name), element('dd', '', text))),
  );
}

function dataView({ data, encoding, stat }) {
  if (data === null || data === '') return [element('h3', '', 'Data'), empty(data === null ? 'Null.' : 'Empty.')];
  const shownBytes = encoding === 'hex' ? data.length / 2 : new TextEncoder().encode(data).length;
  return [
    element('h3', '', encoding === 'hex' ? 'Data, in hexadecimal' : 'Data'),
    element('pre', '', encoding === 'hex' ? data.replaceAll(/../gu, '$& ') : data),
    note(shownBytes < stat.dataLength ? `The first ${size(shownBytes)} of ${size(stat.dataLength)}.` : ''),
  ];
}

function aclView({ acl, aclLength }) {
  const letters = (permissions) => Object.keys(permissionLetters).filter((letter) => permissions & permissionLetters[letter]);
  const rows = acl.map(({ scheme, id, permissions }) => [`${scheme}:${id}`, letters(permissions).join('')]);
  return [
    element('h3', '', 'Access'),
    table(['Who', 'May'], rows),
    note(acl.length < aclLength ? `${count(aclLength)} entries in all.` : ''),
  ];
}
