// Shows if everything is all right, and otherwise the first thing to do.

import { isLive, world } from '../lib/api.mjs';
import { sparkline } from '../lib/chart.mjs';
import { activeOperations, events, isDown, isInService, isLoneServer, nodes, processOf } from '../lib/cluster.mjs';
import { capitalized, number, plural, rate, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { KINDS } from '../lib/kinds.mjs';
import { shape } from '../lib/icons.mjs';
import { lanes } from '../lib/lanes.mjs';
import { box, button, facts, link, panel, state } from '../lib/parts.mjs';
import { regionsPanel } from '../lib/regions.mjs';
import { href } from '../lib/route.mjs';
import { loadMeter, noNodes } from './nodes.mjs';
import { progressCard } from './operations.mjs';
import { eventList, rateCharts } from './timeline.mjs';

export const title = 'Overview';
export const key = 'o';

const EVENTS_SHOWN = 5;

export function view()
{
    const rates = rateCharts();
    const more = (path, text) => link(href(path), text, 'more');
    return html`${verdict()}${figures(rates.series)}<div class="cols main-side">
        ${isLoneServer() ? panel('This server', facts(reported(), 'reported'), '', more('masters', 'Backups')) :
            panel('The log', lanes(), 'distance of each master from the newest position', more('masters', 'Masters'))}
        ${panel('Needs attention', attention())}</div>${regionsPanel()}
        ${box(html`<div class="charts">${rates.latency}${rates.commands}${rates.packets}</div>`)}${rates.controls}
        <div class="cols main-side">${panel('Nodes', tiles(), '', more('nodes', 'Nodes'))}
        ${panel('Latest events', eventList(events().slice(0, EVENTS_SHOWN)), '', more('timeline', 'Timeline'))}</div>`;
}

const reported = () => Object.entries(world.cluster.facts ?? {}).map(([topic, text]) => [capitalized(topic), text]);

function summary()
{
    const { alerts: [alert], processes, failureTolerance } = world.cluster;
    const other = processes.find(process => !isInService(process));
    const lone = `One process runs all nodes${processes.some(node => node.joined) ? ' but the joined ones' : ''}.`;
    const tolerance = isLoneServer() ? lone : failureTolerance ?
        `${plural(failureTolerance, 'master')} may fail now without any loss.` : 'No master may fail now.';
    if (!isLive())
    {
        return ['off', 'The present state is unknown.', 'The command line may still work: ./muster status'];
    }
    if (alert)
    {
        return [alert.isCritical ? 'bad' : 'warn', alert.text + '.', alert.advice];
    }
    return other ? ['busy', `${other.name} is ${other.state}.`, tolerance] : ['ok', 'Everything is up.', tolerance];
}

function verdict()
{
    const [kind, text, advice] = summary();
    const { leader, term, failureTolerance } = world.cluster;
    const values = isLoneServer() ? [] :
        [['Leader', leader ?? 'none'], ['Term', term], ['Failure tolerance', failureTolerance]];
    return html`<section class="verdict v-${kind}" aria-live="polite">${shape(kind)}<div><h1>${text}</h1>
        <p>${advice}</p></div>
        ${values.length > 0 && html`<dl class="may-lose">
        ${values.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`}</section>`;
}

function figures(series)
{
    const now = world.cluster.rates;
    const figure = (name, source, format, note) => html`<div class="figure"><h2>${name}</h2>
        <p class="value">${format(now[source])}</p><p class="sub">${note}</p>${sparkline(series[source])}</div>`;
    const gameNodes = nodes().filter(node => node.kind === 'game' && !isDown(node)).length;
    return html`<section class="figures">${figure('Players', 'players', number, `${number(now.away)} away`)}
        ${figure('Instances', 'instances', number, `on ${plural(gameNodes, 'game node')}`)}
        ${figure('Commands', 'commands', rate, 'through the log')}
        ${figure('Packets to players', 'packetsOut', rate, `${rate(now.packetsIn)} from players`)}
        ${figure('Control latency, p99', 'p99Ms', span, latencyNote())}
        ${figure('Tick lateness, p99', 'tickLateMs', span, 'of the slowest worker')}</section>`;
}

/** A command is measured when it is acknowledged, so there is no value while all of them wait. */
function latencyNote()
{
    const { leader, rates: { p50Ms } } = world.cluster;
    return p50Ms !== null ? `p50 ${span(p50Ms)}` : leader ? 'none measured' : 'waiting for a leader';
}

function attention()
{
    const { alerts, processes } = world.cluster;
    if (alerts.length || activeOperations().length)
    {
        return html`<ul class="todo">${alerts.map(alertItem)}
            ${activeOperations().map(operation => html`<li class="job-item">${progressCard(operation, 'small')}</li>`)}
            </ul>`;
    }
    const room = kind => plural(nodes().filter(node => node.kind === kind && isInService(node))
        .reduce((sum, node) => sum + node.capacity - node.load, 0), KINDS[kind].unit);
    const worlds = nodes().filter(node => node.kind === 'world');
    return html`<div class="calm">${shape('ok')}<p><b>Nothing.</b> Alerts and running operations appear here.</p></div>
        ${facts([['Room on session nodes', room('session')], ['Room on game nodes', room('game')],
            worlds.length && ['World nodes in service', `${worlds.filter(isInService).length} of ${worlds.length}`],
            ...isLoneServer() ? [] : reported(),
            ['Builds', [...new Set(processes.map(process => process.build))].join(', ')]], 'coming')}`;
}

const alertItem = ({ name, target, isCritical, text, advice }) => html`<li>${shape(isCritical ? 'bad' : 'warn')}<div>
    <p><b>${text}</b> <code class="quiet">${name}</code></p><p class="quiet">${advice}</p><p class="todo-actions">
    ${target && isDown(processOf(target)) && button(`Start ${target}…`, 'start', target)}</p></div></li>`;

const tiles = () => !nodes().length ? noNodes() : html`<ul class="tiles">${nodes().map(node => html`<li>
    <a class="tile ${!isInService(node) && 'notable'}" href="${href('nodes/' + node.name)}">
    <span class="tile-name">${node.name}</span>${state(node.state)}${loadMeter(node)}</a></li>`)}</ul>`;
