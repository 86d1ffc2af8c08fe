// Makes the process believe that its cgroup has `bytes` of memory.
import process from 'node:process';

process.constrainedMemory = () => Number(new URL(import.meta.url).searchParams.get('bytes'));
