/**
 * What `quorate-sim view` needs of the playground: its links, its runs, and a recorder for other runs. The page itself is in the
 * folder `dist/site` of this package.
 *
 * @packageDocumentation
 */

export { Recorder } from './recording/recorder.ts';
export type { Recording } from './recording/recording.ts';
export { formatLink, parseLink } from './scenario/link.ts';
export type { Link } from './scenario/link.ts';
export { runScenario } from './scenario/run-scenario.ts';
export type { ProtocolName, ScenarioOptions } from './scenario/run-scenario.ts';
export type { Scenario } from './scenario/scenario.ts';
