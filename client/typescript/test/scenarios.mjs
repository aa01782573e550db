// The scenarios of the SDK, for a cluster that runs the game Tavern.
//
//     node scenarios.mjs <ws://host:port/ of a session node>

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { ABSENT } from '@muster/client';
import { collect, guest, login, operate, until } from './players.mjs';
import tavern from './tavern.js';

const xOf = (room, seat = room.seat) => room.state.guests.get(seat)?.x;

function walk(room, steps) {
    for (let i = 0; i < steps; i++) {
        assert.ok(room.send('walk', { dx: 1 }));
    }
}

/** The game applies inputs in order, so the echo follows all earlier inputs, and a later state has them all. */
async function assertWalked(room, steps) {
    const echoes = collect(room, 'Echo');
    room.send('echo', {});
    await until(() => echoes.length > 0 && xOf(room) >= steps);
    assert.equal(xOf(room), steps);
}

test('shows each seat its own hand, and a spectator none', async () => {
    const [ada, bob, eve] = await Promise.all([login(), login(), login({ auth: { visitor: 'ts-eve' } })]);
    const first = await ada.create(tavern, { hasCode: true });
    const added = [];
    const removed = [];
    first.watch(state => state.guests, { add: it => added.push(it.name), remove: it => removed.push(it.name) });
    const second = await bob.join(tavern, { code: first.code.toUpperCase() });
    const watched = await eve.spectate(tavern, { id: first.id });
    await until(() => [first, second, watched].every(room => room.state.guests.size === 2));

    const handsOf = room => [0, 1].map(seat => room.state.guests.get(seat).hand);
    assert.deepEqual(handsOf(first), [[{ suit: 'SWORDS', rank: 1 }], []]);
    assert.deepEqual(handsOf(second), [[], [{ suit: 'SWORDS', rank: 2 }]]);
    assert.deepEqual(handsOf(watched), [[], []]);
    assert.equal(watched.send('walk', { dx: 1 }), false);

    await second.leave();
    assert.equal((await second.closed).reason, 'LEFT');
    await until(() => removed.length > 0);
    assert.deepEqual([added, removed], [[ada.name, bob.name], [bob.name]]);
});

test('carries every type there and back, and refuses what does not fit', async () => {
    const room = await (await login()).create(tavern);
    const [echoes, refusals] = [collect(room, 'Echo'), collect(room, 'InputRefused')];
    const values = {
        text: 'é<😀>', ratio: -0.5, big: -(2n ** 62n) - 1n, exact: Math.PI, flag: true,
        cards: [{ suit: 'CUPS', rank: -3 }, { suit: 'SWORDS', rank: 0 }]
    };
    assert.throws(() => room.send('walk', { dx: 2 }), RangeError);
    assert.throws(() => room.send('echo', { text: 'thirteen byte' }), RangeError);
    room.raw.send(Uint8Array.of(99, 0, 0));
    room.send('echo', values);

    await until(() => echoes.length > 0);
    assert.deepEqual([echoes, refusals], [[values], [{ reason: 'the input is malformed' }]]);
});

test('accepts a game that has added fields, and names one that is missing', async () => {
    const ada = await login();
    const newer = { ...tavern, shape: tavern.shape.replace(' tiles ', ' stones ') };
    await assert.rejects(ada.create(newer), { code: 'TYPES_MISMATCH', message: /state\.stones is missing/ });

    const older = { ...tavern, shape: 'record 3 state - record 0 inputs - record 0 events - record 0' };
    const room = await ada.create(older);
    walk(room, 1);
    await assertWalked(room, 1);
});

test('predicts the own steps, and shows others between two states', async () => {
    const room = await (await login()).create(tavern);
    walk(room, 3);
    const steps = { walk: (it, { dx }) => ({ ...it, x: it.x + dx }) };
    const predicted = () => room.predict(state => state.guests.get(room.seat), steps).x;
    assert.deepEqual([xOf(room), predicted()], [0, 3]);

    await until(() => room.smooth(state => state.guests.get(room.seat)?.x) === 3 && predicted() === 3);
    assert.equal(xOf(room), 3);
});

test('keeps the seat and each input over lost connections, a reload, a move and a drain', async t => {
    const options = guest();
    const ada = await login(options);
    const room = await ada.create(tavern);
    room.send('pave', { factor: 1_000_003 });
    for (let i = 0; i < 3; i++) {
        walk(room, 5);
        ada.interrupt();
        walk(room, 5);
        await until(() => ada.state === 'online');
    }
    await assertWalked(room, 30);

    ada.close();
    const again = await login(options);
    const restored = await again.room(tavern);
    assert.deepEqual([again.userId, restored.id, xOf(restored)], [ada.userId, room.id, 30]);
    assert.deepEqual(restored.state.tiles, Array.from({ length: 2_000 }, (_, i) => i * 1_000_003));

    let steps = 30;
    const walking = setInterval(() => steps += Number(restored.send('walk', { dx: 1 })), 50);
    t.after(() => clearInterval(walking));
    await operate(`move ${room.id}`);
    const states = collect(again, 'connection');
    for (const node of ['session-1', 'session-2']) {
        await operate(`drain ${node} --spread 0s --yes`);
        await operate(`drain ${node} --cancel`);
    }
    clearInterval(walking);
    await assertWalked(restored, steps);
    assert.ok(states.includes('reconnecting'));
    assert.ok(again.sessionNodes.length > 0);
});

