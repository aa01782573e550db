declare const AttributeKind: Readonly<Record<number, "KEYWORD" | "INTEGER">>;
type AttributeKind$1 = (typeof AttributeKind)[keyof typeof AttributeKind] | "UNKNOWN";
declare const ChatEntryKind: Readonly<Record<number, "TEXT" | "REMOVED" | "REMOVAL">>;
type ChatEntryKind$1 = (typeof ChatEntryKind)[keyof typeof ChatEntryKind] | "UNKNOWN";
declare const ChatKind: Readonly<Record<number, "NAMED" | "GUILD" | "PARTY" | "INSTANCE" | "INBOX" | "SENT" | "NOTIFICATIONS" | "ANNOUNCEMENTS">>;
type ChatKind$1 = (typeof ChatKind)[keyof typeof ChatKind] | "UNKNOWN";
declare const ConditionTest: Readonly<Record<number, "EQUAL" | "RANGE" | "TAGGED" | "TEXT">>;
type ConditionTest$1 = (typeof ConditionTest)[keyof typeof ConditionTest] | "UNKNOWN";
declare const CredentialKind: Readonly<Record<number, "DEVICE" | "EMAIL" | "NAME" | "JWT" | "STEAM" | "TOKEN">>;
type CredentialKind$1 = (typeof CredentialKind)[keyof typeof CredentialKind] | "UNKNOWN";
declare const FriendAction: Readonly<Record<number, "REQUEST" | "ACCEPT" | "DECLINE" | "REMOVE" | "BLOCK" | "UNBLOCK">>;
type FriendAction$1 = (typeof FriendAction)[keyof typeof FriendAction] | "UNKNOWN";
declare const FriendRelation: Readonly<Record<number, "NONE" | "FRIEND" | "INCOMING" | "OUTGOING" | "BLOCKED">>;
type FriendRelation$1 = (typeof FriendRelation)[keyof typeof FriendRelation] | "UNKNOWN";
declare const GuildAction: Readonly<Record<number, "CREATE" | "RENAME" | "DESCRIBE" | "DEFINE_RANK" | "REMOVE_RANK" | "INVITE" | "WITHDRAW_INVITATION" | "ACCEPT_INVITATION" | "DECLINE_INVITATION" | "APPLY" | "WITHDRAW_APPLICATION" | "ACCEPT_APPLICATION" | "REJECT_APPLICATION" | "JOIN" | "LEAVE" | "KICK" | "SET_RANK" | "PASS_LEAD" | "DISBAND" | "DEPOSIT" | "WITHDRAW" | "WRITE_DOCUMENT" | "DELETE_DOCUMENT" | "ERASE">>;
type GuildAction$1 = (typeof GuildAction)[keyof typeof GuildAction] | "UNKNOWN";
declare const GuildAdmission: Readonly<Record<number, "BY_APPLICATION" | "OPEN" | "BY_INVITATION">>;
type GuildAdmission$1 = (typeof GuildAdmission)[keyof typeof GuildAdmission] | "UNKNOWN";
declare const GuildMemberState: Readonly<Record<number, "OFFLINE" | "ONLINE" | "AWAY" | "IN_GAME" | "DISCONNECTED">>;
type GuildMemberState$1 = (typeof GuildMemberState)[keyof typeof GuildMemberState] | "UNKNOWN";
declare const GuildPermission: Readonly<Record<number, "INVITE" | "ACCEPT" | "KICK" | "SET_RANK" | "DESCRIBE" | "CHAT" | "DEPOSIT" | "WITHDRAW" | "WRITE_DOCUMENTS" | "READ_AUDIT">>;
type GuildPermission$1 = (typeof GuildPermission)[keyof typeof GuildPermission] | "UNKNOWN";
declare const LeaderboardView: Readonly<Record<number, "TOP" | "AROUND" | "FRIENDS" | "GUILD">>;
type LeaderboardView$1 = (typeof LeaderboardView)[keyof typeof LeaderboardView] | "UNKNOWN";
declare const PartyAction: Readonly<Record<number, "LEAVE" | "READY" | "NOT_READY" | "CANCEL_TICKET" | "KICK" | "PROMOTE" | "WITHDRAW" | "OPEN" | "CLOSE">>;
type PartyAction$1 = (typeof PartyAction)[keyof typeof PartyAction] | "UNKNOWN";
declare const PartyChange: Readonly<Record<number, "NONE" | "CREATED" | "JOINED" | "LEFT" | "KICKED" | "GONE" | "PROMOTED" | "READY" | "AWAY" | "BACK" | "SHARED" | "CODE" | "INVITED" | "DECLINED" | "WITHDRAWN" | "QUEUED" | "TICKET_ENDED" | "SEATED" | "SEATS_REFUSED">>;
type PartyChange$1 = (typeof PartyChange)[keyof typeof PartyChange] | "UNKNOWN";
declare const PresenceState: Readonly<Record<number, "OFFLINE" | "ONLINE" | "AWAY" | "IN_GAME" | "INVISIBLE">>;
type PresenceState$1 = (typeof PresenceState)[keyof typeof PresenceState] | "UNKNOWN";
declare const RefusalCode: Readonly<Record<number, "NONE" | "FRAME_MALFORMED" | "FRAME_TOO_LARGE" | "FRAME_TRUNCATED" | "TEMPLATE_UNKNOWN" | "SCHEMA_FOREIGN" | "NOT_LOGGED_IN" | "ALREADY_LOGGED_IN" | "KEY_EXPIRED" | "KEY_FORGED" | "NAME_EMPTY" | "NAME_TOO_LONG" | "NAME_MALFORMED" | "NAME_TAKEN" | "USER_UNKNOWN" | "USERS_FULL" | "NAME_TOO_SHORT" | "NAME_SYMBOL" | "NAME_MARKS" | "NAME_SCRIPTS" | "GAME_TYPE_UNKNOWN" | "GAME_NODES_FULL" | "INSTANCES_FULL" | "INSTANCE_UNKNOWN" | "INSTANCE_ENDED" | "INSTANCE_FULL" | "ALREADY_SEATED" | "NOT_SEATED" | "SEAT_DECLINED" | "INSTANCE_NOT_STARTED" | "GAME_NODE_LOST" | "SEATS_OUT_OF_RANGE" | "NAME_RESERVED" | "RATE_LIMITED" | "REQUEST_PENDING" | "REQUEST_STALE" | "PAYLOAD_TOO_LARGE" | "INPUTS_TOO_MANY" | "MASTER_UNAVAILABLE" | "LIMIT_OUT_OF_RANGE" | "REQUESTS_TOO_MANY" | "HEARTBEAT_MISSED" | "CONSUMER_TOO_SLOW" | "USER_MOVED" | "NODE_STOPPING" | "CONNECTIONS_FULL" | "LOGGED_OUT" | "LOGIN_TOO_LATE" | "OUTPUTS_OVERRUN" | "NODE_UNKNOWN" | "INCARNATION_STALE" | "NODES_FULL" | "LEASE_EXPIRED" | "OUTBOX_FULL" | "NODE_STOPPED" | "REGISTRATION_MALFORMED" | "GAME_TYPES_FULL" | "ATTRIBUTES_DIFFER" | "NODE_ID_IN_USE" | "QUERIES_FULL" | "POSITION_NOT_REACHED" | "QUERY_MALFORMED" | "FIELD_UNKNOWN" | "KEYWORD_MALFORMED" | "RANGE_IMPOSSIBLE" | "TEXT_TOO_LONG" | "CONDITIONS_TOO_MANY" | "CONTINUATION_FOREIGN" | "CONTINUATION_EXPIRED" | "QUERY_TOO_DEAR" | "TABLE_UNKNOWN" | "ENTRIES_TOO_MANY" | "SETTINGS_STALE" | "OPERATION_RUNNING" | "OPERATION_TIMED_OUT" | "OTHER_LEADER" | "OPERATION_UNKNOWN" | "OPERATION_ENDED" | "OTHER_EXECUTOR" | "OPERATION_KEY_REUSED" | "OPERATIONS_FULL" | "LAST_NODE" | "NODES_TOO_FULL" | "BUILD_TOO_OLD" | "NODE_DRAINING" | "QUEUE_UNKNOWN" | "QUEUE_FULL" | "QUEUES_FULL" | "QUEUE_CHANGED" | "QUEUE_PAUSED" | "MATCH_NODES_FULL" | "TICKET_INVALID" | "TICKET_OPEN" | "TICKET_STALE" | "TICKET_CANCELLED" | "TICKET_TIMED_OUT" | "MATCH_DECLINED" | "MATCH_NOT_ACCEPTED" | "BACKFILL_STALE" | "INSTANCE_MATCHED" | "USER_DETACHED" | "STORE_AWAY" | "STORE_BEHIND" | "STORE_FOREIGN" | "STORE_REJECTED" | "NO_WORLD_NODE" | "SAVE_PENDING" | "SEAT_FENCED" | "VERSION_CONFLICT" | "BALANCE_TOO_LOW" | "BALANCE_TOO_HIGH" | "DOCUMENT_TOO_LARGE" | "DOCUMENT_UNKNOWN" | "COLLECTION_UNKNOWN" | "COLLECTION_READ_ONLY" | "OWNER_FOREIGN" | "OWNER_FULL" | "OWNER_DELETED" | "WRITE_DIVERGED" | "WRITE_MALFORMED" | "COLLECTIONS_FULL" | "ASSET_NOT_TRADABLE" | "ASSETS_IN_PLAY" | "ASSETS_FULL" | "STORE_OLDER" | "ACCOUNT_REQUIRED" | "ACCOUNTS_AWAY" | "ACCOUNT_UNKNOWN" | "ACCOUNT_BANNED" | "CREDENTIAL_WRONG" | "CREDENTIAL_MALFORMED" | "CREDENTIAL_TAKEN" | "CREDENTIAL_LAST" | "PASSWORD_WEAK" | "TOKEN_EXPIRED" | "TOKEN_FOREIGN" | "ISSUER_AWAY" | "AUTH_BUSY" | "GUESSES_TOO_MANY" | "ACCOUNT_LOGGED_OUT" | "CREDENTIAL_PRESENT" | "CREDENTIALS_TOO_MANY" | "CREDENTIAL_REQUIRED" | "CREDENTIAL_UNKNOWN" | "RENAME_UNAVAILABLE" | "ACCOUNTS_TOO_MANY" | "PASSWORD_NONE" | "CALLS_TOO_MANY" | "CALL_TIMED_OUT" | "GAME_FAILED" | "INSTANCE_CLOSED" | "KICKED" | "INSTANCE_LOCKED" | "CODE_UNKNOWN" | "CODES_TOO_MANY" | "CREATE_FORBIDDEN" | "GAME_BLOCKED" | "PLAYER_STOPS_GAMES" | "SPECTATORS_FULL" | "SPECTATING" | "WATCHES_TOO_MANY" | "TLS_MISMATCH" | "CERTIFICATE_UNTRUSTED" | "NOT_IN_PARTY" | "ALREADY_IN_PARTY" | "NOT_PARTY_LEADER" | "PARTY_FULL" | "PARTIES_FULL" | "PARTY_MEMBER_UNKNOWN" | "PARTY_INVITATION_UNKNOWN" | "PARTY_INVITATIONS_FULL" | "PARTY_MEMBER_BUSY" | "PARTY_NOT_READY" | "PARTY_TOO_LARGE" | "PARTY_CHANGED" | "NO_ROOM_FOUND" | "GUILD_UNKNOWN" | "GUILD_NAME_TAKEN" | "GUILDS_FULL" | "GUILD_FULL" | "GUILD_REQUIRED" | "GUILD_JOINED_ALREADY" | "GUILD_MEMBER_UNKNOWN" | "GUILD_PERMISSION_MISSING" | "GUILD_RANK_TOO_LOW" | "GUILD_RANK_UNKNOWN" | "GUILD_RANK_IN_USE" | "GUILD_OFFER_UNKNOWN" | "GUILD_OFFER_PENDING" | "GUILD_OFFERS_FULL" | "GUILD_CLOSED" | "GUILD_TEXT_MALFORMED" | "FRIENDS_FULL" | "FRIEND_REQUESTS_FULL" | "OTHER_FRIENDS_FULL" | "FRIEND_REQUEST_UNKNOWN" | "FRIEND_IS_SELF" | "FRIEND_BLOCKED" | "BLOCKS_FULL" | "STATUSES_FULL" | "BLOCKS_UNKNOWN" | "CHAT_NOT_MEMBER" | "CHAT_READ_ONLY" | "CHAT_CHANNELS_TOO_MANY" | "CHAT_TEXT_TOO_LONG" | "CHAT_TEXT_MALFORMED" | "CHAT_TOO_FAST" | "CHAT_REPEATED" | "CHAT_STRANGERS_TOO_MANY" | "CHAT_MESSAGE_UNKNOWN" | "LEADERBOARD_UNKNOWN" | "LEADERBOARDS_FULL" | "LEADERBOARD_CONFLICT" | "LEADERBOARD_BUSY" | "SCORES_FULL" | "SCORE_OUT_OF_RANGE" | "SCORE_UNKNOWN" | "SEASON_UNKNOWN" | "SEASON_CLOSED" | "SCORE_CURSOR_INVALID" | "FEED_FULL" | "MUTED" | "GUILD_MEMBER_BANNED" | "MUTES_FULL" | "MUTES_TOO_MANY" | "MUTE_ENDED" | "REPORTS_FULL" | "REPORTS_TOO_MANY" | "REPORT_UNKNOWN" | "INSTANCE_UNAVAILABLE" | "NO_OTHER_NODE" | "STANDBY_SILENT" | "STANDBY_DIVERGED" | "SNAPSHOT_MISSING" | "SNAPSHOT_TOO_LARGE" | "GAME_VERSION_MISSING" | "ALREADY_THERE" | "OUTCOME_LOST" | "AREA_UNKNOWN" | "AREA_FULL" | "AREAS_FULL" | "TRANSFER_DECLINED" | "TRANSFERS_FULL" | "CLIENT_OUTDATED" | "VERSION_UNKNOWN" | "VERSIONS_FULL" | "VERSION_NOT_LOADED" | "CALL_DECLINED" | "CALL_FAILED" | "METHOD_UNKNOWN" | "METHOD_FORBIDDEN" | "ARGUMENTS_INVALID" | "SERVICES_AWAY" | "DOCUMENT_UNREADABLE" | "DOCUMENT_IN_PLAY" | "RECEIVER_UNKNOWN" | "RECEIVER_BANNED" | "RECEIVER_FULL" | "OFFER_UNKNOWN" | "KEY_CLAIMED" | "MAIL_SENT" | "MAIL_UNAVAILABLE" | "MAIL_CODE_WRONG" | "MAILS_TOO_MANY" | "EMAIL_NONE" | "OVERLOADED" | "REGION_CUT" | "RECEIPT_INVALID" | "RECEIPT_UNCHECKED" | "RECEIPT_REFUNDED" | "CONFIG_CHANGED">>;
type RefusalCode$1 = (typeof RefusalCode)[keyof typeof RefusalCode] | "UNKNOWN";
declare const ResetStep: Readonly<Record<number, "NONE" | "ASK" | "FINISH">>;
type ResetStep$1 = (typeof ResetStep)[keyof typeof ResetStep] | "UNKNOWN";
declare const SeatReason: Readonly<Record<number, "LEFT" | "INSTANCE_ENDED" | "GAME_NODE_LOST" | "REMOVED_BY_GAME" | "USER_GONE" | "GAME_FAILED" | "CLOSED_BY_OPERATOR" | "NODE_DRAINED" | "OUTPUTS_OVERRUN" | "ABANDONED" | "TRANSFERRED">>;
type SeatReason$1 = (typeof SeatReason)[keyof typeof SeatReason] | "UNKNOWN";
declare const TicketState: Readonly<Record<number, "SENT" | "WAITING_FOR_PARTY" | "WAITING" | "PROPOSED" | "PLACING" | "REFUSED">>;
type TicketState$1 = (typeof TicketState)[keyof typeof TicketState] | "UNKNOWN";
declare const ValueKind: Readonly<Record<number, "NUMBER" | "STRING" | "STRING_LIST" | "STRING_NUMBER_MAP" | "LATENCIES" | "BLOCKED_PLAYERS" | "PACKED_STRING_LIST">>;
type ValueKind$1 = (typeof ValueKind)[keyof typeof ValueKind] | "UNKNOWN";
interface Messages {
	CheckIn: {
		sdkVersion: number;
	};
	SessionNodes: {
		senderNodeId: number;
		nodes: {
			nodeId: number;
			tcpPort: number;
			webSocketPort: number;
			host: string;
		}[];
		webSocketUrls: {
			nodeId: number;
			url: string;
		}[];
		regions: {
			nodeId: number;
			region: string;
		}[];
	};
	Login: {
		clientId: string;
		name: string;
	};
	Resume: {
		eventSeq: number;
		isReturn: boolean;
		key: Uint8Array;
	};
	Welcome: {
		userId: string;
		keyExpiresMs: number;
		requestSeq: number;
		eventSeq: number;
		instanceId: string;
		heartbeatMs: number;
		gameType: string;
		seat: number;
		seatsMax: number;
		resumed: boolean;
		loginId: string;
		checksTypes: boolean;
		keepsTicket: boolean;
		key: Uint8Array;
	};
	Refused: {
		requestSeq: number;
		queryId: number;
		eventSeq: number;
		code: RefusalCode$1;
		sentence: string;
	};
	Closing: {
		code: RefusalCode$1;
		sentence: string;
	};
	Logout: {
		clientNs: number;
		inputSeq: number;
	};
	PlayerHeartbeat: {
		clientNs: number;
	};
	SessionHeartbeat: {
		clientNs: number;
		serverMs: number;
	};
	Create: {
		requestSeq: number;
		gameType: string;
		seatsMax: number;
		attributes: {
			name: string;
			value: string;
			kind: AttributeKind$1;
		}[];
		parameters: Uint8Array;
		joinData: Uint8Array;
	};
	Join: {
		requestSeq: number;
		instanceId: string;
		joinData: Uint8Array;
	};
	Leave: {
		requestSeq: number;
		instanceId: string;
		inputSeq: number;
	};
	Find: {
		queryId: number;
		gameType: string;
		instancesMax: number;
		conditions: {
			field: string;
			low: string;
			high: string;
			test: ConditionTest$1;
		}[];
	};
	Found: {
		queryId: number;
		position: number;
		instances: {
			instanceId: string;
			seatsTaken: number;
			seatsMax: number;
		}[];
	};
	DescribeUser: {
		queryId: number;
	};
	UserDescribed: {
		queryId: number;
		position: number;
		userId: string;
		requestSeq: number;
		eventSeq: number;
		instanceId: string;
		seat: number;
	};
	SeatGranted: {
		requestSeq: number;
		eventSeq: number;
		instanceId: string;
		gameType: string;
		seat: number;
		seatsMax: number;
		code: string;
		keepsTicket: boolean;
	};
	SeatClosed: {
		requestSeq: number;
		eventSeq: number;
		instanceId: string;
		reason: SeatReason$1;
		text: string;
	};
	Input: {
		instanceId: string;
		inputSeq: number;
		ackedOutputSeq: number;
		ackedStateSeq: number;
		eventSeq: number;
		payload: Uint8Array;
	};
	Output: {
		instanceId: string;
		outputSeq: number;
		ackedInputSeq: number;
		tick: number;
		payload: Uint8Array;
	};
	OutputAck: {
		instanceId: string;
		outputSeq: number;
		ackedStateSeq: number;
		eventSeq: number;
		ackedTick: number;
	};
	Attached: {
		instanceId: string;
		ackedInputSeq: number;
		ackedOutputSeq: number;
		ackedStateSeq: number;
		code: string;
	};
	EventAck: {
		eventSeq: number;
	};
	State: {
		instanceId: string;
		stateSeq: number;
		previousStateSeq: number;
		ackedInputSeq: number;
		tick: number;
		key: number;
		payload: Uint8Array;
	};
	Resync: {
		eventSeq: number;
		requestSeq: number;
	};
	MoveToNode: {
		nodeId: number;
		delayMs: number;
	};
	SubmitTicket: {
		ticketId: string;
		eventSeq: number;
		createdMs: number;
		proof: string;
		queues: {
			queue: string;
		}[];
		party: {
			userId: string;
		}[];
		attributes: Uint8Array;
	};
	TicketAttributes: {
		attributes: {
			kind: ValueKind$1;
			values: {
				number: number;
				text: string;
			}[];
			name: string;
		}[];
		joinData: Uint8Array;
	};
	CancelTicket: {
		ticketId: string;
		eventSeq: number;
	};
	AnswerMatch: {
		matchId: string;
		isAccepted: boolean;
	};
	TicketStatus: {
		ticketId: string;
		createdMs: number;
		proof: string;
		matchId: string;
		waitedMs: number;
		expectedWaitMs: number;
		answerWithinMs: number;
		code: RefusalCode$1;
		state: TicketState$1;
		ticketEpoch: number;
		detail: string;
	};
	MatchFound: {
		eventSeq: number;
		matchId: string;
		instanceId: string;
		queue: string;
		team: number;
		region: string;
	};
	TicketEnded: {
		eventSeq: number;
		ticketId: string;
		code: RefusalCode$1;
		text: string;
	};
	LoginAccount: {
		callId: number;
		attempt: number;
		kind: CredentialKind$1;
		mayCreate: boolean;
		loginId: string;
		reset: ResetStep$1;
		name: string;
		subject: string;
		secret: Uint8Array;
	};
	AccountAccepted: {
		callId: number;
		accountId: string;
		tokenExpiresMs: number;
		isCreated: boolean;
		name: string;
		token: Uint8Array;
	};
	CallRefused: {
		callId: number;
		untilMs: number;
		code: RefusalCode$1;
		detail: string;
	};
	DescribeAccount: {
		callId: number;
		attempt: number;
	};
	LinkCredential: {
		callId: number;
		attempt: number;
		kind: CredentialKind$1;
		subject: string;
		secret: Uint8Array;
	};
	UnlinkCredential: {
		callId: number;
		attempt: number;
		credentialId: string;
	};
	ChangePassword: {
		callId: number;
		attempt: number;
		oldPassword: Uint8Array;
		newPassword: Uint8Array;
	};
	LogOutEverywhere: {
		callId: number;
		attempt: number;
	};
	DeleteAccount: {
		callId: number;
		attempt: number;
	};
	AccountDescribed: {
		callId: number;
		accountId: string;
		createdMs: number;
		isEmailVerified: boolean;
		credentials: {
			credentialId: string;
			kind: CredentialKind$1;
			label: string;
		}[];
		name: string;
	};
	ReadDocument: {
		callId: number;
		attempt: number;
		owner: string;
		collection: string;
		start: number;
		name: string;
	};
	DocumentRead: {
		callId: number;
		version: number;
		totalBytes: number;
		part: Uint8Array;
	};
	ListDocuments: {
		callId: number;
		attempt: number;
		collection: string;
		afterName: string;
	};
	DocumentsListed: {
		callId: number;
		hasMore: boolean;
		documents: {
			version: number;
			totalBytes: number;
			name: string;
		}[];
	};
	ReadBalances: {
		callId: number;
		attempt: number;
		takesParts: boolean;
		start: number;
		version: number;
	};
	BalancesRead: {
		callId: number;
		version: number;
		hasMore: boolean;
		balances: {
			amount: number;
			asset: string;
		}[];
	};
	WriteDocument: {
		callId: number;
		attempt: number;
		writer: string;
		number: number;
		collection: string;
		expectedVersion: number;
		totalBytes: number;
		start: number;
		name: string;
		part: Uint8Array;
	};
	DeleteDocument: {
		callId: number;
		attempt: number;
		writer: string;
		number: number;
		collection: string;
		expectedVersion: number;
		name: string;
	};
	DocumentWritten: {
		callId: number;
		version: number;
	};
	CreateRoom: {
		requestSeq: number;
		gameType: string;
		seatsMax: number;
		joinsExisting: boolean;
		isUnlisted: boolean;
		hasCode: boolean;
		isForParty: boolean;
		attributes: {
			name: string;
			value: string;
			kind: AttributeKind$1;
		}[];
		parameters: Uint8Array;
		joinData: Uint8Array;
	};
	JoinRoom: {
		requestSeq: number;
		instanceId: string;
		code: string;
		isSpectator: boolean;
		isForParty: boolean;
		joinData: Uint8Array;
	};
	FindRooms: {
		queryId: number;
		position: number;
		userId: string;
		nodeId: number;
		afterInstanceId: string;
		gameType: string;
		roomsMax: number;
		includesFull: boolean;
		types: string;
		conditions: {
			field: string;
			low: string;
			high: string;
			test: ConditionTest$1;
		}[];
		region: string;
	};
	RoomsFound: {
		queryId: number;
		position: number;
		hasMore: boolean;
		rooms: {
			room: Uint8Array;
		}[];
	};
	ListedRoom: {
		instanceId: string;
		spectators: number;
		spectatorsMax: number;
		seatsTaken: number;
		seatsMax: number;
		isLocked: boolean;
		isMatched: boolean;
		attributes: {
			name: string;
			value: string;
			kind: AttributeKind$1;
		}[];
		tags: {
			name: string;
		}[];
		label: Uint8Array;
		region: string;
	};
	WatchRooms: {
		queryId: number;
		gameType: string;
		roomsMax: number;
		includesFull: boolean;
		types: string;
		conditions: {
			field: string;
			low: string;
			high: string;
			test: ConditionTest$1;
		}[];
		region: string;
	};
	UnwatchRooms: {
		queryId: number;
	};
	RoomsChanged: {
		queryId: number;
		isReset: boolean;
		hasMore: boolean;
		removed: {
			instanceId: string;
		}[];
		rooms: {
			room: Uint8Array;
		}[];
	};
	TicketRestored: {
		ticketId: string;
		eventSeq: number;
		createdMs: number;
		proof: string;
		queues: {
			queue: string;
		}[];
		party: {
			userId: string;
		}[];
		attributes: Uint8Array;
	};
	CreateParty: {
		requestSeq: number;
		sizeMax: number;
		isOpen: boolean;
		needsReady: boolean;
	};
	InviteToParty: {
		requestSeq: number;
		userId: string;
		accountId: string;
		name: string;
	};
	AnswerPartyInvitation: {
		requestSeq: number;
		partyId: string;
		isAccepted: boolean;
	};
	JoinParty: {
		requestSeq: number;
		code: string;
	};
	ChangeParty: {
		requestSeq: number;
		userId: string;
		action: PartyAction$1;
	};
	ShareWithParty: {
		requestSeq: number;
		shared: Uint8Array;
	};
	SubmitPartyTicket: {
		requestSeq: number;
		queues: {
			queue: string;
		}[];
	};
	JoinRoomByFilter: {
		requestSeq: number;
		gameType: string;
		conditions: {
			field: string;
			low: string;
			high: string;
			test: ConditionTest$1;
		}[];
		joinData: Uint8Array;
	};
	PartyRequestApplied: {
		requestSeq: number;
		eventSeq: number;
	};
	PartyChanged: {
		eventSeq: number;
		partyId: string;
		revision: number;
		leaderId: string;
		code: string;
		ticketId: string;
		userId: string;
		refusal: RefusalCode$1;
		change: PartyChange$1;
		sizeMax: number;
		needsReady: boolean;
		members: {
			userId: string;
			isReady: boolean;
			isAway: boolean;
		}[];
		invited: {
			userId: string;
		}[];
		queues: {
			queue: string;
		}[];
		shared: Uint8Array;
	};
	PartyMembersNamed: {
		eventSeq: number;
		members: {
			userId: string;
			accountId: string;
			name: string;
		}[];
	};
	PartyInvitationsChanged: {
		eventSeq: number;
		invitations: {
			partyId: string;
			leaderId: string;
			leaderAccountId: string;
			expiresInMs: number;
			leaderName: string;
		}[];
	};
	NameGuild: {
		requestSeq: number;
		guildId: string;
		nameKeyHigh: string;
		nameKeyLow: string;
		admission: GuildAdmission$1;
		name: string;
		folded: string;
	};
	DescribeGuild: {
		requestSeq: number;
		guildId: string;
		admission: GuildAdmission$1;
		description: string;
	};
	DefineGuildRank: {
		requestSeq: number;
		guildId: string;
		rank: number;
		permissions: {
			permission: GuildPermission$1;
		}[];
		name: string;
	};
	ChangeGuild: {
		requestSeq: number;
		guildId: string;
		accountId: string;
		action: GuildAction$1;
		rank: number;
		reason: string;
	};
	TransferGuildAsset: {
		requestSeq: number;
		guildId: string;
		amount: number;
		action: GuildAction$1;
		asset: string;
	};
	GuildRequestApplied: {
		requestSeq: number;
		eventSeq: number;
		guildId: string;
		revision: number;
	};
	GuildOfferChanged: {
		eventSeq: number;
		guildId: string;
		actorId: string;
		action: GuildAction$1;
		guildName: string;
	};
	GuildTransferEnded: {
		eventSeq: number;
		guildId: string;
		revision: number;
		code: RefusalCode$1;
	};
	GuildChanged: {
		guildId: string;
		revision: number;
		timeMs: number;
		position: number;
		actorId: string;
		accountId: string;
		amount: number;
		permissions: number;
		action: GuildAction$1;
		rank: number;
		isStrict: boolean;
		isSeated: boolean;
		text: string;
	};
	GuildStatesChanged: {
		guildId: string;
		members: {
			accountId: string;
			state: GuildMemberState$1;
		}[];
	};
	GuildMembership: {
		guildId: string;
		permissions: number;
		rank: number;
	};
	FindGuilds: {
		queryId: number;
		position: number;
		userId: string;
		nodeId: number;
		afterKey: string;
		afterGuildId: string;
		guildsMax: number;
		prefix: string;
	};
	GuildsFound: {
		queryId: number;
		position: number;
		afterKey: string;
		afterGuildId: string;
		guilds: {
			guildId: string;
			leaderId: string;
			createdMs: number;
			memberCount: number;
			admission: GuildAdmission$1;
			name: string;
			description: string;
		}[];
	};
	FindGuildRoster: {
		queryId: number;
		position: number;
		userId: string;
		nodeId: number;
		guildId: string;
		accountId: string;
		afterNumber: number;
		membersMax: number;
	};
	GuildRosterFound: {
		queryId: number;
		position: number;
		guildId: string;
		leaderId: string;
		createdMs: number;
		revision: number;
		afterNumber: number;
		memberCount: number;
		admission: GuildAdmission$1;
		ranks: {
			permissions: number;
			name: string;
		}[];
		members: {
			accountId: string;
			joinedMs: number;
			seenMs: number;
			rank: number;
			state: GuildMemberState$1;
		}[];
		name: string;
		description: string;
	};
	FindGuildOffers: {
		queryId: number;
		position: number;
		userId: string;
		nodeId: number;
		guildId: string;
		kind: GuildAction$1;
	};
	GuildOffersFound: {
		queryId: number;
		position: number;
		offers: {
			guildId: string;
			accountId: string;
			senderId: string;
			expiresMs: number;
		}[];
	};
	ReadGuildDocument: {
		callId: number;
		attempt: number;
		guildId: string;
		name: string;
	};
	ListGuildDocuments: {
		callId: number;
		attempt: number;
		guildId: string;
		afterName: string;
	};
	ReadGuildBalances: {
		callId: number;
		attempt: number;
		guildId: string;
	};
	WriteGuildDocument: {
		callId: number;
		attempt: number;
		guildId: string;
		writer: string;
		number: number;
		expectedVersion: number;
		isDeleted: boolean;
		name: string;
		contents: Uint8Array;
	};
	ReadGuildAudit: {
		callId: number;
		attempt: number;
		guildId: string;
		beforeNumber: number;
	};
	GuildAuditRead: {
		callId: number;
		beforeNumber: number;
		entries: {
			storedMs: number;
			change: Uint8Array;
		}[];
	};
	ChangeFriend: {
		callId: number;
		attempt: number;
		writer: string;
		number: number;
		accountId: string;
		action: FriendAction$1;
	};
	ListFriends: {
		callId: number;
		attempt: number;
	};
	FriendsListed: {
		callId: number;
		relations: {
			accountId: string;
			relation: FriendRelation$1;
		}[];
	};
	PresenceChanged: {
		accountId: string;
		instanceId: string;
		gameType: string;
		state: PresenceState$1;
	};
	SetStatus: {
		requestSeq: number;
		status: PresenceState$1;
	};
	StatusSet: {
		requestSeq: number;
		eventSeq: number;
	};
	FollowChat: {
		callId: number;
		attempt: number;
		key: string;
		kind: ChatKind$1;
		name: string;
	};
	UnfollowChat: {
		callId: number;
		attempt: number;
		channelId: string;
	};
	ChatFollowed: {
		callId: number;
		channelId: string;
	};
	SendChat: {
		callId: number;
		attempt: number;
		messageId: string;
		key: string;
		kind: ChatKind$1;
		name: string;
		text: string;
	};
	ReadChat: {
		callId: number;
		attempt: number;
		key: string;
		number: number;
		kind: ChatKind$1;
		isAscending: boolean;
		messagesMax: number;
		name: string;
	};
	MarkChatRead: {
		callId: number;
		attempt: number;
		number: number;
		kind: ChatKind$1;
	};
	ChatStored: {
		callId: number;
		number: number;
	};
	ChatRead: {
		callId: number;
		channelId: string;
		last: number;
		seen: number;
		reached: number;
		missed: number;
		hasMore: boolean;
		unread: number;
		entries: {
			number: number;
			timeMs: number;
			accountId: string;
			userId: string;
			subject: string;
			kind: ChatEntryKind$1;
			text: string;
		}[];
	};
	ChatPosted: {
		channelId: string;
		number: number;
		timeMs: number;
		accountId: string;
		userId: string;
		subject: string;
		kind: ChatEntryKind$1;
		text: string;
	};
	ChatAdvanced: {
		channelId: string;
		number: number;
		isHidden: boolean;
	};
	ChatEnded: {
		channelId: string;
		code: RefusalCode$1;
	};
	ListLeaderboards: {
		callId: number;
		attempt: number;
	};
	LeaderboardsListed: {
		callId: number;
		boards: {
			board: string;
			startsMs: number;
			endsMs: number;
			season: number;
			total: number;
		}[];
	};
	ReadLeaderboard: {
		callId: number;
		attempt: number;
		board: string;
		season: number;
		entriesMax: number;
		view: LeaderboardView$1;
		cursor: string;
	};
	LeaderboardRead: {
		callId: number;
		startsMs: number;
		endsMs: number;
		season: number;
		total: number;
		entries: {
			accountId: string;
			value: string;
			timeMs: number;
			subValue: number;
			rank: number;
			name: string;
		}[];
		next: string;
	};
	ReadProfiles: {
		callId: number;
		attempt: number;
		accounts: {
			accountId: string;
		}[];
	};
	FindProfile: {
		callId: number;
		attempt: number;
		name: string;
	};
	ProfilesRead: {
		callId: number;
		profiles: {
			accountId: string;
			createdMs: number;
			name: string;
		}[];
	};
	ReportMessage: {
		callId: number;
		attempt: number;
		channelId: string;
		number: number;
		reason: string;
	};
	MessageReported: {
		callId: number;
		reportId: string;
	};
	Outages: {
		isGameNodeSilent: boolean;
		isGamePaused: boolean;
		isStoreAway: boolean;
		isWorldAway: boolean;
	};
	Travel: {
		requestSeq: number;
		area: string;
		instanceId: string;
		joinData: Uint8Array;
	};
	TransferFailed: {
		eventSeq: number;
		userId: string;
		code: RefusalCode$1;
		text: string;
	};
	TravelWithParty: {
		requestSeq: number;
		area: string;
		instanceId: string;
		joinData: Uint8Array;
	};
	FollowParty: {
		requestSeq: number;
		joinData: Uint8Array;
	};
	SetPartyJoinData: {
		requestSeq: number;
		joinData: Uint8Array;
	};
	ConfirmCredential: {
		callId: number;
		attempt: number;
		kind: CredentialKind$1;
		subject: string;
		secret: Uint8Array;
	};
	CredentialConfirmed: {
		callId: number;
	};
	RenameAccount: {
		callId: number;
		attempt: number;
		name: string;
	};
	NameChanged: {
		eventSeq: number;
		name: string;
	};
	EndToken: {
		callId: number;
		attempt: number;
		token: Uint8Array;
	};
	BalancesChanged: {
		accountId: string;
		isOfGame: boolean;
	};
	AnnounceTypes: {
		requestSeq: number;
		types: string;
		gameType: string;
	};
	TypesAnnounced: {
		requestSeq: number;
		eventSeq: number;
		version: string;
		seatVersion: string;
		isFitting: boolean;
	};
	ReadVersionFile: {
		queryId: number;
		version: string;
		partOffset: number;
		path: string;
	};
	VersionFileRead: {
		queryId: number;
		fileLength: number;
		version: string;
		part: Uint8Array;
	};
	CallService: {
		callId: number;
		attempt: number;
		writer: string;
		number: number;
		takesParts: boolean;
		start: number;
		method: string;
		arguments: string;
		configs: string;
	};
	ServiceReplied: {
		callId: number;
		changesBalances: boolean;
		nextStart: number;
		result: string;
	};
	ReadNotices: {
		callId: number;
		attempt: number;
		handled: string;
	};
	NoticesRead: {
		callId: number;
		notices: {
			number: number;
			timeMs: number;
			sender: string;
			name: string;
			contents: string;
		}[];
	};
	NearerNode: {
		nodeId: number;
	};
	VerifyEmail: {
		callId: number;
		attempt: number;
		asksForCode: boolean;
		code: Uint8Array;
	};
	DatagramsOffered: {
		port: number;
		host: string;
		secret: Uint8Array;
		certificateHashes: Uint8Array;
	};
	PlayerNumbering: {
		nextSeq: number;
	};
	SessionNumbering: {
		nextSeq: number;
		lastDatagram: number;
	};
	VersionReplaced: {
		version: string;
	};
}
interface PlainReplies {
	AnswerPartyInvitation: "PartyRequestApplied";
	ChangeFriend: "FriendsListed";
	ChangeGuild: "GuildRequestApplied";
	ChangeParty: "PartyRequestApplied";
	ConfirmCredential: "CredentialConfirmed";
	CreateParty: "PartyRequestApplied";
	DefineGuildRank: "GuildRequestApplied";
	DeleteDocument: "DocumentWritten";
	DescribeAccount: "AccountDescribed";
	DescribeGuild: "GuildRequestApplied";
	Find: "Found";
	FindGuildOffers: "GuildOffersFound";
	FindGuildRoster: "GuildRosterFound";
	FindGuilds: "GuildsFound";
	FindProfile: "ProfilesRead";
	InviteToParty: "PartyRequestApplied";
	JoinParty: "PartyRequestApplied";
	ListDocuments: "DocumentsListed";
	ListFriends: "FriendsListed";
	ListGuildDocuments: "DocumentsListed";
	ListLeaderboards: "LeaderboardsListed";
	MarkChatRead: "ChatStored";
	NameGuild: "GuildRequestApplied";
	ReadBalances: "BalancesRead";
	ReadChat: "ChatRead";
	ReadDocument: "DocumentRead";
	ReadGuildAudit: "GuildAuditRead";
	ReadGuildBalances: "BalancesRead";
	ReadGuildDocument: "DocumentRead";
	ReadLeaderboard: "LeaderboardRead";
	ReadProfiles: "ProfilesRead";
	ReadVersionFile: "VersionFileRead";
	ReportMessage: "MessageReported";
	SetPartyJoinData: "PartyRequestApplied";
	SetStatus: "StatusSet";
	ShareWithParty: "PartyRequestApplied";
	SubmitPartyTicket: "PartyRequestApplied";
	UnlinkCredential: "AccountDescribed";
	VerifyEmail: "AccountDescribed";
	WriteGuildDocument: "DocumentWritten";
}
interface Replies extends PlainReplies {
	AnnounceTypes: "TypesAnnounced";
	CallService: "ServiceReplied";
	ChangePassword: "AccountDescribed";
	Create: "SeatGranted";
	CreateRoom: "SeatGranted";
	DeleteAccount: "AccountDescribed";
	DescribeUser: "UserDescribed";
	FindRooms: "RoomsFound";
	FollowChat: "ChatFollowed";
	FollowParty: "SeatGranted";
	Join: "SeatGranted";
	JoinRoom: "SeatGranted";
	JoinRoomByFilter: "SeatGranted";
	Leave: "SeatClosed";
	LinkCredential: "AccountDescribed";
	LogOutEverywhere: "AccountDescribed";
	ReadNotices: "NoticesRead";
	RenameAccount: "AccountDescribed";
	SendChat: "ChatStored";
	TransferGuildAsset: "GuildRequestApplied";
	Travel: "SeatGranted";
	TravelWithParty: "SeatGranted";
	UnfollowChat: "ChatFollowed";
	WriteDocument: "DocumentWritten";
}
type Name = keyof Messages;
type Message<N extends Name = Name> = {
	[K in N]: {
		message: K;
	} & Messages[K];
}[N];
type Reply<N extends keyof Replies> = Message<Replies[N]>;
type RequestFor<R extends Name> = {
	[N in keyof Replies]: Replies[N] extends R ? N : never;
}[keyof Replies];
type Values<N extends Name> = {
	[K in keyof Messages[N]]?: Loose<Messages[N][K]>;
};
type Loose<T> = T extends Uint8Array ? Bytes : T extends (infer E)[] ? {
	[K in keyof E]?: Loose<E[K]>;
}[] : T;
/** Bytes, or a text that is sent as UTF-8. */
export type Bytes = Uint8Array | string;
/** The codes of the protocol, and those that only the SDK gives. */
export type Code = RefusalCode$1 | "REPLY_LOST" | "TYPES_MISMATCH" | "CONNECTION_FAILED";
/** The error with which a promise of the SDK is rejected. docs/reference/protocol.md explains each code. */
export declare class Refusal extends Error {
	readonly code: Code;
	readonly untilMs: number;
	readonly isOutcomeUnknown: boolean;
	readonly name = "Refusal";
	/**
	 * @param untilMs the epoch time at which a ban, a mute or a delay ends; 0 if there is no end.
	 * @param isOutcomeUnknown true if the call was sent and has no reply, so that it may have had its effect.
	 */
	constructor(code: Code, sentence?: string, untilMs?: number, isOutcomeUnknown?: boolean);
}
/** A proof of an account. */
type Credential$1 = {
	email: string;
	password: string;
} | {
	name: string;
	password: string;
} | {
	token: string | (() => string | Promise<string>);
} | {
	steam: string;
} | {
	device: Uint8Array;
} | {
	steamTicket: () => string | Promise<string>;
};
/**
 * Who connects. A `visitor` has no account. A `guest` has one, whose secret the storage keeps; an empty name lets the
 * cluster choose one. With `create`, the first login with a credential creates its account under that name. A given
 * credential is always checked. `stored` continues the last login with a credential, unless a logout has ended it.
 * With the `code` that `requestPasswordReset` has mailed, the password becomes the new one of the account.
 * The `hint` is the address or the name of a login that the SDK of release 0.3 has stored.
 */
