import { count, element, empty, note, size, table } from './view.mjs';

const maxPartitions = 200;
const classOf = { ok: 'good', 'at-risk': 'warning', 'under-replicated': 'warning', 'no-quorum': 'bad' };

const healthOf = (health) =>
  element('span', classOf[health], health.replace('no-quorum', 'no quorum').replace('at-risk', 'at risk'));

export function tablesView({ tables, tableCount }, selected) {
  if (tables.length === 0) return [empty('There is no table yet. Call CreateTable at this address.')];
  const rows = tables.map(({ name, placement, partitions, health }) => {
    const link = Object.assign(element('a', name === selected ? 'selected' : '', name), { href: `#table=${name}` });
    return [
      [link, element('p', 'note', describe(placement))],
      [healthOf(health), note(`partitions: ${count(partitions)}`)],
    ];
  });
  const more =
    rows.length < tableCount ? [note(`${count(rows.length)} of ${count(tableCount)} tables, the unhealthy ones first.`)] : [];
  return [table(['Name', 'Health'], rows), ...more];
}

function describe({ replicas, survive, regions, leaderRegion }) {
  const parts = [
    replicas && (replicas === 1 ? '1 replica' : `${replicas} replicas`),
    survive && `survives a ${survive}`,
    regions && `in ${regions.join(', ')}`,
    leaderRegion && `led from ${leaderRegion}`,
  ];
  return parts.filter(Boolean).join(' · ') || 'default placement';
}

export function nodesView({ nodes }) {
  const sortKey = ({ region, zone, name }) => [region, zone, name].join('\n');
  const rows = nodes
    .toSorted((one, other) => sortKey(one).localeCompare(sortKey(other), 'en', { numeric: true }))
    .map((node) => [[node.name, note(placeOf(node))], count(node.replicas), count(node.leaders), stateOf(node)]);
  return [table(['Name', 'Replicas', 'Leads', 'State'], rows)];
}

function placeOf({ name, region, zone, machine }) {
  if (region === undefined) return 'has not started yet';
  return [region, zone, machine].filter((part) => part !== 'default' && part !== name).join(' · ');
}

function stateOf({ isUp, isFull, isDraining, replicas }) {
  if (!isUp) return element('span', 'bad', 'down');
  if (isDraining) return element('span', 'warning', replicas === 0 ? 'drained' : 'draining');
  return isFull ? element('span', 'bad', 'full') : element('span', 'good', 'up');
}

/** `partitions` is undefined if they could not be fetched. */
export function partitionsView({ nodes }, name, partitions) {
  const heading = element('h2', '', name === undefined ? 'Partitions' : `Partitions of ${name}`);
  if (partitions === undefined) return [heading, empty('Choose a table to see its partitions.')];
  const places = new Map(nodes.map((node) => [node.name, node.region === 'default' ? node.zone : node.region]));
  const sortKey = ({ node }) => `${places.get(node)}\n${node}`;
  const shown =
    partitions.length > maxPartitions ? partitions.toSorted((a, b) => (a.health === 'ok') - (b.health === 'ok')) : partitions;
  const rows = shown
    .slice(0, maxPartitions)
    .map(({ id, bytes, leader, replicas, health, reason }) => [
      [`${id}`, note(size(bytes ?? undefined))],
      replicas
        .toSorted((a, b) => sortKey(a).localeCompare(sortKey(b), 'en', { numeric: true }))
        .flatMap((one) => [replicaView(one, leader, places), ' ']),
      [healthOf(health), element('p', 'note', reason ?? '')],
    ]);
  const total = size(partitions.reduce((sum, { bytes }) => sum + bytes, 0));
  const order =
    rows.length < partitions.length
      ? `${rows.length} of ${count(partitions.length)} are shown, the unhealthy ones first`
      : 'In the order of their keys';
  return [heading, element('p', 'note', `${order}; ${total} in all.`), table(['Partition', 'Replicas', 'Health'], rows)];
}

function replicaView({ node, state, change }, leader, places) {
  const isLeader = node !== undefined && node === leader;
  const facts = [places.get(node), isLeader && 'leader', state !== 'up' && state, change].filter(
    (fact) => fact && fact !== 'default',
  );
  const classes = ['replica', isLeader && 'leader', state !== 'up' && 'bad', change && 'moving'].filter(Boolean);
  return element('span', classes.join(' '), `${node ?? 'removed node'} `, element('span', 'note', facts.join(' · ')));
}
