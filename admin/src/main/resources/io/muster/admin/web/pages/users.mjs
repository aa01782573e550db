// Finds users, and shows one with its seat, connection, mailbox and latest messages.

import { hasRole, read, world } from '../lib/api.mjs';
import { bytes, number, plural, span, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { story } from '../lib/messages.mjs';
import {
    accountLink, button, copyable, detail, emptyState, facts, forOperators, head, link, loaded, nodeLink, quiet, state,
    withDetail
} from '../lib/parts.mjs';
import { href, opening } from '../lib/route.mjs';
import { search, sortable, withRecord } from '../lib/search.mjs';

export const title = 'Users';
export const key = 'u';

/** The seat of every spectator. */
const SPECTATOR_SEAT = 254;

export const isSpectator = user => user.seat === SPECTATOR_SEAT;

export const userState = user => state(user.node ? user.state : 'away');

const seatOf = user => user.instance ?
    link(href('instances/' + user.instance),
        `instance ${user.instance}, ${isSpectator(user) ? 'spectator' : 'seat ' + user.seat}`) : '–';

export function view({ open })
{
    const { players, away } = world.cluster.rates;
    return html`${head(title, `${plural(players, 'user')}, ${number(away)} of them without a connection.`)}
        ${withDetail(list(), open && detail(html`User ${copyable(open)}`, describe(open)))}`;
}

const list = () => search({
    path: '/v1/users',
    noun: 'user',
    examples: ['state=seated', 'away>0', 'name=Ada'],
    terms: rows => ['id=', 'name=', 'instance=', 'seat=', 'away>0', 'state=seated', 'state=seatless', 'state=offered',
        ...rows.filter(row => row.node).map(row => 'node=' + row.node)],
    empty: emptyState('No user is logged in', 'Add simulated players:', './muster bots --players 20'),
    columns: [
        [sortable('Id', 'id'), user => link(opening(user.id), user.id, 'row-link')],
        ['Name', user => user.name ?? quiet('hidden')],
        ['State', userState],
        ['Node', user => nodeLink(user.node), 'p2'],
        ['Seat', seatOf, 'p2']
    ]
});

function describe(id)
{
    const captured = hasRole('operator') ? read(`/v1/users/${id}/messages`, 3_000) : {};
    return html`${withRecord('/v1/users', id, user => user ? present(user, captured.data) :
        html`<p>This user has left, or has never existed.</p>`)}<h3>Story ${quiet('newest first')}</h3>
        ${forOperators(() => loaded(captured, story))}`;
}

function present(user, messages)
{
    const latest = messages?.events.find(message => message.node === user.node && message.way.includes('PLAYER'));
    return html`<p class="row-actions left">${link(href('matches', { id: user.id }), 'Explain its ticket', 'btn small')}
        ${button('Kick…', 'kick', user.id, 'small danger')}</p>
        ${facts([user.name && ['Name', user.name], ['State', userState(user)], ['Seat', seatOf(user)],
            user.account && ['Account', accountLink(user.account)],
            user.node ? ['Node', nodeLink(user.node)] : ['Away for', span(user.awayMs)],
            latest && ['Connection', latest.peer],
            messages?.packets.length && ['Last packet', when(messages.packets[0].timeMs)]])}
        <h3>Mailbox</h3>${loaded(read('/v1/mailboxes?where=user=' + user.id), mailbox)}`;
}

/** A long message has several records. */
const mailbox = ({ items }) => !items.length ? html`<p class="quiet">No messages are queued.</p>` :
    facts([...new Map(items.filter(row => row.bytes).map(row => ['Event ' + row.eventSeq, bytes(row.bytes)]))]);
