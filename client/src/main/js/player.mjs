// A player over WebSocket, for browsers. It follows "How to write a client" in docs/reference/protocol.md: after a lost
// connection it resumes, and no request, input or output is lost or applied twice.

import { Callbacks } from './callbacks.mjs';
import { Calls, isTemporary } from './calls.mjs';
import { Connection } from './connection.mjs';
import { Login } from './login.mjs';
import { Refusal } from './refusal.mjs';
import { Requests } from './requests.mjs';
import { RoomLists } from './room-lists.mjs';
import { Rooms } from './rooms.mjs';
import { Seat } from './seat.mjs';
import { Tickets } from './tickets.mjs';

/** A reconnect would not help, would undo a decision, or would disconnect another connection of the user. */
const FINAL_CODES = /^(LOGGED_OUT|KICKED|USER_MOVED|USERS_FULL|NAME_\w+|ACCOUNT_\w+|OWNER_DELETED|TLS_MISMATCH)$/;
const LOGOUT_MS = 10_000;

/**
 * @typedef {import('./connection.mjs').Message} Message
 *
 * @typedef {object} Channel the part of a player that its features use.
 * @property {import('./sbe.mjs').Schema} schema
 * @property {Callbacks} callbacks
 * @property {(name: string, values: object) => void} send drops the message if the player is not attached.
 * @property {(message: Message) => void} emit passes a message to the application's listener.
 * @property {() => bigint} eventSeq the last event whose effect the player has.
 * @property {() => void} requireOpen throws a Refusal if the player is closed.
 * @property {() => void} requireUser throws a Refusal also before the first Welcome.
 */

export class Player
{
    /** @type {'connecting' | 'attached' | 'reconnecting' | 'closed'} */
    state = 'connecting';
    userId = 0n;
    /** The permanent id; 0 for a visitor. */
    accountId = 0n;
    /** @type {Seat | null} */
    seat = null;
    /** @type {Rooms} */
    rooms;
    /** @type {Tickets} */
    tickets;

    #callbacks = new Callbacks();
    #requests = new Requests((name, values) => this.#transmit(name, values));
    #channel;
    #connection;
    #login;
    #calls;
    #lists;
    /** The last event that was received. */
    #eventSeq = 0n;
    /** The last event in the Welcome from which the seat was taken. Events up to it do not change the seat. */
    #restoredSeq = 0n;
    #isSeatUnknown = true;
    /** The logout that is under way, or null. */
    #logout = null;
    #isEnded = false;
    #onEnded;
    #ended = new Promise(resolve => this.#onEnded = resolve);

