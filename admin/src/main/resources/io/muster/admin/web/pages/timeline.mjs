// Shows events and rates on one time axis.

import { read, world } from '../lib/api.mjs';
import { MARKS, SPANS, chart } from '../lib/chart.mjs';
import { events } from '../lib/cluster.mjs';
import { plural, rate, span, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { shape } from '../lib/icons.mjs';
import { box, choice, emptyState, head, link, quiet } from '../lib/parts.mjs';
import { href, route } from '../lib/route.mjs';

export const title = 'Timeline';
export const key = 't';

const SHAPES = { election: 'leader', operation: 'off', fault: 'bad', deploy: 'busy', alert: 'warn', snapshot: 'ok' };

export function view({ params: { kind = 'all' } })
{
    const all = events(read('/v1/operations?order=newest&limit=200').data?.items);
    const rates = rateCharts(all);
    const shown = all.filter(event => event.timeMs >= rates.from);
    const listed = shown.filter(event => ['all', event.kind].includes(kind));
    return html`${head(title, `${plural(shown.length, 'event')} in the last ${span(rates.spanMs)}. A click on one opens
        the replay at its position. Operations come from the log; the admin process has observed the rest.`)}
        ${rates.controls}${box(html`<div class="time-lanes" aria-hidden="true">
        ${Object.keys(SHAPES).map(name => lane(name, shown, rates))}</div>${rates.commands}${rates.latency}`)}
        <div>${choice('kind', 'Kind of events', ['all', ...Object.keys(SHAPES)], kind)}</div>
        ${box(eventList(listed, 'long'))}`;
}

const replayOf = ({ position, term }) => href('replay', { position, term });

function lane(kind, shown, { from, spanMs })
{
    const point = event => html`<a href="${replayOf(event)}" tabindex="-1"><title>${event.text}</title>
        <circle class="s-${SHAPES[kind]}" cx="${100 * (event.timeMs - from) / spanMs}%" cy="10" r="5"/></a>`;
    return html`<div class="time-lane"><span class="time-name">${kind}</span><svg>
        <line class="rail" x2="100%" y1="10" y2="10"/>${shown.filter(event => event.kind === kind).map(point)}</svg>
        </div>`;
}

export function eventList(list, kind)
{
    const line = event => html`<li>${shape(SHAPES[event.kind] ?? 'ok')}<p>${link(replayOf(event), event.text, 'event')}
        ${quiet(event.detail)}</p>${kind && html`<span class="cost">
        ${event.waitMs && `commands waited up to ${span(event.waitMs)}`}</span>`}${when(event.timeMs)}</li>`;
    return list.length ? html`<ol class="events ${kind}">${list.map(line)}</ol>` :
        emptyState('No events', 'Elections, operations, faults, new builds and alerts appear here.');
}

/** Returns the charts of the time span in the address, their data, and the controls for the span. */
export function rateCharts(marks = events())
{
    const chosen = Object.keys(SPANS).find(name => name === route().params.span) ?? '10m';
    const spanMs = SPANS[chosen];
    const series = read('/v1/rates?spanMs=' + spanMs, Math.max(500, spanMs / 1_000)).data ?? {};
    const to = world.cluster.timeMs;
    const from = to - spanMs;
    const of = (id, name, format, lines) => chart({
        id, format, marks, from, to,
        title: name,
        times: series.timeMs ?? [],
        lines: Object.entries(lines).map(([source, label]) => [label, series[source] ?? []])
    });
    return {
        series, from, spanMs,
        latency: of('latency', 'Control latency', span, { p50Ms: 'p50', p99Ms: 'p99', p999Ms: 'p99.9' }),
        commands: of('commands', 'Commands', rate, { commands: 'applied' }),
        packets: of('packets', 'Packets', rate, { packetsOut: 'to players', packetsIn: 'from players' }),
        controls: html`<div class="chart-foot">${choice('span', 'Time span', Object.keys(SPANS), chosen)}
            <span class="quiet marks-key">${Object.entries(MARKS).map(([name, mark]) => html`<b>${mark}</b> ${name} `)}
            </span></div>`
    };
}
