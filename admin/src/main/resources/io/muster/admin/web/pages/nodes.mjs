// Lists the nodes other than masters with their load, drains, health and settings.

import { read } from '../lib/api.mjs';
import { activeOperations, isDown, isInService, nodes } from '../lib/cluster.mjs';
import { bytes, capitalized, number, plural, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { kindOf } from '../lib/kinds.mjs';
import {
    box, button, detail, emptyState, facts, forOperators, head, link, loaded, meter, panel, quiet, state, table,
    withDetail
} from '../lib/parts.mjs';
import { hasRegions } from '../lib/regions.mjs';
import { href, opening } from '../lib/route.mjs';
import { progressCard } from './operations.mjs';

export const title = 'Nodes';
export const key = 'n';

export const noNodes = () => emptyState('No node has registered', 'A node appears here when it has reached a master.',
    './muster node game --config game.conf');

export function loadMeter(node)
{
    const load = kindOf(node).loadOf(node);
    return meter(load / node.capacity, plural(load, kindOf(node).unit));
}

export function view({ open })
{
    const all = nodes();
    const running = activeOperations().filter(({ target, kind }) => target.startsWith('node-') || kind === 'roll');
    const list = table('Nodes', [
        ['Node', node => link(opening(node.name), node.name, 'row-link')],
        ['State', node => state(node.state)],
        ...hasRegions() ? [['Region', node => node.region ?? '–', 'p2']] : [],
        ['Load', loadMeter, 'p2'],
        ['Capacity', node => number(node.capacity), 'num p3'],
        ['Memory', node => bytes(node.status.process_resident_bytes), 'num p3'],
        ['Build', node => node.build, 'p3'],
        ['Action', mainButton, 'num']
    ], all);
    return html`${head(title, `${all.filter(isInService).length} of ${plural(all.length, 'node')} are in service.`)}
        <div class="jobs">${running.map(operation => progressCard(operation))}</div>
        ${withDetail([box(all.length ? list : noNodes()), panel('Settings of the cluster', clusterSettings())],
            open && detail(open, describe(all.find(node => node.name === open))))}`;
}

const mainButton = node => isDown(node) ? button('Start…', 'start', node.name) :
    node.draining ? button('Cancel the drain', 'undrain', node.name) : button('Drain…', 'drain', node.name);

const settingsOf = (owner, list) => forOperators(() =>
    loaded(read('/v1/settings?all=true', 5_000), ({ items }) => list(items.filter(setting => setting.of === owner))));

const clusterSettings = () => settingsOf('cluster', settings => table('Settings', [
    ['Name', setting => html`<code>${setting.name}</code>`],
    ['Value', setting => setting.value],
    ['Purpose', setting => quiet(setting.purpose), 'text p2'],
    ['Action', setting => button('Change…', 'changeSetting', setting.name, 'small', 'admin'), 'num']
], settings));

function describe(node)
{
    if (!node)
    {
        return html`<p>There is no such node.</p>`;
    }
    const { records, unit } = kindOf(node);
    return html`<p class="row-actions left">
        ${['restart', 'replace', 'stop'].map(action => button(capitalized(action) + '…', action, node.name))}</p>
        ${facts([['State', state(node.state)], ['Id', node.id], ['Build', node.build],
            node.region && ['Region', node.region],
            records && ['Load', link(href(records, { where: 'node=' + node.id }), plural(node.load, unit))],
            node.status.game_types && ['Games', node.status.game_types.replaceAll(',', ', ')]])}
        <h3>Process</h3><div>${loaded(read('/v1/processes/' + node.name), health)}</div>
        <h3>Settings</h3><div>${settingsOf(node.name, nodeSettings)}</div>`;
}

function health(status)
{
    const workers = Object.keys(status).filter(name => name.endsWith('_tick_late_p99_us'));
    return html`${facts([
        ['Health', status.healthy ? state('healthy', 'ok') : state(status.problem ?? 'not ready', 'warn')],
        ['Longest duty cycle', span(status.thread_cycle_max_us / 1_000)],
        ['Garbage collection', span(status.jvm_gc_ms_total) + ' in all'],
        status.datagrams_received_total && ['Datagrams', datagrams(status)],
        ...workers.map(name => [`Tick lateness, worker ${name.split('_')[1]}`, `p99 ${span(status[name] / 1_000)}`]),
        workers.length && ['Skipped ticks', `${number(status.ticks_skipped_total)} of ${number(status.ticks_total)}`],
        workers.length && ['Stuck workers', status.workers_stuck]
    ])}<details><summary>All counters that are not 0</summary>
        ${facts(Object.entries(status).filter(([, value]) => Number.isFinite(value) && value), 'mono')}</details>`;
}

function datagrams({ datagrams_received_total: received, datagrams_lost_total: lost, ...status })
{
    return `${plural(status.udp_players, 'player')} on UDP, ${number(status.web_transport_players)} on WebTransport; ` +
        `${(100 * lost / (lost + received)).toFixed(1)} % lost since the start`;
}

function nodeSettings(settings)
{
    const list = isDefault => settings.filter(row => (row.source === 'default') === isDefault)
        .map(row => html`<p class="setting"><code>${row.name} = ${row.value}</code>${quiet(row.purpose)}</p>`);
    return html`<details><summary>Set for this node</summary>${list(false)}</details>
        <details><summary>With their defaults</summary>${list(true)}</details>`;
}
