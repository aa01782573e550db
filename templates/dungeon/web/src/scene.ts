// The picture, on PixiJS. Each frame draws all things anew from pools of sprites, so a view keeps no sprites itself.

import { Application, Container, RenderTexture, Sprite, Texture, TextureStyle } from 'pixi.js';
import { newCanvas, paint, type Art } from './art.js';
import { element, make } from './dom.js';
import { TILE, type Point, type TileMap } from './maps.js';
import { paintScenery, type Theme } from './scenery.js';

export const [WIDTH, HEIGHT] = [960, 544];

/** Light is soft, so a quarter of the resolution is enough. */
const LIGHT_SCALE = 1 / 4;
const FADE_MS = 500;
const STEP_MS_MAX = 120;
const [FLOOR, AIR] = [-1, 2 * HEIGHT];

export interface Look {
    scaleX?: number;
    scaleY?: number;
    rotation?: number;
    alpha?: number;
    tint?: number;

    /** The point of the picture that is at the place, from 0 to 1. By default it is the middle. */
    anchorX?: number;
    anchorY?: number;

    /** A higher value is drawn later. By default it is y. */
    z?: number;
    isFlash?: boolean;
    blendMode?: 'normal' | 'add';
}

class Pool extends Container<Sprite> {
    #used = 0;
    readonly #sprites: Sprite[] = [];

    put(texture: Texture, { x, y }: Point, look: Look): void {
        const { scaleX = 2, scaleY = scaleX, rotation = 0, alpha = 1, tint = 0xffffff, z = y } = look;
        const sprite = this.#sprites[this.#used++] ??= this.addChild(new Sprite());
        Object.assign(sprite, { texture, x, y, rotation, alpha, tint, zIndex: z, visible: true });
        sprite.blendMode = look.blendMode ?? 'normal';
        sprite.scale.set(scaleX, scaleY);
        sprite.anchor.set(look.anchorX ?? 0.5, look.anchorY ?? 0.5);
    }

    endFrame(): void {
        this.#sprites.slice(this.#used).forEach(sprite => sprite.visible = false);
        this.#used = 0;
    }
}

/** Returns a white shape of 64 by 64 pixels. @param alphaAt gets the distance from the middle, up to 1. */
function shape(alphaAt: (radius: number, angle: number) => number): Texture {
    const pen = newCanvas(64, 64);
    const image = pen.createImageData(64, 64);
    for (let i = 0; i < 64 * 64; i++) {
        const [x, y] = [i % 64 - 31.5, (i >> 6) - 31.5];
        const radius = Math.hypot(x, y) / 32;
        image.data.set([255, 255, 255, radius > 1 ? 0 : 255 * alphaAt(radius, Math.atan2(y, x))], 4 * i);
    }
    pen.putImageData(image, 0, 0);
    return Texture.from(pen.canvas);
}

const GLOW = shape(radius => (1 - radius * radius) ** 2);
TextureStyle.defaultOptions.scaleMode = 'nearest';
const SHAPES = {
    glow: GLOW,
    disc: shape(() => 1),
    ring: shape(radius => radius > 0.95 ? 1 : 0.3 * radius ** 4),
    arc: shape((radius, angle) => Number(Math.abs(angle) < 1.2 && radius > 0.62 + 0.26 * angle * angle))
};

/** Without a graphics card the browser emulates WebGL, and a plain canvas is much faster. */
function hasGraphicsCard(): boolean {
    const gl = document.createElement('canvas').getContext('webgl');
    const name = gl?.getParameter(gl.getExtension('WEBGL_debug_renderer_info')?.UNMASKED_RENDERER_WEBGL ?? gl.RENDERER);
    return gl !== null && !/SwiftShader|llvmpipe|Basic Render/.test(String(name));
}

export class Scene {
    /** Draws the present view. It gets the time since the last frame. */
    onFrame?: (elapsedMs: number) => void;
    nowMs = 0;

    readonly #app = new Application();
    readonly #ground = new Sprite({ scale: 2 });
    readonly #lit = new Pool({ sortableChildren: true });
    readonly #bright = new Pool({ sortableChildren: true });
    readonly #lights = new Pool({ scale: LIGHT_SCALE });
    readonly #lightMap =
        RenderTexture.create({ width: WIDTH * LIGHT_SCALE, height: HEIGHT * LIGHT_SCALE, scaleMode: 'linear' });
    readonly #textures = new Map<string, Texture>();
    readonly #labels: HTMLElement[] = [];
    #labelCount = 0;
    #animations: { ageMs: number, lengthMs: number, draw: (part: number) => void }[] = [];
    #place?: { map: TileMap, theme: Theme, pits: Point[], sinceMs: number };
    #shake = 0;

