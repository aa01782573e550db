// Paints the tiles of a map once, at half its size.

import { newCanvas, PALETTE } from './art.js';
import { TILE, type TileMap } from './maps.js';

const SIZE = TILE / 2;

export interface Theme {
    name: string;

    /** The stone from dark to light, and the liquid in the pits likewise. */
    stone: string[];
    liquid: string[];

    /** The light where no lamp is, and that of the pits. */
    ambient: number;
    glow: number;
}

export const DUSK: Theme = {
    name: 'Emberfall', stone: ['#2a2840', '#44486a', '#565c80', '#646b90', '#8890b0'],
    liquid: ['#1c4f92', '#2474bc', '#8cdcf5'], ambient: 0x9490c4, glow: 0x081420
};

export const DEPTHS: Theme[] = [{
    name: 'The Crypt', stone: ['#1c1a2e', '#383a58', '#4c5072', '#565b80', '#7a82a6'],
    liquid: ['#143c78', '#1c68b0', '#6cd0f5'], ambient: 0x7c78a4, glow: 0x0c2440
}, {
    name: 'The Sunken Halls', stone: ['#141e26', '#2e4248', '#44585c', '#4e6464', '#78948c'],
    liquid: ['#14585c', '#1c8880', '#90f0c8'], ambient: 0x808c9c, glow: 0x102420
}, {
    name: 'The Furnace', stone: ['#201620', '#40323c', '#56444c', '#625054', '#907468'],
    liquid: ['#b82c24', '#f0681e', '#ffe060'], ambient: 0x887c90, glow: 0x381c08
}];

/** Returns a number from 0 to 1 that depends only on its arguments, so a map always looks the same. */
function noise(x: number, y: number, salt = 0): number {
    const wave = Math.sin(x * 127.1 + y * 311.7 + salt * 74.7) * 43_758.5;
    return wave - Math.floor(wave);
}

