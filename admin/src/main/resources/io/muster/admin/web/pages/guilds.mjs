// Finds guilds, and shows one with its members, assets and audit trail.

import { asking, field, quoted } from '../lib/accountchanges.mjs';
import { read } from '../lib/api.mjs';
import { number, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { nameOf } from '../lib/names.mjs';
import {
    accountLink, button, copyable, detail, emptyState, errorState, facts, head, link, loaded, pageLinks, panel,
    playerText, queryForm, table, withDetail
} from '../lib/parts.mjs';
import { href, route, withQuery } from '../lib/route.mjs';

export const title = 'Guilds';
export const key = 'w';
export const role = 'operator';

const READ_MS = 5_000;
/** By the values of GuildAdmission in the schema. */
const ADMISSIONS = ['by application', 'open', 'by invitation'];

export function view({ open, params: { name = '', cursor, after } })
{
    const found = read(withQuery('/v1/guilds', { name, cursor }), READ_MS);
    const guild = open && read('/v1/guilds/' + open, READ_MS);
    const list = [queryForm('name', name, 'Beginning of a name', 'cursor'),
        panel('Guilds', loaded(found, guilds), '', pageLinks('cursor', found))];
    return html`${head(title, 'Lasting groups of accounts, with their ranks and assets.')}
        ${withDetail(guild?.data ? [panel('Members', members(guild.data)), auditPanel(guild.data, after)] : list,
        open && detail(html`Guild ${copyable(open)}`, loaded(guild, describe)))}`;
}

const guilds = ({ items }) => !items.length ? emptyState('No guild found', 'Players create guilds.') :
    table('Guilds', [
        ['Name', guild =>
            link(href('guilds/' + guild.id, { ...route().params, after: '' }), playerText(guild.name), 'row-link')],
        ['Leader', guild => accountLink(guild.leaderId), 'p2'],
        ['Admission', guild => guild.admission, 'p2'],
        ['Members', guild => number(guild.memberCount), 'num']
    ], items);

const describe = guild => html`<p class="row-actions left">${button('Rename…', 'rename', guild.id, 'small')}
    ${button('Clear texts…', 'clear', guild.id, 'small')}
    ${button('Disband…', 'disband', guild.id, 'small danger')}
    </p>${facts([['Name', playerText(guild.name)], ['Description', playerText(guild.description)],
        ['Admission', guild.admission], ['Created', when(guild.createdMs)]])}
    <h3>Assets</h3>${guild.storeProblem ? errorState({ code: 'M0591', detail: guild.storeProblem }) :
        table('Assets', [['Asset', it => it.asset], ['Amount', it => number(it.amount), 'num']], guild.balances)}`;

const members = guild => table('Members', [
    ['Account', member => accountLink(member.accountId, member.name)],
    ['Rank', member => playerText(guild.ranks[member.rank].name)],
    ['Joined', member => when(member.joinedMs), 'p2'],
    ['Actions', ({ accountId }) => html`<span class="row-actions">
        ${accountId !== guild.leaderId && button('Make leader…', 'appoint', accountId)}
        ${button('Kick…', 'expel', accountId, 'small danger')}</span>`, 'num']
], guild.members);

function auditPanel(guild, after)
{
    const page = read(withQuery(`/v1/guilds/${guild.id}/audit`, { after }), READ_MS);
    const memberLink = id => accountLink(id, guild.members.find(member => member.accountId === id)?.name);
    return panel('Audit trail', loaded(page, ({ items }) => table('Audit trail', [
        ['Time', entry => when(entry.timeMs)],
        ['Action', entry => entry.action],
        ['By', entry => memberLink(entry.actorId)],
        ['Account', entry => memberLink(entry.accountId), 'p2'],
        ['Details', detailsOf, 'text']
    ], items)), 'newest first', pageLinks('after', page));
}

function detailsOf({ action, amount, rank, text })
{
    if (action === 'describe')
    {
        return [playerText(text), ` (admission: ${ADMISSIONS[amount]})`];
    }
    return [action.endsWith('rank') ? `rank ${rank} ` : amount ? number(amount) + ' ' : '', playerText(text)];
}

const expel = asking(accountId => ({
    title: 'Kick ' + (nameOf(accountId) ?? 'account ' + accountId),
    notice: 'The members of the guild are told.',
    steps: ['The account leaves the guild.', 'If it leads, the member with the highest rank succeeds it.'],
    keeps: ['The account, and all that it owns.'],
    command: `./muster guild kick ${route().open} ${accountId}`,
    path: `/v1/guilds/${route().open}/kick`,
    body: { accountId: Number(accountId) }
}));

const appoint = asking(accountId => ({
    title: `Make ${nameOf(accountId) ?? 'account ' + accountId} the leader`,
    notice: 'The members of the guild are told.',
    steps: ['The account takes the place of the leader.'],
    keeps: ['The former leader, as a member.'],
    command: `./muster guild set-leader ${route().open} ${accountId}`,
    path: `/v1/guilds/${route().open}/leader`,
    body: { accountId: Number(accountId) }
}));

const rename = asking((id, { name = '' }) => ({
    title: 'Rename guild ' + id,
    notice: 'The leader can rename the guild again, unless it is muted.',
    fields: [field('name', 'New name', html`maxlength="32"`)],
    checks: [[Boolean(name.trim()), 'A name is given']],
    steps: ['The guild gets the name, and its members are told.'],
    keeps: ['The description and the ranks.'],
    command: `./muster guild rename ${id} ${quoted(name)}`,
    path: `/v1/guilds/${id}/rename`,
    body: { name }
}));

const clear = asking(id => ({
    title: 'Clear the texts of guild ' + id,
    notice: 'The members of the guild are told.',
    steps: ['The description is emptied.', 'The ranks are named Leader, Officer and Member.'],
    keeps: ['The name, the permissions and the documents.'],
    command: `./muster guild clear-texts ${id}`,
    path: `/v1/guilds/${id}/clear-texts`
}));

const disband = asking(id => ({
    title: 'Disband guild ' + id,
    notice: 'This cannot be undone.',
    steps: ['All members leave the guild.', 'Its assets go to its leader.'],
    keeps: ['The accounts of the members.'],
    typed: id,
    command: `./muster guild disband ${id}`,
    path: `/v1/guilds/${id}/disband`
}));

export const actions = { expel, appoint, rename, clear, disband };
