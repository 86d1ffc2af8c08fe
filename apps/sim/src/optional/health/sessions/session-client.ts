import { encodeText } from '@quorate/interface';
import { pick } from '../../../workloads/pick.ts';
import type { HealthClient } from '../client.ts';
import { serviceChecks } from '../services.ts';
import type { SessionCheck } from './session-check.ts';

/** Takes one session after another. It acquires keys, writes and releases them, and then destroys or abandons the session. */
export class SessionClient {
  private readonly client: HealthClient;
  private readonly check: SessionCheck;
  private readonly keys: readonly string[];
  private session: { readonly id: string; readonly ttlMs: number } | undefined;
  private lastAcquired: string | undefined;
  private serial = 0;

  constructor(client: HealthClient, check: SessionCheck, keys: readonly string[]) {
    this.client = client;
    this.check = check;
    this.keys = keys;
  }

  act(): void {
    const { client, session } = this;
    if (session === undefined) return this.create();
    const roll = client.random();
    if (roll < 0.2) return this.renew(session.id);
    if (roll < 0.9) return this.write(session.id);
    this.session = undefined;
    if (roll < 0.95) return client.submit({ op: 'destroySession', id: session.id });
    if (roll < 0.98 && session.ttlMs > 0) this.renewLate(session.id, session.ttlMs);
  }

  /** Returns a text that no other call uses, and that is valid Base64. */
  private unique(): string {
    return `c${this.client.machine.machine}x${++this.serial}`.padEnd(12, 'z');
  }

  private create(): void {
    const { client } = this;
    const { random } = client;
    const ttlMs = pick([200, 200, 500, 1000], random());
    const session = {
      id: this.unique(),
      name: '',
      node: client.node,
      lockDelayMs: pick([0, 1, 100, 600], random()),
      behavior: pick(['release', 'delete'] as const, random()),
      ttl: `${ttlMs}ms`,
      ttlMs,
      nodeChecks: random() < 0.5 ? ['serfHealth'] : [],
      serviceChecks: random() < 0.3 ? [pick(serviceChecks, random()).id] : [],
    };
    client.submit({ op: 'createSession', session }, (refusal, sentMs) => {
      if (refusal !== undefined) return;
      this.session = session;
      this.check.acknowledged(session.id, sentMs);
    });
  }

  private renew(id: string): void {
    this.client.submit({ op: 'renewSession', id }, (session, sentMs) => {
      if (session !== undefined) this.check.acknowledged(id, sentMs);
      else if (this.session?.id === id) this.session = undefined;
    });
  }

  /** Sends a last renewal that races with the expiry. */
  private renewLate(id: string, ttlMs: number): void {
    const { client } = this;
    const { host } = client.machine.process;
    client.submit({ op: 'renewSession', id }, (session, sentMs) => {
      if (session === undefined) return;
      this.check.acknowledged(id, sentMs);
      host.at(host.monotonicMs() + 2 * ttlMs - 10 * client.random(), () => this.renew(id));
    });
  }

  private write(session: string): void {
    const { client } = this;
    const value = this.unique();
    const kind = pick(['lock', 'lock', 'lock', 'unlock', 'set', 'fenced'] as const, client.random());
    const key = (kind !== 'lock' && kind !== 'set' && this.lastAcquired) || pick(this.keys, client.random());
    if (kind === 'fenced') {
      const operations = [
        { verb: 'check-session', key, session },
        { verb: 'set', key: `data/${key}`, value },
      ] as const;
      return client.submit({ op: 'transact', operations }, (reply) =>
        this.check.answered(value, (reply as { readonly failures: readonly unknown[] }).failures.length === 0),
      );
    }
    client.submit({ op: 'writeKey', verb: kind, key, value, session }, (failure) => {
      this.check.answered(value, failure === undefined);
      if (kind === 'lock' && failure === undefined) this.lastAcquired = key;
      if (failure === 'invalid-session') this.session = undefined;
    });
  }
}

const writePrefix = encodeText('{"op":"writeKey"');

/** True for the write of a single key, whose value no other command has. */
export function isKeyWrite(command: Uint8Array): boolean {
  return writePrefix.every((byte, i) => command[i] === byte);
}
