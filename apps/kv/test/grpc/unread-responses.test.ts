import { expect, test } from 'vitest';
import { UnreadResponses } from '../../src/grpc/unread-responses.ts';

test('the connection with the most unread bytes is closed once the total exceeds the limit', () => {
  const ended: string[] = [];
  const unread = new UnreadResponses<string>(100_000, (name) => void ended.push(name));
  expect(unread.sent('a', 100)).toBe(false);
  for (let i = 0; i < 4; i++) unread.sent('a', 10_000);
  for (let i = 0; i < 6; i++) unread.sent('b', 10_000);
  expect(ended).toEqual([]);
  unread.read('b', 10_000);
  unread.sent('a', 10_000);
  unread.sent('a', 20_000);
  expect(ended).toEqual(['a']);
  // Answers of a connection that was closed no longer count.
  unread.read('a', 10_000);
  unread.sent('b', 50_000);
  expect(ended).toEqual(['a']);
  unread.sent('c', 10_000);
  expect(ended).toEqual(['a', 'b']);
});

test('one response above the limit may be unread, but not two', () => {
  const ended: string[] = [];
  const unread = new UnreadResponses<string>(100_000, (name) => void ended.push(name));
  unread.sent('a', 500_000);
  unread.sent('a', 10_000);
  unread.read('a', 500_000);
  unread.sent('b', 500_000);
  expect(ended).toEqual([]);
  unread.sent('c', 500_000);
  expect(ended).toEqual(['b']);
});
