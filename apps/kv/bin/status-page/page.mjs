import { liveChart } from './chart.mjs';
import { count, element, fetchJson, fill, keepRefreshing, leaderTile, protocols, showCluster, size, tile } from './view.mjs';

const alarmTexts = {
  NOSPACE: 'Alarm NOSPACE: the store is full and refuses puts. Delete keys and compact, then run “etcdctl alarm disarm”.',
  CORRUPT: 'Alarm CORRUPT: the store refuses all changes until the alarm is disarmed.',
};

const drawWrites = liveChart(document.querySelector('#writes'), '/ s');
const drawLatency = liveChart(document.querySelector('#latency'), 'ms');
let previous;

// The charts need a sample every second, also while the tab is hidden.
keepRefreshing(load, showReport, { whileHidden: true });

async function load() {
  const answer = await fetchJson('status.json');
  const report = answer?.ok === true ? answer.body : undefined;
  showRates(report);
  previous = report;
  return answer;
}

function showRates(report) {
  // Rates need two samples from the same process: counters reset at a restart, and behind a load balancer another member may
  // respond.
  const goesOn =
    report !== undefined &&
    previous?.name === report.name &&
    previous.incarnation === report.incarnation &&
    previous.nowMs < report.nowMs;
  const rise = (read) => (goesOn ? read(report) - read(previous) : Number.NaN);
  drawWrites((1000 * rise(({ store }) => store.revision)) / rise(({ nowMs }) => nowMs));
  drawLatency(rise(({ writes }) => writes.totalMs) / rise(({ writes }) => writes.count));
}

function showReport(report) {
  const { alarms, members, log, state } = report;
  showCluster(report, { alarms: alarms.map((alarm) => alarmTexts[alarm]), waiting: 'Writes' });
  fill('protocol', [protocols[report.protocol] ?? report.protocol ?? 'Protocol']);
  showTiles(report);
  fill('members', members.toSorted((a, b) => a.name.localeCompare(b.name)).map(memberRow));
  showFacts('state', state);
  showFacts('log', [
    ['Last entry', count(log.last)],
    ['Committed', count(log.commit)],
    ['Applied', count(log.applied)],
    ['Waiting to be applied', count(Math.max(0, log.commit - log.applied))],
    ['First entry kept', count(log.first)],
    ['Snapshot', log.snapshot > 0 ? count(log.snapshot) : 'none'],
  ]);
}

function showTiles({ leader, members, store, alarms }) {
  fill('tiles', [
    leaderTile({ leader, members }),
    tile('Keys', count(store.keys), `revision ${count(store.revision)}`),
    tile('Size', size(store.bytes), `of ${size(store.quotaBytes)}`),
    tile('Watchers', count(store.watchers), `here, ${count(store.slow)} behind`),
    tile('Leases', count(store.leases), 'in the cluster'),
    tile('Alarms', count(alarms.length), alarms.join(', ') || 'none raised'),
  ]);
}

function memberRow({ name, id, role, isSelf, isLinked, lag, clientUrls }) {
  const href = isSelf ? undefined : clientUrls.find((url) => /^https?:\/\//u.test(url));
  const title = href === undefined ? name : Object.assign(element('a', '', name), { href });
  const link = isLinked ? element('td', 'good', 'up') : element('td', 'bad', 'down');
  return element(
    'tr',
    '',
    element('td', '', title, element('p', 'note', id)),
    element('td', role, role),
    isSelf ? element('td', '', 'this one') : link,
    element('td', '', count(lag)),
  );
}

function showFacts(id, facts) {
  fill(
    id,
    facts.map(([label, value]) => element('div', '', element('dt', '', label), element('dd', '', value))),
  );
}