    async start(): Promise<void> {
        const canvas = element<HTMLCanvasElement>('view');
        const preference = hasGraphicsCard() ? 'webgl' : 'canvas';
        await this.#app.init({ canvas, width: WIDTH, height: HEIGHT, background: 0x16121f, preference });
        const shade = new Sprite({ texture: this.#lightMap, scale: 1 / LIGHT_SCALE, blendMode: 'multiply' });
        this.#app.stage.addChild(this.#ground, this.#lit, shade, this.#bright);
        this.#app.ticker.add(({ elapsedMS }) => this.#drawFrame(elapsedMS));
    }

    setPlace(map: TileMap, theme: Theme): void {
        if (this.#place?.map !== map || this.#place.theme !== theme) {
            const pits = [...Array(map.columns * map.rows).keys()].map(i => [i % map.columns, i / map.columns | 0])
                .filter(([column, row]) => (column + row) % 2 === 0 && map.typeAt(column, row) === 'pit')
                .map(([column, row]) => ({ x: (column + 0.5) * TILE, y: (row + 0.5) * TILE }));
            this.#place = { map, theme, pits, sinceMs: this.nowMs };
            this.#animations = [];
            const old = this.#ground.texture;
            this.#ground.texture = Texture.from(paintScenery(map, theme));
            if (old !== Texture.EMPTY) {
                old.destroy(true);
            }
        }
    }

    /** Draws a sprite that the lights fall on. */
    draw(art: Art, place: Point, look: Look = {}): void {
        this.#lit.put(this.#textureOf(art, look.isFlash), place, look);
    }

    /** Draws a sprite that shines by itself. */
    shine(art: Art, place: Point, look: Look = {}): void {
        this.#bright.put(this.#textureOf(art), place, look);
    }

    /** Draws a round shape. On the floor it is below all sprites. */
    circle(name: keyof typeof SHAPES, place: Point, radius: number, look: Look & { isOnFloor?: boolean }): void {
        const scaleX = radius / 32;
        (look.isOnFloor ? this.#lit : this.#bright).put(SHAPES[name], place,
            { z: look.isOnFloor ? FLOOR : 0, ...look, scaleX, scaleY: scaleX * (look.scaleY ?? 1) });
    }

    box(place: Point, width: number, height: number, look: Look): void {
        this.#bright.put(Texture.WHITE, place, { z: AIR, ...look, scaleX: width, scaleY: height });
    }

    bar({ x, y }: Point, width: number, part: number, tint: number): void {
        this.box({ x, y }, width + 2, 5, { tint: 0x16121f });
        this.box({ x: x - width / 2, y }, Math.ceil(width * part), 3, { tint, anchorX: 0, z: AIR + 1 });
    }

    light(place: Point, radius: number, tint: number, alpha = 1): void {
        this.#lights.put(GLOW, place, { scaleX: radius / 32, tint, alpha, blendMode: 'add' });
    }

    /** Labels are HTML, which stays sharp at any size. */
    label(text: string, { x, y }: Point, className: string): void {
        const label = this.#labels[this.#labelCount++] ??= element('labels').appendChild(make('bdi'));
        if (label.textContent !== text || label.className !== className) {
            Object.assign(label, { textContent: text, className });
        }
        label.style.translate = `calc(${100 * x / WIDTH}cqw - 50%) calc(${100 * y / WIDTH}cqw - 100%)`;
    }

    /** Calls a function in each frame for a while, with the part of that time that has passed. */
    animate(lengthMs: number, draw: (part: number) => void): void {
        // A hidden tab draws no frames, and must not collect animations.
        if (!document.hidden) {
            this.#animations.push({ ageMs: 0, lengthMs, draw });
        }
    }

    shake(pixels: number): void {
        this.#shake = matchMedia('(prefers-reduced-motion)').matches ? 0 : Math.max(this.#shake, pixels);
    }

    #textureOf(art: Art, isFlash = false): Texture {
        const key = `${art} ${isFlash}`;
        const texture = this.#textures.get(key) ?? Texture.from(paint(art, isFlash));
        this.#textures.set(key, texture);
        return texture;
    }

    #drawFrame(elapsedMs: number): void {
        this.nowMs += elapsedMs;
        this.onFrame?.(elapsedMs);
        // A slow computer shows each animation too, for a few frames.
        this.#animations = this.#animations.filter(it => (it.ageMs += Math.min(elapsedMs, STEP_MS_MAX)) < it.lengthMs);
        this.#animations.forEach(({ ageMs, lengthMs, draw }) => draw(ageMs / lengthMs));
        if (this.#place) {
            const { map, theme, pits, sinceMs } = this.#place;
            pits.forEach(pit => this.light(pit, 80, theme.glow));
            map.spots('torch').forEach(({ x, y }) => this.#drawTorch(x, y));
            this.#app.stage.alpha = Math.min(1, (this.nowMs - sinceMs) / FADE_MS);
        }
        this.#shake *= Math.exp(-elapsedMs / 90);
        this.#app.stage.position.set(...[0, 0].map(() => Math.round((2 * Math.random() - 1) * this.#shake)));
        [this.#lit, this.#bright, this.#lights].forEach(pool => pool.endFrame());
        this.#labels.splice(this.#labelCount).forEach(label => label.remove());
        this.#labelCount = 0;
        this.#app.renderer.render(
            { container: this.#lights, target: this.#lightMap, clearColor: this.#place?.theme.ambient ?? 0 });
    }

    #drawTorch(x: number, y: number): void {
        const flicker = Math.sin(this.nowMs / 90 + x) + Math.sin(this.nowMs / 230 + y + x);
        this.box({ x, y: y + 6 }, 4, 12, { tint: 0x74403a, z: 0 });
        this.shine('flame', { x, y: y + 3 }, { anchorY: 1, scaleX: flicker > 0 ? 2 : -2, scaleY: 2 + flicker / 6 });
        this.circle('glow', { x, y }, 36, { tint: 0xf77a2a, alpha: 0.25 });
        this.light({ x, y: y + 20 }, 150 + 4 * flicker, 0xd87830, 0.8);
    }
}

export const scene = new Scene();
