/**
 * The health-check service without sockets: its state machine, and the agent that probes and fails over. The simulator runs both.
 *
 * @packageDocumentation
 */

export { healthStateMachine } from '../machine/health-state-machine.ts';
export type { HealthStateMachine } from '../machine/health-state-machine.ts';
export type { Member } from './member.ts';
