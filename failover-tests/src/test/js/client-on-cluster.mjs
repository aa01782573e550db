// Tests of the client for browsers against real nodes that run the game Puppet. BrowserClientTest starts this script,
// runs each line of output that begins with "muster " as the operator, and replies with an empty line.
//
//     node client-on-cluster.mjs <ws://host:port/ of a session node> <PKCS12 file with a trusted certificate>

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import { afterEach, test } from 'node:test';
import tls from 'node:tls';
import { Schema } from '../../../../client/src/main/js/sbe.mjs';
import { ObservedPlayer } from './observed-player.mjs';

const [url, keyStore] = process.argv.slice(2);
const schema = new Schema(readFileSync(new URL('../../../../codecs/src/main/sbe/muster.xml', import.meta.url), 'utf8'));
const GAME = 'puppet';

const players = [];
const sockets = [];
let names = 0;

globalThis.WebSocket = class extends WebSocket
{
    constructor(address)
    {
        super(address);
        sockets.push(this);
    }
};

afterEach(() => Promise.all(players.splice(0).map(({ player }) => player.logout())));

function start(who = `js-${++names}`, address = url)
{
    players.push(new ObservedPlayer(schema, address, who));
    return players.at(-1);
}

async function login(who, address)
{
    const observed = start(who, address);
    await observed.next('Welcome');
    return observed;
}

/** Returns players in one new room; the first has created it. */
async function inRoom(count, options)
{
    const [first, ...others] = await Promise.all(Array.from({ length: count }, () => login()));
    const { instanceId, code } = await first.player.rooms.create(GAME, options);
    for (const other of others)
    {
        await (code ? other.player.rooms.joinByCode(code) : other.player.rooms.join(instanceId));
    }
    await Promise.all([first, ...others].map(observed => observed.next('Attached')));
    return [first, ...others];
}

/** Ends a player as the end of its page would, and returns what the page has stored. */
function unload({ player })
{
    player.close();
    return JSON.parse(JSON.stringify(player.identity));
}

/** Sends orders to the game, and waits until it has applied them. */
async function order(observed, orders)
{
    observed.player.input(`${orders}; echo done`);
    await observed.next('Output', { text: 'done' });
}

async function operate(command)
{
    process.stdout.write(`\nmuster ${command}\n`);
    await once(process.stdin.ref().resume(), 'data');
    process.stdin.unref();
}

/** Returns the texts of the outputs, and the name of each other message of some kinds, in order. */
const story = (observed, ...others) =>
    observed.all('Output', ...others).map(({ message, text }) => message === 'Output' ? text : message);

test('gets its seat, numbers, missed events and all states after a reload', async () =>
{
    const [ada, bob] = await inRoom(2, { hasCode: true });
    const { instanceId, seat, code } = ada.player.seat;
    await order(ada, 'state 1 board; own-state 2 hand');
    await ada.next('State', { text: 'hand' });
    await order(ada, 'announce');
    const identity = unload(ada);
    await bob.next('Output', { text: `disconnect ${identity.name}` });
    await order(bob, 'send 0 missed');

    const again = start(identity);
    again.onMessage = ({ message }) => message === 'SeatGranted' && again.player.input('echo early');
    await again.next('SeatGranted', { instanceId, seat, isRestored: true });
    await again.next('State', { key: 1, text: 'board' });
    await again.next('State', { key: 2, text: 'hand' });
    await again.next('Output', { text: 'early' });

    assert.deepEqual(story(again, 'SeatGranted').filter(text => !/connect /.test(text)),
        ['SeatGranted', 'missed', 'early']);
    assert.deepEqual([again.player.seat.inputSeq, again.player.seat.code], [3n, code]);
    assert.equal((await again.player.leave()).reason, 'LEFT');
});

