// The user of a player, over one connection after another. No request, input or output is lost or applied twice.

import { Calls, isTemporary } from './calls.js';
import { copyOf, encode, type Message, type Name, type Reply, type Values } from './codec.js';
import { Connection } from './connection.js';
import { Emitter } from './emitter.js';
import { ENDS_SESSION, hasClass, LAYOUTS, SCHEMA_VERSION, type Replies } from './generated/protocol.js';
import { randomId, type Login } from './login.js';
import { Deferred, Refusal, withUnknownOutcome, type Code } from './refusal.js';
import { Requests } from './requests.js';
import { Seat } from './seat.js';

/** The first login gives up after so many attempts for each address. Later ones never do. */
const FIRST_ATTEMPTS = 4;

/** A server may be starting, also behind a proxy. So for this time, an attempt that ends in these ways is free. */
const START_MS = 20_000;
const AWAY = /^(NONE|CONNECTION_FAILED|MASTER_UNAVAILABLE|NODE_STOPPING|REGION_CUT)$/;
const POLL_MS = 100;
const SECOND_MS = 1_000;
const LOGOUT_MS = 10_000;

export type ConnectionState = 'online' | 'reconnecting' | 'closed';

/** The facets get each new message by its name. `userGone` precedes the closing, and a new user of the player. */
type SessionEvents = { [N in Name]: [Message<N>] } & {
    connection: [ConnectionState, Refusal | undefined],
    retry: [Code, sentence: string],
    seat: [Seat],
    second: [],
    transferFailed: [Message<'SeatClosed'>],
    userGone: [Refusal]
};

export class Session extends Emitter<SessionEvents> {
    state: ConnectionState = 'reconnecting';
    userId = '0';
    seat?: Seat;

    /** The version of the schema that the session node speaks. */
    schemaVersion = SCHEMA_VERSION;

    /** True if the first login follows the rules of a reconnect: it never gives up, and a kick is final. */
    isReturn = false;

    /** The ids of the open watches of rooms. */
    readonly watches = new Set<number>();
    readonly connection: Connection;
    readonly welcomed = new Deferred<void>();
    readonly ended = new Deferred<Refusal>();

    /** Keeps the writes of this client apart from those of other clients. */
    readonly #writer = randomId();
    readonly #requests = new Requests((name, values) => this.#transmit(name, values));
    readonly #calls = new Calls((name, values) => this.#transmit(name, values));
    readonly #timer: ReturnType<typeof setInterval>;
    readonly #startedMs = performance.now();
    #freeAttempts = 0;
    #lastWrite = 0;
    /** A hidden tab runs its timers less often, so seconds are counted by the clock. */
    #secondMs = performance.now() + SECOND_MS;

    /** The last event that was received. */
    #eventSeq = 0;

    /** The last event in the Welcome from which the seat was taken. Events up to it do not change the seat. */
    #restoredSeq = 0;
    #isSeatUnknown = true;
    #isInTransfer = false;
    /** True while a login with the token fetches the reason and the end of a ban, which Closing lacks. */
    #isBanned = false;
    #logout?: { isSent: boolean, untilMs: number };

