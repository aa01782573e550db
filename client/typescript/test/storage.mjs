// Tests that no stored login is lost, also none of a release: node storage.mjs FOLDER_OF_RELEASES

import { deepEqual, equal, notEqual, rejects } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { decode, encode } from '../dist/codec.js';
import { connect } from '../dist/index.js';

const STORED = { stored: true };
const NO_LOGIN = { code: 'TOKEN_EXPIRED' };
const recorded = release => JSON.parse(readFileSync(`${process.argv[2]}/${release}/storage-typescript.json`, 'utf8'));
const loginOf = items => JSON.parse(Object.values(items)[0]);

/** Like `localStorage`, whose items are its properties. */
const storageOf = (...items) => Object.assign(Object.create({
    getItem(key) { return this[key] ?? null; },
    setItem(key, value) { this[key] = value; },
    removeItem(key) { delete this[key]; }
}), ...items);

/** Connects to a node that knows no key, and returns the secrets that the client has shown, in Base64. */
async function proofs(auth, storage, end = 'close') {
    const shown = [];
    function WebSocket() {
        const reply = (name, values) => setImmediate(() => socket.onmessage?.({ data: encode(name, values).buffer }));
        const socket = {
            close() {},
            send(frame) {
                const { message, key, secret = '', attempt, callId } = decode(frame);
                if (message === 'Resume') {
                    shown.push(Buffer.from(key).toString('base64'));
                    reply('Refused', { code: 'USER_UNKNOWN' });
                } else if (String(Buffer.from(secret)) === 'refused') {
                    reply('CallRefused', { callId, code: 'CREDENTIAL_WRONG' });
                } else if (message.startsWith('Login') && !attempt) {
                    shown.push(Buffer.from(secret).toString('base64'));
                    if (String(Buffer.from(secret)) === 'right') {
                        reply('AccountAccepted', { callId, accountId: '1', token: 'new' });
                    }
                    reply('Welcome', { userId: '1', heartbeatMs: 60_000, key: 'new' });
                } else if (message === 'Logout') {
                    reply('Closing', { code: 'LOGGED_OUT' });
                }
            }
        };
        setImmediate(() => socket.onopen?.());
        return socket;
    }
    await (await connect('ws://play/', { auth, storage, WebSocket }))[end]();
    return shown;
}

for (const release of ['25af58f2', '93ca4c75', '92ab0af9']) {
    const { loggedOut, ...logins } = recorded(release);
    for (const [kind, items] of Object.entries(logins)) {
        test(`a login of ${release} continues, also at the second start: ${kind}`, async () => {
            const { who, key, token = '' } = loginOf(items);
            const auth = { visitor: { visitor: who.split(' ')[1] }, guest: { guest: '' } }[kind] ?? STORED;
            const storage = storageOf(items);

            deepEqual(await proofs(auth, storage), [key, token]);
            deepEqual(await proofs(auth, storage), [btoa('new'), token]);
        });
    }

    test(`a logout of ${release} holds`, () => rejects(proofs(STORED, storageOf(loggedOut)), NO_LOGIN));

    test(`a login of ${release} does not replace a given password`, async () => {
        const auth = { name: loginOf(logins.name).name, password: 'wrong' };

        deepEqual(await proofs(auth, storageOf(logins.name)), [btoa('wrong')]);
    });
}

const { email, name, guest, device, loggedOut } = recorded('25af58f2');

test('guests, logouts and foreign items do not hide a login of 0.3', async () => {
    const foreign = { theme: 'dark', count: '7', [`other ${loginOf(name).who}`]: Object.values(name)[0] };

    equal((await proofs(STORED, storageOf(foreign, guest, loggedOut, email)))[1], loginOf(email).token);
});

test('a login of 0.3 outlasts a refused password, and an accepted password replaces it', async () => {
    const [refused, accepted, login] = [storageOf(name), storageOf(name), loginOf(name)];

    await rejects(proofs({ name: login.name, password: 'refused' }, refused), { code: 'CREDENTIAL_WRONG' });
    await proofs({ name: login.name, password: 'right' }, accepted);

    equal((await proofs(STORED, refused))[1], login.token);
    equal(JSON.stringify(accepted).includes(login.token), false);
});

test('a logout of 0.3 holds for a device too', () => rejects(
    proofs(STORED, storageOf({ 'muster account': JSON.stringify({ ...loginOf(device), key: undefined }) })), NO_LOGIN));

test('only a hint prefers a password of 0.3 to a device', async () => {
    const { name: hint, token } = loginOf(name);

    equal((await proofs(STORED, storageOf(device, name)))[1], loginOf(device).token);
    equal((await proofs({ stored: true, hint }, storageOf(device, name)))[1], token);
});

