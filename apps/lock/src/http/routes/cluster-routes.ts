import { apiError } from '../api-error.ts';
import type { JsonSchema } from '../json-schema.ts';
import { replicaErrors } from '../route.ts';
import type { Route } from '../route.ts';
import { requestSchema, record } from '../schemas.ts';
import { maySeeWholeTree } from '../tree-access.ts';

const protectedZnodes = apiError(
  403,
  'E_ACL',
  'a new member would receive znodes that this caller may not read. Start the member with --super-digest, and log in as that user.',
);

const urls: JsonSchema = {
  type: 'array',
  items: { type: 'string' },
  description: 'the addresses that other members connect to, as tcp://HOST:PORT',
};

/** A member in the responses of these routes. */
export const memberSchema: JsonSchema = record({
  id: { type: 'string', description: 'the member id in hexadecimal, as log messages show it' },
  name: { type: 'string', description: 'the member name; may be empty until the member has started' },
  peerUrls: urls,
  learner: { type: 'boolean', description: 'true if the member is a learner, which has no vote' },
});

const listResponses: Route['responses'] = {
  200: {
    description: 'the members',
    schema: record({ configId: { type: 'integer' }, members: { type: 'array', items: memberSchema } }),
  },
  ...replicaErrors,
};
const responses = { ...listResponses, 409: { description: 'the change is not allowed in the current state of the cluster' } };
const memberResponses = { ...responses, 404: { description: 'there is no such member' } };

/** The routes that list and change the members of the cluster. */
export const clusterRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/v1/members',
    id: 'listMembers',
    access: 'client',
    summary: 'Lists the members.',
    responses: listResponses,
    serve: (api, call) => api.member.listMembers(call.response),
  },
  {
    method: 'POST',
    path: '/v1/members',
    id: 'addMember',
    access: 'reconfig',
    summary:
      'Adds a member. Start it with an empty directory and --initial-cluster-state existing; it votes once it has caught up.',
    body: requestSchema(['peerUrls'], {
      peerUrls: urls,
      name: { type: 'string', maxLength: 128 },
      learner: { type: 'boolean', default: false, description: 'if true, the member stays a learner until it is promoted' },
    }),
    responses,
    serve: (api, call) => {
      // With authentication off, anyone may call this route, and a new member gets what a backup has.
      if (call.caller === undefined && !maySeeWholeTree(api, call)) return call.fail(protectedZnodes);
      const peerUrls = call.values['peerUrls'] as readonly string[];
      return api.member.addMember(call.response, { name: call.text('name'), peerUrls, learner: call.flag('learner') });
    },
  },
  {
    method: 'DELETE',
    path: '/v1/members/{member}',
    id: 'removeMember',
    access: 'reconfig',
    summary: 'Removes a member permanently.',
    responses: memberResponses,
    serve: (api, call) => api.member.removeMember(call.response, call.text('member')),
  },
  {
    method: 'POST',
    path: '/v1/members/{member}/promote',
    id: 'promoteMember',
    access: 'reconfig',
    summary: 'Promotes a learner that has caught up to a voter.',
    responses: memberResponses,
    serve: (api, call) => api.member.promoteMember(call.response, call.text('member')),
  },
  {
    method: 'POST',
    path: '/v1/protocol',
    id: 'changeProtocol',
    access: 'reconfig',
    summary: 'Changes the consensus protocol of the running cluster.',
    body: requestSchema(['protocol'], {
      protocol: { type: 'string', maxLength: 512, description: 'raft, multi-paxos, zab, or a protocol of --parts' },
      without: { type: 'array', items: { type: 'string' }, description: 'the names of members that may be down' },
    }),
    responses: { ...responses, 200: { description: 'the protocol serves', schema: record({ protocol: { type: 'string' } }) } },
    serve: (api, call) =>
      api.member.changeProtocol(call.response, { protocol: call.text('protocol'), without: call.values['without'] }),
  },
];
