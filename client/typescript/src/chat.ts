import type { Message } from './codec.js';
import { Emitter } from './emitter.js';
import { hasClass, OUTAGE, type ChatKind, type Messages } from './generated/protocol.js';
import { randomId } from './login.js';
import { Refusal } from './refusal.js';
import type { Session } from './session.js';

const PAGE_MESSAGES = 50;
const NEWEST = Number.MAX_SAFE_INTEGER;
const EARLY_MAX = 256;
const RETRY_MS = 1_000;

/** A channel by its name, that of a guild, a party or a room by its id, or one of the account itself. */
export type Channel =
    { name: string } | { guild: string } | { party: string } | { room: string } |
    'INBOX' | 'SENT' | 'NOTIFICATIONS' | 'ANNOUNCEMENTS';

type Entry = Messages['ChatRead']['entries'][0];

/** The kind REMOVED has no text any more. */
export type ChatMessage = Entry & { channelId: string };

export interface ChatPage {
    /** Newest first. */
    messages: ChatMessage[];

    /** The value `before` for the next page, if `hasMore`. */
    reached: number;
    hasMore: boolean;

    /** The last number of the channel, and the last one that `markRead` has named. */
    last: number;
    seen: number;

    /** Of the inbox or the notifications: the messages above `seen`, without removed ones and blocked senders. */
    unread: number;
}

function addressOf(channel: Channel): { kind: ChatKind, key?: string, name?: string } {
    return typeof channel === 'string' ? { kind: channel } : 'name' in channel ? { kind: 'NAMED', name: channel.name } :
        'guild' in channel ? { kind: 'GUILD', key: channel.guild } :
        'party' in channel ? { kind: 'PARTY', key: channel.party } : { kind: 'INSTANCE', key: channel.room };
}

/** A channel that the player reads. Each message arrives once and in order, also across lost connections. */
export class ChatReader extends Emitter<{
    message: [message: ChatMessage], removed: [number: number], missed: [count: number], ended: [refusal: Refusal]
}> {
    /** @internal */
    channelId = '';

    readonly #early = new Map<number, Entry | undefined>();
    readonly #stops: (() => void)[];
    #delivered = 0;
    #known = 0;
    #isFollowed = false;
    #isReadNeeded = false;

    /** True until the application has the reader, and while a call or a pause lasts. */
    #isBusy = true;

    /** @internal */
    constructor(private readonly session: Session, readonly channel: Channel, onClose: () => void) {
        super();
        const own = <M extends { channelId: string }>(handle: (message: M) => void) =>
            (message: M): unknown => message.channelId === this.channelId && handle(message);
        this.#stops = [
            session.on('ChatPosted', own(entry => this.#onEntry(entry.number, entry, true))),
            session.on('ChatAdvanced', own(({ number, isHidden }) => this.#onEntry(number, undefined, isHidden))),
            session.on('ChatEnded', own(({ code }) => this.#end(new Refusal(code)))),
            session.on('Welcome', () => this.#refollow()),
            session.on('connection', (state, refusal) => state === 'closed' && refusal && this.#end(refusal)),
            onClose];
    }

    /** Stops reading. */
    leave(): void {
        this.#stops.splice(0).forEach(stop => stop());
    }

    /** An inbox begins with its unread messages, and any other channel with the next message. @internal */
    async start(): Promise<this> {
        await this.#follow();
        const { last, seen } = await this.#read(0);
        this.#delivered = this.channel === 'INBOX' || this.channel === 'NOTIFICATIONS' ? seen : last;
        this.#known = Math.max(this.#known, last);
        this.#isReadNeeded = false;
        this.#resumeAfter(0);
        return this;
    }

    #refollow(): void {
        this.#isFollowed = false;
        void this.#advance();
    }

    #onEntry(number: number, entry: Entry | undefined, isComplete: boolean): void {
        this.#known = Math.max(this.#known, number);
        if (isComplete && this.#early.size < EARLY_MAX) {
            this.#early.set(number, entry);
        }
        void this.#advance();
    }

    async #advance(): Promise<void> {
        if (this.#isBusy || this.#stops.length === 0) {
            return;
        }
        [...this.#early.keys()].sort((a, b) => a - b).forEach(number => {
            if (number <= this.#delivered + 1) {
                this.#deliver(number, this.#early.get(number));
                this.#early.delete(number);
            }
        });
        if (!this.#isFollowed || this.#isReadNeeded || this.#known > this.#delivered) {
            this.#isBusy = true;
            try {
                this.#resumeAfter(await (this.#isFollowed ? this.#catchUp() : this.#follow()) ? 0 : RETRY_MS);
            } catch (error) {
                if (hasClass((error as Refusal).code, OUTAGE)) {
                    this.#resumeAfter(RETRY_MS);
                } else {
                    this.#end(error as Refusal);
                }
            }
        }
    }

    #resumeAfter(ms: number): void {
        setTimeout(() => {
            this.#isBusy = false;
            void this.#advance();
        }, ms);
    }

    async #follow(): Promise<boolean> {
        this.channelId = (await this.session.request('FollowChat', addressOf(this.channel))).channelId;
        return this.#isFollowed = this.#isReadNeeded = true;
    }

    /** Returns false if the store lacks a known number, as after a restore; that must not be read in a tight loop. */
    async #catchUp(): Promise<boolean> {
        const knownBefore = this.#known;
        const { last, missed, entries, reached } = await this.#read(PAGE_MESSAGES);
        this.#isReadNeeded = false;
        this.#known = Math.max(this.#known, last);
        if (missed > 0) {
            this.emit('missed', missed);
        }
        entries.forEach(entry => this.#deliver(entry.number, entry));
        this.#delivered = Math.max(this.#delivered, reached);
        return last >= knownBefore;
    }

    #read(messagesMax: number): Promise<Message<'ChatRead'>> {
        const page = { ...addressOf(this.channel), number: this.#delivered, isAscending: true, messagesMax };
        return this.session.request('ReadChat', page);
    }

    #deliver(number: number, entry: Entry | undefined): void {
        if (number > this.#delivered && this.#stops.length > 0) {
            this.#delivered = number;
            if (entry?.kind === 'REMOVAL') {
                this.emit('removed', Number(entry.subject));
            } else if (entry) {
                this.emit('message', { ...entry, channelId: this.channelId });
            }
        }
    }

    #end(refusal: Refusal): void {
        if (this.#stops.length > 0) {
            this.leave();
            this.emit('ended', refusal);
        }
    }
}

