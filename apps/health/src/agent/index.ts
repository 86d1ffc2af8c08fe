/**
 * The health-check service without sockets: its state machine, and the agent that probes and fails over. The simulator runs both.
 *
 * @packageDocumentation
 */

export type { Command } from '../machine/commands.ts';
export { healthStateMachine } from '../machine/health-state-machine.ts';
export type { HealthStateMachine } from '../machine/health-state-machine.ts';
export { submit } from './member.ts';
export type { Member } from './member.ts';
export type { Dial } from './redis/dial.ts';
export { startAgent } from './start-agent.ts';
export type { Agent } from './start-agent.ts';
