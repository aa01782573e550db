// Generated from codecs/src/main/sbe/muster.xml. Do not edit.

import type { Declaration, Field } from '../layout.js';

export const SCHEMA_ID = 901;
export const SCHEMA_VERSION = 8;

const AttributeKind = [, 'KEYWORD', 'INTEGER'] as Readonly<Record<number, 'KEYWORD' | 'INTEGER'>>;
export type AttributeKind = (typeof AttributeKind)[keyof typeof AttributeKind] | 'UNKNOWN';

const ChatEntryKind = [, 'TEXT', 'REMOVED', 'REMOVAL'] as Readonly<Record<number, 'TEXT' | 'REMOVED' | 'REMOVAL'>>;
export type ChatEntryKind = (typeof ChatEntryKind)[keyof typeof ChatEntryKind] | 'UNKNOWN';

const ChatKind = [, 'NAMED', 'GUILD', 'PARTY', 'INSTANCE', 'INBOX', 'SENT', 'NOTIFICATIONS', 'ANNOUNCEMENTS'] as Readonly<Record<number, 'NAMED' | 'GUILD' | 'PARTY' | 'INSTANCE' | 'INBOX' | 'SENT' | 'NOTIFICATIONS' | 'ANNOUNCEMENTS'>>;
export type ChatKind = (typeof ChatKind)[keyof typeof ChatKind] | 'UNKNOWN';

const ConditionTest = [, 'EQUAL', 'RANGE', 'TAGGED', 'TEXT'] as Readonly<Record<number, 'EQUAL' | 'RANGE' | 'TAGGED' | 'TEXT'>>;
export type ConditionTest = (typeof ConditionTest)[keyof typeof ConditionTest] | 'UNKNOWN';

const CredentialKind = [, 'DEVICE', 'EMAIL', 'NAME', 'JWT', 'STEAM', 'TOKEN'] as Readonly<Record<number, 'DEVICE' | 'EMAIL' | 'NAME' | 'JWT' | 'STEAM' | 'TOKEN'>>;
export type CredentialKind = (typeof CredentialKind)[keyof typeof CredentialKind] | 'UNKNOWN';

const FriendAction = [, 'REQUEST', 'ACCEPT', 'DECLINE', 'REMOVE', 'BLOCK', 'UNBLOCK'] as Readonly<Record<number, 'REQUEST' | 'ACCEPT' | 'DECLINE' | 'REMOVE' | 'BLOCK' | 'UNBLOCK'>>;
export type FriendAction = (typeof FriendAction)[keyof typeof FriendAction] | 'UNKNOWN';

const FriendRelation = ['NONE', 'FRIEND', 'INCOMING', 'OUTGOING', 'BLOCKED'] as Readonly<Record<number, 'NONE' | 'FRIEND' | 'INCOMING' | 'OUTGOING' | 'BLOCKED'>>;
export type FriendRelation = (typeof FriendRelation)[keyof typeof FriendRelation] | 'UNKNOWN';

const GuildAction = [, 'CREATE', 'RENAME', 'DESCRIBE', 'DEFINE_RANK', 'REMOVE_RANK', 'INVITE', 'WITHDRAW_INVITATION', 'ACCEPT_INVITATION', 'DECLINE_INVITATION', 'APPLY', 'WITHDRAW_APPLICATION', 'ACCEPT_APPLICATION', 'REJECT_APPLICATION', 'JOIN', 'LEAVE', 'KICK', 'SET_RANK', 'PASS_LEAD', 'DISBAND', 'DEPOSIT', 'WITHDRAW', 'WRITE_DOCUMENT', 'DELETE_DOCUMENT', 'ERASE'] as Readonly<Record<number, 'CREATE' | 'RENAME' | 'DESCRIBE' | 'DEFINE_RANK' | 'REMOVE_RANK' | 'INVITE' | 'WITHDRAW_INVITATION' | 'ACCEPT_INVITATION' | 'DECLINE_INVITATION' | 'APPLY' | 'WITHDRAW_APPLICATION' | 'ACCEPT_APPLICATION' | 'REJECT_APPLICATION' | 'JOIN' | 'LEAVE' | 'KICK' | 'SET_RANK' | 'PASS_LEAD' | 'DISBAND' | 'DEPOSIT' | 'WITHDRAW' | 'WRITE_DOCUMENT' | 'DELETE_DOCUMENT' | 'ERASE'>>;
export type GuildAction = (typeof GuildAction)[keyof typeof GuildAction] | 'UNKNOWN';

const GuildAdmission = ['BY_APPLICATION', 'OPEN', 'BY_INVITATION'] as Readonly<Record<number, 'BY_APPLICATION' | 'OPEN' | 'BY_INVITATION'>>;
export type GuildAdmission = (typeof GuildAdmission)[keyof typeof GuildAdmission] | 'UNKNOWN';

const GuildMemberState = ['OFFLINE', 'ONLINE', 'AWAY', 'IN_GAME', 'DISCONNECTED'] as Readonly<Record<number, 'OFFLINE' | 'ONLINE' | 'AWAY' | 'IN_GAME' | 'DISCONNECTED'>>;
export type GuildMemberState = (typeof GuildMemberState)[keyof typeof GuildMemberState] | 'UNKNOWN';

const GuildPermission = ['INVITE', 'ACCEPT', 'KICK', 'SET_RANK', 'DESCRIBE', 'CHAT', 'DEPOSIT', 'WITHDRAW', 'WRITE_DOCUMENTS', 'READ_AUDIT'] as Readonly<Record<number, 'INVITE' | 'ACCEPT' | 'KICK' | 'SET_RANK' | 'DESCRIBE' | 'CHAT' | 'DEPOSIT' | 'WITHDRAW' | 'WRITE_DOCUMENTS' | 'READ_AUDIT'>>;
export type GuildPermission = (typeof GuildPermission)[keyof typeof GuildPermission] | 'UNKNOWN';

const LeaderboardView = [, 'TOP', 'AROUND', 'FRIENDS', 'GUILD'] as Readonly<Record<number, 'TOP' | 'AROUND' | 'FRIENDS' | 'GUILD'>>;
export type LeaderboardView = (typeof LeaderboardView)[keyof typeof LeaderboardView] | 'UNKNOWN';

const PartyAction = [, 'LEAVE', 'READY', 'NOT_READY', 'CANCEL_TICKET', 'KICK', 'PROMOTE', 'WITHDRAW', 'OPEN', 'CLOSE'] as Readonly<Record<number, 'LEAVE' | 'READY' | 'NOT_READY' | 'CANCEL_TICKET' | 'KICK' | 'PROMOTE' | 'WITHDRAW' | 'OPEN' | 'CLOSE'>>;
export type PartyAction = (typeof PartyAction)[keyof typeof PartyAction] | 'UNKNOWN';

const PartyChange = ['NONE', 'CREATED', 'JOINED', 'LEFT', 'KICKED', 'GONE', 'PROMOTED', 'READY', 'AWAY', 'BACK', 'SHARED', 'CODE', 'INVITED', 'DECLINED', 'WITHDRAWN', 'QUEUED', 'TICKET_ENDED', 'SEATED', 'SEATS_REFUSED'] as Readonly<Record<number, 'NONE' | 'CREATED' | 'JOINED' | 'LEFT' | 'KICKED' | 'GONE' | 'PROMOTED' | 'READY' | 'AWAY' | 'BACK' | 'SHARED' | 'CODE' | 'INVITED' | 'DECLINED' | 'WITHDRAWN' | 'QUEUED' | 'TICKET_ENDED' | 'SEATED' | 'SEATS_REFUSED'>>;
export type PartyChange = (typeof PartyChange)[keyof typeof PartyChange] | 'UNKNOWN';

const PresenceState = ['OFFLINE', 'ONLINE', 'AWAY', 'IN_GAME', 'INVISIBLE'] as Readonly<Record<number, 'OFFLINE' | 'ONLINE' | 'AWAY' | 'IN_GAME' | 'INVISIBLE'>>;
export type PresenceState = (typeof PresenceState)[keyof typeof PresenceState] | 'UNKNOWN';

