// The connection to some session node: WebSocket, heartbeats, the clock, and the choice of the next node.

import { decode, encode, type Message, type Name, type Values } from './codec.js';
import type { Code } from './refusal.js';
import { Regions } from './regions.js';
import { drop, type LocatedNode, type SessionNode } from './session-node.js';
import { WebTransportLink } from './web-transport.js';

const WELCOME_MS = 10_000;
const SILENT_HEARTBEATS_MAX = 3;
const DOUBT_MS = 120_000;
const RETRY_MIN_MS = 50;
const RETRY_MAX_MS = 2_000;
const CLOCK_SAMPLES = 8;

/** All players of a stopping node are disconnected at once, so each waits for a random part of this time. */
const STOP_SPREAD_MS = 1_000;

/** The time to connect to a nearer node, and to wait for its Welcome once the first connection is closed. */
const NEARER_MS = 2_000;

/** The messages that concern the connection itself, and so never travel in datagrams. */
const UNNUMBERED = /^(PlayerHeartbeat|SessionHeartbeat|Closing)$/;

export interface ConnectionListener {
    onOpen(): void;

    /** Returns the Resume for a second connection. */
    resumeFrame(): Promise<Uint8Array>;
    onMessage(message: Message): void;

    /** Takes only the key of a Welcome that is held back. */
    onKey(welcome: Message<'Welcome'>): void;

    /** False while the player logs out. */
    mayChangeRegion(): boolean;

    /** The listener calls `reconnect` or `close`. */
    onLoss(code: Code, sentence: string): void;
}

export class Connection {
    /** True from Welcome until the socket is closed. */
    isAttached = false;

    /** The attempts in a row that have not reached a Welcome. */
    failures = 0;
    nodes: LocatedNode[];
    roundTripMs = 0;
    takesDatagrams = true;
    datagrams?: WebTransportLink;
    readonly regions: Regions;

    /** Runs the handling of a frame that was held back. The client in plain JavaScript must see that frame again. */
    replay = (_frame: Uint8Array, apply: () => void): void => apply();

    readonly #listener: ConnectionListener;
    readonly #Socket: typeof WebSocket;
    /** The addresses of the application, which may lead to new nodes when all listed ones are gone. */
    readonly #given: SessionNode[];
    #url: string;
    #socket?: WebSocket;
    #wasOpened = false;
    /** The sender of the list on this connection. An address of the application has no id. */
    #senderId?: number;
    /** The first Welcome and the frames behind it, while they wait for the choice of a region. */
    #held: Uint8Array[] = [];
    #isRegionChosen = false;
    /** The connection to the node that runs the player's instance, until its Welcome. */
    #nearer?: { socket: WebSocket, giveUp: () => void, timer?: ReturnType<typeof setTimeout>, isResumed?: boolean };
    /** True if a Resume without a Welcome may be the reason for USER_MOVED. */
    #isUnsure = false;
    /** When attempts got no Welcome. A busy node may still apply each, and so close a later connection. */
    #abandonedMs: number[] = [];
    #move?: Message<'MoveToNode'>;
    #timer?: ReturnType<typeof setTimeout>;
    #heartbeats?: ReturnType<typeof setInterval>;
    #silenceMaxMs = WELCOME_MS;
    #clock: { roundTripMs: number, offsetMs: number }[] = [];

