const mostIds = 1024;

/** The streams that the server has reset. Frames that were under way on them must be ignored (RFC 9113 §5.1). */
export class ResetStreams {
  private readonly ids = new Set<number>();
  /** Any stream up to this one may have been reset. */
  private forgottenId = 0;

  add(id: number): void {
    if (this.ids.size >= mostIds) {
      this.forgottenId = Math.max(this.forgottenId, ...this.ids);
      this.ids.clear();
    }
    this.ids.add(id);
  }

  mayHave(id: number): boolean {
    return id <= this.forgottenId || this.ids.has(id);
  }
}
