// Shows the open reports, the history of a channel and the mutes, with the actions of a moderator.

import { asking, field, muteChanges, quoted } from '../lib/accountchanges.mjs';
import { read } from '../lib/api.mjs';
import { when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import {
    accountLink, button, emptyState, head, link, loaded, pageLinks, panel, playerText, queryForm, quiet, table
} from '../lib/parts.mjs';
import { here, route, withQuery } from '../lib/route.mjs';

export const title = 'Chat';
export const key = 'h';
export const role = 'operator';

const PAGE_ROWS = 20;

const pageOf = (path, params) => read(withQuery(path, { ...params, limit: PAGE_ROWS }));
const historyOf = (channel, after) => pageOf('/v1/chat/messages', { channel, after });
/** A report knows a named channel only by the hash of its name. */
const channelLabel = channel => channel.startsWith('named:#') ? 'named channel' : channel;
const authorOf = ({ accountId, userId }) =>
    accountId ? accountLink(accountId) : quiet(userId ? 'visitor ' + userId : 'the studio');
const muteButton = ({ accountId }) => accountId > 0 && button('Mute…', 'mute', accountId);

export function view({ params: { channel = '', afterReport, afterMessage, afterMute } })
{
    const open = pageOf('/v1/reports', { after: afterReport });
    const history = channel && historyOf(channel, afterMessage);
    const muted = pageOf('/v1/mutes', { after: afterMute });
    return html`${head(title, 'What players write, and what they report.', button('Notify all…', 'announce', '', ''))}
        ${panel('Open reports', loaded(open, reports), 'oldest first', pageLinks('afterReport', open))}
        ${queryForm('channel', channel, 'Channel, such as lobby, guild:7 or announcements', 'afterMessage')}
        ${history && panel('History', loaded(history, messages), 'newest first', pageLinks('afterMessage', history))}
        ${panel('Mutes', loaded(muted, mutes), '', pageLinks('afterMute', muted))}`;
}

const reports = ({ items }) => !items.length ? emptyState('No open report', 'Players report messages in the game.') :
    table('Reports of players', [
        ['Time', report => when(report.reportedMs), 'p2'],
        ['Author', authorOf],
        ['Message', report => playerText(report.text), 'text'],
        ['Reason', report => playerText(report.reason), 'text'],
        ['Reporter', report => accountLink(report.reporterId), 'p3'],
        ['Channel', ({ channel, number }) =>
            link(here({ channel, afterMessage: number + 1 }), channelLabel(channel)), 'p2'],
        ['Actions', report => html`<span class="row-actions">${muteButton(report)}
            ${button('Uphold…', 'uphold', report.id)}
            ${button('Dismiss…', 'dismissReport', report.id)}</span>`, 'num']
    ], items);

const messages = ({ items }) => table('Messages', [
    ['Number', message => message.number, 'p2'],
    ['Time', message => when(message.timeMs), 'p2'],
    ['Author', authorOf],
    ['Text', message => message.isRemoved ? quiet('removed') : playerText(message.text), 'text'],
    ['Actions', message => html`<span class="row-actions">${muteButton(message)}
        ${!message.isRemoved && button('Delete…', 'removeMessage', message.number, 'small danger')}</span>`, 'num']
], items);

const mutes = ({ items }) => table('Mutes', [
    ['Account', mute => accountLink(mute.account)],
    ['Channel', mute => mute.channel || 'all'],
    ['Ends', mute => mute.untilMs ? when(mute.untilMs, false) : 'never', 'p2'],
    ['Reason', mute => mute.reason, 'text'],
    ['Action', mute => button('Unmute…', 'unmute', mute.account), 'num']
], items);

const closing = (verb, outcome) => asking(id => ({
    title: `${verb} report ${id}`,
    notice: 'No player is told.',
    steps: [`The report is closed as ${outcome}.`],
    keeps: ['The message, and the rights of its author.'],
    command: `./muster reports close ${id} ${outcome}`,
    path: `/v1/reports/${id}/close`,
    body: { outcome }
}));

/** New messages may push a message off the page while its dialog is open, so the dialog keeps it. */
function removeMessage(number)
{
    const { channel, afterMessage } = route().params;
    const message = historyOf(channel, afterMessage).data?.items.find(it => String(it.number) === number);
    return message && asking(() => removalOf(channel, message))();
}

const removalOf = (channel, { number, text, ...author }) => ({
    title: `Delete message ${number} of ${channelLabel(channel)}`,
    subject: html`${authorOf(author)}: ${playerText(text)}`,
    notice: 'This cannot be undone.',
    steps: ['The readers of the channel are told.', 'The history loses the text.'],
    keeps: ['The number of the message.', 'The copy in each report of the message.'],
    command: `./muster chat remove ${quoted(channel)} ${number}`,
    path: '/v1/chat/remove',
    body: { channel, number }
});

const announce = asking((_, { message: text = '' }) => ({
    title: 'Notify all players',
    notice: 'Each game decides how it shows the text.',
    fields: field('message', 'Text', html`maxlength="2000"`),
    hasReason: false,
    checks: [[Boolean(text.trim()), 'The notification has a text']],
    steps: ['The text is added to the channel announcements.'],
    keeps: ['Earlier announcements.'],
    command: `./muster notify --all ${quoted(text)}`,
    path: '/v1/announcements',
    body: { text }
}));

export const actions = {
    ...muteChanges,
    removeMessage,
    announce,
    uphold: closing('Uphold', 'upheld'),
    dismissReport: closing('Dismiss', 'dismissed')
};
