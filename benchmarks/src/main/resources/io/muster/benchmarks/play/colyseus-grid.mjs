// The cells of @Near for the StateViews of Colyseus, and the random steps of Herd.java.
export const CELL_WIDTH = 100;
const STEP_MAX = 8;

// A view changes only when an entity or a point of view enters another cell.
export class Grid {
    constructor(width) {
        // An empty border gives each cell of the world eight neighbours.
        this.columns = Math.ceil(width / CELL_WIDTH) + 2;
        this.cells = Array.from({ length: this.columns ** 2 }, () => ({ entities: new Set(), views: new Set() }));
        this.cells.forEach((cell, index) => cell.near = [-this.columns, 0, this.columns]
            .flatMap((row) => [-1, 0, 1].map((column) => this.cells[index + row + column])));
    }

    // Adds an entity, before the first view.
    add(entity) {
        this.cellOf(entity).entities.add(entity);
    }

    follow(view, entity) {
        this.look(view, [], this.cellOf(entity).near);
    }

    // The optional view is the one that follows the entity.
    move(entity, x, y, follower) {
        const from = this.cellOf(entity);
        entity.x = x;
        entity.y = y;
        const to = this.cellOf(entity);
        if (to === from) return;
        from.entities.delete(entity);
        to.entities.add(entity);
        for (const view of from.views) if (!to.views.has(view)) view.remove(entity);
        for (const view of to.views) if (!from.views.has(view)) view.add(entity);
        if (follower) this.look(follower, from.near, to.near);
    }

    cellOf({ x, y }) {
        return this.cells[(Math.floor(y / CELL_WIDTH) + 1) * this.columns + Math.floor(x / CELL_WIDTH) + 1];
    }

    look(view, oldCells, newCells) {
        for (const cell of oldCells) {
            if (newCells.includes(cell)) continue;
            cell.views.delete(view);
            for (const entity of cell.entities) view.remove(entity);
        }
        for (const cell of newCells) {
            if (oldCells.includes(cell)) continue;
            cell.views.add(view);
            for (const entity of cell.entities) view.add(entity);
        }
    }
}

export function step(from, random, width) {
    const step = ((random & 2) - 1) * (1 + (random >> 2) % STEP_MAX);
    return from + step < 0 || from + step >= width ? from - step : from + step;
}

export function random(tick, index) {
    const first = Math.imul(tick, 0x9E3779B1) + index | 0;
    const second = Math.imul(first ^ first >>> 16, 0x85EBCA6B);
    const third = Math.imul(second ^ second >>> 13, 0xC2B2AE35);
    return (third ^ third >>> 16) >>> 1;
}
