import { RequestChild } from '../child/request-child.ts';
import type { ChildOptions } from '../child/request-child.ts';
import type { LoadRequests } from './load-plan.ts';

/** Runs a load in a child process, so that it does not share an event loop with the measuring code. */
export class LoadGenerator extends RequestChild<LoadRequests> {
  constructor(guard?: ChildOptions['guard']) {
    super({ module: 'measure/load/load-process', name: 'the load process', guard });
  }
}
