import { bytesOf, type Bytes, type Message } from './codec.js';
import { Emitter } from './emitter.js';
import type { SeatReason } from './generated/protocol.js';
import { Deferred, Refusal } from './refusal.js';
import type { Seat } from './seat.js';
import type { Session } from './session.js';
import { compare } from './typed/entities.js';
import { Mirror } from './typed/mirror.js';
import { gameMismatch, parseGame } from './typed/shape.js';
import { Timeline } from './typed/timeline.js';
import { fieldOf } from './typed/values.js';

const INPUT_BYTES_MAX = 4_096;
const ACK_MS = 250;

/** The types of a game, as `muster generate` writes them. */
export interface TypedGame<S, I, E> {
    readonly name: string;
    readonly ticksPerSecond: number;
    readonly shape: string;

    /** Generated types have it, so that they do not compile with an SDK that cannot read them. */
    readonly format?: 2;

    /** Never set; only the compiler uses it. */
    readonly types?: { state: S, inputs: I, events: E };
}

/** A typed game, or the name of a game of bytes. */
export type Game<S, I, E> = TypedGame<S, I, E> | string;

export interface Closing {
    reason: SeatReason;

    /** From the game or the operator, or empty. */
    text: string;
}

export interface EntityListener<T> {
    add?(entity: T, id: number): void;
    change?(entity: T, id: number, before: T): void;
    remove?(entity: T, id: number): void;
}

type RoomEvents<S, E> = { [K in keyof E]: [event: E[K]] } & {
    state: [state: S, tick: number],
    InputRefused: [event: { reason: string }]
};

/** The events and states that are not typed, each with its tick. */
export class RawRoom extends Emitter<{
    event: [bytes: Uint8Array, tick: number], state: [key: number, bytes: Uint8Array, tick: number]
}> {
    /** The newest state of each key. */
    readonly states = new Map<number, Uint8Array>();

    /** @internal */
    constructor(private readonly seat: Seat) {
        super();
    }

    /** Sends bytes to the game. Returns false as `Room.send` does. */
    send(input: Bytes): boolean {
        const bytes = bytesOf(input).slice();
        if (bytes.length > INPUT_BYTES_MAX) {
            throw new RangeError(`an input has at most ${INPUT_BYTES_MAX} bytes, not ${bytes.length}`);
        }
        return this.seat.add(bytes);
    }
}

/** The seat of the player in one instance of a game. It survives lost connections and the failure of its node. */
export class Room<S = undefined, I = object, E = object> extends Emitter<RoomEvents<S, E>> {
    readonly raw: RawRoom;

    /** Resolves when the seat is gone, after all events of the game. */
    readonly closed: Promise<Closing>;

    /** How far `smooth` is behind the newest state: by default two ticks. */
    delayMs = 0;

