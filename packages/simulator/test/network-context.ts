import { crc32 } from 'node:zlib';
import { decodeText, encodeText } from '@quorate/interface';
import type { Admission, LinkId, Transport, TransportHandlers } from '@quorate/interface';
import { MemberClock } from '../src/member-clock.ts';
import { calmNetwork } from '../src/network/network-faults.ts';
import type { NetworkFaults } from '../src/network/network-faults.ts';
import type { SimProcess } from '../src/process.ts';
import { World } from '../src/world.ts';

/** One end of a network, with a log of all calls of its handlers. */
export interface End {
  readonly machine: number;
  readonly process: SimProcess;
  readonly transport: Transport;
  readonly log: string[];
  readonly links: Map<LinkId, number>;
}

export class SimulationContext {
  readonly world: World;
  readonly faults: NetworkFaults;
  readonly ends: End[] = [];

  constructor(
    options: {
      delivery?: 'fifo' | 'datagram';
      numbered?: boolean;
      faults?: Partial<NetworkFaults>;
      idleMs?: number;
      queueBytes?: number;
      distancesMs?: readonly (readonly number[])[];
    } = {},
  ) {
    this.faults = { ...calmNetwork(), ...options.faults };
    this.world = new World({
      seed: 5,
      crc32: (bytes, seed) => crc32(bytes, seed),
      loop: { inputsPerTurn: 8, turnMs: 0, lookMs: 0 },
      network: {
        faults: this.faults,
        delivery: options.delivery ?? 'fifo',
        numbered: options.numbered ?? false,
        idleMs: options.idleMs ?? 1000,
        queueBytes: options.queueBytes ?? 1e6,
        ...(options.distancesMs && { distancesMs: options.distancesMs }),
      },
    });
  }

  start(machine: number, incarnation = 1): End {
    const { world } = this;
    const process = world.process(new MemberClock(world.time.nowMs, 0, 0), (error) => {
      throw error;
    });
    const transport = world.network.transport(process, machine, `sim://${machine}`);
    const end: End = { machine, process, transport, log: [], links: new Map() };
    const handlers: TransportHandlers = {
      hello: encodeText(`${machine}/${incarnation}`),
      self: machine,
      admit: (hello): Admission => {
        const [peer = 0, peerIncarnation = 0] = (decodeText(hello) ?? '').split('/').map(Number);
        return peer === 9 ? { refuse: 'E_NOT_MEMBER: 9 is nobody' } : { peer, kind: 'member', incarnation: peerIncarnation };
      },
      linkUp: (peer, link) => {
        end.links.set(link, peer);
        end.log.push(`up ${peer}`);
      },
      linkDown: (peer, link, reason) => {
        end.links.delete(link);
        end.log.push(`down ${peer}: ${reason}`);
      },
      frame: (link, frame) => end.log.push(`${end.links.get(link)}> ${decodeText(frame) ?? 'bytes'}`),
      drained: () => end.log.push('drained'),
      trouble: (_peer, text) => end.log.push(text),
    };
    process.input(() => transport.start(handlers, () => undefined));
    this.ends[machine] = end;
    return end;
  }

  /** Creates ends that all dial each other. */
  mesh(...machines: number[]): End[] {
    const ends = machines.map((machine) => this.start(machine));
    const peers = machines.map((id) => ({ id, urls: [`sim://${id}`] }));
    for (const end of ends) end.process.input(() => end.transport.setPeers(peers.filter(({ id }) => id !== end.machine)));
    this.pass(500);
    return ends;
  }

  pass(ms: number): void {
    this.world.time.runUntil(this.world.time.nowMs + ms);
  }

  send(from: End, to: number, text: string, lane: 'control' | 'log' | 'bulk' = 'log'): boolean {
    for (const [link, peer] of from.links) if (peer === to) return from.transport.send(link, lane, [encodeText(text)]);
    return false;
  }
}
