// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { type Member, submit } from './agent/member.ts';
export type { Dial } from './agent/redis/dial.ts';
export { type Agent, startAgent } from './agent/start-agent.ts';
export type { Command } from './machine/commands.ts';
export { healthStateMachine, type HealthStateMachine } from './machine/health-state-machine.ts';
