import { rm } from 'node:fs/promises';

// At the first removal, Node keeps the functions of `node:fs` for all later removals. If a test had replaced those functions at that
// moment, the replacements would stay in use, because test files share a process.
await rm(new URL('absent', import.meta.url), { force: true });
