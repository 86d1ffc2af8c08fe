import { apiError } from '../api-error.ts';
import { consistencySchema, replicaErrors, type Route } from '../route.ts';
import { aclErrors, maySeeWholeTree } from '../tree-access.ts';

const protectedZnodes = apiError(
  403,
  'E_ACL',
  'a backup would expose znodes that this caller may not read. Start the member with --super-digest, and log in as that user.',
);

/** The route that streams a backup from a running member. */
export const backupRoute: Route = {
  method: 'GET',
  path: '/v1/backup',
  id: 'getBackup',
  access: 'administrator',
  summary: 'For administrators: streams a consistent backup, as a file for "quorate-lock restore".',
  query: { consistency: consistencySchema },
  responses: {
    200: { description: 'the backup file; "quorate-lock verify" checks that it is complete', type: 'application/octet-stream' },
    ...aclErrors,
    ...replicaErrors,
  },
  serve: (api, call) =>
    api.member.backup(call.response, call.text('consistency') === 'serializable', () =>
      // With authentication off, anyone may call this route, but the ACLs of znodes still apply.
      maySeeWholeTree(api, call) ? undefined : protectedZnodes,
    ),
};
