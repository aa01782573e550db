// Lists the areas, and shows one with its definition and its layers.

import { asking, field, quoted } from '../lib/accountchanges.mjs';
import { hasRole, read } from '../lib/api.mjs';
import { nodes } from '../lib/cluster.mjs';
import { number, plain, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import {
    box, button, copyable, detail, emptyState, facts, forOperators, head, link, loaded, meter, nodeLink, table,
    withDetail
} from '../lib/parts.mjs';
import { href, opening, withQuery } from '../lib/route.mjs';

export const title = 'Areas';
export const key = 'z';

/** The longest page of the admin API. A cluster has fewer areas, but may have more layers. */
const ROWS = 1_000;
const LAYERS_SHOWN = 50;

const areas = () => read(withQuery('/v1/areas', { limit: ROWS }));
const areaOf = name => areas().data?.items.find(area => area.name === name);
const pathOf = (name, part) => `/v1/areas/${encodeURIComponent(name)}/${part}`;

export function view({ open })
{
    const opened = open && areaOf(open);
    return html`${head(title, 'Players enter an area by its name. Each of its layers is an instance.',
        button('New area…', 'putArea', '', '', 'admin'))}
        ${withDetail(box(loaded(areas(), list)), opened && detail(html`Area ${copyable(open)}`, describe(opened)))}`;
}

/** Adds up a value of an area's layers. Only operators may read them. */
function sum(area, valueOf)
{
    const { data } = hasRole('operator') ? read(withQuery('/v1/tables/layers', { limit: ROWS }), 5_000) : {};
    const total = data?.items.filter(layer => layer.area === area.name).reduce((all, it) => all + valueOf(it), 0);
    return number(total) + (data?.next ? '+' : '');
}

const list = ({ items }) => !items.length ?
    emptyState('No area yet', 'A deployed project defines areas, or an operator does:', './muster area put --help') :
    table('Areas', [
        ['Name', area => link(opening(area.name), area.name, 'row-link')],
        ['Game', area => area.game],
        ['Capacity', area => area.capacity, 'num p2'],
        ['Policy', area => area.policy, 'p3'],
        ['Layers', area => sum(area, () => 1), 'num'],
        ['Players', area => sum(area, layer => layer.players), 'num']
    ], items);

const describe = area => html`<p class="row-actions left">${button('Change…', 'putArea', area.name, 'small', 'admin')}
    ${button('Delete…', 'deleteArea', area.name, 'small danger', 'admin')}</p>
    ${facts([['Game', area.game], ['Seats of a layer', area.capacity], ['Kept for parties', area.reserve],
        ['Policy', area.policy], ['Most layers', number(area.layersMax)], ['Empty layer closes', span(area.idleMs)],
        ['Parameters', plain(area.parameters) || '–']])}
    <h3>Layers</h3>${forOperators(() => layersOf(area))}`;

function layersOf(area)
{
    const versionOf = layer =>
        read(withQuery('/v1/instances', { where: 'id=' + layer.id }), Infinity).data?.items[0]?.version;
    const layers = read(withQuery('/v1/tables/layers', { where: `area="${area.name}"`, limit: LAYERS_SHOWN }));
    return loaded(layers, ({ items, next }) => html`${table('Layers', [
        ['Instance', layer => link(href('instances/' + layer.id), layer.id)],
        ['Players', layer => meter(layer.players / area.capacity, `${layer.players}/${area.capacity}`)],
        ['Node', layer => nodeLink(layer.node)],
        ['Version', layer => versionOf(layer) || '–']
    ], items)}${next && html`<p class="quiet">These are the first ${LAYERS_SHOWN}.</p>`}`);
}

const putArea = asking((known, values) =>
{
    const area = areaOf(known) ?? {};
    const { name = known, game = area.game ?? '', capacity = area.capacity ?? '' } = values;
    const games = new Set(nodes().flatMap(node => node.status.game_types?.split(',') ?? []));
    return {
        title: known ? 'Change the area ' + known : 'Create an area',
        notice: 'Players in running layers notice nothing.',
        fields: [!known && field('name', 'Name', html`maxlength="12"`),
            field('game', 'Game', html`maxlength="16" list="games" value="${area.game}"`),
            html`<datalist id="games">${[...games].map(it => html`<option value="${it}"></option>`)}</datalist>`,
            field('capacity', 'Seats of a layer', html`type="number" min="1" max="200" value="${area.capacity}"`)],
        hasReason: false,
        checks: [[name && game && capacity ? true : undefined, 'It has a name, a game and seats'],
            [Boolean(known) || !areaOf(name), 'No other area has its name']],
        steps: ['The masters store the definition.', 'New layers use it.'],
        keeps: ['The other values of its definition.'],
        command: `./muster area put ${quoted(name || 'NAME')} --game ${quoted(game || 'GAME')} --capacity ${capacity}`,
        path: pathOf(name, 'define'),
        body: { game, capacity: Number(capacity) }
    };
});

const deleteArea = asking(name => ({
    title: 'Delete the area ' + name,
    notice: 'Nobody can enter it any more.',
    hasReason: false,
    steps: ['The masters remove the definition.', 'Its layers close when they are empty.'],
    keeps: ['The seats of the players in its layers.'],
    typed: name,
    command: `./muster area delete ${name}`,
    path: pathOf(name, 'delete')
}));

export const actions = { putArea, deleteArea };
