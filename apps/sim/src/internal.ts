// Shared with the other packages of Quorate. Not for users: any release may change these names.
// The tests in browsers run seeds through this entry, so it must load none of Node's modules.
export { protocolNamed, protocolNames } from './protocols.ts';
export { planOf, runSeed } from './run-seed.ts';
