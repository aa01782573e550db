import { Account, Profiles } from './account.js';
import { prepareStorage } from './browser-storage.js';
import { Chat } from './chat.js';
import type { Message, Reply, Values } from './codec.js';
import { Configs } from './configs.js';
import { Emitter } from './emitter.js';
import { Entries, targetOf, travelOf, type AskForSeat, type JoinOptions, type JoinTarget } from './entries.js';
import { Friends } from './friends.js';
import { LAYOUTS, type Messages, type PlainReplies } from './generated/protocol.js';
import { Guild } from './guild.js';
import { Leaderboards } from './leaderboards.js';
import { Login, type Auth, type Storage } from './login.js';
import { Party } from './party.js';
import { Refusal } from './refusal.js';
import { Room, type Closing, type Game } from './room.js';
import { RoomList } from './room-lists.js';
import { Services } from './services.js';
import { Session, type ConnectionState } from './session.js';
import type { SessionNode } from './session-node.js';
import { Store } from './store.js';
import { encodeAttributes, Tickets, type TicketAttributes, type TicketStatus } from './tickets.js';
import { nameOf, Versions, type Outdated } from './versions.js';

export interface ConnectOptions {
    auth: Auth;

    /** With `sessionStorage`, a reload keeps the account, the seat and the ticket, and each tab is another player. */
    storage?: Storage;

    /** The beginning of the keys in the storage, for a page with several clusters. */
    storageKey?: string;

    /** Up to four typed games in which the player may get a seat without asking: from a party or a transfer. */
    games?: Game<unknown, unknown, unknown>[];

    /** False keeps play on the WebSocket, also where the node and the browser have WebTransport. */
    datagrams?: boolean;

    /** The region that the player prefers to the nearest one, as long as it replies. */
    region?: string;

    /** For Node.js before version 22, which has none of its own. */
    WebSocket?: typeof WebSocket;
}

export interface MatchOptions extends TicketAttributes {
    /** One queue, or up to four. */
    queue: string | string[];

    /** Cancels the ticket, unless a match comes first. */
    signal?: AbortSignal;

    /** Answer the state PROPOSED with `client.tickets.answer`. */
    onStatus?(status: TicketStatus): void;
}

export interface ClientEvents {
    connection: [state: ConnectionState, cause: Refusal | undefined];

    /** Each new seat, also one without a request: from a party, a ticket, or a transfer. Call its method `as`. */
    room: [room: Room];
    outages: [outages: Messages['Outages']];

    /** A room has closed with TRANSFERRED, and no room follows: both games are gone, or the user is. */
    transferFailed: [closing: Closing];

    /**
     * The player does not get a seat that a game, a service, a match or its party has asked for. It keeps its room, or
     * returns there. `userId` is the member that is the cause, or '0'.
     */
    travelFailed: [refusal: Refusal, userId: string];

    /** The client cannot read a version of a game. With a listener, `room(game)` keeps a seat that does not fit. */
    outdated: [outdated: Outdated];

    /** A file of balance data has changed since `config` has returned it. Read it again, and show the new prices. */
    configChanged: [name: string];
}

/**
 * Connects to a cluster, and logs in. From then on the client reconnects by itself.
 *
 * @param urls of one or more session nodes, which name the others.
 */
export async function connect(urls: string | string[], options: ConnectOptions): Promise<Client> {
    const { auth, storage, storageKey = 'muster' } = options;
    if (storage && globalThis.navigator) {
        await prepareStorage(storage, storageKey, 'guest' in auth);
    }
    const session = open(urls, options, new Login(auth, storage, storageKey));
    session.connection.takesDatagrams = options.datagrams ?? true;
    session.connection.regions.pinned = options.region;
    const client = new Client(session, options.games ?? []);
    await session.welcomed.promise;
    return client;
}

/** Mails a code, if an account has the address. The player then connects with `{ email, code, password }`. */
export async function requestPasswordReset(
    urls: string | string[], email: string, options: Pick<ConnectOptions, 'WebSocket'> = {}): Promise<void> {
    const { welcomed } = open(urls, options, new Login({ forgotten: email }, undefined, ''));
    await welcomed.promise.catch((refusal: Refusal) => {
        if (refusal.code !== 'MAIL_SENT') {
            throw refusal;
        }
    });
}

function open(urls: string | string[], options: Pick<ConnectOptions, 'WebSocket'>, login: Login): Session {
    const Socket = options.WebSocket ?? globalThis.WebSocket;
    if (!Socket || urls.length === 0) {
        throw new TypeError(Socket ? 'connect needs an address' : 'this runtime needs the option WebSocket');
    }
    return new Session([urls].flat(), Socket, login);
}

