import { scoreRows } from './rows.ts';
import { stages } from './stages.ts';
import type { Stage } from './stages.ts';

/** The stages that some parts need, each with no more sides than their rows compare. */
export function stagesOf(parts: readonly string[]): readonly Stage[] {
  const needed = new Set(scoreRows.filter(({ part }) => parts.includes(part)).flatMap(({ of, to }) => [of, ...to]));
  return stages
    .map((stage) => ({ ...stage, sides: stage.sides.filter(({ name }) => needed.has(name)) }))
    .filter(({ sides }) => sides.length > 0);
}
