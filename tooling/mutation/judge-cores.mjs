// Tests `quorate-sim check` with the wrong and the correct cores. Arguments: the ids to try; by default, all.
import process from 'node:process';
import { bundleCore, correctCores, loadCore, readWrongCores } from './wrong-cores/collection.mjs';
import { harmOf } from './wrong-cores/harm.mjs';
import { verdictOn } from './wrong-cores/verdict.mjs';

const ids = process.argv.slice(2);
const all = [...readWrongCores(), ...correctCores];
const unknown = ids.find((id) => !all.some((variant) => variant.id === id));
if (unknown !== undefined) {
  process.stderr.write(`There is no core "${unknown}". Name some of: ${all.map(({ id }) => id).join(' ')}\n`);
  process.exit(64);
}
for (const variant of all.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
  const { isRight, text } = await judge(variant);
  process.stdout.write(`${isRight ? 'ok  ' : 'FAIL'} ${variant.id}: ${text}\n`);
  if (!isRight) process.exitCode = 1;
}

async function judge(variant) {
  const { story, area, diff } = variant;
  const parts = await bundleCore(variant);
  let harm = 'it is correct';
  if (diff !== undefined) {
    const control = await loadCore(await bundleCore({ id: area, area }));
    if (harmOf(control, story) !== undefined) return { isRight: false, text: 'its story also fails without the mistake' };
    harm = harmOf(await loadCore(parts), story);
    if (harm === undefined) return { isRight: false, text: 'its story shows no harm' };
  }
  const { status, verdict, failure, cpuSeconds } = verdictOn(parts);
  const found = failure === undefined ? '' : `, in the stage "${failure.stage}"`;
  const isRight = diff === undefined ? status === 0 : status === 1 && verdict === 'violations';
  return { isRight, text: `${harm}; check says ${verdict} after ${cpuSeconds.toFixed(0)} CPU s${found}` };
}