const RefusalCode = ['NONE', 'FRAME_MALFORMED', 'FRAME_TOO_LARGE', 'FRAME_TRUNCATED', 'TEMPLATE_UNKNOWN', 'SCHEMA_FOREIGN', 'NOT_LOGGED_IN', 'ALREADY_LOGGED_IN', 'KEY_EXPIRED', 'KEY_FORGED', 'NAME_EMPTY', 'NAME_TOO_LONG', 'NAME_MALFORMED', 'NAME_TAKEN', 'USER_UNKNOWN', 'USERS_FULL', 'NAME_TOO_SHORT', 'NAME_SYMBOL', 'NAME_MARKS', 'NAME_SCRIPTS', 'GAME_TYPE_UNKNOWN', 'GAME_NODES_FULL', 'INSTANCES_FULL', 'INSTANCE_UNKNOWN', 'INSTANCE_ENDED', 'INSTANCE_FULL', 'ALREADY_SEATED', 'NOT_SEATED', 'SEAT_DECLINED', 'INSTANCE_NOT_STARTED', 'GAME_NODE_LOST', 'SEATS_OUT_OF_RANGE', 'NAME_RESERVED', , , , , , , , 'RATE_LIMITED', 'REQUEST_PENDING', 'REQUEST_STALE', 'PAYLOAD_TOO_LARGE', 'INPUTS_TOO_MANY', 'MASTER_UNAVAILABLE', 'LIMIT_OUT_OF_RANGE', 'REQUESTS_TOO_MANY', , , 'HEARTBEAT_MISSED', 'CONSUMER_TOO_SLOW', 'USER_MOVED', 'NODE_STOPPING', 'CONNECTIONS_FULL', 'LOGGED_OUT', 'LOGIN_TOO_LATE', 'OUTPUTS_OVERRUN', , , 'NODE_UNKNOWN', 'INCARNATION_STALE', 'NODES_FULL', 'LEASE_EXPIRED', 'OUTBOX_FULL', 'NODE_STOPPED', 'REGISTRATION_MALFORMED', 'GAME_TYPES_FULL', 'ATTRIBUTES_DIFFER', 'NODE_ID_IN_USE', 'QUERIES_FULL', 'POSITION_NOT_REACHED', 'QUERY_MALFORMED', 'FIELD_UNKNOWN', 'KEYWORD_MALFORMED', 'RANGE_IMPOSSIBLE', 'TEXT_TOO_LONG', 'CONDITIONS_TOO_MANY', 'CONTINUATION_FOREIGN', 'CONTINUATION_EXPIRED', 'QUERY_TOO_DEAR', 'TABLE_UNKNOWN', , 'ENTRIES_TOO_MANY', , , 'SETTINGS_STALE', , , , 'OPERATION_RUNNING', 'OPERATION_TIMED_OUT', 'OTHER_LEADER', 'OPERATION_UNKNOWN', 'OPERATION_ENDED', 'OTHER_EXECUTOR', 'OPERATION_KEY_REUSED', 'OPERATIONS_FULL', 'LAST_NODE', 'NODES_TOO_FULL', 'BUILD_TOO_OLD', 'NODE_DRAINING', , , , , , , , , 'QUEUE_UNKNOWN', 'QUEUE_FULL', 'QUEUES_FULL', 'QUEUE_CHANGED', 'QUEUE_PAUSED', 'MATCH_NODES_FULL', 'TICKET_INVALID', 'TICKET_OPEN', 'TICKET_STALE', 'TICKET_CANCELLED', 'TICKET_TIMED_OUT', 'MATCH_DECLINED', 'MATCH_NOT_ACCEPTED', 'BACKFILL_STALE', 'INSTANCE_MATCHED', 'USER_DETACHED', , , , , 'STORE_AWAY', 'STORE_BEHIND', 'STORE_FOREIGN', 'STORE_REJECTED', 'NO_WORLD_NODE', 'SAVE_PENDING', 'SEAT_FENCED', 'VERSION_CONFLICT', 'BALANCE_TOO_LOW', 'BALANCE_TOO_HIGH', 'DOCUMENT_TOO_LARGE', 'DOCUMENT_UNKNOWN', 'COLLECTION_UNKNOWN', 'COLLECTION_READ_ONLY', 'OWNER_FOREIGN', 'OWNER_FULL', 'OWNER_DELETED', 'WRITE_DIVERGED', 'WRITE_MALFORMED', 'COLLECTIONS_FULL', , , , , , , , , , , 'ACCOUNT_REQUIRED', 'ACCOUNTS_AWAY', 'ACCOUNT_UNKNOWN', 'ACCOUNT_BANNED', 'CREDENTIAL_WRONG', 'CREDENTIAL_MALFORMED', 'CREDENTIAL_TAKEN', 'CREDENTIAL_LAST', 'PASSWORD_WEAK', 'TOKEN_EXPIRED', 'TOKEN_FOREIGN', 'ISSUER_AWAY', 'AUTH_BUSY', 'GUESSES_TOO_MANY', 'ACCOUNT_LOGGED_OUT', 'CREDENTIAL_PRESENT', 'CREDENTIALS_TOO_MANY', 'ACCOUNTS_TOO_MANY', 'PASSWORD_NONE', , , , , , , 'CALLS_TOO_MANY', 'CALL_TIMED_OUT', , , , , , , , , , , , , , 'GAME_FAILED', 'INSTANCE_CLOSED', 'KICKED', 'INSTANCE_LOCKED', 'CODE_UNKNOWN', 'CODES_TOO_MANY', 'SPECTATORS_FULL', 'SPECTATING', 'WATCHES_TOO_MANY', 'TLS_MISMATCH', 'CERTIFICATE_UNTRUSTED', , , , , , , , , , 'NOT_IN_PARTY', 'ALREADY_IN_PARTY', 'NOT_PARTY_LEADER', 'PARTY_FULL', 'PARTIES_FULL', 'PARTY_MEMBER_UNKNOWN', 'PARTY_INVITATION_UNKNOWN', 'PARTY_INVITATIONS_FULL', 'PARTY_MEMBER_BUSY', 'PARTY_NOT_READY', 'PARTY_TOO_LARGE', 'PARTY_CHANGED', 'NO_ROOM_FOUND', , , , , , , , 'GUILD_UNKNOWN', 'GUILD_NAME_TAKEN', 'GUILDS_FULL', 'GUILD_FULL', 'GUILD_REQUIRED', 'GUILD_JOINED_ALREADY', 'GUILD_MEMBER_UNKNOWN', 'GUILD_PERMISSION_MISSING', 'GUILD_RANK_TOO_LOW', 'GUILD_RANK_UNKNOWN', 'GUILD_RANK_IN_USE', 'GUILD_OFFER_UNKNOWN', 'GUILD_OFFER_PENDING', 'GUILD_OFFERS_FULL', 'GUILD_CLOSED', 'GUILD_TEXT_MALFORMED', , , , , , , , , , , , , , , 'FRIENDS_FULL', 'FRIEND_REQUESTS_FULL', 'OTHER_FRIENDS_FULL', 'FRIEND_REQUEST_UNKNOWN', 'FRIEND_IS_SELF', 'FRIEND_BLOCKED', 'BLOCKS_FULL', 'STATUSES_FULL', , , , , , , , , , , , , 'CHAT_NOT_MEMBER', 'CHAT_READ_ONLY', 'CHAT_CHANNELS_TOO_MANY', 'CHAT_TEXT_TOO_LONG', 'CHAT_TEXT_MALFORMED', 'CHAT_TOO_FAST', 'CHAT_REPEATED', 'CHAT_STRANGERS_TOO_MANY', 'CHAT_MESSAGE_UNKNOWN', , , , , , , , , , , , 'LEADERBOARD_UNKNOWN', 'LEADERBOARDS_FULL', 'LEADERBOARD_CONFLICT', 'LEADERBOARD_BUSY', 'SCORES_FULL', 'SCORE_OUT_OF_RANGE', 'SCORE_UNKNOWN', 'SEASON_UNKNOWN', 'SEASON_CLOSED', 'SCORE_CURSOR_INVALID', , , , , , , , , , , 'FEED_FULL', , , , , , , , , , , , , , , , , , , , 'MUTED', 'MUTES_FULL', 'MUTES_TOO_MANY', 'MUTE_ENDED', 'REPORTS_FULL', 'REPORTS_TOO_MANY', 'REPORT_UNKNOWN', , , , , , , , , , , , , , 'INSTANCE_UNAVAILABLE', 'NO_OTHER_NODE', 'STANDBY_SILENT', 'STANDBY_DIVERGED', 'SNAPSHOT_MISSING', 'SNAPSHOT_TOO_LARGE', 'GAME_VERSION_MISSING', 'ALREADY_THERE', 'OUTCOME_LOST', , 'AREA_UNKNOWN', 'AREA_FULL', 'AREAS_FULL', 'TRANSFER_DECLINED', 'TRANSFERS_FULL', , , , , , , , , , , , , , , , , , , , , 'CREDENTIAL_REQUIRED', 'CREDENTIAL_UNKNOWN', 'RENAME_UNAVAILABLE', , , , , , , , , , , , , 'CREATE_FORBIDDEN', , , , , , , , , , 'ASSET_NOT_TRADABLE', 'ASSETS_IN_PLAY', 'ASSETS_FULL', 'STORE_OLDER', , , , , , , 'GUILD_MEMBER_BANNED', , , , , , , , , , , , , , , , , , , , 'BLOCKS_UNKNOWN', , , , , , , , , , , , , , , , , , , , 'CLIENT_OUTDATED', 'VERSION_UNKNOWN', 'VERSIONS_FULL', 'VERSION_NOT_LOADED', , , , , , , 'GAME_BLOCKED', 'PLAYER_STOPS_GAMES', , , 'CALL_DECLINED', 'CALL_FAILED', 'METHOD_UNKNOWN', 'METHOD_FORBIDDEN', 'ARGUMENTS_INVALID', 'SERVICES_AWAY', 'DOCUMENT_UNREADABLE', 'DOCUMENT_IN_PLAY', 'RECEIVER_UNKNOWN', 'RECEIVER_BANNED', 'RECEIVER_FULL', 'OFFER_UNKNOWN', 'KEY_CLAIMED', , , , 'MAIL_SENT', 'MAIL_UNAVAILABLE', 'MAIL_CODE_WRONG', 'MAILS_TOO_MANY', 'EMAIL_NONE', , , , , , 'OVERLOADED', , , , , , , , , , 'REGION_CUT', , , , , , , , , , 'RECEIPT_INVALID', 'RECEIPT_UNCHECKED', 'RECEIPT_REFUNDED', , , , , , , , 'CONFIG_CHANGED'] as Readonly<Record<number, 'NONE' | 'FRAME_MALFORMED' | 'FRAME_TOO_LARGE' | 'FRAME_TRUNCATED' | 'TEMPLATE_UNKNOWN' | 'SCHEMA_FOREIGN' | 'NOT_LOGGED_IN' | 'ALREADY_LOGGED_IN' | 'KEY_EXPIRED' | 'KEY_FORGED' | 'NAME_EMPTY' | 'NAME_TOO_LONG' | 'NAME_MALFORMED' | 'NAME_TAKEN' | 'USER_UNKNOWN' | 'USERS_FULL' | 'NAME_TOO_SHORT' | 'NAME_SYMBOL' | 'NAME_MARKS' | 'NAME_SCRIPTS' | 'GAME_TYPE_UNKNOWN' | 'GAME_NODES_FULL' | 'INSTANCES_FULL' | 'INSTANCE_UNKNOWN' | 'INSTANCE_ENDED' | 'INSTANCE_FULL' | 'ALREADY_SEATED' | 'NOT_SEATED' | 'SEAT_DECLINED' | 'INSTANCE_NOT_STARTED' | 'GAME_NODE_LOST' | 'SEATS_OUT_OF_RANGE' | 'NAME_RESERVED' | 'RATE_LIMITED' | 'REQUEST_PENDING' | 'REQUEST_STALE' | 'PAYLOAD_TOO_LARGE' | 'INPUTS_TOO_MANY' | 'MASTER_UNAVAILABLE' | 'LIMIT_OUT_OF_RANGE' | 'REQUESTS_TOO_MANY' | 'HEARTBEAT_MISSED' | 'CONSUMER_TOO_SLOW' | 'USER_MOVED' | 'NODE_STOPPING' | 'CONNECTIONS_FULL' | 'LOGGED_OUT' | 'LOGIN_TOO_LATE' | 'OUTPUTS_OVERRUN' | 'NODE_UNKNOWN' | 'INCARNATION_STALE' | 'NODES_FULL' | 'LEASE_EXPIRED' | 'OUTBOX_FULL' | 'NODE_STOPPED' | 'REGISTRATION_MALFORMED' | 'GAME_TYPES_FULL' | 'ATTRIBUTES_DIFFER' | 'NODE_ID_IN_USE' | 'QUERIES_FULL' | 'POSITION_NOT_REACHED' | 'QUERY_MALFORMED' | 'FIELD_UNKNOWN' | 'KEYWORD_MALFORMED' | 'RANGE_IMPOSSIBLE' | 'TEXT_TOO_LONG' | 'CONDITIONS_TOO_MANY' | 'CONTINUATION_FOREIGN' | 'CONTINUATION_EXPIRED' | 'QUERY_TOO_DEAR' | 'TABLE_UNKNOWN' | 'ENTRIES_TOO_MANY' | 'SETTINGS_STALE' | 'OPERATION_RUNNING' | 'OPERATION_TIMED_OUT' | 'OTHER_LEADER' | 'OPERATION_UNKNOWN' | 'OPERATION_ENDED' | 'OTHER_EXECUTOR' | 'OPERATION_KEY_REUSED' | 'OPERATIONS_FULL' | 'LAST_NODE' | 'NODES_TOO_FULL' | 'BUILD_TOO_OLD' | 'NODE_DRAINING' | 'QUEUE_UNKNOWN' | 'QUEUE_FULL' | 'QUEUES_FULL' | 'QUEUE_CHANGED' | 'QUEUE_PAUSED' | 'MATCH_NODES_FULL' | 'TICKET_INVALID' | 'TICKET_OPEN' | 'TICKET_STALE' | 'TICKET_CANCELLED' | 'TICKET_TIMED_OUT' | 'MATCH_DECLINED' | 'MATCH_NOT_ACCEPTED' | 'BACKFILL_STALE' | 'INSTANCE_MATCHED' | 'USER_DETACHED' | 'STORE_AWAY' | 'STORE_BEHIND' | 'STORE_FOREIGN' | 'STORE_REJECTED' | 'NO_WORLD_NODE' | 'SAVE_PENDING' | 'SEAT_FENCED' | 'VERSION_CONFLICT' | 'BALANCE_TOO_LOW' | 'BALANCE_TOO_HIGH' | 'DOCUMENT_TOO_LARGE' | 'DOCUMENT_UNKNOWN' | 'COLLECTION_UNKNOWN' | 'COLLECTION_READ_ONLY' | 'OWNER_FOREIGN' | 'OWNER_FULL' | 'OWNER_DELETED' | 'WRITE_DIVERGED' | 'WRITE_MALFORMED' | 'COLLECTIONS_FULL' | 'ASSET_NOT_TRADABLE' | 'ASSETS_IN_PLAY' | 'ASSETS_FULL' | 'STORE_OLDER' | 'ACCOUNT_REQUIRED' | 'ACCOUNTS_AWAY' | 'ACCOUNT_UNKNOWN' | 'ACCOUNT_BANNED' | 'CREDENTIAL_WRONG' | 'CREDENTIAL_MALFORMED' | 'CREDENTIAL_TAKEN' | 'CREDENTIAL_LAST' | 'PASSWORD_WEAK' | 'TOKEN_EXPIRED' | 'TOKEN_FOREIGN' | 'ISSUER_AWAY' | 'AUTH_BUSY' | 'GUESSES_TOO_MANY' | 'ACCOUNT_LOGGED_OUT' | 'CREDENTIAL_PRESENT' | 'CREDENTIALS_TOO_MANY' | 'CREDENTIAL_REQUIRED' | 'CREDENTIAL_UNKNOWN' | 'RENAME_UNAVAILABLE' | 'ACCOUNTS_TOO_MANY' | 'PASSWORD_NONE' | 'CALLS_TOO_MANY' | 'CALL_TIMED_OUT' | 'GAME_FAILED' | 'INSTANCE_CLOSED' | 'KICKED' | 'INSTANCE_LOCKED' | 'CODE_UNKNOWN' | 'CODES_TOO_MANY' | 'CREATE_FORBIDDEN' | 'GAME_BLOCKED' | 'PLAYER_STOPS_GAMES' | 'SPECTATORS_FULL' | 'SPECTATING' | 'WATCHES_TOO_MANY' | 'TLS_MISMATCH' | 'CERTIFICATE_UNTRUSTED' | 'NOT_IN_PARTY' | 'ALREADY_IN_PARTY' | 'NOT_PARTY_LEADER' | 'PARTY_FULL' | 'PARTIES_FULL' | 'PARTY_MEMBER_UNKNOWN' | 'PARTY_INVITATION_UNKNOWN' | 'PARTY_INVITATIONS_FULL' | 'PARTY_MEMBER_BUSY' | 'PARTY_NOT_READY' | 'PARTY_TOO_LARGE' | 'PARTY_CHANGED' | 'NO_ROOM_FOUND' | 'GUILD_UNKNOWN' | 'GUILD_NAME_TAKEN' | 'GUILDS_FULL' | 'GUILD_FULL' | 'GUILD_REQUIRED' | 'GUILD_JOINED_ALREADY' | 'GUILD_MEMBER_UNKNOWN' | 'GUILD_PERMISSION_MISSING' | 'GUILD_RANK_TOO_LOW' | 'GUILD_RANK_UNKNOWN' | 'GUILD_RANK_IN_USE' | 'GUILD_OFFER_UNKNOWN' | 'GUILD_OFFER_PENDING' | 'GUILD_OFFERS_FULL' | 'GUILD_CLOSED' | 'GUILD_TEXT_MALFORMED' | 'FRIENDS_FULL' | 'FRIEND_REQUESTS_FULL' | 'OTHER_FRIENDS_FULL' | 'FRIEND_REQUEST_UNKNOWN' | 'FRIEND_IS_SELF' | 'FRIEND_BLOCKED' | 'BLOCKS_FULL' | 'STATUSES_FULL' | 'BLOCKS_UNKNOWN' | 'CHAT_NOT_MEMBER' | 'CHAT_READ_ONLY' | 'CHAT_CHANNELS_TOO_MANY' | 'CHAT_TEXT_TOO_LONG' | 'CHAT_TEXT_MALFORMED' | 'CHAT_TOO_FAST' | 'CHAT_REPEATED' | 'CHAT_STRANGERS_TOO_MANY' | 'CHAT_MESSAGE_UNKNOWN' | 'LEADERBOARD_UNKNOWN' | 'LEADERBOARDS_FULL' | 'LEADERBOARD_CONFLICT' | 'LEADERBOARD_BUSY' | 'SCORES_FULL' | 'SCORE_OUT_OF_RANGE' | 'SCORE_UNKNOWN' | 'SEASON_UNKNOWN' | 'SEASON_CLOSED' | 'SCORE_CURSOR_INVALID' | 'FEED_FULL' | 'MUTED' | 'GUILD_MEMBER_BANNED' | 'MUTES_FULL' | 'MUTES_TOO_MANY' | 'MUTE_ENDED' | 'REPORTS_FULL' | 'REPORTS_TOO_MANY' | 'REPORT_UNKNOWN' | 'INSTANCE_UNAVAILABLE' | 'NO_OTHER_NODE' | 'STANDBY_SILENT' | 'STANDBY_DIVERGED' | 'SNAPSHOT_MISSING' | 'SNAPSHOT_TOO_LARGE' | 'GAME_VERSION_MISSING' | 'ALREADY_THERE' | 'OUTCOME_LOST' | 'AREA_UNKNOWN' | 'AREA_FULL' | 'AREAS_FULL' | 'TRANSFER_DECLINED' | 'TRANSFERS_FULL' | 'CLIENT_OUTDATED' | 'VERSION_UNKNOWN' | 'VERSIONS_FULL' | 'VERSION_NOT_LOADED' | 'CALL_DECLINED' | 'CALL_FAILED' | 'METHOD_UNKNOWN' | 'METHOD_FORBIDDEN' | 'ARGUMENTS_INVALID' | 'SERVICES_AWAY' | 'DOCUMENT_UNREADABLE' | 'DOCUMENT_IN_PLAY' | 'RECEIVER_UNKNOWN' | 'RECEIVER_BANNED' | 'RECEIVER_FULL' | 'OFFER_UNKNOWN' | 'KEY_CLAIMED' | 'MAIL_SENT' | 'MAIL_UNAVAILABLE' | 'MAIL_CODE_WRONG' | 'MAILS_TOO_MANY' | 'EMAIL_NONE' | 'OVERLOADED' | 'REGION_CUT' | 'RECEIPT_INVALID' | 'RECEIPT_UNCHECKED' | 'RECEIPT_REFUNDED' | 'CONFIG_CHANGED'>>;
export type RefusalCode = (typeof RefusalCode)[keyof typeof RefusalCode] | 'UNKNOWN';

