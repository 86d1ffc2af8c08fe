import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const plugIns = ['sqlite-state', 'sqlite-storage', 'websocket-transport'];

test.each(plugIns)('%s imports only Node, its own files, and the main entries of the packages in its manifest', (folder) => {
  const example = fileURLToPath(new URL(`../${folder}`, import.meta.url));
  const { name, dependencies, peerDependencies } = JSON.parse(readFileSync(join(example, 'package.json'), 'utf8')) as {
    name: string;
    dependencies: object;
    peerDependencies: object;
  };
  const imported = readdirSync(join(example, 'src'))
    .flatMap((file) => [
      ...readFileSync(join(example, 'src', file), 'utf8').matchAll(/\b(?:from|import|require) ?\(?'([^']+)'/gu),
    ])
    .map(([, specifier = '']) => specifier)
    .filter((specifier) => !/^(?:node:|\.\/[\w-]+\.(?:mjs|d\.mts)$)/u.test(specifier) && specifier !== name);
  expect(new Set(imported)).toEqual(new Set(Object.keys({ ...dependencies, ...peerDependencies })));
});
