import { invalid } from '../errors.ts';
import type { ApiError } from '../errors.ts';

/** A field's name, or the position or key of a member of a list or map. */
type Step = string | { readonly member: string | number };

/** DynamoDB reports no more. */
const maxViolations = 10;

/** Long enough to show a name that is a little too long. */
const maxShownLength = 300;

/** Cuts a text from a request to a length that suits a message. */
export function shorten(text: string): string {
  return text.length > maxShownLength ? `${text.slice(0, maxShownLength)}...` : text;
}

/** Shows a value without descending into it, so the cost does not depend on its depth. */
function show(json: unknown, isNested = false): string {
  if (typeof json !== 'object' || json === null) return shorten(String(json));
  if (!Array.isArray(json)) return Object.keys(json).length === 0 ? '{}' : '{...}';
  if (isNested) return '[...]';
  const first = json.slice(0, 3).map((element: unknown) => show(element, true));
  return shorten(`[${first.join(', ')}${json.length > 3 ? ', ...' : ''}]`);
}

function showStep(step: Step): string {
  return typeof step === 'string' ? step.charAt(0).toLowerCase() + step.slice(1) : `${shorten(String(step.member))}.member`;
}

/**
 * What is wrong with one request. DynamoDB reports a wrong JSON type anywhere first, then all broken constraints together, and only then the
 * first other mistake, so the last two are collected here while the request is read once.
 */
export class Findings {
  private readonly path: Step[] = [];
  private readonly violations: string[] = [];
  private deferred: ApiError | undefined;

  get isClean(): boolean {
    return this.violations.length === 0 && this.deferred === undefined;
  }

  /** Checks a part of the current value, which must be present. */
  at<T>(step: Step, shape: (json: unknown, findings: Findings) => T, json: unknown): T {
    this.path.push(step);
    const value = json === undefined || json === null ? this.violate(null, 'Member must not be null') : shape(json, this);
    this.path.pop();
    return value as T;
  }

  /** Returns the fields that lead to the current value, as the request spells them. */
  fieldNames(): string {
    return this.path.filter((step) => typeof step === 'string').join('.');
  }

  violate(json: unknown, constraint: string): void {
    if (this.violations.length === maxViolations) return;
    const value = json === null ? 'null' : `'${show(json)}'`;
    this.violations.push(`Value ${value} at '${this.path.map(showStep).join('.')}' failed to satisfy constraint: ${constraint}`);
  }

  /** Keeps an error for the case that no constraint is broken. */
  defer(error: ApiError): void {
    this.deferred ??= error;
  }

  throwIfAny(): void {
    const count = this.violations.length;
    if (count > 0) throw invalid(`${count} validation error${count > 1 ? 's' : ''} detected: ${this.violations.join('; ')}`);
    if (this.deferred !== undefined) throw this.deferred;
  }
}
