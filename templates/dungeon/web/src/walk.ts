// The rule of Walker.java. The page applies it to the inputs that are under way, so that a key acts at once.

import type { Point, TileMap } from './maps.js';

export const ROLL_STEPS = 5;
export const ROLL_WAIT_STEPS = 24;
const RADIUS = 10;

export interface Walker extends Point {
    rollWait: number;
}

export interface Move {
    dx: number;
    dy: number;
    isRolling: boolean;
}

export function isInRoll({ rollWait }: Walker): boolean {
    return rollWait > ROLL_WAIT_STEPS - ROLL_STEPS;
}

export function walk<T extends Walker>(map: TileMap, from: T, { dx, dy, isRolling }: Move): T {
    const beginsRoll = isRolling && from.rollWait === 0 && (dx !== 0 || dy !== 0);
    const to = { ...from, rollWait: beginsRoll ? ROLL_WAIT_STEPS : Math.max(0, from.rollWait - 1) };
    const pixels = (dx !== 0 && dy !== 0 ? 6 : 8) * (isInRoll(to) ? 5 : 2) / 2;
    for (let i = 0; i < pixels; i++) {
        to.x += map.fits(to.x + dx, to.y, RADIUS) ? dx : 0;
        to.y += map.fits(to.x, to.y + dy, RADIUS) ? dy : 0;
    }
    return to;
}