const ResetStep = ['NONE', 'ASK', 'FINISH'] as Readonly<Record<number, 'NONE' | 'ASK' | 'FINISH'>>;
export type ResetStep = (typeof ResetStep)[keyof typeof ResetStep] | 'UNKNOWN';

const SeatReason = [, 'LEFT', 'INSTANCE_ENDED', 'GAME_NODE_LOST', 'REMOVED_BY_GAME', 'USER_GONE', 'GAME_FAILED', 'CLOSED_BY_OPERATOR', 'NODE_DRAINED', 'OUTPUTS_OVERRUN', 'ABANDONED', 'TRANSFERRED'] as Readonly<Record<number, 'LEFT' | 'INSTANCE_ENDED' | 'GAME_NODE_LOST' | 'REMOVED_BY_GAME' | 'USER_GONE' | 'GAME_FAILED' | 'CLOSED_BY_OPERATOR' | 'NODE_DRAINED' | 'OUTPUTS_OVERRUN' | 'ABANDONED' | 'TRANSFERRED'>>;
export type SeatReason = (typeof SeatReason)[keyof typeof SeatReason] | 'UNKNOWN';

const TicketState = [, 'SENT', 'WAITING_FOR_PARTY', 'WAITING', 'PROPOSED', 'PLACING', 'REFUSED'] as Readonly<Record<number, 'SENT' | 'WAITING_FOR_PARTY' | 'WAITING' | 'PROPOSED' | 'PLACING' | 'REFUSED'>>;
export type TicketState = (typeof TicketState)[keyof typeof TicketState] | 'UNKNOWN';

