// Lists the leaderboards, and shows the entries of a season with the instances that made their scores.

import { asking } from '../lib/accountchanges.mjs';
import { read } from '../lib/api.mjs';
import { number, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { accountLink, box, button, emptyState, head, link, loaded, pageLinks, panel, table } from '../lib/parts.mjs';
import { href, route, withQuery } from '../lib/route.mjs';

export const title = 'Leaderboards';
export const key = 'l';

const PAGE_ROWS = 50;

const pathOf = (board, part) => `/v1/leaderboards/${encodeURIComponent(board)}/${part}`;
const timeOf = ms => ms ? when(ms, false) : '–';

export const view = ({ params: { board, season, cursor } }) => html`
    ${head(title, 'Only games and the admin API write scores. The story of an instance shows how a score was made.')}
    ${box(loaded(read('/v1/leaderboards'), boards))}
    ${board && [entriesPanel(board, season, cursor), seasonsPanel(board)]}`;

const boards = ({ items }) => !items.length ?
    emptyState('No leaderboard yet', 'A game declares one, or an operator does:', './muster leaderboard put --help') :
    table('Leaderboards', [
        ['Name', board => link(href('leaderboards', { board: board.name }), board.name, 'row-link')],
        ['Operator', board => board.operator],
        ['Schedule', board => board.schedule ? `${board.schedule}, ${board.zone}` : '–', 'p2'],
        ['Season', board => board.season, 'num'],
        ['Ends', board => timeOf(board.endsMs), 'num p2'],
        ['Entries', board => number(board.total) + (board.parked ? `, ${number(board.parked)} parked` : ''), 'num']
    ], items);

/** Only the running season can be changed, and its address has no season. */
function entriesPanel(board, season, cursor)
{
    const page = read(withQuery(pathOf(board, 'entries'), { season, cursor, limit: PAGE_ROWS }));
    return panel(board, loaded(page, ({ items }) => table('Entries', [
        ['Rank', entry => number(entry.rank)],
        ['Account', entry => accountLink(entry.accountId, entry.name)],
        ['Value', entry => number(entry.value) + (entry.subValue ? ' / ' + number(entry.subValue) : ''), 'num'],
        ['Time', entry => when(entry.timeMs), 'num p2'],
        ['Made in', ({ instanceId, tick }) => instanceId ?
            link(href('instances/' + instanceId), `instance ${instanceId}, tick ${tick}`) : 'the admin API', 'num p2'],
        ['Action', entry => season ? '–' : button('Strike…', 'strike', entry.accountId, 'small danger'), 'num']
    ], items)), page.data && 'season ' + page.data.season,
    [pageLinks('cursor', page), !season && button('Close the season…', 'closeSeason', board, 'small', 'admin')]);
}

const seasonsPanel = board => panel('Closed seasons', loaded(read(pathOf(board, 'seasons')), ({ items }) =>
    table('Closed seasons', [
        ['Season', ({ season }) => link(href('leaderboards', { board, season }), season, 'row-link')],
        ['Began', season => timeOf(season.startsMs)],
        ['Ended', season => timeOf(season.endsMs)],
        ['Entries', season => number(season.total), 'num']
    ], items)));

const strike = asking(id => ({
    title: 'Strike the entry of account ' + id,
    notice: 'This cannot be undone.',
    steps: ['The entry leaves the running season.', 'The entries below move up by one rank.'],
    keeps: ['The value and its instance, in the audit.', 'Closed seasons.'],
    command: `./muster leaderboard strike ${route().params.board} ${id}`,
    path: pathOf(route().params.board, 'strike'),
    body: { id: Number(id) }
}));

const closeSeason = asking(board => ({
    title: 'Close the season of ' + board,
    notice: 'This cannot be undone.',
    steps: ['The season ends now, and its rewards are granted.', 'The next season begins without entries.'],
    keeps: ['The ranks of the closed season, in the store.'],
    typed: board,
    command: `./muster leaderboard close ${board}`,
    path: pathOf(board, 'close')
}));

export const actions = { strike, closeSeason };
