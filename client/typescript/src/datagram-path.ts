// The player's end of the datagrams beside a connection. docs/reference/datagrams.md has the rules and their reasons.

import { concat, encode } from './codec.js';

const HEADER_BYTES = 18;
const BODY_BYTES_MAX = 1_100;
const UNACKED_BYTES_MAX = 4_096;
const REPEAT_MS = 60;
const COPY_MS = 8;
const COPY_LOSS_MAX = 42;
const ACK_MS = 70;
const STALL_MS = 400;
const PROBE_MIN_MS = 200;
const PROBE_MAX_MS = 5_000;
const LOSS_MAX = 85;
const REPEATED_BYTES_PER_MS = 32;
const REPEAT_BURST_MS = 250;
const DELAY_MAX_MS = 120;
const HOLD_MIN_MS = 5_000;
const HOLD_MAX_MS = 80_000;
const SOON_MS = 10_000;
const DEAD_MS = 800;
const NUMBER_MAX = 2 ** 31 - UNACKED_BYTES_MAX;

export interface PathEnd {
    write(frame: Uint8Array): void;
    transmit(body: Uint8Array): void;

    /** Returns false if the connection is closed afterwards. */
    receive(frame: Uint8Array): boolean;
}

const bytesOf = (frames: Uint8Array[]): number => frames.reduce((sum, { length }) => sum + 2 + length, 0);

export class DatagramPath {
    isUp = false;
    /** True if datagrams pass but the connection does not, as after a change of the address. */
    isConnectionDead = false;

    readonly #end: PathEnd;
    readonly #bodyBytesMax: number;
    /** The latest messages. The first has the number after #base. */
    #unacked: Uint8Array[] = [];
    #base = 0;
    #acked = 0;
    #transmitted = 0;
    #secured = 0;
    #nextWritten = 1;
    #packet = 0;
    #downPacket = 0;
    #highest = 0;
    #received = 0;
    #nextRead = 0;
    #stalePacket = 0;
    #loss = 0;
    #peerLoss = 0;
    #progressMs = 0;
    #transmittedMs = 0;
    #repeatMs = 0;
    #repeatIntervalMs = 0;
    #repeatsPaidMs = 0;
    #timed?: { packet: number, sentMs: number };
    #shortestMs = Infinity;
    #lateSamples = 0;
    #fellBackMs = -Infinity;
    #holdMs = 0;
    #stuckMs = Infinity;
    #probeMs = 0;
    #probeIntervalMs = PROBE_MIN_MS;
    #ackMs = Infinity;

    /** A browser silently drops a datagram above its own limit, which is 1,024 bytes in Firefox. */
    constructor(end: PathEnd, datagramBytesMax = BODY_BYTES_MAX) {
        this.#end = end;
        this.#bodyBytesMax = Math.min(BODY_BYTES_MAX, datagramBytesMax);
        end.write(encode('PlayerNumbering', { nextSeq: 1 }));
    }

    get loss(): number {
        return Math.max(this.#loss, this.#peerLoss / 256);
    }

    get #last(): number {
        return this.#base + this.#unacked.length;
    }

    get #isUnusable(): boolean {
        return this.#peerLoss > LOSS_MAX || this.#lateSamples >= 2 ||
            performance.now() - this.#fellBackMs < this.#holdMs ||
            Math.max(this.#packet, this.#last, this.#received) >= NUMBER_MAX;
    }

