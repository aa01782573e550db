// Timers, offers and failed work of services, with the actions that retry and cancel them.

import { asking } from './accountchanges.mjs';
import { expireReads, read } from './api.mjs';
import { when } from './format.mjs';
import { html } from './html.mjs';
import { accountLink, button, loaded, pageLinks, panel, playerText, quiet, state, table } from './parts.mjs';
import { route } from './route.mjs';

const READ_MS = 5_000;
const VALUE_MAX = 120;
const COLOURS = { failed: 'bad', delayed: 'warn', scheduled: 'ok' };

const valueOf = ({ value }) => value === 'null' ? '–' :
    playerText(value.length > VALUE_MAX ? value.slice(0, VALUE_MAX) + '…' : value);

function actionsOf(row)
{
    const ids = `${row.accountId}/${row.id}/${row.kind}`;
    return html`<span class="row-actions">${row.state !== 'scheduled' && button('Retry…', 'retryWork', ids)}
        ${row.kind !== 'delivery' && button('Cancel…', 'cancelWork', ids, 'small danger')}</span>`;
}

const COLUMNS = [
    ['Work', row => html`${quiet(row.kind)} ${row.name} ${row.otherId > 0 &&
        [/send|document/.test(row.kind) ? 'from ' : 'to ', accountLink(row.otherId)]}`, 'text'],
    ['Value', valueOf, 'text'],
    ['State', row => html`${state(row.code ?? row.state, COLOURS[row.state])} ${quiet(row.detail ?? '')}`, 'text'],
    ['Due', row => row.dueMs ? when(row.dueMs, false) : '–', 'p2'],
    ['Actions', actionsOf, 'num']
];

/** @param cursor the parameter of the address that holds the page. */
function listPanel(heading, path, cursor, columns)
{
    const after = route().params[cursor];
    const page = read(path + (after ? '?after=' + encodeURIComponent(after) : ''), READ_MS);
    return panel(heading, loaded(page, ({ items }) => table(heading, columns, items)), '', pageLinks(cursor, page));
}

export const workPanel = (id, heading = 'Timers, offers and failed work') =>
    listPanel(heading, `/v1/accounts/${id}/work`, 'afterWork', COLUMNS);

export const failedWorkPanel = () => listPanel('Failed work', '/v1/services/failed-work', 'afterFailed',
    [['Account', row => row.owner ? playerText(row.owner) : accountLink(row.accountId)], ...COLUMNS]);

const changing = (verb, questionOf) => asking(ids =>
{
    const [id, work, kind] = ids.split('/');
    return {
        ...questionOf(kind),
        keeps: ['All other work of the account.'],
        command: `./muster work ${verb} id:${id} ${work}`,
        path: `/v1/accounts/${id}/${verb}-work`,
        body: { work },
        onDone: () => expireReads('/v1/services')
    };
});

export const workChanges = {
    retryWork: changing('retry', kind => kind === 'returned' ? {
        title: 'Give back to the sender',
        notice: 'The receiver could not get this.',
        steps: ['The sender gets the assets, or the method of the record runs for the sender.']
    } : {
        title: 'Retry the ' + kind,
        notice: 'Work that fails again stays in the list.',
        steps: ['The work runs now, and is applied at most once.']
    }),
    cancelWork: changing('cancel', kind => ({
        title: kind === 'offer' ? 'Withdraw the offer' : 'Drop the work',
        notice: 'This cannot be undone.',
        steps: [kind === 'offer' ? 'The assets return to the account.' :
            kind === 'job' ? 'This run is dropped, and the job continues at its next time.' : 'The work never runs.']
    }))
};