    /** @param lastId the ids of calls and queries begin above this number. */
    constructor(urls: string[], Socket: typeof WebSocket, readonly login: Login, lastId = 0) {
        super();
        this.#calls.lastId = lastId;
        this.connection = new Connection(urls, Socket, {
            onOpen: () => void this.#enter(),
            resumeFrame: () => login.frame(this.#eventSeq, 0),
            onMessage: message => this.#receive(message),
            onKey: welcome => login.onWelcome(welcome),
            mayChangeRegion: () => !this.#logout,
            onLoss: (code, sentence) => this.#onLoss(code, sentence)
        });
        this.connection.connect();
        this.#timer = setInterval(() => {
            this.#poll();
            this.connection.poll();
        }, POLL_MS);
    }

    /** The last event whose effect the player has. */
    get eventSeq(): number {
        return Math.max(this.#eventSeq, this.#restoredSeq);
    }

    send<N extends Name>(name: N, values: Values<N>): void {
        this.connection.send(name, values);
    }

    /** Sends a message by its retry rule, and returns its reply. Only a write may have several parts. */
    async request<N extends keyof Replies>(name: N, ...parts: Values<N>[]): Promise<Reply<N>> {
        const [, layout, retry, , replyId] = LAYOUTS[name];
        if (this.state === 'closed' || this.#logout) {
            throw new Refusal('NOT_LOGGED_IN');
        }
        // Wrong values throw here, and not when the message is due.
        parts.forEach(values => encode(name, values));
        const copies = parts.map(values => copyOf(layout, values));
        if (retry === 'request') {
            return await this.#requests.add(name, copies[0]) as unknown as Reply<N>;
        }
        if (retry === 'write' && !this.login.accountId) {
            throw new Refusal('ACCOUNT_REQUIRED');
        }
        const id = retry === 'write' && { writer: this.#writer, number: ++this.#lastWrite };
        const reply = await this.#calls.add(name, copies.map(part => ({ ...part, ...id })), retry === 'write');
        if (LAYOUTS[reply.message][0] !== replyId) {
            throw new Refusal('FRAME_MALFORMED', `The reply to ${name} is ${reply.message}`);
        }
        return reply as unknown as Reply<N>;
    }

    nextId(): number {
        return this.#calls.nextId();
    }

    /** Drops the connection as a failing network would. */
    interrupt(): void {
        if (this.connection.isAttached) {
            this.#onLoss('NONE', 'The connection was interrupted');
        }
    }

    logout(): void {
        this.login.onLogout();
        this.#logout ??= { isSent: false, untilMs: performance.now() + LOGOUT_MS };
        if (this.seat) {
            this.seat.isLeaving = true;
        }
        this.#poll();
    }

    end(code: Code, sentence: string, untilMs?: number): void {
        if (this.state !== 'closed') {
            const refusal = new Refusal(code, sentence, untilMs);
            this.state = 'closed';
            clearInterval(this.#timer);
            this.connection.close();
            this.connection.regions.close();
            this.#calls.onClosed(refusal);
            this.#forgetUser(refusal);
            this.welcomed.reject(refusal);
            this.ended.resolve(refusal);
            this.emit('connection', 'closed', refusal);
        }
    }

    async #enter(): Promise<void> {
        const attempt = this.connection.failures;
        try {
            const frame = await this.login.frame(this.#eventSeq, this.#calls.nextId());
            if (attempt === this.connection.failures && !this.connection.isAttached) {
                this.connection.enter(frame);
            }
        } catch (error) {
            this.welcomed.reject(error);
            this.#onLoss(this.userId === '0' ? 'LOGGED_OUT' : 'CONNECTION_FAILED', String(error));
        }
    }

    /** A message that closes the seat follows its inputs, and names the last one. */
    #transmit(name: Name, values: Values<Name>): boolean {
        const seat = name === 'Logout' || name === 'Leave' && this.seat?.isLeaving ? this.seat : undefined;
        if (!this.connection.isAttached || seat?.flush() === false) {
            return false;
        }
        const token = name === 'Logout' && this.login.tokenToEnd;
        if (token) {
            this.connection.send('EndToken', { callId: this.#calls.nextId(), token });
        }
        this.connection.send(name, seat ? { ...values, inputSeq: seat.inputSeq } : values);
        return true;
    }

    #poll(): void {
        this.seat?.poll();
        this.#requests.send();
        this.#calls.send();
        if (performance.now() > this.#secondMs - POLL_MS / 2) {
            this.#secondMs = performance.now() + SECOND_MS;
            const { call } = this.login;
            if (call) {
                call.attempt = (call.attempt ?? 0) + 1 & 0x7F;
                this.connection.enter(encode('LoginAccount', call));
            }
            this.emit('second');
        }
        if (this.#logout && performance.now() > this.#logout.untilMs) {
            this.end('LOGGED_OUT', 'No session node has confirmed the logout');
        } else if (this.#logout && !this.#logout.isSent && this.#requests.isAllSent) {
            this.#logout.isSent = this.#transmit('Logout', {});
        }
    }

    #receive(message: Message): void {
        const isEvent = 'eventSeq' in message && message.eventSeq > 0 &&
            message.message !== 'Welcome' && message.message !== 'TicketRestored';
        if (isEvent) {
            const isNew = message.eventSeq > this.#eventSeq;
            this.#eventSeq = Math.max(this.#eventSeq, message.eventSeq);
            this.send('EventAck', { eventSeq: this.#eventSeq });
            if (!isNew) {
                return;
            }
        }
        this.#apply(message);
        (this.emit as (name: Name, message: Message) => void)(message.message, message);
        if ('requestSeq' in message && message.message !== 'Welcome' && message.message !== 'Resync' &&
            'eventSeq' in message) {
            this.#requests.onReply(message);
        }
        const id = 'callId' in message ? message.callId : 'queryId' in message ? message.queryId : 0;
        if (id > 0) {
            this.#calls.onReply(id, message);
        }
    }

    #apply(message: Message): void {
        switch (message.message) {
            case 'Welcome': return this.#onWelcome(message);
            case 'Resync': return this.#onResync(message);
            case 'Closing': return this.#onLoss(message.code, message.sentence);
            case 'Refused':
                return this.connection.isAttached ? this.#onRefused(message) :
                    this.#onLoss(message.code, message.sentence);
            case 'AccountAccepted': return this.login.onAccepted(message);
            case 'NameChanged': return this.login.onRenamed(message.name);
            case 'CallRefused': return this.#onCallRefused(message);
            case 'SeatGranted': return message.eventSeq > this.#restoredSeq ? this.#take(message) : undefined;
            case 'SeatClosed': return message.eventSeq > this.#restoredSeq ? this.#closeSeat(message) : undefined;
            // The rate limit may have dropped the first UnwatchRooms.
            case 'RoomsChanged':
                return this.watches.has(message.queryId) ? undefined : this.send('UnwatchRooms', message);
            case 'Attached':
            case 'Output':
            case 'State': return message.instanceId === this.seat?.instanceId ? this.seat.onPacket(message) : undefined;
        }
    }

    #onWelcome(welcome: Message<'Welcome'> & { schemaVersion?: number }): void {
        if (this.userId !== '0' && welcome.userId !== this.userId) {
            this.#forgetUser(new Refusal('USER_UNKNOWN', 'The player was disconnected for longer than the grace time'));
        }
        this.userId = welcome.userId;
        this.schemaVersion = welcome.schemaVersion ?? SCHEMA_VERSION;
        this.#isBanned = false;
        this.login.onWelcome(welcome);
        if (this.#isSeatUnknown) {
            this.#isSeatUnknown = false;
            this.#restoredSeq = welcome.eventSeq;
            if (welcome.instanceId !== this.seat?.instanceId || welcome.seat !== this.seat.index) {
                this.#take(welcome);
            }
        }
        if (this.#logout) {
            this.#logout.isSent = false;
        }
        this.#requests.onWelcome(welcome.requestSeq);
        this.#calls.onWelcome();
        this.seat?.onWelcome();
        const isMove = this.state === 'online';
        this.state = 'online';
        this.#poll();
        this.welcomed.resolve();
        if (!isMove) {
            this.emit('connection', 'online', undefined);
        }
    }

    #take(grant: Message<'SeatGranted' | 'Welcome'>): void {
        this.#isInTransfer &&= grant.instanceId === '0';
        this.#dropSeat();
        if (grant.instanceId !== '0') {
            this.seat = new Seat(this, grant);
            this.emit('seat', this.seat);
        }
    }

    #closeSeat(closed: Message<'SeatClosed'>): void {
        const { seat } = this;
        if (seat?.instanceId === closed.instanceId) {
            this.seat = undefined;
            seat.isLeaving = true;
            this.#isInTransfer = closed.reason === 'TRANSFERRED';
            seat.emit('closed', closed);
        } else if (this.#isInTransfer) {
            this.#isInTransfer = false;
            this.emit('transferFailed', closed);
        }
    }

    #dropSeat(): void {
        const instanceId = this.seat?.instanceId ?? '';
        this.#closeSeat(
            { message: 'SeatClosed', requestSeq: 0, eventSeq: 0, instanceId, reason: 'USER_GONE', text: '' });
    }

    #forgetUser(refusal: Refusal): void {
        this.#dropSeat();
        this.#isSeatUnknown = true;
        this.#eventSeq = 0;
        this.#requests.onUserGone(refusal);
        this.emit('userGone', refusal);
    }

    /** The master has dropped messages. The Welcome of a new connection has the seat. */
    #onResync({ requestSeq, eventSeq }: Message<'Resync'>): void {
        this.#requests.onResync(requestSeq);
        if (eventSeq > this.#restoredSeq) {
            this.#isSeatUnknown = true;
            this.interrupt();
        }
    }

    /**
     * A node refuses an unknown message without its number, so all plain messages end that the node may lack. A node
     * of this version lacks some if it was built before the release.
     */
    #onRefused({ code, sentence, requestSeq, queryId }: Message<'Refused'>): void {
        if (code === 'TEMPLATE_UNKNOWN' && !requestSeq && !queryId) {
            const refusal = withUnknownOutcome(new Refusal(code, sentence));
            const known = Math.min(this.schemaVersion, SCHEMA_VERSION - 1);
            const isNewer = ({ name }: { name: Name }): boolean => (LAYOUTS[name][3] ?? 0) > known;
            this.#requests.giveUp(isNewer, refusal);
            this.#calls.giveUp(isNewer, refusal);
        }
    }

    /** An application that waits for its first login learns of an outage; a later login outlasts it. */
    #onCallRefused(refusal: Message<'CallRefused'>): void {
        if (refusal.callId === this.login.call?.callId && refusal.code === 'REGION_CUT') {
            return this.#onLoss(refusal.code, refusal.detail);
        }
        if (refusal.callId !== this.login.call?.callId || isTemporary(refusal) ||
            refusal.code === 'ACCOUNTS_AWAY' && this.userId !== '0' && !this.#isBanned) {
            return;
        }
        if (this.#isBanned && refusal.code !== 'ACCOUNT_BANNED') {
            this.end('ACCOUNT_BANNED', '');
        } else if (this.login.dropToken(refusal.code, Math.max(Date.now(), this.connection.serverMs))) {
            void this.#enter();
        } else {
            this.end(refusal.code, refusal.detail, refusal.untilMs);
        }
    }

    #onLoss(code: Code, sentence: string): void {
        const { connection } = this;
        this.login.onLoss(code);
        if (this.#isBanned) {
            return this.end('ACCOUNT_BANNED', '');
        }
        this.#isBanned = code === 'ACCOUNT_BANNED' && this.login.hasToken;
        const isFirst = this.userId === '0' && !this.isReturn;
        if (AWAY.test(code) && performance.now() < this.#startedMs + START_MS) {
            this.#freeAttempts++;
        }
        const failures = connection.failures - this.#freeAttempts;
        const isRefusedKey = code === 'KICKED' && isFirst && failures === 0;
        if (hasClass(code, ENDS_SESSION) && !isRefusedKey && !this.#isBanned || this.#logout && !this.login.hasKey ||
            isFirst && failures >= FIRST_ATTEMPTS * connection.nodes.length) {
            // The logout has deleted the user, and its confirmation was lost with the connection.
            const isLoggedOut = this.#logout && code === 'USER_UNKNOWN';
            this.end(isLoggedOut ? 'LOGGED_OUT' : code === 'NONE' ? 'CONNECTION_FAILED' : code, sentence);
        } else {
            connection.reconnect(code);
            // The next Welcome can take long on a full server, so the player learns of its seat and of the cause now.
            if (code === 'USER_UNKNOWN') {
                this.#dropSeat();
            }
            if (this.state === 'online' || code === 'CONNECTIONS_FULL') {
                this.state = 'reconnecting';
                this.emit('connection', 'reconnecting', new Refusal(code, sentence));
            }
            this.emit('retry', code, sentence);
        }
    }
}
