import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { readTextFile } from '@quorate/server/service';

const substitution = String.raw`\$\((?:[^()]|\([^()]*\))*\)|\x60[^\x60]*\x60`;
const expansion = String.raw`${substitution}|\$\{(?:[^{}]|\{[^{}]*\})*\}|\$\w+`;
const wordPart = String.raw`\\.|'[^']*'|"(?:\\.|${substitution}|[^"\\])*"?|${expansion}`;
const tokens = new RegExp(String.raw`#[^\n]*|\\\n|&&|\|\||[\n;]|(?:${wordPart}|[^\s;&|])+`, 'gsu');
const wordParts = new RegExp(wordPart, 'gsu');
const quotedParts = new RegExp(String.raw`\\[\n"$\\\x60]|${expansion}`, 'gsu');

/** Bounds scripts that source each other. */
const maxFiles = 64;

/**
 * Follows the assignments and `source` commands of shell scripts without running them. Every branch counts as taken. An expansion whose
 * value is unknown stays in the text.
 */
export class EnvScripts {
  readonly variables: Map<string, string | undefined>;
  /** The expanded words of all commands, in order. */
  readonly words: { readonly text: string; readonly path: string; readonly isConditional: boolean }[] = [];
  /** The files that were not read, each as a sentence without its full stop. */
  readonly skipped: { readonly text: string; readonly isConditional: boolean }[] = [];
  private files = 0;

  constructor(env: Readonly<Record<string, string | undefined>>) {
    this.variables = new Map(Object.entries(env));
  }

  read(path: string, isConditional = false): void {
    const file =
      ++this.files > maxFiles ? { bad: `is sourced after ${maxFiles} others` } : readTextFile(path, { fallback: 'latin1' });
    if ('bad' in file) {
      this.skipped.push({ text: `${path} ${file.bad}`, isConditional: isConditional && 'missing' in file });
      return;
    }
    let depth = 0;
    let followsTest = false;
    let command: string[] = [];
    for (const [token] of `${file.text}\n;`.matchAll(tokens)) {
      if (token.startsWith('#') || token === '\\\n') continue;
      if (/^(?:[\n;]|&&|\|\|)$/u.test(token)) {
        this.follow(command, path, isConditional || followsTest || depth > 0);
        followsTest = token.length === 2 || (followsTest && command.length === 0);
        command = [];
      } else if (command.length > 0) command.push(token);
      else if (/^(?:if|case|for|while|until|\{)$/u.test(token)) depth++;
      else if (/^(?:fi|esac|done|\})$/u.test(token)) depth = Math.max(depth - 1, 0);
      else if (!/^(?:then|else|do)$/u.test(token)) command.push(token);
    }
    if (command.length > 0) this.skipped.push({ text: `${path} has an unmatched quote`, isConditional: false });
  }

  private follow(command: readonly string[], path: string, isConditional: boolean): void {
    if (command[0] === '.' || command[0] === 'source') {
      const target = this.expand(command[1] ?? '', path);
      this.read(existsSync(target) ? target : resolve(dirname(path), target), isConditional);
      return;
    }
    for (const word of command) {
      const [, name, plus, text = ''] = /^(?:(\w+)(\+?)=)?(.*)$/su.exec(this.expand(word, path)) ?? [];
      if (name !== 'CLIENT_JVMFLAGS') this.words.push({ text, path, isConditional });
      if (name === undefined) continue;
      const before = this.variables.get(name) ?? '';
      const value = plus === '+' ? before + text : text;
      // If a condition decides between two values, neither is known.
      this.variables.set(name, isConditional && !value.includes(before) ? `$${name}` : value);
    }
  }

  private expand(text: string, path: string, parts = wordParts): string {
    return text.replaceAll(parts, (part) => {
      if (part.startsWith('\\')) return part.slice(1).replace('\n', '');
      if (part.startsWith("'")) return part.slice(1, -1);
      if (part.startsWith('"')) return this.expand(part.slice(1, -1), path, quotedParts);
      if (/^\$\(dirname "?\$\{?BASH_SOURCE(?:\[0\])?\}?"?\)$/u.test(part)) return resolve(dirname(path));
      const [, name = '', operator, fallback = ''] = /^\$\{?(\w+)(?:(:?[-=])(.*)\}|\}?)$/su.exec(part) ?? [];
      const value = this.variables.get(name);
      if (operator === undefined) return value ?? part;
      return value === undefined || (value === '' && operator.startsWith(':')) ? this.expand(fallback, path) : value;
    });
  }
}
