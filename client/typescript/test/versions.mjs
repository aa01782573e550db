// Tests the announcement of types against a fake cluster, for the cases that real nodes cannot show in a short time.

import { deepEqual, equal, rejects } from 'node:assert/strict';
import { test } from 'node:test';
import { bytesOf, decode, encode } from '../dist/codec.js';
import { connect } from '../dist/index.js';
import { hashOf } from '../dist/typed/shape.js';

const gameWith = (state, name = 'tag') =>
    ({ name, ticksPerSecond: 20, shape: `record 3 state - ${state} inputs - record 0 events - record 0` });
const OLD = gameWith('record 1 x - bool');
const NEW = gameWith('record 2 x - bool y - long');
const NEWER = gameWith('record 3 x - bool y - long z - long');
const LABELS = { 0: 'none', [hashOf(OLD.shape)]: 'old', [hashOf(NEW.shape)]: 'new', [hashOf(NEWER.shape)]: 'newer' };

const settle = () => new Promise(resolve => setImmediate(resolve));

/** Knows only the hash of its current version. It has no game node, so it refuses each room that fits. */
class Cluster {
    received = [];
    hasFiles = true;
    seatVersion = '';
    #types = '0';
    #eventSeq = 0;

    constructor(game) {
        this.deploy(game);
    }

    deploy(game) {
        this.game = game;
        this.version = LABELS[hashOf(game.shape)];
    }