    /**
     * Connects and logs in: as a visitor, to the account of a device, or as the player before a reload.
     *
     * The listener receives each new message of the server, and these of the client:
     * - `SeatGranted` with `isRestored`, if the user has a seat that this object did not know, as after a reload.
     * - `Disconnected` with `code` and `sentence`. If `state` is closed, the player does not connect again.
     * - `Warning` with the `code` TLS_MISMATCH, if some nodes are not used because they advertise no TLS.
     *
     * An exception of the listener is reported as an uncaught one, and loses no message.
     *
     * @param {import('./sbe.mjs').Schema} schema of muster.xml.
     * @param {string} url of any session node. After wss:// the player never connects to ws://.
     * @param {string | import('./login.mjs').Identity} who a name, or the stored `identity` of an earlier player.
     * @param {(message: Message) => void} listener
     * @param {Uint8Array} [deviceSecret] 16 to 64 random bytes that the page has stored. Their first login creates the
     *     account. They decide the account, whatever `who` contains.
     */
    constructor(schema, url, who, listener, deviceSecret)
    {
        this.#channel = {
            schema,
            callbacks: this.#callbacks,
            send: (name, values) => this.#connection.send(name, values),
            emit: message => this.#callbacks.add(() => listener(message)),
            eventSeq: () => this.#eventSeq > this.#restoredSeq ? this.#eventSeq : this.#restoredSeq,
            requireOpen: () => this.#require(true),
            requireUser: () => this.#require(this.userId !== 0n)
        };
        this.#login = new Login(who, deviceSecret);
        this.accountId = this.#login.accountId;
        this.#calls = new Calls(this.#channel);
        this.#lists = new RoomLists(this.#channel);
        this.rooms = new Rooms((name, values) => this.#ask(name, values, () => this.seat), this.#lists);
        this.tickets = new Tickets(this.#channel);
        this.#connection = new Connection(schema, url, {
            onOpen: () => this.#login.enter(this.#connection, this.#eventSeq, this.#calls.nextId()),
            onMessage: message => this.#callbacks.after(() => this.#receive(message)),
            onTick: () => this.#onTick(),
            onLoss: (code, sentence) => this.#callbacks.after(() => this.#onLoss(code, sentence)),
            onInsecureNodes: sentence => this.#channel.emit({ message: 'Warning', code: 'TLS_MISMATCH', sentence })
        });
    }

    /**
     * The value to store after each Welcome. A player that is created with it gets the seat and the ticket of this one.
     *
     * @returns {import('./login.mjs').Identity}
     */
    get identity()
    {
        return this.#login.identity;
    }

    /**
     * Sends any request, such as Create, Join or Leave. The listener receives SeatGranted, SeatClosed or Refused.
     *
     * @param {string} name
     * @param {object} [values]
     */
    request(name, values)
    {
        const ignore = () => undefined;
        const instanceId = values?.instanceId && BigInt(values.instanceId);
        this.#channel.schema.encode(name, values); // Wrong values throw here, and not when the request is due.
        this.#requests.add(name, { ...values, instanceId }, ignore, ignore);
    }

    /**
     * Sends bytes to the game. Without a connection they wait for the next one.
     *
     * @param {Uint8Array | string} payload
     * @returns {boolean} false if too many inputs wait, or if the player has no seat, spectates or is leaving.
     */
    input(payload)
    {
        return this.seat !== null && this.state !== 'closed' && !this.#requests.isLeaving(this.seat.instanceId) &&
            this.seat.add(payload);
    }

    /**
     * Gives up the seat. The game receives all earlier inputs first, and the listener all outputs.
     *
     * @returns {Promise<Message>} the SeatClosed.
     */
    async leave()
    {
        if (!this.seat)
        {
            throw new Refusal('NOT_SEATED');
        }
        return this.#ask('Leave', { instanceId: this.seat.instanceId }, reply => reply);
    }

    /** @returns {Promise<Map<string, bigint>>} the currencies and items of the account. */
    async balances()
    {
        let balances = [];
        for (let version = 0n, hasMore = true; hasMore;)
        {
            const page =
                await this.#calls.call('ReadBalances', { takesParts: 'TRUE', start: balances.length, version });
            balances = page.version === version ? balances.concat(page.balances) : page.balances;
            version = page.version;
            hasMore = page.hasMore === 'TRUE';
        }
        return new Map(balances.map(({ asset, amount }) => [asset, amount]));
    }

    /**
     * Closes the connection as a failing network would, and resumes after some time.
     *
     * @param {number} ms
     */
    interrupt(ms)
    {
        if (this.#connection.interrupt(ms))
        {
            this.#onDisconnected('NONE', 'The connection was interrupted');
        }
    }

    /** Closes the connection without a logout. The user keeps its seat and its ticket for the grace time. */
    close()
    {
        this.#end('NOT_LOGGED_IN', 'The application has closed the player');
    }

    /**
     * Deletes the user and frees its seat. The state is closed at once, but the game still receives all earlier inputs,
     * and the listener all outputs. A player without a connection tries for ten seconds to get one.
     *
     * @returns {Promise<void>} resolves when the connection has ended.
     */
    logout()
    {
        this.#login.onLogout();
        if (this.state !== 'closed' && this.#login.key)
        {
            const giveUp = () => this.#end('LOGGED_OUT', 'No session node has confirmed the logout');
            this.state = 'closed';
            this.#logout = { isSent: false, timer: setTimeout(giveUp, LOGOUT_MS) };
            this.#sendDue();
        }
        else if (!this.#logout)
        {
            this.#end('LOGGED_OUT', 'The player has logged out before its login was complete');
        }
        return this.#ended;
    }

    #ask(name, values, resultOf)
    {
        return new Promise((resolve, reject) =>
        {
            this.#channel.requireOpen();
            this.#channel.schema.checkLimits(name, values);
            this.#channel.schema.encode(name, values); // Wrong values throw here, and not when the request is due.
            this.#requests.add(name, values, reply => resolve(resultOf(reply)), reject);
        });
    }

    #require(isReady)
    {
        if (!isReady || this.state === 'closed')
        {
            throw new Refusal('NOT_LOGGED_IN');
        }
    }

    #sendDue()
    {
        this.#requests.send();
        if (this.#logout && !this.#logout.isSent && this.#requests.isAllSent)
        {
            this.#logout.isSent = this.#transmit('Logout', {});
        }
    }

    /** A message that closes the seat follows its inputs, and names the last one. */
    #transmit(name, values)
    {
        const closesSeat = name === 'Logout' || name === 'Leave' && values.instanceId === this.seat?.instanceId;
        const seat = closesSeat ? this.seat : null;
        if (!this.#connection.isAttached || seat && !seat.flush())
        {
            return false;
        }
        if (name === 'Logout' && this.#login.tokenToEnd)
        {
            this.#connection.send('EndToken', { callId: this.#calls.nextId(), token: this.#login.tokenToEnd });
        }
        this.#connection.send(name, { ...values, inputSeq: seat?.inputSeq });
        return true;
    }

    #onTick()
    {
        this.#login.repeat(this.#connection);
        [this.seat, this.#calls, this.#lists, this.tickets].forEach(feature => feature?.onTick());
        this.#sendDue();
    }

    #receive(message)
    {
        if (this.#accept(message))
        {
            if (!this.#isSuperseded(message))
            {
                this.#channel.emit(message);
            }
            this.#apply(message);
        }
    }

    /** Acknowledges events and outputs. Returns false for a repetition, which is possible after a reconnect. */
    #accept(message)
    {
        if (['Output', 'State', 'Attached'].includes(message.message))
        {
            return message.instanceId === this.seat?.instanceId && this.seat.onPacket(message);
        }
        if (message.message === 'Refused' && this.#requests.retries(message))
        {
            return false;
        }
        if (message.message === 'TicketRestored')
        {
            return this.tickets.restore(message);
        }
        if (message.message === 'Welcome' || !message.eventSeq)
        {
            return true;
        }
        const isNew = message.eventSeq > this.#eventSeq;
        this.#eventSeq = isNew ? message.eventSeq : this.#eventSeq;
        this.#connection.send('EventAck', { eventSeq: this.#eventSeq });
        return isNew;
    }

    /** True for an old event that would contradict the restored seat. Without a seat, the cause of its end is news. */
    #isSuperseded(message)
    {
        return this.#isOld(message) &&
            (message.message === 'SeatGranted' || message.message === 'SeatClosed' && this.seat !== null);
    }

    #isOld(event)
    {
        return event.eventSeq <= this.#restoredSeq;
    }

    #apply(message)
    {
        switch (message.message)
        {
            case 'Welcome': return this.#onWelcome(message);
            case 'Resync': return this.#onResync(message);
            case 'Refused': return this.#onRefused(message);
            case 'Closing': return this.#onLoss(message.code, message.sentence);
            case 'SeatGranted': return this.#onSeatGranted(message);
            case 'SeatClosed': return this.#onSeatClosed(message);
            case 'Attached': return this.#sendDue();
            case 'AccountAccepted': return this.#onAccountAccepted(message);
            case 'NameChanged': return this.#login.onRenamed(message);
            case 'CallRefused': return this.#onCallRefused(message);
            case 'BalancesRead': return this.#calls.onReply(message);
            case 'RoomsFound': return this.#lists.onFound(message);
            case 'RoomsChanged': return this.#lists.onChanged(message);
            case 'TicketStatus': return this.tickets.onStatus(message);
            case 'TicketEnded': return this.tickets.onOutcome(message);
            default: return this.#requests.onReply(message);
        }
    }

    #onWelcome(welcome)
    {
        if (this.userId && welcome.userId !== this.userId)
        {
            this.#onUserReplaced();
        }
        this.userId = welcome.userId;
        this.#login.onWelcome(welcome);
        this.state = this.#logout ? 'closed' : 'attached';
        if (this.#isSeatUnknown)
        {
            this.#restoreSeat(welcome);
        }
        if (this.#logout)
        {
            this.#logout.isSent = false;
        }
        this.#requests.onWelcome(welcome.requestSeq);
        [this.seat, this.#calls, this.#lists, this.tickets].forEach(feature => feature?.onWelcome());
        this.#sendDue();
    }

    /** The user was away for longer than the grace time, and the login has created a new one. */
    #onUserReplaced()
    {
        const refusal = new Refusal('USER_UNKNOWN', 'The player was disconnected for longer than the grace time');
        if (this.seat)
        {
            const { instanceId } = this.seat;
            this.#channel.emit(
                { message: 'SeatClosed', requestSeq: 0n, eventSeq: 0n, instanceId, reason: 'USER_GONE', text: '' });
        }
        this.seat = null;
        this.#isSeatUnknown = true;
        this.#eventSeq = 0n;
        this.#requests.onUserGone(refusal);
        this.tickets.end(refusal.code);
    }

    #restoreSeat(welcome)
    {
        const { eventSeq, instanceId, gameType, seat, seatsMax } = welcome;
        this.#isSeatUnknown = false;
        this.#restoredSeq = eventSeq;
        if (!instanceId)
        {
            this.seat = null;
        }
        else if (instanceId !== this.seat?.instanceId || seat !== this.seat.seat)
        {
            this.seat = new Seat(this.#channel, welcome);
            this.tickets.onOutcome(welcome);
            this.#channel.emit({
                message: 'SeatGranted', requestSeq: 0n, eventSeq, instanceId, gameType, seat, seatsMax, isRestored: true
            });
        }
    }

    /** The master has dropped messages. The Welcome of a new connection has the seat. */
    #onResync(resync)
    {
        this.#requests.onResync(resync.requestSeq);
        this.tickets.onResync();
        if (!this.#isOld(resync))
        {
            this.#isSeatUnknown = true;
            this.interrupt(0);
        }
    }

    #onRefused(refusal)
    {
        if (!this.#connection.isAttached)
        {
            this.#onLoss(refusal.code, refusal.sentence);
            return;
        }
        this.#requests.onReply(refusal);
        this.#lists.onRefused(refusal);
    }

    #onSeatGranted(grant)
    {
        this.seat = this.#isOld(grant) ? this.seat : new Seat(this.#channel, grant);
        this.tickets.onOutcome(grant);
        this.#requests.onReply(grant);
    }

    #onSeatClosed(closed)
    {
        this.seat = this.#isOld(closed) || closed.instanceId !== this.seat?.instanceId ? this.seat : null;
        this.#requests.onReply(closed);
        this.#sendDue();
    }

    #onAccountAccepted(accepted)
    {
        this.#login.onAccepted(accepted);
        this.accountId = accepted.accountId;
    }

    /** An application that waits for its first login learns of an outage; a later login outlasts it. */
    #onCallRefused(refusal)
    {
        const { callId, code, detail } = refusal;
        this.#calls.onReply(refusal);
        if (this.#login.awaits(callId) && !isTemporary(refusal) && !(code === 'ACCOUNTS_AWAY' && this.userId))
        {
            this.#end(code, detail || 'The login to the account was refused');
        }
    }

    #onLoss(code, sentence)
    {
        this.#login.onLoss(code);
        if (FINAL_CODES.test(code))
        {
            this.#end(code, sentence);
        }
        else if (this.#logout && !this.#login.key)
        {
            this.#end('LOGGED_OUT', sentence);
        }
        else
        {
            this.#connection.reconnect(code);
            this.#onDisconnected(code, sentence);
        }
    }

    #onDisconnected(code, sentence)
    {
        if (!this.#logout)
        {
            this.state = 'reconnecting';
            this.#channel.emit({ message: 'Disconnected', code, sentence });
        }
    }

    #end(code, sentence)
    {
        if (this.#isEnded)
        {
            return;
        }
        const refusal = new Refusal(code, sentence);
        this.#isEnded = true;
        this.state = 'closed';
        this.seat = null;
        clearTimeout(this.#logout?.timer);
        this.#connection.close();
        this.#calls.onClosed();
        this.#lists.onClosed(refusal);
        this.#requests.onUserGone(refusal);
        this.tickets.end(code);
        this.#channel.emit({ message: 'Disconnected', code, sentence });
        this.#onEnded();
    }
}
