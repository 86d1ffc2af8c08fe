// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { leftOutOf, sizesOf } from './fuzz/simulation/protocols.ts';
export { blamedOnCore } from './fuzz/simulation/core-blame.ts';
