// Plays a sample game as a real player, with the JavaScript client.

import { call, changed, nowMs, world } from '../lib/api.mjs';
import { nodes } from '../lib/cluster.mjs';
import { clock, plural, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { loadSchema } from '../lib/messages.mjs';
import { button, emptyState, facts, head, link, panel, quiet, select, state } from '../lib/parts.mjs';
import { href, withQuery } from '../lib/route.mjs';
import { toast } from '../lib/toast.mjs';
import { Player } from '../sdk/player.mjs';

export const title = 'Play';
export const key = 'y';

const CUT_MS = 3_000;
const LOG_MAX = 12;
const JOINS_MAX = 3;
const ARENA = 21;
const COLUMNS = 7;
const ROWS = 6;
const LOGGED = ['Welcome', 'SeatGranted', 'SeatClosed', 'Attached', 'Refused', 'Closing', 'Disconnected',
    'MatchFound', 'TicketEnded', 'Warning'];
const MOVES = { Left: [-1, 0, '←'], Up: [0, -1, '↑'], Down: [0, 1, '↓'], Right: [1, 0, '→'] };
const GUEST = 'guest-' + Math.floor(Math.random() * 10_000);

let samples;
let player = null;
/** The latest seat and output. They remain on the page after the game. */
let seat = null;
let output = null;
let wanted = null;
let isSearching = false;
let log = [];

const indexes = count => [...Array(count).keys()];

async function join({ name, game })
{
    const node = nodes().find(({ kind, state }) => kind === 'session' && state === 'up');
    if (!node)
    {
        return toast(() => ({ kind: 'bad', title: 'No session node is in service' }));
    }
    const schemas = await Promise.all(['muster', 'samples'].map(loadSchema));
    const host = node.playerHost.includes(':') ? `[${node.playerHost}]` : node.playerHost;
    samples = schemas[1];
    wanted = game;
    if (player?.state === 'attached')
    {
        return takeSeat();
    }
    await player?.logout();
    try
    {
        player = new Player(schemas[0], node.webSocketUrl || `ws://${host}:${node.webSocketPort}/`, name, onMessage);
    }
    catch (error)
    {
        toast(() => ({ kind: 'bad', title: 'Cannot connect to ' + node.name, text: error.message }));
    }
}

async function takeSeat()
{
    const gameType = wanted;
    [wanted, isSearching] = [null, true];
    try
    {
        await joinOthers(player, gameType);
    }
    catch (error)
    {
        toast(() => ({ kind: 'bad', title: 'No seat in ' + gameType, text: error.message }));
    }
    isSearching = false;
    changed();
}

/** Takes the fullest open room. If the others play in matches, a ticket leads to them. Otherwise they must come. */
async function joinOthers({ rooms, tickets }, gameType)
{
    const listed = await rooms.find(gameType, { includesFull: true }).then(page => page.rooms, () => null);
    const open = listed ? await rooms.find(gameType, { tags: gameType === 'arena' ? ['fresh'] : [] }) :
        await openInstances(gameType);
    for (const { instanceId } of open.rooms.sort((a, b) => b.seatsTaken - a.seatsTaken).slice(0, JOINS_MAX))
    {
        if (await rooms.join(instanceId).catch(() => null)) // Another player may have taken the seat.
        {
            return;
        }
    }
    if (listed?.some(room => room.isMatched))
    {
        tickets.submit(gameType); // The sample queues are named like their games.
        return;
    }
    await (listed ? rooms.joinOrCreate(gameType) : rooms.create(gameType));
}

/** A cluster below feature level 5 has no lists for players. */
async function openInstances(gameType)
{
    const where = `type=${gameType} free>0 state=running${gameType === 'arena' ? ' tag=fresh' : ''}`;
    const items = (await call('GET', withQuery('/v1/instances', { where, limit: JOINS_MAX }))).data?.items ?? [];
    return { rooms: items.map(({ id, seatsTaken }) => ({ instanceId: BigInt(id), seatsTaken })) };
}

function onMessage(message)
{
    const name = message.message;
    if (LOGGED.includes(name))
    {
        log = [{ timeMs: world.cluster && nowMs(), name, note: noteOf(message) }, ...log].slice(0, LOG_MAX);
    }
    if (name === 'Welcome' && wanted)
    {
        takeSeat();
    }
    else if (name === 'TicketStatus' && message.state === 'PROPOSED')
    {
        player.tickets.answer(true);
    }
    else if (name === 'SeatGranted')
    {
        [seat, output] = [player.seat, null];
    }
    else if (name === 'Output')
    {
        output = samples.decode(message.payload);
    }
    changed();
}

function noteOf({ message: name, resumed, sentence, reason, text, code, instanceId })
{
    if (reason)
    {
        return text ? `${reason}: ${text}` : reason;
    }
    return sentence ?? (name === 'TicketEnded' ? code : resumed === 'TRUE' ? 'resumed' :
        instanceId ? `instance ${instanceId}` : '');
}

export const actions = {
    join,
    move: direction => player.input(samples.encode('ArenaMove', { dx: MOVES[direction][0], dy: MOVES[direction][1] })),
    drop: column => player.input(samples.encode('ConnectFourMove', { column })),
    cut: () => player.interrupt(CUT_MS),
    logout: () => player.logout()
};

export function view()
{
    const board = { ArenaState: arena, ConnectFourBoard: connectFour }[output?.message];
    const isIn = player && player.state !== 'closed';
    const isWaiting = isSearching || player?.tickets.isOpen;
    return html`${head(title, 'Join a sample game as a real player. Cut the connection and play on: nothing is lost.')}
        <form class="fields" data-action="join"><label class="field">Name
        <input name="name" value="${GUEST}" required ${isIn && 'readonly'}></label>
        ${select('game', 'Game', [['arena', 'Arena, ten seconds'], ['connect-four', 'Connect Four, two players']])}
        <button class="btn primary" ${(player?.seat || isWaiting) && 'disabled'}>Join</button></form>
        <div class="cols main-side">${panel('Game', isWaiting ? quiet('Looking for other players…') :
            board ? html`<div class="board">${board()}</div>` :
            emptyState('No game yet', 'For other players, open this page twice, or run:', './muster bots --players 5'))}
        ${panel('Connection', player ? connection(isIn) : quiet('Not connected.'))}</div>`;
}

const connection = isIn => html`<div class="stack">${facts([['State', state(player.state)],
    player.userId && ['User', link(href('users/' + player.userId), player.userId)],
    ...seat ? [['Instance', link(href('instances/' + seat.instanceId), seat.instanceId)],
        ['Inputs', `${seat.inputSeq} sent, ${seat.inputs.length} unacknowledged`], ['Outputs', seat.outputSeq]] : []])}
    <p class="row-actions left">${isIn && [button(`Cut for ${span(CUT_MS)}`, 'cut', '', 'danger', null),
        button('Log out', 'logout', '', '', null)]}</p><ol class="passing">${log.map(({ timeMs, name, note }) =>
        html`<li>${quiet(clock(timeMs))}<span><b>${name}</b> ${note}</span></li>`)}</ol></div>`;

const control = (action, arg, shortcut, label, isEnabled) => html`<button class="btn" data-do="${action}"
    data-arg="${arg}" data-key="${shortcut}" ${!(player.seat && isEnabled) && 'disabled'}>${label}</button>`;

function arena()
{
    const wrapped = value => ((value + ARENA / 2) % ARENA + ARENA) % ARENA;
    const own = output.avatars.find(avatar => avatar.seat === seat.seat);
    const dot = avatar => html`<circle class="${avatar === own ? 'own' : 'other'}" r="0.45"
        cx="${wrapped(avatar.x)}" cy="${wrapped(avatar.y)}"/>`;
    return html`<p>${player.seat ? `${output.ticksLeft} ticks left.` : 'The round is over.'}
        The game has applied ${plural(Number(own?.moves), 'move')} of yours.</p>
        <svg viewBox="0 0 ${ARENA} ${ARENA}" role="img" aria-label="You are at ${own?.x}, ${own?.y}">
        ${output.avatars.map(dot)}</svg><p class="controls">${Object.entries(MOVES).map(([direction, [, , arrow]]) =>
            control('move', direction, 'Arrow' + direction, `${arrow} ${direction}`, true))}</p>`;
}

function connectFour()
{
    const isTurn = output.outcome === 'PLAYING' && output.turn === seat.seat;
    const sentence = { WAITING: 'Waiting for a second player.', PLAYING: isTurn ? 'Your turn.' : 'Waiting for a move.',
        DRAWN: 'A draw.', ABANDONED: 'The game was ended.', ['WON_BY_SEAT_' + seat.seat]: 'You win.' }[output.outcome];
    const has = (owner, column, row) => output['discsOfSeat' + owner] >> BigInt(column * (ROWS + 1) + row) & 1n;
    const disc = (column, row) => html`<circle r="0.38" cx="${column + 0.5}" cy="${ROWS - row - 0.5}"
        class="${has(seat.seat, column, row) ? 'own' : has(1 - seat.seat, column, row) ? 'other' : 'free'}"/>`;
    return html`<p role="status">${sentence ?? 'You lose.'} ${quiet('Your discs are filled.')}</p>
        <svg viewBox="0 0 ${COLUMNS} ${ROWS}" role="img" aria-label="A board with ${plural(output.moves, 'disc')}">
        ${indexes(COLUMNS).map(column => indexes(ROWS).map(row => disc(column, row)))}</svg><p class="controls">
        ${indexes(COLUMNS).map(column => control('drop', column, column + 1, column + 1, isTurn))}</p>`;
}