    async connect(t, games) {
        const socket = this.socket = { close() {}, send: frame => queueMicrotask(() => this.#on(decode(frame))) };
        function WebSocket() {
            setImmediate(() => socket.onopen());
            return socket;
        }
        const client = await connect('ws://fake/', { auth: { visitor: 'ada' }, games, WebSocket });
        t.after(() => client.close());
        return client;
    }

    send(name, values) {
        this.socket.onmessage({ data: encode(name, values).buffer });
    }

    event(name, values) {
        this.send(name, { ...values, eventSeq: ++this.#eventSeq });
    }

    #on({ message, requestSeq, queryId, types, version, path, partOffset }) {
        const fits = hash => hash === '0' || hash === hashOf(this.game.shape);
        if (/^(Announce|Create|Submit|Cancel|Watch|Find|ReadV)/.test(message)) {
            this.received.push(`${message} ${LABELS[types] ?? version ?? ''}`.trim());
        }
        if (message === 'Login' || message === 'Resume') {
            this.send('Welcome', { userId: '1', heartbeatMs: 60_000, key: 'k', checksTypes: true });
        } else if (message === 'AnnounceTypes') {
            this.#types = types;
            this.event('TypesAnnounced',
                { requestSeq, version: this.version, seatVersion: this.seatVersion, isFitting: fits(types) });
        } else if (message === 'CreateRoom') {
            this.event('Refused', { requestSeq, code: fits(this.#types) ? 'GAME_NODES_FULL' : 'CLIENT_OUTDATED' });
        } else if (message === 'WatchRooms' && !fits(types)) {
            this.send('Refused', { queryId, code: 'CLIENT_OUTDATED' });
        } else if (message === 'ReadVersionFile' && this.hasFiles) {
            const file = bytesOf(
                path === 'types/tag' ? this.game.shape : JSON.stringify([this.source ?? version, 'ä'.repeat(20_000)]));
            const part = file.subarray(partOffset, partOffset + 30_000);
            this.send('VersionFileRead', { queryId, fileLength: file.length, version: this.source ?? '', part });
        }
    }

    async expect(...messages) {
        await settle();
        deepEqual(this.received.splice(0), messages);
    }
}

test('a game is announced once on a connection while it is among the last four', async t => {
    const cluster = new Cluster(OLD);
    const client = await cluster.connect(t);
    await Promise.allSettled([client.create(OLD), client.create(OLD)]);
    await cluster.expect('AnnounceTypes old', 'CreateRoom', 'CreateRoom');
    const online = new Promise(resolve => client.on('connection', state => state === 'online' && resolve()));
    client.interrupt();
    await online;
    await cluster.expect('AnnounceTypes old');
    ['a', 'b', 'c', 'd', 'a', 'tag'].forEach(name => client.rooms({ ...OLD, name }));
    await cluster.expect(...Array(5).fill('AnnounceTypes old'));
});

test('a client takes the hash of a version that fits, and its own after a rollback', async t => {
    const cluster = new Cluster(NEW);
    const client = await cluster.connect(t);
    await rejects(client.create(OLD), { code: 'GAME_NODES_FULL' });
    await cluster.expect('AnnounceTypes old', 'CreateRoom', 'ReadVersionFile new', 'AnnounceTypes new', 'CreateRoom');
    cluster.deploy(OLD);
    client.rooms(OLD).watch();
    await cluster.expect('WatchRooms new', 'AnnounceTypes old', 'WatchRooms old');
});

test('a ticket waits for the check, and is replaced after a deployment until the types no longer fit', async t => {
    const cluster = new Cluster(NEW);
    const client = await cluster.connect(t);
    const outdated = [];
    client.on('outdated', it => outdated.push(it.version));
    const match = client.match(NEW, { queue: 'duel' });
    deepEqual(client.tickets.queues, ['duel']);
    await cluster.expect('AnnounceTypes new', 'SubmitTicket');
    cluster.deploy(NEWER);
    cluster.event('TicketEnded', { code: 'CLIENT_OUTDATED' });
    await cluster.expect('AnnounceTypes new', 'ReadVersionFile newer', 'AnnounceTypes newer', 'SubmitTicket');
    cluster.deploy(OLD);
    cluster.event('TicketEnded', { code: 'CLIENT_OUTDATED' });
    await rejects(match, { code: 'TYPES_MISMATCH', message: /^state\.y / });
    deepEqual(outdated, ['old']);
});

test('a ticket that is cancelled during the check is never sent', async t => {
    const cluster = new Cluster(OLD);
    const client = await cluster.connect(t);
    const match = client.match(OLD, { queue: 'duel' });
    client.tickets.cancel();
    await rejects(match, { code: 'TICKET_CANCELLED' });
    await cluster.expect('AnnounceTypes old');
});

test('a client goes on without a check if the types of the version do not arrive', async t => {
    const cluster = Object.assign(new Cluster(NEW), { hasFiles: false });
    const client = await cluster.connect(t);
    const waits = [];
    const later = setTimeout;
    // Mocked timers could not clear the real ones of the connection, which would then keep the process alive.
    t.mock.method(globalThis, 'setTimeout', (action, ms) => ms === 5_000 ? void waits.push(action) : later(action, ms));
    const created = client.create(OLD);
    await cluster.expect('AnnounceTypes old', 'CreateRoom', 'ReadVersionFile new');
    waits.forEach(end => end());
    await rejects(created, { code: 'GAME_NODES_FULL' });
    await cluster.expect('AnnounceTypes none', 'CreateRoom');
});

test('balance data is of the version of the seat, is read once, and keeps the announced types', async t => {
    const cluster = Object.assign(new Cluster(NEW), { seatVersion: 'old' });
    const client = await cluster.connect(t, [NEW]);
    deepEqual(await client.config('tag', 'items'), ['old', 'ä'.repeat(20_000)]);
    await client.config('arena', 'items');
    await cluster.expect(
        'AnnounceTypes new', 'AnnounceTypes new', 'ReadVersionFile old', 'ReadVersionFile old', 'AnnounceTypes none');
    cluster.seatVersion = '';
    equal((await client.config(NEW, 'items'))[0], 'new');
});

test('the balance data of services follows the version that the node serves, also in a seat', async t => {
    const cluster = Object.assign(new Cluster(NEW), { seatVersion: 'old', source: 'old' });
    const client = await cluster.connect(t);
    equal((await client.config('tag', 'prices'))[0], 'old');
    cluster.received.length = 0;
    equal((await client.config('tag', 'prices'))[0], 'old');
    await cluster.expect('AnnounceTypes none', 'ReadVersionFile old');
    cluster.source = 'new';
    equal((await client.config('tag', 'prices'))[0], 'new');
});
