import type { LeaderboardView, Messages } from './generated/protocol.js';
import type { Session } from './session.js';

export type Season = Messages['LeaderboardsListed']['boards'][0];
export type Score = Omit<Messages['LeaderboardRead']['entries'][0], 'value'> & { value: number };
export type ScorePage = Omit<Messages['LeaderboardRead'], 'callId' | 'entries'> & { entries: Score[] };

export interface ScoreOptions {
    /** By default TOP. */
    view?: LeaderboardView;

    /** By default the season that runs. A closed season has all views too. */
    season?: number;

    /** 1 to 100; by default 20. */
    entriesMax?: number;

    /** The value `next` of the previous page. */
    cursor?: string;
}

/** docs/games/leaderboards.md has the rules. */
export class Leaderboards {
    /** @internal */
    constructor(private readonly session: Session) {}

    /** Returns the running season of each leaderboard. */
    async list(): Promise<Season[]> {
        return (await this.session.request('ListLeaderboards', {})).boards;
    }

    async read(board: string, options: ScoreOptions = {}): Promise<ScorePage> {
        const { view = 'TOP', entriesMax = 20 } = options;
        const page = await this.session.request('ReadLeaderboard', { ...options, board, view, entriesMax });
        return { ...page, entries: page.entries.map(entry => ({ ...entry, value: Number(entry.value) })) };
    }
}
