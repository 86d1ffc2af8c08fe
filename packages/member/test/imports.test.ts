import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

function dependenciesOf(name: string): string[] {
  const manifest = JSON.parse(readFileSync(new URL(`../../${name}/package.json`, import.meta.url), 'utf8')) as {
    dependencies?: object;
  };
  const own = Object.keys(manifest.dependencies ?? {}).flatMap((other) => /^@quorate\/(.*)/u.exec(other)?.[1] ?? []);
  return [...own, ...own.flatMap(dependenciesOf)];
}

test('the package installs no protocol, transport, storage or host', () => {
  const installed = [...new Set(dependenciesOf('member'))].toSorted();
  expect(installed).toEqual(['client', 'codec-protobuf', 'failure-detector', 'interface', 'replica', 'runtime']);
});
