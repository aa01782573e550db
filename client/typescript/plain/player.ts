// The client in plain JavaScript. The SDK has all rules of the protocol; this folder converts its names and values.

import { bytesOf, type Bytes, type Message, type Name, type Values } from '../src/codec.js';
import { LAYOUTS } from '../src/generated/protocol.js';
import { Refusal, type Code } from '../src/refusal.js';
import { isUndecided } from '../src/requests.js';
import type { Seat } from '../src/seat.js';
import { Session } from '../src/session.js';
import { Store } from '../src/store.js';
import { Versions } from '../src/versions.js';
import { Callbacks } from './callbacks.js';
import { PlainLogin, type Identity } from './identity.js';
import { idOf, toSdk, withoutTimeout, type PlainMessage, type Schema } from './messages.js';
import { Rooms } from './rooms.js';
import { viewOf, type PlainSeat } from './seat.js';
import { Sockets } from './sockets.js';
import { PlainTickets } from './tickets.js';

export { Refusal };
export { keywordOf, wordOf } from './messages.js';

const NO_EVENT = { requestSeq: 0n, eventSeq: 0n };

/** The ids of the SDK begin above those that a page gives to its own queries and calls. */
const PAGE_ID_MAX = 2 ** 50;

type RequestName = Parameters<Session['request']>[0];

/** The part of a player that its rooms and tickets use. */
export interface Channel {
    schema: Schema;
    session: Session;
    versions: Versions;
    callbacks: Callbacks;
    emit(message: PlainMessage): void;

    /** Returns the message that the SDK is applying. */
    received(): PlainMessage | undefined;

    /** Converts values for the SDK. Throws if the player is closed, or a value is above its limit. */
    check<N extends Name>(name: N, values: object): Values<N>;
    ask(name: RequestName, values: object): Promise<PlainSeat | null>;
}

/** A frame in the form of the page. `accepted` is the form of the SDK, unless the SDK has dropped the frame. */
interface Received {
    plain: PlainMessage;
    accepted?: Message;
    seatAfter: PlainSeat | null;
}

export class Player {
    state: 'connecting' | 'attached' | 'reconnecting' | 'closed' = 'connecting';
    userId = 0n;

    /** The permanent id; 0 for a visitor. */
    accountId: bigint;
    seat: PlainSeat | null = null;
    readonly rooms: Rooms;
    readonly tickets: PlainTickets;

    readonly #schema: Schema;
    readonly #listener: (message: PlainMessage) => void;
    readonly #login: PlainLogin;
    readonly #sockets: Sockets;
    readonly #session: Session;
    readonly #callbacks = new Callbacks();
    readonly #replies = new WeakMap<object, Received>();
    readonly #leaves = new Set<Values<'Leave'>>();
    /** The queries and calls from `request` that each new connection repeats. */
    #unanswered: Message[] = [];
    #received?: Received;
    #interruption?: ReturnType<typeof setTimeout>;
    #hasInsecureNodes = false;

