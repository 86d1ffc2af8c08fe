import { ConsensusError } from '@quorate/interface';
import type { CallContext } from '../context.ts';
import { ApiError, invalid } from '../errors.ts';
import type { Table, TableDefinition } from './definition.ts';
import { definitionOf, settingsOf } from './stored-definition.ts';
import { placementOf, unmetPlacement } from './tags.ts';

/** The limit of a space's settings. */
const maxDefinitionLength = 65_536;

function hasCode(error: unknown, code: ConsensusError['code']): error is ConsensusError {
  return error instanceof ConsensusError && error.code === code;
}

export function checkLength(definition: TableDefinition): void {
  const { length } = JSON.stringify(settingsOf(definition));
  if (length > maxDefinitionLength)
    throw invalid(
      `The definition of the table has ${length} characters with its indexes and tags, but the limit is ${maxDefinitionLength}. ` +
        'Use shorter names, or fewer tags or NonKeyAttributes.',
    );
}

/** Creates the space of a table, and resolves once it serves calls. */
export async function createTableSpace({ node, catalog }: CallContext, name: string, definition: TableDefinition): Promise<void> {
  checkLength(definition);
  const placement = placementOf(definition.tags);
  try {
    await node.createSpace(name, {
      records: 'item',
      placement,
      settings: definition,
      exclusive: true,
      timeoutMs: catalog.callTimeoutMs,
    });
  } catch (error) {
    // The table was created, and another call has deleted it since.
    if (hasCode(error, 'E_NO_SPACE')) return;
    if (hasCode(error, 'E_SPACE_EXISTS')) throw new ApiError('ResourceInUseException', `Table already exists: ${name}`);
    if (hasCode(error, 'E_CHANGE_IN_PROGRESS')) throw inUse(`Table is being deleted: ${name}`);
    if (hasCode(error, 'E_TOO_LARGE'))
      throw new ApiError('LimitExceededException', 'The cluster has too many tables. Delete some first.');
    throw hasCode(error, 'E_PLACEMENT') ? unmetPlacement(error) : error;
  }
}

export function inUse(reason: string): ApiError {
  return new ApiError('ResourceInUseException', `Attempt to change a resource which is still in use: ${reason}`);
}

/** Replaces a table's definition, and the placement if its tags say so. If another call changes the table first, `change` runs again. */
export async function changeTable(
  { catalog, host }: CallContext,
  name: string,
  change: (current: TableDefinition) => TableDefinition,
): Promise<Table> {
  const deadlineMs = host.monotonicMs() + catalog.callTimeoutMs;
  do {
    const { space } = await catalog.open(name, 'linearizable');
    const { revision, settings } = space.info();
    const current = definitionOf(settings);
    const definition = change(current);
    checkLength(definition);
    const placement = placementOf(definition.tags);
    // An unchanged placement is not sent, so other changes work even while the nodes cannot meet it.
    const isMoved = JSON.stringify(placement) !== JSON.stringify(placementOf(current.tags));
    try {
      await space.update(
        { settings: settingsOf(definition), ...(isMoved && { placement }) },
        { ifRevision: revision, timeoutMs: catalog.callTimeoutMs },
      );
      return { name, space, definition };
    } catch (error) {
      if (hasCode(error, 'E_PLACEMENT')) throw unmetPlacement(error);
      if (!hasCode(error, 'E_CONFLICT')) throw error;
    }
  } while (host.monotonicMs() < deadlineMs);
  throw inUse(`Other calls keep changing the table ${name}. Try again.`);
}

/**
 * Deletes a table unless it is protected. Resolves once it is gone, or after the timeout if only the removal of its partitions is still going
 * on.
 */
export async function dropTable({ node, catalog }: CallContext, name: string): Promise<TableDefinition> {
  const { space } = await catalog.open(name, 'linearizable');
  const ifUnchanged = space.info();
  const definition = definitionOf(ifUnchanged.settings);
  if (definition.isProtected)
    throw invalid('Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.');
  try {
    await node.dropSpace(name, { ifUnchanged, timeoutMs: catalog.callTimeoutMs });
  } catch (error) {
    if (hasCode(error, 'E_CONFLICT')) throw inUse(`Another call has just changed the table ${name}. Try again.`);
    if (!hasCode(error, 'E_TIMEOUT') || !space.info().isDropping) throw error;
  } finally {
    catalog.forget(name);
  }
  return definition;
}
