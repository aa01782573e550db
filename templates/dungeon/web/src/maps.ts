// The maps, from the same files of Tiled that the game reads.

import bridges from '../../src/main/resources/maps/bridges.json';
import cross from '../../src/main/resources/maps/cross.json';
import hall from '../../src/main/resources/maps/hall.json';
import pools from '../../src/main/resources/maps/pools.json';
import throne from '../../src/main/resources/maps/throne.json';
import tileset from '../../src/main/resources/maps/tiles.json';
import town from '../../src/main/resources/maps/town.json';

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
    readonly #tiles: { type: string, isSolid: boolean }[];
    readonly #spots: (Point & { name: string })[];

    constructor(file: typeof town) {
        this.columns = file.width;
        this.rows = file.height;
        this.#spots = file.layers.find(({ name }) => name === 'spots')?.objects ?? [];
        this.#tiles = (file.layers.find(({ name }) => name === 'tiles')?.data ?? []).map(gid => {
            const { type = 'floor', properties = [] } = tileset.tiles.find(({ id }) => id === gid - 1) ?? {};
            return { type, isSolid: properties.some(({ name, value }) => name === 'solid' && value) };
        });
    }

    /** Beyond its edge, a map continues with the tiles of the edge. */
    typeAt(column: number, row: number): string {
        const within = (value: number, count: number): number => Math.max(0, Math.min(count - 1, value));
        return this.#tiles[within(row, this.rows) * this.columns + within(column, this.columns)].type;
    }

    spots(name: string): Point[] {
        return this.#spots.filter(spot => spot.name === name);
    }

    fits(x: number, y: number, radius: number): boolean {
        return [x - radius, x + radius].every(left => [y - radius, y + radius].every(top =>
            left >= 0 && left < this.columns * TILE &&
            this.#tiles[Math.floor(top / TILE) * this.columns + Math.floor(left / TILE)]?.isSolid === false));
    }
}

export const MAPS = Object.fromEntries(Object.entries({ town, hall, pools, cross, bridges, throne })
    .map(([name, file]) => [name, new TileMap(file)]));