for (const [method, closing] of [['leave', 'SeatClosed'], ['logout', 'Closing']])
{
    for (const isConnected of [true, false])
    {
        test(`delivers the last input and its output before ${method}, ${isConnected ? 'with' : 'without'} a socket`,
            async () =>
            {
                const [ada, bob] = await inRoom(2);
                if (!isConnected)
                {
                    ada.player.interrupt(0);
                }
                ada.player.input('broadcast bye');
                await ada.player[method]();

                assert.deepEqual(story(ada, closing), ['bye', closing]);
                await bob.next('Output', { text: 'bye' });
            });
    }
}

test('receives the farewell of a game, and then the cause and text of the operator', async () =>
{
    const [ada] = await inRoom(1);
    await order(ada, 'farewell scores');
    await operate(`close-instance ${ada.player.seat.instanceId} --yes --reason maintenance`);

    await ada.next('SeatClosed', { reason: 'CLOSED_BY_OPERATOR', text: 'maintenance' });
    assert.deepEqual(story(ada, 'SeatClosed'), ['done', 'scores', 'SeatClosed']);
});

test('tells a removal, a declined join, an end and a failure apart', async () =>
{
    const [ada, bob] = await inRoom(2);
    ada.player.input('release 1 too slow');
    const { instanceId } = await bob.next('SeatClosed', { reason: 'REMOVED_BY_GAME', text: 'too slow' });
    await assert.rejects(bob.player.rooms.join(instanceId, 'decline not you'),
        { code: 'SEAT_DECLINED', message: 'not you' });

    ada.player.input('end');
    await ada.next('SeatClosed', { reason: 'INSTANCE_ENDED' });
    await ada.player.rooms.create(GAME);
    ada.player.input('throw on purpose');
    await ada.next('SeatClosed', { reason: 'GAME_FAILED' });
});

test('reports the exceptions of its listener, and loses nothing', async t =>
{
    const reported = [];
    process.setUncaughtExceptionCaptureCallback(error => reported.push(error.message));
    t.after(() => process.setUncaughtExceptionCaptureCallback(null));
    const ada = await login();
    const before = ada.messages.length;
    ada.onMessage = ({ message }) => assert.fail(message);

    await ada.player.rooms.create(GAME);
    ada.player.interrupt(0);
    await order(ada, 'count 3');
    ada.onMessage = () => undefined;

    assert.deepEqual(story(ada), ['1', '2', '3', 'done']);
    assert.deepEqual(reported, ada.messages.slice(before).map(({ message }) => message));
});

test('learns of a kick, also one in its absence, and stays out', async () =>
{
    const [ada, bob] = await inRoom(2);
    const identity = unload(bob);
    await operate(`kick ${bob.player.userId} --yes --reason insults`);
    await operate(`kick ${ada.player.userId} --yes --reason insults`);

    for (const kicked of [ada, start(identity)])
    {
        await kicked.next('Disconnected', { code: 'KICKED', sentence: 'insults' });
        assert.equal(kicked.player.state, 'closed');
    }
});

test('keeps its seat when the socket is closed with the status 1000', async () =>
{
    const [ada] = await inRoom(1);
    sockets.at(-1).close(1000);

    await ada.next('Welcome', { resumed: 'TRUE', instanceId: ada.player.seat.instanceId });
    await order(ada, 'echo back');
});

test('shares one room with a player that asks at the same time, and watches its list', async () =>
{
    const [ada, bob, eve] = await Promise.all([login(), login(), login()]);
    const filter = { attributes: { map: 'js-dunes' }, includesFull: true };
    let onList;
    const listed = wanted => new Promise(resolve => onList = rooms => wanted(rooms) && resolve(rooms));
    const full = listed(rooms => rooms[0]?.seatsTaken === 2 && rooms[0].label.length > 0);
    eve.player.rooms.watch(GAME, filter, rooms => onList(rooms));

    const options = { seatsMax: 2, attributes: filter.attributes, parameters: 'label Friday' };
    const seats = await Promise.all([ada, bob].map(({ player }) => player.rooms.joinOrCreate(GAME, options)));
    const rooms = await full;

    assert.deepEqual(seats.map(seat => seat.instanceId), [rooms[0].instanceId, rooms[0].instanceId]);
    assert.deepEqual([new TextDecoder().decode(rooms[0].label), rooms[0].attributes], ['Friday', filter.attributes]);
    assert.deepEqual(await eve.player.rooms.find(GAME, filter), { rooms, hasMore: false });
    assert.deepEqual((await eve.player.rooms.find(GAME, { attributes: filter.attributes })).rooms, []);

    const empty = listed(({ length }) => length === 0);
    eve.player.interrupt(0);
    ada.player.input('unlist');
    await empty;
});

