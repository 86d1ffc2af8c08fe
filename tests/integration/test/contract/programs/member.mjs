import { ConsensusError } from '@quorate/interface';
import { openMember, restoreBackup } from '@quorate/server';
import { commonOptions, flag, run, state, stateCalls } from './embedding.mjs';

function clientGuard() {
  const refusal = new ConsensusError('E_UNAUTHENTICATED', 'give the password.', 'not-applied');
  let known;
  return {
    logIn({ user, password }, done) {
      known = password === flag('password') ? user : undefined;
      done(known === undefined ? refusal : undefined);
    },
    identify: () => known ?? refusal,
    check: (request) => request,
  };
}

await run({
  restore: (file) => restoreBackup(file, { ...commonOptions(), state }),
  async open() {
    const forClients = { clientUrl: flag('listen-native-urls'), ...(flag('password') && { clientGuard }) };
    const member = await openMember({ ...commonOptions(), ...forClients, state });
    return {
      ...stateCalls(member),
      health: () => member.read(() => true),
      'status.json': () => ({ members: member.status().config.members, memory: member.status().memory }),
      add: (added) => member.addMember({ ...added, learner: true }),
      backup: ({ file, options }) => member.backup(file, options),
    };
  },
});
