import { nodesView, partitionsView, tablesView } from './lists.mjs';
import {
  certificateProblems,
  count,
  fetchJson,
  fill,
  keepRefreshing,
  protocols,
  showVerdict,
  slownessProblems,
  tile,
} from './view.mjs';

const refresh = keepRefreshing(load, show);
addEventListener('hashchange', refresh);

/** Only one table's partitions are fetched, because each of them is asked for its size. */
async function load() {
  const answer = await fetchJson('status.json');
  if (answer?.ok !== true) return answer;
  const selected = new URLSearchParams(location.hash.slice(1)).get('table') ?? answer.body.tables[0]?.name;
  const listed = selected && (await fetchJson(`v1/partitions?table=${encodeURIComponent(selected)}`));
  return { ...answer, body: { ...answer.body, ...(listed?.ok && { selected, listed: listed.body.partitions }) } };
}

function show(status) {
  const { name, protocol, clusterId, leader, nodes, tableCount, partitions, selected, listed } = status;
  fill('name', [name]);
  fill('cluster', [`${protocols[protocol] ?? protocol} · cluster ${clusterId}`]);
  showProblems(status);
  const distinct = (placeOf) => new Set(nodes.filter(({ region }) => region !== undefined).map((node) => placeOf(node))).size;
  const total = Object.values(partitions).reduce((sum, one) => sum + one);
  fill('tiles', [
    tile('Tables', count(tableCount), 'in the cluster'),
    tile('Partitions', count(total), `${count(partitions.ok)} healthy`),
    tile('Unavailable', count(partitions['no-quorum']), 'partitions'),
    tile('Nodes', count(nodes.length), `${nodes.filter(({ isUp }) => isUp).length} up`),
    tile('Regions', count(distinct(({ region }) => region)), `zones: ${distinct(({ region, zone }) => `${region}\n${zone}`)}`),
    tile('Leader', leader ?? 'none', 'of the directory'),
  ]);
  fill('tables', tablesView(status, selected));
  fill('nodes', nodesView(status));
  fill('partitions', partitionsView(status, selected, listed));
}

function showProblems({ leader, health, nodes, partitions, certificates, ...rest }) {
  const line = (text, what) => (what ? [`${text}: ${what}.`] : []);
  const names = (test) => nodes.flatMap((node) => (test(node) ? [node.name] : [])).join(', ');
  const alarms = [
    ...line('Partitions without a quorum, which refuse writes and consistent reads', partitions['no-quorum']),
    ...line(
      'Nodes above their quota, whose partitions cannot grow',
      names(({ isFull }) => isFull),
    ),
  ];
  const problems = [
    ...alarms,
    ...certificateProblems(certificates),
    ...slownessProblems(rest),
    ...line(
      'Nodes that are down',
      names(({ isUp }) => !isUp),
    ),
    ...line(
      'Partitions with less redundancy than their placement asks for',
      partitions['at-risk'] + partitions['under-replicated'],
    ),
  ];
  if (leader === null)
    showVerdict('No leader', ['Tables cannot be created, changed or healed until the directory has a leader.', ...problems]);
  else if (!health.healthy) showVerdict('Not ready', [health.reason, ...problems]);
  else if (alarms.length > 0) showVerdict('Alarm', problems);
  else showVerdict(problems.length > 0 ? 'Degraded' : 'Healthy', problems);
}
