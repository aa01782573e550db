// Lists the versions of the games, and goes back to an earlier one.

import { read } from '../lib/api.mjs';
import { number, plural, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import {
    box, button, copyable, detail, emptyState, facts, head, link, loaded, nodeLink, quiet, state, table, withDetail
} from '../lib/parts.mjs';
import { href, opening } from '../lib/route.mjs';

export const title = 'Games';
export const key = 'v';

/** The shape and the meaning of each state. */
const STATES = {
    jar: ['off', 'A jar in game.jars of a game node.'],
    staged: ['wait', 'It is uploaded, and gets no instances yet.'],
    current: ['ok', 'New instances run it.'],
    trial: ['busy', 'A share of the new instances runs it.'],
    former: ['off', 'Its instances finish, and it can become current again.'],
    withdrawn: ['warn', 'It was taken back. Its instances finish.'],
    retired: ['off', 'It is no longer in use.']
};

export function view({ open })
{
    const result = read('/v1/versions');
    const versions = result.data?.items ?? [];
    const opened = versions.find(row => row.version === open);
    const mayRollBack = versions.some(row => ['trial', 'former'].includes(row.state));
    return html`${head(title, 'The versions of the games, newest first. A running instance keeps its version.',
        mayRollBack && button('Roll back…', 'rollback', '', '', 'operator|deployer'))}
        ${withDetail(box(loaded(result, list)), opened && detail(html`Version ${copyable(open)}`, describe(opened)))}`;
}

const stateOf = row => row.failure ? state(row.state + ', failed', 'bad') :
    state(row.state + (row.state === 'trial' ? ` ${row.share}%` : ''), STATES[row.state]?.[0]);

const timeOf = row => row.timeMs ? when(row.timeMs) : '–';
const crashesOf = row => row.crashes > 0 ? link(href('crashes'), number(row.crashes)) : number(row.crashes);

const makeCurrent = row => ['trial', 'former'].includes(row.state) &&
    button('Make current…', 'makeCurrent', row.version, 'small', 'deployer');

const list = ({ items }) => !items.length ?
    emptyState('No version yet', 'One command builds a project and releases it:', './muster deploy PROJECT') :
    table('Versions', [
        ['No.', row => row.number || '–', 'p2'],
        ['Version', row => link(opening(row.version), row.version, 'row-link')],
        ['State', stateOf],
        ['Games', row => quiet(row.games.join(', ')), 'text p3'],
        ['Instances', row => number(row.instances), 'num'],
        ['Players', row => number(row.players), 'num p2'],
        ['Crashes', crashesOf, 'num p2'],
        ['Time', timeOf, 'num p3'],
        ['Action', row => makeCurrent(row) || '–', 'num p2']
    ], items.map(row => ({ ...row, name: row.version })));

const describe = row => html`<p class="row-actions left">${makeCurrent(row)}</p>
    ${facts([['State', stateOf(row)], ['Time', timeOf(row)], ['Games', row.games.join(', ') || '–'],
        ['Instances', number(row.instances)], ['Players', number(row.players)], ['Crashes', crashesOf(row)],
        ['Loaded by', plural(row.nodes, 'game node')]])}
    <p class="quiet">${STATES[row.state]?.[1]}</p>
    ${row.failure && html`<h3>Failure on ${nodeLink(row.failedNode)}</h3><pre class="lines">${row.failure}</pre>`}`;
