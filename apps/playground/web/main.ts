import { render } from 'lit-html';
import { listenToKeys } from './player/keyboard.ts';
import { Player } from './player/player.ts';
import { pageView } from './views/page.ts';
import { drawDiagrams } from './views/space-time.ts';

/** After a longer gap between two frames, as in a hidden tab, playback continues where it was. */
const maxFrameMs = 100;

const darkScheme = matchMedia('(prefers-color-scheme: dark)');
let isScheduled = false;
let lastFrameMs: number | undefined;
const player = new Player(schedule);

function schedule(): void {
  if (!isScheduled) requestAnimationFrame(frame);
  isScheduled = true;
}

function frame(frameMs: number): void {
  player.advance(Math.min(frameMs - (lastFrameMs ?? frameMs), maxFrameMs));
  render(pageView(player), document.body);
  drawDiagrams(player);
  isScheduled = false;
  lastFrameMs = player.isPlaying ? frameMs : undefined;
  if (player.isPlaying) schedule();
}

function followScheme(): void {
  document.documentElement.dataset['theme'] = darkScheme.matches ? 'dark' : 'light';
  schedule();
}

listenToKeys(player);
addEventListener('hashchange', () => player.open(location.hash));
addEventListener('resize', schedule);
darkScheme.addEventListener('change', followScheme);
followScheme();
player.open(location.hash);