    readonly #session: Session;
    readonly #seat: Seat;
    readonly #ready = new Deferred<this>();
    readonly #mirror = new Mirror({
        onShape: () => this.#checkTypes(),
        onState: (state, tick) => this.#onState(state as S, tick),
        onEvent: (name, fields) => this.#fire(name, fields)
    });
    #game?: TypedGame<S, I, E>;
    #timeline?: Timeline<S>;
    #shownTick = Infinity;
    #sentMs = 0;
    #isClosed = false;
    #unread?: Message<'Output' | 'State'>[] = [];

    /** What arrives before the application has the room waits here, so that its listeners miss nothing. */
    #held?: (() => void)[] = [];

    /** @internal */
    constructor(session: Session, seat: Seat) {
        super();
        this.#session = session;
        this.#seat = seat;
        this.raw = new RawRoom(seat);
        this.closed = new Promise(resolve => seat.on('closed', ({ reason, text }) => {
            this.#ready.reject(new Refusal('NOT_SEATED', text || `The seat was closed: ${reason}`));
            this.#isClosed = true;
            this.#mirror.release(Infinity);
            this.#deliver(() => resolve({ reason, text }));
            this.#release();
        }));
        seat.on('output', output => this.#receive(output));
        seat.on('state', state => this.#receive(state));
        seat.on('poll', () => this.#acknowledge());
        seat.reportTick = () => this.#mirror.reportTick();
    }

    get id(): string {
        return this.#seat.instanceId;
    }

    get game(): string {
        return this.#seat.gameType;
    }

    /** The number of the seat, from 0. */
    get seat(): number {
        return this.#seat.index;
    }

    get seatsMax(): number {
        return this.#seat.seatsMax;
    }

    get isSpectator(): boolean {
        return this.#seat.isSpectator;
    }

    /** The code with which others join, or empty. */
    get code(): string {
        return this.#seat.code;
    }

    /** The newest state. Each is a new object, in which the parts that have not changed are the same objects. */
    get state(): S {
        return this.#mirror.state as S;
    }

    /** The number of inputs that the game has not acknowledged yet. */
    get inputsPending(): number {
        return this.#seat.inputs.length;
    }

    /** The tick of `state`. */
    get tick(): number {
        return this.#mirror.tick;
    }

    /**
     * Returns this room with the types of its game, once it has its state. Add listeners at once: they get all that
     * has arrived so far. Rejects with TYPES_MISMATCH if the game lacks something that the types have.
     */
    async as<S2 = undefined, I2 = object, E2 = object>(game: Game<S2, I2, E2>): Promise<Room<S2, I2, E2>> {
        const room = this as unknown as Room<S2, I2, E2>;
        if ((typeof game === 'string' ? game : game.name) !== this.game) {
            throw new Refusal('TYPES_MISMATCH', `The room is of the game ${this.game}`);
        }
        room.#follow(game);
        if (this.#game && typeof game !== 'string') {
            await this.#ready.promise;
        }
        this.#release();
        return room;
    }

    /**
     * Sends an input, which the game applies once. Without a connection it waits for the next one.
     *
     * @returns false if 256 inputs wait, or if the player spectates or has left.
     * @throws RangeError if the values are outside the limits that the game declares.
     */
    send<K extends keyof I & string>(name: K, values: I[K]): boolean {
        this.#sentMs = performance.now();
        const ticksBehind = Math.max(0, Math.round(this.tick - this.#shownTick));
        return this.#seat.add(this.#mirror.input(name, values, ticksBehind), { name, values });
    }

    /**
     * Follows some entities, beginning with those that exist. Another entity with the same id is a removal
     * and an addition. Returns the function that stops following.
     */
    watch<T>(select: (state: S) => ReadonlyMap<number, T>, listener: EntityListener<T>): () => void {
        let known: ReadonlyMap<number, T> = new Map();
        const update = (): void => compare(known, known = select(this.state), listener);
        update();
        return this.on('state', update);
    }

    /**
     * Returns a number as it was `delayMs` ago, between two states. Call it for each frame, to draw other players.
     * Later inputs tell the game which tick was shown, for its lag compensation.
     */
    smooth(select: (state: S) => number | undefined): number | undefined {
        this.#shownTick = this.#timeline?.tickAt(performance.now() - this.delayMs) ?? Infinity;
        return this.#timeline?.valueAt(this.#shownTick, select);
    }

    /**
     * Returns the player's own entity as it will be after the inputs that are still under way. Each new state of the
     * game replaces the guess, so a wrong one corrects itself.
     *
     * @param steps for each input that moves the entity, what the game does. A step returns a new object.
     */
    predict<T>(select: (state: S) => T | undefined, steps: { [K in keyof I]?: (entity: T, values: I[K]) => T }):
        T | undefined {
        return this.#seat.inputs.reduce((entity, { note }) => {
            const { name, values } = (note ?? {}) as { name: keyof I, values: never };
            return entity === undefined ? entity : fieldOf(steps, name)?.call(steps, entity, values) ?? entity;
        }, select(this.state));
    }

    /** Gives up the seat. The game gets all earlier inputs first, and the listeners all events. */
    async leave(): Promise<void> {
        if (this.#session.seat === this.#seat) {
            this.#seat.isLeaving = true;
            await this.#session.request('Leave', { instanceId: this.id }).catch((refusal: Refusal) => {
                if (this.#session.seat === this.#seat) {
                    this.#seat.isLeaving = false;
                    throw refusal;
                }
            });
        }
    }

    #follow(game: Game<S, I, E>): void {
        const unread = this.#unread;
        this.#unread = undefined;
        if (unread && typeof game !== 'string') {
            this.#game = game;
            this.delayMs = 2_000 / game.ticksPerSecond;
            this.#timeline = new Timeline(game.ticksPerSecond / 1_000);
        }
        unread?.forEach(packet => this.#receive(packet));
        this.#mirror.release(this.#isClosed ? Infinity : undefined);
    }

    #checkTypes(): void {
        const actual = this.#mirror.shape;
        const expected = this.#game && parseGame(this.#game.shape);
        const difference = actual && expected && gameMismatch(expected, actual);
        if (difference) {
            this.#ready.reject(
                new Refusal('TYPES_MISMATCH', `${difference}; generate the types of ${this.game} again`));
        }
    }

    #onState(state: S, tick: number): void {
        this.#timeline?.add(tick, state, performance.now());
        this.#ready.resolve(this);
        if (!this.#held) {
            this.#fire('state', state, tick);
        }
    }

    /** A game of bytes may send anything. So what arrives is kept unread until the application names the game. */
    #receive(packet: Message<'Output' | 'State'>): void {
        const { payload, tick } = packet;
        if (this.#unread) {
            this.#unread = this.#unread.filter(it => !('key' in it && 'key' in packet && it.key === packet.key));
            this.#unread.push(packet);
        } else if (packet.message === 'Output') {
            const deliverRaw = (): void => this.#deliver(() => this.raw.emit('event', payload, tick));
            if (this.#game) {
                this.#mirror.onEvent(payload, deliverRaw);
            } else {
                deliverRaw();
            }
        } else if (!this.#game || !this.#mirror.onState(packet.key, payload)) {
            this.raw.states.set(packet.key, payload);
            this.#deliver(() => this.raw.emit('state', packet.key, payload, tick));
        }
    }

    #acknowledge(): void {
        if (this.#mirror.isBehind && !this.isSpectator && performance.now() - this.#sentMs >= ACK_MS &&
            this.#seat.inputs.length === 0) {
            this.#sentMs = performance.now();
            this.#seat.add(this.#mirror.input());
        }
    }

    #fire(name: string, ...values: unknown[]): void {
        this.#deliver(() => (this.emit as (name: string, ...values: unknown[]) => void)(name, ...values));
    }

    #deliver(call: () => unknown): void {
        if (this.#held) {
            this.#held.push(call);
        } else {
            call();
        }
    }

    /** A timer runs after the code that has awaited the room. */
    #release(): void {
        setTimeout(() => {
            const held = this.#held;
            this.#held = undefined;
            held?.forEach(call => call());
        });
    }
}
