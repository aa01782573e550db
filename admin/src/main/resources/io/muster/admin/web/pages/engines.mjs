// Lists the engine servers, and shows one with its last output.

import { read } from '../lib/api.mjs';
import { bytes, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import {
    box, copyable, detail, emptyState, facts, forOperators, head, link, loaded, nodeLink, panel, state, table,
    withDetail
} from '../lib/parts.mjs';
import { href, opening } from '../lib/route.mjs';

export const title = 'Engine servers';
export const key = 'j';

const SHAPES = { ready: 'wait', reserved: 'wait', allocated: 'ok' };

export const view = ({ open }) => html`${head(title, 'The processes of Godot, Unity or Unreal on the game nodes.')}
    ${withDetail(box(loaded(read('/v1/engine-servers'), list)),
        open && detail(html`Server ${copyable(open)}`, about(open, describe)))}
    ${open && panel('Last output of ' + open, about(open, outputOf))}`;

const about = (name, show) => forOperators(() => loaded(read('/v1/engine-servers/' + encodeURIComponent(name)), show));

const stateOf = server => state(server.state, SHAPES[server.state]);
const memoryOf = server => server.memoryBytes > 0 ? bytes(server.memoryBytes) : '–';
const instanceOf = server => server.instance > 0 ? link(href('instances/' + server.instance), server.instance) : '–';

const list = ({ items, silentNodes }) => html`${!items.length ?
    emptyState('No engine server runs', 'A project declares them in its folder engine-servers.',
        './muster new my-game --template godot-server') :
    table('Engine servers', [
        ['Name', server => link(opening(server.name), server.name, 'row-link')],
        ['State', stateOf],
        ['Instance', instanceOf, 'p2'],
        ['Players', server => server.players, 'num p2'],
        ['Memory', memoryOf, 'num'],
        ['Node', server => nodeLink(server.node), 'p3'],
        ['Version', server => server.version, 'p3']
    ], items)}${silentNodes.length > 0 && html`<p class="quiet">No reply from ${silentNodes.join(', ')}.</p>`}`;

const describe = server => facts([['Game', server.game], ['Version', server.version],
    ['State', stateOf(server)], server.failure && ['Failure', server.failure], ['Instance', instanceOf(server)],
    ['Node', nodeLink(server.node)], ['Port', server.port], ['Process', server.pid], ['Memory', memoryOf(server)],
    ['Started', when(server.startedMs)]]);

const outputOf = server => html`<div class="tail" tabindex="0" role="log" aria-label="Output">
    <pre class="lines">${server.output.join('\n') || 'The server has printed nothing.'}</pre></div>`;
