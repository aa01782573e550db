// The connection to some session node: WebSocket, heartbeats, TLS, and the choice of the next node.

import { Refusal } from './refusal.mjs';
import { SessionNodes, isSecure, pause, pauseAfterFailure, pauseAfterLoss } from './session-nodes.mjs';

const TICK_MS = 1_000;
const WELCOME_MS = 10_000;
const SILENT_HEARTBEATS_MAX = 3;

/**
 * @typedef {{message: string} & Record<string, any>} Message the name of a message, and its fields.
 *
 * @typedef {object} ConnectionListener
 * @property {() => void} onOpen the player may log in.
 * @property {(message: Message) => void} onMessage
 * @property {() => void} onTick called every second while the socket is open.
 * @property {(code: string, sentence: string) => void} onLoss the listener calls `reconnect` or `close`.
 * @property {(sentence: string) => void} onInsecureNodes some nodes cannot be used without a downgrade.
 */

export class Connection
{
    /** True from Welcome until the socket is closed. */
    isAttached = false;

    #schema;
    #listener;
    #url;
    #nodes;
    #move;
    #socket = null;
    #probe = null;
    #intervals = [];
    #silence;
    #silenceMaxMs;
    #failures = 0;
    #wasOpen = false;
    #isClosed = false;

    /**
     * Starts to connect.
     *
     * @param {import('./sbe.mjs').Schema} schema
     * @param {string | URL} url
     * @param {ConnectionListener} listener
     * @throws {Refusal} TLS_MISMATCH if a page with TLS may not open the address.
     */
    constructor(schema, url, listener)
    {
        this.#schema = schema;
        this.#url = String(url);
        this.#listener = listener;
        this.#connect();
    }

    /**
     * Sends a message of the login, which does not wait for Welcome.
     *
     * @param {string} name
     * @param {object} values
     */
    enter(name, values)
    {
        this.#socket.send(this.#schema.encode(name, values));
    }

    /**
     * Sends a message, or drops it if the player is not attached.
     *
     * @param {string} name
     * @param {object} values
     */
    send(name, values)
    {
        if (this.isAttached)
        {
            this.enter(name, values);
        }
    }

    /**
     * Connects again after a pause. If the network has ended a working connection, the same node is tried first.
     *
     * @param {string} code of Closing, or NONE.
     */
    reconnect(code)
    {
        const move = this.#move;
        this.#move = undefined;
        if (this.#nodes && (code !== 'NONE' || !this.isAttached))
        {
            this.#url = this.#nodes.urlOf(move?.nodeId) ?? this.#nodes.otherThan(this.#url);
        }
        this.#connectAfter(
            move ? pause(move.delayMs) : this.isAttached ? pauseAfterLoss(code) : pauseAfterFailure(++this.#failures));
    }

    /**
     * Closes the socket, and connects to the same node after some time.
     *
     * @param {number} ms
     * @returns {boolean} false if there is no socket.
     */
    interrupt(ms)
    {
        if (!this.#socket)
        {
            return false;
        }
        this.#connectAfter(pause(ms));
        return true;
    }

    close()
    {
        this.#isClosed = true;
        this.#probe?.close();
        this.#closeSocket();
    }

    #connect()
    {
        let isOpen = false;
        const onEnd = () => isOpen ? this.#listener.onLoss('NONE', 'The connection was lost') : this.#onUnreachable();
        this.#socket = Object.assign(openSocket(this.#url), {
            binaryType: 'arraybuffer',
            onopen: () =>
            {
                isOpen = this.#wasOpen = true;
                this.#intervals.push(setInterval(() => this.#listener.onTick(), TICK_MS));
                this.enter('CheckIn', { sdkVersion: 1 });
                this.#listener.onOpen();
            },
            onmessage: event => this.#receive(this.#schema.decode(new Uint8Array(event.data))),
            onerror: onEnd, // Node.js sends no close event after a failed handshake.
            onclose: onEnd
        });
        this.#expectMessage(WELCOME_MS);
    }

    /** WebSocket hides the cause of a failed handshake. */
    #onUnreachable()
    {
        if (!this.#wasOpen && !this.#probe && /^ws:/i.test(this.#url))
        {
            this.#probeTls();
        }
        const causes = isSecure(this.#url) ? 'does not use TLS, or has a certificate that is not trusted' :
            'or requires wss://';
        this.#listener.onLoss('NONE', `Cannot connect to ${this.#url}: the node is down, ${causes}`);
    }

    /** Finds out whether the port speaks TLS. There is no probe in the other direction, which would be a downgrade. */
    #probeTls()
    {
        const url = this.#url.replace(/^ws:/i, 'wss:');
        this.#probe = Object.assign(new WebSocket(url), {
            onerror: () => this.#probe = null,
            onopen: () => this.#wasOpen || this.#isClosed ? this.#probe?.close() :
                this.#listener.onLoss('TLS_MISMATCH', `The session node uses TLS: connect to ${url}`)
        });
    }

    #receive(message)
    {
        switch (message.message)
        {
            case 'SessionNodes':
                this.#onNodes(message);
                break;
            case 'MoveToNode':
                this.#move = message;
                break;
            case 'Welcome':
                this.#onWelcome(message);
                break;
        }
        if (this.#socket)
        {
            this.#expectMessage(this.#silenceMaxMs);
            this.#listener.onMessage(message);
        }
    }

    #onNodes(list)
    {
        const isReported = this.#nodes?.rejectedUrls.length > 0;
        this.#nodes = new SessionNodes(list, true, isSecure(this.#url) ? this.#url : undefined);
        if (!isReported && this.#nodes.rejectedUrls.length > 0)
        {
            this.#listener.onInsecureNodes(`The cluster advertises ${this.#nodes.rejectedUrls.join(', ')} without ` +
                `TLS, so ${this.#url} is used instead. Set session.playerWebSocketUrl to a wss:// address`);
        }
    }

    #onWelcome({ heartbeatMs })
    {
        this.isAttached = true;
        this.#failures = 0;
        this.#silenceMaxMs = SILENT_HEARTBEATS_MAX * heartbeatMs;
        this.#intervals.push(setInterval(() => this.send('PlayerHeartbeat', {}), heartbeatMs / 2));
    }

    #expectMessage(withinMs)
    {
        this.#silenceMaxMs = withinMs;
        clearTimeout(this.#silence);
        this.#silence = setTimeout(
            () => this.#listener.onLoss('NONE', `${this.#url} has sent nothing for ${withinMs} ms`), withinMs);
    }

    async #connectAfter(delay)
    {
        this.#closeSocket();
        await delay;
        try
        {
            if (!this.#isClosed)
            {
                this.#connect();
            }
        }
        catch (error)
        {
            this.#listener.onLoss('NONE', error.message); // Another node may advertise a usable address.
        }
    }

    /** The close has no status, because earlier session nodes take the status 1000 for a logout. */
    #closeSocket()
    {
        this.#intervals.splice(0).forEach(interval => clearInterval(interval));
        clearTimeout(this.#silence);
        if (this.#socket)
        {
            Object.assign(this.#socket, { onopen: null, onmessage: null, onerror: null, onclose: null }).close();
        }
        this.#socket = null;
        this.isAttached = false;
    }
}

function openSocket(url)
{
    try
    {
        return new WebSocket(url);
    }
    catch (error)
    {
        throw error.name === 'SecurityError' && !isSecure(url) ?
            new Refusal('TLS_MISMATCH', `A page with https:// needs a wss:// address, not ${url}`) : error;
    }
}
