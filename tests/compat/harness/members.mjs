// The released programs import these functions, so their names, arguments and results must stay as they are.
export { ask } from './clients/ask.mjs';
export { post } from './clients/http.mjs';
export { run, startMember } from './processes.mjs';
export { until } from './until.mjs';
