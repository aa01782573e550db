// The maps, from the same files of Tiled that the game reads.

import { readTiled, type Contents } from './tiled.js';

export const TILE = 32;

export interface Point {
    x: number;
    y: number;
}

export function distance(a: Point, b: Point): number {
    return Math.hypot(a.x - b.x, a.y - b.y);
}

export class TileMap {
    readonly columns: number;
    readonly rows: number;
    readonly #tiles: Contents['tiles'];
    readonly #spots: Contents['spots'];

    constructor({ columns, rows, tiles, spots }: Contents) {
        this.columns = columns;
        this.rows = rows;
        this.#tiles = tiles;
        this.#spots = spots;
    }

    /** Beyond its edge, a map continues with the tiles of the edge. */
    typeAt(column: number, row: number): string {
        const within = (value: number, count: number): number => Math.max(0, Math.min(count - 1, value));
        return this.#tiles[within(row, this.rows) * this.columns + within(column, this.columns)].type;
    }

    spots(name: string): Point[] {
        return this.#spots.filter(spot => spot.name.toLowerCase() === name.toLowerCase());
    }

    fits(x: number, y: number, radius: number): boolean {
        return [x - radius, x + radius].every(left => [y - radius, y + radius].every(top =>
            left >= 0 && left < this.columns * TILE &&
            this.#tiles[Math.floor(top / TILE) * this.columns + Math.floor(left / TILE)]?.isSolid === false));
    }
}

/** esbuild bundles all files that fit this path. */
async function load(name: string): Promise<unknown> {
    return (await import(`../../src/main/resources/maps/${name}.json`)).default;
}

export const MAPS = Object.fromEntries(await Promise.all(['town', 'hall', 'pools', 'cross', 'bridges', 'throne']
    .map(async name => [name, new TileMap(await readTiled(name, load))] as const)));
