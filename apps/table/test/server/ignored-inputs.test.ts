import { expect, test } from 'vitest';
import { droppedFields, unreadParts } from '../../src/server/ignored-inputs.ts';

test.each([
  ['CreateTable', { WarmThroughput: {} }, ['WarmThroughput']],
  ['CreateTable', { GlobalSecondaryIndexes: [null, { OnDemandThroughput: {} }] }, ['OnDemandThroughput']],
  ['UpdateTable', { GlobalSecondaryIndexUpdates: [{ Update: { WarmThroughput: {} } }] }, ['WarmThroughput']],
  ['CreateTable', null, undefined],
  ['PutItem', { WarmThroughput: {} }, undefined],
])('%s with %j drops %j', (operation, json, dropped) => {
  expect(droppedFields(operation, json)).toEqual(dropped);
});

test.each([
  ['DELETE /v1/members/ID', 'force=true', '', []],
  ['DELETE /v1/members/ID', 'force=1', '{"force":true}', ['force', 'the body']],
  ['POST /v1/members', 'learner=true', '{"name":"n4"}', ['learner']],
  ['GET /v1/partitions', 'table=a&limit=1', '', ['limit']],
])('%s?%s with the body %j leaves %j unread', (route, query, body, unread) => {
  expect(unreadParts(route, new URLSearchParams(query), Buffer.from(body))).toEqual(unread);
});
