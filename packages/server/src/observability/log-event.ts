import type { NodeEvent } from '@quorate/groups';
import type { MemberId } from '@quorate/interface';
import type { Logger } from './logger.ts';

/** Logs an event of a member or of a node's directory. Of a node's groups, which may be thousands, it logs only the messages. */
export function logEvent(logger: Logger, event: NodeEvent, nameOf: (id: MemberId) => string): void {
  const { group } = event;
  if (group !== undefined) {
    if (event.type === 'log') logger[event.level](event.text, { group });
    return;
  }
  switch (event.type) {
    case 'log':
      logger[event.level](event.text, event.peer === undefined ? {} : { member: nameOf(event.peer) });
      break;
    case 'link':
      logger.info(`link ${event.stage}`, { member: nameOf(event.peer), link: event.link, reason: event.reason });
      break;
    case 'role': {
      const { role, epoch, leader, ready, settled } = event.role;
      logger.info('role', {
        role,
        epoch: epoch.round,
        leader: leader === undefined ? 'none' : nameOf(leader),
        ready,
        settled,
      });
      break;
    }
    case 'snapshot':
      logger.info('snapshot', { stage: event.stage, index: event.meta.index, bytes: event.meta.bytes });
      break;
    case 'config':
      logger.info('configuration', {
        stage: event.stage,
        id: event.config.id,
        index: event.index,
        voters: (event.config.next ?? event.config).voters.map(nameOf).join(','),
      });
      break;
    default:
      break;
  }
}
