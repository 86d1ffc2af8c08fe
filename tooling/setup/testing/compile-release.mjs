// Builds an earlier release for the upgrade tests. It runs in the release's tree, and takes the folders of its services.
// The release's types were checked when it was made, so they are only stripped, which is several times cheaper than `tsc --noCheck`.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import process from 'node:process';
import { transformSync } from 'rolldown/utils';
import { bundleCommand } from '../bundle-command.mjs';
import { bundleLibraries } from './bundle-libraries.mjs';

const services = process.argv.slice(2);
const libraries = readdirSync('packages').map((name) => join('packages', name));
const options = { target: 'es2023', tsconfig: false, typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: true } };

for (const folder of [...libraries, ...services])
  for (const name of readdirSync(join(folder, 'src'), { recursive: true }).filter((path) => /(?<!\.d)\.ts$/u.test(path))) {
    const source = join(folder, 'src', name);
    const { code, errors } = transformSync(source, readFileSync(source, 'utf8'), options);
    if (errors.length > 0) throw new AggregateError(errors, `${source} does not compile`);
    const output = join(folder, 'dist', name.replace(/ts$/u, 'js'));
    mkdirSync(dirname(output), { recursive: true });
    writeFileSync(output, code);
  }
// The commands of the first releases do not look for a bundle. Like embedding programs, they start sooner with bundled libraries.
for (const folder of services)
  if (readFileSync(join(folder, `bin/quorate-${basename(folder)}.mjs`), 'utf8').includes('dist/bundle'))
    await bundleCommand(folder);
await bundleLibraries(libraries);
