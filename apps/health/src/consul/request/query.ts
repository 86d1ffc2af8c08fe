import { HttpError } from '../http-error.ts';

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

  /** True if the query has this flag, unless its value is a spelling of false. Throws a 400 for a value that is neither true nor false. */
  isOn(name: string): boolean {
    const value = this.get(name) ?? 'false';
    if (/^(?:false|f|0|no|off)$/iu.test(value)) return false;
    if (/^(?:true|t|1|yes|on)?$/iu.test(value)) return true;
    throw new HttpError(400, `Invalid value for ${name}: use true or false.`);
  }

  unread(): string[] {
    return [...this.keys()].filter((name) => !this.#read.includes(name));
  }

  #noted(name: string): string {
    if (!this.#read.includes(name)) this.#read.push(name);
    return name;
  }
}
