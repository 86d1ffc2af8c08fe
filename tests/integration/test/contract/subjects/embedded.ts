import { json, nativeCall, programPath, user } from '../calls.ts';
import type { Subject } from '../subject.ts';

const token = (member: Parameters<typeof json>[0]) => json(member, 'GET /token');

const common = {
  write: (member, entries) => json(member, 'POST /write', entries),
  count: (member, consistency) => json(member, 'POST /count', consistency ?? 'linearizable'),
  addMember: (member, added) => json(member, 'POST /add', added),
  growth: { refusal: /E_QUOTA/u, remove: (member, keys) => json(member, 'POST /remove', keys) },
  requestLimit: { flag: 'command-bytes', largeBytes: 5_000_000, refusal: /E_TOO_LARGE/u },
  postPaths: 'the library opens no HTTP listener',
  subcommands: [],
} satisfies Partial<Subject>;

export const embeddedMember: Subject = {
  ...common,
  name: 'an embedded member',
  launch: { program: programPath('member'), listeners: ['native'] },
  backups: { token },
  login: {
    flags: () => [`--password=${user.password}`],
    refusal: /E_UNAUTHENTICATED/u,
    calls: { http: common.postPaths, native: [nativeCall(new Uint8Array(0))] },
  },
};

export const embeddedNode: Subject = {
  ...common,
  name: 'a node',
  launch: { program: programPath('node') },
  prepare: (member) => json(member, 'POST /prepare'),
  requestLimit: { ...common.requestLimit, flags: ['--keep-in=group'] },
  // In a space, the version of a record serves as a fencing token.
  backups: [{ flags: ['--keep-in=group'], token }, { token }],
  login: 'a node has no listener for clients',
};
