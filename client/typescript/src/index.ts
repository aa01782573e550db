export {
    Client, connect, requestPasswordReset, type ClientEvents, type ConnectOptions, type MatchOptions
} from './client.js';
export { Refusal, type Code } from './refusal.js';
export { ABSENT, ANY_VERSION } from './store.js';

export type { Account, AccountDescription, Profile, Profiles } from './account.js';
export type { Channel, Chat, ChatMessage, ChatPage, ChatReader } from './chat.js';
export type { Bytes } from './codec.js';
export type { CreateOptions, JoinOptions, JoinTarget, PartyEntries, RoomOptions } from './entries.js';
export type { FriendList, Friends, Presence } from './friends.js';
export type { GuildAdmission, GuildPermission, RefusalCode, SeatReason } from './generated/protocol.js';
export type { Guild, GuildChange, GuildOffer, ListedGuild, Membership, Page, Roster } from './guild.js';
export type { Leaderboards, Score, ScoreOptions, ScorePage, Season } from './leaderboards.js';
export type { Auth, Credential, Storage } from './login.js';
export type { Party, PartyInvitation, PartyMember, PartyState } from './party.js';
export type { Closing, EntityListener, Game, RawRoom, Room, TypedGame } from './room.js';
export type { ListedRoom, ListOptions, RoomFilter, RoomList, RoomWatch } from './room-lists.js';
export type { Caller, Notice, Services } from './services.js';
export type { ConnectionState } from './session.js';
export type { SessionNode } from './session-node.js';
export type { ListedDocument, Rating, Store, StoredDocument } from './store.js';
export type { TicketAttributes, Tickets, TicketStatus } from './tickets.js';
export type { Outdated } from './versions.js';
