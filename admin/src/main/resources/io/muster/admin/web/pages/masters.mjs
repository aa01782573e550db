// Compares the masters, and lists elections and backups.

import { read, world } from '../lib/api.mjs';
import { events, isDown, isInService, isLoneServer, lagOf, masters } from '../lib/cluster.mjs';
import { bytes, capitalized, number, span, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { lanes } from '../lib/lanes.mjs';
import { button, emptyState, forOperators, head, loaded, panel, quiet, state, table } from '../lib/parts.mjs';

export const title = 'Masters';
export const key = 'm';

const BEHIND_BYTES = 256 * 1024;
const ROWS_MAX = 8;

const isUnique = value => master =>
    value(master) && masters().filter(other => value(other) && value(other) !== value(master)).length > 1;

const digestOf = ({ status }) => status.digestHex ?
    html`<code>${status.digestHex.slice(0, 8)}</code> ${quiet('at ' + number(status.digest_position))}` : '–';

/** Name, value, and the condition under which it is marked. */
const ROWS = [
    ['State', master => state(master.state)],
    ['Term', ({ status }) => number(status.leadership_term), isUnique(({ status }) => status.leadership_term)],
    ['Applied position', ({ status }) => number(status.applied_position)],
    ['Behind', master => bytes(lagOf(master)), master => lagOf(master) > BEHIND_BYTES],
    ['Digest', digestOf, ({ status }) => status.disagreements_total > 0],
    ['Log kept', ({ status }) => bytes(status.recorded_position - status.log_start_position)],
    ['Newest snapshot', ({ status }) => status.snapshot_position > 0 ? html`at ${number(status.snapshot_position)}
        ${status.snapshot_ms > 0 && quiet(`${bytes(status.snapshot_bytes)} in ${span(status.snapshot_ms)}`)}` : '–'],
    ['Memory', ({ status }) => bytes(status.process_resident_bytes)],
    ['Build', master => master.build, isUnique(master => master.build)]
];

export function view()
{
    const { leader, term, failureTolerance } = world.cluster;
    const lead = isLoneServer() ? 'This server has one master.' :
        `${leader ?? 'No master'} leads in term ${term}. ${masters().filter(isInService).length} of
        ${masters().length} are in service, and ${failureTolerance || 'none'} may fail.`;
    return html`${head(title, lead, button('Take a snapshot', 'snapshot', '', ''))}
        ${panel('The log', lanes(), 'distance of each master from the newest position')}
        ${panel('Side by side', comparison(), 'differences are marked')}
        <div class="cols half">${panel('Elections', elections(), 'as the admin process saw them')}
        ${panel('Backups', forOperators(() => loaded(read('/v1/backups', 10_000), backups)))}</div>`;
}

function comparison()
{
    const heading = master => html`<th scope="col"><div class="col-head"><span class="col-name">${master.name}</span>
        <span class="row-actions">${buttons(master)}</span></div></th>`;
    const row = ([name, value, isMarked]) => html`<tr><th scope="row">${name}</th>
        ${masters().map(master => html`<td class="${isMarked?.(master) ? 'unlike' : ''}">${value(master)}</td>`)}</tr>`;
    return html`<div class="scroll" tabindex="0" role="region" aria-label="Masters"><table class="compare"><thead><tr>
        <th scope="col"><span class="unseen">Property</span></th>${masters().map(heading)}</tr></thead>
        <tbody>${ROWS.map(row)}</tbody></table></div>`;
}

const buttons = master => isDown(master) ?
    [button('Start…', 'start', master.name, 'small primary'), button('Restart…', 'restart', master.name),
        button('Replace…', 'replaceMaster', master.name)] :
    [master.name === world.cluster.leader ? 'demote' : 'promote', 'restart', 'stop']
        .map(action => button(capitalized(action) + '…', action, master.name));

const elections = () => table('Elections', [
    ['Term', event => event.term, 'num'],
    ['Leader', event => event.target],
    ['Cause', event => event.detail, 'text'],
    ['Longest wait', event => event.waitMs ? '≤ ' + span(event.waitMs) : '–', 'num'],
    ['Time', event => when(event.timeMs), 'num']
], events().filter(event => event.kind === 'election').slice(0, ROWS_MAX));

const backups = ({ items }) => !items.length ?
    emptyState('No backup in admin.backupDir', 'Make one in that directory:', './muster backup run --to backups') :
    table('Backups', [
        ['Backup', backup => backup.directory.split('/').at(-1)],
        ['Up to', backup => backup.problem ? state(backup.problem, 'bad') : when(Date.parse(backup.toTime))],
        ['Position', backup => number(backup.toPosition), 'num'],
        ['Size', backup => bytes(backup.bytes), 'num']
    ], items.slice(-ROWS_MAX).reverse());
