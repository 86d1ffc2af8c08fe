const smallCommandBytes = 256;
/** The fraction of the limit that each of the two stages may add. */
const stageShare = 1 / 8;

/**
 * Lets deletes through to a full state that cannot tell them from other commands. Small commands pass until they have grown the
 * state by a fraction of its limit. Those were no deletes then, so clearly shorter ones get a second chance.
 */
export class DeleteReserve {
  private maxBytes = smallCommandBytes;
  private endShare: number | undefined;
  private commands = 0;
  private bytes = 0;

  /** `share` is the used fraction of the limit. */
  admits(commandBytes: number, share: number): boolean {
    if (share >= (this.endShare ?? Infinity) && this.maxBytes === smallCommandBytes) {
      this.maxBytes = (0.9 * this.bytes) / this.commands;
      this.endShare = undefined;
    }
    if (commandBytes > this.maxBytes) return false;
    this.endShare ??= share + stageShare;
    this.commands += 1;
    this.bytes += commandBytes;
    return share < this.endShare;
  }
}
