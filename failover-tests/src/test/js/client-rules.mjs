// Tests of the client for browsers with orders of messages that real nodes send only by chance.
//
//     node client-rules.mjs

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterEach, test } from 'node:test';
import { keywordOf, wordOf } from '../../../../client/src/main/js/keyword.mjs';
import { Refusal } from '../../../../client/src/main/js/refusal.mjs';
import { Schema } from '../../../../client/src/main/js/sbe.mjs';
import { ObservedPlayer } from './observed-player.mjs';

const schema = new Schema(readFileSync(new URL('../../../../codecs/src/main/sbe/muster.xml', import.meta.url), 'utf8'));
const STORED = { name: 'Ada', clientId: '7', key: btoa('key') };
const SEATED = { instanceId: 5n, gameType: 'puppet', seat: 1, seatsMax: 2 };

let onSocket;
let ada;

/** A socket at whose other end is the test. */
globalThis.WebSocket = class
{
    sent = [];

    constructor(url)
    {
        this.url = url;
        onSocket(this);
    }

    send(bytes)
    {
        this.sent.push(schema.decode(bytes));
        this.onSent?.();
    }

    close()
    {
        this.onmessage = null;
    }

    reply(name, values)
    {
        this.onmessage({ data: schema.encode(name, values).buffer });
    }

    /** Returns the message with which the player logs in. */
    async open()
    {
        this.onopen();
        await new Promise(resolve => setImmediate(resolve));
        return this.sent.at(-1);
    }

    async welcome(values)
    {
        await this.open();
        this.reply('Welcome', { userId: 1n, heartbeatMs: 60_000, key: 'key', ...values });
        return this;
    }

    /** Returns the inputs and requests that were sent, each as its name and the number of its input. */
    get play()
    {
        return this.sent.filter(sent => 'inputSeq' in sent).map(sent => `${sent.message} ${sent.inputSeq}`);
    }
};

const nextSocket = () => new Promise(resolve => onSocket = resolve);

function connect(who, url = 'ws://127.0.0.1/', deviceSecret = undefined)
{
    const socket = nextSocket();
    ada = new ObservedPlayer(schema, url, who, deviceSecret);
    return socket;
}

afterEach(() => ada?.player.close());

test('converts the longest word, which is negative in a signed field', () =>
{
    assert.equal(keywordOf('a-'), 14n * 40n + 1n);
    assert.equal(wordOf(BigInt.asIntN(64, keywordOf('zzzzzzzzzzzz'))), 'zzzzzzzzzzzz');
    assert.throws(() => keywordOf('Dunes'), RangeError);
});

test('reads a message of an earlier version, which ends before the new data', () =>
{
    const bytes = schema.encode('SeatClosed', { reason: 'LEFT' }).slice(0, -2);
    bytes[6] = 4;
    const { reason, text } = schema.decode(bytes);
    assert.deepEqual([reason, text], ['LEFT', '']);
});

test('shows the secret of a device, whatever the identity contains', async () =>
{
    const node = await connect({ ...STORED, accountId: '9', token: btoa('token') }, undefined, new Uint8Array(16));
    const { message, kind } = await node.open();
    assert.deepEqual([message, kind], ['LoginAccount', 'DEVICE']);
});

test('marks each return as automatic, and forgets the token at a logout', async () =>
{
    const node = await (await connect({ ...STORED, accountId: '9', token: btoa('token') })).welcome({ loginId: 4n });
    const entries = [node.sent.find(sent => sent.message === 'Resume')];
    ada.player.interrupt(0);
    for (const code of ['USER_UNKNOWN', 'USER_MOVED'])
    {
        const next = await nextSocket();
        entries.push(await next.open());
        next.reply('Refused', { code });
    }

    assert.deepEqual(entries.map(entry => entry.isReturn ?? entry.loginId), ['FALSE', 'TRUE', 4n]);
    assert.equal(ada.player.state, 'closed');
    await ada.player.logout();
    assert.deepEqual(ada.player.identity, { name: 'Ada', clientId: '7' });
});

test('ends the token just before a logout', async () =>
{
    const node = await (await connect({ ...STORED, accountId: '9', token: btoa('token') })).welcome({ loginId: 4n });
    const ended = ada.player.logout();

    assert.deepEqual(node.sent.slice(-2).map(sent => sent.message), ['EndToken', 'Logout']);
    node.reply('Closing', { code: 'LOGGED_OUT' });
    await ended;
});

test('keeps a restored seat when events of an earlier seat in the same instance arrive again', async () =>
{
    const node = await (await connect(STORED)).welcome({ ...SEATED, eventSeq: 3n });
    const { seat } = ada.player;
    node.reply('SeatClosed', { ...SEATED, eventSeq: 2n, reason: 'LEFT' });
    node.reply('SeatGranted', { ...SEATED, eventSeq: 3n });

    assert.equal(ada.player.seat, seat);
    assert.deepEqual(ada.all('SeatGranted', 'SeatClosed').map(message => message.isRestored), [true]);
    assert.equal(node.sent.at(-1).eventSeq, 3n);
});

