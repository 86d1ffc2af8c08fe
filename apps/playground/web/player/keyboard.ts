import type { Player } from './player.ts';

/** The shortcuts, for the page's help. */
export const shortcuts: readonly (readonly [keys: string, action: string])[] = [
  ['Space', 'play or pause'],
  ['← →', 'previous or next message'],
  ['Shift ← →', 'previous or next commit'],
  ['+ −', 'zoom the diagrams'],
  ['Esc', 'clear the selection'],
];

/** Handles the shortcuts, except where the focused control has its own use for the key. */
export function listenToKeys(player: Player): void {
  // A button that was clicked with a pointer would keep the focus, and Space would press it again.
  addEventListener('click', ({ detail, target }) => {
    if (detail > 0) (target as Element).closest<HTMLElement>('button, [role=button]')?.blur();
  });
  addEventListener('keydown', (event) => {
    const target = event.target as Element;
    const isOwnKey = target.matches('[type=range]') ? event.key.startsWith('Arrow') : target.matches('input, select');
    if (event.ctrlKey || event.metaKey || event.altKey || isOwnKey) return;
    const direction = event.key === 'ArrowRight' ? 1 : -1;
    if (event.key === ' ' && !target.matches('button, summary, [role=button]')) player.toggle();
    else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
      if (event.shiftKey) player.stepCommit(direction);
      else player.stepMessage(direction);
    } else if (['+', '=', '-'].includes(event.key)) player.zoom(event.key === '-' ? 2 : 0.5);
    else if (event.key === 'Escape') player.select(undefined);
    else return;
    event.preventDefault();
  });
}
