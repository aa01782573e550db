// A player over WebSocket, for browsers. It follows "How to write a client" in docs/protocol.md: after a lost
// connection it resumes, and no request, input or output is lost or applied twice.

import { SessionNodes, pause, pauseAfterFailure, pauseAfterLoss } from './session-nodes.mjs';

/** A reconnect would not help, or would disconnect another connection of the user. */
const FINAL_CODES = /^(LOGGED_OUT|USER_MOVED|USERS_FULL|NAME_\w+|ACCOUNT_\w+|OWNER_DELETED)$/;
const KEY_CODES = ['KEY_EXPIRED', 'KEY_FORGED', 'USER_UNKNOWN'];
const RESEND_MS = 1_000;
const INPUTS_MAX = 256;
const WELCOME_MS = 10_000;
const SILENT_HEARTBEATS_MAX = 3;

export class Player
{
    /** One of connecting, attached, reconnecting and closed. */
    state = 'connecting';
    userId = 0n;
    /** The permanent id; 0 for a visitor. */
    accountId = 0n;
    /** The present seat, with instanceId, gameType, seat, inputSeq, outputSeq and unacknowledged inputs; or null. */
    seat = null;

    #schema;
    #listener;
    #identity;
    #url;
    #nodes;
    #socket;
    #key;
    #move;
    #heartbeat;
    #resend;
    #oldestInput;
    #silence;
    #silenceMaxMs;
    #isSeatUnknown = false;
    #failures = 0;
    #eventSeq = 0n;
    #requestSeq = 0n;
    /** Requests without a reply, as pairs of a name and values. */
    #requests = [];
    /** The values of LoginAccount, with the device's secret or the token of the last login; undefined for a visitor. */
    #login;
    /** Calls to world nodes without a reply, by callId. */
    #calls = new Map();
    #callId = 0n;
    #repeat;

    /**
     * Connects and logs in, as a visitor or to the account of a device.
     *
     * @param schema of muster.xml.
     * @param url of any session node.
     * @param listener receives each new message of the server, and `Disconnected` when a connection has ended.
     * @param deviceSecret 16 to 64 random bytes that the page has stored. Their first login creates the account.
     */
    constructor(schema, url, name, listener, deviceSecret)
    {
        this.#login = deviceSecret && { kind: 'DEVICE', mayCreate: 'TRUE', name, secret: deviceSecret, attempt: 0 };
        this.#schema = schema;
        this.#url = url;
        this.#listener = listener;
        this.#identity = { name, clientId: crypto.getRandomValues(new BigInt64Array(1))[0] };
        this.#connect();
    }

    /** Sends Create, Join or Leave, after the first Welcome. The reply is SeatGranted, SeatClosed or Refused. */
    request(name, values)
    {
        this.#requests.push([name, { ...values, requestSeq: ++this.#requestSeq }]);
        this.#sendIfAttached(...this.#requests.at(-1));
    }

    /** Sends bytes to the game. Without a connection they wait for the next one. Returns false if too many do. */
    input(payload)
    {
        if (this.seat.inputs.length === INPUTS_MAX)
        {
            return false;
        }
        const input = { instanceId: this.seat.instanceId, inputSeq: ++this.seat.inputSeq, payload };
        this.seat.inputs.push(input);
        this.#sendInput(input);
        return true;
    }

