// Announces the types of this client to the master, which then seats the player only in versions that fit them.

import { concat, textOf, type Message } from './codec.js';
import { Refusal } from './refusal.js';
import type { Game } from './room.js';
import type { Session } from './session.js';
import { gameMismatch, hashOf, parseGame } from './typed/shape.js';

/** The master keeps the types of so many games for a user. */
const GAMES_MAX = 4;
const ATTEMPTS_MAX = 3;

/** Without the types of a version after this time, the client goes on without a check. */
const TYPES_MS = 5_000;
const NO_TYPES = '0';

export interface Outdated {
    game: string;

    /** The version that this client cannot read. */
    version: string;

    /** True for the version of the player's seat; false for that of new rooms. */
    isOfSeat: boolean;

    /** Names the first field that does not fit. */
    reason: string;
}

export type AnyGame = Game<unknown, unknown, unknown>;

interface Known {
    name: string;
    shape?: string;

    /** The hash to announce: of the own shape, or of a version's shape that it fits. */
    types: string;
    check?: Promise<void>;
}

export function nameOf(game: AnyGame): string {
    return typeof game === 'string' ? game : game.name;
}

export class Versions {
    #isWelcomed = false;

    /** The typed games by name. The last one was used last. */
    readonly #known = new Map<string, Known>();

    /** The last version that was read of each file. `source` is the version that the node has served, if it says so. */
    readonly #files = new Map<string, { version: string, source: string, text: string }>();

    /** The games that the master has from this connection, oldest first. */
    #announced: Known[] = [];

    constructor(
        private readonly session: Session, games: AnyGame[], private readonly onOutdated: (it: Outdated) => void) {
        const announceAll = (): void => {
            this.#announced = [];
            [...this.#known.keys()].slice(-GAMES_MAX).forEach(name => this.announce(name));
        };
        games.forEach(game => this.#use(game));
        session.on('Welcome', () => {
            this.#isWelcomed = true;
            this.#known.forEach(it => it.types === NO_TYPES && reset(it));
            announceAll();
        });
        // The ticket of a party, or a restored one, names no game.
        session.on('TicketEnded', ({ code }) => code === 'CLIENT_OUTDATED' && announceAll());
    }

    /** Announces a typed game ahead of later requests, unless the master has it. Returns the hash for a query. */
    announce(game: AnyGame): string {
        const known = this.#use(game);
        if (known && !this.#announced.includes(known)) {
            (known.check ? this.#send(known) : this.#check(known)).catch(() => undefined);
        }
        return known?.types ?? NO_TYPES;
    }

    /** Compares the types with the version for new rooms; undefined without a check. Rejects with TYPES_MISMATCH. */
    check(game: AnyGame): Promise<void> | undefined {
        const known = this.#use(game);
        return known && this.#check(known);
    }

    /** Makes a request or a query, and repeats it if the master has only lacked types that it knows. */
    async attempt<T>(game: AnyGame, run: (types: string) => Promise<T>): Promise<T> {
        for (let attempts = 1; ; attempts++) {
            try {
                return await run(this.announce(game));
            } catch (error) {
                await this.recover(game, error as Refusal, attempts);
            }
        }
    }

    /** Resolves if a refused attempt may be repeated. The own types come first, since a rollback may fit them. */
    async recover(game: AnyGame, refusal: Refusal, attempts: number): Promise<void> {
        const known = this.#use(game);
        if (!known || refusal.code !== 'CLIENT_OUTDATED') {
            throw refusal;
        }
        if (attempts >= ATTEMPTS_MAX) {
            throw new Refusal('TYPES_MISMATCH', refusal.message);
        }
        await (known.check ?? this.#check(reset(known)));
    }

    /** Asks for the versions of a game. Both are empty before the first Welcome. */
    async of(game: AnyGame): Promise<{ version: string, seatVersion: string }> {
        const types = this.announce(game);
        return this.#isWelcomed ? this.#send(this.#use(game) ?? { name: nameOf(game), types }) :
            { version: '', seatVersion: '' };
    }

    /** The balance data of services is that of the current version. So the first part shows if a copy is valid. */
    async read(version: string, path: string): Promise<string> {
        const file = this.#files.get(path);
        if (!version) {
            throw new Refusal('VERSION_UNKNOWN', 'The game has no version');
        }
        if (file?.version === version && !(file.source && path.startsWith('config/'))) {
            return file.text;
        }
        const parts: Uint8Array[] = [];
        let source = '';
        for (let partOffset = 0, hasMore = true; hasMore;) {
            const read = await this.session.request('ReadVersionFile', { version, partOffset, path });
            if (partOffset > 0 && read.version !== source) {
                return this.read(version, path);
            }
            source = read.version;
            if (source && source === file?.source) {
                return file.text;
            }
            parts.push(read.part);
            partOffset += read.part.length;
            hasMore = partOffset < read.fileLength && read.part.length > 0;
        }
        const text = textOf(concat(parts));
        this.#files.set(path, { version, source, text });
        return text;
    }

    /** Notes the use of a game. Returns undefined if there is nothing to announce. */
    #use(game: AnyGame): Known | undefined {
        const name = nameOf(game);
        let known = this.#known.get(name);
        if (typeof game !== 'string' && game.shape !== known?.shape) {
            known = reset({ name, shape: game.shape, types: NO_TYPES });
        }
        if (known) {
            this.#known.delete(name);
            this.#known.set(name, known);
        }
        return this.#isWelcomed ? known : undefined;
    }

    #check(known: Known): Promise<void> {
        return known.check ??= this.#negotiate(known).finally(() => known.check = undefined);
    }

    /** The master knows only the hashes of its versions. So a client that fits one announces the hash of that. */
    async #negotiate(known: Known): Promise<void> {
        const send = (): Promise<Message<'TypesAnnounced'> | void> => this.#send(known).catch(() => undefined);
        const reply = await send();
        if (reply && !reply.isFitting && reply.version) {
            const { version } = reply;
            let timer: ReturnType<typeof setTimeout> | undefined;
            const text = await new Promise<string | void>(resolve => {
                timer = setTimeout(resolve, TYPES_MS);
                this.read(version, `types/${known.name}`).then(resolve, () => resolve());
            });
            clearTimeout(timer);
            const reason = text && gameMismatch(parseGame(known.shape as string), parseGame(text));
            const types = text ? hashOf(reason ? known.shape as string : text) : NO_TYPES;
            // The application may have changed to other types of this game.
            if (types !== known.types && this.#known.get(known.name) === known) {
                known.types = types;
                await send();
            }
            if (reason) {
                this.onOutdated({ game: known.name, version, isOfSeat: false, reason });
                throw new Refusal('TYPES_MISMATCH', reason);
            }
        }
    }

    #send(known: Known): Promise<Message<'TypesAnnounced'>> {
        const { name, types } = known;
        this.#announced = [...this.#announced.filter(it => it.name !== name), known].slice(-GAMES_MAX);
        const reply = this.session.request('AnnounceTypes', { gameType: name, types });
        reply.catch(() => this.#announced = this.#announced.filter(it => it !== known));
        return reply;
    }
}

function reset(known: Known): Known {
    known.types = hashOf(known.shape as string);
    return known;
}