export type Auth = {
	visitor: string;
} | {
	guest: string;
} | {
	stored: true;
	hint?: string;
} | Credential$1 & {
	create?: string;
} | {
	email: string;
	password: string;
	code: string;
};
/** Keeps the login across a reload, like `localStorage`. Protect it like a password. */
interface Storage$1 {
	getItem(key: string): string | null;
	setItem(key: string, value: string): void;
}
export type AccountDescription = Omit<Messages["AccountDescribed"], "callId">;
export type Profile = Messages["ProfilesRead"]["profiles"][0];
/** The account of the player. docs/clients/accounts.md has the rules. */
export declare class Account {
	#private;
	private readonly session;
	/** The permanent id; undefined for a visitor. */
	get id(): string | undefined;
	describe(): Promise<AccountDescription>;
	/** Shows a credential again. After the refusal CREDENTIAL_REQUIRED, call this method and repeat the change. */
	confirm(credential: Credential$1): Promise<void>;
	/** Mails a code to the address of the account, unless that address is verified. */
	sendVerification(): Promise<AccountDescription>;
	verifyEmail(code: string): Promise<AccountDescription>;
	/** The player stays logged in, and keeps its seat. */
	rename(name: string): Promise<AccountDescription>;
	/** Adds a way to log in, such as an e-mail address for a guest. A `name` also becomes that of the account. */
	link(credential: Credential$1): Promise<AccountDescription>;
	unlink(credentialId: string): Promise<AccountDescription>;
	/** Closes all clients of the account, this one too. */
	changePassword(oldPassword: string, newPassword: string): Promise<void>;
	logOutEverywhere(): Promise<void>;
	delete(): Promise<void>;
}
/** The public names of accounts. */
export declare class Profiles {
	private readonly session;
	/** Leaves out the accounts that do not exist. */
	read(accountIds: string[]): Promise<Profile[]>;
	find(name: string): Promise<Profile | undefined>;
}
declare class Emitter<Events extends {
	[K in keyof Events]: unknown[];
}> {
	#private;
	/** Adds a listener, and returns the function that removes it. */
	on<K extends keyof Events>(name: K, listener: (...values: Events[K]) => void): () => void;
}
/** A channel by its name, that of a guild, a party or a room by its id, or one of the account itself. */
export type Channel = {
	name: string;
} | {
	guild: string;
} | {
	party: string;
} | {
	room: string;
} | "INBOX" | "SENT" | "NOTIFICATIONS" | "ANNOUNCEMENTS";
type Entry = Messages["ChatRead"]["entries"][0];
/** The kind REMOVED has no text any more. */
export type ChatMessage = Entry & {
	channelId: string;
};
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
/** A channel that the player reads. Each message arrives once and in order, also across lost connections. */
export declare class ChatReader extends Emitter<{
	message: [
		message: ChatMessage
	];
	removed: [
		number: number
	];
	missed: [
		count: number
	];
	ended: [
		refusal: Refusal
	];
}> {
	#private;
	private readonly session;
	readonly channel: Channel;
	/** Stops reading. */
	leave(): void;
}
/** docs/clients/social.md has the rules. */
export declare class Chat {
	#private;
	private readonly session;
	/** Begins to read a channel. Add listeners at once. */
	join(channel: Channel): Promise<ChatReader>;
	/** Stores a message once, and returns its number. `{ account }` sends a private message. */
	send(to: Exclude<Channel, string> | {
		account: string;
	}, text: string): Promise<number>;
	/** Reads earlier messages. @param before by default the page has the newest. */
	history(channel: Channel, before?: number, messagesMax?: number): Promise<ChatPage>;
	markRead(kind: "INBOX" | "NOTIFICATIONS", number: number): Promise<void>;
	/** Reports a message to the moderators, and returns the id of the report. */
	report({ channelId, number }: ChatMessage, reason: string): Promise<string>;
}
/** The types of a game, as `muster generate` writes them. */
export interface TypedGame<S, I, E> {
	readonly name: string;
	readonly ticksPerSecond: number;
	readonly shape: string;
	/** Generated types have it, so that they do not compile with an SDK that cannot read them. */
	readonly format?: 2;
	/** Never set; only the compiler uses it. */
	readonly types?: {
		state: S;
		inputs: I;
		events: E;
	};
}
/** A typed game, or the name of a game of bytes. */
export type Game<S, I, E> = TypedGame<S, I, E> | string;
export interface Closing {
	reason: SeatReason$1;
	/** From the game or the operator, or empty. */
	text: string;
}
export interface EntityListener<T> {
	add?(entity: T, id: number): void;
	change?(entity: T, id: number, before: T): void;
	remove?(entity: T, id: number): void;
}
type RoomEvents<S, E> = {
	[K in keyof E]: [
		event: E[K]
	];
} & {
	state: [
		state: S,
		tick: number
	];
	InputRefused: [
		event: {
			reason: string;
		}
	];
};
/** The events and states that are not typed, each with its tick. */
export declare class RawRoom extends Emitter<{
	event: [
		bytes: Uint8Array,
		tick: number
	];
	state: [
		key: number,
		bytes: Uint8Array,
		tick: number
	];
}> {
	private readonly seat;
	/** The newest state of each key. */
	readonly states: Map<number, Uint8Array<ArrayBufferLike>>;
	/** Sends bytes to the game. Returns false as `Room.send` does. */
	send(input: Bytes): boolean;
}
/** The seat of the player in one instance of a game. It survives lost connections and the failure of its node. */
export declare class Room<S = undefined, I = object, E = object> extends Emitter<RoomEvents<S, E>> {
	#private;
	readonly raw: RawRoom;
	/** Resolves when the seat is gone, after all events of the game. */
	readonly closed: Promise<Closing>;
	/** How far `smooth` is behind the newest state: by default two ticks. */
	delayMs: number;
	get id(): string;
	get game(): string;
	/** The number of the seat, from 0. */
	get seat(): number;
	get seatsMax(): number;
	get isSpectator(): boolean;
	/** The code with which others join, or empty. */
	get code(): string;
	/** The newest state. Each is a new object, in which the parts that have not changed are the same objects. */
	get state(): S;
	/** The number of inputs that the game has not acknowledged yet. */
	get inputsPending(): number;
	/** The tick of `state`. */
	get tick(): number;
	/**
	 * Returns this room with the types of its game, once it has its state. Add listeners at once: they get all that
	 * has arrived so far. Rejects with TYPES_MISMATCH if the game lacks something that the types have.
	 */
	as<S2 = undefined, I2 = object, E2 = object>(game: Game<S2, I2, E2>): Promise<Room<S2, I2, E2>>;
	/**
	 * Sends an input, which the game applies once. Without a connection it waits for the next one.
	 *
	 * @returns false if 256 inputs wait, or if the player spectates or has left.
	 * @throws RangeError if the values are outside the limits that the game declares.
	 */
	send<K extends keyof I & string>(name: K, values: I[K]): boolean;
	/**
	 * Follows some entities, beginning with those that exist. Another entity with the same id is a removal
	 * and an addition. Returns the function that stops following.
	 */
	watch<T>(select: (state: S) => ReadonlyMap<number, T>, listener: EntityListener<T>): () => void;
	/**
	 * Returns a number as it was `delayMs` ago, between two states. Call it for each frame, to draw other players.
	 * Later inputs tell the game which tick was shown, for its lag compensation.
	 */
	smooth(select: (state: S) => number | undefined): number | undefined;
	/**
	 * Returns the player's own entity as it will be after the inputs that are still under way. Each new state of the
	 * game replaces the guess, so a wrong one corrects itself.
	 *
	 * @param steps for each input that moves the entity, what the game does. A step returns a new object.
	 */
	predict<T>(select: (state: S) => T | undefined, steps: {
		[K in keyof I]?: (entity: T, values: I[K]) => T;
	}): T | undefined;
	/** Gives up the seat. The game gets all earlier inputs first, and the listeners all events. */
	leave(): Promise<void>;
}
export interface RoomFilter {
	/** A word, an integer, or a range with both ends. */
	attributes?: Record<string, string | number | [
		number,
		number
	]>;
	tags?: string[];
}
export interface ListOptions extends RoomFilter {
	/** Also rooms that only spectators can enter. */
	includesFull?: boolean;
	/** 1 to 100. */
	roomsMax?: number;
	/** Only the rooms of this region, such as `client.region`. */
	region?: string;
}
export interface ListedRoom {
	id: string;
	seatsTaken: number;
	seatsMax: number;
	spectators: number;
	spectatorsMax: number;
	isLocked: boolean;
	isMatched: boolean;
	attributes: Record<string, string | number>;
	tags: string[];
	label: string;
	labelBytes: Uint8Array;
	/** Absent in a cluster without regions. */
	region?: string;
}
/** A list that the session node keeps up to date. It outlives connections. */
export declare class RoomWatch extends Emitter<{
	change: [
		rooms: ListedRoom[]
	];
	error: [
		refusal: Refusal
	];
}> {
	#private;
	/** Oldest first; empty before the first change. */
	rooms: ListedRoom[];
	close(): void;
}
/** The rooms of one game. */
export declare class RoomList {
	#private;
	private readonly session;
	private readonly versions;
	private readonly game;
	/** Reads the list once, oldest first. */
	find(options?: ListOptions): Promise<ListedRoom[]>;
	watch(options?: ListOptions): RoomWatch;
}
export interface JoinOptions {
	/** Up to 256 bytes about the player, for the game. */
	joinData?: Bytes;
}
export interface RoomOptions extends JoinOptions {
	/** By default the most that the game allows. */
	seatsMax?: number;
	/** Up to eight words or integers for the game. */
	attributes?: Record<string, string | number>;
	/** Up to 512 bytes for the game. */
	parameters?: Bytes;
}
export interface CreateOptions extends RoomOptions {
	isUnlisted?: boolean;
	hasCode?: boolean;
}
/** A room by its id or by its code. */
export type JoinTarget = ({
	id: string;
} | {
	code: string;
}) & JoinOptions;
type TravelTarget = ({
	area: string;
} | {
	id: string;
}) & JoinOptions;
type AskForSeat = <N extends RequestFor<"SeatGranted">, S, I, E>(game: Game<S, I, E>, name: N, values: Values<N>) => Promise<Room<S, I, E>>;
declare class Entries {
	#private;
	protected readonly ask: AskForSeat;
	private readonly isForParty;
	/** Joins an open room that was created with the same options, or creates one. */
	joinOrCreate<S = undefined, I = object, E = object>(game: Game<S, I, E>, options?: RoomOptions): Promise<Room<S, I, E>>;
	create<S = undefined, I = object, E = object>(game: Game<S, I, E>, options?: CreateOptions): Promise<Room<S, I, E>>;
	join<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: JoinTarget): Promise<Room<S, I, E>>;
}
/** The leader's requests for a whole party. All members get a seat, or none does; the others by the event `room`. */
export declare class PartyEntries extends Entries {
	/** Takes the party to an area, or to a room by its id. */
	enter<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: TravelTarget): Promise<Room<S, I, E>>;
	/** Joins the oldest open room that has seats for all, and meets a filter. */
	joinAny<S = undefined, I = object, E = object>(game: Game<S, I, E>, filter?: RoomFilter & JoinOptions): Promise<Room<S, I, E>>;
}
/** The ids of accounts. */
export interface FriendList {
	friends: string[];
	incoming: string[];
	outgoing: string[];
	blocked: string[];
}
/** `instanceId` is '0' unless the friend is in a room that the player can join. */
export type Presence = Messages["PresenceChanged"];
/** The events begin with the first `list`, and outlive connections. docs/clients/social.md has the rules. */
export declare class Friends extends Emitter<{
	change: [
		list: FriendList
	];
	presence: [
		presence: Presence
	];
}> {
	#private;
	/** By account, for the friends and the player itself. */
	readonly presences: Map<string, {
		accountId: string;
		instanceId: string;
		gameType: string;
		state: PresenceState$1;
	}>;
	list(): Promise<FriendList>;
	request(accountId: string): Promise<FriendList>;
	accept(accountId: string): Promise<FriendList>;
	decline(accountId: string): Promise<FriendList>;
	remove(accountId: string): Promise<FriendList>;
	block(accountId: string): Promise<FriendList>;
	unblock(accountId: string): Promise<FriendList>;
	setStatus(status: "ONLINE" | "AWAY" | "INVISIBLE"): Promise<void>;
}
/** The expected version of a document that must not exist yet. */
export declare const ABSENT = 0;
/** The expected version that always fits. */
export declare const ANY_VERSION = -1;
export interface StoredDocument {
	version: number;
	bytes: Uint8Array;
	text: string;
}
export type ListedDocument = Messages["DocumentsListed"]["documents"][0];
export interface Rating {
	mean: number;
	deviation: number;
	volatility: number;
	games: number;
}
/**
 * The documents and balances of the account. docs/games/saving.md says which collections a player may read and
 * write.
 */
