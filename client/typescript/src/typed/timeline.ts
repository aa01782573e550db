// The recent states of a game, and the moment between two of them that a player is shown.

import { JUMP_BITS, traced } from './entities.js';

const STATES_MAX = 64;

/** The game sends nothing while nothing changes, so a change after a pause has taken at most so many ticks. */
const CHANGE_TICKS_MAX = 3;

/** The share by which the clock follows a state that comes late. It follows an early state at once. */
const LATE_WEIGHT = 0.02;

export class Timeline<S> {
    #states: { tick: number, state: S }[] = [];

    /** The tick that arrives at the time 0. */
    #offset = -Infinity;

    constructor(private readonly ticksPerMs: number) {}

    add(tick: number, state: S, nowMs: number): void {
        const offset = tick - nowMs * this.ticksPerMs;
        this.#offset = offset > this.#offset || this.#offset - offset > STATES_MAX ? offset :
            this.#offset + (offset - this.#offset) * LATE_WEIGHT;
        this.#states = [...this.#states.slice(1 - STATES_MAX), { tick, state }];
    }

    /** Returns the tick, with a fraction, whose state would arrive at a time. */
    tickAt(timeMs: number): number {
        return timeMs * this.ticksPerMs + this.#offset;
    }

    /**
     * Returns a number of the state at a tick. It never goes beyond the last state, across the jump of an entity, or
     * back to an earlier entity with the same id.
     */
    valueAt(tick: number, select: (state: S) => number | undefined): number | undefined {
        const later = this.#states.findIndex(it => it.tick > tick);
        const to = this.#states.at(later);
        const from = later > 0 ? this.#states[later - 1] : to;
        if (!from || !to) {
            return undefined;
        }
        const [[first, fromLives], [second, toLives], [last, lastLives]] =
            [from, to, this.#states[this.#states.length - 1]].map(({ state }) => traced(() => select(state)));
        const birthsOf = (lives: number[]): string => lives.map(life => life >>> JUMP_BITS).join();
        if (last !== undefined && birthsOf(toLives) !== birthsOf(lastLives)) {
            return last;
        }
        const ticks = Math.min(to.tick - from.tick, CHANGE_TICKS_MAX);
        if (first === undefined || second === undefined || ticks === 0 || birthsOf(fromLives) !== birthsOf(toLives)) {
            return second ?? first;
        }
        return fromLives.join() !== toLives.join() ? first :
            second - (second - first) * Math.min(1, (to.tick - tick) / ticks);
    }
}
