import { RequestChild } from '../child/request-child.ts';
import type { ChildOptions } from '../child/request-child.ts';
import type { LoadRequests } from './load-plan.ts';
import { bundled } from '../child/bundled.ts';

/** Runs a load in a child process, so that it does not share an event loop with the measuring code. */
export class LoadGenerator extends RequestChild<LoadRequests> {
  constructor(guard?: ChildOptions['guard']) {
    const module = 'measure/load/load-process';
    super({ module: guard === undefined ? bundled(module) : module, name: 'the load process', guard });
  }
}
