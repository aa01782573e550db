// The changes of accounts and of parked owners, each with its confirmation.

import { call, expireReads, nowMs, read, world } from './api.mjs';
import { ask, isUnknown } from './dialog.mjs';
import { html } from './html.mjs';
import { expireNames, nameOf as knownName } from './names.mjs';
import { select } from './parts.mjs';
import { toast } from './toast.mjs';

const KEY_REUSED = 'M0324';
const HOUR_MS = 3_600_000;
const PERIODS = [[24, 'a day'], [1, 'an hour'], [168, 'a week'], [720, '30 days'], ['', 'ever']];
const WIDE_FIELDS = ['reason', 'message'];

export const field = (name, label, more) => html`<label class="field ${WIDE_FIELDS.includes(name) && 'grow'}">${label}
    <input name="${name}" autocomplete="off" ${more}></label>`;
export const quoted = text => /^[\w=+.-]+$/.test(text) ? text : `'${text.replaceAll('\'', '\'\\\'\'')}'`;
const endOf = hours => hours ? Math.round(nowMs() + hours * HOUR_MS) : undefined;
const nameOf = id => read('/v1/accounts/' + id, 5_000).data?.name || knownName(id) || 'account ' + id;

/** The keys of the grants without a reply. An operator who types such a grant into a new dialog repeats it. */
const unansweredGrants = new Map();

async function send({ title, path, body, onDone }, keyOfDialog)
{
    const grant = body.assets && path + JSON.stringify(body.assets);
    const key = unansweredGrants.get(grant) ?? keyOfDialog;
    const { data, problem } = await call('POST', path, body, { 'Idempotency-Key': key });
    if (data || problem.code === KEY_REUSED)
    {
        unansweredGrants.delete(grant);
    }
    else if (grant && isUnknown(problem))
    {
        unansweredGrants.set(grant, key);
    }
    expireReads('/v1/accounts');
    expireNames();
    expireReads(path.split('/', 3).join('/'));
    if (data)
    {
        const repeat = key === keyOfDialog ? '' : ', as a repeat of the grant that had no reply';
        toast(() => ({ title, kind: 'ok', text: `${data.operation ?? data.area}: done${repeat}` }));
        onDone?.(data);
    }
    return problem;
}

/** Returns an action that asks. A question also has a `path`, and optionally `body`, `hasReason` and `onDone`. */
export const asking = questionOf => id => ask(values =>
{
    const question = questionOf(id, values);
    const reason = values.reason?.trim() || undefined;
    return {
        ...question,
        fields: [question.fields, question.hasReason !== false && field('reason', 'Reason')],
        checks: [[Boolean(world.cluster.leader), 'A master leads, and records the audit', world.cluster.leader],
            ...question.checks ?? []],
        command: question.command + (reason ? ' --reason ' + quoted(reason) : ''),
        send: key => send({ ...question, body: { ...question.body, reason } }, key)
    };
});

const grant = asking((id, { asset = '', amount = '' }) => ({
    title: amount.startsWith('-') ? 'Take from ' + nameOf(id) : 'Grant to ' + nameOf(id),
    notice: 'A game that is running sees the new balance with its next write of this asset.',
    fields: [field('asset', 'Asset', html`maxlength="48"`),
        field('amount', 'Amount', html`placeholder="500 or -500"`)],
    checks: [[Boolean(asset.trim()), 'The asset has a name'],
        [/^-?[1-9]\d{0,14}$/.test(amount), 'The amount is a whole number other than 0']],
    steps: ['The balance changes, unless it would fall below zero.', 'The ledger gets an entry with the reason.'],
    keeps: ['All other balances, and all documents.'],
    command: `./muster account grant id:${id} ${quoted(`${asset.trim()}=${amount}`)}`,
    path: `/v1/accounts/${id}/grant`,
    body: { assets: { [asset.trim()]: Number(amount) } }
}));

const ban = asking((id, { hours = '24', reason = '' }) => ({
    title: 'Ban ' + nameOf(id),
    notice: 'The player is shown the reason and the end at each login.',
    fields: select('hours', 'For', PERIODS),
    checks: [[Boolean(reason.trim()), 'The ban has a reason']],
    steps: ['The account is logged out everywhere, and loses its seat.', 'Its logins are refused.'],
    keeps: ['Its name, documents, balances and ratings.'],
    command: `./muster account ban id:${id}` + (hours && ` --for ${hours}h`),
    path: `/v1/accounts/${id}/ban`,
    body: { untilMs: endOf(hours) }
}));

const unban = asking(id => ({
    title: 'Unban ' + nameOf(id),
    notice: 'The player can log in again at once.',
    steps: ['The ban ends.'],
    keeps: ['The entry of the ban in the audit.'],
    command: `./muster account unban id:${id}`,
    path: `/v1/accounts/${id}/unban`
}));

