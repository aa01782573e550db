// Shows the state at any position of the log. The admin process computes it with the engine of the master.

import { read } from '../lib/api.mjs';
import { chart } from '../lib/chart.mjs';
import { clock, number, plain, plural, rate } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { icon } from '../lib/icons.mjs';
import { box, choice, cli, errorState, head, link, panel, quiet, table } from '../lib/parts.mjs';
import { here, href, withQuery } from '../lib/route.mjs';

export const title = 'Replay';
export const key = 'r';
export const role = 'operator';

const ROWS_MAX = 30;

/** Remains on the page while the next position is computed. */
let shown = null;

export function view({ params: { position, term, table: name = 'users', where = '' } })
{
    const { data, problem } = read(withQuery('/v1/replay', { position, table: name, where }), Infinity);
    if (data && (term || !position))
    {
        // Only the log has the exact position of an election, and its end moves on.
        const election = data.log.terms?.find(entry => String(entry.term) === term);
        location.replace(here({ term: '', position: (election ?? data).position }));
    }
    shown = data ?? shown;
    const lead = !data ? !problem && 'Replaying the log…' : `At position ${number(data.position)} the master had
        ${plural(data.users, 'user')} and ${plural(data.instances, 'instance')}. Nothing here affects the cluster.`;
    return html`${head(title, lead, link(href('replay'), 'End of the log', 'btn'))}
        <div class="jobs">${problem && box(errorState(problem))}</div>${shown && html`${controls(shown)}
        <div class="cols half">${panel('Records', records(data?.rows ?? [], name, where), `digest ${shown.digest}`)}
        ${panel('Next entries', entries(shown), 'a click applies the log up to there')}</div>`}`;
}

function controls({ log, position, before, entries: [next] })
{
    const times = log.rates.map((_, i) => log.beginMs + i * log.intervalMs);
    const marked = (list, kind) => (list ?? []).map(({ timeMs }) => ({ kind, timeMs }));
    const step = (to, glyph, label, shortcut) => html`<a class="btn icon-only" href="${here({ position: to })}"
        aria-label="${label}" data-key="${shortcut}">${icon(glyph)}</a>`;
    return box(html`${chart({
        id: 'log', title: 'Commands', format: rate, times, from: times[0], to: times.at(-1),
        lines: [['applied', log.rates.map(interval => interval.perSecond)]],
        marks: [{ label: '▼', timeMs: next?.timeMs ?? times.at(-1) }, ...marked(log.terms, 'election'),
            ...marked(log.snapshots, 'snapshot'), ...marked(log.gaps, 'fault')],
        onClick: i => location.hash = here({ position: Math.max(log.first, log.rates[i].position) })
    })}<div class="place"><span class="steps">${step(before, 'stepBack', 'Previous entry', ',')}
        ${step(next?.position ?? position, 'stepOn', 'Next entry', '.')}</span>
        <input class="grow" type="range" name="position" data-param min="${log.first}" max="${log.last}"
        value="${position}" aria-label="Position in the log"><form><label class="field inline">Position
        <input name="position" value="${position}" pattern="[0-9]+"></label></form></div>`);
}

const records = (rows, name, where) => html`<div class="tools">
    ${choice('table', 'Table', ['users', 'instances', 'nodes', 'operations'], name)}
    <form class="query-field">${icon('search')}<input name="where" value="${where}" aria-label="Conditions"
    placeholder="id>0" data-key="/"></form></div>
    ${table('Records', Object.keys(rows[0] ?? { id: 0 }).map(column => [column, row => plain(row[column])]),
        rows.slice(0, ROWS_MAX))}
    ${rows.length > ROWS_MAX && html`<p class="note">These are the first ${ROWS_MAX}; add a condition.</p>`}`;

const entries = replayed => html`${table('Entries', [
    ['Position', entry => link(here({ position: entry.position }), number(entry.position), 'row-link'), 'num'],
    ['Time', entry => clock(entry.timeMs)],
    ['Message', entry => html`${quiet(entry.from)} ${entry.text}`, 'text']
], replayed.entries)}<p class="note">To keep this moment as a test:</p>
    ${cli(`./muster replay extract ${replayed.log.dir} --around ${replayed.position} --out incident.muster`)}`;
