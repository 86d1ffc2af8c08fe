/** What a byte of a command is assumed to add to a state, unless measurements show more. */
export const growthPerByte = 8;
const initialBytes = 512;
/** The window opens by this multiple of the commands whose effect has been measured. */
const openingFactor = 16;

/**
 * Estimates how many bytes of commands would fill a state's memory limit, because a short command may add much to the state. Like
 * TCP's slow start, the estimate begins low and rises with each measurement, up to what the measured growth allows.
 */
export class GrowthWindow {
  bytes: number = initialBytes;
  /** What a byte of a command added to the state between the last two measurements, but at least `growthPerByte`. */
  growth: number = growthPerByte;
  private unmeasuredBytes = 0;
  /** Undefined if a snapshot has replaced the state since the last measurement. */
  private lastUseBytes: number | undefined;

  /** True if only a measurement lets enough commands through. */
  get needsMeasurement(): boolean {
    return 2 * this.unmeasuredBytes >= this.bytes;
  }

  applied(commandBytes: number): void {
    this.unmeasuredBytes += commandBytes;
  }

  replaced(): void {
    this.lastUseBytes = undefined;
  }

  /** `useBytes` is the use of the state, scaled so that `limitBytes` means full. */
  measured(useBytes: number, limitBytes: number): void {
    if (this.lastUseBytes !== undefined && this.unmeasuredBytes > 0) {
      this.growth = Math.max((useBytes - this.lastUseBytes) / this.unmeasuredBytes, growthPerByte);
      this.bytes = Math.min(this.bytes + openingFactor * this.unmeasuredBytes, limitBytes / this.growth);
    }
    this.lastUseBytes = useBytes;
    this.unmeasuredBytes = 0;
  }
}
