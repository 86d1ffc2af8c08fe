import type { CommandIo } from '../command-io.ts';
import type { CommandLine } from '../command-line.ts';

type Line = Extract<CommandLine, { readonly values: unknown }>;
type Command = (argv: readonly string[], line: Line, io: CommandIo) => Promise<number>;

/**
 * The commands that measure nodes and services instead of comparing protocols. Each is loaded when it is named, so that a comparison
 * needs none of their code.
 */
export const productStudies: Readonly<Record<'groups' | 'shards' | 'overload' | 'run' | 'merge' | 'versus', Command>> = {
  groups: async (argv, { values }, io) => (await import('./groups-command.ts')).groupsCommand(argv, values, io),
  shards: async (argv, { values }, io) => (await import('./groups-command.ts')).shardsCommand(argv, values, io),
  overload: async (argv, { values }, io) => (await import('./overload-command.ts')).overloadCommand(argv, values, io),
  run: async (argv, { values }, io) => (await import('../../remote/remote-commands.ts')).remoteCommand(argv, values, io),
  merge: async (_argv, { operands = [], values }, io) =>
    (await import('../../remote/remote-commands.ts')).mergeCommand(operands, values, io),
  async versus(argv, line, io) {
    if (line.values.get('embedded') === true) return (await import('./embedded-command.ts')).embeddedCommand(argv, line, io);
    if (line.values.get('all') === true || line.given.has('parts'))
      return (await import('./scorecard-command.ts')).scorecardCommand(argv, line, io);
    return (await import('./versus-command.ts')).versusCommand(argv, line.values, io);
  },
};
