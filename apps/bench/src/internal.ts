// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { createCluster } from './systems/processes/launcher.ts';
export type { LaunchedCluster, LaunchedMember, LaunchOptions, ServiceProgram } from './systems/processes/launcher.ts';
