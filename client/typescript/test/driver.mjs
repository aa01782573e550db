// Plays the steps of client/scenarios.txt with the packed SDK, in Node.js and in browsers.

import { ABSENT, connect, requestPasswordReset } from '@muster/client';
import { facetVerbs } from './facet-verbs.mjs';
import { mirror } from './mirror.mjs';
import { gameMismatch, hashOf as typesOf, parseGame } from './node_modules/@muster/client/dist/typed/shape.js';
import swarm from './swarm.js';
import tavern from './tavern.js';

const NOTES = 'hall.notes';
const ECHO = {
    text: 'é<😀>', ratio: -0.5, big: -(2n ** 62n) - 1n, exact: Math.PI, flag: true,
    cards: [{ suit: 'CUPS', rank: -3 }, { suit: 'SWORDS', rank: 0 }]
};

const players = new Map();
const cardsOf = cards => cards?.map(({ suit, rank }) => suit + rank).join(',') ?? '';
const viewOf = ({ guests }) =>
    [...guests].sort(([a], [b]) => a - b).map(([seat, { x, hand }]) => `${seat}@${x}[${cardsOf(hand)}]`).join(' ');
const hashOf = ({ tiles }) => tiles.reduce((hash, tile) => Math.imul(31, hash) + tile | 0, 0);
const seatsOf = (rooms, id) => rooms.filter(it => it.id === id).map(it => `${it.seatsTaken}/${it.seatsMax}`);
const shapeWith = field =>
    parseGame(`record 3 state - record 1 ${field.replaceAll(',', ' ')} inputs - record 0 events - record 0`);
const channelOf = id => id === 'inbox' ? 'INBOX' : { guild: id };

/** Its methods are the verbs. */
class Player {
    #url;
    #options;
    #items = new Map();
    #ended;
    #datagrams;
    /** The frames that a sleeping device has yet to send. */
    #unsent;
    #client;
    #room;
    #watch;
    #closed;
    #ticket;
    #matched;
    #wasDisconnected = false;
    #events = [];
    #changes = [];
    #heard = [];
    #purse;
    #types;
    #outdated = [];

    constructor(url) {
        this.#url = url;
    }

