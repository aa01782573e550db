// Connections to session nodes over TCP and WebSocket. Both carry the same messages; only the framing differs.

import net from 'node:net';

const FRAME_HEADER = 6;
const ENCODING_SBE_LITTLE_ENDIAN = 0xEB50;
const REPLY_MS = 15_000;
/** The user is gone, or connected elsewhere: a reconnect would not help, or would disconnect the other connection. */
const FINAL_CODES = ['LOGGED_OUT', 'USER_MOVED'];

/** The connection has ended, or could not be opened. The player may continue on another one. */
export class ConnectionLost extends Error
{
    /** @param {string} code the code in Closing, or NONE if the network has failed. */
    constructor(code, sentence)
    {
        super(sentence);
        this.code = code;
    }
}

/** Sends and receives messages. */
export class Connection
{
    #schema;
    #transport;
    #received = [];
    #waiting = null;
    #failure = null;

    /** Opens a connection to a URL such as tcp://127.0.0.1:7000 or wss://play.example.com/node-1. */
    static async open(url, schema)
    {
        const connection = new Connection();
        connection.#schema = schema;
        const onMessage = bytes => connection.#receive(bytes);
        const onEnd = sentence => connection.#fail(new ConnectionLost('NONE', sentence));
        const openTransport = url.startsWith('tcp:') ? openTcp : openWebSocket;
        connection.#transport = await openTransport(url, onMessage, onEnd);
        return connection;
    }

    send(name, values)
    {
        this.#transport.send(this.#schema.encode(name, values));
    }

    close()
    {
        this.#transport.close();
    }

    #receive(bytes)
    {
        this.#received.push(this.#schema.decode(bytes));
        this.#wake();
    }

    #fail(failure)
    {
        this.#failure ??= failure;
        this.#wake();
    }

    #wake()
    {
        this.#waiting?.();
        this.#waiting = null;
    }

    /** Returns the next message of one of these types. An unexpected refusal is an error. */
    async next(...names)
    {
        const timer = setTimeout(() => this.#fail(new Error(`no ${names} within ${REPLY_MS} ms`)), REPLY_MS);
        try
        {
            for (;;)
            {
                while (this.#received.length > 0)
                {
                    const message = this.#received.shift();
                    if (names.includes(message.message))
                    {
                        return message;
                    }
                    rejectEnd(message);
                }
                if (this.#failure)
                {
                    throw this.#failure;
                }
                await new Promise(resolve => { this.#waiting = resolve; });
            }
        }
        finally
        {
            clearTimeout(timer);
        }
    }
}

/** Throws an error for Refused and Closing. */
function rejectEnd(message)
{
    const text = `${message.message} ${message.code}: ${message.sentence}`;
    if (message.message === 'Refused' || message.message === 'Closing' && FINAL_CODES.includes(message.code))
    {
        throw Object.assign(new Error(text), { code: message.code });
    }
    if (message.message === 'Closing')
    {
        throw new ConnectionLost(message.code, text);
    }
}

/** Over TCP each message has a header with its length. */
function openTcp(url, onMessage, onEnd)
{
    const { hostname, port } = new URL(url);
    let bytes = Buffer.alloc(0);
    return new Promise((resolve, reject) =>
    {
        const socket = net.connect({ host: hostname.replace(/[[\]]/g, ''), port: Number(port), noDelay: true });
        const send = message =>
        {
            const header = Buffer.alloc(FRAME_HEADER);
            header.writeUInt32BE(FRAME_HEADER + message.length, 0);
            header.writeUInt16BE(ENCODING_SBE_LITTLE_ENDIAN, 4);
            socket.write(Buffer.concat([header, message]));
        };
        socket.on('connect', () => resolve({ send, close: () => socket.destroy() }));
        socket.on('error', error => reject(new ConnectionLost('NONE', error.message)));
        socket.on('close', () => onEnd('the session node closed the connection'));
        socket.on('data', received =>
        {
            bytes = Buffer.concat([bytes, received]);
            while (bytes.length >= FRAME_HEADER && bytes.length >= bytes.readUInt32BE(0))
            {
                const length = bytes.readUInt32BE(0);
                onMessage(bytes.subarray(FRAME_HEADER, length));
                bytes = bytes.subarray(length);
            }
        });
    });
}

/** Over WebSocket each binary frame is one message. This function works in browsers too. */
function openWebSocket(url, onMessage, onEnd)
{
    return new Promise((resolve, reject) =>
    {
        const socket = new WebSocket(url);
        socket.binaryType = 'arraybuffer';
        socket.onopen = () => resolve({ send: message => socket.send(message), close: () => socket.close(1000) });
        socket.onerror = () => reject(new ConnectionLost('NONE', `cannot connect to ${url}`));
        socket.onclose = () => onEnd('the session node closed the connection');
        socket.onmessage = event => onMessage(Buffer.from(event.data));
    });
}
