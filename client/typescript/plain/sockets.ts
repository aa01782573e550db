import { Refusal } from '../src/refusal.js';

const OPEN = 1;

interface SocketListener {
    /** @param apply passes the frame to the SDK. */
    onFrame(frame: Uint8Array, apply: () => void): void;
    onTlsMismatch(sentence: string): void;
}

type SdkSocket = Pick<WebSocket, 'readyState' | 'send' | 'close'> &
    Partial<Record<'onopen' | 'onmessage' | 'onclose', (event?: Event) => void>>;

/** Opens the WebSockets of the SDK. It shows their frames to the player, and finds out why a handshake fails. */
export class Sockets {
    /** The address of the last attempt. */
    url = '';

    /** The sockets that the SDK has not closed. */
    count = 0;

    /** The class that the SDK takes for WebSocket. */
    readonly Socket: typeof WebSocket;

    #wasOpen = false;
    #probe?: WebSocket;

    constructor(private readonly listener: SocketListener) {
        const open = (url: string): SdkSocket => this.#open(url);
        this.Socket = Object.assign(function (url: string) { return open(url); }, { OPEN }) as never;
    }

    /** Returns the possible causes of a failed handshake, which WebSocket hides. */
    explainFailure(): string {
        const isSecure = /^wss:/i.test(this.url);
        if (!isSecure && !this.#wasOpen && !this.#probe) {
            this.#probeTls();
        }
        const causes = isSecure ? 'does not use TLS, or has a certificate that is not trusted' : 'or requires wss://';
        return `Cannot connect to ${this.url}: the node is down, ${causes}`;
    }

    close(): void {
        this.#probe?.close();
    }

    #open(url: string): SdkSocket {
        let real: WebSocket | undefined;
        const onEnd = (): void => socket.onclose?.();
        const socket: SdkSocket = {
            get readyState() { return real && real.readyState === WebSocket.OPEN ? OPEN : 0; },
            send: frame => real?.send(frame),
            close: () => {
                this.count--;
                real?.close();
            }
        };
        try {
            real = Object.assign(new WebSocket(url), {
                binaryType: 'arraybuffer',
                onopen: () => {
                    this.#wasOpen = true;
                    socket.onopen?.();
                },
                onmessage: (event: MessageEvent<ArrayBuffer>) =>
                    this.listener.onFrame(new Uint8Array(event.data), () => socket.onmessage?.(event)),
                onerror: onEnd,
                onclose: onEnd
            });
        } catch (error) {
            // Only the address of the page throws. An unusable address of a node is a failed attempt.
            if (!this.url) {
                throw (error as Error).name === 'SecurityError' && /^ws:/i.test(url) ?
                    new Refusal('TLS_MISMATCH', `A page with https:// needs a wss:// address, not ${url}`) : error;
            }
            queueMicrotask(onEnd);
        }
        this.url = url;
        this.count++;
        return socket;
    }

    /** Finds out whether the port speaks TLS. There is no probe in the other direction, which would be a downgrade. */
    #probeTls(): void {
        const url = this.url.replace(/^ws:/i, 'wss:');
        this.#probe = Object.assign(new WebSocket(url), {
            onerror: () => this.#probe = undefined,
            onopen: () => this.#wasOpen ? this.close() :
                this.listener.onTlsMismatch(`The session node uses TLS: connect to ${url}`)
        });
    }
}