const mute = asking((id, { hours = '24', reason = '' }) => ({
    title: 'Mute ' + nameOf(id),
    notice: 'The player is shown the reason and the end with each refused message.',
    fields: select('hours', 'For', PERIODS),
    checks: [[Boolean(reason.trim()), 'The mute has a reason']],
    steps: ['Its messages are refused in all channels.'],
    keeps: ['Its earlier messages.', 'Its right to read and to play.'],
    command: `./muster account mute id:${id}` + (hours && ` --for ${hours}h`),
    path: `/v1/accounts/${id}/mute`,
    body: { untilMs: endOf(hours) }
}));

const unmute = asking(id => ({
    title: 'Unmute ' + nameOf(id),
    notice: 'The player can write again at once.',
    steps: ['All mutes of the account end.'],
    keeps: ['The entries of the mutes in the audit.'],
    command: `./muster account unmute id:${id}`,
    path: `/v1/accounts/${id}/unmute`
}));

const notify = asking((id, { message: text = '' }) => ({
    title: 'Notify ' + nameOf(id),
    notice: 'The notification waits while the player is offline.',
    fields: field('message', 'Text', html`maxlength="2000"`),
    hasReason: false,
    checks: [[Boolean(text.trim()), 'The notification has a text']],
    steps: ['The text is added to the notifications of the account.'],
    keeps: ['Earlier notifications.'],
    command: `./muster notify --to ${id} ${quoted(text)}`,
    path: `/v1/accounts/${id}/notify`,
    body: { text }
}));

const logOut = asking(id => ({
    title: 'Log out ' + nameOf(id),
    notice: 'The player must log in with a credential again.',
    steps: ['The account is logged out everywhere, and loses its seat.', 'Its tokens are revoked.'],
    keeps: ['Its credentials, and all that it owns.'],
    command: `./muster account logout id:${id}`,
    path: `/v1/accounts/${id}/logout`
}));

const rename = asking((id, { newName = '' }) => ({
    title: 'Rename ' + nameOf(id),
    notice: 'Mute the account if it must not choose a name again.',
    fields: field('newName', 'Name', html`maxlength="64"`),
    checks: [[Boolean(newName.trim()), 'The account gets a name']],
    steps: ['Other players see the new name.', 'The earlier name is free.'],
    keeps: ['Its connection and its seat.'],
    command: `./muster account rename id:${id} ${quoted(newName)}`,
    path: `/v1/accounts/${id}/rename`,
    body: { name: newName }
}));

const unlink = asking(ids =>
{
    const [id, credentialId] = ids.split('/');
    return {
        title: 'Unlink a credential of ' + nameOf(id),
        notice: 'Only the player can link the credential again.',
        steps: ['The credential is removed.', 'The account is logged out everywhere, and loses its seat.'],
        keeps: ['Its other credentials, and all that it owns.'],
        command: `./muster account unlink id:${id} ${credentialId}`,
        path: `/v1/accounts/${id}/unlink`,
        body: { credentialId: Number(credentialId) }
    };
});

function download(name, value)
{
    const href = URL.createObjectURL(new Blob([JSON.stringify(value, null, 2)], { type: 'application/json' }));
    Object.assign(document.createElement('a'), { href, download: name }).click();
    URL.revokeObjectURL(href);
}

const exportAccount = asking(id => ({
    title: 'Export ' + nameOf(id),
    notice: 'The file contains personal data, but no password or token.',
    steps: [`The browser saves account-${id}.json.`],
    keeps: ['Everything.'],
    command: `./muster account export id:${id}`,
    path: `/v1/accounts/${id}/export`,
    onDone: data => download(`account-${id}.json`, data)
}));

const deleteAccount = asking(id => ({
    title: 'Delete ' + nameOf(id),
    notice: 'This cannot be undone.',
    steps: ['The account is logged out everywhere.', 'Its credentials, documents, balances and ledger are deleted.'],
    keeps: ['Its id, which is never used again.', 'Backups, captures and the log, until they expire.'],
    typed: id,
    command: `./muster account delete id:${id} --confirm ${id}`,
    path: `/v1/accounts/${id}/delete`
}));

const retry = asking(id => ({
    title: 'Retry the write of ' + id,
    notice: 'The owner is parked again if the store still refuses the write. After STORE_OLDER all waiting writes ' +
        'are applied, also if their payment or their account is gone.',
    steps: ['The game node sends the refused write again.', 'Later writes follow in their order.'],
    keeps: ['Every write.'],
    command: `./muster store retry ${id}`,
    path: `/v1/store/parked/${id}/retry`
}));

const skipWrite = asking(id => ({
    title: 'Skip the write of ' + id,
    notice: 'The player loses what the refused write contains; after STORE_OLDER, all waiting writes.',
    steps: ['The game node drops the refused write, and logs it.', 'Later writes follow in their order.'],
    keeps: ['All other writes.'],
    typed: id,
    command: `./muster store skip ${id} --confirm ${id}`,
    path: `/v1/store/parked/${id}/skip`
}));

export const muteChanges = { mute, unmute };
export const changes = {
    grant, ban, unban, mute, notify, logOut, rename, unlink,
    export: exportAccount, delete: deleteAccount, retry, skipWrite
};
