import { liveChart } from './chart.mjs';

const pauseMs = 1000;
const patienceMs = 4000;

const protocols = { raft: 'Raft', 'multi-paxos': 'Multi-Paxos', zab: 'ZAB' };
const alarmTexts = {
  NOSPACE: 'Alarm NOSPACE: the store is full and refuses puts. Delete keys and compact, then run “etcdctl alarm disarm”.',
  CORRUPT: 'Alarm CORRUPT: the store refuses all changes until the alarm is disarmed.',
};

const main = document.querySelector('main');
const drawWrites = liveChart(document.querySelector('#writes'), '/ s');
const drawLatency = liveChart(document.querySelector('#latency'), 'ms');
let previous;
let answeredAt;

await refresh();

async function refresh() {
  const report = await fetchReport();
  setTimeout(refresh, pauseMs);
  main.classList.toggle('stale', report === undefined);
  showRates(report);
  previous = report;
  if (report === undefined) {
    const age = answeredAt === undefined ? '' : ` The figures below are from ${answeredAt.toLocaleString()}.`;
    showVerdict('No answer', [`This member does not answer.${age} The page keeps asking.`]);
    return;
  }
  answeredAt = new Date();
  main.hidden = false;
  showReport(report);
}

/** Undefined where the member is gone, or a proxy answers in its place. */
async function fetchReport() {
  try {
    const response = await fetch('status.json', { signal: AbortSignal.timeout(patienceMs) });
    return response.ok ? await response.json() : undefined;
  } catch {
    return undefined;
  }
}

function showRates(report) {
  // Counters begin anew at a restart, and behind a load balancer another member may answer.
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
  const { name, clusterId, members, log, state } = report;
  const protocol = protocols[report.protocol] ?? report.protocol ?? 'Protocol';
  fill('name', [name]);
  fill('cluster', [`${protocol} · cluster ${clusterId}`]);
  fill('protocol', [protocol]);
  showHealth(report);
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

function showHealth({ health, alarms, leader, members }) {
  const missing = members.filter(({ isLinked }) => !isLinked).map(({ name }) => name);
  const problems = alarms.map((alarm) => alarmTexts[alarm]);
  if (missing.length > 0) problems.push(`This member has no link to ${missing.join(', ')}.`);
  if (leader === undefined)
    showVerdict('No leader', ['Writes wait until a majority of the voters has elected a leader.', ...problems]);
  else if (!health.healthy) showVerdict('Not ready', [health.reason, ...problems]);
  else if (alarms.length > 0) showVerdict('Alarm', problems);
  else showVerdict(missing.length > 0 ? 'Degraded' : 'Healthy', problems);
}

function showVerdict(verdict, problems) {
  document.title = `${verdict} · ${document.querySelector('#name').textContent} · Quorate`;
  document.querySelector('#verdict').className = problems.length === 0 ? 'good' : 'bad';
  fill('verdict', [verdict]);
  fill(
    'problems',
    problems.map((problem) => element('p', '', problem)),
  );
}

function showTiles({ leader, members, store, alarms }) {
  fill('tiles', [
    tile('Leader', leader ?? 'none', `${members.filter(({ isLinked }) => isLinked).length} of ${members.length} connected`),
    tile('Keys', count(store.keys), `revision ${count(store.revision)}`),
    tile('Size', size(store.bytes), `of ${size(store.quotaBytes)}`),
    tile('Watchers', count(store.watchers), `here, ${count(store.slow)} behind`),
    tile('Leases', count(store.leases), 'in the cluster'),
    tile('Alarms', count(alarms.length), alarms.join(', ') || 'none raised'),
  ]);
}

function tile(label, value, note) {
  return element('div', '', element('dt', '', label), element('dd', 'value', value), element('dd', 'note', note));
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

/** Strings become text and never markup, whatever a member is called. */
function element(tag, className, ...children) {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...children);
  return made;
}

function fill(id, children) {
  update(document.querySelector(`#${id}`), element('div', '', ...children));
}

/** Replaces only what differs, so that focus and selections stay, and screen readers do not repeat themselves. */
function update(shown, wanted) {
  const children = [...wanted.childNodes];
  if (children.length !== shown.childNodes.length) shown.replaceChildren(...children);
  else
    for (const [place, child] of children.entries()) {
      const old = shown.childNodes[place];
      if (old.cloneNode().isEqualNode(child.cloneNode())) update(old, child);
      else old.replaceWith(child);
    }
}

function count(value) {
  return Number.isFinite(value) ? value.toLocaleString('en') : '–';
}

function size(bytes) {
  if (bytes === undefined) return '–';
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${count(Number((bytes / 1024 ** power).toFixed(1)))} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}
