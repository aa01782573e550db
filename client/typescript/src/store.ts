import { bytesOf, concat, textOf, type Bytes, type Message } from './codec.js';
import { Emitter } from './emitter.js';
import type { Messages } from './generated/protocol.js';
import { Refusal } from './refusal.js';
import type { Session } from './session.js';

/** The expected version of a document that must not exist yet. */
export const ABSENT = 0;

/** The expected version that always fits. */
export const ANY_VERSION = -1;

const PART_BYTES = 4_096;
const RETRY_SECONDS = 3;

export interface StoredDocument {
    version: number;
    bytes: Uint8Array;
    text: string;
}

export type ListedDocument = Messages['DocumentsListed']['documents'][0];

export interface Rating {
    mean: number;
    deviation: number;
    volatility: number;
    games: number;
}

export function balancesOf({ balances }: Message<'BalancesRead'>): Map<string, number> {
    return new Map(balances.map(({ asset, amount }) => [asset, amount]));
}

/** Reads a document part by part, and starts again if the document changes in between. */
export async function readDocument(readPart: (start: number) => Promise<Message<'DocumentRead'>>):
    Promise<StoredDocument | undefined> {
    try {
        for (let bytes: Uint8Array = new Uint8Array(0), version = 0; ;) {
            const reply = await readPart(bytes.length);
            bytes = bytes.length > 0 && reply.version !== version ? new Uint8Array(0) : concat([bytes, reply.part]);
            version = reply.version;
            if (bytes.length >= reply.totalBytes) {
                return { version, bytes, text: textOf(bytes) };
            }
        }
    } catch (error) {
        if (error instanceof Refusal && error.code === 'DOCUMENT_UNKNOWN') {
            return undefined;
        }
        throw error;
    }
}

export async function listDocuments(readPage: (afterName?: string) => Promise<Message<'DocumentsListed'>>):
    Promise<ListedDocument[]> {
    const documents: ListedDocument[] = [];
    for (let hasMore = true; hasMore;) {
        const page = await readPage(documents.at(-1)?.name);
        documents.push(...page.documents);
        hasMore = page.hasMore;
    }
    return documents;
}

/** @internal Reads now, and whenever the account may have changed. Returns the function that stops that. */
export function watchAccount(
    session: Session, stopListener: () => void, followsGame: boolean, readOnce: () => Promise<unknown>): () => void {
    let isDue = false;
    let isReading = false;
    let retrySeconds = 0;
    // One read runs at a time, so no older result follows a newer.
    const read = async (): Promise<void> => {
        for (isDue = true; isDue && !isReading && session.login.accountId; isReading = false) {
            [isDue, isReading, retrySeconds] = [false, true, 0];
            await readOnce().catch(() => retrySeconds = RETRY_SECONDS);
        }
    };
    const stops = [
        stopListener, session.on('Welcome', read),
        session.on('BalancesChanged', ({ isOfGame }) => (followsGame || !isOfGame) && read()),
        session.on('second', () => --retrySeconds === 0 && read())
    ];
    void read();
    return () => stops.forEach(stop => stop());
}

/**
 * The documents and balances of the account. docs/games/saving.md says which collections a player may read and
 * write.
 */
export class Store {
    /** @internal */
    constructor(private readonly session: Session) {}

    async balances(): Promise<Map<string, number>> {
        for (let all: Message<'BalancesRead'> | undefined; ;) {
            const reply: Message<'BalancesRead'> = await this.session.request('ReadBalances',
                { takesParts: true, start: all?.balances.length, version: all?.version });
            all = reply.version === all?.version ? { ...reply, balances: [...all.balances, ...reply.balances] } : reply;
            if (!reply.hasMore) {
                return balancesOf(all);
            }
        }
    }

    /**
     * Passes all balances to a listener: now, after each change, and after a reconnect. Quick changes may share a call,
     * and a call may repeat the balances. Returns the function that stops the watch.
     */
    watchBalances(listener: (balances: Map<string, number>) => void): () => void {
        const results = new Emitter<{ read: [Map<string, number>] }>();
        return watchAccount(this.session, results.on('read', listener), true,
            async () => results.emit('read', await this.balances()));
    }

    /** Returns undefined if there is no such document. @param owner another account, for a public collection. */
    read(collection: string, name: string, owner?: string): Promise<StoredDocument | undefined> {
        return readDocument(start => this.session.request('ReadDocument', { collection, name, owner, start }));
    }

    list(collection: string): Promise<ListedDocument[]> {
        return listDocuments(afterName => this.session.request('ListDocuments', { collection, afterName }));
    }

    /** Returns the new version. A write is applied once, and waits while the store is away. */
    async write(collection: string, name: string, contents: Bytes, expectedVersion = ANY_VERSION): Promise<number> {
        const bytes = bytesOf(contents);
        const parts = Array.from({ length: Math.max(1, Math.ceil(bytes.length / PART_BYTES)) }, (_, i) => ({
            collection, name, expectedVersion, totalBytes: bytes.length,
            start: i * PART_BYTES, part: bytes.slice(i * PART_BYTES, (i + 1) * PART_BYTES)
        }));
        return (await this.session.request('WriteDocument', ...parts)).version;
    }

    async delete(collection: string, name: string, expectedVersion = ANY_VERSION): Promise<void> {
        await this.session.request('DeleteDocument', { collection, name, expectedVersion });
    }

    /** Returns undefined before the first rated match in the queue. */
    async rating(queue: string, owner?: string): Promise<Rating | undefined> {
        const document = await this.read('ratings', queue, owner);
        return document && JSON.parse(document.text) as Rating;
    }
}
