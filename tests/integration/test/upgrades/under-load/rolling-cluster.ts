import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Failure } from '@quorate/interface';
import { freePorts } from '@quorate/processes';
import * as current from '@quorate/server';
import { expect, onTestFinished } from 'vitest';
import type { startLoad } from './load.ts';

export type Library = typeof current;
export const patient = { timeoutMs: 30_000 };
export const names = ['n1', 'n2', 'n3'] as const;

/** What members and nodes have in common. */
interface Participant {
  ready(options: typeof patient): Promise<void>;
  status(): { readonly divergence?: unknown; readonly pendingFeatures?: unknown };
  close(): Promise<void>;
}

interface CommonOptions {
  readonly name: string;
  readonly members: Record<string, string>;
  readonly directory: string;
  readonly snapshotCount: number;
  readonly onEvent: (event: { type: string; text?: string }) => void;
  readonly onFailure: (failure: Failure) => void;
}

/** Starts three members or nodes of the release that is built in `releaseRoot`, in this process, over TCP and on real disks. */
export async function startOnRelease<One extends Participant>(
  releaseRoot: string,
  open: (library: Library, options: CommonOptions) => Promise<One>,
) {
  const released = (await import(pathToFileURL(join(releaseRoot, 'packages/server/dist/index.js')).href)) as Library;
  const folder = mkdtempSync(join(tmpdir(), 'under-load-'));
  const members = Object.fromEntries((await freePorts(names.length)).map((port, i) => [names[i], `tcp://127.0.0.1:${port}`]));
  const running = new Map<string, One>();
  const problems: string[] = [];
  onTestFinished(async () => {
    await Promise.allSettled([...running.values()].map((one) => one.close()));
    rmSync(folder, { recursive: true });
  });

  const start = async (name: string, library: Library): Promise<void> => {
    const one = await open(library, {
      name,
      members,
      directory: join(folder, name),
      // A member that is down misses enough entries to get a snapshot, which the other release may have written.
      snapshotCount: 20,
      onEvent: ({ text = '' }) => void (/E_STATE_MACHINE|differ/u.test(text) && problems.push(`${name}: ${text}`)),
      onFailure: ({ text }) => void problems.push(`${name}: ${text}`),
    });
    running.set(name, one);
  };
  const stop = async (name: string): Promise<void> => {
    const one = running.get(name);
    running.delete(name);
    await one?.close();
  };
  const expectHealthy = async (): Promise<void> => {
    for (const one of running.values()) await one.ready(patient);
    expect(problems).toEqual([]);
    expect([...running.values()].flatMap((one) => one.status().divergence ?? [])).toEqual([]);
  };
  await Promise.all(names.map((name) => start(name, released)));
  await expectHealthy();

  let turn = 0;
  return {
    released,
    all: (): One[] => [...running.values()],
    /** Returns the running ones in turn, as a load balancer would. */
    any: (): One => [...running.values()][turn++ % running.size] ?? expect.unreachable(),

    /** Restarts one after the other with this checkout. `whileMixed` runs after each step that leaves both releases in the cluster. */
    async upgrade(load: ReturnType<typeof startLoad>, whileMixed?: (upgraded: One) => Promise<void>): Promise<void> {
      await load.advance();
      for (const name of names) {
        await stop(name);
        await load.advance();
        await start(name, current);
        await expectHealthy();
        await load.advance();
        if (name !== names.at(-1)) await whileMixed?.(running.get(name) ?? expect.unreachable());
      }
      const pending = () => [...running.values()].flatMap((one) => one.status().pendingFeatures ?? []);
      await expect.poll(pending, { timeout: patient.timeoutMs }).toEqual([]);
      await load.advance();
      await load.stop();
      await expectHealthy();
    },

    /** Restarts all at once, so that each has only its own files, which both releases have written. */
    async restartAll(): Promise<void> {
      await Promise.all(names.map(stop));
      await Promise.all(names.map((name) => start(name, current)));
      await expectHealthy();
    },
    expectHealthy,
  };
}
