import type { Setting } from '../setting.ts';
import { includes } from './data.ts';
import type { RoleChange } from './network.ts';
import type { RedisServer } from './server.ts';

/** Checks that the members give up a server's data only after a failover that was needed, or after an operator's decision. */
export class LossCheck {
  private readonly setting: Setting;
  /** For each server whose data was given up: until when. */
  private readonly givenUpUntilMs = new Map<RedisServer, number>();

  constructor(setting: Setting) {
    this.setting = setting;
  }

  /** Takes the servers that the newest state of the log calls deposed. */
  deposed(servers: readonly RedisServer[]): void {
    const { nowMs } = this.setting.world.time;
    for (const [server, untilMs] of this.givenUpUntilMs) this.givenUpUntilMs.set(server, Math.min(untilMs, nowMs));
    for (const server of servers) this.givenUpUntilMs.set(server, Infinity);
  }

  /** A failover has been planned because the primary has restarted. */
  replacing(primary: RedisServer, candidate: RedisServer): void {
    if (primary.hasRestartedBadly || primary.primary !== undefined || !includes(primary.data, candidate.data)) return;
    this.setting.violate('decided-roles', `${primary.host} is replaced because of a restart that kept all its data`);
  }

  /** A server is about to be told to follow another one. */
  demoting({ server, target, member, dialedMs }: RoleChange): void {
    if (server.primary !== undefined || target === undefined || (this.givenUpUntilMs.get(server) ?? -1) >= dialedMs) return;
    // The target may have lost its data while the order was on its way.
    if (includes(target.data, server.data) || target.replacedDataMs >= dialedMs) return;
    this.setting.violate(
      'decided-roles',
      `member ${member} has demoted ${server.host}, which has writes of its own and was not deposed`,
    );
  }
}
