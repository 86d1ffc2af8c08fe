import { ConsensusError } from '@quorate/interface';
import type { ConsensusErrorCode } from '@quorate/interface';
import { expect, test } from 'vitest';
import { routeErrorOf } from '../../src/server/routes/route-errors.ts';
import { unmetPlacement } from '../../src/tables/tags.ts';

const placement = [
  'no node has the records "item". Add it to the option records of the nodes that should hold the group.',
  'regions allows only "eu". The nodes that can hold the records "item" are in "us". Add a node, or change regions.',
  'leaderRegion is "eu". The nodes that can hold the records "item" are in "us". Add a node in "eu", or change leaderRegion.',
  'none of the nodes is in the leaderRegion "eu".',
  "the protocol's quorums need more than 1 voter. Raise replicas, or change the quorums.",
  'a group of 1 voter needs all of them, so it cannot survive the loss of a zone. Raise replicas, or omit survive.',
  'Add 2 nodes in other zones (the option zone of openNode), or lower replicas and set survive to "machine".',
  '3 replicas need 3 nodes with the records "item", but the cluster has 2. Add 1 node, or lower replicas.',
  'no node is in "eu". The nodes are in "us". Add a node there, or correct regions.',
  'the nodes that have room cannot meet the placement. Full nodes take no new replicas: n1. Delete data, raise their quota or memory, or add nodes.',
];

const administration: readonly (readonly [ConsensusErrorCode, string])[] = [
  ['E_USAGE', 'n1 is running and has not been drained. Call drain first, or stop it.'],
  [
    'E_TIMEOUT',
    'n1 still has 2 replicas. The drain continues in the background; call listGroups to see why, or undrain to end it.',
  ],
  ['E_TIMEOUT', 'n1 is being removed. Call listNodes to check.'],
  [
    'E_NO_QUORUM',
    'these groups would never have a quorum again: "a" of the space "users", "b" of the space "users". Start and drain the node. If its data is lost, pass { force: true }, and then revive, restore or drop those groups.',
  ],
  ['E_PLACEMENT', 'for the group "a" of the space "users", add 1 node, or lower replicas.'],
  ...placement.map((text) => ['E_PLACEMENT', `n1 cannot be drained: ${text}`] as const),
];

test('advice about a partition without a quorum names the route', () => {
  const texts = ['See its health in listGroups.', 'If that does not help, look for a partition without a quorum in listGroups.'];
  for (const text of texts)
    expect(routeErrorOf(new ConsensusError('E_UNAVAILABLE', text, 'not-applied'))?.message).toMatch(/ in \/v1\/partitions\.$/u);
});

test('the API words a placement that cannot be met in terms of tags and flags', () => {
  const errors = placement.map((text) => unmetPlacement(`E_PLACEMENT: ${text}`));
  expect(errors.map(({ type, message }) => `${type}: ${message}`)).toMatchInlineSnapshot(`
    [
      "ValidationException: The nodes cannot meet the placement of the table: no node has tables. Add it to the option records of the nodes that should hold the group.",
      "ValidationException: The nodes cannot meet the placement of the table: quorate:regions allows only "eu". The nodes that can hold tables are in "us". Add a node, or change quorate:regions.",
      "ValidationException: The nodes cannot meet the placement of the table: quorate:leader-region is "eu". The nodes that can hold tables are in "us". Add a node in "eu", or change quorate:leader-region.",
      "ValidationException: The nodes cannot meet the placement of the table: none of the nodes is in the quorate:leader-region "eu".",
      "ValidationException: The nodes cannot meet the placement of the table: the protocol's quorums need more than 1 voter. Raise quorate:replicas, or change the quorums.",
      "ValidationException: The nodes cannot meet the placement of the table: a group of 1 voter needs all of them, so it cannot survive the loss of a zone. Raise quorate:replicas, or omit quorate:survive.",
      "ValidationException: The nodes cannot meet the placement of the table: Add 2 nodes in other zones (the flag --zone), or lower quorate:replicas and set quorate:survive to "machine".",
      "ValidationException: The nodes cannot meet the placement of the table: 3 replicas need 3 nodes with tables, but the cluster has 2. Add 1 node, or lower quorate:replicas.",
      "ValidationException: The nodes cannot meet the placement of the table: no node is in "eu". The nodes are in "us". Add a node there, or correct quorate:regions.",
      "LimitExceededException: The nodes cannot meet the placement of the table: the nodes that have room cannot meet the placement. Full nodes take no new replicas: n1. Delete data, raise their quota or memory, or add nodes.",
    ]
  `);
});

test('the routes advise routes, tags and flags instead of calls and options', () => {
  const errors = administration.map(([code, text]) => routeErrorOf(new ConsensusError(code, text, 'not-applied')));
  expect(errors.map((error) => `${error?.status} ${error?.message}`)).toMatchInlineSnapshot(`
    [
      "409 E_USAGE: n1 is running and has not been drained. POST to /v1/members/ID/drain first, or stop it.",
      "504 E_TIMEOUT: n1 still has 2 replicas. The drain continues in the background; ask again to keep waiting, see /v1/partitions for the reason, or POST to /v1/members/ID/undrain to end it.",
      "504 E_TIMEOUT: n1 is being removed. GET /v1/members to check.",
      "503 E_NO_QUORUM: these groups would never have a quorum again: "a" of the table "users", "b" of the table "users". Start and drain the node. If its data is lost, add ?force=true. Those partitions then refuse writes and consistent reads for good.",
      "409 E_PLACEMENT: for the group "a" of the table "users", add 1 node, or lower quorate:replicas.",
      "409 E_PLACEMENT: n1 cannot be drained: no node has tables. Add it to the option records of the nodes that should hold the group.",
      "409 E_PLACEMENT: n1 cannot be drained: regions allows only "eu". The nodes that can hold tables are in "us". Add a node, or change quorate:regions.",
      "409 E_PLACEMENT: n1 cannot be drained: quorate:leader-region is "eu". The nodes that can hold tables are in "us". Add a node in "eu", or change quorate:leader-region.",
      "409 E_PLACEMENT: n1 cannot be drained: none of the nodes is in the quorate:leader-region "eu".",
      "409 E_PLACEMENT: n1 cannot be drained: the protocol's quorums need more than 1 voter. Raise quorate:replicas, or change the quorums.",
      "409 E_PLACEMENT: n1 cannot be drained: a group of 1 voter needs all of them, so it cannot survive the loss of a zone. Raise quorate:replicas, or omit quorate:survive.",
      "409 E_PLACEMENT: n1 cannot be drained: Add 2 nodes in other zones (the flag --zone), or lower quorate:replicas and set quorate:survive to "machine".",
      "409 E_PLACEMENT: n1 cannot be drained: 3 replicas need 3 nodes with tables, but the cluster has 2. Add 1 node, or lower quorate:replicas.",
      "409 E_PLACEMENT: n1 cannot be drained: no node is in "eu". The nodes are in "us". Add a node there, or correct quorate:regions.",
      "409 E_PLACEMENT: n1 cannot be drained: the nodes that have room cannot meet the placement. Full nodes take no new replicas: n1. Delete data, raise their quota or memory, or add nodes.",
    ]
  `);
});
