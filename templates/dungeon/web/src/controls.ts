// The keyboard and the mouse, and the clock by which inputs are sent.

import { element } from './dom.js';
import type { Point } from './maps.js';
import { HEIGHT, WIDTH } from './scene.js';
import type { Move } from './walk.js';

const CATCH_UP_TICKS_MAX = 4;

const held = new Set<string>();

/** A tap between two ticks counts in the next tick. */
const tapped = new Set<string>();

export const pointer: Point = { x: WIDTH / 2, y: 0 };

function press(code: string): void {
    held.add(code);
    tapped.add(code);
}

export function isTyping(): boolean {
    return document.activeElement instanceof HTMLInputElement;
}

addEventListener('keydown', event => isTyping() || press(event.code));
addEventListener('keyup', event => held.delete(event.code));
addEventListener('blur', () => held.clear());
addEventListener('mouseup', event => held.delete('Mouse' + event.button));
element('view').onmousedown = event => press('Mouse' + event.button);
element('frame').oncontextmenu = event => event.target instanceof HTMLInputElement;
addEventListener('mousemove', ({ clientX, clientY }) => {
    const { left, top, width, height } = element('view').getBoundingClientRect();
    Object.assign(pointer, { x: (clientX - left) * WIDTH / width, y: (clientY - top) * HEIGHT / height });
});

export function isDown(...codes: string[]): boolean {
    return codes.some(code => held.has(code) || tapped.has(code));
}

export function readMove(): Move {
    return {
        dx: Number(isDown('KeyD', 'ArrowRight')) - Number(isDown('KeyA', 'ArrowLeft')),
        dy: Number(isDown('KeyS', 'ArrowDown')) - Number(isDown('KeyW', 'ArrowUp')),
        isRolling: isDown('Space', 'ShiftLeft')
    };
}

/** Calls a function once for each tick, also after a slow frame. Returns the function that stops that. */
export function eachTick(ticksPerSecond: number, send: () => void): () => void {
    const tickMs = 1_000 / ticksPerSecond;
    let dueMs = performance.now();
    tapped.clear();
    const timer = setInterval(() => {
        const nowMs = performance.now();
        for (dueMs = Math.max(dueMs, nowMs - CATCH_UP_TICKS_MAX * tickMs); dueMs <= nowMs; dueMs += tickMs) {
            send();
            tapped.clear();
        }
    }, tickMs / 4);
    return () => clearInterval(timer);
}
