import { type ApiError, invalid } from '../errors.ts';

/** The request's fields that hold an expression. */
export type Field = `${'Condition' | 'Update' | 'Filter' | 'KeyCondition' | 'Projection'}Expression`;

const updateOrder = [
  'parentheses',
  'word',
  'function',
  'clause',
  'name',
  'value',
  'overlap',
  'conflict',
  'set',
  'operand',
  'count',
] as const;

type Problem = (typeof updateOrder)[number] | 'misuse';

/** In a condition, the kinds that are not listed come after these, in the order of the text. */
const conditionOrder: readonly Problem[] = ['parentheses', 'function', 'misuse', 'word'];

/** Keeps the problem that DynamoDB reports for an expression with several. A syntax error comes before all of them. */
export class Problems {
  private readonly field: Field;
  private first: { readonly rank: number; readonly message: string } | undefined;

  constructor(field: Field) {
    this.field = field;
  }

  report(problem: Problem, message: string): void {
    const isCondition = this.field !== 'UpdateExpression' && this.field !== 'ProjectionExpression';
    const order: readonly Problem[] = isCondition ? conditionOrder : updateOrder;
    const rank = order.includes(problem) ? order.indexOf(problem) : order.length;
    if (this.first === undefined || rank < this.first.rank) this.first = { rank, message };
  }

  error(message: string): ApiError {
    return invalid(`Invalid ${this.field}: ${message}`);
  }

  throwIfAny(): void {
    if (this.first !== undefined) throw this.error(this.first.message);
  }
}
