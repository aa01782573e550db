// Shows the queues with their waiting times and ranges, and explains tickets and matches.

import { read } from '../lib/api.mjs';
import { number, plural, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { icon } from '../lib/icons.mjs';
import {
    box, emptyState, forOperators, head, link, loaded, nodeLink, panel, quiet, state, table
} from '../lib/parts.mjs';
import { here } from '../lib/route.mjs';

export const title = 'Matches';
export const key = 'x';

export function view({ params: { id = '' } })
{
    const result = read('/v1/queues');
    const waiting = result.data?.items.reduce((sum, queue) => sum + queue.playersWaiting, 0);
    return html`${head(title, `${plural(waiting, 'player')} waiting for a match.`)}${box(loaded(result, queues))}
        ${panel('Explanation', forOperators(() => explanation(id)), 'of a ticket or a recent match')}
        ${panel('Waiting players', forOperators(() => loaded(read('/v1/tickets?limit=20'), tickets)),
            'oldest first')}`;
}

const rangesOf = queue => queue.ranges.filter(range => range.nodeId === queue.nodeId)
    .map(({ from, to }) => `${from} to ${to}`.replaceAll('inf', '∞')).join(', ') || '–';

const queues = ({ items }) => !items.length ?
    emptyState('No queue yet', 'A queue has a rule set and a game:', './muster queue put --help') : table('Queues', [
        ['Queue', queue => html`<b>${queue.queue}</b> ${quiet('version ' + queue.version)}`],
        ['State', queue => queue.obstacle ? state(queue.obstacle, 'warn') : state(queue.state)],
        ['Node', queue => nodeLink(queue.nodeId)],
        ['Ranges', rangesOf, 'text'],
        ['Waiting', queue => number(queue.playersWaiting), 'num'],
        ['Matches', queue => number(queue.matches), 'num'],
        ...[50, 95, 99].map(p => [`Wait p${p}`, queue => queue.matches ? span(queue[`waitP${p}Ms`]) : '–', 'num']),
        ['Quality', queue => queue.matches ? queue.quality : '–', 'num'],
        ['Last match', queue => queue.recentMatches.slice(-1).map(id => link(here({ id }), 'Explain', 'more')), 'num']
    ], items.filter(queue => queue.isOwner || queue.ticketsWaiting || !queue.ranges.some(range => range.nodeId)));

const tickets = ({ items }) => !items.length ? emptyState('Nobody waits', 'No match node has a ticket.') :
    table('Waiting players', [
        ['Player', row => link(here({ id: row.userId }), row.name || String(row.userId))],
        ['Queue', row => row.queue],
        ['State', row => row.state],
        ['Waited', row => span(row.waitedMs), 'num'],
        ['Attributes', row => row.attributes || '–', 'text']
    ], items);

const explanation = id => html`<form class="query"><label class="query-field">${icon('search')}
    <input name="id" value="${id}" aria-label="Id" placeholder="user name, user id or match id" data-key="/">
    </label><button class="btn primary">Explain</button></form>
    ${id && loaded(read('/v1/matches/' + encodeURIComponent(id)), ({ explanations }) => explanations.length ?
        explanations.map(lines => html`<pre class="lines">${lines.join('\n')}</pre>`) :
        emptyState('Not found', 'No match node has a ticket or a recent match with this id.'))}`;
