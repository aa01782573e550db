// Lists the crashed instances, and shows one with its stack trace and the command that replays it.

import { read } from '../lib/api.mjs';
import { number, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import {
    cli, copyable, detail, emptyState, facts, forOperators, head, link, loaded, nodeLink, quiet, withDetail
} from '../lib/parts.mjs';
import { href, opening } from '../lib/route.mjs';
import { search } from '../lib/search.mjs';

export const title = 'Crashes';
export const key = 'f';

const CAUSES = {
    'threw': 'threw',
    'not-loaded': 'failed to load',
    'not-started': 'failed to start',
    'stuck': 'did not return',
    'fatal': 'ended its node',
    'engine': 'engine server failed'
};

export const view = ({ open }) => html`${head(title, 'The latest 100 instances and calls of services that failed.')}
    ${withDetail(list(), open && detail(html`${nounOf(open)} ${copyable(open)}`,
        forOperators(() => loaded(read('/v1/crashes/' + open, 3_000), describe))))}`;

/** The ids of calls are above those of instances. */
const isCall = id => Number(id) >= 2 ** 52;
const nounOf = id => isCall(id) ? 'Call' : Number(id) >= 2 ** 51 ? 'Server' : 'Instance';

const list = () => search({
    path: '/v1/crashes',
    noun: 'crashed instance',
    order: 'newest',
    examples: ['kind=threw', 'kind=fatal'],
    terms: rows => ['id=', ...Object.keys(CAUSES).map(kind => 'kind=' + kind), ...rows.map(row => 'node=' + row.node)],
    empty: emptyState('No game has crashed', 'An instance appears here if its game throws, hangs or ends its node.'),
    columns: [
        ['Instance', row => link(opening(row.id), row.id, 'row-link')],
        ['Game', row => row.game],
        ['Cause', row => CAUSES[row.kind], 'p2'],
        ['Node', row => nodeLink(row.node), 'p2'],
        ['Exception', row => quiet(row.exception), 'text p3'],
        ['Time', row => when(row.timeMs), 'num']
    ]
});

const describe = crash => html`${facts([['Game', crash.game], ['Cause', CAUSES[crash.kind]],
        ['Node', nodeLink(crash.node)], crash.tick > 0 && ['Tick', number(crash.tick)], ['Time', when(crash.timeMs)]])}
    <h3>${crash.kind === 'engine' ? 'Last output' : 'Stack trace'}</h3><pre class="lines">${crash.stackTrace}</pre>
    ${crash.kind === 'engine' ? server(crash) : journal(crash)}`;

const server = crash =>
    html`<p>${link(href('engines/' + crash.exception.split(' ')[3]), 'The server and its output', 'btn small')}</p>`;

const journal = crash => html`<h3>Replay</h3>
    ${crash.replay ? replay(crash) : html`<p class="quiet">There is no journal:
        ${crash.kind === 'not-loaded' ? 'the game failed before its first call' : 'capture.dir is not set'}.</p>`}`;

const replay = crash => isCall(crash.id) ? cli(crash.replay) : html`<p>${link(
    href(`instances/${crash.id}/replay`, { tick: crash.tick }), 'State and moves at the crash', 'btn small')}</p>
    <p>${cli(crash.replay)}</p><p class="quiet">Run it on the machine of the node.
    ${link(href('instances/' + crash.id), 'The story of the instance')} has its last calls.</p>`;
