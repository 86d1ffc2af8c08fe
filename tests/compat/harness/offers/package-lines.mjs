import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readJson, root } from '../../../../tooling/setup/repository.mjs';
import { productFolders } from '../user-project.mjs';

/** Lists the subpaths and commands of the package `quorate`, and the error codes that occur in published code. */
export function packageLines() {
  const { exports, bin } = readJson('package.json');
  const subpaths = Object.keys(exports).filter((path) => path !== './replicated-log');
  const scripts = productFolders.flatMap(publishedFiles).filter((file) => /\.m?js$/u.test(file));
  const codes = scripts.flatMap((file) => readFileSync(file, 'utf8').match(/\bE_[A-Z_]+/gu) ?? []);
  return [
    ...subpaths.map((path) => `import quorate${path.slice(1)}`),
    ...Object.keys(bin).map((name) => `bin ${name}`),
    ...codes.map((code) => `error ${code}`),
  ];
}

function publishedFiles(folder) {
  const { files = [] } = readJson(folder, 'package.json');
  return files
    .map((name) => join(root, folder, name))
    .filter(existsSync)
    .flatMap(filesBelow);
}

function filesBelow(path) {
  return statSync(path).isDirectory() ? readdirSync(path, { recursive: true }).map((name) => join(path, name)) : [path];
}
