/** Any character that fits nothing else is a token too, so that the parser can name it. */
const tokenPattern = /[A-Za-z]\w*|[#:]\w+|0|[1-9]\d*|<[=>]|>=|[^ \t\r\n]/gu;
const keywords = new Set(['AND', 'OR', 'NOT', 'BETWEEN', 'IN', 'SET', 'REMOVE', 'ADD', 'DELETE']);

function kindOf(text: string): string {
  const first = text.charAt(0);
  if (first === '#' || first === ':') return text.length === 1 ? 'other' : first;
  if (first >= '0' && first <= '9') return 'index';
  if (!((first >= 'a' && first <= 'z') || (first >= 'A' && first <= 'Z'))) return text;
  const upper = text.toUpperCase();
  return keywords.has(upper) ? upper : 'word';
}

/** The tokens of an expression, and a position in them. */
export class Tokens {
  position = 0;
  private readonly source: string;
  private readonly texts: readonly string[];
  private readonly kinds: readonly string[];

  constructor(source: string) {
    this.source = source;
    this.texts = source.match(tokenPattern) ?? [];
    this.kinds = this.texts.map(kindOf);
  }

  /** Returns a token's kind: `word`, `index`, `#` or `:` for a placeholder, a keyword in capitals, a symbol, or `end`. */
  kind(position: number = this.position): string {
    return this.kinds[position] ?? 'end';
  }

  /** Returns the text of the next token, and moves on. */
  take(): string {
    return this.texts[this.position++] ?? '';
  }

  /** Moves on if the next token is of this kind. */
  accept(kind: string): boolean {
    if (this.kind() !== kind) return false;
    this.position++;
    return true;
  }

  /** Describes the next token as unexpected, with the text from the token before it to the one after it. */
  syntaxError(): string {
    const found = [...this.source.matchAll(tokenPattern)];
    const after = found[this.position + 1];
    const near = this.source.slice(found[Math.max(0, this.position - 1)]?.index, after && after.index + after[0].length);
    return `Syntax error; token: "${this.texts[this.position] ?? '<EOF>'}", near: "${near}"`;
  }
}
