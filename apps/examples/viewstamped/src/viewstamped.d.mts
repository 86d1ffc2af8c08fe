import type { defineProtocol } from '@quorate/replicated-log/kit';

/** Viewstamped Replication as a module of parts: its `core` and its `codec`. */
declare const viewstamped: ReturnType<typeof defineProtocol>;
export default viewstamped;
