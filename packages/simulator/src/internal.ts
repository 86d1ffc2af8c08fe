// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { nextInstant, TimeDriver } from './awaiting/time-driver.ts';
export { nodeUrl, VirtualNodes } from './awaiting/virtual-nodes.ts';
export type { NetworkOptions } from './awaiting/virtual-nodes.ts';
export { noDiskCounts } from './disk/disk-events.ts';
export { createMachinesWithVolumes } from './machines.ts';
export type { BootWithVolume, MachinesWithVolumes } from './machines.ts';
export { platformRules, windowsDisk } from './disk/windows-disk.ts';
export { withoutWindows, withWindows } from './plan/with-windows.ts';
export { brokenMutationRule, mutationError } from './invariants/fail-stop.ts';
export { chargeCalls } from './call-costs.ts';
export { checkLeadership, leadershipOf } from './load/leadership.ts';
export { isUndisturbed } from './load/undisturbed.ts';
export { withRoomForLoad } from './plan/with-load.ts';
export { slowMemberRoomMs } from './plan/with-slow-member.ts';
export { throttlePeriodMs } from './faults/slow-member.ts';
