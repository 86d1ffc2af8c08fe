import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, Server } from 'node:net';
import { createInterface } from 'node:readline';
import { freePorts } from '@quorate/processes';
import { expect, onTestFinished, test, vi } from 'vitest';

test('gives ports that are free, each once, and none that an outgoing connection may take', async () => {
  const [first = 0] = await freePorts(1);
  const taken = createServer();
  // An error means that the port is already in use, which is just as good for this test.
  await new Promise((resolve) => taken.once('error', resolve).listen(first + 2, '127.0.0.1', () => resolve(0)));
  const ports = (await Promise.all(Array.from({ length: 10 }, () => freePorts(3)))).flat();
  await new Promise<void>((resolve) => void taken.close(() => resolve()));
  expect(new Set([first, ...ports]).size).toBe(31);
  expect(ports).not.toContain(first + 2);
  expect(Math.max(...ports)).toBeLessThan(32_768);
});

test('gives no port to two processes that begin their search at the same port', async () => {
  const program = `
    Object.defineProperty(process, 'pid', { value: 1 });
    const { freePorts } = await import('@quorate/processes');
    console.log(JSON.stringify(await freePorts(120)));
    process.stdin.resume();`;
  const ports: number[] = [];
  for (let i = 0; i < 2; i++) {
    const child = spawn(process.execPath, ['--input-type=module', '-e', program], { cwd: import.meta.dirname });
    onTestFinished(() => void child.kill());
    const [line] = await once(createInterface(child.stdout), 'line');
    ports.push(...JSON.parse(line));
  }
  expect(new Set(ports).size).toBe(240);
});

test('skips a range of ports that the system has reserved', async () => {
  const [first = 0] = await freePorts(1);
  const isReserved = (port: number): boolean => port > first && port <= first + 100;
  const realListen = Reflect.get(Server.prototype, 'listen') as () => Server;
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...given: unknown[]) {
    if (!isReserved((given[0] as { port: number }).port))
      return Reflect.apply<Server, unknown[], Server>(realListen, this, given);
    setImmediate(() => this.emit('error', Object.assign(new Error('EACCES'), { code: 'EACCES' })));
    return this;
  });
  onTestFinished(() => listen.mockRestore());
  expect((await freePorts(3)).map(isReserved)).toEqual([false, false, false]);
});
