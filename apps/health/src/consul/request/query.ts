/** The parameters of a request. Like `Fields`, it knows which of them nobody has asked for. */
export class Query extends URLSearchParams {
  readonly #read: string[] = [];

  override has(name: string): boolean {
    return super.has(this.#noted(name));
  }

  override get(name: string): string | null {
    return super.get(this.#noted(name));
  }

  override getAll(name: string): string[] {
    return super.getAll(this.#noted(name));
  }

  unread(): string[] {
    return [...this.keys()].filter((name) => !this.#read.includes(name));
  }

  #noted(name: string): string {
    if (!this.#read.includes(name)) this.#read.push(name);
    return name;
  }
}