const ValueKind = [, 'NUMBER', 'STRING', 'STRING_LIST', 'STRING_NUMBER_MAP', 'LATENCIES', 'BLOCKED_PLAYERS', 'PACKED_STRING_LIST'] as Readonly<Record<number, 'NUMBER' | 'STRING' | 'STRING_LIST' | 'STRING_NUMBER_MAP' | 'LATENCIES' | 'BLOCKED_PLAYERS' | 'PACKED_STRING_LIST'>>;
export type ValueKind = (typeof ValueKind)[keyof typeof ValueKind] | 'UNKNOWN';

export interface Messages {
    CheckIn: { sdkVersion: number };
    SessionNodes: { senderNodeId: number, nodes: { nodeId: number, tcpPort: number, webSocketPort: number, host: string }[], webSocketUrls: { nodeId: number, url: string }[], regions: { nodeId: number, region: string }[] };
    Login: { clientId: string, name: string };
    Resume: { eventSeq: number, isReturn: boolean, key: Uint8Array };
    Welcome: { userId: string, keyExpiresMs: number, requestSeq: number, eventSeq: number, instanceId: string, heartbeatMs: number, gameType: string, seat: number, seatsMax: number, resumed: boolean, loginId: string, checksTypes: boolean, keepsTicket: boolean, key: Uint8Array };
    Refused: { requestSeq: number, queryId: number, eventSeq: number, code: RefusalCode, sentence: string };
    Closing: { code: RefusalCode, sentence: string };
    Logout: { clientNs: number, inputSeq: number };
    PlayerHeartbeat: { clientNs: number };
    SessionHeartbeat: { clientNs: number, serverMs: number };
    Create: { requestSeq: number, gameType: string, seatsMax: number, attributes: { name: string, value: string, kind: AttributeKind }[], parameters: Uint8Array, joinData: Uint8Array };
    Join: { requestSeq: number, instanceId: string, joinData: Uint8Array };
    Leave: { requestSeq: number, instanceId: string, inputSeq: number };
    Find: { queryId: number, gameType: string, instancesMax: number, conditions: { field: string, low: string, high: string, test: ConditionTest }[] };
    Found: { queryId: number, position: number, instances: { instanceId: string, seatsTaken: number, seatsMax: number }[] };
    DescribeUser: { queryId: number };
    UserDescribed: { queryId: number, position: number, userId: string, requestSeq: number, eventSeq: number, instanceId: string, seat: number };
    SeatGranted: { requestSeq: number, eventSeq: number, instanceId: string, gameType: string, seat: number, seatsMax: number, code: string, keepsTicket: boolean };
    SeatClosed: { requestSeq: number, eventSeq: number, instanceId: string, reason: SeatReason, text: string };
    Input: { instanceId: string, inputSeq: number, ackedOutputSeq: number, ackedStateSeq: number, eventSeq: number, payload: Uint8Array };
    Output: { instanceId: string, outputSeq: number, ackedInputSeq: number, tick: number, payload: Uint8Array };
    OutputAck: { instanceId: string, outputSeq: number, ackedStateSeq: number, eventSeq: number, ackedTick: number };
    Attached: { instanceId: string, ackedInputSeq: number, ackedOutputSeq: number, ackedStateSeq: number, code: string };
    EventAck: { eventSeq: number };
    State: { instanceId: string, stateSeq: number, previousStateSeq: number, ackedInputSeq: number, tick: number, key: number, payload: Uint8Array };
    Resync: { eventSeq: number, requestSeq: number };
    MoveToNode: { nodeId: number, delayMs: number };
    SubmitTicket: { ticketId: string, eventSeq: number, createdMs: number, proof: string, queues: { queue: string }[], party: { userId: string }[], attributes: Uint8Array };
    TicketAttributes: { attributes: { kind: ValueKind, values: { number: number, text: string }[], name: string }[], joinData: Uint8Array };
    CancelTicket: { ticketId: string, eventSeq: number };
    AnswerMatch: { matchId: string, isAccepted: boolean };
    TicketStatus: { ticketId: string, createdMs: number, proof: string, matchId: string, waitedMs: number, expectedWaitMs: number, answerWithinMs: number, code: RefusalCode, state: TicketState, ticketEpoch: number, detail: string };
    MatchFound: { eventSeq: number, matchId: string, instanceId: string, queue: string, team: number, region: string };
    TicketEnded: { eventSeq: number, ticketId: string, code: RefusalCode, text: string };
    LoginAccount: { callId: number, attempt: number, kind: CredentialKind, mayCreate: boolean, loginId: string, reset: ResetStep, name: string, subject: string, secret: Uint8Array };
    AccountAccepted: { callId: number, accountId: string, tokenExpiresMs: number, isCreated: boolean, name: string, token: Uint8Array };
    CallRefused: { callId: number, untilMs: number, code: RefusalCode, detail: string };
    DescribeAccount: { callId: number, attempt: number };
    LinkCredential: { callId: number, attempt: number, kind: CredentialKind, subject: string, secret: Uint8Array };
    UnlinkCredential: { callId: number, attempt: number, credentialId: string };
    ChangePassword: { callId: number, attempt: number, oldPassword: Uint8Array, newPassword: Uint8Array };
    LogOutEverywhere: { callId: number, attempt: number };
    DeleteAccount: { callId: number, attempt: number };
    AccountDescribed: { callId: number, accountId: string, createdMs: number, isEmailVerified: boolean, credentials: { credentialId: string, kind: CredentialKind, label: string }[], name: string };
    ReadDocument: { callId: number, attempt: number, owner: string, collection: string, start: number, name: string };
    DocumentRead: { callId: number, version: number, totalBytes: number, part: Uint8Array };
    ListDocuments: { callId: number, attempt: number, collection: string, afterName: string };
    DocumentsListed: { callId: number, hasMore: boolean, documents: { version: number, totalBytes: number, name: string }[] };
    ReadBalances: { callId: number, attempt: number, takesParts: boolean, start: number, version: number };
    BalancesRead: { callId: number, version: number, hasMore: boolean, balances: { amount: number, asset: string }[] };
    WriteDocument: { callId: number, attempt: number, writer: string, number: number, collection: string, expectedVersion: number, totalBytes: number, start: number, name: string, part: Uint8Array };
    DeleteDocument: { callId: number, attempt: number, writer: string, number: number, collection: string, expectedVersion: number, name: string };
    DocumentWritten: { callId: number, version: number };
    CreateRoom: { requestSeq: number, gameType: string, seatsMax: number, joinsExisting: boolean, isUnlisted: boolean, hasCode: boolean, isForParty: boolean, attributes: { name: string, value: string, kind: AttributeKind }[], parameters: Uint8Array, joinData: Uint8Array };
    JoinRoom: { requestSeq: number, instanceId: string, code: string, isSpectator: boolean, isForParty: boolean, joinData: Uint8Array };
    FindRooms: { queryId: number, position: number, userId: string, nodeId: number, afterInstanceId: string, gameType: string, roomsMax: number, includesFull: boolean, types: string, conditions: { field: string, low: string, high: string, test: ConditionTest }[], region: string };
    RoomsFound: { queryId: number, position: number, hasMore: boolean, rooms: { room: Uint8Array }[] };
    ListedRoom: { instanceId: string, spectators: number, spectatorsMax: number, seatsTaken: number, seatsMax: number, isLocked: boolean, isMatched: boolean, attributes: { name: string, value: string, kind: AttributeKind }[], tags: { name: string }[], label: Uint8Array, region: string };
    WatchRooms: { queryId: number, gameType: string, roomsMax: number, includesFull: boolean, types: string, conditions: { field: string, low: string, high: string, test: ConditionTest }[], region: string };
    UnwatchRooms: { queryId: number };
    RoomsChanged: { queryId: number, isReset: boolean, hasMore: boolean, removed: { instanceId: string }[], rooms: { room: Uint8Array }[] };
    TicketRestored: { ticketId: string, eventSeq: number, createdMs: number, proof: string, queues: { queue: string }[], party: { userId: string }[], attributes: Uint8Array };
    CreateParty: { requestSeq: number, sizeMax: number, isOpen: boolean, needsReady: boolean };
    InviteToParty: { requestSeq: number, userId: string, accountId: string, name: string };
    AnswerPartyInvitation: { requestSeq: number, partyId: string, isAccepted: boolean };
    JoinParty: { requestSeq: number, code: string };
    ChangeParty: { requestSeq: number, userId: string, action: PartyAction };
    ShareWithParty: { requestSeq: number, shared: Uint8Array };
    SubmitPartyTicket: { requestSeq: number, queues: { queue: string }[] };
    JoinRoomByFilter: { requestSeq: number, gameType: string, conditions: { field: string, low: string, high: string, test: ConditionTest }[], joinData: Uint8Array };
    PartyRequestApplied: { requestSeq: number, eventSeq: number };
    PartyChanged: { eventSeq: number, partyId: string, revision: number, leaderId: string, code: string, ticketId: string, userId: string, refusal: RefusalCode, change: PartyChange, sizeMax: number, needsReady: boolean, members: { userId: string, isReady: boolean, isAway: boolean }[], invited: { userId: string }[], queues: { queue: string }[], shared: Uint8Array };
    PartyMembersNamed: { eventSeq: number, members: { userId: string, accountId: string, name: string }[] };
    PartyInvitationsChanged: { eventSeq: number, invitations: { partyId: string, leaderId: string, leaderAccountId: string, expiresInMs: number, leaderName: string }[] };
    NameGuild: { requestSeq: number, guildId: string, nameKeyHigh: string, nameKeyLow: string, admission: GuildAdmission, name: string, folded: string };
    DescribeGuild: { requestSeq: number, guildId: string, admission: GuildAdmission, description: string };
    DefineGuildRank: { requestSeq: number, guildId: string, rank: number, permissions: { permission: GuildPermission }[], name: string };
    ChangeGuild: { requestSeq: number, guildId: string, accountId: string, action: GuildAction, rank: number, reason: string };
    TransferGuildAsset: { requestSeq: number, guildId: string, amount: number, action: GuildAction, asset: string };
    GuildRequestApplied: { requestSeq: number, eventSeq: number, guildId: string, revision: number };
    GuildOfferChanged: { eventSeq: number, guildId: string, actorId: string, action: GuildAction, guildName: string };
    GuildTransferEnded: { eventSeq: number, guildId: string, revision: number, code: RefusalCode };
    GuildChanged: { guildId: string, revision: number, timeMs: number, position: number, actorId: string, accountId: string, amount: number, permissions: number, action: GuildAction, rank: number, isStrict: boolean, isSeated: boolean, text: string };
    GuildStatesChanged: { guildId: string, members: { accountId: string, state: GuildMemberState }[] };
    GuildMembership: { guildId: string, permissions: number, rank: number };
    FindGuilds: { queryId: number, position: number, userId: string, nodeId: number, afterKey: string, afterGuildId: string, guildsMax: number, prefix: string };
    GuildsFound: { queryId: number, position: number, afterKey: string, afterGuildId: string, guilds: { guildId: string, leaderId: string, createdMs: number, memberCount: number, admission: GuildAdmission, name: string, description: string }[] };
    FindGuildRoster: { queryId: number, position: number, userId: string, nodeId: number, guildId: string, accountId: string, afterNumber: number, membersMax: number };
    GuildRosterFound: { queryId: number, position: number, guildId: string, leaderId: string, createdMs: number, revision: number, afterNumber: number, memberCount: number, admission: GuildAdmission, ranks: { permissions: number, name: string }[], members: { accountId: string, joinedMs: number, seenMs: number, rank: number, state: GuildMemberState }[], name: string, description: string };
    FindGuildOffers: { queryId: number, position: number, userId: string, nodeId: number, guildId: string, kind: GuildAction };
    GuildOffersFound: { queryId: number, position: number, offers: { guildId: string, accountId: string, senderId: string, expiresMs: number }[] };
    ReadGuildDocument: { callId: number, attempt: number, guildId: string, name: string };
    ListGuildDocuments: { callId: number, attempt: number, guildId: string, afterName: string };
    ReadGuildBalances: { callId: number, attempt: number, guildId: string };
    WriteGuildDocument: { callId: number, attempt: number, guildId: string, writer: string, number: number, expectedVersion: number, isDeleted: boolean, name: string, contents: Uint8Array };
    ReadGuildAudit: { callId: number, attempt: number, guildId: string, beforeNumber: number };
    GuildAuditRead: { callId: number, beforeNumber: number, entries: { storedMs: number, change: Uint8Array }[] };
    ChangeFriend: { callId: number, attempt: number, writer: string, number: number, accountId: string, action: FriendAction };
    ListFriends: { callId: number, attempt: number };
    FriendsListed: { callId: number, relations: { accountId: string, relation: FriendRelation }[] };
    PresenceChanged: { accountId: string, instanceId: string, gameType: string, state: PresenceState };
    SetStatus: { requestSeq: number, status: PresenceState };
    StatusSet: { requestSeq: number, eventSeq: number };
    FollowChat: { callId: number, attempt: number, key: string, kind: ChatKind, name: string };
    UnfollowChat: { callId: number, attempt: number, channelId: string };
    ChatFollowed: { callId: number, channelId: string };
    SendChat: { callId: number, attempt: number, messageId: string, key: string, kind: ChatKind, name: string, text: string };
    ReadChat: { callId: number, attempt: number, key: string, number: number, kind: ChatKind, isAscending: boolean, messagesMax: number, name: string };
    MarkChatRead: { callId: number, attempt: number, number: number, kind: ChatKind };
    ChatStored: { callId: number, number: number };
    ChatRead: { callId: number, channelId: string, last: number, seen: number, reached: number, missed: number, hasMore: boolean, unread: number, entries: { number: number, timeMs: number, accountId: string, userId: string, subject: string, kind: ChatEntryKind, text: string }[] };
    ChatPosted: { channelId: string, number: number, timeMs: number, accountId: string, userId: string, subject: string, kind: ChatEntryKind, text: string };
    ChatAdvanced: { channelId: string, number: number, isHidden: boolean };
    ChatEnded: { channelId: string, code: RefusalCode };
    ListLeaderboards: { callId: number, attempt: number };
    LeaderboardsListed: { callId: number, boards: { board: string, startsMs: number, endsMs: number, season: number, total: number }[] };
    ReadLeaderboard: { callId: number, attempt: number, board: string, season: number, entriesMax: number, view: LeaderboardView, cursor: string };
    LeaderboardRead: { callId: number, startsMs: number, endsMs: number, season: number, total: number, entries: { accountId: string, value: string, timeMs: number, subValue: number, rank: number, name: string }[], next: string };
    ReadProfiles: { callId: number, attempt: number, accounts: { accountId: string }[] };
    FindProfile: { callId: number, attempt: number, name: string };
    ProfilesRead: { callId: number, profiles: { accountId: string, createdMs: number, name: string }[] };
    ReportMessage: { callId: number, attempt: number, channelId: string, number: number, reason: string };
    MessageReported: { callId: number, reportId: string };
    Outages: { isGameNodeSilent: boolean, isGamePaused: boolean, isStoreAway: boolean, isWorldAway: boolean };
    Travel: { requestSeq: number, area: string, instanceId: string, joinData: Uint8Array };
    TransferFailed: { eventSeq: number, userId: string, code: RefusalCode, text: string };
    TravelWithParty: { requestSeq: number, area: string, instanceId: string, joinData: Uint8Array };
    FollowParty: { requestSeq: number, joinData: Uint8Array };
    SetPartyJoinData: { requestSeq: number, joinData: Uint8Array };
    ConfirmCredential: { callId: number, attempt: number, kind: CredentialKind, subject: string, secret: Uint8Array };
    CredentialConfirmed: { callId: number };
    RenameAccount: { callId: number, attempt: number, name: string };
    NameChanged: { eventSeq: number, name: string };
    EndToken: { callId: number, attempt: number, token: Uint8Array };
    BalancesChanged: { accountId: string, isOfGame: boolean };
    AnnounceTypes: { requestSeq: number, types: string, gameType: string };
    TypesAnnounced: { requestSeq: number, eventSeq: number, version: string, seatVersion: string, isFitting: boolean };
    ReadVersionFile: { queryId: number, version: string, partOffset: number, path: string };
    VersionFileRead: { queryId: number, fileLength: number, version: string, part: Uint8Array };
    CallService: { callId: number, attempt: number, writer: string, number: number, takesParts: boolean, start: number, method: string, arguments: string, configs: string };
    ServiceReplied: { callId: number, changesBalances: boolean, nextStart: number, result: string };
    ReadNotices: { callId: number, attempt: number, handled: string };
    NoticesRead: { callId: number, notices: { number: number, timeMs: number, sender: string, name: string, contents: string }[] };
    NearerNode: { nodeId: number };
    VerifyEmail: { callId: number, attempt: number, asksForCode: boolean, code: Uint8Array };
    DatagramsOffered: { port: number, host: string, secret: Uint8Array, certificateHashes: Uint8Array };
    PlayerNumbering: { nextSeq: number };
    SessionNumbering: { nextSeq: number, lastDatagram: number };
    VersionReplaced: { version: string };
}

