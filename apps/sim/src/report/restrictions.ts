/** Faults that no plan contains. A clean report says nothing about them. */
export const restrictions: readonly string[] = [
  'bit rot in the last batch of a journal: recovery could not tell it from a torn write',
  'a torn batch whose end mark is whole, for the same reason',
  'damaged disks of a majority: damaged entries are not repaired from other members yet, so a member with a damaged disk stays out',
  'members that join or leave, in seeds below 1000000 and in even ones from 2000000',
  'commands without a session that clients send twice: only sessions promise that a repeated command acts once',
];
