// Heroes as the town and the dungeon draw them.

import type { Art } from './art.js';
import { distance, type Point } from './maps.js';
import { scene } from './scene.js';
import { isInRoll, type Walker } from './walk.js';

const GLIDE_MS = 40;
const JUMP_PIXELS = 120;
const FLASH_MS = 90;

export const ROLES = {
    KNIGHT: { title: 'Knight', weapon: 'sword', skill: 'Whirlwind', text: 'Tough. The sword cuts shots from the air.' },
    RANGER: { title: 'Ranger', weapon: 'bow', skill: 'Arrow storm', text: 'Fast arrows from a safe distance.' },
    MAGE: { title: 'Mage', weapon: 'staff', skill: 'Frost nova', text: 'Frail. Fireballs burn whole packs.' },
    CLERIC: { title: 'Cleric', weapon: 'mace', skill: 'Prayer', text: 'Piercing light, and heals the party.' }
} as const;

export type Role = keyof typeof ROLES;

export const BOONS: Record<string, { title: string, art: Art, text: string }> = {
    MIGHT: { title: 'Might', art: 'sword', text: '25% more damage' },
    HASTE: { title: 'Haste', art: 'bolt', text: '25% faster attacks' },
    VIGOR: { title: 'Vigor', art: 'heart', text: '35 more health' },
    LEECH: { title: 'Leech', art: 'fang', text: 'Each kill heals you' },
    VOLLEY: { title: 'Volley', art: 'ARROW', text: 'One more shot, or a longer sword' },
    FOCUS: { title: 'Focus', art: 'charm', text: 'Your skill returns sooner' }
};

/** The part of a hero or a monster that only this page knows: where it is drawn, and how it moves. */
export class Figure implements Point {
    x = -JUMP_PIXELS;
    y = -JUMP_PIXELS;
    facing = 1;
    #movedMs = -Infinity;
    #flashMs = -Infinity;
    #swungMs = -Infinity;

    get isFlash(): boolean {
        return scene.nowMs - this.#flashMs < FLASH_MS;
    }

    flash(): void {
        this.#flashMs = scene.nowMs;
    }

    swing(): void {
        this.#swungMs = scene.nowMs;
    }

    /** @param elapsedMs for the own hero, which glides since its predicted place changes only once in a tick. */
    moveTo(goal: Point, elapsedMs = Infinity): this {
        const part = distance(this, goal) > JUMP_PIXELS ? 1 : 1 - Math.exp(-elapsedMs / GLIDE_MS);
        this.#movedMs = distance(this, goal) > 0.5 ? scene.nowMs : this.#movedMs;
        this.facing = Math.abs(goal.x - this.x) > 0.5 ? Math.sign(goal.x - this.x) : this.facing;
        this.x += (goal.x - this.x) * part;
        this.y += (goal.y - this.y) * part;
        return this;
    }

    drawShadow(radius: number): void {
        scene.circle('disc', { x: this.x, y: this.y + 10 }, radius,
            { tint: 0, alpha: 0.3, scaleY: 0.4, isOnFloor: true });
    }

    /** @param aim in degrees. Without it the weapon is at rest. */
    drawHero(hero: Walker & { role: Role }, isOwn: boolean, aim?: number): void {
        const { x, y } = this;
        const stride = scene.nowMs - this.#movedMs < 80 ? Math.sin(scene.nowMs / 55) : 0;
        const angle = aim === undefined ? -Math.PI / 2 + this.facing * 0.9 : aim * Math.PI / 180;
        const side = isInRoll(hero) ? this.facing : Math.sign(Math.cos(angle)) || 1;
        const swing = Math.max(0, 1 - (scene.nowMs - this.#swungMs) / 180);
        this.drawShadow(12);
        if (isOwn) {
            scene.circle('ring', { x, y: y + 10 }, 18, { tint: 0xffe872, scaleY: 0.45, isOnFloor: true });
        }
        scene.light(this, isOwn ? 190 : 120, 0xa08c68, isOwn ? 0.9 : 0.5);
        scene.draw(hero.role, { x, y: y - 5 - 3 * Math.abs(stride) }, {
            scaleX: 2 * side, scaleY: 2 + 0.05 * Math.sin(scene.nowMs / 300), z: y, isFlash: this.isFlash,
            rotation: isInRoll(hero) ? side * scene.nowMs / 40 : 0.1 * stride
        });
        if (!isInRoll(hero)) {
            const hand = { x: x + 6 * side + 5 * Math.cos(angle), y: y + 2 + 5 * Math.sin(angle) };
            scene.draw(ROLES[hero.role].weapon, hand,
                { rotation: angle + side * 1.4 * swing, anchorX: 0.15, z: y + 0.5 });
        }
    }
}

/** The figures of some entities, by their ids. */
export class Figures extends Map<number, Figure> {
    of(id: number): Figure {
        return this.get(id) ?? this.set(id, new Figure()).get(id) as Figure;
    }
}

/** Returns the place of an entity between two states, so that it moves evenly. */
export function smoothed<S>(
    room: { state: S, smooth(select: (state: S) => number | undefined): number | undefined },
    select: (state: S) => Point | undefined): Point {
    const { x = 0, y = 0 } = select(room.state) ?? {};
    return { x: room.smooth(state => select(state)?.x) ?? x, y: room.smooth(state => select(state)?.y) ?? y };
}
