import process from 'node:process';
import workers from 'node:worker_threads';

/** Loads the module at `url` into the journal's thread too, which has its own `node:fs` and inherits no flags. */
export function preloadInThreads(url) {
  workers.Worker = class extends workers.Worker {
    constructor(source, options) {
      if (options?.eval !== true) super(source, options);
      else super(`import(${JSON.stringify(url)}).then(() => {${source}});`, { ...options, argv: process.argv.slice(2) });
    }
  };
}
