import type { Recording } from '../../src/recording/recording.ts';
import type { ProtocolName } from '../../src/scenario/run-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';

/** A run for the worker. The page can start once it has the time until `firstMs`. */
export interface Job {
  readonly scenario: Scenario;
  readonly protocols: readonly ProtocolName[];
  readonly firstMs: number;
}

/** The beginning of one lane's run, or all of it. */
export interface Answer {
  readonly lane: number;
  readonly recording: Recording;
  readonly isWhole: boolean;
}

/** Runs scenarios in a worker. */
export class Runner {
  private worker: Worker | undefined;
  private isBusy = false;

  /** Replaces the job in progress. */
  run(job: Job, onAnswer: (answer: Answer) => void, onError: (text: string) => void): void {
    this.cancel();
    // An idle worker is used again, because its code is already optimised.
    const worker = (this.worker ??= new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }));
    this.isBusy = true;
    worker.onmessage = ({ data }: MessageEvent<Answer>) => {
      this.isBusy = !data.isWhole || data.lane < job.protocols.length - 1;
      onAnswer(data);
    };
    worker.onerror = ({ message }) => {
      this.cancel();
      onError(message ?? 'its worker could not be loaded');
    };
    worker.postMessage(job);
  }

  cancel(): void {
    if (!this.isBusy || this.worker === undefined) return;
    this.worker.onmessage = null;
    this.worker.terminate();
    this.worker = undefined;
    this.isBusy = false;
  }
}
