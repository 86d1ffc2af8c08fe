import fs from 'node:fs';

/** The process that a lock file names. Older versions write and read only the first three fields. */
export interface LockHolder {
  readonly pid: number;
  /** The start time of the process in clock ticks since boot. It is needed because process ids are reused. */
  readonly start: string;
  /** The boot id of the machine. */
  readonly boot: string;
  /**
   * A name that is unique to this acquisition of the lock. The holder's liveness socket is in a directory of this name beside the
   * lock file.
   */
  readonly socketDir: string;
  /** The device number of the file system that holds the socket, or undefined if there is none or it needs a link. */
  readonly device: number | undefined;
  /** How often the holder has renewed its lease, or undefined if it needs no lease. */
  readonly renewals: number | undefined;
}

const renewalDigits = 12;

/** The fields by which other processes identify this one. */
export function thisProcess(): Pick<LockHolder, 'pid' | 'start' | 'boot'> {
  const { pid } = process;
  return { pid, start: statusOf(pid)?.start ?? '-', boot: bootOf() };
}

/** Encodes a holder as one line. The renewal count comes last and has a fixed width, so that it can be overwritten in place. */
export function encodeHolder({ pid, start, boot, socketDir, device, renewals }: LockHolder): string {
  const count = renewals === undefined ? '-' : String(renewals).padStart(renewalDigits, '0');
  return `${pid} ${start} ${boot} ${socketDir} ${device ?? '-'} ${count}\n`;
}

/** Decodes the line of a lock file. Malformed text yields the process id 0 or NaN, which counts as not running. */
export function decodeHolder(text: string): LockHolder {
  const [pid, start = '-', boot = '', socketDir = '-', device = '-', renewals = '-'] = text.trim().split(' ');
  const numberOf = (field: string): number | undefined => (field === '-' ? undefined : Number(field));
  return { pid: Number(pid), start, boot, socketDir, device: numberOf(device), renewals: numberOf(renewals) };
}

/** Returns true if the holder's process is running, as far as this process can see. A zombie counts as dead. */
export function isRunning({ pid, start }: LockHolder): boolean {
  if (!Number.isInteger(pid) || pid < 1) return false;
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false;
  }
  const status = statusOf(pid);
  return status === undefined || (status.start === start && !status.isZombie);
}

/** Reads a process's status from /proc, or returns undefined if that is not available. */
function statusOf(pid: number): { readonly start: string; readonly isZombie: boolean } | undefined {
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The program's name, in parentheses, may contain any characters. The state follows it, and the start time 19 fields later.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return { start: fields[19] ?? '-', isZombie: fields[0] === 'Z' || fields[0] === 'X' };
  } catch {
    return undefined;
  }
}

function bootOf(): string {
  try {
    return fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return '-';
  }
}
