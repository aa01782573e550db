// The balance data that the application has got last. Calls name it, and the application learns of newer data.

import type { Emitter } from './emitter.js';
import type { Refusal } from './refusal.js';
import type { Session } from './session.js';
import { hashOf } from './typed/shape.js';
import type { AnyGame, Versions } from './versions.js';

const ENTRIES_BYTES_MAX = 4_096;

export class Configs {
    readonly #shown = new Map<string, { game: AnyGame, text: string, hash: string }>();
    #isDue = false;
    #isChecking = false;

    constructor(
        session: Session, private readonly versions: Versions,
        private readonly events: Pick<Emitter<{ configChanged: [string] }>, 'has' | 'emit'>) {
        session.on('VersionReplaced', () => this.#isDue = true);
        session.on('Welcome', () => this.#isDue ||= this.#shown.size > 0);
        session.on('CallRefused', ({ code }) => this.#isDue ||= code === 'CONFIG_CHANGED');
        session.on('second', () => this.#isDue && !this.#isChecking && events.has('configChanged') && this.#check());
    }

    /** The field `configs` of CallService. */
    get entries(): string {
        return [...this.#shown].map(([name, { hash }]) => `${name}=${hash};`).join('').slice(0, ENTRIES_BYTES_MAX);
    }

    async handOut(game: AnyGame, name: string): Promise<string> {
        const text = await this.#read(game, name);
        if (text !== this.#shown.get(name)?.text) {
            this.#shown.set(name, { game, text, hash: hashOf(text) });
        }
        return text;
    }

    async #read(game: AnyGame, name: string): Promise<string> {
        const { version, seatVersion } = await this.versions.of(game);
        return this.versions.read(seatVersion || version, `config/${name}`);
    }

    async #check(): Promise<void> {
        [this.#isDue, this.#isChecking] = [false, true];
        for (const [name, { game }] of this.#shown) {
            await this.#read(game, name).then(
                text => text !== this.#shown.get(name)?.text && this.events.emit('configChanged', name),
                ({ code }: Refusal) => this.#isDue ||= code !== 'VERSION_UNKNOWN');
        }
        this.#isChecking = false;
    }
}
