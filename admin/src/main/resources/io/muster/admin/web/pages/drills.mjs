// Kills a process of a test cluster while simulated players play, and lists their verdicts.

import { read, world } from '../lib/api.mjs';
import { activeOperations, targetOf } from '../lib/cluster.mjs';
import { when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { kindOf } from '../lib/kinds.mjs';
import { button, cli, head, loaded, panel, quiet, state, table } from '../lib/parts.mjs';
import { outcome, progressCard } from './operations.mjs';

export const title = 'Drills';
export const key = 'd';

const expected = process => process.state === 'leader' ?
    'Another master takes over. Requests wait briefly, and games continue.' : kindOf(process).killed;

export function view()
{
    const running = activeOperations().filter(operation => operation.kind === 'drill');
    const lead = world.caller.drillsAllowed ?
        'A drill kills a process while simulated players play. They count their losses, and measure their waits.' :
        'Drills are off in this cluster. For a test cluster, set admin.drillsAllowed = true.';
    return html`${head(title, lead)}<div class="jobs">${running.map(operation => progressCard(operation))}</div>
        ${panel('Verdicts', loaded(read('/v1/operations?where=kind=drill&order=newest&limit=10'), verdicts))}
        ${panel('Faults', html`${table('Faults', [
            ['Process', process => html`<b>${process.name}</b>`],
            ['State', process => state(process.state)],
            ['Expected', process => quiet(expected(process)), 'text p2'],
            ['Action', process => button('Kill…', 'drill', process.name, 'small', 'admin'), 'num']
        ], world.cluster.processes)}<p class="note">Faults of networks and disks need a cluster of their own:</p>
        ${cli('./muster drill --help')}`)}`;
}

const figure = pattern => drill => drill.phase.match(pattern)?.[1] ?? '–';

const verdicts = ({ items }) => table('Verdicts', [
    ['Killed', targetOf],
    ['Verdict', drill => drill.state === 'done' ? state('ok', 'ok') : [outcome(drill), ' ', drill.phase], 'text'],
    ['Acknowledged', figure(/(\d+) acknowledged/), 'num'],
    ['Lost', figure(/(\d+) lost/), 'num'],
    ['Control gap', figure(/control gap (\d+ ms)/), 'num'],
    ['Play gap', figure(/play gap (\d+ ms)/), 'num'],
    ['Time', drill => when(drill.beganMs), 'num']
], items);
