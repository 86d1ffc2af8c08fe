import { flagLines } from './offers/flag-lines.mjs';
import { packageLines } from './offers/package-lines.mjs';
import { servedLines } from './offers/served-lines.mjs';

const services = ['quorate-kv', 'quorate-lock', 'quorate-health', 'quorate-table'];
const tools = ['quorate-sim', 'quorate-bench'];

/** Lists what the build offers by name, as in `offers.txt`: subpaths, commands, flags, variables, error codes, metrics and routes. */
export async function offers() {
  const lines = packageLines();
  for (const command of tools) lines.push(...(await flagLines(command, { isService: false })));
  for (const command of services) lines.push(...(await flagLines(command, { isService: true })), ...(await servedLines(command)));
  return [...new Set(lines)].toSorted((a, b) => (a < b ? -1 : 1));
}
