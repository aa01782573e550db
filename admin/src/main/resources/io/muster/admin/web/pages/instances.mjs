// Finds game instances, and shows one with its seats and its journal.

import { read, world } from '../lib/api.mjs';
import { nodes } from '../lib/cluster.mjs';
import { plain, plural, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { messageList, story } from '../lib/messages.mjs';
import {
    button, copyable, detail, emptyState, facts, forOperators, head, link, loaded, meter, nodeLink, playerText, quiet,
    state, withDetail
} from '../lib/parts.mjs';
import { here, href, opening } from '../lib/route.mjs';
import { search, sortable, withRecord } from '../lib/search.mjs';
import * as past from './instance.mjs';
import { isSpectator, userState } from './users.mjs';

export const title = 'Instances';
export const key = 'i';
export const actions = past.actions;

const PACKETS_SHOWN = 6;

const descriptionOf = instance => [...Object.entries(instance.attributes).map(([name, value]) => `${name}=${value}`),
    ...instance.tags.map(tag => 'tag=' + tag)];

const versionOf = ({ version }) => version ? link(href('games/' + version), version) : '–';

export const view = ({ open, part, params }) => open && part === 'replay' ?
    forOperators(() => past.view(open, params)) : html`${head(title,
    `${plural(world.cluster.rates.instances, 'instance')} running. With type=… you can also search by attributes.`)}
    ${withDetail(list(), open && detail(html`Instance ${copyable(open)}`, describe(open, params.watch)))}`;

const list = () => search({
    path: '/v1/instances',
    noun: 'instance',
    examples: ['type=arena free>0', 'state=starting', 'type=arena hall=small tag=fresh'],
    terms: rows => ['id=', 'free>0', 'seats=', 'state=running', 'state=starting',
        ...nodes().flatMap(node => node.status.game_types?.split(',') ?? []).map(type => 'type=' + type),
        ...rows.flatMap(row => ['node=' + row.node, ...descriptionOf(row)])],
    empty: emptyState('No instance runs', 'Simulated players create some:', './muster bots --players 20'),
    columns: [
        [sortable('Id', 'id'), row => link(opening(row.id), row.id, 'row-link')],
        ['Game', row => row.type],
        ['Version', versionOf, 'p3'],
        ['State', row => state(row.state), 'p2'],
        ['Node', row => nodeLink(row.node), 'p2'],
        [sortable('Seats', 'free'), row => meter(row.seatsTaken / row.seatsMax, `${row.seatsTaken}/${row.seatsMax}`)],
        ['Attributes', row => quiet(descriptionOf(row).join(' ')), 'p3'],
        ['Age', row => span(row.ageMs), 'num']
    ]
});

function describe(id, isWatched)
{
    const journal = part =>
        forOperators(() => loaded(read(`/v1/instances/${id}/messages`, isWatched ? 500 : 3_000), part));
    const watched = isWatched && journal(all => html`${all.state?.message.fields && typedState(all.state.message)}
        <h3>Inputs and outputs</h3>${messageList((all.moves ?? all.packets).slice(0, PACKETS_SHOWN))}`);
    return html`${withRecord('/v1/instances', id, instance => instance ? running(instance, watched) :
        html`<p>This instance has ended, or has never existed.</p><p>${replayLink(id)}</p>${watched}`)}
        <h3>Story ${quiet('newest first')}</h3>${journal(story)}`;
}

const replayLink = id => link(href(`instances/${id}/replay`), 'State and moves', 'btn small');

/** A row for each field of a typed game, and for each entity or member of a field. */
function typedState({ tick, fields })
{
    const rows = Object.entries(fields).flatMap(([name, value]) => value instanceof Object && !Array.isArray(value) ?
        Object.entries(value).map(([key, inner]) => [`${name}.${key}`, inner]) : [[name, value]]);
    return html`<h3>State ${quiet('at tick ' + tick)}</h3>
        ${facts(rows.map(([name, value]) => [name, playerText(plain(value))]))}`;
}

function roomOf(instance)
{
    const { label, code, spectators, listed, locked, over } = instance;
    const isUnlisted = listed === false && instance.state === 'running';
    const access = over ? ['over'] : [locked && 'locked', isUnlisted && 'unlisted'].filter(Boolean);
    return [label && ['Label', label], code && ['Code', code], access.length > 0 && ['Room', access.join(', ')],
        spectators > 0 && ['Spectators', spectators]];
}

const running = (instance, watched) => html`<p class="row-actions left">
    ${link(here({ watch: watched ? '' : 'yes' }), watched ? 'Stop watching' : 'Watch live', 'btn small')}
    ${replayLink(instance.id)}
    ${button('Close…', 'closeInstance', instance.id, 'small danger')}</p>
    ${facts([['Game', instance.type], ['Version', versionOf(instance)], ['State', state(instance.state)],
        ['Node', nodeLink(instance.node)], ['Age', span(instance.ageMs)], ...roomOf(instance),
        ...descriptionOf(instance).map(term => term.split('='))])}
    ${watched}<h3>Seats ${quiet(`${instance.seatsFree} free`)}</h3>
    ${loaded(read('/v1/users?limit=255&where=instance=' + instance.id), ({ items }) => html`<ol class="seat-list">
        ${items.sort((a, b) => a.seat - b.seat).map(user => html`<li>
        ${quiet(isSpectator(user) ? '–' : user.seat)}
        ${link(href('users/' + user.id), user.name ?? 'user ' + user.id)}
        ${isSpectator(user) && user.node ? quiet('spectator') : userState(user)}</li>`)}</ol>`)}`;
