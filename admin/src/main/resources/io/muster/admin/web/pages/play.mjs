// Plays a sample game as a real player, with the SDK for TypeScript.

import { changed, nowMs, world } from '../lib/api.mjs';
import { nodes } from '../lib/cluster.mjs';
import { clock, plural, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { loadSchema } from '../lib/messages.mjs';
import { button, emptyState, facts, head, link, panel, quiet, select, state } from '../lib/parts.mjs';
import { href } from '../lib/route.mjs';
import { toast } from '../lib/toast.mjs';
import { connect } from '../sdk/muster-client.js';

export const title = 'Play';
export const key = 'y';

const CUT_MS = 3_000;
const LOG_MAX = 12;
const JOINS_MAX = 3;
const ARENA = 21;
const COLUMNS = 7;
const ROWS = 6;
const MOVES = { Left: [-1, 0, '←'], Up: [0, -1, '↑'], Down: [0, 1, '↓'], Right: [1, 0, '→'] };
const GUEST = 'guest-' + Math.floor(Math.random() * 10_000);

let samples;
let client = null;
/** The latest room with its counts, and its latest output. They remain on the page after the game. */
let seat = null;
let output = null;
let isSearching = false;
let cutUntilMs = 0;
let log = [];

const indexes = count => [...Array(count).keys()];
const isIn = () => client !== null && client.state !== 'closed';

/** A socket that cannot connect during a cut. */
class CuttableSocket extends WebSocket
{
    constructor(url)
    {
        super(url);
        if (performance.now() < cutUntilMs)
        {
            this.close();
        }
    }
}

function record(name, note = '')
{
    log = [{ timeMs: world.cluster && nowMs(), name, note }, ...log].slice(0, LOG_MAX);
    changed();
}

async function join({ name, game })
{
    const node = nodes().find(({ kind, state }) => kind === 'session' && state === 'up');
    if (!node)
    {
        return toast(() => ({ kind: 'bad', title: 'No session node is in service' }));
    }
    isSearching = true;
    try
    {
        samples = await loadSchema('samples');
        client = isIn() ? client : await logIn(node, name);
        follow(await joinOthers(game));
    }
    catch (refusal)
    {
        record('Refused', refusal.message);
    }
    isSearching = false;
    changed();
}

async function logIn({ playerHost, webSocketUrl, webSocketPort }, name)
{
    const host = playerHost.includes(':') ? `[${playerHost}]` : playerHost;
    const url = webSocketUrl || `ws://${host}:${webSocketPort}/`;
    record('Connecting', url);
    const player = await connect(url, { auth: { visitor: name }, WebSocket: CuttableSocket });
    record('Welcome');
    player.on('connection', (now, cause) => now === 'online' ? record('Welcome', 'resumed') :
        record(now === 'closed' ? 'Closed' : 'Disconnected', cause?.message));
    return player;
}

/** Takes the fullest open room. If the others play in matches, a ticket leads to them. Otherwise they must come. */
async function joinOthers(game)
{
    const open = await client.rooms(game).find({ tags: game === 'arena' ? ['fresh'] : [] });
    for (const { id } of open.sort((a, b) => b.seatsTaken - a.seatsTaken).slice(0, JOINS_MAX))
    {
        const room = await client.join(game, { id }).catch(() => null); // Another player may have taken the seat.
        if (room)
        {
            return room;
        }
    }
    const listed = await client.rooms(game).find({ includesFull: true });
    const onStatus = status => status.state === 'PROPOSED' && client.tickets.answer(true);
    // The sample queues are named like their games.
    return listed.some(room => room.isMatched) ? client.match(game, { queue: game, onStatus }) :
        client.joinOrCreate(game);
}

function follow(room)
{
    const taken = seat = { room, isOpen: true, inputs: 0, outputs: 0 };
    output = null;
    record('SeatGranted', 'instance ' + room.id);
    room.raw.on('event', bytes =>
    {
        output = samples.decode(bytes);
        taken.outputs++;
        changed();
    });
    room.closed.then(({ reason, text }) =>
    {
        taken.isOpen = false;
        record('SeatClosed', text ? `${reason}: ${text}` : reason);
    });
}

function send(message, fields)
{
    seat.inputs += Number(seat.room.raw.send(samples.encode(message, fields)));
}

export const actions = {
    join,
    move: direction => send('ArenaMove', { dx: MOVES[direction][0], dy: MOVES[direction][1] }),
    drop: column => send('ConnectFourMove', { column }),
    cut: () =>
    {
        cutUntilMs = performance.now() + CUT_MS;
        client.interrupt();
    },
    logout: () => client.logout()
};

export function view()
{
    const board = { ArenaState: arena, ConnectFourBoard: connectFour }[output?.message];
    return html`${head(title, 'Join a sample game as a real player. Cut the connection and play on: nothing is lost.')}
        <form class="fields" data-action="join"><label class="field">Name
        <input name="name" value="${GUEST}" required ${isIn() && 'readonly'}></label>
        ${select('game', 'Game', [['arena', 'Arena, ten seconds'], ['connect-four', 'Connect Four, two players']])}
        <button class="btn primary" ${(seat?.isOpen || isSearching) && 'disabled'}>Join</button></form>
        <div class="cols main-side">${panel('Game', isSearching ? quiet('Looking for other players…') :
            board ? html`<div class="board">${board()}</div>` :
            emptyState('No game yet', 'For other players, open this page twice, or run:', './muster bots --players 5'))}
        ${panel('Connection', log.length > 0 ? connection() : quiet('Not connected.'))}</div>`;
}

const connection = () => html`<div class="stack">${client && facts([['State', state(client.state)],
    ['User', link(href('users/' + client.userId), client.userId)],
    ...seat ? [['Instance', link(href('instances/' + seat.room.id), seat.room.id)],
        ['Inputs', `${seat.inputs} sent, ${seat.room.inputsPending} unacknowledged`], ['Outputs', seat.outputs]] : []])}
    <p class="row-actions left">${isIn() && [button(`Cut for ${span(CUT_MS)}`, 'cut', '', 'danger', null),
        button('Log out', 'logout', '', '', null)]}</p><ol class="passing">${log.map(({ timeMs, name, note }) =>
        html`<li>${quiet(clock(timeMs))}<span><b>${name}</b> ${note}</span></li>`)}</ol></div>`;

const control = (action, arg, shortcut, label, isEnabled) => html`<button class="btn" data-do="${action}"
    data-arg="${arg}" data-key="${shortcut}" ${!(seat.isOpen && isEnabled) && 'disabled'}>${label}</button>`;

function arena()
{
    const wrapped = value => ((value + ARENA / 2) % ARENA + ARENA) % ARENA;
    const own = output.avatars.find(avatar => avatar.seat === seat.room.seat);
    const dot = avatar => html`<circle class="${avatar === own ? 'own' : 'other'}" r="0.45"
        cx="${wrapped(avatar.x)}" cy="${wrapped(avatar.y)}"/>`;
    return html`<p>${seat.isOpen ? `${output.ticksLeft} ticks left.` : 'The round is over.'}
        The game has applied ${plural(Number(own?.moves), 'move')} of yours.</p>
        <svg viewBox="0 0 ${ARENA} ${ARENA}" role="img" aria-label="You are at ${own?.x}, ${own?.y}">
        ${output.avatars.map(dot)}</svg><p class="controls">${Object.entries(MOVES).map(([direction, [, , arrow]]) =>
            control('move', direction, 'Arrow' + direction, `${arrow} ${direction}`, true))}</p>`;
}

function connectFour()
{
    const own = seat.room.seat;
    const isTurn = output.outcome === 'PLAYING' && output.turn === own;
    const sentence = { WAITING: 'Waiting for a second player.', PLAYING: isTurn ? 'Your turn.' : 'Waiting for a move.',
        DRAWN: 'A draw.', ABANDONED: 'The game was ended.', ['WON_BY_SEAT_' + own]: 'You win.' }[output.outcome];
    const has = (owner, column, row) => output['discsOfSeat' + owner] >> BigInt(column * (ROWS + 1) + row) & 1n;
    const disc = (column, row) => html`<circle r="0.38" cx="${column + 0.5}" cy="${ROWS - row - 0.5}"
        class="${has(own, column, row) ? 'own' : has(1 - own, column, row) ? 'other' : 'free'}"/>`;
    return html`<p role="status">${sentence ?? 'You lose.'} ${quiet('Your discs are filled.')}</p>
        <svg viewBox="0 0 ${COLUMNS} ${ROWS}" role="img" aria-label="A board with ${plural(output.moves, 'disc')}">
        ${indexes(COLUMNS).map(column => indexes(ROWS).map(row => disc(column, row)))}</svg><p class="controls">
        ${indexes(COLUMNS).map(column => control('drop', column, column + 1, column + 1, isTurn))}</p>`;
}