export interface PlainReplies {
    AnswerPartyInvitation: 'PartyRequestApplied';
    ChangeFriend: 'FriendsListed';
    ChangeGuild: 'GuildRequestApplied';
    ChangeParty: 'PartyRequestApplied';
    ConfirmCredential: 'CredentialConfirmed';
    CreateParty: 'PartyRequestApplied';
    DefineGuildRank: 'GuildRequestApplied';
    DeleteDocument: 'DocumentWritten';
    DescribeAccount: 'AccountDescribed';
    DescribeGuild: 'GuildRequestApplied';
    Find: 'Found';
    FindGuildOffers: 'GuildOffersFound';
    FindGuildRoster: 'GuildRosterFound';
    FindGuilds: 'GuildsFound';
    FindProfile: 'ProfilesRead';
    InviteToParty: 'PartyRequestApplied';
    JoinParty: 'PartyRequestApplied';
    ListDocuments: 'DocumentsListed';
    ListFriends: 'FriendsListed';
    ListGuildDocuments: 'DocumentsListed';
    ListLeaderboards: 'LeaderboardsListed';
    MarkChatRead: 'ChatStored';
    NameGuild: 'GuildRequestApplied';
    ReadBalances: 'BalancesRead';
    ReadChat: 'ChatRead';
    ReadDocument: 'DocumentRead';
    ReadGuildAudit: 'GuildAuditRead';
    ReadGuildBalances: 'BalancesRead';
    ReadGuildDocument: 'DocumentRead';
    ReadLeaderboard: 'LeaderboardRead';
    ReadProfiles: 'ProfilesRead';
    ReadVersionFile: 'VersionFileRead';
    ReportMessage: 'MessageReported';
    SetPartyJoinData: 'PartyRequestApplied';
    SetStatus: 'StatusSet';
    ShareWithParty: 'PartyRequestApplied';
    SubmitPartyTicket: 'PartyRequestApplied';
    UnlinkCredential: 'AccountDescribed';
    VerifyEmail: 'AccountDescribed';
    WriteGuildDocument: 'DocumentWritten';
}

