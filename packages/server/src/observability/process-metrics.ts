import type { NodeHost } from '@quorate/host/node';
import type { Host } from '@quorate/interface';
import { checkListenerOptionNames } from '@quorate/runtime/internal';
import { createMetrics, gauge } from '@quorate/member/internal';
import type { MetricSample } from '@quorate/member/internal';
import { processMemory } from '../service/process-memory.ts';

/** Returns a collector of process metrics: memory, CPU time and, if the host measures it, event-loop lag. */
export function processSamples(host: Host & Partial<NodeHost>): () => Iterable<MetricSample> {
  const startedSeconds = Math.round((host.wallMs() - process.uptime() * 1000) / 1000);
  // Deno and Bun only imitate the functions that report the limits.
  const memory = 'deno' in process.versions || 'bun' in process.versions ? undefined : processMemory();
  return () => {
    const { user, system } = process.cpuUsage();
    const { rss, heapUsed } = process.memoryUsage();
    const lagMs = host.takeWorstLatenessMs?.() ?? Number.NaN;
    return [
      gauge('process_resident_memory_bytes', 'Resident memory.', rss),
      gauge('nodejs_heap_used_bytes', 'JavaScript heap in use.', heapUsed),
      gauge(
        'quorate_memory_limit_bytes',
        'Memory limit of the cgroup, or the memory of the machine if there is none.',
        memory?.totalBytes,
      ),
      gauge('quorate_heap_limit_bytes', 'The limit of the JavaScript heap.', memory?.heapBytes),
      {
        kind: 'counter',
        name: 'process_cpu_seconds_total',
        help: 'User and system processor time.',
        value: (user + system) / 1e6,
      },
      gauge('process_start_time_seconds', 'Start time of the process since the Unix epoch.', startedSeconds),
      gauge('nodejs_eventloop_lag_seconds', 'Longest delay of a timer since the last scrape.', lagMs / 1000),
    ];
  };
}

/** Returns the method `metrics` of an embedded member or node, which adds the metrics of the process to the portable ones. */
export function withProcessMetrics(
  portable: { metrics(): string },
  host: Host,
): (options?: { readonly process?: boolean }) => string {
  const render = portable.metrics.bind(portable);
  let samples: ReturnType<typeof processSamples> | undefined;
  return (options) => {
    checkListenerOptionNames('metrics', options, ['process']);
    const isWanted = options?.process !== false;
    const chosen = [...(samples ??= processSamples(host))()].filter(({ name }) => isWanted || name.startsWith('quorate_'));
    const metrics = createMetrics();
    metrics.collect(() => chosen);
    return render() + metrics.render();
  };
}