test('lists and watches rooms', async () => {
    const [ada, bob] = await Promise.all([login(), login()]);
    const watch = bob.rooms(tavern).watch();
    const room = await ada.joinOrCreate(tavern, { seatsMax: 3 });
    await until(() => watch.rooms.some(it => it.id === room.id && it.seatsTaken === 1));
    watch.close();

    await until(async () => (await bob.rooms(tavern).find()).some(it => it.id === room.id && it.seatsMax === 3));
    assert.equal((await bob.joinOrCreate(tavern, { seatsMax: 3 })).id, room.id);
    await assert.rejects((await login()).join(tavern, { code: 'zzzzzz' }), { code: 'CODE_UNKNOWN' });
});

test('keeps coins, scores and documents in an account that gets a password', async () => {
    const ada = await login();
    (await ada.create(tavern)).send('work', {});
    await until(async () => (await ada.store.balances()).get('coins') === 5);
    await until(async () => (await ada.leaderboards.read('tavern')).entries
        .some(it => it.accountId === ada.account.id && it.value === 5));
    const text = 'ä'.repeat(5_000);
    const version = await ada.store.write('hall.notes', 'keys', text, ABSENT);
    await assert.rejects(ada.store.write('hall.notes', 'keys', 'x', ABSENT), { code: 'VERSION_CONFLICT' });
    const credential = { email: `${ada.name}@example.com`, password: 'a long enough password' };
    await ada.account.link(credential);
    await ada.logout();

    await assert.rejects(login({ auth: { ...credential, password: 'another long password' } }), { name: 'Refusal' });
    const again = await login({ auth: credential });
    const document = await again.store.read('hall.notes', 'keys');
    assert.deepEqual([again.account.id, document.version, document.text], [ada.account.id, version, text]);
    assert.deepEqual((await again.store.list('hall.notes')).map(it => it.name), ['keys']);
    await again.store.delete('hall.notes', 'keys');
    assert.equal(await again.store.read('hall.notes', 'keys'), undefined);
});

test('brings a party into one room, and through a queue', async t => {
    writeFileSync('pairs.json', JSON.stringify(
        { ruleLanguageVersion: '1.0', teams: [{ name: 'all', minPlayers: 3, maxPlayers: 3 }] }));
    await operate(`queue put ts-three ${process.cwd()}/pairs.json --game tavern`);
    t.after(() => operate('queue delete ts-three'));
    const [ada, bob, cat] = await Promise.all([login(), login(), login()]);
    const [adas, bobs] = [collect(ada, 'room'), collect(bob, 'room')];
    await ada.party.create();
    await ada.party.invite({ userId: bob.userId });
    await bob.party.accept((await until(() => bob.party.invitations[0])).partyId);
    await until(() => ada.party.current.members.length === 2);

    const room = await ada.party.rooms.create(tavern);
    assert.equal((await until(() => bobs[0])).id, room.id);
    await Promise.all([room.leave(), bobs[0].leave()]);

    await ada.party.submitTicket('ts-three');
    const matched = await cat.match(tavern, { queue: 'ts-three' });
    await until(() => adas[1] && bobs[1]);
    assert.deepEqual([adas[1].id, bobs[1].id], [matched.id, matched.id]);
});

test('has friends, a guild and its chat', async () => {
    const [ada, bob] = await Promise.all([login(), login()]);
    await ada.friends.request((await until(() => ada.profiles.find(bob.name))).accountId);
    await until(async () => (await bob.friends.list()).incoming.includes(ada.account.id));
    assert.deepEqual((await bob.friends.accept(ada.account.id)).friends, [ada.account.id]);

    const guild = await ada.guild.create(`Guild ${ada.name}`);
    await until(() => ada.guild.membership);
    await ada.guild.invite(bob.account.id);
    await bob.guild.answerInvitation(guild, true);
    await until(async () => bob.guild.membership && (await ada.guild.roster()).members.length === 2);

    const messages = collect(await until(() => bob.chat.join({ guild }).catch(() => undefined)), 'message');
    await ada.chat.send({ guild }, 'one');
    bob.interrupt();
    await ada.chat.send({ guild }, '<two>');
    await until(() => messages.length >= 2);
    assert.deepEqual(messages.map(it => it.text), ['one', '<two>']);
    await ada.guild.disband();
    await until(() => !bob.guild.membership);
});

test('travels between areas', async t => {
    for (const area of ['ts-inn', 'ts-yard']) {
        await operate(`area put ${area} --game tavern --capacity 4 --idle 0`);
    }
    t.after(async () => {
        await operate('area delete ts-inn');
        await operate('area delete ts-yard');
    });
    const ada = await login();
    const inn = await ada.enter(tavern, { area: 'ts-inn' });
    const yard = await ada.enter(tavern, { area: 'ts-yard' });

    assert.equal((await inn.closed).reason, 'TRANSFERRED');
    assert.notEqual(yard.id, inn.id);
    walk(yard, 2);
    await assertWalked(yard, 2);
    await assert.rejects(ada.enter(tavern, { area: 'ts-sea' }), { code: 'AREA_UNKNOWN' });
});
