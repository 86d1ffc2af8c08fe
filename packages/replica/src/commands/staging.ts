import { ConsensusError } from '@quorate/interface';
import { envelopeBytes, EnvelopeStamper, patchEnvelopeVersion } from '../apply/envelope.ts';
import type { EnvelopeKind } from '../apply/envelope.ts';
import type { Uses } from '../components.ts';
import { featureOfEntry } from '../features/feature-table.ts';
import { CommandSlab } from './command-slab.ts';
import type { Forwarding } from './forwarding.ts';
import type { PatchParts, PatchProposals } from './patch-proposals.ts';
import { isChecked } from './preloading.ts';
import { prepareCommand } from './prepare-command.ts';
import { RunBuilder } from './run-builder.ts';
import { waiterFlags } from './waiters.ts';

type StagingParts<M> = PatchParts<M> & { readonly forwarding: Uses<Forwarding<M>, 'commandAt'> };

/** The buffers in which a member collects commands, and in which a leader turns them into entries. */
export class Staging<M> {
  readonly slab: CommandSlab;
  readonly stamper: EnvelopeStamper = new EnvelopeStamper();
  readonly builder: RunBuilder;
  private readonly parts: StagingParts<M>;
  private readonly patches: PatchProposals<M> | undefined;

  constructor(parts: StagingParts<M>, patches: PatchProposals<M> | undefined, slabBytes: number | undefined) {
    this.parts = parts;
    this.patches = patches;
    this.slab = new CommandSlab(slabBytes);
    this.builder = new RunBuilder(parts.member.options.host.crc32);
  }

  /**
   * Stamps one command in place, lets the state machine prepare it, and adds it to the batch. Returns an error if `prepare`
   * fails, the command would enlarge a full state, or a member could not read it.
   */
  addStamped(
    chunk: Uint8Array,
    start: number,
    length: number,
    stamp: { clusterMs: number; wallMs: number },
    flags = 0,
  ): ConsensusError | undefined {
    const { member, features, disk } = this.parts;
    const isLimited = member.memory.isFull || disk.isLimiting;
    const { memory } = member;
    const { patches } = this;
    const prepares = member.options.stateMachine.prepare !== undefined;
    this.stamper.stamp(chunk, stamp.clusterMs, stamp.wallMs, start);
    const kind = chunk[start + 1] as EnvelopeKind;
    const feature = featureOfEntry[kind];
    const obstacle = feature && features.entryObstacle(feature);
    if (obstacle !== undefined) return member.error('E_VERSION', obstacle, 'not-applied');
    if (!(prepares || isLimited) || !isChecked(kind, flags)) {
      memory.proposed(length - envelopeBytes(kind));
      this.builder.add(chunk, start, length);
      return undefined;
    }
    const envelope = chunk.subarray(start, start + length);
    const headBytes = this.parts.forwarding.commandAt(envelope);
    const command = chunk.subarray(start + headBytes, start + length);
    const patch = patches?.isOn === true ? patches.prepare(envelope, stamp, (flags & waiterFlags.late) !== 0) : undefined;
    const prepared = patch ?? prepareCommand(this.parts, command, stamp);
    if (prepared instanceof ConsensusError) return prepared;
    memory.proposed(prepared.length);
    if (prepared === command) {
      this.builder.add(chunk, start, length);
      return undefined;
    }
    this.slab.reserve(headBytes + prepared.length);
    this.slab.chunk.set(chunk.subarray(start, start + headBytes), this.slab.start);
    if (patch !== undefined) this.slab.chunk[this.slab.start] = patchEnvelopeVersion;
    this.slab.chunk.set(prepared, this.slab.start + headBytes);
    this.builder.add(this.slab.chunk, this.slab.start, headBytes + prepared.length);
    return undefined;
  }
}
