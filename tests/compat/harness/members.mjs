// The programs among the fixtures import these functions.
export { ask } from './clients/ask.mjs';
export { http, post } from './clients/http.mjs';
export { run, startMember, succeeds } from './processes.mjs';
export { until } from './until.mjs';