export declare class Store {
	private readonly session;
	balances(): Promise<Map<string, number>>;
	/**
	 * Passes all balances to a listener: now, after each change, and after a reconnect. Quick changes may share a call,
	 * and a call may repeat the balances. Returns the function that stops the watch.
	 */
	watchBalances(listener: (balances: Map<string, number>) => void): () => void;
	/** Returns undefined if there is no such document. @param owner another account, for a public collection. */
	read(collection: string, name: string, owner?: string): Promise<StoredDocument | undefined>;
	list(collection: string): Promise<ListedDocument[]>;
	/** Returns the new version. A write is applied once, and waits while the store is away. */
	write(collection: string, name: string, contents: Bytes, expectedVersion?: number): Promise<number>;
	delete(collection: string, name: string, expectedVersion?: number): Promise<void>;
	/** Returns undefined before the first rated match in the queue. */
	rating(queue: string, owner?: string): Promise<Rating | undefined>;
}
export interface Membership {
	guildId: string;
	rank: number;
	permissions: GuildPermission$1[];
}
/** `next` is the cursor of the next page, or undefined. */
export interface Page<T> {
	items: T[];
	next?: string;
}
export type ListedGuild = Messages["GuildsFound"]["guilds"][0];
export type GuildOffer = Messages["GuildOffersFound"]["offers"][0];
export type GuildChange = Omit<Messages["GuildChanged"], "position" | "permissions">;
export type Roster = Omit<Messages["GuildRosterFound"], "queryId" | "position" | "afterNumber" | "ranks"> & {
	ranks: {
		name: string;
		permissions: GuildPermission$1[];
	}[];
	next?: string;
};
/** The guild of the account. docs/clients/social.md has the rules. */
export declare class Guild extends Emitter<{
	membership: [
		membership: Membership | undefined
	];
	change: [
		change: GuildChange
	];
	memberState: [
		accountId: string,
		state: GuildMemberState$1
	];
	offer: [
		offer: Omit<Messages["GuildOfferChanged"], "eventSeq">
	];
}> {
	#private;
	membership?: Membership;
	/** Returns the id of the new guild. */
	create(name: string, admission?: GuildAdmission$1): Promise<string>;
	rename(name: string): Promise<void>;
	describe(description: string, admission: GuildAdmission$1): Promise<void>;
	defineRank(rank: number, name: string, granted: GuildPermission$1[]): Promise<void>;
	removeRank(rank: number): Promise<void>;
	setRank(accountId: string, rank: number): Promise<void>;
	kick(accountId: string, reason?: string): Promise<void>;
	invite(accountId: string): Promise<void>;
	withdrawInvitation(accountId: string): Promise<void>;
	answerInvitation(guildId: string, isAccepted: boolean): Promise<void>;
	/** Joins an open guild at once. */
	apply(guildId: string): Promise<void>;
	withdrawApplication(guildId: string): Promise<void>;
	answerApplication(accountId: string, isAccepted: boolean): Promise<void>;
	passLead(accountId: string): Promise<void>;
	leave(): Promise<void>;
	disband(): Promise<void>;
	deposit(asset: string, amount: number): Promise<void>;
	withdraw(asset: string, amount: number): Promise<void>;
	/** Lists guilds by the beginning of their names. */
	search(beginning: string, cursor?: string): Promise<Page<ListedGuild>>;
	roster(guildId?: string, cursor?: string): Promise<Roster>;
	/** Returns the open invitations or applications of the account, or those of its guild. */
	offers(kind: "INVITE" | "APPLY", of: "account" | "guild"): Promise<GuildOffer[]>;
	/** Returns the changes of the guild, newest first. */
	audit(cursor?: string): Promise<Page<GuildChange>>;
	balances(): Promise<Map<string, number>>;
	read(name: string): Promise<StoredDocument | undefined>;
	documents(): Promise<ListedDocument[]>;
	/** Returns the new version. */
	write(name: string, contents: Bytes, expectedVersion?: number): Promise<number>;
	delete(name: string, expectedVersion?: number): Promise<void>;
}
export type Season = Messages["LeaderboardsListed"]["boards"][0];
export type Score = Omit<Messages["LeaderboardRead"]["entries"][0], "value"> & {
	value: number;
};
export type ScorePage = Omit<Messages["LeaderboardRead"], "callId" | "entries"> & {
	entries: Score[];
};
export interface ScoreOptions {
	/** By default TOP. */
	view?: LeaderboardView$1;
	/** By default the season that runs. A closed season has all views too. */
	season?: number;
	/** 1 to 100; by default 20. */
	entriesMax?: number;
	/** The value `next` of the previous page. */
	cursor?: string;
}
/** docs/games/leaderboards.md has the rules. */
export declare class Leaderboards {
	private readonly session;
	/** Returns the running season of each leaderboard. */
	list(): Promise<Season[]>;
	read(board: string, options?: ScoreOptions): Promise<ScorePage>;
}
/** What the rules of a queue, and the game, know of the player. */
export interface TicketAttributes {
	attributes?: Record<string, number | string | string[] | Record<string, number>>;
	/** Milliseconds to each region; by default those that the client has measured. */
	latencies?: Record<string, number>;
	/** The users that the player must not meet. */
	blocked?: string[];
	joinData?: Bytes;
}
export type TicketStatus = Pick<Messages["TicketStatus"], "state" | "waitedMs" | "expectedWaitMs" | "answerWithinMs" | "code" | "detail">;
/** The seat of a ticket that `Client.match` has not submitted, as after a reload, arrives by the event `room`. */
export declare class Tickets extends Emitter<{
	status: [
		status: TicketStatus
	];
	found: [
		match: Pick<Messages["MatchFound"], "matchId" | "queue" | "team" | "region">
	];
	ended: [
		refusal: Refusal
	];
}> {
	#private;
	private readonly versions;
	/** The queues of the open ticket; empty if there is none. */
	get queues(): string[];
	/** Ends the ticket, unless a match comes first. */
	cancel(): void;
	/** Answers the match of the last status with the state PROPOSED. */
	answer(isAccepted: boolean): void;
}
export type PartyMember = Messages["PartyMembersNamed"]["members"][0] & Messages["PartyChanged"]["members"][0];
export type PartyInvitation = Messages["PartyInvitationsChanged"]["invitations"][0];
export interface PartyState {
	id: string;
	leaderId: string;
	members: PartyMember[];
	/** The users that have an invitation. */
	invited: string[];
	sizeMax: number;
	needsReady: boolean;
	/** Empty unless the party is open. */
	code: string;
	/** Empty unless the party has a ticket. */
	queues: string[];
	shared: Uint8Array;
}
/** The party of the player. docs/clients/social.md has the rules. */
export declare class Party extends Emitter<{
	change: [
		party: PartyState | undefined,
		cause: {
			change: PartyChange$1;
			userId: string;
			refusal: RefusalCode$1;
		}
	];
	invitations: [
		invitations: PartyInvitation[]
	];
}> {
	#private;
	private readonly tickets;
	current?: PartyState;
	invitations: PartyInvitation[];
	/** The leader's requests for seats. */
	readonly rooms: PartyEntries;
	create(options?: {
		sizeMax?: number;
		isOpen?: boolean;
		needsReady?: boolean;
	}): Promise<void>;
	invite(player: {
		userId: string;
	} | {
		accountId: string;
	} | {
		name: string;
	}): Promise<void>;
	accept(partyId: string): Promise<void>;
	decline(partyId: string): Promise<void>;
	joinByCode(code: string): Promise<void>;
	/** Takes an invitation back. */
	withdraw(userId: string): Promise<void>;
	leave(): Promise<void>;
	kick(userId: string): Promise<void>;
	promote(userId: string): Promise<void>;
	setReady(isReady: boolean): Promise<void>;
	setOpen(isOpen: boolean): Promise<void>;
	/** Sets up to 256 bytes that all members see. */
	share(shared: Bytes): Promise<void>;
	/** Sets this member's join data for the rooms of the party, in place of the leader's, until it leaves. */
	setJoinData(joinData: Bytes): Promise<void>;
	/** Travels to the leader, or else to another member. The seat arrives by `Client.follow` and the event `room`. */
	follow(options?: JoinOptions): Promise<void>;
	/** Sets what this member brings to the next ticket of the party. */
	prepareTicket(attributes: TicketAttributes): void;
	/** Queues the party. Each member follows the ticket by `client.tickets`, and gets its seat by the event `room`. */
	submitTicket(...queues: string[]): Promise<void>;
	cancelTicket(): Promise<void>;
}
/** Calls a method by its name. The generated functions of a service use it. */
export type Caller = <T>(method: string, values?: object) => Promise<T>;
/** A notice of one of the types in the generated `Notices`. Its sender is the account of the call, or '0'. */
export type Notice<N> = {
	[K in keyof N]: {
		type: K;
		value: N[K];
		sender: string;
		timeMs: number;
	};
}[keyof N];
export declare class Services {
	private readonly session;
	private readonly configs;
	/**
	 * Calls run in their order, each once, also across lost connections. A method's own refusal has the code
	 * CALL_DECLINED, and the code of its author as the message.
	 */
	call<T>(method: string, values?: object): Promise<T>;
	/** Returns the typed methods of a service from `muster generate`. */
	of<S>(service: (call: Caller) => S): S;
	/**
	 * Passes each notice of the account to a listener, the oldest first: those from the time offline, and each new one.
	 * Use one listener at a time. Returns the function that stops the watch.
	 */
	watchNotices<N>(listener: (notice: Notice<N>) => void): () => void;
}
export interface SessionNode {
	nodeId: number;
	url: string;
}
export type ConnectionState = "online" | "reconnecting" | "closed";
export interface Outdated {
	game: string;
	/** The version that this client cannot read. */
	version: string;
	/** True for the version of the player's seat; false for that of new rooms. */
	isOfSeat: boolean;
	/** Names the first field that does not fit. */
	reason: string;
}
export interface ConnectOptions {
	auth: Auth;
	/** With `sessionStorage`, a reload keeps the account, the seat and the ticket, and each tab is another player. */
	storage?: Storage$1;
	/** The beginning of the keys in the storage, for a page with several clusters. */
	storageKey?: string;
	/** Up to four typed games in which the player may get a seat without asking: from a party or a transfer. */
	games?: Game<unknown, unknown, unknown>[];
	/** False keeps play on the WebSocket, also where the node and the browser have WebTransport. */
	datagrams?: boolean;
	/** The region that the player prefers to the nearest one, as long as it replies. */
	region?: string;
	/** For Node.js before version 22, which has none of its own. */
	WebSocket?: typeof WebSocket;
}
export interface MatchOptions extends TicketAttributes {
	/** One queue, or up to four. */
	queue: string | string[];
	/** Cancels the ticket, unless a match comes first. */
	signal?: AbortSignal;
	/** Answer the state PROPOSED with `client.tickets.answer`. */
	onStatus?(status: TicketStatus): void;
}
export interface ClientEvents {
	connection: [
		state: ConnectionState,
		cause: Refusal | undefined
	];
	/** Each new seat, also one without a request: from a party, a ticket, or a transfer. Call its method `as`. */
	room: [
		room: Room
	];
	outages: [
		outages: Messages["Outages"]
	];
	/** A room has closed with TRANSFERRED, and no room follows: both games are gone, or the user is. */
	transferFailed: [
		closing: Closing
	];
	/**
	 * The player does not get a seat that a game, a service, a match or its party has asked for. It keeps its room, or
	 * returns there. `userId` is the member that is the cause, or '0'.
	 */
	travelFailed: [
		refusal: Refusal,
		userId: string
	];
	/** The client cannot read a version of a game. With a listener, `room(game)` keeps a seat that does not fit. */
	outdated: [
		outdated: Outdated
	];
	/** A file of balance data has changed since `config` has returned it. Read it again, and show the new prices. */
	configChanged: [
		name: string
	];
}
/**
 * Connects to a cluster, and logs in. From then on the client reconnects by itself.
 *
 * @param urls of one or more session nodes, which name the others.
 */