    send(frame: Uint8Array, isPlay: boolean): void {
        this.#progressMs = this.#acked === this.#last ? performance.now() : this.#progressMs;
        this.#unacked.push(frame);
        const isQueued = this.isUp && HEADER_BYTES + bytesOf([frame]) <= this.#bodyBytesMax &&
            bytesOf(this.#unacked) <= UNACKED_BYTES_MAX;
        if (!isQueued || !isPlay || this.#acked < this.#base) {
            this.#secure();
        }
        if (!isQueued) {
            this.#removeUpTo(this.#last);
        }
    }

    poll(): void {
        const nowMs = performance.now();
        if (this.isUp && (this.#acked < this.#last && nowMs - this.#progressMs >= STALL_MS || this.#isUnusable)) {
            this.#secure();
            this.#holdMs = nowMs - this.#fellBackMs < this.#holdMs + SOON_MS ?
                Math.max(HOLD_MIN_MS, Math.min(HOLD_MAX_MS, 2 * this.#holdMs)) : this.#lateSamples && HOLD_MIN_MS;
            [this.isUp, this.#timed, this.#lateSamples, this.#fellBackMs] = [false, undefined, 0, nowMs];
            [this.#downPacket, this.#probeMs, this.#probeIntervalMs] = [this.#packet, 0, PROBE_MIN_MS];
        } else if (this.#secured < this.#last && (this.#transmitted < this.#last || nowMs >= this.#repeatMs)) {
            this.#transmitMessages(nowMs);
        }
        if (nowMs >= (this.isUp ? this.#transmittedMs + PROBE_MAX_MS : this.#probeMs)) {
            this.#probeMs = nowMs + this.#probeIntervalMs;
            this.#probeIntervalMs = Math.min(PROBE_MAX_MS, 2 * this.#probeIntervalMs);
            this.#transmit(0, [], 1);
        } else if (nowMs >= this.#ackMs) {
            this.#transmit(0, []);
        }
    }

    onNumbering(next: number, lastPacket: number): void {
        this.#stalePacket = next - 1 > this.#received ? lastPacket : this.#stalePacket;
        this.#nextRead = next;
        this.#received = Math.max(this.#received, next - 1);
    }

    /** Counts a numbered message on the connection. Returns false if a datagram has brought it before. */
    onRead(): boolean {
        if (this.#nextRead > 0) {
            if (this.#nextRead++ <= this.#received) {
                return false;
            }
            this.#received++;
            this.#acknowledgeWithin(this.isUp ? ACK_MS : Infinity);
        }
        return true;
    }

    /** QUIC has dropped forged and repeated datagrams. An overtaken datagram is dropped here. */
    onDatagram(body: Uint8Array): void {
        const view = new DataView(body.buffer, body.byteOffset);
        const [packet, echo, acked, first] = [0, 4, 8, 12].map(offset => view.getInt32(offset, true));
        if (packet <= this.#highest) {
            return;
        }
        const kept = (31 / 32) ** Math.min(packet - this.#highest - 1, 4);
        this.#loss = (1 - (1 - this.#loss) * kept) * 31 / 32;
        this.#highest = packet;
        this.#peerLoss = body[17];
        this.#progressMs = this.isUp ? this.#progressMs : performance.now();
        this.isUp ||= echo > this.#downPacket && !this.#isUnusable;
        this.#probeIntervalMs = this.#peerLoss > LOSS_MAX ? PROBE_MIN_MS : this.#probeIntervalMs;
        this.#onEcho(echo);
        this.#stuckMs = acked >= this.#base ? Infinity :
            Math.min(performance.now(), acked > this.#acked ? Infinity : this.#stuckMs);
        this.isConnectionDead = performance.now() - this.#stuckMs >= DEAD_MS;
        if (acked > this.#acked) {
            [this.#acked, this.#secured, this.#progressMs] = [acked, Math.max(this.#secured, acked), performance.now()];
            this.#removeUpTo(acked);
        }
        this.#acknowledgeWithin(body[16] & 1 ? 0 : body.length > HEADER_BYTES ? ACK_MS : Infinity);
        const isTaken = this.#nextRead > 0 && packet > this.#stalePacket;
        for (let at = HEADER_BYTES, number = first; at < body.length && isTaken; number++) {
            const frame = body.slice(at + 2, at += 2 + view.getUint16(at, true));
            if (number === this.#received + 1) {
                this.#received++;
                if (frame.length > 0 && !this.#end.receive(frame)) {
                    return;
                }
            }
        }
    }

    #acknowledgeWithin(delayMs: number): void {
        this.#ackMs = Math.min(this.#ackMs, performance.now() + delayMs);
    }

    #removeUpTo(number: number): void {
        this.#base += this.#unacked.splice(0, number - this.#base).length;
    }

    #secure(): void {
        for (const frame of this.#unacked.slice(this.#secured - this.#base)) {
            if (++this.#secured !== this.#nextWritten) {
                this.#end.write(encode('PlayerNumbering', { nextSeq: this.#secured }));
            }
            this.#nextWritten = this.#secured + 1;
            this.#end.write(frame);
        }
    }

    #onEcho(packet: number): void {
        if (this.#timed && packet >= this.#timed.packet) {
            const tookMs = performance.now() - this.#timed.sentMs;
            this.#lateSamples = tookMs - this.#shortestMs > DELAY_MAX_MS ? this.#lateSamples + 1 : 0;
            this.#shortestMs = Math.min(tookMs, (63 * this.#shortestMs + tookMs) / 64);
            this.#timed = undefined;
        }
    }

    #transmitMessages(nowMs: number): void {
        const repeated = Math.max(0, this.#transmitted - this.#base);
        const mayRepeat = this.#repeatsPaidMs - nowMs < REPEAT_BURST_MS;
        const isNew = this.#transmitted < this.#last;
        const isCopied = isNew && this.#peerLoss > 0 && this.#peerLoss <= COPY_LOSS_MAX;
        this.#timed ??= isNew ? { packet: this.#packet + 1, sentMs: nowMs } : undefined;
        this.#repeatIntervalMs = isNew ? REPEAT_MS : this.#repeatIntervalMs + REPEAT_MS / 2;
        this.#repeatMs = nowMs + (isCopied ? COPY_MS : this.#repeatIntervalMs);
        this.#repeatsPaidMs = Math.max(nowMs, this.#repeatsPaidMs) +
            (mayRepeat ? bytesOf(this.#unacked.slice(0, repeated)) / REPEATED_BYTES_PER_MS : 0);
        for (let from = mayRepeat ? 0 : repeated, to = from; from < this.#unacked.length; from = to) {
            while (to < this.#unacked.length &&
                HEADER_BYTES + bytesOf(this.#unacked.slice(from, to + 1)) <= this.#bodyBytesMax) {
                to++;
            }
            this.#transmit(this.#base + from + 1, this.#unacked.slice(from, to));
        }
        this.#transmitted = this.#last;
    }

    #transmit(first: number, frames: Uint8Array[], flags = 0): void {
        const header = new DataView(new ArrayBuffer(HEADER_BYTES));
        [++this.#packet, this.#highest, this.#received, first].forEach((it, i) => header.setInt32(4 * i, it, true));
        header.setUint8(16, flags);
        header.setUint8(17, this.#loss * 255);
        [this.#ackMs, this.#transmittedMs] = [Infinity, performance.now()];
        this.#end.transmit(concat([new Uint8Array(header.buffer),
            ...frames.flatMap(frame => [Uint8Array.of(frame.length, frame.length >> 8), frame])]));
    }
}
