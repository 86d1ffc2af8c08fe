import { count, element, empty, note, table } from './view.mjs';

const classOf = { passing: 'good', warning: 'warning', critical: 'bad' };

function more(shown, total, what) {
  return shown < total ? [note(`${count(shown)} of ${count(total)} ${what}, the failing ones first.`)] : [];
}

export function servicesView({ services, totals }) {
  if (services.length === 0) return [empty('No service is registered.')];
  const cell = (service, status) => (service[status] === 0 ? '–' : element('span', classOf[status], count(service[status])));
  const rows = services.map((service) => [service.name, ...Object.keys(classOf).map((status) => cell(service, status))]);
  return [table(['Name', 'Passing', 'Warning', 'Critical'], rows), ...more(rows.length, totals.services, 'services')];
}

export function checksView({ checks, totals }) {
  const rows = checks.map(({ id, node, type, status, output }) => [
    [id, note([type === 'serf' ? 'member' : type.toUpperCase(), output].filter(Boolean).join(' · '))],
    node,
    element('span', classOf[status], status),
  ]);
  const total = totals.checks.passing + totals.checks.warning + totals.checks.critical;
  return [table(['Check', 'Node', 'Status'], rows), ...more(rows.length, total, 'checks')];
}

export function redisView({ redis, totals }) {
  if (redis.length === 0) return [empty('No group is monitored. Add one with --sentinel-config or SENTINEL MONITOR.')];
  return [...redis.map((group) => groupView(group)), ...more(redis.length, totals.redis.groups, 'groups')];
}

function groupView({ name, epoch, quorum, verdicts, candidate, primary, replicas }) {
  const facts = [`epoch ${epoch}`, `quorum ${quorum}`];
  if (verdicts.length > 0) facts.push(`primary called down by ${verdicts.join(', ')}`);
  if (candidate !== undefined) facts.push(`failing over to ${candidate}`);
  const row = (server, role) => [[server.address, note(role)], stateOf(server, role), count(server.offset)];
  const rows = [row(primary, 'primary'), ...replicas.map((replica) => row(replica, 'replica'))];
  const heading = [element('h3', '', name), element('p', 'note', facts.join(' · '))];
  return element('div', '', ...heading, table(['Server', 'State', 'Offset'], rows));
}

function stateOf({ isDown, role: reported, isLinkUp }, role) {
  if (isDown) return element('span', 'bad', 'down');
  if (reported === undefined) return element('span', 'warning', 'no answer yet');
  if ((reported === 'master') !== (role === 'primary')) return element('span', 'warning', 'wrong role');
  return isLinkUp === false ? element('span', 'warning', 'not replicating') : element('span', 'good', 'up');
}
