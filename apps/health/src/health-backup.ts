import { type BackupDefinition, CommandError, httpBackupDownload } from '@quorate/server/service';
import type { HttpBackupOptions } from '@quorate/server/service';
import { readTokens, tokenFileFlag } from './access/token-file.ts';
import type { HealthStateMachine } from './machine/health-state-machine.ts';
import { totalsOf } from './status/summary.ts';

/** How subcommands reach a member's HTTP API as the administrator. */
export const healthAccess: HttpBackupOptions = {
  defaultEndpoint: 'http://127.0.0.1:8500',
  flags: [
    { ...tokenFileFlag, help: "a file whose first token is one of the members' tokens" },
    {
      name: 'password-file',
      kind: 'text',
      default: '',
      placeholder: 'FILE',
      help: "a file with the members' requirepass, which they ask for if they have no tokens",
    },
  ],
  headers(flags) {
    const file = readTokens(String(flags.get(tokenFileFlag.name)));
    if ('bad' in file) throw new CommandError('E_TOKEN_FILE', file.bad, 78);
    return file.tokens[0] === undefined ? {} : { 'x-consul-token': file.tokens[0] };
  },
  deniedAdvice:
    "Give --token-file if the member has one, or else --password-file if it has a requirepass. Otherwise give --cert and --key, or run this on the member's machine.",
};

/** The service's part of the commands `backup`, `verify`, `inspect` and `restore`. */
export const healthBackup: BackupDefinition<HealthStateMachine> = {
  describe({ state }) {
    const { keys, sessions, instances, redis } = totalsOf(state);
    return { keys, sessions, instances, checks: state.catalog.checkTable.size, redisGroups: redis.groups };
  },
  summaryFacts: ['keys', 'instances', 'redisGroups'],
  restore: ({ machine }) => ({
    messages: (where) => [
      `Restored ${machine.state.budget.records} records into ${where}.`,
      'For 15 s after its start, the cluster grants no lock, so that the old holders notice their loss.',
      'All old sessions have ended. Start the members only after all of them are restored and the old cluster is stopped.',
    ],
  }),
  download: httpBackupDownload(healthAccess),
};
