// Lists the methods of the services, with their rates, times and refusals, and the work that has failed.

import { hasRole, nowMs, read } from '../lib/api.mjs';
import { number } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { box, emptyState, head, link, loaded, quiet, state, table } from '../lib/parts.mjs';
import { href } from '../lib/route.mjs';
import { failedWorkPanel, workChanges, workPanel } from '../lib/work.mjs';

export const title = 'Services';
export const key = 'k';
export const actions = workChanges;

const READ_MS = 2_000;

/** The last two replies with their times. Their difference gives the rates. */
let samples = [];

export function view()
{
    const result = read('/v1/services', READ_MS);
    if (result.data && result.data !== samples.at(-1)?.data)
    {
        samples = [...samples.slice(-1), { data: result.data, atMs: nowMs() }];
    }
    return html`${head(title, 'The methods that run outside games. Counts are since the start of each world node.')}
        <div class="stack">${box(loaded(result, list))}
        ${hasRole('operator') && result.data &&
            [failedWorkPanel(), workPanel(0, 'Jobs and work of the account 0')]}</div>`;
}

function rateOf({ method, calls })
{
    const before = samples.length === 2 && samples[0].data.items.find(it => it.method === method);
    if (!before) return '–';
    return (Math.max(0, calls - before.calls) * 1_000 / (samples[1].atMs - samples[0].atMs)).toFixed(1);
}

const refusalsOf = ({ results }) => Object.entries(results).filter(([code]) => /^[A-Z0-9_]+$/.test(code))
    .map(([code, count]) =>
      html`${code === 'CALL_FAILED' ? link(href('crashes'), code) : code} ${quiet(number(count))} `);

const list = ({ items }) => !items.length ?
    emptyState('No service yet', 'A class with @Service in the current version appears here.') :
    table('Methods', [
        ['Method', row => row.nodes > 0 ? row.method : state(row.method + ', on no node', 'bad')],
        ['Called by', row => row.trigger + (row.schedule && `: ${row.schedule}`), 'p2'],
        ['Calls', row => number(row.calls), 'num'],
        ['Per second', rateOf, 'num p2'],
        ['Mean time', row => row.calls > 0 ? row.meanMs + ' ms' : '–', 'num p2'],
        ['Refusals', row => refusalsOf(row).length > 0 ? refusalsOf(row) : '–', 'text p3']
    ], items.map(row => ({ ...row, name: row.method })));
