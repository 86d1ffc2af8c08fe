// npm run site: sets everything up, and builds the manual, the API reference and the playground into .cache/site.
import { join } from 'node:path';
import process from 'node:process';
import { run } from './child.mjs';
import { build, installLocked, prepare } from './prepare.mjs';
import { runMain } from './problem.mjs';
import { root } from './repository.mjs';

await runMain(async () => {
  const env = await prepare();
  await installLocked(join(root, 'site'), env);
  await build(env, ['--filter=@quorate/playground']);
  for (const script of ['tooling/api-docs/api-docs.mjs', 'site/build.mjs']) {
    const { code } = await run(process.execPath, [join(root, script)], { cwd: root, env });
    if (code !== 0) return code;
  }
  return 0;
});
