// The state of the store: shards, statistics, slow operations, spools and parked owners.

import { hasRole, read } from './api.mjs';
import { bytes, number, plain, span, when } from './format.mjs';
import { html } from './html.mjs';
import { accountLink, button, emptyState, link, loaded, meter, panel, state, table } from './parts.mjs';
import { href } from './route.mjs';

const SLOW_ROWS = 5;

const nodeOf = ({ node }) => link(href('nodes/' + node), node);
const ownerOf = ({ owner }) => accountLink(owner);
const part = (heading, columns, rows) => html`<h3 class="table-title">${heading}</h3>${table(heading, columns, rows)}`;

export const storePanel = () => panel('Store', loaded(read('/v1/store'), status => !status.worldNodes.length ?
    emptyState('No world node is known', 'Accounts and the store need one, and admin.hostsFile must list it.') :
    [problems(status), shards(status), spools(status), parked(status), owed(status),
        statistics(status), slow(status)]));

const problems = ({ worldNodes }) => worldNodes.filter(node => !node.isReplying || node.areAccountsAway).map(node =>
    html`<p>${state(node.node + (node.isReplying ? ' cannot reach the accounts' : ' does not reply'), 'bad')}</p>`);

const shards = status => part('Shards', [
    ['Shard', shard => shard.shard],
    ['Database', shard => shard.url, 'text'],
    ['Slots', shard => number(shard.slots), 'num'],
    ['State', ({ awayOn, problem }) => awayOn.length ?
        [state('away on ' + awayOn.join(', '), 'bad'), ' ', problem] : state('up'), 'text']
], status.shards);

const spools = status => part('Spools', [
    ['Node', nodeOf],
    ['Size', spool => !spool.isReplying ? state('unreachable') :
        meter(spool.bytes / spool.limitBytes, `${bytes(spool.bytes)} of ${bytes(spool.limitBytes)}`)],
    ['Waiting writes', spool => number(spool.writes), 'num'],
    ['Oldest', spool => spool.writes ? span(spool.oldestMs) : '–', 'num'],
    ['Parked owners', spool => number(spool.parkedOwners), 'num']
], status.spools);

const parked = status => hasRole('operator') && status.spools.some(spool => spool.parkedOwners) &&
    loaded(read('/v1/store/parked'), ({ items }) => part('Parked owners', [
        ['Owner', ownerOf],
        ['Node', nodeOf, 'p2'],
        ['Since', owner => when(owner.sinceMs), 'p2'],
        ['Cause', owner => owner.code],
        ['Refused write', owner => owner.changes.join(', '), 'text'],
        ['Actions', ({ owner }) => html`<span class="row-actions">${button('Retry…', 'retry', owner)}
            ${button('Skip…', 'skipWrite', owner, 'small danger', 'admin')}</span>`, 'num']
    ], items));

const isServing = ({ worldNodes, shards }) =>
    worldNodes.some(node => node.isReplying) && shards.every(shard => !shard.awayOn.length);

const owed = status => hasRole('operator') && isServing(status) &&
    loaded(read('/v1/store/owed'), ({ items }) => items.length > 0 && part('Owed grants', [
        ['Account', grant => ownerOf({ owner: grant.accountId })],
        ['Assets', grant => plain(grant.amounts), 'text'],
        ['For', grant => grant.reason, 'text p2'],
        ['Since', grant => when(grant.sinceMs), 'p2'],
        ['Cause', grant => grant.cause]
    ], items));

const statistics = status => part('Operations since the start of each node', [
    ['Node', nodeOf],
    ['Shard', row => row.shard],
    ['Operation', row => row.operation],
    ['Results', row => plain(row.results), 'text'],
    ['Wait p99', row => span(row.waitP99Ms), 'num p2'],
    ['Database p50', row => span(row.databaseP50Ms), 'num p3'],
    ['Database p99', row => span(row.databaseP99Ms), 'num']
], status.statistics);

const slow = ({ slowOperations }) => slowOperations.length > 0 && part('Latest slow operations', [
    ['Time', row => when(row.timeMs)],
    ['Node', nodeOf, 'p2'],
    ['Operation', row => row.operation],
    ['Owner', ownerOf, 'p2'],
    ['Wait', row => span(row.waitMs), 'num'],
    ['Database', row => span(row.databaseMs), 'num']
], slowOperations.slice(0, SLOW_ROWS));