export interface Replies extends PlainReplies {
    AnnounceTypes: 'TypesAnnounced';
    CallService: 'ServiceReplied';
    ChangePassword: 'AccountDescribed';
    Create: 'SeatGranted';
    CreateRoom: 'SeatGranted';
    DeleteAccount: 'AccountDescribed';
    DescribeUser: 'UserDescribed';
    FindRooms: 'RoomsFound';
    FollowChat: 'ChatFollowed';
    FollowParty: 'SeatGranted';
    Join: 'SeatGranted';
    JoinRoom: 'SeatGranted';
    JoinRoomByFilter: 'SeatGranted';
    Leave: 'SeatClosed';
    LinkCredential: 'AccountDescribed';
    LogOutEverywhere: 'AccountDescribed';
    ReadNotices: 'NoticesRead';
    RenameAccount: 'AccountDescribed';
    SendChat: 'ChatStored';
    TransferGuildAsset: 'GuildRequestApplied';
    Travel: 'SeatGranted';
    TravelWithParty: 'SeatGranted';
    UnfollowChat: 'ChatFollowed';
    WriteDocument: 'DocumentWritten';
}

const requestSeq: Field = ['requestSeq', 8, 'int'];
const eventSeq: Field = ['eventSeq', 8, 'int'];
const callId: Field = ['callId', 8, 'int'];
const attempt: Field = ['attempt', 1, 'uint'];
const queryId: Field = ['queryId', 8, 'int'];
const position: Field = ['position', 8, 'int'];
const userId: Field = ['userId', 8, 'id'];
const number: Field = ['number', 8, 'int'];
const accountId: Field = ['accountId', 8, 'id'];
const instanceId: Field = ['instanceId', 8, 'id'];
const guildId: Field = ['guildId', 8, 'id'];
const gameType: Field = ['gameType', 16, 'chars'];

