import { firstStartFlags } from '@quorate/server/internal';
import { expect, test } from 'vitest';
import { healthService } from '../src/health-service.ts';

const problemsOf = (name: string, value: string) =>
  firstStartFlags(healthService(), { argv: [], env: { [name]: value } }).problems;

test.each([
  ['REDIS_SENTINEL_PASSWORD', 'hunter2'],
  ['REDIS_SENTINEL_PASSWORD_FILE', '/run/hunter2'],
  ['VALKEY_SENTINEL_TLS_ENABLED', 'yes'],
  ['REDIS_PASSWORD', 'hunter2'],
  ['REDIS_ARGS', '--protected-mode --requirepass hunter2'],
  ['ALLOW_EMPTY_PASSWORD', 'no'],
  ['CONSUL_GOSSIP_ENCRYPTION_KEY', 'hunter2'],
  ['CONSUL_LOCAL_CONFIG', '{"server":true,"acl":{"default_policy":"allow","enabled":true}}'],
  ['CONSUL_LOCAL_CONFIG', '{"encrypt":"hunter2"}'],
  ['CONSUL_LOCAL_CONFIG', '{"ports":{"https":8501}}'],
  ['CONSUL_LOCAL_CONFIG', '{"verify_incoming": true,'],
  ['CONSUL_LOCAL_CONFIG', 'acl { enabled = true }'],
  ['CONSUL_LOCAL_CONFIG_FILE', '/run/config'],
  ['QUORATE_REQUIREPASS', 'hunter2'],
  ['export QUORATE_TOKEN_FILE', 'hunter2'],
])('%s=%s is refused at every start, without its value', (name, value) => {
  const problems = problemsOf(name, value);
  expect(problems).toEqual([{ code: expect.any(String), exit: 78, text: expect.stringContaining(name.replace('export ', '')) }]);
  expect(problems[0]?.text).not.toContain('hunter2');
});

test.each([
  ['ALLOW_EMPTY_PASSWORD', 'yes'],
  ['REDIS_SENTINEL_PASSWORD', ''],
  ['REDIS_SENTINEL_TLS_ENABLED', '"no"'],
  ['REDIS_SENTINEL_TLS_PORT_NUMBER', '26379'],
  ['REDIS_MASTER_PASSWORD', 'hunter2'],
  ['REDISCLI_AUTH', 'hunter2'],
  ['CONSUL_HTTP_TOKEN', 'hunter2'],
  ['CONSUL_HTTP_SSL', 'true'],
  ['CONSUL_CLIENT_CERT', 'a.crt'],
  ['CONSUL_DISABLE_KEYRING_FILE', 'true'],
  ['CONSUL_UI_SERVICE_PORT_HTTPS', '443'],
  ['CONSUL_AUTH_PORT', 'tcp://10.0.0.1:80'],
  ['CONSUL_LOCAL_CONFIG', '{"skip_leave_on_interrupt":true,"acl":{"enabled":false},"ports":{"https":-1},"encrypt":null}'],
  ['QUORATE_HEALTH_SERVICE_PORT_HTTPS', '443'],
])('%s=%s asks for no protection', (name, value) => {
  expect(problemsOf(name, value)).toEqual([]);
});
