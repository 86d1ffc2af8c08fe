import type { OwnWorkload } from '../../config/describe-config.ts';
import type { WorkloadSettings } from '../../report/result/cell.ts';
import { lockWorkload } from './lock-workload.ts';
import { storeWorkload } from './store-workload.ts';
import { serviceOf } from './workload.ts';
import type { Workload, WorkloadSizes } from './workload.ts';

/** Creates the named workload of either service. */
export function workloadNamed(name: string, sizes: WorkloadSizes): Workload {
  return serviceOf(name) === 'lock' ? lockWorkload(name, sizes) : storeWorkload(name, sizes);
}

/** Describes a workload that a config defines. */
export function ownSettings(name: string, { text, readShare }: OwnWorkload): WorkloadSettings {
  return { name, text, keyBytes: 0, valueBytes: 0, keys: 0, readShare, own: true };
}
