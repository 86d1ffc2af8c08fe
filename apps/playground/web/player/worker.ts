import { runScenario } from '../../src/scenario/run-scenario.ts';
import type { Answer, Job } from './runner.ts';

// A run blocks its thread. The part that the page needs first is run on its own, so that playback starts before the rest is known.
// One worker serves all lanes, because they share most of their code, which each worker would have to compile and optimise again.
addEventListener('message', ({ data: { scenario, protocols, firstMs } }: MessageEvent<Job>) => {
  for (const untilMs of firstMs < scenario.seconds * 500 ? [firstMs, undefined] : [undefined])
    for (const [lane, protocol] of protocols.entries())
      postMessage({
        lane,
        recording: runScenario(scenario, protocol, { untilMs }),
        isWhole: untilMs === undefined,
      } satisfies Answer);
});