test('numbers early inputs after a reload when Attached arrives, and only then leaves', async () =>
{
    const node = await (await connect(STORED)).welcome(SEATED);
    ada.player.input('last');
    ada.player.request('Leave', { instanceId: 5 });
    assert.deepEqual(node.play, []);

    node.reply('Attached', { ...SEATED, ackedInputSeq: 40n });
    await new Promise(resolve => node.onSent = resolve);
    assert.deepEqual(node.play, ['Input 41', 'Leave 41']);
});

test('repeats an undecided request with its number', async () =>
{
    const node = await (await connect('Ada')).welcome({ requestSeq: 6n });
    const seat = ada.player.rooms.create('puppet');
    node.reply('Refused', { requestSeq: 7n, code: 'MASTER_UNAVAILABLE' });
    ada.player.interrupt(0);
    const next = await (await nextSocket()).welcome({ requestSeq: 6n });
    assert.equal(next.sent.at(-1).requestSeq, 7n);

    next.reply('SeatGranted', { ...SEATED, requestSeq: 7n, eventSeq: 1n });
    assert.equal((await seat).instanceId, 5n);
});

test('takes its seat from the next Welcome when the mailbox has dropped the reply', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const reply = ada.player.rooms.create('puppet');
    const next = nextSocket();
    node.reply('Resync', { eventSeq: 9n, requestSeq: 1n });
    await assert.rejects(reply, { code: 'REPLY_LOST' });

    await (await next).welcome({ ...SEATED, eventSeq: 9n, requestSeq: 1n });
    assert.equal((await ada.next('SeatGranted')).instanceId, 5n);
});

test('reports the loss of its seat when it returns as a new user', async () =>
{
    await (await connect(STORED)).welcome(SEATED);
    ada.player.interrupt(0);
    await (await nextSocket()).welcome({ userId: 2n });

    assert.equal((await ada.next('SeatClosed')).reason, 'USER_GONE');
    assert.equal(ada.player.seat, null);
});

test('does not follow a move to a node without TLS', async () =>
{
    const node = await (await connect('Ada', 'wss://127.0.0.1/')).welcome();
    node.reply('SessionNodes', { nodes: [{ nodeId: 2 }], webSocketUrls: [{ nodeId: 2, url: 'ws://127.0.0.2/' }] });
    node.reply('MoveToNode', { nodeId: 2 });
    node.reply('Closing', { code: 'NODE_STOPPING' });

    assert.equal((await nextSocket()).url, 'wss://127.0.0.1/');
});

test('packs the UUIDs of a list that would not fit a ticket', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const uuids = Array.from({ length: 20 }, (_, i) => `00000000-0000-0000-0000-0000000000${10 + i}`);

    ada.player.tickets.submit('duel', { attributes: { avoid: ['Bo', ...uuids] } });

    const bytes = node.sent.find(sent => sent.message === 'SubmitTicket').attributes;
    const [{ kind, values }] = schema.decode(bytes).attributes;
    assert.deepEqual([kind, values.length, values[0].text], ['PACKED_STRING_LIST', 2, 'Bo']);
    const packed = bytes.subarray(bytes.indexOf(0xF8));
    assert.deepEqual([packed[16], packed[20 * 16]], [0x10, 0x29]);
});

test('refuses arguments above their limits without sending them', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const { rooms, tickets } = ada.player;

    await assert.rejects(rooms.join(5n, new Uint8Array(257)), /joinData may have 256 bytes, not 257/);
    await assert.rejects(rooms.joinByCode('abc'), { code: 'CODE_UNKNOWN' });
    await assert.rejects(rooms.find('puppet', { tags: [...'abcdefg'] }), /conditions may have 6 entries/);
    assert.throws(() => tickets.submit([...'abcde']), /queues may have 4 entries/);
    assert.deepEqual(node.sent.map(sent => sent.message), ['CheckIn', 'Login', 'PlayerHeartbeat']);
});

test('keeps trying its first connection, and reports each attempt', async t =>
{
    t.mock.method(Math, 'random', () => 0);
    let node = await connect('Ada', 'wss://127.0.0.1/');
    for (let attempt = 0; attempt < 5; attempt++)
    {
        node.onclose();
        assert.equal(ada.player.state, 'reconnecting');
        node = await nextSocket();
    }
    await node.welcome();

    assert.deepEqual(ada.messages.map(({ message, code }) => code ?? message), [...Array(5).fill('NONE'), 'Welcome']);
});

