import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { openLog } from '../../src/observability/log-outputs.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-log-'));
afterAll(() => rmSync(folder, { recursive: true }));

const messagesIn = (text: string): string[] => text.match(/\w+$/gmu) ?? [];

function logTo(logOutputs: readonly string[]) {
  const streams = { stdout: '', stderr: '' };
  const log = openLog(
    { logFormat: 'text', logLevel: 'warn', logOutputs },
    { stdout: (text) => void (streams.stdout += text), stderr: (text) => void (streams.stderr += text) },
  );
  if (!('logger' in log)) return log.text;
  log.logger.info('chatter');
  log.logger.warn('warning');
  log.logger.error('failure');
  log.close();
  return { stdout: messagesIn(streams.stdout), stderr: messagesIn(streams.stderr) };
}

test('each stream gets the lines from the chosen level on, once', () => {
  expect(logTo(['stdout'])).toEqual({ stdout: ['warning', 'failure'], stderr: [] });
  expect(logTo(['default', 'stderr'])).toEqual({ stdout: [], stderr: ['warning', 'failure'] });
});

test('a file is appended to, and errors reach stderr too', () => {
  const path = join(folder, 'member.log');
  logTo([path]);
  expect(logTo([path])).toEqual({ stdout: [], stderr: ['failure'] });
  expect(messagesIn(readFileSync(path, 'utf8'))).toEqual(['warning', 'failure', 'warning', 'failure']);
});

test('a file that cannot be opened is named', () => {
  expect(logTo([join(folder, 'none/member.log')])).toMatch(/--log-outputs .*none[\\/]member.log/u);
});
