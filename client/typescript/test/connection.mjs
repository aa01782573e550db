// Tests the choice of addresses and the time to retry, against fake sockets.

import { deepEqual, equal } from 'node:assert/strict';
import { test } from 'node:test';
import { decode, encode } from '../dist/codec.js';
import { connect, Refusal } from '../dist/index.js';

/** Returns a class of sockets that reach only the addresses in `open`, and lists each attempt in `tried`. */
const socketsOf = (open, tried, onSent) => function WebSocket(url) {
    const reply = (name, values) => socket.onmessage?.({ data: encode(name, values).buffer });
    const socket = {
        close() {},
        send: frame => !/^(Login|Resume)$/.test(decode(frame).message) ? onSent?.(frame) : queueMicrotask(() => {
            reply('Welcome', { userId: '1', heartbeatMs: 60_000, key: 'k' });
            reply('SessionNodes', { nodes: [{ nodeId: 1, host: 'old', webSocketPort: 81 }] });
        })
    };
    tried.push(url);
    setImmediate(() => open.has(url) ? socket.onopen?.() : socket.onclose?.({}));
    return socket;
};

test('a client returns to the address of the application when all listed nodes are gone', async t => {
    const open = new Set(['ws://balancer/']);
    const tried = [];
    const client = await connect('ws://balancer/', { auth: { visitor: 'ada' }, WebSocket: socketsOf(open, tried) });
    t.after(() => client.close());
    await new Promise(resolve => setImmediate(resolve));
    const online = new Promise(resolve => client.on('connection', state => state === 'online' && resolve()));
    open.has = url => url === 'ws://balancer/' && tried.some(it => it.includes('old'));

    client.interrupt();
    await online;

    deepEqual([...new Set(tried)], ['ws://balancer/', 'ws://old:81/']);
    equal(tried.at(-1), 'ws://balancer/');
});

test('a first login gives up four attempts after the time in which a server may start', async t => {
    const tried = [];
    t.mock.method(performance, 'now', () => tried.length < 2 ? 0 : 20_000);
    const WebSocket = socketsOf(new Set(), tried);

    const refusal = await connect('ws://play/', { auth: { visitor: 'ada' }, WebSocket }).catch(it => it);

    deepEqual([refusal.code, tried.length], ['CONNECTION_FAILED', 6]);
});

test('a request that waits keeps its lists and bytes', async t => {
    const sent = new Map();
    const WebSocket = socketsOf(new Set(['ws://play/']), [], frame => sent.set(decode(frame).message, decode(frame)));
    const client = await connect('ws://play/', { auth: { visitor: 'ada' }, WebSocket });
    t.after(() => client.close());
    const [accounts, shared] = [[{ accountId: '1' }], Uint8Array.of(1)];

    client.interrupt();
    Promise.allSettled([client.request('ReadProfiles', { accounts }), client.request('ShareWithParty', { shared })]);
    [accounts[0].accountId, shared[0]] = ['2', 2];
    await new Promise(resolve => client.on('connection', resolve));

    deepEqual([sent.get('ReadProfiles').accounts, sent.get('ShareWithParty').shared[0]], [[{ accountId: '1' }], 1]);
});

test('an address with https means TLS', async t => {
    const tried = [];
    const WebSocket = socketsOf(new Set(['wss://play/']), tried);
    const client = await connect('https://play/', { auth: { visitor: 'ada' }, WebSocket });
    t.after(() => client.close());

    deepEqual(tried, ['wss://play/']);
});

test('a refusal for an overload has the time to retry', t => {
    t.mock.method(Date, 'now', () => 1_000);

    deepEqual(['OVERLOADED', 'CONNECTIONS_FULL', 'QUEUE_FULL'].map(code => new Refusal(code).untilMs),
        [6_000, 6_000, 0]);
});

test('a player that returns too late to a full server learns of its seat and of the cause', async t => {
    const replies = { Login: ['Welcome', { userId: '1', heartbeatMs: 60_000, key: 'k' }] };
    let reply;
    function WebSocket() {
        const socket = { close() {}, send: frame => queueMicrotask(() => answer(replies[decode(frame).message])) };
        const answer = message => message && socket.onmessage?.({ data: encode(...message).buffer });
        reply = answer;
        setImmediate(() => socket.onopen?.());
        return socket;
    }
    const client = await connect('ws://play/', { auth: { visitor: 'ada' }, WebSocket });
    t.after(() => client.close());
    const seated = new Promise(resolve => client.on('room', resolve));
    reply(['SeatGranted', { eventSeq: 1, instanceId: '9', gameType: 'arena' }]);
    const room = await seated;
    replies.Resume = ['Refused', { code: 'USER_UNKNOWN' }];
    replies.Login = ['Closing', { code: 'CONNECTIONS_FULL' }];
    const refused = new Promise(resolve => client.on('connection', (state, { code }) =>
        code === 'CONNECTIONS_FULL' && resolve(state)));

    client.interrupt();

    equal((await room.closed).reason, 'USER_GONE');
    equal(await refused, 'reconnecting');
});