    /**
     * Connects and logs in. docs/clients/browser.md describes the messages that the listener receives.
     *
     * @param who a name, or the stored `identity` of an earlier player.
     * @param deviceSecret 16 to 64 random bytes that the page has stored. Their first login creates the account.
     */
    constructor(schema: Schema, url: string | URL, who: string | Identity, listener: (message: PlainMessage) => void,
        deviceSecret?: Bytes) {
        this.#schema = schema;
        this.#listener = listener;
        this.#login = new PlainLogin(who, deviceSecret);
        this.accountId = BigInt(this.#login.accountId ?? 0);
        const onFrame = (frame: Uint8Array, apply: () => void): void =>
            this.#callbacks.after(() => this.#onFrame(frame, apply));
        this.#sockets = new Sockets({ onFrame, onTlsMismatch: sentence => session.end('TLS_MISMATCH', sentence) });
        const session = this.#session = new Session([String(url)], this.#sockets.Socket, this.#login, PAGE_ID_MAX);
        session.isReturn = true;
        session.connection.takesDatagrams = false;
        session.connection.replay = onFrame;
        (Object.keys(LAYOUTS) as Name[]).forEach(name => session.on(name, (it: Message) => this.#onAccepted(it)));
        session.on('seat', seat => this.#onSeat(seat));
        session.on('userGone', () => this.#onUserGone());
        session.on('retry', (code, sentence) => code === 'CONNECTION_FAILED' ?
            this.#onRetry('NONE', this.#sockets.explainFailure()) : this.#onRetry(code, sentence));
        session.on('connection', (state, cause) => state === 'closed' && this.#onClosed(cause as Refusal));
        const channel: Channel = {
            schema, session, callbacks: this.#callbacks,
            versions: new Versions(session, [], () => undefined),
            emit: message => this.#emit(message),
            received: () => this.#received?.plain,
            check: (name, values) => this.#check(name, values),
            ask: async (name, values) => (await this.#send(name, this.#check(name, values))).seatAfter
        };
        this.rooms = new Rooms(channel);
        this.tickets = new PlainTickets(channel);
    }

    /** The value to store after each Welcome. A player that is created with it gets this one's seat and ticket. */
    get identity(): Identity {
        return this.#login.identity;
    }

    /** Sends any request, such as Create, Join or Leave. The listener receives SeatGranted, SeatClosed or Refused. */
    request(name: RequestName, values?: object): void {
        const converted = toSdk(this.#schema, name, values);
        const [, , retry] = LAYOUTS[name];
        const sent = retry === 'request' ? this.#send(name, converted) : this.#pass(converted);
        // The SDK rejects what a session node would refuse as malformed.
        sent.catch((error: Error) => error instanceof Refusal || this.#emit(
            { message: 'Refused', ...NO_EVENT, queryId: 0n, code: 'FRAME_MALFORMED', sentence: error.message }));
    }

    /** Returns false if too many inputs wait, or if the player has no seat, spectates or is leaving. */
    input(payload: Bytes): boolean {
        const { seat } = this.#session;
        if (!seat || this.state === 'closed') {
            return false;
        }
        const bytes = Uint8Array.from(bytesOf(payload ?? ''));
        this.#schema.checkLimits('Input', { payload: bytes });
        return seat.add(bytes, payload);
    }

    /** Returns the SeatClosed. The game receives all earlier inputs first, and the listener all outputs. */
    async leave(): Promise<PlainMessage> {
        if (!this.seat) {
            throw new Refusal('NOT_SEATED');
        }
        return (await this.#send('Leave', this.#check('Leave', { instanceId: this.seat.instanceId }))).plain;
    }

    /** Returns the currencies and items of the account. */
    async balances(): Promise<Map<string, bigint>> {
        // The SDK rounds amounts above 2^53, so those come from the frames.
        const exact = new Map<string, bigint>();
        const stop = this.#session.on('BalancesRead', () =>
            (this.#received?.plain.balances as { asset: string, amount: bigint }[])
                .forEach(({ asset, amount }) => exact.set(`${asset} ${Number(amount)}`, amount)));
        try {
            const rounded = await withoutTimeout(() => new Store(this.#session).balances());
            return new Map([...rounded].map(([asset, amount]) => [asset, exact.get(`${asset} ${amount}`) as bigint]));
        } catch (error) {
            throw this.#session.state === 'closed' ? new Refusal('NOT_LOGGED_IN') : error;
        } finally {
            stop();
        }
    }

    /** Closes the connection as a failing network would, and resumes after some time. */
    interrupt(ms: number): void {
        if (this.#sockets.count > 0) {
            this.#session.connection.close();
            this.#interruption = setTimeout(() => this.#session.connection.connect(), ms);
            this.#onRetry('NONE', 'The connection was interrupted');
        }
    }

    /** Closes the connection without a logout. The user keeps its seat and its ticket for the grace time. */
    close(): void {
        this.#session.end('NOT_LOGGED_IN', 'The application has closed the player');
    }

    /** Deletes the user. The state is closed at once, but inputs and outputs still arrive until the promise ends. */
    async logout(): Promise<void> {
        this.state = 'closed';
        this.#session.logout();
        if (!this.#login.hasKey) {
            this.#session.end('LOGGED_OUT', 'The player has logged out before its login was complete');
        }
        await this.#session.ended.promise;
    }

    #check<N extends Name>(name: N, values: object): Values<N> {
        if (this.state === 'closed') {
            throw new Refusal('NOT_LOGGED_IN');
        }
        this.#schema.checkLimits(name, values);
        return toSdk(this.#schema, name, values);
    }

    async #send(name: RequestName, values: Values<RequestName>): Promise<Received> {
        const leave = values as Values<'Leave'>;
        try {
            if (name === 'Leave') {
                this.#leaves.add(leave);
                this.#markLeaving();
            }
            return this.#replies.get(await this.#session.request(name, values)) as Received;
        } finally {
            this.#leaves.delete(leave);
            this.#markLeaving();
        }
    }

    /** Sends a query or a call with the id that the page has chosen, by which the page knows the reply. */
    async #pass(message: Message): Promise<void> {
        while (!this.#session.connection.isAttached) {
            await new Promise(resolve => {
                const stop = this.#session.on('Welcome', () => resolve(stop()));
            });
        }
        this.#session.send(message.message, message);
        if (idOf(message)) {
            this.#unanswered.push(message);
        }
    }

    /** The SDK marks a seat that is being left. A page names the instance instead, perhaps before it has the seat. */
    #markLeaving(): void {
        const { seat } = this.#session;
        if (seat) {
            seat.isLeaving = [...this.#leaves].some(({ instanceId }) => instanceId === seat.instanceId);
        }
    }

    /** A message precedes those that the client adds because of it. Only a warning comes before its message. */
    #onFrame(frame: Uint8Array, apply: () => void): void {
        const received: Received = this.#received = { plain: this.#schema.decode(frame), seatAfter: null };
        const isNews = this.#newsFilter();
        apply();
        if (received.accepted && isNews(received.accepted)) {
            this.#callbacks.addFirst(() => this.#listener(received.plain));
        }
        if (received.accepted?.message === 'SessionNodes') {
            this.#warnOfUnusedNodes(received.accepted);
        }
        received.seatAfter = this.seat;
        this.#received = undefined;
    }

    /** Returns a test that is false for a message which the SDK ignores after this call, such as a repeated output. */
    #newsFilter(): (message: Message) => boolean {
        const { seat, eventSeq, connection: { isAttached } } = this.#session;
        const [outputSeq, stateSeq, hadTicket] = [seat?.outputSeq, seat?.stateSeq, this.tickets.isOpen];
        return message => {
            switch (message.message) {
                // A page learns nothing of a move to a nearer node. Its stored key stays valid.
                case 'Welcome': return !isAttached;
                case 'Attached': return message.instanceId === seat?.instanceId;
                case 'Output': return seat?.outputSeq !== outputSeq;
                case 'State': return seat?.stateSeq !== stateSeq;
                case 'SeatGranted': return this.#session.seat !== seat;
                // Without a seat, the cause of its end is news even in an old event.
                case 'SeatClosed': return !seat || this.#session.eventSeq !== eventSeq;
                case 'TicketRestored': return !hadTicket;
                case 'Refused': return !message.requestSeq || !isUndecided(message);
                default: return true;
            }
        };
    }

    #onAccepted(message: Message): void {
        this.#replies.set(message, Object.assign(this.#received as Received, { accepted: message }));
        this.#unanswered = this.#unanswered.filter(it => idOf(it) !== idOf(message));
        if (message.message === 'Welcome') {
            this.userId = BigInt(message.userId);
            this.state = this.state === 'closed' ? 'closed' : 'attached';
            this.#unanswered.forEach(it => this.#session.send(it.message, it));
        } else if (message.message === 'AccountAccepted') {
            this.accountId = BigInt(message.accountId);
        }
        if (this.#session.connection.isAttached && !this.#session.seat) {
            this.seat = null;
        }
    }

    #warnOfUnusedNodes({ nodes }: Message<'SessionNodes'>): void {
        const used = this.#session.connection.nodes.map(({ nodeId }) => nodeId);
        const unused = nodes.map(({ nodeId }) => nodeId).filter(nodeId => !used.includes(nodeId));
        if (unused.length > 0 && !this.#hasInsecureNodes) {
            const sentence = `The cluster advertises the session nodes ${unused.join(', ')} without TLS, so they ` +
                'are not used. Set session.playerWebSocketUrl to a wss:// address';
            this.#callbacks.addFirst(() => this.#listener({ message: 'Warning', code: 'TLS_MISMATCH', sentence }));
        }
        this.#hasInsecureNodes = unused.length > 0;
    }

    #onSeat(taken: Seat): void {
        // An output that the page has received must not arrive again after a reload.
        taken.ackMs = 0;
        this.#markLeaving();
        const { instanceId, gameType, seat, seatsMax } = this.seat = viewOf(taken);
        if (this.#received?.plain.message === 'Welcome') {
            const { eventSeq } = this.#received.plain;
            this.#emit({
                message: 'SeatGranted', requestSeq: 0n, eventSeq, instanceId, gameType, seat, seatsMax, isRestored: true
            });
        }
    }

    #onUserGone(): void {
        if (this.#session.state === 'closed') {
            this.state = 'closed';
        } else if (this.seat) {
            const { instanceId } = this.seat;
            this.#emit({ message: 'SeatClosed', ...NO_EVENT, instanceId, reason: 'USER_GONE', text: '' });
        }
        this.seat = null;
    }

    #onRetry(code: Code, sentence: string): void {
        if (this.state !== 'closed') {
            this.state = 'reconnecting';
            this.#emit({ message: 'Disconnected', code, sentence });
        }
    }

    #onClosed({ code, message }: Refusal): void {
        clearTimeout(this.#interruption);
        this.#sockets.close();
        // A Refusal without a sentence has its code as its message.
        const fallback = this.#received?.plain.message === 'CallRefused' ? 'The login to the account was refused' : '';
        this.#emit({ message: 'Disconnected', code, sentence: message === code ? fallback : message });
    }

    #emit(message: PlainMessage): void {
        this.#callbacks.add(() => this.#listener(message));
    }
}
