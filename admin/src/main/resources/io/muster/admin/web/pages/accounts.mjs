// Finds accounts, and shows one with its credentials, balances, ratings, documents and ledger.

import { changes } from '../lib/accountchanges.mjs';
import { call, hasRole, read } from '../lib/api.mjs';
import { inform } from '../lib/dialog.mjs';
import { bytes, number, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { icon } from '../lib/icons.mjs';
import {
    accountLink, button, cli, copyable, detail, emptyState, errorState, facts, forOperators, head, link, loaded,
    pageLinks, panel, playerText, quiet, state, table, withDetail
} from '../lib/parts.mjs';
import { here, href, route, withQuery } from '../lib/route.mjs';
import { storePanel } from '../lib/store.mjs';
import { workChanges, workPanel } from '../lib/work.mjs';

export const title = 'Accounts';
export const key = 'c';

const READ_MS = 5_000;
const LIST_ROWS = 20;
const LEDGER_ROWS = 20;
const PREVIEW_MAX = 60;
const SHAPES = { active: 'ok', banned: 'bad', deleting: 'busy', deleted: 'off' };

/**
 * The result of the latest search, shown only at the address of that search. Its text is personal, so the address and
 * the history do not have it.
 */
let found = null;

const ofAccount = (id, part = '') => read(`/v1/accounts/${id}${part}`, READ_MS);
const stateOf = account => state(account.state, SHAPES[account.state]);
const timeOf = ms => ms ? when(ms) : '–';

export function view({ open, params })
{
    const id = hasRole('operator') && open;
    const account = id && ofAccount(id);
    found = found?.address === location.hash ? found : null;
    const hasData = account?.data && !account.data.state.startsWith('delet');
    return html`${head(title, 'Players that Muster remembers, and the store that keeps what they own.')}
        ${withDetail([panel('Find an account', forOperators(search)),
            !id && hasRole('operator') && listPanel(params.afterAccount),
            hasData && panel('Documents', loaded(ofAccount(id, '/documents'), documents)),
            hasData && ledgerPanel(id, params.after),
            hasData && workPanel(id),
            hasData && panel('Friends and blocks', loaded(ofAccount(id, '/friends'), friends)), storePanel()],
        id && detail(html`Account ${copyable(id)}`, loaded(account, describe)))}`;
}

const search = () => html`<form class="query" data-action="findAccounts"><label class="query-field">${icon('search')}
    <input name="text" required maxlength="320" autocomplete="off" aria-label="Account" data-key="/"
    placeholder="whole id, name, e-mail address or subject"></label><button class="btn primary">Find</button></form>
    ${found && loaded(found, matches)}`;

const matches = ({ items }) => !items.length ?
    emptyState('No account matches', 'Parts of a name are not found. Visitors have no account; see Users.') :
    accounts('Accounts', items);

function listPanel(after)
{
    const page = read(withQuery('/v1/accounts', { after, limit: LIST_ROWS }), READ_MS);
    return panel('All accounts', loaded(page, ({ items }) => items.length ? accounts('All accounts', items) :
        emptyState('There are no accounts', 'Visitors have no account; see Users.')), '',
    pageLinks('afterAccount', page));
}

const accounts = (caption, items) => table(caption, [
    ['Name', account => link(href('accounts/' + account.id), playerText(account.name || account.id), 'row-link')],
    ['State', stateOf],
    ['Created', account => timeOf(account.createdMs), 'p2'],
    ['Last login', account => timeOf(account.lastLoginMs), 'p2'],
    ['Id', account => quiet(account.id), 'p2']
], items);

async function findAccounts({ text })
{
    const pending = found = { address: location.hash };
    Object.assign(pending, await call('POST', '/v1/accounts/search', { text: text.trim() || text }));
    if (pending === found && pending.data?.items.length === 1)
    {
        found = null;
        location.hash = href('accounts/' + pending.data.items[0].id);
    }
}

function describe(account)
{
    const { id, user, isOnline, credentials } = account;
    const isBanned = account.state === 'banned';
    return html`${account.state !== 'deleted' && html`<p class="row-actions left">${button('Grant…', 'grant', id)}
        ${isBanned ? button('Unban…', 'unban', id) : button('Ban…', 'ban', id)}
        ${button('Mute…', 'mute', id)}${button('Notify…', 'notify', id)}${button('Rename…', 'rename', id)}
        ${button('Log out…', 'logOut', id)}${button('Export…', 'export', id, 'small', 'admin')}
        ${button('Delete…', 'delete', id, 'small danger', 'admin')}</p>`}
        ${facts([['Name', account.name], ['State', stateOf(account)],
            isBanned && ['Banned for', account.banReason],
            isBanned && ['Ban ends', account.banUntilMs ? when(account.banUntilMs, false) : 'never'],
            ['Online', user ? link(href('users/' + user.id), 'as user ' + user.id) : isOnline === null ? '–' : 'no'],
            credentials.some(it => it.kind === 'email') && ['Address verified', account.isEmailVerified ? 'yes' : 'no'],
            ['Created', timeOf(account.createdMs)], ['Last login', timeOf(account.lastLoginMs)]])}
        ${part('Credentials', credentials.map(({ id: credentialId, kind, issuer, subject }) =>
            [kind, html`${[issuer, subject].filter(Boolean).join(' ') || quiet('secret')}
            ${credentials.length > 1 && button('Unlink…', 'unlink', `${id}/${credentialId}`, 'small', 'admin')}`]))}
        ${account.storeProblem ? errorState({ code: 'M0591', detail: account.storeProblem }) : holdings(account)}`;
}

const part = (heading, pairs) =>
    html`<h3>${heading}</h3>${pairs.length ? facts(pairs) : html`<p>${quiet('none')}</p>`}`;

const holdings = ({ balances, offered, ratings }) => [
    part('Balances', balances.map(({ asset, amount }) => [asset, number(amount)])),
    offered?.length > 0 && part('In open offers', offered.map(({ asset, amount }) => [asset, number(amount)])),
    part('Ratings', ratings.map(({ queue, mean, deviation, games }) =>
        [queue, `${number(mean)} ± ${number(deviation)}, ${number(games)} games`]))];

const previewOf = ({ text }) => text === undefined ? quiet('binary') :
    text.length > PREVIEW_MAX ? text.slice(0, PREVIEW_MAX) + '…' : text;

const documents = ({ items }) => table('Documents', [
    ['Collection', document => document.collection],
    ['Name', document => document.name, 'text'],
    ['Version', document => number(document.version), 'num p2'],
    ['Size', document => bytes(document.bytes), 'num p2'],
    ['Contents', previewOf, 'text'],
    ['Action', document => button('Show', 'showDocument', `${document.collection}/${document.name}`), 'num']
], items);

function showDocument(path)
{
    const { text, base64 } = ofAccount(route().open, '/documents').data.items
        .find(({ collection, name }) => `${collection}/${name}` === path);
    const fields = fieldsOf(text);
    inform(path, fields ? html`${facts(fields)}<p>${cli(
        `./muster account set-field id:${route().open} ${path.replace('/', ' ')} FIELD=JSON`)}</p>` :
        html`${base64 && quiet('In Base64:')}<pre class="lines">${text ?? base64}</pre>`);
}

/** Returns the fields of the document of a @Saved record, or undefined. Long numbers keep their digits. */
function fieldsOf(text)
{
    try
    {
        const exact = (name, value, { source }) => typeof value === 'number' ? JSON.rawJSON(source) : value;
        const tree = JSON.parse(text, exact);
        return '$version' in tree ? Object.entries(tree).map(([name, it]) => [name, JSON.stringify(it)]) : undefined;
    }
    catch
    {
        return undefined;
    }
}

function ledgerPanel(id, after)
{
    const page = ofAccount(id, withQuery('/ledger', { limit: LEDGER_ROWS, after }));
    return panel('Ledger', loaded(page, ledger), 'newest first',
        [after && link(here({ after: '' }), 'Newest', 'more'),
            page.data?.next && link(here({ after: page.data.next }), 'Older', 'more')]);
}

const ledger = ({ items }) => table('Ledger', [
    ['Entry', entry => entry.entry, 'p2'],
    ['Time', entry => when(entry.timeMs)],
    ['Asset', entry => entry.asset],
    ['Change', ({ delta }) => (delta > 0 ? '+' : '') + number(delta), 'num'],
    ['Balance', entry => number(entry.balance), 'num'],
    ['Reason', entry => entry.reason, 'text'],
    ['Instance or call', ({ instanceId, callId }) => callId ? button(callId, 'showCall', callId, 'small') :
        instanceId ? link(href('instances/' + instanceId), instanceId) : '–', 'p2']
], items);

const showCall = callId => inform('Call ' + callId, html`<p>This command runs the call again, and prints what it has
    read and done. Give it the capture of each game node.</p><p>${cli(`./muster replay call ${callId} CAPTURE`)}</p>`);

const friends = ({ items }) => table('Friends and blocks', [
    ['Account', other => accountLink(other.id)],
    ['Relation', other => other.relation]
], items);

export const actions = { ...changes, ...workChanges, findAccounts, showCall, showDocument };
