import { aroundSnapshot, must } from './write-steps.mjs';

/** A TTL also runs while its member is down, and the answers must not depend on the day on which the data is opened. */
const fiftyYears = '438000h';

/** Writes services with checks, sessions and keys. */
export async function writeCatalog(url) {
  const put = (path, body) => must(url, { call: `PUT /v1/${path}`, body });
  const write = async (name) => {
    await put('agent/service/register', { Name: name, Port: 80, Tags: ['v1'], Meta: { of: 'käse' }, Check: { TTL: fiftyYears } });
    await put(`agent/check/pass/service:${name}?note=fine`);
    const { ID } = await put('session/create', { Name: name, NodeChecks: [], Behavior: 'delete' });
    await put(`kv/${name}?acquire=${ID}&flags=42`, 'grün');
    return [`/v1/kv/${name}`, `/v1/session/info/${ID}`, `/v1/health/checks/${name}`, `/v1/agent/service/${name}`];
  };
  return {
    questions: await aroundSnapshot(write, () => put('kv/filler', 'x'.repeat(500))),
    unstored: /^ContentHash$/u,
    next: [[{ call: 'PUT /v1/kv/new', body: 'value' }, { body: true }]],
  };
}