    constructor(urls: string[], Socket: typeof WebSocket, listener: ConnectionListener) {
        // A browser also accepts https:// and a path of the page, and both may mean TLS.
        this.nodes = this.#given = urls.map(url => ({
            nodeId: 0, url: (/^wss?:/i.test(url) ? url : new URL(url, globalThis.location?.href).href)
                .replace(/^http/, 'ws')
        }));
        this.#url = this.nodes[Math.floor(Math.random() * urls.length)].url;
        this.#Socket = Socket;
        this.#listener = listener;
        this.regions = new Regions(Socket, () => {
            if (this.isAttached && listener.mayChangeRegion()) {
                this.#approach(this.regions.nearerThan(this.region));
            }
            queueMicrotask(() => this.#chooseRegion());
        });
    }

    get region(): string {
        const nodeId = this.#senderId;
        return this.nodes.find(it => nodeId ? it.nodeId === nodeId : it.url === this.#url)?.region ?? '';
    }

    /** Nearest first. The round trip of this connection stands in for a region without a measurement. */
    get latencies(): [string, number][] {
        const all = new Map([[this.region, Math.round(this.roundTripMs)], ...this.regions.latencies]);
        return [...all].filter(([region]) => region).sort((a, b) => a[1] - b[1]);
    }

    /** A player that has pinned a region is matched only there. */
    get ticketLatencies(): [string, number][] {
        const { region: present, regions: { pinned } } = this;
        return this.latencies.filter(([region]) => !pinned || present !== pinned || region === pinned);
    }

    /** The epoch time of the session node, by the recent heartbeat with the shortest round trip. */
    get serverMs(): number {
        const best = [...this.#clock].sort((a, b) => a.roundTripMs - b.roundTripMs)[0];
        return best ? performance.now() + best.offsetMs : Date.now();
    }

    connect(): void {
        this.#socket = Object.assign(new this.#Socket(this.#url), { binaryType: 'arraybuffer' });
        this.#listen(this.#socket, false);
        this.#expectMessage(WELCOME_MS);
    }

    poll(): void {
        this.regions.poll();
        while (this.#isRegionChosen && this.#held.length > 0) {
            this.#release();
        }
        this.#chooseRegion();
    }

    /** Sends a message of the login, which does not wait for Welcome. */
    enter(frame: Uint8Array): void {
        this.#write(this.#socket, frame);
    }

    /** A socket may close long before its event, and a browser reports each later write as an error. */
    #write(socket: WebSocket | undefined, frame: Uint8Array): void {
        if (socket?.readyState === this.#Socket.OPEN) {
            socket.send(frame as Uint8Array<ArrayBuffer>);
        }
    }

    /** Sends a message, or drops it if the player is not attached. */
    send<N extends Name>(name: N, values: Values<N>): void {
        if (this.isAttached) {
            const frame = encode(name, values);
            const path = UNNUMBERED.test(name) ? undefined : this.datagrams?.path;
            if (path) {
                path.send(frame, name === 'Input' || name === 'OutputAck');
                queueMicrotask(() => this.datagrams?.path?.poll());
            } else {
                this.enter(frame);
            }
            if (name === 'Input' && this.#nearer?.isResumed) {
                this.#write(this.#nearer.socket, frame);
            }
        }
    }

    /**
     * Connects again after a pause. If the network has ended a working connection, the same node is tried first.
     * Every third attempt goes to an address of the application.
     */
    reconnect(code: Code): void {
        const isFailure = code !== 'NONE' || !this.isAttached;
        if (isFailure) {
            this.regions.onFailure(this.region, code === 'REGION_CUT');
        }
        const others = (this.failures % 3 === 2 ? this.#given : this.nodes).filter(({ url }) => url !== this.#url);
        const next = others.find(({ nodeId }) => nodeId === this.#move?.nodeId) ?? this.regions.nearestOf(others);
        const longestMs = this.isAttached ? code === 'NODE_STOPPING' ? STOP_SPREAD_MS : RETRY_MIN_MS :
            Math.min(RETRY_MAX_MS, RETRY_MIN_MS * 2 ** this.failures++);
        const pauseMs = this.#move?.delayMs ?? longestMs * (this.isAttached ? Math.random() : (1 + Math.random()) / 2);
        this.#url = next && isFailure ? next.url : this.#url;
        if (!this.isAttached && this.#wasOpened) {
            this.#abandonedMs = [...this.#abandonedMs.slice(-3), performance.now()];
        }
        this.#move = undefined;
        this.close();
        this.#timer = setTimeout(() => this.connect(), pauseMs);
    }

    /** The close has no status, because that is no logout in any version. */
    close(): void {
        clearTimeout(this.#timer);
        clearInterval(this.#heartbeats);
        this.datagrams?.close();
        this.datagrams = undefined;
        drop(this.#socket);
        drop(this.#takeNearer());
        this.#socket = this.#senderId = undefined;
        this.#held = [];
        this.isAttached = false;
    }

    #listen(socket: WebSocket, isOpen: boolean): void {
        this.#wasOpened = isOpen;
        const onEnd = (): void => this.#wasOpened ? this.#onLoss() : this.#listener.onLoss(
            'CONNECTION_FAILED', `Cannot connect to ${this.#url}: the node is down, or its TLS does not match`);
        Object.assign(socket, {
            onopen: () => {
                this.#wasOpened = true;
                this.enter(encode('CheckIn', { sdkVersion: 1 }));
                this.#listener.onOpen();
            },
            onmessage: (event: MessageEvent<ArrayBuffer>) => this.#onFrame(new Uint8Array(event.data)),
            onerror: onEnd, // Node.js sends no close event after a failed handshake.
            onclose: onEnd
        });
    }

    /** A login does not wait for the list of nodes, so it may reach any region. A player with a seat stays there. */
    #onFrame(frame: Uint8Array): void {
        const message = decode(frame);
        if (message?.message === 'Welcome' && !this.#isRegionChosen) {
            this.#isRegionChosen = message.instanceId !== '0' ||
                !this.regions.isAwaited && !this.regions.nearerThan(this.region);
            if (!this.#isRegionChosen) {
                this.#listener.onKey(message);
                this.#held = [frame];
                return this.#chooseRegion();
            }
        }
        if (this.#held.length > 0) {
            this.#held.push(frame);
        } else {
            this.#read(message);
        }
    }

    /** Resumes in a nearer region, or passes the Welcome on. Later frames wait until the application has listeners. */
    #chooseRegion(): void {
        if (this.#held.length > 0 && !this.#isRegionChosen && !this.regions.isAwaited) {
            const url = this.regions.nearerThan(this.region);
            this.#isRegionChosen = true;
            if (url) {
                this.close();
                this.#url = url;
                this.connect();
            } else {
                this.#release();
            }
        }
    }

    #release(): void {
        const frame = this.#held.shift() as Uint8Array;
        this.replay(frame, () => this.#read(decode(frame)));
    }

    /** While the Welcome of a nearer node is on its way, the first connection is not missed. */
    #onLoss(): void {
        if (this.#nearer?.isResumed) {
            drop(this.#socket);
            this.#socket = undefined;
            this.#limitMove(NEARER_MS);
        } else {
            this.#listener.onLoss('NONE', 'The connection was lost');
        }
    }

    /** Resumes on a second connection, and plays on the first until Welcome. A move that fails changes nothing. */
    #approach(url: string | undefined): void {
        if (!url || url === this.#url || this.#nearer) {
            return;
        }
        const giveUp = (): void => {
            drop(this.#takeNearer());
            if (!this.#socket) {
                this.#onLoss();
            }
        };
        const socket: WebSocket = Object.assign(new this.#Socket(url), {
            binaryType: 'arraybuffer',
            onopen: async () => {
                const frame = await this.#listener.resumeFrame();
                if (this.#nearer?.socket === socket) {
                    this.#write(socket, frame);
                    this.#nearer.isResumed = this.#isUnsure = true;
                    this.#limitMove(WELCOME_MS); // Giving up now would cost the first connection too.
                }
            },
            onmessage: (event: MessageEvent<ArrayBuffer>) => {
                const message = decode(new Uint8Array(event.data));
                if (message?.message === 'Welcome') {
                    this.#takeNearer();
                    this.close();
                    [this.#socket, this.#url, this.#isUnsure, this.#move] = [socket, url, false, undefined];
                    this.#listen(socket, true);
                    this.#read(message);
                } else if (message?.message === 'Refused' || message?.message === 'Closing') {
                    giveUp();
                }
            },
            onerror: giveUp,
            onclose: giveUp
        });
        this.#nearer = { socket, giveUp };
        this.#limitMove(NEARER_MS);
    }

    #limitMove(withinMs: number): void {
        if (this.#nearer) {
            clearTimeout(this.#nearer.timer);
            this.#nearer.timer = setTimeout(this.#nearer.giveUp, withinMs);
        }
    }

    #takeNearer(): WebSocket | undefined {
        const nearer = this.#nearer;
        clearTimeout(nearer?.timer);
        this.#nearer = undefined;
        return nearer?.socket;
    }

    /** Only the connection's own messages show that it works. */
    #read(message: Message | undefined): void {
        const path = UNNUMBERED.test(message?.message ?? '') ? undefined : this.datagrams?.path;
        if (message?.message === 'Welcome') {
            this.#onWelcome(message);
        }
        this.#expectMessage(this.#silenceMaxMs);
        if (message?.message === 'SessionNumbering') {
            path?.onNumbering(message.nextSeq, message.lastDatagram);
        } else if (path?.onRead() !== false) {
            this.#receive(message);
        }
    }

    #onOffer(offer: Message<'DatagramsOffered'>): void {
        if (this.takesDatagrams && !this.datagrams) {
            const link: WebTransportLink = this.datagrams = new WebTransportLink(offer, this.#url, {
                write: frame => this.enter(frame),
                receive: frame => (this.#receive(decode(frame)), this.datagrams === link),
                onConnectionDead: () => this.#onLoss()
            });
        }
    }

    #receive(message: Message | undefined): void {
        if (message?.message === 'Closing' && this.isAttached && message.code === 'USER_MOVED' &&
            (this.#isUnsure || (this.#abandonedMs.pop() ?? -Infinity) > performance.now() - DOUBT_MS)) {
            this.#isUnsure = false;
            return this.#onLoss();
        }
        switch (message?.message) {
            case 'NearerNode': this.#approach(this.nodes.find(it => it.nodeId === message.nodeId)?.url); break;
            case 'SessionNodes': this.#onNodes(message); break;
            case 'MoveToNode': this.#move = message; break;
            case 'DatagramsOffered': this.#onOffer(message); break;
            case 'SessionHeartbeat': this.#onHeartbeat(message); break;
        }
        if (message) {
            this.#listener.onMessage(message);
        }
    }

    /** After wss:// no address without TLS is used, so that a key is never sent in clear text. */
    #onNodes({ senderNodeId, nodes, webSocketUrls, regions }: Message<'SessionNodes'>): void {
        const isSecure = (url: string): boolean => /^wss:/i.test(url);
        const listed = nodes.map(({ nodeId, host, webSocketPort }) => ({
            nodeId,
            ...regions.find(it => it.nodeId === nodeId),
            url: webSocketUrls.find(it => it.nodeId === nodeId)?.url ??
                `ws://${host.includes(':') ? `[${host}]` : host}:${webSocketPort}/`
        })).filter(({ url }) => isSecure(url) || !isSecure(this.#url));
        this.#senderId = senderNodeId;
        if (listed.length > 0) {
            this.regions.onList(this.nodes = listed);
        }
    }

    #onWelcome({ heartbeatMs }: Message<'Welcome'>): void {
        const beat = (): void => this.send('PlayerHeartbeat', { clientNs: Math.ceil(performance.now() * 1e3) });
        this.isAttached = true;
        this.failures = 0;
        this.regions.failures.clear();
        this.#silenceMaxMs = SILENT_HEARTBEATS_MAX * heartbeatMs;
        this.#heartbeats = setInterval(beat, heartbeatMs / 2);
        beat();
    }

    /** The node returns the number unread, so it can be microseconds, which never pass 2^53. */
    #onHeartbeat({ clientNs, serverMs }: Message<'SessionHeartbeat'>): void {
        if (clientNs > 0) {
            const roundTripMs = this.roundTripMs = Math.max(0, performance.now() - clientNs / 1e3);
            const offsetMs = (serverMs || Date.now()) + roundTripMs / 2 - performance.now();
            this.#clock = [...this.#clock.slice(1 - CLOCK_SAMPLES), { roundTripMs, offsetMs }];
        }
    }

    #expectMessage(withinMs: number): void {
        this.#silenceMaxMs = withinMs;
        clearTimeout(this.#timer);
        this.#timer = setTimeout(
            () => this.#listener.onLoss('NONE', `${this.#url} has sent nothing for ${withinMs} ms`), withinMs);
    }
}
