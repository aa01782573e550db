// Short animations: sparks, numbers, waves and the swirl of a portal.

import type { Art } from './art.js';
import type { Point } from './maps.js';
import { scene } from './scene.js';

export function sparks({ x, y }: Point, tint: number, count: number, reach: number): void {
    const flights = Array.from({ length: count }, () => [Math.random() * 2 * Math.PI, reach * (0.3 + Math.random())]);
    scene.animate(420, part => flights.forEach(([angle, length]) => {
        const [far, size] = [length * (1 - (1 - part) ** 3), Math.ceil(5 * (1 - part))];
        const place = { x: x + Math.cos(angle) * far, y: y + Math.sin(angle) * far + 14 * part ** 2 };
        scene.box(place, size, size, { tint });
    }));
}

export function number({ x, y }: Point, value: number, tint: number): void {
    const [digits, drift] = [[...String(value)], 70 * Math.random() - 35];
    scene.animate(700, part => digits.forEach((digit, i) => scene.shine(Number(digit) as Art,
        { x: x + drift * (0.5 + part) + 8 * i - 4 * digits.length + 4, y: y - 24 - 26 * Math.sqrt(part) },
        { tint, alpha: Math.min(1, 3 - 3 * part), z: 9_999 })));
}

export function wave(place: Point, radius: number, tint: number): void {
    scene.animate(380, part => {
        scene.circle('ring', place, radius * (1 - 0.7 * (1 - part) ** 3), { tint, alpha: 1 - part * part });
        scene.light(place, 2 * radius, tint, 1 - part);
    });
}

export function drawPortal({ x, y }: Point, radius: number, tint: number): void {
    scene.circle('disc', { x, y }, radius, { tint: 0x16121f, scaleY: 1.2 });
    scene.circle('glow', { x, y }, 1.7 * radius, { tint, alpha: 0.6, scaleY: 1.2, z: 1 });
    scene.circle('ring', { x, y }, radius, { tint, scaleY: 1.2, z: 2 });
    for (let i = 0; i < 24; i++) {
        const part = (scene.nowMs / 1_800 + i / 24) % 1;
        const [angle, far] = [2.4 * i + 5 * part, radius * 1.2 * (1 - part)];
        scene.box({ x: x + Math.cos(angle) * far, y: y + 1.2 * Math.sin(angle) * far }, 3, 3, { alpha: part, z: 3 });
    }
    scene.light({ x, y: y + 20 }, 170, tint, 0.8);
}