/** One player. The methods that it inherits enter rooms. */
export class Client extends Entries {
    readonly account: Account;
    readonly profiles: Profiles;
    readonly store: Store;
    readonly services: Services;
    readonly tickets: Tickets;
    readonly party: Party;
    readonly guild: Guild;
    readonly friends: Friends;
    readonly chat: Chat;
    readonly leaderboards: Leaderboards;

    /** Resolves with the cause when the client has ended for good. */
    readonly closed: Promise<Refusal>;

    readonly #session: Session;
    readonly #events: Emitter<ClientEvents>;
    readonly #versions: Versions;
    readonly #configs: Configs;
    readonly #rooms: { latest?: Room };

    /** @internal */
    constructor(session: Session, games: Game<unknown, unknown, unknown>[]) {
        const events = new Emitter<ClientEvents>();
        const versions = new Versions(session, games, outdated => events.emit('outdated', outdated));
        const rooms: { latest?: Room } = {};
        const ask: AskForSeat = async (game, name, values) => {
            const granted: Message = await versions.attempt(game, () => session.request(name, values));
            return roomOf(session, rooms.latest, (granted as Messages['SeatGranted']).instanceId, game);
        };
        super(ask, false);
        this.#session = session;
        this.#events = events;
        this.#versions = versions;
        this.#configs = new Configs(session, versions, events);
        this.#rooms = rooms;
        this.closed = session.ended.promise;
        session.on('seat', seat => this.#events.emit('room', rooms.latest = new Room(session, seat)));
        session.on('connection', (state, cause) => this.#events.emit('connection', state, cause));
        session.on('transferFailed', closed => events.emit('transferFailed', closed));
        session.on('TransferFailed', it => events.emit('travelFailed', new Refusal(it.code, it.text), it.userId));
        let hasOutages = false;
        session.on('Outages', outages => {
            hasOutages = Object.values(outages).includes(true);
            this.#events.emit('outages', outages);
        });
        // A new connection begins without outages, and no message says so.
        session.on('Welcome', () => hasOutages && session.emit('Outages', {
            message: 'Outages', isGameNodeSilent: false, isGamePaused: false, isStoreAway: false, isWorldAway: false
        }));
        this.account = new Account(session);
        this.profiles = new Profiles(session);
        this.store = new Store(session);
        this.services = new Services(session, this.#configs);
        this.tickets = new Tickets(session, versions);
        this.party = new Party(session, ask, this.tickets);
        this.guild = new Guild(session);
        this.friends = new Friends(session);
        this.chat = new Chat(session);
        this.leaderboards = new Leaderboards(session);
    }

    /** Adds a listener, and returns the function that removes it. */
    on<K extends keyof ClientEvents>(name: K, listener: (...values: ClientEvents[K]) => void): () => void {
        return this.#events.on(name, listener);
    }

    get state(): ConnectionState {
        return this.#session.state;
    }

    /** Identifies the player until it logs out. */
    get userId(): string {
        return this.#session.userId;
    }

    get name(): string {
        return this.#session.login.name;
    }

    /** The session nodes that the cluster has named last. */
    get sessionNodes(): readonly SessionNode[] {
        return this.#session.connection.nodes;
    }

    /** The round trip of the last heartbeat. */
    get roundTripMs(): number {
        return this.#session.connection.roundTripMs;
    }

    /** The region of the present session node; empty if it has none. */
    get region(): string {
        return this.#session.connection.region;
    }

    /** The round trip to each region that has replied, in milliseconds. */
    get latencies(): Record<string, number> {
        return Object.fromEntries(this.#session.connection.latencies);
    }

    /** The way on which play travels now. It changes by itself, and loses nothing then. */
    get transport(): 'websocket' | 'webtransport' {
        return this.#session.connection.datagrams?.path?.isUp ? 'webtransport' : 'websocket';
    }

    /** The recent loss of datagrams in the worse direction, from 0 to 1; 0 without datagrams. */
    get loss(): number {
        return this.#session.connection.datagrams?.path?.loss ?? 0;
    }

    /** The present epoch time of the session node. */
    get serverMs(): number {
        return this.#session.connection.serverMs;
    }

    /** The name of the game in which the player has a seat; undefined without a seat, and during a transfer. */
    get game(): string | undefined {
        return this.#session.seat?.gameType;
    }

    /**
     * Passes each room of a game to a listener: the present one, as after a reload, and each later one, whoever has
     * asked for it. Types that do not fit are handled as by `room`, and raise `travelFailed`. Returns the function that
     * stops following.
     */
    follow<S = undefined, I = object, E = object>(game: Game<S, I, E>, listener: (room: Room<S, I, E>) => void):
        () => void {
        let [last, isOn]: [unknown, boolean] = [undefined, true];
        // A Welcome may bring the seat, and no request may be sent in the middle of that message.
        const take = (): void => void Promise.resolve().then(() => this.room(game)).then(
            room => isOn && room && room !== last && listener(last = room),
            (it: Refusal) => isOn && it.code === 'TYPES_MISMATCH' && this.#events.emit('travelFailed', it, '0'));
        const stop = this.on('room', room => room.game === nameOf(game) && take());
        take();
        return () => {
            isOn = false;
            stop();
        };
    }

    /** Returns the room of a game in which the player has a seat, as after a reload; or undefined. */
    async room<S = undefined, I = object, E = object>(game: Game<S, I, E>): Promise<Room<S, I, E> | undefined> {
        const room = this.#session.seat?.gameType === nameOf(game) ? this.#rooms.latest : undefined;
        this.#versions.announce(game);
        return room && roomOf(this.#session, room, room.id, game, async reason => {
            if (!this.#events.has('outdated')) {
                return false;
            }
            const { seatVersion } = await this.#versions.of(game);
            this.#events.emit('outdated', { game: room.game, version: seatVersion, isOfSeat: true, reason });
            return true;
        });
    }

    /**
     * Reads the public part of balance data. Data that services read is of the current version. Other data is of the
     * version of the player's seat, or else of that for new rooms. From then on, a call of a service that reads other
     * contents of this file is refused with CONFIG_CHANGED.
     */
    async config<T = unknown>(game: Game<unknown, unknown, unknown>, name: string): Promise<T> {
        return JSON.parse(await this.#configs.handOut(game, name)) as T;
    }

    /** Returns the list of the rooms of a game. */
    rooms(game: Game<unknown, unknown, unknown>): RoomList {
        return new RoomList(this.#session, this.#versions, game);
    }

    /** Watches a room without a seat. */
    async spectate<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: JoinTarget):
        Promise<Room<S, I, E>> {
        return this.ask(game, 'JoinRoom', { ...targetOf(target), isSpectator: true });
    }

    /** Enters an area, or travels to a room by its id. A player that has a seat is transferred, if its game agrees. */
    enter<S = undefined, I = object, E = object>(
        game: Game<S, I, E>, target: ({ area: string } | { id: string }) & JoinOptions): Promise<Room<S, I, E>> {
        return this.ask(game, 'Travel', travelOf(target));
    }

    /** Submits a ticket, and returns the room of its match. Rejects with ALREADY_SEATED if another seat ends it. */
    async match<S = undefined, I = object, E = object>(game: Game<S, I, E>, options: MatchOptions):
        Promise<Room<S, I, E>> {
        const { queue, signal, onStatus } = options;
        signal?.throwIfAborted();
        const seated = this.tickets.submit([queue].flat(), encodeAttributes(options), game);
        const cancel = (): void => this.tickets.cancel();
        const stop = this.tickets.on('status', status => onStatus?.(status));
        signal?.addEventListener('abort', cancel);
        const id = await seated.finally(() => {
            stop();
            signal?.removeEventListener('abort', cancel);
        });
        return roomOf(this.#session, this.#rooms.latest, id, game);
    }

    /** Sends a plain message of docs/reference/protocol.md by its retry rule, and returns its reply. */
    async request<N extends keyof PlainReplies>(name: N, values: Values<N> = {}): Promise<Reply<N>> {
        const [, , , plainSince = -1] = LAYOUTS[name] ?? [];
        // An older node would refuse the message without its number.
        if (plainSince < 0 || plainSince > this.#session.schemaVersion) {
            throw new Refusal('TEMPLATE_UNKNOWN');
        }
        return this.#session.request(name, values);
    }

    /** Drops the connection as a failing network would, to test a game. */
    interrupt(): void {
        this.#session.interrupt();
    }

    /** Ends the client without a logout. The player keeps its seat and its ticket for the grace time. */
    close(): void {
        this.#session.end('NOT_LOGGED_IN', 'The application has closed the client');
    }

    /** Frees the seat, ends the user and forgets the token. The game gets all earlier inputs first. */
    async logout(): Promise<void> {
        this.#session.logout();
        await this.closed;
    }
}

/** Returns a room, if it has the id. A seat that the client cannot use is given up, unless `keeps` says otherwise. */
async function roomOf<S, I, E>(session: Session, room: Room | undefined, id: string, game: Game<S, I, E>,
    keeps?: (reason: string) => Promise<boolean>): Promise<Room<S, I, E>> {
    if (room?.id !== id) {
        throw new Refusal('NOT_SEATED');
    }
    return room.as(game).catch(async (refusal: Refusal) => {
        if (refusal.code === 'TYPES_MISMATCH' && session.state !== 'closed' && !await keeps?.(refusal.message)) {
            await room.leave();
        }
        throw refusal;
    });
}