export function paintScenery(map: TileMap, { stone, liquid }: Theme): HTMLCanvasElement {
    const pen = newCanvas(map.columns * SIZE, map.rows * SIZE);
    let [column, row] = [0, 0];
    const box = (colour: string, x = 0, y = 0, width = SIZE, height = SIZE): void => {
        pen.fillStyle = PALETTE[colour] ?? colour;
        pen.fillRect(column * SIZE + x, row * SIZE + y, width, height);
    };
    const beside = (dx: number, dy: number): string => map.typeAt(column + dx, row + dy);
    const random = (salt: number, bound = 1): number => noise(column, row, salt) * bound;
    const specks = (colour: string, count: number, width = 1, height = 1): void => {
        for (let i = count; i < 2 * count; i++) {
            box(colour, Math.floor(random(i, SIZE - width)), Math.floor(random(-i, SIZE - height)), width, height);
        }
    };

    /** Draws a line along each side at which the tile meets another kind. */
    const edges = (colour: string, width: number, isSame = (type: string): boolean => type === beside(0, 0)): void =>
        [[0, -1], [0, 1], [-1, 0], [1, 0]].filter(([dx, dy]) => !isSame(beside(dx, dy))).forEach(([dx, dy]) => box(
            colour, dx > 0 ? SIZE - width : 0, dy > 0 ? SIZE - width : 0, dx ? width : SIZE, dy ? width : SIZE));
    const bricks = (colours: string[], top: number, height: number): void => {
        for (let y = top; y < SIZE; y += height) {
            for (let x = (y - top) / height % 2 * -4; x < SIZE; x += 8) {
                const [left, right] = [Math.max(0, x), Math.min(SIZE, x + 7)];
                box(colours[Math.floor(random(x + 9 * y, colours.length))], left, y, right - left, height - 1);
            }
        }
    };
    const disc = (colour: string, x: number, y: number, radius: number): void => {
        for (let dy = -radius; dy < radius; dy++) {
            const half = Math.round(Math.sqrt(radius ** 2 - (dy + 0.5) ** 2));
            box(colour, x - half, y + dy, 2 * half, 1);
        }
    };

    const ground: Record<string, () => void> = {
        floor() {
            box(stone[1]);
            const size = random(1) < 0.2 ? 8 : SIZE;
            for (let i = 0; i < (SIZE / size) ** 2; i++) {
                box(stone[random(i + 2) < 0.6 ? 2 : 3], i % 2 * size, (i >> 1) * size, size - 1, size - 1);
            }
            box('#ffffff10', 0, 0, SIZE - 1, 1);
            specks(stone[1], Math.floor(random(7, 4)), 2);
            if (random(8) < 0.05) {
                [[4, 9, 6, 1], [3, 8, 1, 3], [10, 8, 1, 3]].forEach(part => box(stone[4], ...part));
            } else if (random(8) < 0.16) {
                [[3, 4, 3, 1], [6, 5, 1, 3], [7, 8, 3, 1], [10, 9, 1, 2]].forEach(part => box(stone[1], ...part));
            }
        },
        carpet() {
            box('#48244c');
            [[7, 5, 2, 6], [5, 7, 6, 2]].forEach(part => box('P', ...part));
            edges('n', 2);
            edges('m', 1);
        },
        pit() {
            box(liquid[1]);
            specks(liquid[0], 3, 4);
            specks(liquid[2], 1, 3);
            if (beside(0, -1) !== 'pit') {
                box(liquid[0], 0, 0, SIZE, 8);
                box(stone[1], 0, 0, SIZE, 5);
            }
            edges(stone[4], 1);
        },
        wall() {
            box(stone[0]);
            if (beside(0, 1) === 'wall') {
                bricks(['#ffffff08', '#ffffff0e', '#ffffff04'], 0, 8);
                edges(stone[3], 2);
            } else {
                bricks([stone[2], stone[3], stone[3]], 0, 4);
                box(stone[4], 0, 0, SIZE, 2);
                box('#00000040', 0, 11, SIZE, 5);
            }
        },
        grass() {
            box(random(1) < 0.5 ? '#3f8450' : '#3d804f');
            specks('#34704a', 5, 1, 2);
            specks('#58a058', 3, 1, 2);
            specks(['Y', 'w', 'p'][Math.floor(random(2, 3))], random(3) < 0.14 ? 2 : 0);
        },
        road() {
            box('#75645e');
            bricks(['#a08c78', '#94826f', '#aa9880'], 0, 4);
            edges('#34704a', 1, type => type !== 'grass');
        },
        tree: () => ground.grass(),
        roof() {
            box('m');
            bricks(column < map.columns / 2 ? ['R', '#b83c40'] : ['B', '#2864a8'], 0, 4);
            edges('k', 1);
        },
        house() {
            box('t');
            box('N', 0, 0, 1);
            edges('N', 2);
            if (beside(0, 1) === 'house') {
                box('#00000050', 0, 0, SIZE, 4);
            } else if ([-2, 2].every(dx => beside(dx, 0) === 'house')) {
                box('m', 2, 0, 13);
                box('n', 4, 2, 9, 14);
                box('Y', 11, 9, 1, 1);
            } else if ([-1, 1].every(dx => beside(dx, 0) === 'house')) {
                box('m', 4, 0, 9, 10);
                [5, 9].forEach(x => [1, 5].forEach(y => box('Y', x, y, 3, 3)));
            }
        }
    };
    const crown = (): void => {
        const [x, y] = [7 + Math.floor(random(1, 3)), 1 + Math.floor(random(2, 4))];
        disc('#00000038', x + 1, 11, 8);
        box('m', x - 2, 8, 4, 7);
        disc('#173c38', x, y, 11);
        disc('F', x - 1, y - 2, 9);
        disc(random(3) < 0.3 ? '#3a8048' : '#2f7448', x - 2, y - 4, 6);
        box('E', x - 5, y - 7, 3, 2);
    };

    for (const isAbove of [false, true]) {
        for (row = 0; row < map.rows; row++) {
            for (column = 0; column < map.columns; column++) {
                const type = beside(0, 0);
                if (!isAbove) {
                    ground[type]?.();
                } else if (type === 'tree') {
                    crown();
                } else if (!/wall|house/.test(type) && /wall|house/.test(beside(0, -1))) {
                    box('#00000048', 0, 0, SIZE, 4);
                }
            }
        }
    }
    return pen.canvas;
}