export declare function connect(urls: string | string[], options: ConnectOptions): Promise<Client>;
/** Mails a code, if an account has the address. The player then connects with `{ email, code, password }`. */
export declare function requestPasswordReset(urls: string | string[], email: string, options?: Pick<ConnectOptions, "WebSocket">): Promise<void>;
/** One player. The methods that it inherits enter rooms. */
export declare class Client extends Entries {
	#private;
	readonly account: Account;
	readonly profiles: Profiles;
	readonly store: Store;
	readonly services: Services;
	readonly tickets: Tickets;
	readonly party: Party;
	readonly guild: Guild;
	readonly friends: Friends;
	readonly chat: Chat;
	readonly leaderboards: Leaderboards;
	/** Resolves with the cause when the client has ended for good. */
	readonly closed: Promise<Refusal>;
	/** Adds a listener, and returns the function that removes it. */
	on<K extends keyof ClientEvents>(name: K, listener: (...values: ClientEvents[K]) => void): () => void;
	get state(): ConnectionState;
	/** Identifies the player until it logs out. */
	get userId(): string;
	get name(): string;
	/** The session nodes that the cluster has named last. */
	get sessionNodes(): readonly SessionNode[];
	/** The round trip of the last heartbeat. */
	get roundTripMs(): number;
	/** The region of the present session node; empty if it has none. */
	get region(): string;
	/** The round trip to each region that has replied, in milliseconds. */
	get latencies(): Record<string, number>;
	/** The way on which play travels now. It changes by itself, and loses nothing then. */
	get transport(): "websocket" | "webtransport";
	/** The recent loss of datagrams in the worse direction, from 0 to 1; 0 without datagrams. */
	get loss(): number;
	/** The present epoch time of the session node. */
	get serverMs(): number;
	/** The name of the game in which the player has a seat; undefined without a seat, and during a transfer. */
	get game(): string | undefined;
	/**
	 * Passes each room of a game to a listener: the present one, as after a reload, and each later one, whoever has
	 * asked for it. Types that do not fit are handled as by `room`, and raise `travelFailed`. Returns the function that
	 * stops following.
	 */
	follow<S = undefined, I = object, E = object>(game: Game<S, I, E>, listener: (room: Room<S, I, E>) => void): () => void;
	/** Returns the room of a game in which the player has a seat, as after a reload; or undefined. */
	room<S = undefined, I = object, E = object>(game: Game<S, I, E>): Promise<Room<S, I, E> | undefined>;
	/**
	 * Reads the public part of balance data. Data that services read is of the current version. Other data is of the
	 * version of the player's seat, or else of that for new rooms. From then on, a call of a service that reads other
	 * contents of this file is refused with CONFIG_CHANGED.
	 */
	config<T = unknown>(game: Game<unknown, unknown, unknown>, name: string): Promise<T>;
	/** Returns the list of the rooms of a game. */
	rooms(game: Game<unknown, unknown, unknown>): RoomList;
	/** Watches a room without a seat. */
	spectate<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: JoinTarget): Promise<Room<S, I, E>>;
	/** Enters an area, or travels to a room by its id. A player that has a seat is transferred, if its game agrees. */
	enter<S = undefined, I = object, E = object>(game: Game<S, I, E>, target: ({
		area: string;
	} | {
		id: string;
	}) & JoinOptions): Promise<Room<S, I, E>>;
	/** Submits a ticket, and returns the room of its match. Rejects with ALREADY_SEATED if another seat ends it. */
	match<S = undefined, I = object, E = object>(game: Game<S, I, E>, options: MatchOptions): Promise<Room<S, I, E>>;
	/** Sends a plain message of docs/reference/protocol.md by its retry rule, and returns its reply. */
	request<N extends keyof PlainReplies>(name: N, values?: Values<N>): Promise<Reply<N>>;
	/** Drops the connection as a failing network would, to test a game. */
	interrupt(): void;
	/** Ends the client without a logout. The player keeps its seat and its ticket for the grace time. */
	close(): void;
	/** Frees the seat, ends the user and forgets the token. The game gets all earlier inputs first. */
	logout(): Promise<void>;
}

export {
	Credential$1 as Credential,
	GuildAdmission$1 as GuildAdmission,
	GuildPermission$1 as GuildPermission,
	RefusalCode$1 as RefusalCode,
	SeatReason$1 as SeatReason,
	Storage$1 as Storage,
};

export {};
