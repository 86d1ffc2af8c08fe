import type { ReplicaEvent } from '@quorate/replica';
import type { Storage } from '@quorate/interface';
import { emitWarning } from '../errors/emit-warning.ts';

type Given = Readonly<Record<string, unknown>>;

/** The options of `openMember` and `openNode` that have no effect beside, or without, certain others. */
const rules: readonly (readonly [name: string, isIgnored: (given: Given) => boolean, reason: string])[] = [
  [
    'directory',
    // A function that creates a part receives the directory.
    ({ storage, transport }) => (typeof storage === 'object' || storage === 'memory') && typeof transport !== 'function',
    'the option "storage" decides where the data is',
  ],
  [
    'scrubIntervalMs',
    ({ storage }) => typeof storage === 'object' && storage !== null && !('scrub' in storage),
    'the storage has no scrub',
  ],
  ['clientGuard', (given) => !given['clientUrl'] && !given['clientTransport'], 'the member has no listener for clients'],
  ['healAfterMs', (given) => !given['standbys'] && !given['machines'], 'the option "standbys" is not set'],
  ['joinTimeoutMs', (given) => !given['join'], 'the option "join" is not set'],
  ['joinAsLearner', (given) => given['joinAsLearner'] === true && !given['join'], 'the option "join" is not set'],
  [
    'joinTransport',
    (given) => !given['join'] && given['existing'] !== true && !given['selfRepair'] && !isVolatile(given),
    'it needs the option "join", or existing: true',
  ],
  ['join', (given) => given['forceNewCluster'] === true, 'the option "forceNewCluster" is set'],
];

function isVolatile({ storage }: Given): boolean {
  return storage === 'memory' || (storage as Partial<Storage> | undefined)?.isVolatile === true;
}

/** Reports the options that have no effect to `onEvent`, or as warnings without it. Call it before default parts are filled in. */
export function reportIgnoredOptions(options: { readonly onEvent?: ((event: ReplicaEvent) => void) | undefined }): void {
  const given: Given = options;
  for (const [name, isIgnored, reason] of rules) {
    if (given[name] === undefined || !isIgnored(given)) continue;
    const text = `ignored: the option "${name}", because ${reason}`;
    try {
      if (options.onEvent === undefined) emitWarning(text);
      else options.onEvent({ type: 'log', level: 'warn', text, peer: undefined });
    } catch (error) {
      emitWarning(`onEvent threw ${String(error)}`);
    }
  }
}