test('a storage that cannot be read has no login', () =>
    rejects(proofs(STORED, { getItem() { throw new Error('denied'); } }), NO_LOGIN));

test('a hint chooses between two players of 0.3, and after a logout neither continues', async () => {
    const storage = storageOf(email, name);
    const { who, token } = loginOf(email);
    await rejects(proofs(STORED, storage), NO_LOGIN);

    equal((await proofs({ stored: true, hint: who.split(' ')[1] }, storage, 'logout'))[1], token);

    equal(JSON.stringify(storage).includes(token), false);
    await rejects(proofs(STORED, storage), NO_LOGIN);
});

test('the hint of a second player of 0.3 does not continue the first player', async () => {
    const storage = storageOf(email, name);
    await proofs({ stored: true, hint: loginOf(email).who.split(' ')[1] }, storage);

    await rejects(proofs({ stored: true, hint: loginOf(name).name }, storage), NO_LOGIN);
    equal((await proofs(STORED, storage))[1], loginOf(email).token);
});

const present = recorded('93ca4c75');
const GUEST = { guest: '' };

test('a login outlasts a refused credential, and one that reaches no node', async () => {
    const storage = storageOf(present.email);
    function WebSocket() {
        throw new Error('offline');
    }

    await rejects(proofs({ name: 'eve', password: 'refused' }, storage), { code: 'CREDENTIAL_WRONG' });
    await rejects(connect('ws://play/', { auth: { name: 'eve', password: 'right' }, storage, WebSocket }));

    deepEqual({ ...storage }, present.email);
});

test('a guest keeps its secret while the storage cannot be read', async () => {
    const storage = storageOf(present.guest);
    const locked = { getItem() { throw new Error('locked'); }, setItem: storage.setItem.bind(storage) };

    await rejects(proofs(GUEST, locked), { message: 'locked' });

    deepEqual({ ...storage }, present.guest);
});

test('a guest keeps its secret if the rest of its item is damaged', async () => {
    const [[key, text]] = Object.entries(present.guest);

    for (const damaged of [text.slice(0, -9), JSON.stringify({ ...JSON.parse(text), token: '%' })]) {
        deepEqual(await proofs(GUEST, storageOf({ [key]: damaged })), [JSON.parse(text).secret]);
    }
});

const heldLocks = new Set();
let pages = 0;

/** Loads a page with the SDK's own state into a fake browser. `hide` ends the page, but does not free its lock. */
async function load(tab, request = async (name, { ifAvailable }, hold) =>
    heldLocks.has(name) ? ifAvailable && hold(null) : hold(heldLocks.add(name))) {
    const events = new EventTarget();
    Object.defineProperty(globalThis, 'navigator', { value: { locks: { request } }, configurable: true });
    Object.assign(globalThis, { sessionStorage: tab, addEventListener: events.addEventListener.bind(events) });
    await (await import(`../dist/browser-storage.js?${pages++}`)).prepareStorage(tab, 'muster', true);
    return { hide: () => events.dispatchEvent(new Event('pagehide')) };
}

test('a reloaded tab keeps its guest, however long the earlier page holds its lock', async () => {
    const tab = storageOf(present.guest);
    (await load(tab)).hide();

    await load(tab);

    equal(tab['muster guest'], present.guest['muster guest']);
});

test('a tab keeps its guest after a crash, and if the browser refuses the lock', async () => {
    const tab = storageOf(present.guest);
    await load(tab);
    heldLocks.clear();

    await load(tab);
    await load(tab, () => Promise.reject(new DOMException('', 'TimeoutError')));

    equal(tab['muster guest'], present.guest['muster guest']);
});

test('a duplicated tab forgets the login of the first tab', async () => {
    const first = storageOf(present.guest, { theme: 'dark' });
    await load(first);
    const copy = storageOf(first);

    await load(copy);

    deepEqual(Object.keys(copy).sort(), ['muster page', 'theme']);
    notEqual(copy['muster page'], first['muster page']);
});

test('only a guest in localStorage asks for persistent storage, and does not wait for the answer', async () => {
    let asked = 0;
    const persist = () => new Promise(() => asked++);
    Object.defineProperty(globalThis, 'navigator', { value: { storage: { persist } }, configurable: true });
    Object.defineProperty(globalThis, 'localStorage', { value: storageOf(), configurable: true });

    await proofs({ visitor: 'ada' }, globalThis.localStorage);
    await proofs(GUEST, storageOf());
    await proofs(GUEST, globalThis.localStorage);

    equal(asked, 1);
});