export const LAYOUTS: Record<keyof Messages, Declaration> = {
    CheckIn: [1, [[['sdkVersion', 4, 'int']]]],
    SessionNodes: [2, [[['senderNodeId', 4, 'int']], [['nodes', 65534, [[['nodeId', 4, 'int'], ['tcpPort', 4, 'int'], ['webSocketPort', 4, 'int']], [], [['host', 65534, 1]]]], ['webSocketUrls', 65534, [[['nodeId', 4, 'int']], [], [['url', 65534, 1]]]], ['regions', 65534, [[['nodeId', 4, 'int']], [], [['region', 32, 1]]]]]]],
    Login: [3, [[['clientId', 8, 'id']], [], [['name', 256, 1]]]],
    Resume: [4, [[eventSeq, ['isReturn', 1, 'bool']], [], [['key', 65534, 0]]]],
    Welcome: [5, [[userId, ['keyExpiresMs', 8, 'int'], requestSeq, eventSeq, instanceId, ['heartbeatMs', 4, 'int'], gameType, ['seat', 1, 'uint'], ['seatsMax', 1, 'uint'], ['resumed', 1, 'bool'], ['loginId', 8, 'id'], ['checksTypes', 1, 'bool'], ['keepsTicket', 1, 'bool']], [], [['key', 65534, 0]]]],
    Refused: [6, [[requestSeq, queryId, eventSeq, ['code', 2, RefusalCode]], [], [['sentence', 65534, 1]]]],
    Closing: [7, [[['code', 2, RefusalCode]], [], [['sentence', 65534, 1]]]],
    Logout: [8, [[['clientNs', 8, 'int'], ['inputSeq', 8, 'int']]]],
    PlayerHeartbeat: [9, [[['clientNs', 8, 'int']]]],
    SessionHeartbeat: [10, [[['clientNs', 8, 'int'], ['serverMs', 8, 'int']]]],
    Create: [11, [[requestSeq, gameType, ['seatsMax', 1, 'uint']], [['attributes', 8, [[['name', 8, 'word'], ['value', 8, 'id'], ['kind', 1, AttributeKind]]]]], [['parameters', 512, 0], ['joinData', 256, 0]]], 'request', -1, 18],
    Join: [12, [[requestSeq, instanceId], [], [['joinData', 256, 0]]], 'request', -1, 18],
    Leave: [13, [[requestSeq, instanceId, ['inputSeq', 8, 'int']]], 'request', -1, 19],
    Find: [14, [[queryId, gameType, ['instancesMax', 1, 'uint']], [['conditions', 6, [[['field', 8, 'word'], ['low', 8, 'id'], ['high', 8, 'id'], ['test', 1, ConditionTest]]]]]], 'query', 0, 15],
    Found: [15, [[queryId, position], [['instances', 65534, [[instanceId, ['seatsTaken', 1, 'uint'], ['seatsMax', 1, 'uint']]]]]]],
    DescribeUser: [16, [[queryId]], 'query', -1, 17],
    UserDescribed: [17, [[queryId, position, userId, requestSeq, eventSeq, instanceId, ['seat', 1, 'uint']]]],
    SeatGranted: [18, [[requestSeq, eventSeq, instanceId, gameType, ['seat', 1, 'uint'], ['seatsMax', 1, 'uint'], ['code', 8, 'word'], ['keepsTicket', 1, 'bool']]]],
    SeatClosed: [19, [[requestSeq, eventSeq, instanceId, ['reason', 1, SeatReason]], [], [['text', 160, 1]]]],
    Input: [21, [[instanceId, ['inputSeq', 8, 'int'], ['ackedOutputSeq', 8, 'int'], ['ackedStateSeq', 8, 'int'], eventSeq], [], [['payload', 4096, 0]]]],
    Output: [22, [[instanceId, ['outputSeq', 8, 'int'], ['ackedInputSeq', 8, 'int'], ['tick', 8, 'int']], [], [['payload', 4096, 0]]]],
    OutputAck: [23, [[instanceId, ['outputSeq', 8, 'int'], ['ackedStateSeq', 8, 'int'], eventSeq, ['ackedTick', 4, 'int']]]],
    Attached: [24, [[instanceId, ['ackedInputSeq', 8, 'int'], ['ackedOutputSeq', 8, 'int'], ['ackedStateSeq', 8, 'int'], ['code', 8, 'word']]]],
    EventAck: [25, [[eventSeq]]],
    State: [26, [[instanceId, ['stateSeq', 8, 'int'], ['previousStateSeq', 8, 'int'], ['ackedInputSeq', 8, 'int'], ['tick', 8, 'int'], ['key', 1, 'uint']], [], [['payload', 4096, 0]]]],
    Resync: [27, [[eventSeq, requestSeq]]],
    MoveToNode: [59, [[['nodeId', 4, 'int'], ['delayMs', 4, 'int']]]],
    SubmitTicket: [210, [[['ticketId', 8, 'id'], eventSeq, ['createdMs', 8, 'int'], ['proof', 8, 'id']], [['queues', 4, [[['queue', 8, 'word']]]], ['party', 16, [[userId]]]], [['attributes', 896, 0]]]],
    TicketAttributes: [211, [[], [['attributes', 32, [[['kind', 1, ValueKind]], [['values', 65534, [[['number', 8, 'double']], [], [['text', 65534, 1]]]]], [['name', 65534, 1]]]]], [['joinData', 256, 0]]]],
    CancelTicket: [212, [[['ticketId', 8, 'id'], eventSeq]]],
    AnswerMatch: [213, [[['matchId', 8, 'id'], ['isAccepted', 1, 'bool']]]],
    TicketStatus: [214, [[['ticketId', 8, 'id'], ['createdMs', 8, 'int'], ['proof', 8, 'id'], ['matchId', 8, 'id'], ['waitedMs', 4, 'int'], ['expectedWaitMs', 4, 'int'], ['answerWithinMs', 4, 'int'], ['code', 2, RefusalCode], ['state', 1, TicketState], ['ticketEpoch', 8, 'int']], [], [['detail', 160, 1]]]],
    MatchFound: [215, [[eventSeq, ['matchId', 8, 'id'], instanceId, ['queue', 8, 'word'], ['team', 1, 'uint']], [], [['region', 32, 1]]]],
    TicketEnded: [216, [[eventSeq, ['ticketId', 8, 'id'], ['code', 2, RefusalCode]], [], [['text', 160, 1]]]],
    LoginAccount: [330, [[callId, attempt, ['kind', 1, CredentialKind], ['mayCreate', 1, 'bool'], ['loginId', 8, 'id'], ['reset', 1, ResetStep]], [], [['name', 256, 1], ['subject', 254, 1], ['secret', 8192, 0]]]],
    AccountAccepted: [331, [[callId, accountId, ['tokenExpiresMs', 8, 'int'], ['isCreated', 1, 'bool']], [], [['name', 32, 1], ['token', 8192, 0]]]],
    CallRefused: [342, [[callId, ['untilMs', 8, 'int'], ['code', 2, RefusalCode]], [], [['detail', 160, 1]]]],
    DescribeAccount: [350, [[callId, attempt]], 'call', 5, 356],
    LinkCredential: [351, [[callId, attempt, ['kind', 1, CredentialKind]], [], [['subject', 254, 1], ['secret', 8192, 0]]], 'call', -1, 356],
    UnlinkCredential: [352, [[callId, attempt, ['credentialId', 8, 'id']]], 'call', 5, 356],
    ChangePassword: [353, [[callId, attempt], [], [['oldPassword', 8192, 0], ['newPassword', 8192, 0]]], 'call', -1, 356],
    LogOutEverywhere: [354, [[callId, attempt]], 'call', -1, 356],
    DeleteAccount: [355, [[callId, attempt]], 'call', -1, 356],
    AccountDescribed: [356, [[callId, accountId, ['createdMs', 8, 'int'], ['isEmailVerified', 1, 'bool']], [['credentials', 32, [[['credentialId', 8, 'id'], ['kind', 1, CredentialKind]], [], [['label', 254, 1]]]]], [['name', 32, 1]]]],
    ReadDocument: [370, [[callId, attempt, ['owner', 8, 'id'], ['collection', 8, 'word'], ['start', 4, 'int']], [], [['name', 48, 1]]], 'call', 5, 371],
    DocumentRead: [371, [[callId, ['version', 8, 'int'], ['totalBytes', 4, 'int']], [], [['part', 16384, 0]]]],
    ListDocuments: [372, [[callId, attempt, ['collection', 8, 'word']], [], [['afterName', 48, 1]]], 'call', 5, 373],
    DocumentsListed: [373, [[callId, ['hasMore', 1, 'bool']], [['documents', 65534, [[['version', 8, 'int'], ['totalBytes', 4, 'int']], [], [['name', 48, 1]]]]]]],
    ReadBalances: [374, [[callId, attempt, ['takesParts', 1, 'bool'], ['start', 4, 'int'], ['version', 8, 'int']]], 'call', 5, 375],
    BalancesRead: [375, [[callId, ['version', 8, 'int'], ['hasMore', 1, 'bool']], [['balances', 65534, [[['amount', 8, 'int']], [], [['asset', 48, 1]]]]]]],
    WriteDocument: [376, [[callId, attempt, ['writer', 8, 'id'], number, ['collection', 8, 'word'], ['expectedVersion', 8, 'int'], ['totalBytes', 4, 'int'], ['start', 4, 'int']], [], [['name', 48, 1], ['part', 16384, 0]]], 'write', -1, 378],
    DeleteDocument: [377, [[callId, attempt, ['writer', 8, 'id'], number, ['collection', 8, 'word'], ['expectedVersion', 8, 'int']], [], [['name', 48, 1]]], 'write', 5, 378],
    DocumentWritten: [378, [[callId, ['version', 8, 'int']]]],
    CreateRoom: [430, [[requestSeq, gameType, ['seatsMax', 1, 'uint'], ['joinsExisting', 1, 'bool'], ['isUnlisted', 1, 'bool'], ['hasCode', 1, 'bool'], ['isForParty', 1, 'bool']], [['attributes', 8, [[['name', 8, 'word'], ['value', 8, 'id'], ['kind', 1, AttributeKind]]]]], [['parameters', 512, 0], ['joinData', 256, 0]]], 'request', -1, 18],
    JoinRoom: [431, [[requestSeq, instanceId, ['code', 8, 'word'], ['isSpectator', 1, 'bool'], ['isForParty', 1, 'bool']], [], [['joinData', 256, 0]]], 'request', -1, 18],
    FindRooms: [440, [[queryId, position, userId, ['nodeId', 4, 'int'], ['afterInstanceId', 8, 'id'], gameType, ['roomsMax', 1, 'uint'], ['includesFull', 1, 'bool'], ['types', 8, 'id']], [['conditions', 6, [[['field', 8, 'word'], ['low', 8, 'id'], ['high', 8, 'id'], ['test', 1, ConditionTest]]]]], [['region', 32, 1]]], 'query', -1, 441],
    RoomsFound: [441, [[queryId, position, ['hasMore', 1, 'bool']], [['rooms', 65534, [[], [], [['room', 65534, 0]]]]]]],
    ListedRoom: [442, [[instanceId, ['spectators', 2, 'uint'], ['spectatorsMax', 2, 'uint'], ['seatsTaken', 1, 'uint'], ['seatsMax', 1, 'uint'], ['isLocked', 1, 'bool'], ['isMatched', 1, 'bool']], [['attributes', 8, [[['name', 8, 'word'], ['value', 8, 'id'], ['kind', 1, AttributeKind]]]], ['tags', 65534, [[['name', 8, 'word']]]]], [['label', 256, 0], ['region', 32, 1]]]],
    WatchRooms: [443, [[queryId, gameType, ['roomsMax', 1, 'uint'], ['includesFull', 1, 'bool'], ['types', 8, 'id']], [['conditions', 6, [[['field', 8, 'word'], ['low', 8, 'id'], ['high', 8, 'id'], ['test', 1, ConditionTest]]]]], [['region', 32, 1]]]],
    UnwatchRooms: [444, [[queryId]]],
    RoomsChanged: [445, [[queryId, ['isReset', 1, 'bool'], ['hasMore', 1, 'bool']], [['removed', 65534, [[instanceId]]], ['rooms', 65534, [[], [], [['room', 65534, 0]]]]]]],
    TicketRestored: [470, [[['ticketId', 8, 'id'], eventSeq, ['createdMs', 8, 'int'], ['proof', 8, 'id']], [['queues', 4, [[['queue', 8, 'word']]]], ['party', 16, [[userId]]]], [['attributes', 896, 0]]]],
    CreateParty: [500, [[requestSeq, ['sizeMax', 1, 'uint'], ['isOpen', 1, 'bool'], ['needsReady', 1, 'bool']]], 'request', 5, 510],
    InviteToParty: [501, [[requestSeq, userId, accountId], [], [['name', 32, 1]]], 'request', 5, 510],
    AnswerPartyInvitation: [502, [[requestSeq, ['partyId', 8, 'id'], ['isAccepted', 1, 'bool']]], 'request', 5, 510],
    JoinParty: [503, [[requestSeq, ['code', 8, 'word']]], 'request', 5, 510],
    ChangeParty: [504, [[requestSeq, userId, ['action', 1, PartyAction]]], 'request', 5, 510],
    ShareWithParty: [505, [[requestSeq], [], [['shared', 256, 0]]], 'request', 5, 510],
    SubmitPartyTicket: [506, [[requestSeq], [['queues', 4, [[['queue', 8, 'word']]]]]], 'request', 5, 510],
    JoinRoomByFilter: [507, [[requestSeq, gameType], [['conditions', 6, [[['field', 8, 'word'], ['low', 8, 'id'], ['high', 8, 'id'], ['test', 1, ConditionTest]]]]], [['joinData', 256, 0]]], 'request', -1, 18],
    PartyRequestApplied: [510, [[requestSeq, eventSeq]]],
    PartyChanged: [511, [[eventSeq, ['partyId', 8, 'id'], ['revision', 8, 'int'], ['leaderId', 8, 'id'], ['code', 8, 'word'], ['ticketId', 8, 'id'], userId, ['refusal', 2, RefusalCode], ['change', 1, PartyChange], ['sizeMax', 1, 'uint'], ['needsReady', 1, 'bool']], [['members', 16, [[userId, ['isReady', 1, 'bool'], ['isAway', 1, 'bool']]]], ['invited', 16, [[userId]]], ['queues', 4, [[['queue', 8, 'word']]]]], [['shared', 256, 0]]]],
    PartyMembersNamed: [512, [[eventSeq], [['members', 16, [[userId, accountId], [], [['name', 32, 1]]]]]]],
    PartyInvitationsChanged: [513, [[eventSeq], [['invitations', 16, [[['partyId', 8, 'id'], ['leaderId', 8, 'id'], ['leaderAccountId', 8, 'id'], ['expiresInMs', 4, 'int']], [], [['leaderName', 32, 1]]]]]]],
    NameGuild: [530, [[requestSeq, guildId, ['nameKeyHigh', 8, 'id'], ['nameKeyLow', 8, 'id'], ['admission', 1, GuildAdmission]], [], [['name', 256, 1], ['folded', 32, 1]]], 'request', 5, 535],
    DescribeGuild: [531, [[requestSeq, guildId, ['admission', 1, GuildAdmission]], [], [['description', 128, 1]]], 'request', 5, 535],
    DefineGuildRank: [532, [[requestSeq, guildId, ['rank', 1, 'uint']], [['permissions', 32, [[['permission', 1, GuildPermission]]]]], [['name', 128, 1]]], 'request', 5, 535],
    ChangeGuild: [533, [[requestSeq, guildId, accountId, ['action', 1, GuildAction], ['rank', 1, 'uint']], [], [['reason', 128, 1]]], 'request', 5, 535],
    TransferGuildAsset: [534, [[requestSeq, guildId, ['amount', 8, 'int'], ['action', 1, GuildAction]], [], [['asset', 48, 1]]], 'request', -1, 535],
    GuildRequestApplied: [535, [[requestSeq, eventSeq, guildId, ['revision', 8, 'int']]]],
    GuildOfferChanged: [536, [[eventSeq, guildId, ['actorId', 8, 'id'], ['action', 1, GuildAction]], [], [['guildName', 32, 1]]]],
    GuildTransferEnded: [537, [[eventSeq, guildId, ['revision', 8, 'int'], ['code', 2, RefusalCode]]]],
    GuildChanged: [539, [[guildId, ['revision', 8, 'int'], ['timeMs', 8, 'int'], position, ['actorId', 8, 'id'], accountId, ['amount', 8, 'int'], ['permissions', 2, 'uint'], ['action', 1, GuildAction], ['rank', 1, 'uint'], ['isStrict', 1, 'bool'], ['isSeated', 1, 'bool']], [], [['text', 128, 1]]]],
    GuildStatesChanged: [540, [[guildId], [['members', 65534, [[accountId, ['state', 1, GuildMemberState]]]]]]],
    GuildMembership: [542, [[guildId, ['permissions', 2, 'uint'], ['rank', 1, 'uint']]]],
    FindGuilds: [543, [[queryId, position, userId, ['nodeId', 4, 'int'], ['afterKey', 8, 'id'], ['afterGuildId', 8, 'id'], ['guildsMax', 1, 'uint']], [], [['prefix', 32, 1]]], 'query', 5, 544],
    GuildsFound: [544, [[queryId, position, ['afterKey', 8, 'id'], ['afterGuildId', 8, 'id']], [['guilds', 65534, [[guildId, ['leaderId', 8, 'id'], ['createdMs', 8, 'int'], ['memberCount', 2, 'uint'], ['admission', 1, GuildAdmission]], [], [['name', 32, 1], ['description', 128, 1]]]]]]],
    FindGuildRoster: [545, [[queryId, position, userId, ['nodeId', 4, 'int'], guildId, accountId, ['afterNumber', 8, 'int'], ['membersMax', 1, 'uint']]], 'query', 5, 546],
    GuildRosterFound: [546, [[queryId, position, guildId, ['leaderId', 8, 'id'], ['createdMs', 8, 'int'], ['revision', 8, 'int'], ['afterNumber', 8, 'int'], ['memberCount', 2, 'uint'], ['admission', 1, GuildAdmission]], [['ranks', 65534, [[['permissions', 2, 'uint']], [], [['name', 32, 1]]]], ['members', 65534, [[accountId, ['joinedMs', 8, 'int'], ['seenMs', 8, 'int'], ['rank', 1, 'uint'], ['state', 1, GuildMemberState]]]]], [['name', 32, 1], ['description', 128, 1]]]],
    FindGuildOffers: [547, [[queryId, position, userId, ['nodeId', 4, 'int'], guildId, ['kind', 1, GuildAction]]], 'query', 5, 548],
    GuildOffersFound: [548, [[queryId, position], [['offers', 65534, [[guildId, accountId, ['senderId', 8, 'id'], ['expiresMs', 8, 'int']]]]]]],
    ReadGuildDocument: [549, [[callId, attempt, guildId], [], [['name', 48, 1]]], 'call', 5, 371],
    ListGuildDocuments: [550, [[callId, attempt, guildId], [], [['afterName', 48, 1]]], 'call', 5, 373],
    ReadGuildBalances: [551, [[callId, attempt, guildId]], 'call', 5, 375],
    WriteGuildDocument: [552, [[callId, attempt, guildId, ['writer', 8, 'id'], number, ['expectedVersion', 8, 'int'], ['isDeleted', 1, 'bool']], [], [['name', 48, 1], ['contents', 4096, 0]]], 'write', 5, 378],
    ReadGuildAudit: [553, [[callId, attempt, guildId, ['beforeNumber', 8, 'int']]], 'call', 5, 554],
    GuildAuditRead: [554, [[callId, ['beforeNumber', 8, 'int']], [['entries', 65534, [[['storedMs', 8, 'int']], [], [['change', 65534, 0]]]]]]],
    ChangeFriend: [580, [[callId, attempt, ['writer', 8, 'id'], number, accountId, ['action', 1, FriendAction]]], 'write', 5, 582],
    ListFriends: [581, [[callId, attempt]], 'call', 5, 582],
    FriendsListed: [582, [[callId], [['relations', 65534, [[accountId, ['relation', 1, FriendRelation]]]]]]],
    PresenceChanged: [583, [[accountId, instanceId, gameType, ['state', 1, PresenceState]]]],
    SetStatus: [584, [[requestSeq, ['status', 1, PresenceState]]], 'request', 5, 585],
    StatusSet: [585, [[requestSeq, eventSeq]]],
    FollowChat: [610, [[callId, attempt, ['key', 8, 'id'], ['kind', 1, ChatKind]], [], [['name', 256, 1]]], 'call', -1, 612],
    UnfollowChat: [611, [[callId, attempt, ['channelId', 8, 'id']]], 'call', -1, 612],
    ChatFollowed: [612, [[callId, ['channelId', 8, 'id']]]],
    SendChat: [613, [[callId, attempt, ['messageId', 8, 'id'], ['key', 8, 'id'], ['kind', 1, ChatKind]], [], [['name', 256, 1], ['text', 500, 1]]], 'call', -1, 616, 'STORE_AWAY'],
    ReadChat: [614, [[callId, attempt, ['key', 8, 'id'], number, ['kind', 1, ChatKind], ['isAscending', 1, 'bool'], ['messagesMax', 1, 'uint']], [], [['name', 256, 1]]], 'call', 5, 617],
    MarkChatRead: [615, [[callId, attempt, number, ['kind', 1, ChatKind]]], 'call', 5, 616],
    ChatStored: [616, [[callId, number]]],
    ChatRead: [617, [[callId, ['channelId', 8, 'id'], ['last', 8, 'int'], ['seen', 8, 'int'], ['reached', 8, 'int'], ['missed', 8, 'int'], ['hasMore', 1, 'bool'], ['unread', 4, 'int']], [['entries', 65534, [[number, ['timeMs', 8, 'int'], accountId, userId, ['subject', 8, 'id'], ['kind', 1, ChatEntryKind]], [], [['text', 2000, 1]]]]]]],
    ChatPosted: [618, [[['channelId', 8, 'id'], number, ['timeMs', 8, 'int'], accountId, userId, ['subject', 8, 'id'], ['kind', 1, ChatEntryKind]], [], [['text', 2000, 1]]]],
    ChatAdvanced: [619, [[['channelId', 8, 'id'], number, ['isHidden', 1, 'bool']]]],
    ChatEnded: [620, [[['channelId', 8, 'id'], ['code', 2, RefusalCode]]]],
    ListLeaderboards: [662, [[callId, attempt]], 'call', 5, 663],
    LeaderboardsListed: [663, [[callId], [['boards', 65534, [[['board', 8, 'word'], ['startsMs', 8, 'int'], ['endsMs', 8, 'int'], ['season', 4, 'int'], ['total', 4, 'int']]]]]]],
    ReadLeaderboard: [664, [[callId, attempt, ['board', 8, 'word'], ['season', 4, 'int'], ['entriesMax', 1, 'uint'], ['view', 1, LeaderboardView]], [], [['cursor', 64, 1]]], 'call', 5, 665],
    LeaderboardRead: [665, [[callId, ['startsMs', 8, 'int'], ['endsMs', 8, 'int'], ['season', 4, 'int'], ['total', 4, 'int']], [['entries', 65534, [[accountId, ['value', 8, 'id'], ['timeMs', 8, 'int'], ['subValue', 4, 'int'], ['rank', 4, 'int']], [], [['name', 32, 1]]]]], [['next', 64, 1]]]],
    ReadProfiles: [710, [[callId, attempt], [['accounts', 200, [[accountId]]]]], 'call', 5, 712],
    FindProfile: [711, [[callId, attempt], [], [['name', 32, 1]]], 'call', 5, 712],
    ProfilesRead: [712, [[callId], [['profiles', 200, [[accountId, ['createdMs', 8, 'int']], [], [['name', 32, 1]]]]]]],
    ReportMessage: [726, [[callId, attempt, ['channelId', 8, 'id'], number], [], [['reason', 160, 1]]], 'call', 5, 727],
    MessageReported: [727, [[callId, ['reportId', 8, 'id']]]],
    Outages: [752, [[['isGameNodeSilent', 1, 'bool'], ['isGamePaused', 1, 'bool'], ['isStoreAway', 1, 'bool'], ['isWorldAway', 1, 'bool']]]],
    Travel: [782, [[requestSeq, ['area', 8, 'word'], instanceId], [], [['joinData', 256, 0]]], 'request', -1, 18],
    TransferFailed: [794, [[eventSeq, userId, ['code', 2, RefusalCode]], [], [['text', 160, 1]]]],
    TravelWithParty: [795, [[requestSeq, ['area', 8, 'word'], instanceId], [], [['joinData', 256, 0]]], 'request', -1, 18],
    FollowParty: [796, [[requestSeq], [], [['joinData', 256, 0]]], 'request', -1, 18],
    SetPartyJoinData: [797, [[requestSeq], [], [['joinData', 256, 0]]], 'request', 7, 510],
    ConfirmCredential: [820, [[callId, attempt, ['kind', 1, CredentialKind]], [], [['subject', 254, 1], ['secret', 8192, 0]]], 'call', 6, 821],
    CredentialConfirmed: [821, [[callId]]],
    RenameAccount: [822, [[callId, attempt], [], [['name', 256, 1]]], 'call', -1, 356],
    NameChanged: [825, [[eventSeq], [], [['name', 32, 1]]]],
    EndToken: [826, [[callId, attempt], [], [['token', 8192, 0]]]],
    BalancesChanged: [865, [[accountId, ['isOfGame', 1, 'bool']]]],
    AnnounceTypes: [977, [[requestSeq, ['types', 8, 'id'], gameType]], 'request', -1, 978],
    TypesAnnounced: [978, [[requestSeq, eventSeq, ['version', 8, 'word'], ['seatVersion', 8, 'word'], ['isFitting', 1, 'bool']]]],
    ReadVersionFile: [979, [[queryId, ['version', 8, 'word'], ['partOffset', 4, 'int']], [], [['path', 248, 1]]], 'query', 6, 980],
    VersionFileRead: [980, [[queryId, ['fileLength', 4, 'int'], ['version', 8, 'word']], [], [['part', 30000, 0]]]],
    CallService: [1000, [[callId, attempt, ['writer', 8, 'id'], number, ['takesParts', 1, 'bool'], ['start', 4, 'int']], [], [['method', 48, 1], ['arguments', 4096, 1], ['configs', 4096, 1]]], 'write', -1, 1001, 'STORE_AWAY'],
    ServiceReplied: [1001, [[callId, ['changesBalances', 1, 'bool'], ['nextStart', 4, 'int']], [], [['result', 16000, 1]]]],
    ReadNotices: [1002, [[callId, attempt, ['handled', 8, 'id']]], 'call', -1, 1003],
    NoticesRead: [1003, [[callId], [['notices', 32, [[number, ['timeMs', 8, 'int'], ['sender', 8, 'id']], [], [['name', 48, 1], ['contents', 16000, 1]]]]]]],
    NearerNode: [1014, [[['nodeId', 4, 'int']]]],
    VerifyEmail: [1020, [[callId, attempt, ['asksForCode', 1, 'bool']], [], [['code', 8192, 0]]], 'call', 6, 356],
    DatagramsOffered: [1030, [[['port', 4, 'int']], [], [['host', 65534, 1], ['secret', 65534, 0], ['certificateHashes', 65534, 0]]]],
    PlayerNumbering: [1031, [[['nextSeq', 8, 'int']]]],
    SessionNumbering: [1032, [[['nextSeq', 8, 'int'], ['lastDatagram', 4, 'int']]]],
    VersionReplaced: [1890, [[['version', 8, 'word']]]],
};

export const hasClass = (code: string, values: number[]): boolean =>
    values.some(it => RefusalCode[it] === code);

export const TEMPORARY = [40, 45, 70, 71, 134, 172, 530];
export const UNDECIDED = [41, 45, 47];
export const ENDS_SESSION = [10, 11, 12, 13, 15, 16, 17, 18, 19, 32, 52, 55, 146, 160, 162, 163, 174, 202, 209];
export const ENDS_KEY = [8, 9, 14, 55, 160, 162, 163, 174, 202];
export const ENDS_TOKEN = [146, 169, 170];
export const ENDS_LOGIN = [55, 146, 162, 174];
export const LOST_RACE = [24, 25, 203];
export const OUTAGE = [130, 134, 185, 186];
export const OVERLOAD = [54, 520];
export const REPLICA = [45, 70, 71];
