// The WebTransport session beside a connection. While there is none, the path finds its datagrams lost.

import type { Message } from './codec.js';
import { DatagramPath, type PathEnd } from './datagram-path.js';

const POLL_MS = 20;
const HASH_BYTES = 32;
const RETRY_MIN_MS = 1_000;
const RETRY_MAX_MS = 60_000;
const LOOPBACK = /^(localhost|127\..*|\[?::1]?)$/;

/** Safari has only the method. */
type Datagrams = WebTransportDatagramDuplexStream & { createWritable?(): WritableStream };

type LinkEnd = Omit<PathEnd, 'transmit'> & { onConnectionDead(): void };

export class WebTransportLink {
    /** Undefined until the first session is open. */
    path?: DatagramPath;

    readonly #end: LinkEnd;
    #session?: WebTransport;
    #writer?: WritableStreamDefaultWriter;
    /** Goes before each datagram, until the node has replied in this session. */
    #secret?: Uint8Array;
    #timer?: ReturnType<typeof setInterval>;
    #isClosed = false;

    /** A browser would ask the player before a public page reaches the loopback address of a tunnelled node. */
    constructor(offer: Message<'DatagramsOffered'>, url: string, end: LinkEnd) {
        this.#end = end;
        if (globalThis.WebTransport && offer.certificateHashes.length > 0 &&
            (!LOOPBACK.test(offer.host) || LOOPBACK.test(new URL(url).hostname))) {
            void this.#run(offer);
        }
    }

    close(): void {
        this.#isClosed = true;
        this.path = undefined;
        clearInterval(this.#timer);
        this.#session?.close();
    }

    async #run({ host, port, secret, certificateHashes }: Message<'DatagramsOffered'>): Promise<void> {
        const serverCertificateHashes = [0, HASH_BYTES]
            .map(at => ({ algorithm: 'sha-256', value: certificateHashes.slice(at, at + HASH_BYTES) }));
        for (let pauseMs = RETRY_MIN_MS; !this.#isClosed; pauseMs = Math.min(RETRY_MAX_MS, 2 * pauseMs)) {
            this.#secret = secret;
            try {
                this.#session = new WebTransport(
                    `https://${host.includes(':') ? `[${host}]` : host}:${port}`, { serverCertificateHashes });
                await Promise.all([this.#session.closed, this.#serve(this.#session)]);
            } catch {
                // Play goes on over the connection.
            }
            // A browser ends a working session when its address changes.
            pauseMs = this.#writer ? RETRY_MIN_MS / 8 : pauseMs;
            this.#session?.close();
            this.#session = this.#writer = undefined;
            await new Promise(resolve => setTimeout(resolve, pauseMs));
        }
    }

    async #serve(session: WebTransport): Promise<void> {
        await session.ready;
        const datagrams: Datagrams = session.datagrams;
        const reader = datagrams.readable.getReader() as ReadableStreamDefaultReader<Uint8Array>;
        this.#writer = (datagrams.createWritable?.() ?? datagrams.writable).getWriter();
        this.#transmit();
        if (!this.path && !this.#isClosed) {
            this.path = new DatagramPath(
                { ...this.#end, transmit: body => this.#transmit(body) }, datagrams.maxDatagramSize);
            this.#timer = setInterval(() => this.path?.poll(), POLL_MS);
        }
        // Timers are slow in a hidden tab, so each datagram polls too.
        for (let read = await reader.read(); read.value; read = await reader.read()) {
            this.#secret = undefined;
            this.path?.onDatagram(read.value);
            this.path?.poll();
            if (this.path?.isConnectionDead) {
                this.#end.onConnectionDead();
            }
        }
    }

    #transmit(body?: Uint8Array): void {
        for (const datagram of [this.#secret, body]) {
            if (datagram) {
                this.#writer?.write(datagram).catch(() => undefined);
            }
        }
    }
}
