import { invariant } from '@quorate/interface';
import { MemberRuntime } from '../member-runtime.ts';
import type { Replica } from '../replica.ts';
import type { MemoryGate } from './memory-gate.ts';

/** Returns the part of a replica that limits its memory. */
export function memoryGateOf(replica: Replica): Pick<MemoryGate, 'countIds' | 'installLimit' | 'limitBy' | 'report' | 'use'> {
  invariant(replica instanceof MemberRuntime, 'only a replica from createReplica has a memory gate');
  return replica.parts.member.memory;
}
