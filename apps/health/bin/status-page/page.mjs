import { checksView, redisView, servicesView } from './lists.mjs';
import { count, fetchJson, fill, keepRefreshing, leaderTile, membersView, showCluster, size, tile } from './view.mjs';

const form = document.querySelector('form');
// The token is kept only in this variable, so it is in no URL and no storage.
let token;

const refresh = keepRefreshing(load, show);
form.addEventListener('submit', (event) => {
  event.preventDefault();
  // A character that no header can hold would look like a member that does not answer.
  token = form.elements.token.value.trim().replaceAll(/[^ -~]/gu, '?');
  form.reset();
  void refresh();
});

async function load() {
  const answer = await fetchJson('status.json', token === undefined ? {} : { authorization: `Bearer ${token}` });
  if (answer !== undefined) form.hidden = answer.status !== 403;
  return answer;
}

function show(status) {
  const { keys, sessions, services, instances, checks, redis, bytes } = status.totals;
  const down = status.redis.filter(({ verdicts, quorum }) => verdicts.length >= quorum);
  const late = Object.values(status.lateProbes).reduce((sum, probes) => sum + probes, 0);
  const alarms = [
    ...down.map(({ name }) => `The primary of the Redis group ${name} is down.`),
    ...status.redis.flatMap(({ name, conflicts }) =>
      conflicts.map(({ server, text }) => `In the Redis group ${name}, ${server} ${text}. Decide with SENTINEL RESOLVE.`),
    ),
    ...(late === 0 ? [] : [`Late probes on this member: ${count(late)}.`]),
  ];
  showCluster(status, { alarms: alarms.slice(0, 3) });
  fill('tiles', [
    leaderTile(status),
    tile('Services', count(services), `instances: ${count(instances)}`),
    tile('Critical checks', count(checks.critical), `${count(checks.warning)} warning, ${count(checks.passing)} passing`),
    tile('Redis groups', count(redis.groups), `${count(redis.down)} without a primary`),
    tile('Keys', count(keys), `all state: ${size(bytes)}`),
    tile('Sessions', count(sessions), `in ${status.datacenter}`),
  ]);
  fill('services', servicesView(status));
  fill('members', membersView(status));
  fill('redis', redisView(status));
  fill('checks', checksView(status));
}
