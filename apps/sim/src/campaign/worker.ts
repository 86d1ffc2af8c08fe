import { parentPort } from 'node:worker_threads';
import { perform } from './perform.ts';
import type { Task } from './task.ts';

// The entry point of a worker thread. It runs one task at a time, and keeps only the loaded config between tasks. A rejection
// ends the thread, which the pool reports as a failure of the task.
parentPort?.on('message', (task: Task) => void perform(task).then((answer) => parentPort?.postMessage(answer, [])));
