// The regions of the session nodes: the round trip to each, and the order in which a player tries them.

import { decode, encode } from './codec.js';
import { drop, type LocatedNode } from './session-node.js';

const SAMPLES = 3;
const STEP_MS = 2_000;
const WAIT_MS = 1_000;
const PINNED_WAIT_MS = 2_000;
const ROUND_MS = 15_000;

/** Further regions wait for the next round, and further nodes of a region are not tried. */
const PROBES_MAX = 16;
const NODES_MAX = 3;

/** A region that is nearer by no more than this is not worth a move. */
const NOISE_MS = 10;
const UNKNOWN_MS = 10_000;
const PINNED_MS = -1_000;

/** After so many failed attempts a region follows all others. */
const ATTEMPTS_MAX = 2;

export class Regions {
    pinned?: string;
    readonly latencies = new Map<string, number>();

    /** The failed attempts in each region since the last Welcome. */
    readonly failures = new Map<string, number>();

    readonly #Socket: typeof WebSocket;
    readonly #onMeasured: () => void;
    /** The function that stops the probe of each region. */
    readonly #probes = new Map<string, () => void>();
    #nodes: LocatedNode[] = [];
    #roundMs?: number;

    /** @param onMeasured is called at the end of each round. */
    constructor(Socket: typeof WebSocket, onMeasured: () => void) {
        this.#Socket = Socket;
        this.#onMeasured = onMeasured;
    }

    /** True while a first login waits for the measurement. */
    get isAwaited(): boolean {
        return this.#probes.size > 0 &&
            performance.now() - (this.#roundMs ?? 0) < (this.#probes.has(this.pinned ?? '') ? PINNED_WAIT_MS : WAIT_MS);
    }

    /** A region that appears later waits for the next round, since all clients receive that list at once. */
    onList(nodes: LocatedNode[]): void {
        this.#nodes = nodes;
        this.latencies.forEach((_, region) => this.#nodesOf(region).length || this.latencies.delete(region));
        if (this.#roundMs === undefined) {
            this.#beginRound();
        }
    }

    poll(): void {
        if (this.#probes.size === 0 && performance.now() - (this.#roundMs ?? Infinity) >= ROUND_MS) {
            this.#beginRound();
        }
    }

    close(): void {
        this.#probes.forEach(stop => stop());
    }

    onFailure(region: string, isCut: boolean): void {
        const attempts = isCut || this.#nodesOf(region).length === 1 ? ATTEMPTS_MAX : 1;
        this.failures.set(region, (this.failures.get(region) ?? 0) + attempts);
    }

    /** Returns a random node of the nearest region that has not failed. */
    nearestOf(nodes: LocatedNode[]): LocatedNode | undefined {
        const least = Math.min(...nodes.map(({ region }) => this.#rank(region)));
        const nearest = nodes.filter(({ region }) => this.#rank(region) === least);
        return nearest[Math.floor(Math.random() * nearest.length)];
    }

    /** Returns the address of a node that is worth a move. */
    nearerThan(present: string): string | undefined {
        const { url, region } = this.nearestOf(this.#nodes) ?? {};
        return this.#rank(region) + NOISE_MS < this.#rank(present) &&
            this.#distanceMs(region) < this.#distanceMs(present) ? url : undefined;
    }

    #rank(region = ''): number {
        return Math.floor((this.failures.get(region) ?? 0) / ATTEMPTS_MAX) * 2 * UNKNOWN_MS + this.#distanceMs(region);
    }

    /** A pinned region is the nearest, if it has replied. */
    #distanceMs(region = ''): number {
        const ms = this.latencies.get(region);
        return ms === undefined ? UNKNOWN_MS : region === this.pinned ? PINNED_MS : ms;
    }

    #nodesOf(region: string): LocatedNode[] {
        return this.#nodes.filter(node => node.region === region);
    }

    /** Measures the regions that have no round trip. */
    #beginRound(): void {
        const names = [...new Set(this.#nodes.flatMap(({ region }) => region || []))];
        this.#roundMs = performance.now();
        names.filter(it => names.length > 1 && !this.latencies.has(it)).slice(0, PROBES_MAX)
            .forEach(region => this.#probe(region, this.#nodesOf(region), NODES_MAX));
        if (this.#probes.size === 0) {
            this.#onMeasured();
        }
    }

    /** Sends heartbeats on a connection without a login. If a node gives no sample, another one is tried. */
    #probe(region: string, nodes: LocatedNode[], attempts: number): void {
        const [{ url }] = nodes.splice(Math.floor(Math.random() * nodes.length), 1);
        let [samples, sentMs] = [0, 0];
        let socket: WebSocket | undefined;
        const stop = (): void => {
            clearTimeout(timer);
            drop(socket);
            this.#probes.delete(region);
        };
        const end = (): void => {
            stop();
            if (samples === 0 && attempts > 1 && nodes.length > 0) {
                this.#probe(region, nodes, attempts - 1);
            } else if (this.#probes.size === 0) {
                this.#onMeasured();
            }
        };
        const send = (): void => {
            clearTimeout(timer);
            [timer, sentMs] = [setTimeout(end, STEP_MS), performance.now()];
            socket?.send(encode('PlayerHeartbeat', { clientNs: 1 }) as Uint8Array<ArrayBuffer>);
        };
        const onmessage = (event: MessageEvent<ArrayBuffer>): void => {
            const message = decode(new Uint8Array(event.data));
            // The node's own heartbeats have no clientNs.
            if (message?.message === 'SessionHeartbeat' && message.clientNs) {
                const ms = Math.round(performance.now() - sentMs);
                this.latencies.set(region, Math.min(ms, this.latencies.get(region) ?? ms));
                (++samples < SAMPLES ? send : end)();
            }
        };
        let timer = setTimeout(end, STEP_MS);
        this.#probes.set(region, stop);
        try {
            socket = Object.assign(new this.#Socket(url),
                { binaryType: 'arraybuffer', onopen: send, onmessage, onerror: end, onclose: end });
        } catch {
            // A browser throws for an address that it forbids. The timer ends this attempt.
        }
    }
}