    guest = name => this.#login({ guest: name });
    visitor = name => this.#login({ visitor: name });
    email = (email, password) => this.#login({ email, password });
    forgot = email => requestPasswordReset(this.#url, email);
    reset = (email, code) => this.#login({ email, code, password: 'a-password-after-the-reset' });
    password = (name, password) => this.#login({ name, password });
    device = create => this.#login({ device: crypto.getRandomValues(new Uint8Array(32)), create });
    stored = () => this.#login({ stored: true });
    ended = () => this.#ended;
    /** Runs a verb that is refused. */
    refusal = (verb, account) => this[verb](account, 'hi').then(() => '', ({ code, untilMs, isOutcomeUnknown }) =>
        [code, untilMs && Math.round((untilMs - Date.now()) / 3_600_000), isOutcomeUnknown]);
    awaitEnd = () => this.#client.closed.then(refusal => Promise.reject(refusal));
    closeDuringCall = () => {
        const call = this.#client.account.describe();
        this.#client.close();
        return call;
    };
    logout = () => this.#client?.logout();
    interrupt = () => this.#client.interrupt();
    user = () => this.#client.userId;
    account = () => this.#client.account.id;
    name = () => this.#client.name;
    nodes = () => this.#client.sessionNodes.length;
    wasDisconnected = () => this.#wasDisconnected;
    withoutDatagrams = () => void (this.#datagrams = false);
    hasDatagrams = () => this.#client.transport === 'webtransport';
    loss = () => this.#client.loss < 0.5;
    clock = () => this.#client.roundTripMs > 0 && Math.abs(this.#client.serverMs - Date.now()) < 60_000;

    sleep() {
        this.#unsent = [];
        this.interrupt();
    }

    wake() {
        this.#unsent.forEach(send => send());
        this.#unsent = undefined;
    }

    async restart() {
        this.#client.close();
        await this.#connect();
        await this.#take(this.#client.room(tavern));
    }

    create = () => this.#take(this.#client.create(tavern, { hasCode: true }));
    createWithStones = () => this.#client.create({ ...tavern, shape: tavern.shape.replace(' tiles ', ' stones ') });
    createWithoutFields = () => this.#take(this.#client.create(
        { ...tavern, shape: 'record 3 state - record 0 inputs - record 0 events - record 0' }));
    joinOrCreate = sdk => this.#take(this.#client.joinOrCreate(tavern, { seatsMax: 3, attributes: { sdk } }));
    join = code => this.#take(this.#client.join(tavern, { code: code.toUpperCase() }));
    spectate = id => this.#take(this.#client.spectate(tavern, { id }));
    enter = area => this.#take(this.#client.enter(tavern, { area }));
    leave = () => this.#room.leave();
    room = () => this.#room?.id ?? 0;
    code = () => this.#room.code;
    closed = () => this.#closed;
    watch = () => void (this.#watch = this.#client.rooms(tavern).watch());
    watched = id => seatsOf(this.#watch.rooms, id);
    find = async id => seatsOf(await this.#client.rooms(tavern).find(), id);

    'types.hash' = typesOf;
    'types.misfit' = (own, actual) => gameMismatch(shapeWith(own), shapeWith(actual))?.split(' ')[0];
    'types.use' = field =>
        void (this.#types = { ...tavern, shape: tavern.shape.replace('tiles -', field.replace(',', ' ')) });
    'types.find' = () => this.#client.rooms(this.#types).find();
    'types.watch' = () => new Promise((_, reject) => this.#client.rooms(this.#types).watch().on('error', reject));
    'types.match' = () => this.#client.match(this.#types, { queue: 'none' });
    'types.stones' = async () => (await this.#client.create(this.#types)).state.stones.length;
    'types.leave' = async () => (await this.#client.room(tavern.name)).leave();
    'types.config' = async name => JSON.stringify(await this.#client.config(tavern, name));
    'types.outdated' = (ofSeat = 'false') => this.#outdated.filter(it => it.version && String(it.isOfSeat) === ofSeat)
        .slice(-1).flatMap(({ game, isOfSeat, reason }) => [game, isOfSeat, reason.split(' ')[0]]);
    'types.restartWith' = async field => {
        this['types.use'](field);
        this.#client.close();
        await this.#connect();
        await this.#client.room(this.#types);
    };

    walk = steps => Array.from({ length: steps }).forEach(() => this.#room.send('walk', { dx: 1 }));
    walkFar = () => this.#room.send('walk', { dx: 2 });
    echoWith = (field, json) => this.#room.send('echo', { ...ECHO, [field]: JSON.parse(json) });
    pave = factor => this.#room.send('pave', { factor: Number(factor) });
    work = () => this.#room.send('work', {});
    win = () => this.#room.send('win', {});
    echo = () => this.#room.send('echo', ECHO);
    garbage = () => this.#room.raw.send(Uint8Array.of(99, 0, 0));
    view = () => this.#room && viewOf(this.#room.state);
    tiles = () => hashOf(this.#room.state);
    events = () => this.#events.join('; ');
    smooth = seat => this.#room.smooth(state => state.guests.get(Number(seat))?.x);
    guestChanges = () => this.#changes;
    watchGuests = () => void this.#room.watch(state => state.guests, {
        add: ({ x }, id) => this.#changes.push(`+${id}`, ...x ? [id] : []),
        change: (_, id) => this.#changes.push(id),
        remove: (_, id) => this.#changes.push(`-${id}`)
    });

    predict(steps) {
        const own = state => state.guests.get(this.#room.seat);
        this.walk(steps);
        return [own(this.#room.state).x, this.#room.predict(own, { walk: (it, { dx }) => ({ x: it.x + dx }) }).x];
    }

    coins = async () => (await this.#client.store.balances()).get('coins');
    watchPurse = () => void this.#client.store.watchBalances(balances => this.#purse = balances);
    purse = asset => this.#purse && (this.#purse.get(asset) ?? 0);
    score = async () => (await this.#client.leaderboards.read('tavern', { view: 'AROUND' })).entries
        .filter(it => it.accountId === this.account()).map(it => it.value);
    #around = async (board, season, entriesMax) =>
        (await this.#client.leaderboards.read(board, { view: 'AROUND', season: Number(season), entriesMax })).entries;
    rankIn = async (board, season) => (await this.#around(board, season, 1))[0].rank;
    neighboursIn = async (board, season) => (await this.#around(board, season, 3)).length;
    write = (name, length) => this.#client.store.write(NOTES, name, 'ä'.repeat(length), ABSENT);
    read = async name => (await this.#client.store.read(NOTES, name))?.text.match(/ä/g).length;
    documents = async () => (await this.#client.store.list(NOTES)).map(it => it.name);
    delete = name => this.#client.store.delete(NOTES, name);
    link = async (email, password) => (await this.#client.account.link({ email, password })).credentials.length;
    deleteAccount = () => this.#client.account.delete();
    linkName = async (name, password) => (await this.#client.account.link({ name, password })).name;
    sendVerification = async () => void await this.#client.account.sendVerification();
    verifyEmail = async code => void await this.#client.account.verifyEmail(code);
    verified = async () => (await this.#client.account.describe()).isEmailVerified;
    confirm = (email, password) => this.#client.account.confirm({ email, password });
    rename = name => this.#client.account.rename(name).then(this.name);
    credentials = async () => (await this.#client.account.describe()).credentials.map(it => it.kind);
    unlinkFirst = async () => (await this.#client.account.unlink(
        (await this.#client.account.describe()).credentials[0].credentialId)).credentials.length;
    changePassword = (from, to) => this.#client.account.changePassword(from, to);
    logOutEverywhere = () => this.#client.account.logOutEverywhere();
    profileName = async id => (await this.#client.profiles.read([id])).map(it => it.name);
    inviter = () => this.#client.party.invitations[0]?.leaderName;
    partyNames = () => this.#client.party.current?.members.map(it => it.name);
    profile = async name => (await this.#client.profiles.find(name))?.accountId;

    partyCreate = () => this.#client.party.create();
    partyInvite = userId => this.#client.party.invite({ userId });
    invitation = () => this.#client.party.invitations[0]?.partyId;
    partyAccept = id => this.#client.party.accept(id);
    partyPromote = userId => this.#client.party.promote(userId);
    party = () => [this.#client.party.current?.members.length, this.#client.party.current?.leaderId];
    partyRoom = () => this.#take(this.#client.party.rooms.create(tavern));
    partyQueue = queue => this.#client.party.submitTicket(queue);
    cancel = () => this.#client.tickets.cancel();
    ticket = () => this.#ticket;
    matched = () => this.#matched;

    /** So many UUIDs fit a ticket only if they are packed. */
    queue(queue) {
        const blocked = Array.from({ length: 30 }, (_, i) => `00000000-0000-0000-0000-0000000000${10 + i}`);
        this.#client.match(tavern, { queue, blocked, onStatus: ({ state }) => this.#ticket = state })
            .then(room => this.#matched = room.id, error => this.#ticket = error.code ?? error);
    }

    friends = async () => (await this.#client.friends.list()).friends;
    befriend = async id => (await this.#client.friends.request(id)).friends;
    accept = async id => (await this.#client.friends.accept(id)).friends;
    away = () => this.#client.friends.setStatus('AWAY');
    presence = id => this.#client.friends.presences.get(id)?.state;

    guild = () => this.#client.guild.membership?.guildId;
    guildCreate = name => this.#client.guild.create(name);
    guildSearch = async name => (await this.#client.guild.search(name)).items.map(it => it.guildId);
    guildInvite = id => this.#client.guild.invite(id);
    guildAccept = id => this.#client.guild.answerInvitation(id, true);
    members = async () => (await this.#client.guild.roster()).members.length;
    deposit = amount => this.#client.guild.deposit('coins', Number(amount));
    treasury = async () => (await this.#client.guild.balances()).get('coins');
    guildWrite = text => this.#client.guild.write('board', text);
    guildRead = async () => (await this.#client.guild.read('board'))?.text;
    disband = () => this.#client.guild.disband();

    listen = async id => void (await this.#client.chat.join(channelOf(id))).on('message', it => this.#heard.push(it));
    say = (id, text) => this.#client.chat.send(channelOf(id), text);
    whisper = (account, text) => this.#client.chat.send({ account }, text);
    heard = () => this.#heard.map(it => it.text);
    history = async id => (await this.#client.chat.history(channelOf(id))).messages.map(it => it.text);
    report = () => this.#client.chat.report(this.#heard[0], 'a test');

    async swarm() {
        const room = this.#room = await this.#client.create(swarm);
        room.on('Hatched', ({ id }) => this.#events.push(`hatched ${room.state.bees.get(id).egg.caste}`));
    }

    hatch = () => this.#room.send('hatch', { egg: { caste: 'DRONE' } });
    bees = () => this.#room.state.bees.size;

    #login(auth) {
        const items = this.#items;
        const whenAwake = send => this.#unsent ? this.#unsent.push(send) : send();
        this.#client?.close();
        this.#options = { auth, storage: { getItem: key => items.get(key) ?? null, setItem: items.set.bind(items) } };
        this.#options.games = [tavern];
        this.#options.datagrams = this.#datagrams;
        this.#options.WebSocket = class extends WebSocket {
            // The node may have closed the socket during the sleep.
            send = frame => whenAwake(() => this.readyState === WebSocket.OPEN && super.send(frame));
        };
        return this.#connect();
    }

    async #connect() {
        this.#room = undefined;
        this.#client = await connect(this.#url, this.#options);
        this.#ended = undefined;
        this.#client.closed.then(({ code }) => this.#ended = code);
        Object.assign(this, facetVerbs(this.#client, room => this.#take(room)));
        this.#client.on('outdated', it => this.#outdated.push(it));
        this.#client.on('connection', state => this.#wasDisconnected ||= state === 'reconnecting');
        // A seat that this player has asked for has its types by then.
        this.#client.on('room', room => setTimeout(() => this.#take(room.as(tavern)).catch(() => undefined)));
    }

    async #take(promise) {
        const room = await promise;
        if (room !== this.#room) {
            this.#room = room;
            room.on('InputRefused', ({ reason }) => this.#events.push(reason));
            room.on('Echo', it =>
                this.#events.push([it.text, it.ratio, it.big, it.exact, it.flag, cardsOf(it.cards)].join(' ')));
            room.closed.then(({ reason }) => this.#closed = reason);
        }
    }
}

/** Returns the result of a step as one line. The step `end` logs all players out. */
export async function execute(url, line) {
    const [name, verb, ...words] = line.split(' ');
    try {
        if (name === 'mirror') {
            return await mirror(verb, ...words);
        }
        if (name === 'end') {
            await Promise.all([...players.values()].map(player => player.logout()));
            players.clear();
            return '';
        }
        players.set(name, players.get(name) ?? new Player(url));
        return [await players.get(name)[verb](...words) ?? []].flat().join(' ');
    } catch (error) {
        return `!${error instanceof RangeError ? 'RANGE' : error.code ?? JSON.stringify(error.stack)}`;
    }
}
