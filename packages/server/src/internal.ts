// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { probeRoutes } from './api/built-in-routes.ts';
export { routeTable, type FoundPath } from './api/route-table.ts';
export { connectionFlags, fileFlag, readEndpoint } from './cli/connection-flags.ts';
export { sendError, sendJson } from './http/bodies.ts';
export { deferSignals, endBy, onInterruption } from './offline/interruption.ts';
export { spareMemory, stateLimit } from './service/state-memory.ts';
export { refuseRequest } from './http/refuse-request.ts';