test('keeps every digit of a balance and of an attribute', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const value = 2n ** 60n + 1n;
    const balances = ada.player.balances();
    node.reply('BalancesRead', { ...node.sent.at(-1), balances: [{ asset: 'coins', amount: value }] });
    const page = ada.player.rooms.find('puppet');
    const room = schema.encode('ListedRoom', { attributes: [{ name: keywordOf('seed'), kind: 'INTEGER', value }] });
    node.reply('RoomsFound', { ...node.sent.at(-1), rooms: [{ room }] });

    assert.deepEqual([(await balances).get('coins'), (await page).rooms[0].attributes.seed], [value, value]);
});

test('ends a stopped watch again if its changes still arrive', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const watch = ada.player.rooms.watch('puppet', {}, assert.fail);
    watch.stop();
    node.reply('RoomsChanged', node.sent.at(-1));

    assert.deepEqual(node.sent.slice(-3).map(sent => sent.message), ['WatchRooms', 'UnwatchRooms', 'UnwatchRooms']);
    await watch.ended;
});

test('ends its ticket and its requests when it is closed', async () =>
{
    await (await connect('Ada')).welcome();
    const ticketId = ada.player.tickets.submit('duel');
    const seat = ada.player.rooms.join(5n);
    ada.player.close();

    assert.deepEqual(ada.messages.slice(1), [
        { message: 'TicketEnded', eventSeq: 0n, ticketId, code: 'NOT_LOGGED_IN' },
        { message: 'Disconnected', code: 'NOT_LOGGED_IN', sentence: 'The application has closed the player' }]);
    await assert.rejects(seat, Refusal);
});

test('shows a state once, and none after a gap', async () =>
{
    const node = await (await connect(STORED)).welcome(SEATED);
    node.reply('Attached', SEATED);
    [[2n, 0n], [2n, 0n], [5n, 4n], [4n, 2n]].forEach(([stateSeq, previousStateSeq]) =>
        node.reply('State', { ...SEATED, stateSeq, previousStateSeq }));

    assert.deepEqual(ada.all('State').map(state => state.stateSeq), [2n, 4n]);
});

test('ends at once when its account is banned', async () =>
{
    const node = await (await connect({ ...STORED, accountId: '9', token: btoa('token') })).welcome();
    node.reply('Closing', { code: 'ACCOUNT_BANNED' });

    assert.deepEqual([ada.player.state, ada.all('Disconnected')[0].code], ['closed', 'ACCOUNT_BANNED']);
});

test('sends a query with the id of the page, after Welcome', async () =>
{
    const node = await connect('Ada');
    ada.player.request('DescribeUser', { queryId: 77 });
    await node.welcome();

    assert.deepEqual(node.sent.at(-1), { message: 'DescribeUser', queryId: 77n });
});

test('repeats a query of the page on each connection until it has a reply', async () =>
{
    const node = await (await connect('Ada')).welcome();
    [1, 2].forEach(queryId => ada.player.request('DescribeUser', { queryId }));
    node.reply('UserDescribed', { queryId: 1 });
    ada.player.interrupt(0);
    const next = await (await nextSocket()).welcome();

    assert.deepEqual(next.sent.filter(sent => sent.queryId), [{ message: 'DescribeUser', queryId: 2n }]);
});

test('does not take the reply to a query of the page for that of a method', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const balances = ada.player.balances();
    const { callId } = node.sent.at(-1);
    [1, 2, 3].forEach(queryId => node.reply('UserDescribed', { queryId }));
    node.reply('BalancesRead', { callId });

    assert.deepEqual(await balances, new Map());
});

test('shows no Welcome for a move to a nearer node', async () =>
{
    const node = await (await connect('Ada')).welcome();
    const nearer = nextSocket();
    node.reply('SessionNodes', { nodes: [{ nodeId: 2, host: '127.0.0.1', webSocketPort: 81 }] });
    node.reply('NearerNode', { nodeId: 2 });
    await (await nearer).welcome({ key: 'moved' });

    assert.deepEqual([ada.all('Welcome').length, ada.player.identity.key], [1, btoa('moved')]);
});

test('lets the node refuse a name that fits into no message', async () =>
{
    const { message, name } = await (await connect('a'.repeat(300))).open();

    assert.deepEqual([message, name.length], ['Login', 256]);
});

for (const release of ['25af58f2', '93ca4c75', '92ab0af9'])
{
    test(`continues the identities that ${release} has stored`, async () =>
    {
        const file = new URL(`../../../../client/releases/${release}/storage-javascript.json`, import.meta.url);
        const { visitor, device } = JSON.parse(readFileSync(file, 'utf8'));
        const shown = [];

        for (const identity of [visitor, device])
        {
            const node = await connect(identity);
            assert.deepEqual(ada.player.identity, identity);
            const { key } = await node.open();
            node.reply('Refused', { code: 'USER_UNKNOWN' });
            const { secret, clientId } = await (await nextSocket()).open();
            shown.push(...[key, secret].map(it => it ? Buffer.from(it).toString('base64') : String(clientId)));
            ada.player.close();
        }

        assert.deepEqual(shown, [visitor.key, visitor.clientId, device.key, device.token]);
    });
}
