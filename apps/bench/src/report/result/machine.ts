/** The machine on which a result was measured. */
export interface Machine {
  readonly cpuModel: string;
  /** Cores that this process may use. */
  readonly cores: number;
  readonly memoryBytes: number;
  /** Such as `Linux 6.1.0 x64`. */
  readonly system: string;
  readonly node: string;
  /** The frequency governor of the first core, such as `performance`. Undefined if the system does not report it. */
  readonly cpuGovernor: string | undefined;
  /** True if the CPU reports a hypervisor, which may acknowledge syncs without performing them. */
  readonly virtual: boolean | undefined;
  /** The file system that holds the data directories, such as `ext4`. */
  readonly fileSystem: string | undefined;
  /** The one-minute load average before the run started. */
  readonly loadAverage: number;
}

/** A host on which members ran. */
export interface MeasuredHost {
  readonly name: string;
  readonly address: string;
  readonly machine: Machine;
  /** The median time of a small write and its sync. Absent in older results. */
  readonly syncMs?: number;
  /** The time of a TCP handshake with it: from the load generator, and then from each host. */
  readonly roundTripsMs: readonly number[];
}

/** What the timers of a machine took, if they fire only at ticks of several milliseconds. Times are medians in an idle process. */
export interface CoarseTimers {
  /** The time that a timer of 1 ms took. */
  readonly tickMs: number;
  /** The longest round trip of each distance in the run. */
  readonly roundTrips: readonly { readonly askedMs: number; readonly tookMs: number }[];
}
