import type { CoreMember } from '../group/core-member.ts';

/** A moment of a protocol that is visible from outside. It has come when the value changes to another one than undefined. */
export type Moment = <M>(member: CoreMember<M>) => unknown;

/** A vote, a promise or a new epoch is written or becomes durable; an election is won; the winner has recovered the log. */
export const electionMoments: readonly Moment[] = [
  ({ disk }) => disk.latest.hardState,
  ({ disk }) => disk.durable.hardState,
  ({ status: { role } }) => (role.role === 'leader' ? role.epoch.round : undefined),
  ({ status: { role } }) => (role.ready ? role.epoch.round : undefined),
];

const acknowledgement: Moment = ({ role, appliedIndex }) => (role === 'leader' ? appliedIndex : undefined);

/** The moments to draw from. A fault does the most harm just after a client was acknowledged, so that moment is listed several times. */
export const allMoments: readonly Moment[] = [
  ...electionMoments,
  // An entry is written, or becomes durable.
  ({ disk, status }) => disk.latest.entries.get(status.last),
  ({ disk, status }) => disk.durable.entries.get(status.last),
  // A snapshot is installed, or a change of members takes its next step.
  ({ disk, configs }) => `${disk.latest.snapshot?.index} ${configs.length}`,
  ...Array.from({ length: 4 }, () => acknowledgement),
];
