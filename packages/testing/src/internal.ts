// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { leftOutOf, sizesOf, builtInProtocols, multiPaxosOptions, planOf } from './fuzz/simulation/protocols.ts';
export { blamedOnCore } from './fuzz/simulation/core-blame.ts';
export { Fuzzer } from './fuzz/fuzzer.ts';
export { assembly, simulationSetup } from './fuzz/simulation/setup.ts';