test('joins and spectates an unlisted room by its code', async () =>
{
    const [[ada], bob, eve] = await Promise.all([inRoom(1, { isUnlisted: true, hasCode: true }), login(), login()]);
    const { instanceId, code } = ada.player.seat;

    assert.equal((await bob.player.rooms.joinByCode(` ${code.toUpperCase()}`)).instanceId, instanceId);
    await order(ada, 'state 0 board; lock');
    await assert.rejects(eve.player.rooms.joinByCode(code), { code: 'INSTANCE_LOCKED' });
    assert.ok((await eve.player.rooms.spectate(code)).isSpectator);
    await eve.next('State', { text: 'board' });

    const again = await login(unload(eve));
    await again.next('State', { text: 'board' });
    assert.deepEqual([again.player.seat.isSpectator, again.player.input('echo no')], [true, false]);
});

test('keeps its ticket over a reload, and brings its attributes into the game', async t =>
{
    writeFileSync('pairs.json', JSON.stringify({
        ruleLanguageVersion: '1.0',
        playerAttributes: [{ name: 'role', type: 'string', default: 'any' }],
        teams: [{ name: 'all', minPlayers: 2, maxPlayers: 2 }]
    }));
    await operate(`queue put js-pairs ${process.cwd()}/pairs.json --game ${GAME}`);
    t.after(() => operate('queue delete js-pairs'));
    const [ada, bob] = await Promise.all([login(), login()]);
    bob.player.tickets.submit('js-pairs');
    bob.player.tickets.cancel();
    await bob.next('TicketEnded', { code: 'TICKET_CANCELLED' });
    const ticketId = ada.player.tickets.submit('js-pairs', { attributes: { role: 'tank' }, joinData: 'red' });
    await ada.next('TicketStatus', { state: 'WAITING' });

    const again = start(unload(ada));
    await again.next('TicketRestored', { ticketId });
    assert.deepEqual(again.player.tickets.queues, ['js-pairs']);
    bob.player.tickets.submit('js-pairs');
    await again.next('SeatGranted');
    again.player.input('whoami');

    assert.match((await again.next('Output')).text, /queue=js-pairs .*tank.* data=red$/);
    assert.equal(again.player.tickets.isOpen, false);
});

test('stays with TLS behind a proxy whose nodes advertise none, and names each mismatch', async t =>
{
    const { hostname: host, port } = new URL(url);
    const clients = [];
    const proxy = tls.createServer({ pfx: readFileSync(keyStore), passphrase: 'changeit' }, client =>
    {
        const node = net.connect({ host, port });
        clients.push(client);
        client.pipe(node).pipe(client);
        [client, node].forEach(end => end.on('error', () => undefined).on('close', () => node.destroy()));
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    t.after(() => proxy.close() && clients.forEach(client => client.destroy()));
    const secureUrl = `wss://127.0.0.1:${proxy.address().port}/`;
    sockets.length = 0;
    const ada = await login(undefined, secureUrl);
    await ada.next('Warning', { code: 'TLS_MISMATCH' });

    proxy.once('connection', socket => socket.destroy()); // After a failed attempt the player chooses another node.
    clients[0].destroy();
    await ada.next('Welcome', { resumed: 'TRUE' });
    assert.deepEqual(sockets.map(socket => socket.url), [secureUrl, secureUrl, secureUrl]);
    await ada.player.logout();

    await start(undefined, secureUrl.replace('wss:', 'ws:')).next('Disconnected', { code: 'TLS_MISMATCH' });
    assert.match((await start(undefined, url.replace('ws:', 'wss:')).next('Disconnected')).sentence, /not use TLS/);
});
