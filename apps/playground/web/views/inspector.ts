import { html, nothing } from 'lit-html';
import type { TemplateResult } from 'lit-html';
import type { Message } from '../../src/recording/recording.ts';
import { fieldsOfMessage, termsOfMessage } from '../../src/terms/terms.ts';
import type { Fields } from '../../src/terms/terms.ts';
import { leads } from '../player/lane.ts';
import type { Lane, MemberAt } from '../player/lane.ts';
import { durationText, timeText } from './format.ts';
import type { LaneFrame } from './lane.ts';

/** The fields of the selected message or member. Without a selection in this lane, those of its leader. */
export function inspectorView({ player, lane, position, members }: LaneFrame): TemplateResult {
  const { selection } = player;
  const message =
    selection !== undefined && 'message' in selection && selection.lane === position ? selection.message : undefined;
  const chosen = selection !== undefined && 'member' in selection ? members.find(({ id }) => id === selection.member) : undefined;
  const member = chosen ?? members.find(leads) ?? members.find(({ process }) => process === 'running');
  return html`<div
    class="inspector ${message !== undefined || chosen !== undefined ? 'selected' : ''}"
    tabindex="0"
    role="region"
    aria-label="Fields"
    aria-live=${message === undefined ? 'off' : 'polite'}
  >
    ${message === undefined ? member && memberFields(lane, member) : messageFields(lane, message)}
  </div>`;
}

function memberFields(lane: Lane, member: MemberAt): TemplateResult {
  const hasEnded = member.process === 'down' || member.process === 'removed';
  return html`<h3>n${member.id} <small>${lane.roleOf(member)}</small></h3>
    ${hasEnded ? html`<p>Its last values:</p>` : nothing} ${fieldList(JSON.parse(member.fields) as Fields)}`;
}

function messageFields({ terms, recording }: Lane, message: Message): TemplateResult {
  const { from, to, atMs, dueMs, receivedMs } = message;
  const [name, , meaning] = termsOfMessage(terms, message);
  const missing = dueMs < recording.toMs ? 'never' : 'not in this run';
  const times = { sent: timeText(atMs), received: receivedMs === null ? missing : `after ${durationText(receivedMs - atMs)}` };
  return html`<h3>${name} <small>n${from}&nbsp;→&nbsp;n${to}</small></h3>
    <p>${meaning}</p>
    ${fieldList(fieldsOfMessage(terms, message))} ${fieldList(times)}`;
}

function fieldList(fields: Fields): TemplateResult {
  return html`<dl>
    ${Object.entries(fields).map(
      ([name, value]) =>
        html`<div>
          <dt>${name}</dt>
          <dd>${value}</dd>
        </div>`,
    )}
  </dl>`;
}