/** docs/clients/social.md has the rules. */
export class Chat {
    readonly #readers = new Set<ChatReader>();
    #lastMessageId = BigInt(randomId());

    /** Sends take turns to keep their order, and so do changes of what the player follows. */
    #sent: Promise<unknown> = Promise.resolve();
    #followed: Promise<unknown> = Promise.resolve();

    /** @internal */
    constructor(private readonly session: Session) {}

    /** Begins to read a channel. Add listeners at once. */
    join(channel: Channel): Promise<ChatReader> {
        const started = this.#followed.then(() => {
            const reader: ChatReader = new ChatReader(this.session, channel, () => this.#onLeft(reader));
            this.#readers.add(reader);
            return reader.start().catch((refusal: Refusal) => {
                reader.leave();
                throw refusal;
            });
        });
        this.#followed = started.catch(() => undefined);
        return started;
    }

    /** Stores a message once, and returns its number. `{ account }` sends a private message. */
    send(to: Exclude<Channel, string> | { account: string }, text: string): Promise<number> {
        const address = 'account' in to ? { kind: 'INBOX' as const, key: to.account } : addressOf(to);
        const message = { ...address, text, messageId: String(++this.#lastMessageId) };
        const stored = this.#sent.then(() => this.session.request('SendChat', message));
        this.#sent = stored.catch(() => undefined);
        return stored.then(({ number }) => number);
    }

    /** Reads earlier messages. @param before by default the page has the newest. */
    async history(channel: Channel, before = NEWEST, messagesMax = PAGE_MESSAGES): Promise<ChatPage> {
        const { entries, channelId, reached, hasMore, last, seen, unread } =
            await this.session.request('ReadChat', { ...addressOf(channel), number: before, messagesMax });
        const messages = entries.filter(({ kind }) => kind !== 'REMOVAL').map(entry => ({ ...entry, channelId }));
        return { messages, reached, hasMore, last, seen, unread };
    }

    async markRead(kind: 'INBOX' | 'NOTIFICATIONS', number: number): Promise<void> {
        await this.session.request('MarkChatRead', { kind, number });
    }

    /** Reports a message to the moderators, and returns the id of the report. */
    async report({ channelId, number }: ChatMessage, reason: string): Promise<string> {
        return (await this.session.request('ReportMessage', { channelId, number, reason })).reportId;
    }

    /** Names that differ in case have one id, so another reader may still need the channel. */
    #onLeft(reader: ChatReader): void {
        this.#readers.delete(reader);
        this.#followed = this.#followed.then((): unknown => {
            const { channelId } = reader;
            const isUsed = !channelId || [...this.#readers].some(it => it.channelId === channelId);
            return isUsed || this.session.request('UnfollowChat', { channelId });
        }).catch(() => undefined);
    }
}
