// The verbs of the conversations in the SDK for TypeScript. It runs the bundle: client/conversations/run typescript
import { ADDRESS, GAME, kill, report, see, serve, textOf } from './conversation-host.mjs';
import { connect } from '../bundle/muster-client.js';

/** @param {{ id: string }[]} rooms */
const idsOf = rooms => rooms.map(({ id }) => id);
const nothing = () => [];

function newVerbs() {
    const items = new Map();
    const storage = { getItem: key => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) };
    /** @type {import('../src/index.js').Client} */
    let client;
    let room, watch, storedAuth, pinned;

    function take(seated) {
        room = seated;
        see('seat taken', room.id);
        room.raw.on('event', bytes => see('seat output', textOf(bytes)));
        room.raw.on('state', (key, bytes) => see('seat state', key, textOf(bytes)));
        room.closed.then(({ reason }) => see('seat closed', reason));
    }

    async function listen(connected) {
        client = connected;
        see('connection online');
        client.on('connection', (state, cause) => see('connection', state === 'online' ? state :
            state === 'closed' ? ['ended', cause.code] : cause.code === 'CONNECTIONS_FULL' ? 'full' : 'lost'));
        client.on('room', seated => seated.as(GAME).then(take));
        client.on('transferFailed', ({ reason }) => see('seat closed', reason));
        client.on('travelFailed', ({ code }, userId) => see('seat failed', code, userId));
        client.on('configChanged', name => see('config changed', name));
        client.on('outdated', ({ version }) => see('outdated', version));
        client.tickets.on('status', ({ state }) => state === 'REFUSED' || see('ticket', state));
        client.tickets.on('ended', ({ code }) => see('ticket ended', code));
        await client.room(GAME).then(restored => restored && take(restored));
    }

    function logIn(auth) {
        storedAuth = auth.visitor ? auth : { stored: true };
        connect(ADDRESS, { auth, storage, datagrams: false, region: pinned })
            .then(listen, ({ code }) => see('connection ended', code));
    }

    return {
        visitor: visitor => logIn({ visitor }),
        account: name => logIn({ name, password: 'password' }),
        restart() {
            kill();
            logIn(storedAuth);
        },
        logout: () => client.logout(),
        outages: () => client.on('outages', all => see('outages', Object.values(all).filter(it => it === true).length)),
        join: id => report('join', client.join(GAME, { id })),
        joinOrCreate: () => report('joinOrCreate', client.joinOrCreate(GAME)),
        enter: area => report('enter', client.enter(GAME, { area })),
        leave: () => report('leave', room.leave()),
        input: text => room.raw.send(text),
        find: () => report('find', client.rooms(GAME).find(), idsOf),
        watch() {
            watch = client.rooms(GAME).watch();
            watch.on('change', rooms => see('watch ok', idsOf(rooms)));
            watch.on('error', ({ code }) => see('watch refused', code));
        },
        unwatch: () => watch.close(),
        ticket: queue => client.match(GAME, { queue }).catch(nothing),
        ticketWith(words) {
            const [length, region] = words.split(' ');
            const latencies = region === 'none' ? undefined : { [region]: 5 };
            client.match(GAME, { queue: 'duel', attributes: { pad: 'x'.repeat(length) }, latencies }).catch(nothing);
        },
        pin: region => pinned = region,
        locate: () => see('locate', client.region, Object.entries(client.latencies).map(it => it.join(':'))),
        browse(region) {
            const regionsOf = rooms => rooms.map(it => it.region);
            report('browse', client.rooms(GAME).find({ region }), regionsOf);
            client.rooms(GAME).watch({ region }).on('change', rooms => see('browse ok', regionsOf(rooms)));
        },
        cancel: () => client.tickets.cancel(),
        accept: () => client.tickets.answer(true),
        party: () => client.party.on('change', party => see('party', party?.members.map(({ name }) => name))),
        share(text) {
            const shared = new TextEncoder().encode(text);
            report('share', client.request('ShareWithParty', { shared }));
            shared.fill(0);
        },
        announce: shape => client.room({ name: GAME, ticksPerSecond: 20, shape }),
        config: name => report('config', client.config(GAME, name), JSON.stringify),
        read: name => report('read', client.store.read('notes', name), document => document?.text),
        write: length => report('write', client.store.write('notes', 'diary', new Uint8Array(Number(length))), String),
        balances: () => client.store.watchBalances(all => see('balances', [...all].map(it => it.join(':')).sort())),
        service: method => report('service', client.services.call(method), JSON.stringify),
        notices: () => client.services.watchNotices(({ type }) => see('notice', type)),
        friends() {
            client.friends.on('change', ({ friends }) => see('friends', friends));
            client.friends.on('presence', ({ accountId, state }) => see('presence', accountId, state));
            client.friends.list().catch(nothing);
        },
        guild: () => client.guild.on('membership', membership => see('guild', membership?.guildId ?? 0)),
        deposit: amount => report('deposit', client.guild.deposit('coins', Number(amount))),
        chat: name => report('chat', client.chat.join(name === 'inbox' ? 'INBOX' : { name }), reader => {
            reader.on('message', ({ text }) => see('chat message', text));
            reader.on('removed', number => see('chat removed', number));
            reader.on('missed', count => see('chat missed', count));
            reader.on('ended', ({ code }) => see('chat ended', code));
        }),
        say: text => report('say', client.chat.send({ name: 'hall' }, text), String)
    };
}

await serve(newVerbs, ['nearer', 'nearest', 'banReason', 'stateAfterGap']);