    /** Resolves to a Map of the account's currencies and items, or rejects with an error that has a `code`. */
    async balances()
    {
        const { balances } = await new Promise((resolve, reject) =>
        {
            const call = { name: 'ReadBalances', callId: ++this.#callId, attempt: 0, resolve, reject };
            this.#calls.set(call.callId, call);
            this.state === 'closed' ? this.#endCalls() : this.#sendIfAttached(call.name, call);
        });
        return new Map(balances.map(({ asset, amount }) => [asset, amount]));
    }

    /** Closes the connection as a failing network would, and resumes after some time. */
    interrupt(ms)
    {
        this.#reconnect(pause(ms));
    }

    logout()
    {
        this.#sendIfAttached('Logout', {});
        this.#disconnect('closed');
    }

    #connect()
    {
        this.#socket = Object.assign(new WebSocket(this.#url), {
            binaryType: 'arraybuffer',
            onopen: () => this.#enter(),
            onmessage: event => this.#receive(this.#schema.decode(new Uint8Array(event.data))),
            onclose: () => this.#onLoss('NONE')
        });
        this.#expectMessage(WELCOME_MS);
    }

    #enter()
    {
        this.#send('CheckIn', { sdkVersion: 1 });
        this.#repeat = setInterval(() => this.#repeatCalls(), RESEND_MS);
        if (this.#login && !this.#key)
        {
            return this.#send('LoginAccount', Object.assign(this.#login, { callId: ++this.#callId }));
        }
        this.#send(this.#key ? 'Resume' : 'Login', { ...this.#identity, eventSeq: this.#eventSeq, key: this.#key });
    }

    /** Each attempt goes to the next world node. */
    #repeatCalls()
    {
        if (this.#login?.callId && !this.#key)
        {
            this.#send('LoginAccount', { ...this.#login, attempt: ++this.#login.attempt });
        }
        this.#calls.forEach(call => this.#sendIfAttached(call.name, { ...call, attempt: ++call.attempt }));
    }

    #onCallReply(reply)
    {
        const { callId, code, untilMs } = reply;
        if (code === 'RATE_LIMITED' || code === 'AUTH_BUSY' || code === 'NO_WORLD_NODE' && untilMs)
        {
            return;
        }
        const call = this.#calls.get(callId);
        this.#calls.delete(callId);
        code ? call?.reject(Object.assign(new Error(code), { code })) : call?.resolve(reply);
        if (callId === this.#login?.callId && !(code === 'ACCOUNTS_AWAY' && this.userId))
        {
            this.#disconnect('closed');
        }
    }

    #endCalls()
    {
        [...this.#calls.keys()].forEach(callId => this.#onCallReply({ callId, code: 'NOT_LOGGED_IN' }));
    }

    #expectMessage(withinMs)
    {
        this.#silenceMaxMs = withinMs;
        clearTimeout(this.#silence);
        this.#silence = setTimeout(() => this.#onLoss('NONE'), withinMs);
    }

    #receive(message)
    {
        this.#expectMessage(this.#silenceMaxMs);
        if (this.#accept(message))
        {
            this.#apply(message);
            this.#listener(message);
        }
    }

    /** Acknowledges events and outputs. Returns false for a repetition, which is possible after a reconnect. */
    #accept(message)
    {
        if (['Output', 'State', 'Attached'].includes(message.message))
        {
            return message.instanceId === this.seat?.instanceId && this.#acceptPacket(message, this.seat);
        }
        if (message.message === 'Welcome' || !message.eventSeq)
        {
            return true;
        }
        const isNew = message.eventSeq > this.#eventSeq;
        this.#eventSeq = isNew ? message.eventSeq : this.#eventSeq;
        this.#send('EventAck', { eventSeq: this.#eventSeq });
        return isNew;
    }

    #acceptPacket(packet, seat)
    {
        seat.inputs = seat.inputs.filter(input => input.inputSeq > packet.ackedInputSeq);
        const isOutput = packet.outputSeq === seat.outputSeq + 1n;
        const isState = packet.stateSeq > seat.ackedStateSeq && packet.previousStateSeq <= seat.ackedStateSeq;
        seat.outputSeq = isOutput ? packet.outputSeq : seat.outputSeq;
        seat.ackedStateSeq = isState ? packet.stateSeq : seat.ackedStateSeq;
        this.#send('OutputAck', { ...seat, eventSeq: this.#eventSeq });
        return isOutput || isState || packet.message === 'Attached';
    }

    #apply(message)
    {
        this.#requests = this.#requests.filter(([, values]) => values.requestSeq !== message.requestSeq);
        const handlers = {
            SessionNodes: () => this.#nodes = new SessionNodes(message, true),
            MoveToNode: () => this.#move = message,
            Welcome: () => this.#onWelcome(message),
            AccountAccepted: () =>
            {
                this.accountId = message.accountId;
                this.#login = { kind: 'TOKEN', mayCreate: 'FALSE', secret: message.token, attempt: 0 };
            },
            BalancesRead: () => this.#onCallReply(message),
            CallRefused: () => this.#onCallReply(message),
            Resync: () => this.#onResync(),
            SeatGranted: () => this.#sit(message),
            SeatClosed: () => this.seat = null,
            Attached: () => this.seat.inputs.forEach(input => this.#sendInput(input)),
            Refused: () => this.state !== 'attached' && this.#onLoss(message.code),
            Closing: () => this.#onLoss(message.code)
        };
        handlers[message.message]?.();
    }

    #onWelcome(welcome)
    {
        if (welcome.userId !== this.userId)
        {
            this.userId = welcome.userId;
            this.#eventSeq = welcome.eventSeq;
            this.#requestSeq = welcome.requestSeq;
            this.#requests = [];
            this.#sit(welcome);
        }
        if (this.#isSeatUnknown && welcome.instanceId !== this.seat?.instanceId)
        {
            this.#sit(welcome);
        }
        this.#isSeatUnknown = false;
        this.state = 'attached';
        this.#key = welcome.key;
        this.#failures = 0;
        this.#expectMessage(SILENT_HEARTBEATS_MAX * welcome.heartbeatMs);
        clearInterval(this.#heartbeat);
        clearInterval(this.#resend);
        this.#resend = setInterval(() => this.#resendIfStuck(), RESEND_MS);
        this.#heartbeat = setInterval(() => this.#send('PlayerHeartbeat', {}), welcome.heartbeatMs / 2);
        this.#requests = this.#requests.filter(([, values]) => values.requestSeq > welcome.requestSeq);
        this.#requests.forEach(request => this.#send(...request));
        this.#calls.forEach(call => this.#send(call.name, call));
    }

    /** The master has dropped messages. The Welcome of a new connection has the seat and the last request. */
    #onResync()
    {
        this.#isSeatUnknown = true;
        this.interrupt(0);
    }

    /** A session node drops inputs above its rate limit. */
    #resendIfStuck()
    {
        const inputs = this.seat?.inputs ?? [];
        if (inputs[0] === this.#oldestInput)
        {
            inputs.forEach(input => this.#sendInput(input));
        }
        this.#oldestInput = inputs[0];
    }

    #sit({ instanceId, gameType, seat })
    {
        this.seat = !instanceId ? null :
            { instanceId, gameType, seat, inputSeq: 0n, outputSeq: 0n, ackedStateSeq: 0n, inputs: [] };
    }

    #onLoss(code)
    {
        if (FINAL_CODES.test(code))
        {
            return this.#disconnect('closed');
        }
        const wasAttached = this.state === 'attached';
        const move = this.#move;
        this.#move = undefined;
        this.#key = KEY_CODES.includes(code) ? undefined : this.#key;
        if (this.#nodes && (code !== 'NONE' || !wasAttached))
        {
            this.#url = this.#nodes.urlOf(move?.nodeId) ?? this.#nodes.otherThan(this.#url);
        }
        return this.#reconnect(
            move ? pause(move.delayMs) : wasAttached ? pauseAfterLoss(code) : pauseAfterFailure(++this.#failures));
    }

    async #reconnect(delay)
    {
        if (this.#socket)
        {
            this.#disconnect('reconnecting');
            await delay;
            if (this.state !== 'closed')
            {
                this.#connect();
            }
        }
    }

    #disconnect(state)
    {
        clearInterval(this.#heartbeat);
        clearInterval(this.#resend);
        clearInterval(this.#repeat);
        clearTimeout(this.#silence);
        if (this.#socket)
        {
            Object.assign(this.#socket, { onopen: null, onmessage: null, onclose: null }).close();
        }
        this.#socket = null;
        this.state = state;
        this.seat = state === 'closed' ? null : this.seat;
        if (state === 'closed')
        {
            this.#endCalls();
        }
        this.#listener({ message: 'Disconnected' });
    }

    #sendInput(input)
    {
        const { outputSeq: ackedOutputSeq, ackedStateSeq } = this.seat;
        this.#sendIfAttached('Input', { ...input, ackedOutputSeq, ackedStateSeq, eventSeq: this.#eventSeq });
    }

    #sendIfAttached(name, values)
    {
        if (this.state === 'attached')
        {
            this.#send(name, values);
        }
    }

    #send(name, values)
    {
        this.#socket.send(this.#schema.encode(name, values));
    }
}
