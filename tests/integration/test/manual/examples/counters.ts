import type { StateMember } from '@quorate/member';
import { httpErrorOf } from '@quorate/server/service';
import { expect } from 'vitest';
import type { Example } from '../harness/example.ts';
import { printedBlock, printedFile } from '../harness/printed.ts';
import type { Scope } from '../harness/printed.ts';
import type { VirtualProcess } from '../harness/virtual-process.ts';

/** An addition of one that was acknowledged with this total. */
interface Addition {
  readonly total: number;
  readonly startMs: number;
  readonly endMs: number;
}

function checkAdditions(additions: readonly Addition[], attempts: number, final: number): void {
  expect(additions.length, 'additions succeed').toBeGreaterThanOrEqual(3);
  const stale = additions.filter((one) =>
    additions.some(
      (other) => other !== one && (other.total === one.total || (other.endMs < one.startMs && other.total > one.total)),
    ),
  );
  expect(stale, 'no addition is lost').toEqual([]);
  expect(final, 'no addition is lost').toBeGreaterThanOrEqual(Math.max(...additions.map(({ total }) => total)));
  expect(final, 'no addition counts twice').toBeLessThanOrEqual(attempts);
}

/** Each start of these programs adds one, and prints the total. */
function script(name: string, source: () => string): Example {
  return {
    name,
    source,
    async run(trial) {
      await trial.startMembers({ mayGiveUp: true });
      await trial.underFaults([]);
      const additions = trial.printed.map(({ line, by, atMs }) => ({
        total: Number(/\d+/u.exec(line)),
        startMs: by.startMs,
        endMs: atMs,
      }));
      const member = trial.opened() as unknown as StateMember<{ total: number }, never, never>;
      checkAdditions(additions, trial.processes.length, await member.read((state) => state.total));
    },
    bugs: [
      { replace: ['state.total +=', 'state.total ='], breaks: 'no addition is lost' },
      { replace: ['state.total +=', 'state.total += 2 *'], breaks: 'no addition counts twice' },
    ],
  };
}

function serviceScope(process: VirtualProcess): Scope {
  return { httpErrorOf, openServiceApi: (_context: object, { serve }: { serve: () => unknown }) => process.serve(serve) };
}

/** Stands in for `runService`, whose flags and listeners are not the example's code. */
const runService = `async function startService({ createStateMachine, openDoors }) {
  await openDoors({ replica: await openMember({ stateMachine: createStateMachine }), flags: {} });
}`;

const service: Example = {
  name: 'the counter service',
  source: () =>
    `${printedFile('apps/examples/service/counter.mjs').replace('await runService(', 'await startService(')}\n${runService}`,
  async run(trial) {
    await trial.startMembers({ scope: serviceScope });
    const additions: Addition[] = [];
    let attempts = 0;
    const add = async (): Promise<void> => {
      const startMs = trial.cluster.now();
      attempts += 1;
      const { status, body } = await trial.process().request('POST', '/');
      if (status === 200) additions.push({ total: Number(body), startMs, endMs: trial.cluster.now() });
    };
    await trial.underFaults([add, add], add);
    for (const name of ['n1', 'n2', 'n3'])
      checkAdditions(additions, attempts, Number((await trial.process(name).request('GET', '/')).body));
  },
  bugs: [{ replace: ['total = Number(text)', 'total = 0'], breaks: 'no addition is lost' }],
};

export const counters: readonly Example[] = [
  script('the counter of the README', () => printedBlock('README.md', 'openMember(')),
  script('the counter of the embedding guide', () => printedBlock('docs/guides/embedding.md', 'openMember(')),
  service,
];
