// Generated from client/typescript by: npm run bundle
var Oe={1:"KEYWORD",2:"INTEGER"},Ye={1:"TEXT",2:"REMOVED",3:"REMOVAL"},V={1:"NAMED",2:"GUILD",3:"PAR\
TY",4:"INSTANCE",5:"INBOX",6:"SENT",7:"NOTIFICATIONS",8:"ANNOUNCEMENTS"},Y={1:"EQUAL",2:"RANGE",3:"T\
AGGED",4:"TEXT"},H={1:"DEVICE",2:"EMAIL",3:"NAME",4:"JWT",5:"STEAM",6:"TOKEN"},gt={1:"REQUEST",2:"AC\
CEPT",3:"DECLINE",4:"REMOVE",5:"BLOCK",6:"UNBLOCK"},bt={0:"NONE",1:"FRIEND",2:"INCOMING",3:"OUTGOING",
4:"BLOCKED"},x={1:"CREATE",2:"RENAME",3:"DESCRIBE",4:"DEFINE_RANK",5:"REMOVE_RANK",6:"INVITE",7:"WIT\
HDRAW_INVITATION",8:"ACCEPT_INVITATION",9:"DECLINE_INVITATION",10:"APPLY",11:"WITHDRAW_APPLICATION",
12:"ACCEPT_APPLICATION",13:"REJECT_APPLICATION",14:"JOIN",15:"LEAVE",16:"KICK",17:"SET_RANK",18:"PAS\
S_LEAD",19:"DISBAND",20:"DEPOSIT",21:"WITHDRAW",22:"WRITE_DOCUMENT",23:"DELETE_DOCUMENT",24:"ERASE"},
$={0:"BY_APPLICATION",1:"OPEN",2:"BY_INVITATION"},He={0:"OFFLINE",1:"ONLINE",2:"AWAY",3:"IN_GAME",4:"\
DISCONNECTED"},It={0:"INVITE",1:"ACCEPT",2:"KICK",3:"SET_RANK",4:"DESCRIBE",5:"CHAT",6:"DEPOSIT",7:"\
WITHDRAW",8:"WRITE_DOCUMENTS",9:"READ_AUDIT"},Et={1:"TOP",2:"AROUND",3:"FRIENDS",4:"GUILD"},St={1:"L\
EAVE",2:"READY",3:"NOT_READY",4:"CANCEL_TICKET",5:"KICK",6:"PROMOTE",7:"WITHDRAW",8:"OPEN",9:"CLOSE"},
yt={0:"NONE",1:"CREATED",2:"JOINED",3:"LEFT",4:"KICKED",5:"GONE",6:"PROMOTED",7:"READY",8:"AWAY",9:"\
BACK",10:"SHARED",11:"CODE",12:"INVITED",13:"DECLINED",14:"WITHDRAWN",15:"QUEUED",16:"TICKET_ENDED",
17:"SEATED",18:"SEATS_REFUSED"},$e={0:"OFFLINE",1:"ONLINE",2:"AWAY",3:"IN_GAME",4:"INVISIBLE"},O={0:"\
NONE",1:"FRAME_MALFORMED",2:"FRAME_TOO_LARGE",3:"FRAME_TRUNCATED",4:"TEMPLATE_UNKNOWN",5:"SCHEMA_FOR\
EIGN",6:"NOT_LOGGED_IN",7:"ALREADY_LOGGED_IN",8:"KEY_EXPIRED",9:"KEY_FORGED",10:"NAME_EMPTY",11:"NAM\
E_TOO_LONG",12:"NAME_MALFORMED",13:"NAME_TAKEN",14:"USER_UNKNOWN",15:"USERS_FULL",16:"NAME_TOO_SHORT",
17:"NAME_SYMBOL",18:"NAME_MARKS",19:"NAME_SCRIPTS",20:"GAME_TYPE_UNKNOWN",21:"GAME_NODES_FULL",22:"I\
NSTANCES_FULL",23:"INSTANCE_UNKNOWN",24:"INSTANCE_ENDED",25:"INSTANCE_FULL",26:"ALREADY_SEATED",27:"\
NOT_SEATED",28:"SEAT_DECLINED",29:"INSTANCE_NOT_STARTED",30:"GAME_NODE_LOST",31:"SEATS_OUT_OF_RANGE",
32:"NAME_RESERVED",40:"RATE_LIMITED",41:"REQUEST_PENDING",42:"REQUEST_STALE",43:"PAYLOAD_TOO_LARGE",
44:"INPUTS_TOO_MANY",45:"MASTER_UNAVAILABLE",46:"LIMIT_OUT_OF_RANGE",47:"REQUESTS_TOO_MANY",50:"HEAR\
TBEAT_MISSED",51:"CONSUMER_TOO_SLOW",52:"USER_MOVED",53:"NODE_STOPPING",54:"CONNECTIONS_FULL",55:"LO\
GGED_OUT",56:"LOGIN_TOO_LATE",57:"OUTPUTS_OVERRUN",60:"NODE_UNKNOWN",61:"INCARNATION_STALE",62:"NODE\
S_FULL",63:"LEASE_EXPIRED",64:"OUTBOX_FULL",65:"NODE_STOPPED",66:"REGISTRATION_MALFORMED",67:"GAME_T\
YPES_FULL",68:"ATTRIBUTES_DIFFER",69:"NODE_ID_IN_USE",70:"QUERIES_FULL",71:"POSITION_NOT_REACHED",72:"\
QUERY_MALFORMED",73:"FIELD_UNKNOWN",74:"KEYWORD_MALFORMED",75:"RANGE_IMPOSSIBLE",76:"TEXT_TOO_LONG",
77:"CONDITIONS_TOO_MANY",78:"CONTINUATION_FOREIGN",79:"CONTINUATION_EXPIRED",80:"QUERY_TOO_DEAR",81:"\
TABLE_UNKNOWN",83:"ENTRIES_TOO_MANY",86:"SETTINGS_STALE",90:"OPERATION_RUNNING",91:"OPERATION_TIMED_\
OUT",92:"OTHER_LEADER",93:"OPERATION_UNKNOWN",94:"OPERATION_ENDED",95:"OTHER_EXECUTOR",96:"OPERATION\
_KEY_REUSED",97:"OPERATIONS_FULL",98:"LAST_NODE",99:"NODES_TOO_FULL",100:"BUILD_TOO_OLD",101:"NODE_D\
RAINING",110:"QUEUE_UNKNOWN",111:"QUEUE_FULL",112:"QUEUES_FULL",113:"QUEUE_CHANGED",114:"QUEUE_PAUSE\
D",115:"MATCH_NODES_FULL",116:"TICKET_INVALID",117:"TICKET_OPEN",118:"TICKET_STALE",119:"TICKET_CANC\
ELLED",120:"TICKET_TIMED_OUT",121:"MATCH_DECLINED",122:"MATCH_NOT_ACCEPTED",123:"BACKFILL_STALE",124:"\
INSTANCE_MATCHED",125:"USER_DETACHED",130:"STORE_AWAY",131:"STORE_BEHIND",132:"STORE_FOREIGN",133:"S\
TORE_REJECTED",134:"NO_WORLD_NODE",135:"SAVE_PENDING",136:"SEAT_FENCED",137:"VERSION_CONFLICT",138:"\
BALANCE_TOO_LOW",139:"BALANCE_TOO_HIGH",140:"DOCUMENT_TOO_LARGE",141:"DOCUMENT_UNKNOWN",142:"COLLECT\
ION_UNKNOWN",143:"COLLECTION_READ_ONLY",144:"OWNER_FOREIGN",145:"OWNER_FULL",146:"OWNER_DELETED",147:"\
WRITE_DIVERGED",148:"WRITE_MALFORMED",149:"COLLECTIONS_FULL",430:"ASSET_NOT_TRADABLE",431:"ASSETS_IN\
_PLAY",432:"ASSETS_FULL",160:"ACCOUNT_REQUIRED",161:"ACCOUNTS_AWAY",162:"ACCOUNT_UNKNOWN",163:"ACCOU\
NT_BANNED",164:"CREDENTIAL_WRONG",165:"CREDENTIAL_MALFORMED",166:"CREDENTIAL_TAKEN",167:"CREDENTIAL_\
LAST",168:"PASSWORD_WEAK",169:"TOKEN_EXPIRED",170:"TOKEN_FOREIGN",171:"ISSUER_AWAY",172:"AUTH_BUSY",
173:"GUESSES_TOO_MANY",174:"ACCOUNT_LOGGED_OUT",175:"CREDENTIAL_PRESENT",176:"CREDENTIALS_TOO_MANY",
405:"CREDENTIAL_REQUIRED",406:"CREDENTIAL_UNKNOWN",407:"RENAME_UNAVAILABLE",177:"ACCOUNTS_TOO_MANY",
178:"PASSWORD_NONE",185:"CALLS_TOO_MANY",186:"CALL_TIMED_OUT",200:"GAME_FAILED",201:"INSTANCE_CLOSED",
202:"KICKED",203:"INSTANCE_LOCKED",204:"CODE_UNKNOWN",205:"CODES_TOO_MANY",420:"CREATE_FORBIDDEN",490:"\
GAME_BLOCKED",491:"PLAYER_STOPS_GAMES",206:"SPECTATORS_FULL",207:"SPECTATING",208:"WATCHES_TOO_MANY",
209:"TLS_MISMATCH",210:"CERTIFICATE_UNTRUSTED",220:"NOT_IN_PARTY",221:"ALREADY_IN_PARTY",222:"NOT_PA\
RTY_LEADER",223:"PARTY_FULL",224:"PARTIES_FULL",225:"PARTY_MEMBER_UNKNOWN",226:"PARTY_INVITATION_UNK\
NOWN",227:"PARTY_INVITATIONS_FULL",228:"PARTY_MEMBER_BUSY",229:"PARTY_NOT_READY",230:"PARTY_TOO_LARG\
E",231:"PARTY_CHANGED",232:"NO_ROOM_FOUND",240:"GUILD_UNKNOWN",241:"GUILD_NAME_TAKEN",242:"GUILDS_FU\
LL",243:"GUILD_FULL",244:"GUILD_REQUIRED",245:"GUILD_JOINED_ALREADY",246:"GUILD_MEMBER_UNKNOWN",247:"\
GUILD_PERMISSION_MISSING",248:"GUILD_RANK_TOO_LOW",249:"GUILD_RANK_UNKNOWN",250:"GUILD_RANK_IN_USE",
251:"GUILD_OFFER_UNKNOWN",252:"GUILD_OFFER_PENDING",253:"GUILD_OFFERS_FULL",254:"GUILD_CLOSED",255:"\
GUILD_TEXT_MALFORMED",270:"FRIENDS_FULL",271:"FRIEND_REQUESTS_FULL",272:"OTHER_FRIENDS_FULL",273:"FR\
IEND_REQUEST_UNKNOWN",274:"FRIEND_IS_SELF",275:"FRIEND_BLOCKED",276:"BLOCKS_FULL",277:"STATUSES_FULL",
460:"BLOCKS_UNKNOWN",290:"CHAT_NOT_MEMBER",291:"CHAT_READ_ONLY",292:"CHAT_CHANNELS_TOO_MANY",293:"CH\
AT_TEXT_TOO_LONG",294:"CHAT_TEXT_MALFORMED",295:"CHAT_TOO_FAST",296:"CHAT_REPEATED",297:"CHAT_STRANG\
ERS_TOO_MANY",298:"CHAT_MESSAGE_UNKNOWN",310:"LEADERBOARD_UNKNOWN",311:"LEADERBOARDS_FULL",312:"LEAD\
ERBOARD_CONFLICT",313:"LEADERBOARD_BUSY",314:"SCORES_FULL",315:"SCORE_OUT_OF_RANGE",316:"SCORE_UNKNO\
WN",317:"SEASON_UNKNOWN",318:"SEASON_CLOSED",319:"SCORE_CURSOR_INVALID",330:"FEED_FULL",350:"MUTED",
440:"GUILD_MEMBER_BANNED",351:"MUTES_FULL",352:"MUTES_TOO_MANY",353:"MUTE_ENDED",354:"REPORTS_FULL",
355:"REPORTS_TOO_MANY",356:"REPORT_UNKNOWN",370:"INSTANCE_UNAVAILABLE",371:"NO_OTHER_NODE",372:"STAN\
DBY_SILENT",373:"STANDBY_DIVERGED",374:"SNAPSHOT_MISSING",375:"SNAPSHOT_TOO_LARGE",376:"GAME_VERSION\
_MISSING",377:"ALREADY_THERE",378:"OUTCOME_LOST",380:"AREA_UNKNOWN",381:"AREA_FULL",382:"AREAS_FULL",
383:"TRANSFER_DECLINED",384:"TRANSFERS_FULL"},At={1:"LEFT",2:"INSTANCE_ENDED",3:"GAME_NODE_LOST",4:"\
REMOVED_BY_GAME",5:"USER_GONE",6:"GAME_FAILED",7:"CLOSED_BY_OPERATOR",8:"NODE_DRAINED",9:"OUTPUTS_OV\
ERRUN",10:"ABANDONED",11:"TRANSFERRED"},Nt={1:"SENT",2:"WAITING_FOR_PARTY",3:"WAITING",4:"PROPOSED",
5:"PLACING",6:"REFUSED"},Tt={1:"NUMBER",2:"STRING",3:"STRING_LIST",4:"STRING_NUMBER_MAP",5:"LATENCIE\
S",6:"BLOCKED_PLAYERS",7:"PACKED_STRING_LIST"},J={CheckIn:[1,[4,[["sdkVersion",0,4,"int"]],[],[]]],SessionNodes:[
2,[0,[],[["nodes",65534,[12,[["nodeId",0,4,"int"],["tcpPort",4,4,"int"],["webSocketPort",8,4,"int"]],
[],[["host",65534,1]]]],["webSocketUrls",65534,[4,[["nodeId",0,4,"int"]],[],[["url",65534,1]]]]],[]]],
Login:[3,[8,[["clientId",0,8,"id"]],[],[["name",256,1]]]],Resume:[4,[9,[["eventSeq",0,8,"int"],["isR\
eturn",8,1,"bool"]],[],[["key",65534,0]]]],Welcome:[5,[71,[["userId",0,8,"id"],["keyExpiresMs",8,8,"\
int"],["requestSeq",16,8,"int"],["eventSeq",24,8,"int"],["instanceId",32,8,"id"],["heartbeatMs",40,4,
"int"],["gameType",44,16,"chars"],["seat",60,1,"uint"],["seatsMax",61,1,"uint"],["resumed",62,1,"boo\
l"],["loginId",63,8,"id"]],[],[["key",65534,0]]]],Refused:[6,[26,[["requestSeq",0,8,"int"],["queryId",
8,8,"int"],["eventSeq",16,8,"int"],["code",24,2,O]],[],[["sentence",65534,1]]]],Closing:[7,[2,[["cod\
e",0,2,O]],[],[["sentence",65534,1]]]],Logout:[8,[16,[["clientNs",0,8,"int"],["inputSeq",8,8,"int"]],
[],[]]],PlayerHeartbeat:[9,[8,[["clientNs",0,8,"int"]],[],[]]],SessionHeartbeat:[10,[16,[["clientNs",
0,8,"int"],["serverMs",8,8,"int"]],[],[]]],Create:[11,[25,[["requestSeq",0,8,"int"],["gameType",8,16,
"chars"],["seatsMax",24,1,"uint"]],[["attributes",8,[17,[["name",0,8,"word"],["value",8,8,"id"],["ki\
nd",16,1,Oe]],[],[]]]],[["parameters",512,0],["joinData",256,0]]]],Join:[12,[16,[["requestSeq",0,8,"\
int"],["instanceId",8,8,"id"]],[],[["joinData",256,0]]]],Leave:[13,[24,[["requestSeq",0,8,"int"],["i\
nstanceId",8,8,"id"],["inputSeq",16,8,"int"]],[],[]]],Find:[14,[25,[["queryId",0,8,"int"],["gameType",
8,16,"chars"],["instancesMax",24,1,"uint"]],[["conditions",6,[25,[["field",0,8,"word"],["low",8,8,"i\
d"],["high",16,8,"id"],["test",24,1,Y]],[],[]]]],[]]],Found:[15,[16,[["queryId",0,8,"int"],["positio\
n",8,8,"int"]],[["instances",65534,[10,[["instanceId",0,8,"id"],["seatsTaken",8,1,"uint"],["seatsMax",
9,1,"uint"]],[],[]]]],[]]],DescribeUser:[16,[8,[["queryId",0,8,"int"]],[],[]]],UserDescribed:[17,[49,
[["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["requestSeq",24,8,"int"],["event\
Seq",32,8,"int"],["instanceId",40,8,"id"],["seat",48,1,"uint"]],[],[]]],SeatGranted:[18,[50,[["reque\
stSeq",0,8,"int"],["eventSeq",8,8,"int"],["instanceId",16,8,"id"],["gameType",24,16,"chars"],["seat",
40,1,"uint"],["seatsMax",41,1,"uint"],["code",42,8,"word"]],[],[]]],SeatClosed:[19,[25,[["requestSeq",
0,8,"int"],["eventSeq",8,8,"int"],["instanceId",16,8,"id"],["reason",24,1,At]],[],[["text",160,1]]]],
Input:[21,[40,[["instanceId",0,8,"id"],["inputSeq",8,8,"int"],["ackedOutputSeq",16,8,"int"],["ackedS\
tateSeq",24,8,"int"],["eventSeq",32,8,"int"]],[],[["payload",4096,0]]]],Output:[22,[32,[["instanceId",
0,8,"id"],["outputSeq",8,8,"int"],["ackedInputSeq",16,8,"int"],["tick",24,8,"int"]],[],[["payload",4096,
0]]]],OutputAck:[23,[32,[["instanceId",0,8,"id"],["outputSeq",8,8,"int"],["ackedStateSeq",16,8,"int"],
["eventSeq",24,8,"int"]],[],[]]],Attached:[24,[40,[["instanceId",0,8,"id"],["ackedInputSeq",8,8,"int"],
["ackedOutputSeq",16,8,"int"],["ackedStateSeq",24,8,"int"],["code",32,8,"word"]],[],[]]],EventAck:[25,
[8,[["eventSeq",0,8,"int"]],[],[]]],State:[26,[41,[["instanceId",0,8,"id"],["stateSeq",8,8,"int"],["\
previousStateSeq",16,8,"int"],["ackedInputSeq",24,8,"int"],["tick",32,8,"int"],["key",40,1,"uint"]],
[],[["payload",4096,0]]]],Resync:[27,[16,[["eventSeq",0,8,"int"],["requestSeq",8,8,"int"]],[],[]]],MoveToNode:[
59,[8,[["nodeId",0,4,"int"],["delayMs",4,4,"int"]],[],[]]],SubmitTicket:[210,[32,[["ticketId",0,8,"i\
d"],["eventSeq",8,8,"int"],["createdMs",16,8,"int"],["proof",24,8,"id"]],[["queues",4,[8,[["queue",0,
8,"word"]],[],[]]],["party",16,[8,[["userId",0,8,"id"]],[],[]]]],[["attributes",896,0]]]],TicketAttributes:[
211,[0,[],[["attributes",32,[1,[["kind",0,1,Tt]],[["values",65534,[8,[["number",0,8,"double"]],[],[[
"text",65534,1]]]]],[["name",65534,1]]]]],[["joinData",256,0]]]],CancelTicket:[212,[16,[["ticketId",
0,8,"id"],["eventSeq",8,8,"int"]],[],[]]],AnswerMatch:[213,[9,[["matchId",0,8,"id"],["isAccepted",8,
1,"bool"]],[],[]]],TicketStatus:[214,[55,[["ticketId",0,8,"id"],["createdMs",8,8,"int"],["proof",16,
8,"id"],["matchId",24,8,"id"],["waitedMs",32,4,"int"],["expectedWaitMs",36,4,"int"],["answerWithinMs",
40,4,"int"],["code",44,2,O],["state",46,1,Nt],["ticketEpoch",47,8,"int"]],[],[["detail",160,1]]]],MatchFound:[
215,[33,[["eventSeq",0,8,"int"],["matchId",8,8,"id"],["instanceId",16,8,"id"],["queue",24,8,"word"],
["team",32,1,"uint"]],[],[["region",32,1]]]],TicketEnded:[216,[18,[["eventSeq",0,8,"int"],["ticketId",
8,8,"id"],["code",16,2,O]],[],[["text",160,1]]]],LoginAccount:[330,[19,[["callId",0,8,"int"],["attem\
pt",8,1,"uint"],["kind",9,1,H],["mayCreate",10,1,"bool"],["loginId",11,8,"id"]],[],[["name",256,1],[
"subject",254,1],["secret",8192,0]]]],AccountAccepted:[331,[25,[["callId",0,8,"int"],["accountId",8,
8,"id"],["tokenExpiresMs",16,8,"int"],["isCreated",24,1,"bool"]],[],[["name",32,1],["token",8192,0]]]],
CallRefused:[342,[18,[["callId",0,8,"int"],["untilMs",8,8,"int"],["code",16,2,O]],[],[["detail",160,
1]]]],DescribeAccount:[350,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[]]],LinkCredential:[
351,[10,[["callId",0,8,"int"],["attempt",8,1,"uint"],["kind",9,1,H]],[],[["subject",254,1],["secret",
8192,0]]]],UnlinkCredential:[352,[17,[["callId",0,8,"int"],["attempt",8,1,"uint"],["credentialId",9,
8,"id"]],[],[]]],ChangePassword:[353,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[["oldPassw\
ord",8192,0],["newPassword",8192,0]]]],LogOutEverywhere:[354,[9,[["callId",0,8,"int"],["attempt",8,1,
"uint"]],[],[]]],DeleteAccount:[355,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[]]],AccountDescribed:[
356,[24,[["callId",0,8,"int"],["accountId",8,8,"id"],["createdMs",16,8,"int"]],[["credentials",32,[9,
[["credentialId",0,8,"id"],["kind",8,1,H]],[],[["label",254,1]]]]],[["name",32,1]]]],ReadDocument:[370,
[29,[["callId",0,8,"int"],["attempt",8,1,"uint"],["owner",9,8,"id"],["collection",17,8,"word"],["sta\
rt",25,4,"int"]],[],[["name",48,1]]]],DocumentRead:[371,[20,[["callId",0,8,"int"],["version",8,8,"in\
t"],["totalBytes",16,4,"int"]],[],[["part",16384,0]]]],ListDocuments:[372,[17,[["callId",0,8,"int"],
["attempt",8,1,"uint"],["collection",9,8,"word"]],[],[["afterName",48,1]]]],DocumentsListed:[373,[9,
[["callId",0,8,"int"],["hasMore",8,1,"bool"]],[["documents",65534,[12,[["version",0,8,"int"],["total\
Bytes",8,4,"int"]],[],[["name",48,1]]]]],[]]],ReadBalances:[374,[9,[["callId",0,8,"int"],["attempt",
8,1,"uint"]],[],[]]],BalancesRead:[375,[8,[["callId",0,8,"int"]],[["balances",65534,[8,[["amount",0,
8,"int"]],[],[["asset",48,1]]]]],[]]],WriteDocument:[376,[49,[["callId",0,8,"int"],["attempt",8,1,"u\
int"],["writer",9,8,"id"],["number",17,8,"int"],["collection",25,8,"word"],["expectedVersion",33,8,"\
int"],["totalBytes",41,4,"int"],["start",45,4,"int"]],[],[["name",48,1],["part",16384,0]]]],DeleteDocument:[
377,[41,[["callId",0,8,"int"],["attempt",8,1,"uint"],["writer",9,8,"id"],["number",17,8,"int"],["col\
lection",25,8,"word"],["expectedVersion",33,8,"int"]],[],[["name",48,1]]]],DocumentWritten:[378,[16,
[["callId",0,8,"int"],["version",8,8,"int"]],[],[]]],CreateRoom:[430,[29,[["requestSeq",0,8,"int"],[
"gameType",8,16,"chars"],["seatsMax",24,1,"uint"],["joinsExisting",25,1,"bool"],["isUnlisted",26,1,"\
bool"],["hasCode",27,1,"bool"],["isForParty",28,1,"bool"]],[["attributes",8,[17,[["name",0,8,"word"],
["value",8,8,"id"],["kind",16,1,Oe]],[],[]]]],[["parameters",512,0],["joinData",256,0]]]],JoinRoom:[
431,[26,[["requestSeq",0,8,"int"],["instanceId",8,8,"id"],["code",16,8,"word"],["isSpectator",24,1,"\
bool"],["isForParty",25,1,"bool"]],[],[["joinData",256,0]]]],FindRooms:[440,[54,[["queryId",0,8,"int"],
["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["afterInstanceId",28,8,"id"],["ga\
meType",36,16,"chars"],["roomsMax",52,1,"uint"],["includesFull",53,1,"bool"]],[["conditions",6,[25,[
["field",0,8,"word"],["low",8,8,"id"],["high",16,8,"id"],["test",24,1,Y]],[],[]]]],[]]],RoomsFound:[
441,[17,[["queryId",0,8,"int"],["position",8,8,"int"],["hasMore",16,1,"bool"]],[["rooms",65534,[0,[],
[],[["room",65534,0]]]]],[]]],ListedRoom:[442,[16,[["instanceId",0,8,"id"],["spectators",8,2,"uint"],
["spectatorsMax",10,2,"uint"],["seatsTaken",12,1,"uint"],["seatsMax",13,1,"uint"],["isLocked",14,1,"\
bool"],["isMatched",15,1,"bool"]],[["attributes",8,[17,[["name",0,8,"word"],["value",8,8,"id"],["kin\
d",16,1,Oe]],[],[]]],["tags",65534,[8,[["name",0,8,"word"]],[],[]]]],[["label",256,0]]]],WatchRooms:[
443,[26,[["queryId",0,8,"int"],["gameType",8,16,"chars"],["roomsMax",24,1,"uint"],["includesFull",25,
1,"bool"]],[["conditions",6,[25,[["field",0,8,"word"],["low",8,8,"id"],["high",16,8,"id"],["test",24,
1,Y]],[],[]]]],[]]],UnwatchRooms:[444,[8,[["queryId",0,8,"int"]],[],[]]],RoomsChanged:[445,[10,[["qu\
eryId",0,8,"int"],["isReset",8,1,"bool"],["hasMore",9,1,"bool"]],[["removed",65534,[8,[["instanceId",
0,8,"id"]],[],[]]],["rooms",65534,[0,[],[],[["room",65534,0]]]]],[]]],TicketRestored:[470,[32,[["tic\
ketId",0,8,"id"],["eventSeq",8,8,"int"],["createdMs",16,8,"int"],["proof",24,8,"id"]],[["queues",4,[
8,[["queue",0,8,"word"]],[],[]]],["party",16,[8,[["userId",0,8,"id"]],[],[]]]],[["attributes",896,0]]]],
CreateParty:[500,[11,[["requestSeq",0,8,"int"],["sizeMax",8,1,"uint"],["isOpen",9,1,"bool"],["needsR\
eady",10,1,"bool"]],[],[]]],InviteToParty:[501,[24,[["requestSeq",0,8,"int"],["userId",8,8,"id"],["a\
ccountId",16,8,"id"]],[],[["name",32,1]]]],AnswerPartyInvitation:[502,[17,[["requestSeq",0,8,"int"],
["partyId",8,8,"id"],["isAccepted",16,1,"bool"]],[],[]]],JoinParty:[503,[16,[["requestSeq",0,8,"int"],
["code",8,8,"word"]],[],[]]],ChangeParty:[504,[17,[["requestSeq",0,8,"int"],["userId",8,8,"id"],["ac\
tion",16,1,St]],[],[]]],ShareWithParty:[505,[8,[["requestSeq",0,8,"int"]],[],[["shared",256,0]]]],SubmitPartyTicket:[
506,[8,[["requestSeq",0,8,"int"]],[["queues",4,[8,[["queue",0,8,"word"]],[],[]]]],[]]],JoinRoomByFilter:[
507,[24,[["requestSeq",0,8,"int"],["gameType",8,16,"chars"]],[["conditions",6,[25,[["field",0,8,"wor\
d"],["low",8,8,"id"],["high",16,8,"id"],["test",24,1,Y]],[],[]]]],[["joinData",256,0]]]],PartyRequestApplied:[
510,[16,[["requestSeq",0,8,"int"],["eventSeq",8,8,"int"]],[],[]]],PartyChanged:[511,[61,[["eventSeq",
0,8,"int"],["partyId",8,8,"id"],["revision",16,8,"int"],["leaderId",24,8,"id"],["code",32,8,"word"],
["ticketId",40,8,"id"],["userId",48,8,"id"],["refusal",56,2,O],["change",58,1,yt],["sizeMax",59,1,"u\
int"],["needsReady",60,1,"bool"]],[["members",16,[10,[["userId",0,8,"id"],["isReady",8,1,"bool"],["i\
sAway",9,1,"bool"]],[],[]]],["invited",16,[8,[["userId",0,8,"id"]],[],[]]],["queues",4,[8,[["queue",
0,8,"word"]],[],[]]]],[["shared",256,0]]]],PartyMembersNamed:[512,[8,[["eventSeq",0,8,"int"]],[["mem\
bers",16,[16,[["userId",0,8,"id"],["accountId",8,8,"id"]],[],[["name",32,1]]]]],[]]],PartyInvitationsChanged:[
513,[8,[["eventSeq",0,8,"int"]],[["invitations",16,[28,[["partyId",0,8,"id"],["leaderId",8,8,"id"],[
"leaderAccountId",16,8,"id"],["expiresInMs",24,4,"int"]],[],[["leaderName",32,1]]]]],[]]],NameGuild:[
530,[33,[["requestSeq",0,8,"int"],["guildId",8,8,"id"],["nameKeyHigh",16,8,"id"],["nameKeyLow",24,8,
"id"],["admission",32,1,$]],[],[["name",256,1],["folded",32,1]]]],DescribeGuild:[531,[17,[["requestS\
eq",0,8,"int"],["guildId",8,8,"id"],["admission",16,1,$]],[],[["description",128,1]]]],DefineGuildRank:[
532,[17,[["requestSeq",0,8,"int"],["guildId",8,8,"id"],["rank",16,1,"uint"]],[["permissions",32,[1,[
["permission",0,1,It]],[],[]]]],[["name",128,1]]]],ChangeGuild:[533,[26,[["requestSeq",0,8,"int"],["\
guildId",8,8,"id"],["accountId",16,8,"id"],["action",24,1,x],["rank",25,1,"uint"]],[],[["reason",128,
1]]]],TransferGuildAsset:[534,[25,[["requestSeq",0,8,"int"],["guildId",8,8,"id"],["amount",16,8,"int"],
["action",24,1,x]],[],[["asset",48,1]]]],GuildRequestApplied:[535,[32,[["requestSeq",0,8,"int"],["ev\
entSeq",8,8,"int"],["guildId",16,8,"id"],["revision",24,8,"int"]],[],[]]],GuildOfferChanged:[536,[25,
[["eventSeq",0,8,"int"],["guildId",8,8,"id"],["actorId",16,8,"id"],["action",24,1,x]],[],[["guildNam\
e",32,1]]]],GuildTransferEnded:[537,[26,[["eventSeq",0,8,"int"],["guildId",8,8,"id"],["revision",16,
8,"int"],["code",24,2,O]],[],[]]],GuildChanged:[539,[62,[["guildId",0,8,"id"],["revision",8,8,"int"],
["timeMs",16,8,"int"],["position",24,8,"int"],["actorId",32,8,"id"],["accountId",40,8,"id"],["amount",
48,8,"int"],["permissions",56,2,"uint"],["action",58,1,x],["rank",59,1,"uint"],["isStrict",60,1,"boo\
l"],["isSeated",61,1,"bool"]],[],[["text",128,1]]]],GuildStatesChanged:[540,[8,[["guildId",0,8,"id"]],
[["members",65534,[9,[["accountId",0,8,"id"],["state",8,1,He]],[],[]]]],[]]],GuildMembership:[542,[11,
[["guildId",0,8,"id"],["permissions",8,2,"uint"],["rank",10,1,"uint"]],[],[]]],FindGuilds:[543,[45,[
["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["afterKey",
28,8,"id"],["afterGuildId",36,8,"id"],["guildsMax",44,1,"uint"]],[],[["prefix",32,1]]]],GuildsFound:[
544,[32,[["queryId",0,8,"int"],["position",8,8,"int"],["afterKey",16,8,"id"],["afterGuildId",24,8,"i\
d"]],[["guilds",65534,[27,[["guildId",0,8,"id"],["leaderId",8,8,"id"],["createdMs",16,8,"int"],["mem\
berCount",24,2,"uint"],["admission",26,1,$]],[],[["name",32,1],["description",128,1]]]]],[]]],FindGuildRoster:[
545,[53,[["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["g\
uildId",28,8,"id"],["accountId",36,8,"id"],["afterNumber",44,8,"int"],["membersMax",52,1,"uint"]],[],
[]]],GuildRosterFound:[546,[59,[["queryId",0,8,"int"],["position",8,8,"int"],["guildId",16,8,"id"],[
"leaderId",24,8,"id"],["createdMs",32,8,"int"],["revision",40,8,"int"],["afterNumber",48,8,"int"],["\
memberCount",56,2,"uint"],["admission",58,1,$]],[["ranks",65534,[2,[["permissions",0,2,"uint"]],[],[
["name",32,1]]]],["members",65534,[26,[["accountId",0,8,"id"],["joinedMs",8,8,"int"],["seenMs",16,8,
"int"],["rank",24,1,"uint"],["state",25,1,He]],[],[]]]],[["name",32,1],["description",128,1]]]],FindGuildOffers:[
547,[37,[["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["g\
uildId",28,8,"id"],["kind",36,1,x]],[],[]]],GuildOffersFound:[548,[16,[["queryId",0,8,"int"],["posit\
ion",8,8,"int"]],[["offers",65534,[32,[["guildId",0,8,"id"],["accountId",8,8,"id"],["senderId",16,8,
"id"],["expiresMs",24,8,"int"]],[],[]]]],[]]],ReadGuildDocument:[549,[17,[["callId",0,8,"int"],["att\
empt",8,1,"uint"],["guildId",9,8,"id"]],[],[["name",48,1]]]],ListGuildDocuments:[550,[17,[["callId",
0,8,"int"],["attempt",8,1,"uint"],["guildId",9,8,"id"]],[],[["afterName",48,1]]]],ReadGuildBalances:[
551,[17,[["callId",0,8,"int"],["attempt",8,1,"uint"],["guildId",9,8,"id"]],[],[]]],WriteGuildDocument:[
552,[42,[["callId",0,8,"int"],["attempt",8,1,"uint"],["guildId",9,8,"id"],["writer",17,8,"id"],["num\
ber",25,8,"int"],["expectedVersion",33,8,"int"],["isDeleted",41,1,"bool"]],[],[["name",48,1],["conte\
nts",4096,0]]]],ReadGuildAudit:[553,[25,[["callId",0,8,"int"],["attempt",8,1,"uint"],["guildId",9,8,
"id"],["beforeNumber",17,8,"int"]],[],[]]],GuildAuditRead:[554,[16,[["callId",0,8,"int"],["beforeNum\
ber",8,8,"int"]],[["entries",65534,[8,[["storedMs",0,8,"int"]],[],[["change",65534,0]]]]],[]]],ChangeFriend:[
580,[34,[["callId",0,8,"int"],["attempt",8,1,"uint"],["writer",9,8,"id"],["number",17,8,"int"],["acc\
ountId",25,8,"id"],["action",33,1,gt]],[],[]]],ListFriends:[581,[9,[["callId",0,8,"int"],["attempt",
8,1,"uint"]],[],[]]],FriendsListed:[582,[8,[["callId",0,8,"int"]],[["relations",65534,[9,[["accountI\
d",0,8,"id"],["relation",8,1,bt]],[],[]]]],[]]],PresenceChanged:[583,[33,[["accountId",0,8,"id"],["i\
nstanceId",8,8,"id"],["gameType",16,16,"chars"],["state",32,1,$e]],[],[]]],SetStatus:[584,[9,[["requ\
estSeq",0,8,"int"],["status",8,1,$e]],[],[]]],StatusSet:[585,[16,[["requestSeq",0,8,"int"],["eventSe\
q",8,8,"int"]],[],[]]],FollowChat:[610,[18,[["callId",0,8,"int"],["attempt",8,1,"uint"],["key",9,8,"\
id"],["kind",17,1,V]],[],[["name",256,1]]]],UnfollowChat:[611,[17,[["callId",0,8,"int"],["attempt",8,
1,"uint"],["channelId",9,8,"id"]],[],[]]],ChatFollowed:[612,[16,[["callId",0,8,"int"],["channelId",8,
8,"id"]],[],[]]],SendChat:[613,[26,[["callId",0,8,"int"],["attempt",8,1,"uint"],["messageId",9,8,"id"],
["key",17,8,"id"],["kind",25,1,V]],[],[["name",256,1],["text",500,1]]]],ReadChat:[614,[28,[["callId",
0,8,"int"],["attempt",8,1,"uint"],["key",9,8,"id"],["number",17,8,"int"],["kind",25,1,V],["isAscendi\
ng",26,1,"bool"],["messagesMax",27,1,"uint"]],[],[["name",256,1]]]],MarkChatRead:[615,[18,[["callId",
0,8,"int"],["attempt",8,1,"uint"],["number",9,8,"int"],["kind",17,1,V]],[],[]]],ChatStored:[616,[16,
[["callId",0,8,"int"],["number",8,8,"int"]],[],[]]],ChatRead:[617,[49,[["callId",0,8,"int"],["channe\
lId",8,8,"id"],["last",16,8,"int"],["seen",24,8,"int"],["reached",32,8,"int"],["missed",40,8,"int"],
["hasMore",48,1,"bool"]],[["entries",65534,[41,[["number",0,8,"int"],["timeMs",8,8,"int"],["accountI\
d",16,8,"id"],["userId",24,8,"id"],["subject",32,8,"id"],["kind",40,1,Ye]],[],[["text",2e3,1]]]]],[]]],
ChatPosted:[618,[49,[["channelId",0,8,"id"],["number",8,8,"int"],["timeMs",16,8,"int"],["accountId",
24,8,"id"],["userId",32,8,"id"],["subject",40,8,"id"],["kind",48,1,Ye]],[],[["text",2e3,1]]]],ChatAdvanced:[
619,[17,[["channelId",0,8,"id"],["number",8,8,"int"],["isHidden",16,1,"bool"]],[],[]]],ChatEnded:[620,
[10,[["channelId",0,8,"id"],["code",8,2,O]],[],[]]],ListLeaderboards:[662,[9,[["callId",0,8,"int"],[
"attempt",8,1,"uint"]],[],[]]],LeaderboardsListed:[663,[8,[["callId",0,8,"int"]],[["boards",65534,[32,
[["board",0,8,"word"],["startsMs",8,8,"int"],["endsMs",16,8,"int"],["season",24,4,"int"],["total",28,
4,"int"]],[],[]]]],[]]],ReadLeaderboard:[664,[23,[["callId",0,8,"int"],["attempt",8,1,"uint"],["boar\
d",9,8,"word"],["season",17,4,"int"],["entriesMax",21,1,"uint"],["view",22,1,Et]],[],[["cursor",64,1]]]],
LeaderboardRead:[665,[32,[["callId",0,8,"int"],["startsMs",8,8,"int"],["endsMs",16,8,"int"],["season",
24,4,"int"],["total",28,4,"int"]],[["entries",65534,[32,[["accountId",0,8,"id"],["value",8,8,"id"],[
"timeMs",16,8,"int"],["subValue",24,4,"int"],["rank",28,4,"int"]],[],[["name",32,1]]]]],[["next",64,
1]]]],ReadProfiles:[710,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[["accounts",200,[8,[["acco\
untId",0,8,"id"]],[],[]]]],[]]],FindProfile:[711,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],
[["name",32,1]]]],ProfilesRead:[712,[8,[["callId",0,8,"int"]],[["profiles",200,[16,[["accountId",0,8,
"id"],["createdMs",8,8,"int"]],[],[["name",32,1]]]]],[]]],ReportMessage:[726,[25,[["callId",0,8,"int"],
["attempt",8,1,"uint"],["channelId",9,8,"id"],["number",17,8,"int"]],[],[["reason",160,1]]]],MessageReported:[
727,[16,[["callId",0,8,"int"],["reportId",8,8,"id"]],[],[]]],Outages:[752,[4,[["isGameNodeSilent",0,
1,"bool"],["isGamePaused",1,1,"bool"],["isStoreAway",2,1,"bool"],["isWorldAway",3,1,"bool"]],[],[]]],
Travel:[782,[24,[["requestSeq",0,8,"int"],["area",8,8,"word"],["instanceId",16,8,"id"]],[],[["joinDa\
ta",256,0]]]],ConfirmCredential:[820,[10,[["callId",0,8,"int"],["attempt",8,1,"uint"],["kind",9,1,H]],
[],[["subject",254,1],["secret",8192,0]]]],CredentialConfirmed:[821,[8,[["callId",0,8,"int"]],[],[]]],
RenameAccount:[822,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[["name",256,1]]]],NameChanged:[
825,[8,[["eventSeq",0,8,"int"]],[],[["name",32,1]]]],EndToken:[826,[9,[["callId",0,8,"int"],["attemp\
t",8,1,"uint"]],[],[["token",8192,0]]]],BalancesChanged:[865,[8,[["accountId",0,8,"id"]],[],[]]]};var Ce="\0-.0123456789_abcdefghijklmnopqrstuvwxyz",Me=BigInt(Ce.length);function C(i){if(!/^[a-z0-9._-]{0,12}$/.
test(i))throw new RangeError(`a name is 1 to 12 of a-z 0-9 - _ . and not '${i}'`);return[...i].reduce(
(e,t)=>e*Me+BigInt(Ce.indexOf(t)),0n)}function X(i){let e="";for(let t=BigInt.asUintN(64,i);t>0n;t/=
Me)e=Ce[Number(t%Me)]+e;return e}var Mt=8,Ct=new Map(Object.entries(J).map(([i,[e]])=>[e,i])),_t=new TextEncoder,vt=new TextDecoder("\
utf-8",{ignoreBOM:!0});function S(i){return typeof i=="string"?_t.encode(i):i}function I(i){return vt.
decode(i)}function Le(i){let e=new Uint8Array(i.reduce((t,n)=>t+n.length,0));return i.reduce((t,n)=>(e.
set(n,t),t+n.length),0),e}function E(i,e){let[t,n]=J[i],s=[_e(n[0],t,901,6)];return Je(n,e,s),Le(s)}
function _e(...i){return Uint8Array.from(i.flatMap(e=>[e&255,e>>8]))}function Je([i,e,t,n],s,r){let o=new Uint8Array(
i);for(let[a,d,u,c]of e)s[a]!==void 0&&Lt(o.subarray(d,d+u),c,s[a],a);r.push(o);for(let[a,d,u]of t){
let c=s[a]??[];r.push(_e(u[0],Q(c.length,d,a))),c.forEach(l=>Je(u,l,r))}for(let[a,d]of n){let u=S(s[a]??
"");r.push(_e(Q(u.length,d,a)),u)}}function Q(i,e,t){if(!(i>=0&&i<=e))throw new RangeError(`${t} is \
limited to ${e}, not ${i}`);return i}function Lt(i,e,t,n){if(e==="chars")Q(S(t).length,i.length,n),i.
set(S(t));else if(e==="double")new DataView(i.buffer,i.byteOffset).setFloat64(0,t,!0);else{let s=e===
"word"?C(t):BigInt(typeof e=="object"?wt(e,t,n):e==="uint"?Q(t,256**i.length-1,n):t);i.forEach((r,o)=>i[o]=
Number(BigInt.asUintN(8,s>>BigInt(8*o))))}}function wt(i,e,t){let n=Object.entries(i).find(([,s])=>s===
e);if(!n)throw new RangeError(`${t} is one of ${Object.values(i).join(", ")}, not ${String(e)}`);return n[0]}
function _(i){let e=0,t=a=>i.subarray(e,e+=a),n=()=>ve(t(2)),s=([,a,d,u],c)=>{let l=t(c),h={};a.forEach(
([g,f,M,N])=>h[g]=kt(l,f,M,N));for(let[g,,f]of d){let M=n();h[g]=Array.from({length:n()},()=>s(f,M))}
return u.forEach(([g,,f])=>h[g]=f?I(t(n())):t(n())),h},r=n(),o=Ct.get(n());return e=Mt,o&&{message:o,
...s(J[o][1],r)}}function ve(i){return i.reduceRight((e,t)=>e*256+t,0)}function kt(i,e,t,n){let s=e+
t<=i.length?i.subarray(e,e+t):new Uint8Array(t),r=new DataView(s.buffer,s.byteOffset);switch(n){case"\
bool":return s[0]===1;case"chars":return I(s).replace(/\0+$/,"");case"double":return r.getFloat64(0,
!0);case"id":return String(r.getBigInt64(0,!0));case"int":return t===4?r.getInt32(0,!0):Number(r.getBigInt64(
0,!0));case"uint":return ve(s);case"word":return X(r.getBigUint64(0,!0));default:return n[ve(s)]??"U\
NKNOWN"}}var m=class extends Error{constructor(t,n,s=0,r=!1){super(n||t);this.code=t;this.untilMs=s;this.isOutcomeUnknown=
r}code;untilMs;isOutcomeUnknown;name="Refusal"};function T({code:i,message:e,untilMs:t}){return new m(
i,e,t,!0)}var b=class{resolve;reject;promise=new Promise((e,t)=>Object.assign(this,{resolve:e,reject:t}));constructor(){
this.promise.catch(()=>{})}};var Dt=["KEY_EXPIRED","KEY_FORGED","USER_UNKNOWN","KICKED"],Pt=["TOKEN_EXPIRED","TOKEN_FOREIGN","OWN\
ER_DELETED"],we=i=>btoa(String.fromCharCode(...i)),v=i=>Uint8Array.from(atob(i),e=>e.charCodeAt(0));
function L(){return String((crypto.getRandomValues(new BigUint64Array(1))[0]>>12n)+1n)}async function Z(i){
if("token"in i){let{token:e}=i;return{kind:"JWT",secret:typeof e=="string"?e:await e()}}return"email"in
i?{kind:"EMAIL",subject:i.email,secret:i.password}:"steam"in i?{kind:"STEAM",secret:i.steam}:"device"in
i?{kind:"DEVICE",secret:i.device}:{kind:"NAME",name:i.name,secret:i.password}}function Ut(i,e){try{let t=JSON.
parse(i?.getItem(e)??"");return[t.secret,t.key??"",t.token??""].forEach(v),t}catch{return}}var z=class{call;#e;#t;#n;#s;constructor(e,t,n){
let s="visitor"in e?`visitor ${e.visitor}`:"guest"in e?"guest":"account",o=s==="account"&&!("stored"in
e)?void 0:Ut(t,`${n} ${s}`);if(this.#e=e,this.#t=o?.who===s?o:{who:s,secret:we(crypto.getRandomValues(
new Uint8Array(32)))},"stored"in e&&!this.#t.token)throw new m("TOKEN_EXPIRED","The storage has no l\
ogin");this.#n=d=>t?.setItem(`${n} ${s}`,JSON.stringify(d)),this.#n(this.#t);let a="email"in e?`${n}\
 email ${e.email}`:"name"in e&&`${n} name ${e.name}`;a&&t?.getItem(a)&&t.setItem(a,"")}get device(){
return"guest"in this.#e?{device:v(this.#t.secret)}:void 0}get accountId(){return this.#t.accountId}get name(){
return"visitor"in this.#e?this.#e.visitor:this.#t.name??""}get hasToken(){return this.#t.token!==void 0}get hasKey(){
return this.#t.key!==void 0}get tokenToEnd(){let{token:e}=this.#t;return e&&this.#s!=="0"?v(e):void 0}async frame(e,t){
let n=this.#e,{key:s,token:r,secret:o}=this.#t,a=this.#s!==void 0;if(this.call=void 0,s)return E("Re\
sume",{eventSeq:e,isReturn:a,key:v(s)});if("visitor"in n){let c=String(new DataView(v(o).buffer).getBigInt64(
0));return E("Login",{name:n.visitor,clientId:c})}let d="guest"in n?n.guest:"create"in n?n.create:void 0,
u=r?{kind:"TOKEN",secret:v(r)}:{name:d,mayCreate:d!==void 0&&!a,...await Z(this.device??n)};return this.
call={...u,callId:t,attempt:0,loginId:this.#s},E("LoginAccount",this.call)}onWelcome({key:e,loginId:t}){
this.#s=t??"0",this.#i({key:we(e)})}onAccepted({accountId:e,name:t,token:n,tokenExpiresMs:s}){this.call=
void 0,this.#i({accountId:e,name:t,token:we(n),tokenExpiresMs:s})}onRenamed(e){this.#i({name:e})}onLogout(){
let{who:e,secret:t}=this.#t;this.#n?.({who:e,secret:t}),this.#n=void 0}onLoss(e){Dt.includes(e)||e===
"LOGGED_OUT"||e.startsWith("ACCOUNT_")?this.#i({key:void 0}):e==="OWNER_DELETED"&&this.onLogout()}dropToken(e,t){
return this.call?.kind!=="TOKEN"||!Pt.includes(e)?!1:(this.#i({token:void 0}),!("stored"in this.#e)&&
e!=="OWNER_DELETED"&&(this.#s===void 0||t>=(this.#t.tokenExpiresMs??0)))}#i(e){Object.assign(this.#t,
e),this.#n?.(this.#t)}};var xt=200,ee=class{constructor(e){this.session=e}session;get id(){return this.session.login.accountId}describe(){
return this.#t("DescribeAccount",{})}async confirm(e){await this.session.call("ConfirmCredential",await Z(
e),"CredentialConfirmed")}async rename(e){return this.#e(await this.#t("RenameAccount",{name:e}))}async link(e){
let{kind:t,name:n,subject:s,secret:r}=await Z(e),o=n===this.session.login.name?void 0:n;return this.#e(
await this.#t("LinkCredential",{kind:t,subject:s??o,secret:r}))}unlink(e){return this.#t("UnlinkCred\
ential",{credentialId:e})}changePassword(e,t){return this.#n("ACCOUNT_LOGGED_OUT","ChangePassword",{
oldPassword:e,newPassword:t})}logOutEverywhere(){return this.#n("ACCOUNT_LOGGED_OUT","LogOutEverywhe\
re",{})}async delete(){await this.#n("OWNER_DELETED","DeleteAccount",{}),this.session.login.onLogout()}#e(e){
return this.session.login.onRenamed(e.name),e}#t(e,t){let n=()=>this.session.call(e,t,"AccountDescri\
bed");return n().catch(async s=>{let{device:r}=this.session.login;if(s.code!=="CREDENTIAL_REQUIRED"||
!r)throw s;return await this.confirm(r).catch(o=>{throw o.code==="CREDENTIAL_WRONG"?s:o}),n()})}async#n(e,t,n){
await this.#t(t,n).catch(s=>{if(s.code!==e)throw s})}},te=class{constructor(e){this.session=e}session;async read(e){
let t=e.map(s=>({accountId:s})),n=[];for(;t.length>0;){let s=t.splice(0,xt);n.push(...(await this.session.
call("ReadProfiles",{accounts:s},"ProfilesRead")).profiles)}return n}async find(e){return(await this.
session.call("FindProfile",{name:e},"ProfilesRead")).profiles[0]}};var p=class{#e=new Map;on(e,t){let n=this.#e.get(e)??new Set;return this.#e.set(e,n.add(t)),()=>n.delete(
t)}emit(e,...t){for(let n of[...this.#e.get(e)??[]])try{n(...t)}catch(s){setTimeout(()=>{throw s})}}};var Qe=50,qt=Number.MAX_SAFE_INTEGER,Gt=256,Xe=1e3,Ft=["STORE_AWAY","NO_WORLD_NODE","CALL_TIMED_OUT",
"CALLS_TOO_MANY"];function ne(i){return typeof i=="string"?{kind:i}:"name"in i?{kind:"NAMED",name:i.
name}:"guild"in i?{kind:"GUILD",key:i.guild}:"party"in i?{kind:"PARTY",key:i.party}:{kind:"INSTANCE",
key:i.room}}var ke=class extends p{constructor(t,n,s){super();this.session=t;this.channel=n;let r=o=>a=>a.
channelId===this.channelId&&o(a);this.#t=[t.on("ChatPosted",r(o=>this.#c(o.number,o,!0))),t.on("Chat\
Advanced",r(({number:o,isHidden:a})=>this.#c(o,void 0,a))),t.on("ChatEnded",r(({code:o})=>this.#f(new m(
o)))),t.on("Welcome",()=>this.#a()),t.on("connection",(o,a)=>o==="closed"&&a&&this.#f(a)),s]}session;channel;channelId="";#e=new Map;#t;#n=0;#s=0;#i=!1;#r=!1;#o=!0;leave(){
this.#t.splice(0).forEach(t=>t())}async start(){await this.#m();let{last:t,seen:n}=await this.#l(0);
return this.#n=this.channel==="INBOX"||this.channel==="NOTIFICATIONS"?n:t,this.#s=Math.max(this.#s,t),
this.#r=!1,this.#d(0),this}#a(){this.#i=!1,this.#u()}#c(t,n,s){this.#s=Math.max(this.#s,t),s&&this.#e.
size<Gt&&this.#e.set(t,n),this.#u()}async#u(){if(!(this.#o||this.#t.length===0)&&([...this.#e.keys()].
sort((t,n)=>t-n).forEach(t=>{t<=this.#n+1&&(this.#h(t,this.#e.get(t)),this.#e.delete(t))}),!this.#i||
this.#r||this.#s>this.#n)){this.#o=!0;try{this.#d(await(this.#i?this.#p():this.#m())?0:Xe)}catch(t){
Ft.includes(t.code)?this.#d(Xe):this.#f(t)}}}#d(t){setTimeout(()=>{this.#o=!1,this.#u()},t)}async#m(){
return this.channelId=(await this.session.call("FollowChat",ne(this.channel),"ChatFollowed")).channelId,
this.#i=this.#r=!0}async#p(){let t=this.#s,{last:n,missed:s,entries:r,reached:o}=await this.#l(Qe);return this.#r=
!1,this.#s=Math.max(this.#s,n),s>0&&this.emit("missed",s),r.forEach(a=>this.#h(a.number,a)),this.#n=
Math.max(this.#n,o),n>=t}#l(t){let n={...ne(this.channel),number:this.#n,isAscending:!0,messagesMax:t};
return this.session.call("ReadChat",n,"ChatRead")}#h(t,n){t>this.#n&&this.#t.length>0&&(this.#n=t,n?.
kind==="REMOVAL"?this.emit("removed",Number(n.subject)):n&&this.emit("message",{...n,channelId:this.
channelId}))}#f(t){this.#t.length>0&&(this.leave(),this.emit("ended",t))}},se=class{constructor(e){this.
session=e}session;#e=new Set;#t=BigInt(L());#n=Promise.resolve();#s=Promise.resolve();join(e){let t=this.#s.
then(()=>{let n=new ke(this.session,e,()=>this.#i(n));return this.#e.add(n),n.start().catch(s=>{throw n.
leave(),s})});return this.#s=t.catch(()=>{}),t}send(e,t){let s={..."account"in e?{kind:"INBOX",key:e.
account}:ne(e),text:t,messageId:String(++this.#t)},r=this.#n.then(()=>this.session.call("SendChat",s,
"ChatStored"));return this.#n=r.catch(()=>{}),r.then(({number:o})=>o)}async history(e,t=qt,n=Qe){let{
entries:s,channelId:r,reached:o,hasMore:a,last:d,seen:u}=await this.session.call("ReadChat",{...ne(e),
number:t,messagesMax:n},"ChatRead");return{messages:s.filter(({kind:l})=>l!=="REMOVAL").map(l=>({...l,
channelId:r})),reached:o,hasMore:a,last:d,seen:u}}async markRead(e,t){await this.session.call("MarkC\
hatRead",{kind:e,number:t},"ChatStored")}async report({channelId:e,number:t},n){return(await this.session.
call("ReportMessage",{channelId:e,number:t,reason:n},"MessageReported")).reportId}#i(e){this.#e.delete(
e),this.#s=this.#s.then(()=>{let{channelId:t}=e;return!t||[...this.#e].some(s=>s.channelId===t)||this.
session.call("UnfollowChat",{channelId:t},"ChatFollowed")}).catch(()=>{})}};var Kt=256,Wt=8,jt=12,Bt=1e3,Vt=["RATE_LIMITED","AUTH_BUSY","MASTER_UNAVAILABLE","POSITION_NOT_REACH\
ED","QUERIES_FULL"];function q({code:i,untilMs:e}){return Vt.includes(i)||i==="NO_WORLD_NODE"&&!!e}function Yt({
name:i},e){return i==="SendChat"&&e==="STORE_AWAY"}var ie=class{constructor(e){this.transmit=e}transmit;#e=[];#t=0;nextId(){
return++this.#t}add(e,t,n){if(this.#e.length===Kt)throw new m("CALLS_TOO_MANY");let s=new b;return this.#e.
push({id:this.nextId(),name:e,parts:t,isWrite:n,attempts:0,dueMs:0,reply:s}),this.send(),s.promise}send(){
let e=this.#e.find(({isWrite:n})=>n),t=performance.now();for(let n of this.#e.filter(s=>!s.isWrite||
s===e).slice(0,Wt)){let s={callId:n.id,queryId:n.id,attempt:n.attempts&127};n.dueMs>t||(!n.isWrite&&
n.attempts===jt?this.#n(n).reject(T(new m("CALL_TIMED_OUT"))):n.parts.every(r=>this.transmit(n.name,
{...r,...s}))&&(n.dueMs=t+Bt*Math.min(3,1+(n.attempts++>>1))))}}onReply(e,t){let n=this.#e.find(s=>s.
id===e);n&&t.message!=="Refused"&&t.message!=="CallRefused"?this.#n(n).resolve(t):n&&(t.message==="R\
efused"||t.message==="CallRefused")&&!q(t)&&!(n.isWrite&&t.code==="NO_WORLD_NODE")&&this.#n(n).reject(
"detail"in t?new m(t.code,t.detail,t.untilMs,Yt(n,t.code)):new m(t.code,t.sentence)),this.send()}onWelcome(){
this.#e.forEach(e=>e.dueMs=0)}onClosed(e){this.#e.splice(0).forEach(({attempts:t,reply:n})=>n.reject(
t>0?T(e):e))}#n(e){return this.#e=this.#e.filter(t=>t!==e),e.reply}};var Ht=100;function w(i){return typeof i=="string"?i:i.name}function Pe({attributes:i={},tags:e=[]}){
return[...Object.entries(i).map(([t,n])=>{let[s,r]=Array.isArray(n)?n.map(String):[String(n),String(
n)];return typeof n=="string"?{field:t,test:"EQUAL",low:String(C(n))}:{field:t,test:"RANGE",low:s,high:r}}),
...e.map(t=>({field:t,test:"TAGGED"}))]}function ze({room:i}){let e=_(i),{seatsTaken:t,seatsMax:n,spectators:s,
spectatorsMax:r,isLocked:o,isMatched:a}=e;return{id:e.instanceId,seatsTaken:t,seatsMax:n,spectators:s,
spectatorsMax:r,isLocked:o,isMatched:a,attributes:Object.fromEntries(e.attributes.map(({name:d,value:u,
kind:c})=>[d,c==="KEYWORD"?X(BigInt(u)):Number(u)])),tags:e.tags.map(({name:d})=>d),label:I(e.label),
labelBytes:e.label}}var De=class extends p{rooms=[];#e=new Map;#t;#n=!1;constructor(e,t){super();let n=e.
nextId(),s=()=>{this.#n=!1,e.send("WatchRooms",{...t,queryId:n})};s(),this.#t=[e.on("Welcome",s),e.on(
"second",()=>this.#n||s()),e.on("RoomsChanged",r=>r.queryId===n&&this.#s(r)),e.on("Refused",r=>r.queryId===
n&&this.#i(r)),()=>e.send("UnwatchRooms",{queryId:n})]}close(){this.#t.splice(0).forEach(e=>e())}#s({
isReset:e,hasMore:t,removed:n,rooms:s}){this.#n=!0,e&&this.#e.clear(),n.forEach(({instanceId:r})=>this.#e.
delete(r)),s.map(ze).forEach(r=>this.#e.set(r.id,r)),t||(this.rooms=[...this.#e.values()].sort((r,o)=>Number(
BigInt(r.id)-BigInt(o.id))),this.emit("change",this.rooms))}#i(e){this.#n=!1,q(e)||(this.close(),this.
emit("error",new m(e.code,e.sentence)))}},re=class{constructor(e,t){this.session=e;this.gameType=t}session;gameType;async find(e={}){
let t=this.#e(e),n=[];for(let s=!0;s&&n.length<t.roomsMax;){let r={roomsMax:t.roomsMax-n.length,afterInstanceId:n.
at(-1)?.id},o=await this.session.call("FindRooms",{...t,...r},"RoomsFound");n.push(...o.rooms.map(ze)),
s=o.hasMore&&o.rooms.length>0}return n}watch(e={}){return new De(this.session,this.#e(e))}#e(e){let{
includesFull:t,roomsMax:n=Ht}=e;return{gameType:this.gameType,includesFull:t,roomsMax:n,conditions:Pe(
e)}}};var $t=4,Jt=["INSTANCE_LOCKED","INSTANCE_ENDED","INSTANCE_FULL"];function Ue(i){let e=i.replace(/[\s-]/g,
"").toLowerCase();if(!/^[a-z0-9]{6}$/.test(e))throw new m("CODE_UNKNOWN","A code has six letters and\
 digits");return e}var G=class{constructor(e,t){this.ask=e;this.isForParty=t}ask;isForParty;joinOrCreate(e,t={}){
return Ze(()=>this.ask(e,"CreateRoom",{...this.#e(e,t),joinsExisting:!0}))}async create(e,t={}){return this.
ask(e,"CreateRoom",this.#e(e,t))}async join(e,t){return this.ask(e,"JoinRoom",{...xe(t),isForParty:this.
isForParty})}#e(e,t){let n=Object.entries(t.attributes??{}).map(([s,r])=>typeof r=="string"?{name:s,
kind:"KEYWORD",value:String(C(r))}:{name:s,kind:"INTEGER",value:String(r)});return{...t,gameType:w(e),
attributes:n,isForParty:this.isForParty}}},oe=class extends G{joinAny(e,t={}){return Ze(()=>this.ask(
e,"JoinRoomByFilter",{gameType:w(e),conditions:Pe(t),joinData:t.joinData}))}};function xe(i){return{
..."id"in i?{instanceId:i.id}:{code:Ue(i.code)},joinData:i.joinData}}async function Ze(i){for(let e=$t-
1;;e--)try{return await i()}catch(t){if(e===0||!Jt.includes(t.code))throw t}}function qe({relations:i}){let e=t=>i.filter(n=>n.relation===t).map(({accountId:n})=>n);return{friends:e(
"FRIEND"),incoming:e("INCOMING"),outgoing:e("OUTGOING"),blocked:e("BLOCKED")}}var ae=class extends p{presences=new Map;#e;#t;constructor(e){
super(),this.#e=e,e.on("Welcome",()=>this.#t&&this.list().catch(()=>{})),e.on("FriendsListed",t=>this.#s(
qe(t))),e.on("PresenceChanged",t=>{let n=JSON.stringify(t)!==JSON.stringify(this.presences.get(t.accountId));
this.presences.set(t.accountId,t),n&&this.emit("presence",t)})}async list(){return qe(await this.#e.
call("ListFriends",{},"FriendsListed"))}request(e){return this.#n("REQUEST",e)}accept(e){return this.#n(
"ACCEPT",e)}decline(e){return this.#n("DECLINE",e)}remove(e){return this.#n("REMOVE",e)}block(e){return this.#n(
"BLOCK",e)}unblock(e){return this.#n("UNBLOCK",e)}async setStatus(e){await this.#e.request("SetStatu\
s",{status:e})}async#n(e,t){return qe(await this.#e.write("ChangeFriend",[{action:e,accountId:t}],"F\
riendsListed"))}#s(e){[...this.presences.keys()].filter(t=>t!==this.#e.login.accountId&&!e.friends.includes(
t)).forEach(t=>this.presences.delete(t)),this.#t!==(this.#t=JSON.stringify(e))&&this.emit("change",e)}};var Xt=0,k=-1,de=4096,Qt=3;function Ge({balances:i}){return new Map(i.map(({asset:e,amount:t})=>[e,t]))}
async function Fe(i){try{for(let e=new Uint8Array(0),t=0;;){let n=await i(e.length);if(e=e.length>0&&
n.version!==t?new Uint8Array(0):Le([e,n.part]),t=n.version,e.length>=n.totalBytes)return{version:t,bytes:e,
text:I(e)}}}catch(e){if(e instanceof m&&e.code==="DOCUMENT_UNKNOWN")return;throw e}}async function Ke(i){
let e=[];for(let t=!0;t;){let n=await i(e.at(-1)?.name);e.push(...n.documents),t=n.hasMore}return e}
var ue=class{constructor(e){this.session=e}session;async balances(){return Ge(await this.session.call(
"ReadBalances",{},"BalancesRead"))}watchBalances(e){let t=new p,n=!1,s=!1,r=0,o=async()=>{for(n=!0;n&&
!s&&this.session.login.accountId;s=!1)[n,s,r]=[!1,!0,0],await this.balances().then(d=>t.emit("read",
d),()=>r=Qt)},a=[t.on("read",e),this.session.on("BalancesChanged",o),this.session.on("Welcome",o),this.
session.on("second",()=>--r===0&&o())];return o(),()=>a.forEach(d=>d())}read(e,t,n){return Fe(s=>this.
session.call("ReadDocument",{collection:e,name:t,owner:n,start:s},"DocumentRead"))}list(e){return Ke(
t=>this.session.call("ListDocuments",{collection:e,afterName:t},"DocumentsListed"))}async write(e,t,n,s=k){
let r=S(n),o=Array.from({length:Math.max(1,Math.ceil(r.length/de))},(a,d)=>({collection:e,name:t,expectedVersion:s,
totalBytes:r.length,start:d*de,part:r.slice(d*de,(d+1)*de)}));return(await this.session.write("Write\
Document",o,"DocumentWritten")).version}async delete(e,t,n=k){await this.session.write("DeleteDocume\
nt",[{collection:e,name:t,expectedVersion:n}],"DocumentWritten")}async rating(e,t){let n=await this.
read("ratings",e,t);return n&&JSON.parse(n.text)}};var et=50,zt=32,Zt=6e4,en=["INVITE","ACCEPT","KICK","SET_RANK","DESCRIBE","CHAT","DEPOSIT","WITHDRAW",
"WRITE_DOCUMENTS","READ_AUDIT"],tt=i=>en.filter((e,t)=>i>>t&1);function tn(i){return[...i.replace(/[\u200C\u200D]/g,
"")].map(e=>e==="\u0131"?e:e.toLowerCase().toUpperCase().toLowerCase()).join("").normalize("NFKC")}var ce=class extends p{membership;#e;#t=new Map;constructor(e){
super(),this.#e=e,e.on("GuildMembership",({guildId:t,rank:n,permissions:s})=>this.emit("membership",
this.membership=t==="0"?void 0:{guildId:t,rank:n,permissions:tt(s)})),e.on("GuildChanged",t=>this.emit(
"change",t)),e.on("GuildOfferChanged",t=>this.emit("offer",t)),e.on("GuildStatesChanged",({members:t})=>t.
forEach(({accountId:n,state:s})=>this.emit("memberState",n,s))),e.on("GuildTransferEnded",t=>t.code===
"NONE"?this.#o(t).resolve():this.#o(t).reject(new m(t.code))),e.on("userGone",t=>{this.membership=void 0,
this.#t.forEach(n=>n.reject(T(t)))})}async create(e,t="BY_APPLICATION"){return(await this.#e.request(
"NameGuild",{name:e,admission:t})).guildId}async rename(e){await this.#e.request("NameGuild",{guildId:this.#n,
name:e})}async describe(e,t){await this.#e.request("DescribeGuild",{guildId:this.#n,description:e,admission:t})}async defineRank(e,t,n){
let s=n.map(r=>({permission:r}));await this.#e.request("DefineGuildRank",{guildId:this.#n,rank:e,name:t,
permissions:s})}removeRank(e){return this.#s("REMOVE_RANK",{rank:e})}setRank(e,t){return this.#s("SE\
T_RANK",{accountId:e,rank:t})}kick(e,t=""){return this.#s("KICK",{accountId:e,reason:t})}invite(e){return this.#s(
"INVITE",{accountId:e})}withdrawInvitation(e){return this.#s("WITHDRAW_INVITATION",{accountId:e})}answerInvitation(e,t){
return this.#s(t?"ACCEPT_INVITATION":"DECLINE_INVITATION",{guildId:e})}apply(e){return this.#s("APPL\
Y",{guildId:e})}withdrawApplication(e){return this.#s("WITHDRAW_APPLICATION",{guildId:e})}answerApplication(e,t){
return this.#s(t?"ACCEPT_APPLICATION":"REJECT_APPLICATION",{accountId:e})}passLead(e){return this.#s(
"PASS_LEAD",{accountId:e})}leave(){return this.#s("LEAVE",{})}disband(){return this.#s("DISBAND",{})}deposit(e,t){
return this.#r("DEPOSIT",e,t)}withdraw(e,t){return this.#r("WITHDRAW",e,t)}async search(e,t="0 0"){let[
n,s]=t.split(" "),r=I(S(tn(e)).subarray(0,zt)).replace(/\uFFFD$/,""),o=await this.#e.call("FindGuild\
s",{prefix:r,afterKey:n,afterGuildId:s,guildsMax:et},"GuildsFound"),a=o.afterGuildId==="0"?void 0:`${o.
afterKey} ${o.afterGuildId}`;return{items:o.guilds,next:a}}async roster(e,t="0"){let n=await this.#e.
call("FindGuildRoster",{guildId:e??this.#n,afterNumber:Number(t),membersMax:et},"GuildRosterFound"),
s=n.ranks.map(({name:r,permissions:o})=>({name:r,permissions:tt(o)}));return{...n,ranks:s,next:n.afterNumber?
String(n.afterNumber):void 0}}async offers(e,t){let n=t==="guild"?this.#n:"0";return(await this.#e.call(
"FindGuildOffers",{guildId:n,kind:e},"GuildOffersFound")).offers}async audit(e="0"){let t=await this.#e.
call("ReadGuildAudit",{guildId:this.#n,beforeNumber:Number(e)},"GuildAuditRead");return{items:t.entries.
map(({storedMs:s,change:r})=>{let o=_(r);return{...o,timeMs:o.timeMs||s}}),next:t.beforeNumber?String(
t.beforeNumber):void 0}}async balances(){return Ge(await this.#e.call("ReadGuildBalances",{guildId:this.#n},
"BalancesRead"))}read(e){return Fe(()=>this.#e.call("ReadGuildDocument",{guildId:this.#n,name:e},"Do\
cumentRead"))}documents(){return Ke(e=>this.#e.call("ListGuildDocuments",{guildId:this.#n,afterName:e},
"DocumentsListed"))}write(e,t,n=k){return this.#i({name:e,contents:t,expectedVersion:n})}async delete(e,t=k){
await this.#i({name:e,isDeleted:!0,expectedVersion:t})}get#n(){if(!this.membership)throw new m("GUIL\
D_REQUIRED");return this.membership.guildId}async#s(e,t){await this.#e.request("ChangeGuild",{...t,guildId:t.
guildId??this.#n,action:e})}async#i(e){let t={...e,guildId:this.#n};return(await this.#e.write("Writ\
eGuildDocument",[t],"DocumentWritten")).version}async#r(e,t,n){let s=this.#o(await this.#e.request("\
TransferGuildAsset",{guildId:this.#n,action:e,asset:t,amount:n})),r=setTimeout(()=>s.reject(T(new m(
"CALL_TIMED_OUT"))),Zt);await s.promise.finally(()=>{clearTimeout(r),this.#t.forEach((o,a)=>o===s&&this.#t.
delete(a))})}#o({guildId:e,revision:t}){let n=this.#t.get(`${e} ${t}`)??new b;return this.#t.set(`${e}\
 ${t}`,n),n}};var me=class{constructor(e){this.session=e}session;async list(){return(await this.session.call("List\
Leaderboards",{},"LeaderboardsListed")).boards}async read(e,t={}){let{view:n="TOP",entriesMax:s=20}=t,
r=await this.session.call("ReadLeaderboard",{...t,board:e,view:n,entriesMax:s},"LeaderboardRead");return{
...r,entries:r.entries.map(o=>({...o,value:Number(o.value)}))}}};var nn=/^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})$/i;function nt(i){let e=[];for(let t of i){
let[n,s]=[sn(t),e.at(-1)],r=(t.match(/\w\w/g)??[]).map(o=>parseInt(o,16));Array.isArray(s)&&s[0]===n?
s.push(...r):e.push(n?[n,...r]:t)}return e.map(t=>typeof t=="string"?t:Uint8Array.from(t))}function sn(i){
let e=i===i.toLowerCase();return!nn.test(i)||!e&&i!==i.toUpperCase()?0:248|(e?0:1)|(i.includes("-")?
0:2)}var rn=896;function F(i){let e=st(i,!1);return e.length<=rn?e:st(i,!0)}function st({attributes:i={},
latencies:e={},blocked:t=[],joinData:n},s){let r=d=>(s?nt(d):d).map(u=>({text:u})),o=d=>Object.entries(
d).map(([u,c])=>({text:u,number:c})),a=Object.entries(i).map(([d,u])=>typeof u=="string"?{name:d,kind:"\
STRING",values:[{text:u}]}:typeof u=="number"?{name:d,kind:"NUMBER",values:[{number:u}]}:Array.isArray(
u)?{name:d,kind:s?"PACKED_STRING_LIST":"STRING_LIST",values:r(u)}:{name:d,kind:"STRING_NUMBER_MAP",values:o(
u)});return a.push({kind:"LATENCIES",values:o(e)}),a.push({kind:"BLOCKED_PLAYERS",values:r(t)}),E("T\
icketAttributes",{attributes:a.filter(d=>d.name||d.values?.length),joinData:n})}var le=class extends p{#e;#t;constructor(e){
super(),this.#e=e,e.on("Welcome",()=>this.#s()),e.on("second",()=>this.#a()),e.on("Resync",()=>this.#t&&
Object.assign(this.#t,{mayHaveMissedEnd:!0})),e.on("TicketRestored",t=>this.#t||this.#n(t)),e.on("Ti\
cketStatus",t=>this.#r(t)),e.on("MatchFound",t=>this.emit("found",t)),e.on("TicketEnded",({eventSeq:t,
code:n,text:s})=>this.#i(t)&&this.#o(n,s)),e.on("userGone",({code:t,message:n})=>this.#o(t,n)),e.on(
"seat",()=>{this.#i(e.eventSeq)&&(this.#t?.outcome.resolve(),this.#t=void 0)})}get queues(){return this.#t?.
values.queues?.map(({queue:e})=>e??"")??[]}cancel(){this.#t&&(this.#t.isCancelled=!0,this.#a())}answer(e){
this.#t?.proposedMatchId&&(this.#t.answer=e,this.#a())}submit(e,t,n=[],s=L()){if(this.#e.state==="cl\
osed"||this.#t)throw new m(this.#t?"TICKET_OPEN":"NOT_LOGGED_IN");let r={ticketId:s,attributes:t,eventSeq:this.#e.
eventSeq,queues:e.map(o=>({queue:o})),party:n.map(o=>({userId:o}))};return E("SubmitTicket",r),this.#n(
r)}follow(e,t,n,s){this.#t?.values.ticketId!==s&&(this.#o("TICKET_CANCELLED","The party has submitte\
d another ticket"),this.submit(e,t,n,s))}#n(e){let t=new b;return this.#t={values:{...e},outcome:t},
this.#a(),t.promise}#s(){this.#t&&(Object.assign(this.#t,{isConfirmed:!1,proposedMatchId:void 0,answer:void 0}),
this.#a())}#i(e){return e>(this.#t?.values.eventSeq??1/0)}#r(e){let{ticketId:t,state:n,code:s,createdMs:r,
proof:o,matchId:a,ticketEpoch:d}=e,u=this.#t;if(!(!u||t!==u.values.ticketId)){if(n!=="REFUSED"){let c=n===
"PROPOSED"?a:void 0,l=c===u.proposedMatchId?u.answer:void 0;Object.assign(u,{isConfirmed:!0,mayHaveMissedEnd:!1,
proposedMatchId:c,answer:l}),Object.assign(u.values,{createdMs:r,proof:o})}else s==="TICKET_STALE"&&
u.mayHaveMissedEnd&&d<=this.#e.eventSeq&&this.#o(s,"");this.emit("status",e)}}#o(e,t){let n=this.#t;
if(n){let s=new m(e,t);this.#t=void 0,n.outcome.reject(s),this.emit("ended",s)}}#a(){let e=this.#t;e?.
isCancelled?this.#e.send("CancelTicket",e.values):e&&!e.isConfirmed?this.#e.send("SubmitTicket",e.values):
e?.answer!==void 0&&this.#e.send("AnswerMatch",{matchId:e.proposedMatchId,isAccepted:e.answer})}};var he=class extends p{constructor(t,n,s){super();this.tickets=s;this.#e=t,this.rooms=new oe(n,!0),t.
on("Welcome",({eventSeq:r})=>this.#s=r),t.on("PartyMembersNamed",({members:r})=>this.#t=r),t.on("Par\
tyChanged",r=>this.#o(r)),t.on("PartyInvitationsChanged",r=>this.emit("invitations",this.invitations=
r.invitations)),t.on("userGone",()=>{this.invitations.length>0&&this.emit("invitations",this.invitations=
[]),this.current&&this.emit("change",this.current=void 0,{change:"GONE",userId:"0",refusal:"NONE"})})}tickets;current;invitations=[];rooms;#e;#t=[];#n=F(
{});#s=0;#i="0";async create(t={}){await this.#e.request("CreateParty",t)}async invite(t){await this.#e.
request("InviteToParty",t)}async accept(t){await this.#e.request("AnswerPartyInvitation",{partyId:t,
isAccepted:!0})}async decline(t){await this.#e.request("AnswerPartyInvitation",{partyId:t,isAccepted:!1})}async joinByCode(t){
await this.#e.request("JoinParty",{code:Ue(t)})}withdraw(t){return this.#r("WITHDRAW",t)}leave(){return this.#r(
"LEAVE")}kick(t){return this.#r("KICK",t)}promote(t){return this.#r("PROMOTE",t)}setReady(t){return this.#r(
t?"READY":"NOT_READY")}setOpen(t){return this.#r(t?"OPEN":"CLOSE")}async share(t){await this.#e.request(
"ShareWithParty",{shared:t})}prepareTicket(t){this.#n=F(t)}async submitTicket(...t){await this.#e.request(
"SubmitPartyTicket",{queues:t.map(n=>({queue:n}))})}cancelTicket(){return this.#r("CANCEL_TICKET")}async#r(t,n){
await this.#e.request("ChangeParty",{action:t,userId:n})}#o(t){let{partyId:n,leaderId:s,sizeMax:r,needsReady:o,
code:a,shared:d,ticketId:u,change:c,userId:l,refusal:h}=t,g=t.members.flatMap(N=>this.#t.filter(U=>U.
userId===N.userId).map(U=>({...U,...N})));if(g.length<t.members.length)return;let f=t.queues.map(({queue:N})=>N),
M=t.invited.map(N=>N.userId);if(this.current=g.length===0?void 0:{id:n,leaderId:s,members:g,invited:M,
sizeMax:r,needsReady:o,code:a,queues:f,shared:d},this.current&&f.length>0&&u!==this.#i&&t.eventSeq>this.#s){
this.#i=u;let N=g.length>1?g.map(U=>U.userId):[];this.tickets.follow(f,this.#n,N,u)}this.emit("chang\
e",this.current,{change:c,userId:l,refusal:h})}};var K=new WeakMap,We,on=0;function an(i,e){return(K.get(i)??0)>>>4===(K.get(e)??0)>>>4}function it(i){
let e=We=[];try{return[i(),e]}finally{We=void 0}}var W=class i extends Map{#e=++on;#t=0;#n=[];#s;#i=0;with(e){
let t=new i;t.#t=this.#e,t.#n=[...e.keys()];let n=e.size+(this.#s?super.size:0);return this.size<=128||
n**2>2*this.size*Math.max(1,e.size)?(this.forEach((s,r)=>t.set(r,s)),e.forEach((s,r)=>s===void 0?t.delete(
r):t.set(r,s)),t):(t.#s=this.#s??this,t.#i=this.size,this.#s&&super.forEach((s,r)=>t.set(r,s)),e.forEach(
(s,r)=>{t.#i+=+(s!==void 0)-Number(this.has(r)),t.set(r,s)}),t)}idsChangedSince(e){return#e in e&&e.#e===
this.#t?this.#n:void 0}get size(){return this.#s?this.#i:super.size}get(e){let t=this.#r(e);return We?.
push(K.get(t)??0),t}has(e){return this.#r(e)!==void 0}#r(e){return this.#s&&!super.has(e)?this.#s.#r(
e):super.get(e)}forEach(e,t){this.#s?.forEach((n,s)=>{let r=super.has(s)?super.get(s):n;r!==void 0&&
e.call(t,r,s,this)}),super.forEach((n,s)=>{n!==void 0&&!this.#s?.has(s)&&e.call(t,n,s,this)})}entries(){
return this.#s?this.#o((e,t)=>[t,e]):super.entries()}keys(){return this.#s?this.#o((e,t)=>t):super.keys()}values(){
return this.#s?this.#o(e=>e):super.values()}[Symbol.iterator](){return this.entries()}#o(e){let t=[];
return this.forEach((n,s)=>t.push(e(n,s))),t.values()}};function rt(i,e,t){let n=e===i?[]:e instanceof
W?e.idsChangedSince(i):void 0,s=r=>i.has(r)&&e.has(r)&&an(i.get(r),e.get(r));for(let r of n??i.keys())
i.has(r)&&!s(r)&&t.remove?.(i.get(r),r);for(let r of n??e.keys()){let[o,a]=[i.get(r),e.get(r)];e.has(
r)&&!s(r)?t.add?.(a,r):e.has(r)&&a!==o&&t.change?.(a,r,o)}}function fe(i){let e=i.split(" ").reverse(),t=()=>e.pop()??"",n=new Map;for(;e.at(-1)==="type";)t(),
n.set(t(),pe(t,n));let[s,r,o]=[...pe(t,n).members.values()].map(({shape:a})=>a);return{state:s,inputs:r,
events:o}}function pe(i,e){let t=i();if(t==="use")return e.get(i());let n=l=>l.split(" ").includes(t),
s=n("int float")?Number(i()):0,r=n("bool long double optional hidden")?1:Number(i()),o=n("list dict \
optional hidden map entities")?pe(i,e):void 0,a=Array.from({length:t==="enum"?r:0},i),d=new Map,u=(o?.
slots??0)+(t==="map"?1:t==="entities"?2:0),c=o?r*u+(n("map entities")?0:1):t==="text"?1+Math.ceil(r/
4):n("long double")?2:n("record union")?0:1;for(let l=0;n("record union")&&l<r;l++){let[h,g]=[i(),i()],
f=pe(i,e);f.isSecret||=g==="nobody"&&f.kind==="hidden",d.set(h,{shape:f,offset:c}),c+=f.slots}return{
kind:t,min:s,max:r,names:a,element:o,members:d,slots:c,stride:u}}function ge({stride:i},e,t){return e+
1+t*i}function D(i,e,t){if(i.isSecret)return;if(e?.kind==="hidden"&&i.kind!=="hidden")return e.showsZero=
!0,D(i,e.element,t);if(i.element&&i.kind==="hidden"&&e?.kind!=="hidden")return D(i.element,e,t);if(!e||
e.kind.replace("entities","map")!==i.kind.replace("entities","map"))return`${t} is ${e?.kind??"missi\
ng"} in the game, but ${i.kind} in this client`;let n=i.names.find(s=>!e.names.includes(s));return n?
`${t} has no constant ${n} in the game`:i.element?D(i.element,e.element,t):[...i.members].map(([s,{shape:r}])=>D(
r,e.members.get(s)?.shape,`${t}.${s}`)).find(Boolean)}var R=class{constructor(e){this.values=e}values;changed=[];earlier=[];set(e,t){this.values[e]!==t&&(this.
changed.push(e),this.earlier.push(this.values[e]),this.values[e]=t)}indexFrom(e){let[t,n]=[0,this.changed.
length];for(;t<n;){let s=t+n>>1;this.changed[s]<e?t=s+1:n=s}return t}isChanged(e,t=1){return this.changed[this.
indexFrom(e)]<e+t}earlierAt(e){let t=this.indexFrom(e);return this.changed[t]===e?this.earlier[t]:this.
values[e]}changedElements(e,t,n){let s=[];for(let r=this.indexFrom(e);this.changed[r]<e+n*t;r++){let o=Math.
floor((this.changed[r]-e)/t);o!==s.at(-1)&&s.push(o)}return s}};var y=new DataView(new ArrayBuffer(8));function A(i,e,t,n){if(n!==void 0&&!e.isChanged(t,i.slots))return n;
let s=i.element;switch(i.kind){case"list":return cn(i,e,t,n);case"dict":return mn(i,e,t,n);case"map":
return ln(i,e,t,n);case"entities":return hn(i,e,t,n);case"record":return ot({},i,e,t,n);case"union":
return un(i,e,t,n);case"optional":case"hidden":return e.values[t]?A(s,e,t+1,e.isChanged(t)?void 0:n):
i.showsZero?dn(s):i.kind==="optional"?null:void 0;default:return pn(i,e.values,t)}}function dn(i){return A(
i,new R(new Int32Array(i.slots)),0)}function ot(i,e,t,n,s){return e.members.forEach((r,o)=>{let a=A(
r.shape,t,n+r.offset,s&&Object.hasOwn(s,o)?s[o]:void 0);a!==void 0&&(i[o]=a)}),i}function un(i,e,t,n){
let s=[...i.members],[r,{shape:{element:o},offset:a}]=s.find(([,d])=>e.values[t+d.offset])??s[0];return ot(
{$type:r},o,e,t+a+1,n?.$type===r?n:void 0)}function cn(i,e,t,n=[]){let s=n.slice(0,e.values[t]),r=o=>A(
i.element,e,ge(i,t,o),n[o]);for(e.changedElements(t+1,i.stride,s.length).forEach(o=>s[o]=r(o));s.length<
e.values[t];)s.push(r(s.length));return s}function mn(i,e,t,n){let[s,r]=i.element.members.values();return new Map(
Array.from({length:e.values[t]},(o,a)=>{let d=ge(i,t,a),u=A(s.shape,e,d),c=a<e.earlierAt(t)&&!e.isChanged(
d,s.shape.slots)&&n?.size===e.earlierAt(t);return[u,A(r.shape,e,d+r.offset,c?n?.get(u):void 0)]}))}function ln(i,e,t,n){
let s=e.changedElements(t,i.stride,i.max),r=n&&!s.some(a=>e.isChanged(t+a*i.stride)),o=new Map(r?n:[]);
for(let a of r?s:Array(i.max).keys()){let d=t+a*i.stride,u=e.values[d]-1;u>=0&&o.set(u,A(i.element,e,
d+1,e.isChanged(d)?void 0:n?.get(u)))}return o}function hn(i,e,t,n){let s=new Map;for(let r of n?e.changedElements(
t,i.stride,i.max):Array(i.max).keys()){let[o,a]=[t+r*i.stride,t+(r+1)*i.stride-1],[d,u]=[e.values[o]-
1,n?e.earlierAt(o)-1:-1];if(u>=0&&!s.has(u)&&s.set(u,void 0),d>=0){let c=A(i.element,e,o+1,d===u&&!e.
isChanged(a)?n?.get(d):void 0);s.set(d,c),c instanceof Object&&K.set(c,e.values[a])}}return(n??new W).
with(s)}function pn({kind:i,names:e},t,n){switch(y.setInt32(0,t[n],!0),y.setInt32(4,t[n+1]??0,!0),i){case"\
bool":return t[n]!==0;case"float":return y.getFloat32(0,!0);case"long":return y.getBigInt64(0,!0);case"\
double":return y.getFloat64(0,!0);case"enum":return e[t[n]];case"text":return I(Uint8Array.from({length:t[n]},
(s,r)=>t[n+1+(r>>2)]>>8*r));default:return t[n]}}function be(i,e,t,n,s){let{kind:r,element:o,min:a,max:d}=i,
u=(c,l)=>{if(!c)throw new RangeError(`${s} must be ${l}, not ${String(e)}`)};if(r==="record"){let c=e??
{};u(typeof c=="object"&&Object.keys(c).every(l=>i.members.has(l)),`an object with ${[...i.members.keys()].
join(", ")||"no fields"}`),i.members.forEach((l,h)=>be(l.shape,c[h],t,n+l.offset,`${s}.${h}`))}else if(o){
let c=e??[];u(Array.isArray(c)&&c.length<=d,`an array of at most ${d}`),t[n]=c.length,c.forEach((l,h)=>be(
o,l,t,ge(i,n,h),s))}else if(r==="text"){let c=S(String(e??""));u(typeof(e??"")=="string"&&c.length<=
d,`a string of at most ${d} bytes`),t[n]=c.length,c.forEach((l,h)=>t[n+1+(h>>2)]|=l<<8*h)}else if(r===
"enum"||r==="bool"){let c=r==="bool"?[!1,!0]:i.names;t[n]=c.indexOf(e===void 0?c[0]:e),u(t[n]>=0,c.join(
" or "))}else{let c=e??Math.max(a,Math.min(0,d));u(r==="long"?fn(c):Number.isFinite(c)&&(r==="double"||
c>=a&&c<=d&&(r==="float"||Number.isInteger(c))),r==="long"||r==="double"?`a ${r}`:`${r} ${a} to ${d}`),
gn(r,c,t,n)}}function fn(i){return typeof i=="bigint"?BigInt.asIntN(64,i)===i:Number.isSafeInteger(i)}
function gn(i,e,t,n){switch(i){case"long":y.setBigInt64(0,BigInt(e),!0);break;case"double":y.setFloat64(
0,e,!0);break;case"float":y.setFloat32(0,e,!0);break;default:y.setInt32(0,e,!0)}t[n]=y.getInt32(0,!0),
(i==="long"||i==="double")&&(t[n+1]=y.getInt32(4,!0))}var j=63,je=32,at=80,bn=/^record 3 state - format2-for-a-newer-SDK (\d+)/,In=245,En=0,dt=1,Sn=2,ut=128,
yn=127,P=class{constructor(e,t){this.bytes=e;this.at=t}bytes;at;varint(){let e=0;for(let t=0,n=128;n>=
128;t+=7)n=this.bytes[this.at++]??0,e|=(n&127)<<t;return e}runs(e){for(let t=0;this.at<this.bytes.length;){
let[n,s]=[this.varint(),this.bytes[this.at++]];if(s===0)return n;t+=n;for(let r=s;r>0;r--){let o=this.
varint();e(t++,o>>>1^-(o&1))}}return 0}};function B(i){return i>>>7?[i&127|128,...B(i>>>7)]:[i]}var Ie=class{constructor(e){
this.listener=e}listener;shape;state;tick=0;#e=new R(new Int32Array(0));#t=0;#n=!1;#s=[];#i=0;#r=[0,
1].map(()=>({tick:0,base:0,count:0,parts:[]}));#o=[];#a=[];get isAckDue(){return this.#n||this.tick!==
this.#t}onState(e,t){return e>=j&&e<at?this.#u(e,t):e>=je&&this.#d(e,new P(t,0)),e>=je}onEvent(e,t){
let[n,s]=e;if(n!==In)this.#a.push({tick:-1,deliver:()=>t?.()});else if(s!==En){let r=s===dt?0:new P(
e,2).runs(()=>{});this.#a.push({tick:r,deliver:()=>this.#c(s,e)})}else this.shape?this.#d(je,new P(e,
2)):this.#o.push(e);this.release()}release(e=this.shape?this.tick:-1){for(;this.#a.length>0&&this.#a[0].
tick<=e;)this.#a.shift()?.deliver()}#c(e,t){if(e===dt)this.listener.onEvent("InputRefused",{reason:I(
t.subarray(2))});else if(this.shape){let[n,{shape:s}]=[...this.shape.events.members][e-Sn],r=new Int32Array(
s.slots);new P(t,2).runs((o,a)=>r[o]=a),this.listener.onEvent(n,A(s,new R(r),0))}}input(e,t,n=0){let s=[
...this.shape?.inputs.members??[]],r=s.findIndex(([a])=>a===e)+1;if(e!==void 0&&r===0)throw new RangeError(
`the game has no input ${e}`);let o=[r,...B(this.tick),...B(n)];if(e!==void 0){let{shape:a}=s[r-1][1],
d=new Int32Array(a.slots);be(a,t,d,0,e);let u=0,c=-1;d.forEach((l,h)=>{l!==0&&((c<0||h!==u||o[c]===yn)&&
(c=o.push(...B(h-u),0)-1),o[c]++,o.push(...B(l<<1^l>>31)),u=h+1)})}return this.#t=this.tick,this.#n=
!1,Uint8Array.from(o)}#u(e,t){if(this.shape)return;let n=e===j?I(t):"";this.#i||=Number(bn.exec(n)?.[1]??
0),e>j&&(this.#s[e-j-1]=t),this.#i>0&&(n=this.#s.filter(Boolean).length===this.#i?I(Uint8Array.from(
this.#s.splice(0).flatMap(r=>[...r]))):""),n&&(this.shape=fe(n),this.#e=new R(new Int32Array(this.shape.
state.slots)),this.listener.onShape(this.shape),this.#o.splice(0).forEach(s=>this.onEvent(s)),this.#m())}#d(e,t){
let n=t.bytes[t.at++],s=t.varint(),r=s-t.varint(),o=this.#r[+(r>0)];if(s<=this.tick||s<o.tick)return;
(s!==o.tick||r!==o.base)&&Object.assign(o,{tick:s,base:r,count:0,parts:[]});let a=e<j?n&~ut:e-at;o.parts[a]=
t,o.count=n&ut?a+1:o.count,this.#n||=r>this.tick,this.#m()}#m(){for(let{tick:e,base:t,count:n,parts:s}of this.#r)
if(this.shape&&n>0&&t<=this.tick&&e>this.tick&&s.filter(Boolean).length===n){let r=this.#e=new R(this.#e.
values),o=t===0?new Int32Array(r.values.length):void 0;s.splice(0).forEach(a=>a.runs((d,u)=>o?o[d]=u:
r.set(d,u))),o?.forEach((a,d)=>r.set(d,a)),this.state=A(this.shape.state,r,0,this.state),this.tick=e,
this.listener.onState(this.state,e)}this.release()}};var ct=64,Nn=3,Tn=.02,Ee=class{constructor(e){this.ticksPerMs=e}ticksPerMs;#e=[];#t=-1/0;add(e,t,n){
let s=e-n*this.ticksPerMs;this.#t=s>this.#t||this.#t-s>ct?s:this.#t+(s-this.#t)*Tn,this.#e=[...this.#e.
slice(1-ct),{tick:e,state:t}]}tickAt(e){return e*this.ticksPerMs+this.#t}valueAt(e,t){let n=this.#e.
findIndex(f=>f.tick>e),s=this.#e.at(n),r=n>0?this.#e[n-1]:s;if(!r||!s)return;let[[o,a],[d,u],[c,l]]=[
r,s,this.#e[this.#e.length-1]].map(({state:f})=>it(()=>t(f))),h=f=>f.map(M=>M>>>4).join();if(c!==void 0&&
h(u)!==h(l))return c;let g=Math.min(s.tick-r.tick,Nn);return o===void 0||d===void 0||g===0||h(a)!==h(
u)?d??o:a.join()!==u.join()?o:d-(d-o)*Math.min(1,(s.tick-e)/g)}};var mt=4096,Rn=250,Be=class extends p{constructor(t){super();this.seat=t}seat;states=new Map;send(t){
let n=S(t).slice();if(n.length>mt)throw new RangeError(`an input has at most ${mt} bytes, not ${n.length}`);
return this.seat.add(n)}},Se=class extends p{raw;closed;delayMs=0;#e;#t;#n=new b;#s=new Ie({onShape:()=>this.#p(),
onState:(e,t)=>this.#l(e,t),onEvent:(e,t)=>this.#E(e,t)});#i;#r;#o=1/0;#a=0;#c=!1;#u=[];#d=[];constructor(e,t){
super(),this.#e=e,this.#t=t,this.raw=new Be(t),this.closed=new Promise(n=>t.on("closed",({reason:s,text:r})=>{
this.#n.reject(new m("NOT_SEATED",r||`The seat was closed: ${s}`)),this.#c=!0,this.#s.release(1/0),this.#g(
()=>n({reason:s,text:r})),this.#b()})),t.on("output",n=>this.#h(n)),t.on("state",n=>this.#h(n)),t.on(
"poll",()=>this.#f())}get id(){return this.#t.instanceId}get game(){return this.#t.gameType}get seat(){
return this.#t.index}get seatsMax(){return this.#t.seatsMax}get isSpectator(){return this.#t.isSpectator}get code(){
return this.#t.code}get state(){return this.#s.state}get inputsPending(){return this.#t.inputs.length}get tick(){
return this.#s.tick}async as(e){let t=this;if((typeof e=="string"?e:e.name)!==this.game)throw new m(
"TYPES_MISMATCH",`The room is of the game ${this.game}`);return t.#m(e),this.#i&&await this.#n.promise,
this.#b(),t}send(e,t){this.#a=performance.now();let n=Math.max(0,Math.round(this.tick-this.#o));return this.#t.
add(this.#s.input(e,t,n),{name:e,values:t})}watch(e,t){let n=new Map,s=()=>rt(n,n=e(this.state),t);return s(),
this.on("state",s)}smooth(e){return this.#o=this.#r?.tickAt(performance.now()-this.delayMs)??1/0,this.#r?.
valueAt(this.#o,e)}predict(e,t){return this.#t.inputs.reduce((n,{note:s})=>{let{name:r,values:o}=s??
{};return n===void 0?n:t[r]?.(n,o)??n},e(this.state))}async leave(){this.#e.seat===this.#t&&(this.#t.
isLeaving=!0,await this.#e.request("Leave",{instanceId:this.id}).catch(e=>{if(this.#e.seat===this.#t)
throw this.#t.isLeaving=!1,e}))}#m(e){let t=this.#u;this.#u=void 0,t&&typeof e!="string"&&(this.#i=e,
this.delayMs=2e3/e.ticksPerSecond,this.#r=new Ee(e.ticksPerSecond/1e3)),t?.forEach(n=>this.#h(n)),this.#s.
release(this.#c?1/0:void 0)}#p(){let e=this.#s.shape,t=this.#i&&fe(this.#i.shape),n=e&&t&&["state","\
inputs","events"].map(s=>D(t[s],e[s],s)).find(Boolean);n&&this.#n.reject(new m("TYPES_MISMATCH",`${n}\
; generate the types of ${this.game} again`))}#l(e,t){this.#r?.add(t,e,performance.now()),this.#n.resolve(
this),this.#d||this.#E("state",e,t)}#h(e){let{payload:t,tick:n}=e;if(this.#u)this.#u=this.#u.filter(
s=>!("key"in s&&"key"in e&&s.key===e.key)),this.#u.push(e);else if(e.message==="Output"){let s=()=>this.#g(
()=>this.raw.emit("event",t,n));this.#i?this.#s.onEvent(t,s):s()}else(!this.#i||!this.#s.onState(e.key,
t))&&(this.raw.states.set(e.key,t),this.#g(()=>this.raw.emit("state",e.key,t,n)))}#f(){this.#s.isAckDue&&
!this.isSpectator&&performance.now()-this.#a>=Rn&&this.#t.inputs.length===0&&(this.#a=performance.now(),
this.#t.add(this.#s.input()))}#E(e,...t){this.#g(()=>this.emit(e,...t))}#g(e){this.#d?this.#d.push(e):
e()}#b(){setTimeout(()=>{let e=this.#d;this.#d=void 0,e?.forEach(t=>t())})}};var lt=1e4,On=3,ht=50,Mn=2e3,Cn=8,_n=1e3,ye=class{isAttached=!1;failures=0;nodes;roundTripMs=0;#e;#t;#n;#s;#i;#r;#o;#a=lt;#c=[];constructor(e,t,n){
this.nodes=e.map(s=>({nodeId:0,url:s})),this.#n=e[Math.floor(Math.random()*e.length)],this.#t=t,this.#e=
n}get serverMs(){let e=[...this.#c].sort((t,n)=>t.roundTripMs-n.roundTripMs)[0];return e?performance.
now()+e.offsetMs:Date.now()}connect(){let e=!1,t=()=>this.#e.onLoss(e?"NONE":"CONNECTION_FAILED",e?"\
The connection was lost":`Cannot connect to ${this.#n}: the node is down, or its TLS does not match`);
this.#s=Object.assign(new this.#t(this.#n),{binaryType:"arraybuffer",onopen:()=>{e=!0,this.enter(E("\
CheckIn",{sdkVersion:1})),this.#e.onOpen()},onmessage:n=>this.#u(_(new Uint8Array(n.data))),onerror:t,
onclose:t}),this.#l(lt)}enter(e){this.#s?.readyState===this.#t.OPEN&&this.#s.send(e)}send(e,t){this.
isAttached&&this.enter(E(e,t))}reconnect(e){let t=this.nodes.filter(({url:o})=>o!==this.#n),n=t.find(
({nodeId:o})=>o===this.#i?.nodeId)??t[Math.floor(Math.random()*t.length)],s=this.isAttached?e==="NOD\
E_STOPPING"?_n:ht:Math.min(Mn,ht*2**this.failures++),r=this.#i?.delayMs??s*(this.isAttached?Math.random():
(1+Math.random())/2);this.#n=n&&(e!=="NONE"||!this.isAttached)?n.url:this.#n,this.#i=void 0,this.close(),
this.#r=setTimeout(()=>this.connect(),r)}close(){if(clearTimeout(this.#r),clearInterval(this.#o),this.#s){
let e=()=>{};Object.assign(this.#s,{onopen:null,onmessage:null,onerror:e,onclose:null}).close()}this.#s=
void 0,this.isAttached=!1}#u(e){switch(e?.message){case"SessionNodes":this.#d(e);break;case"MoveToNo\
de":this.#i=e;break;case"Welcome":this.#m(e);break;case"SessionHeartbeat":this.#p(e);break}this.#l(this.#a),
e&&this.#e.onMessage(e)}#d({nodes:e,webSocketUrls:t}){let n=r=>/^wss:/i.test(r),s=e.map(({nodeId:r,host:o,
webSocketPort:a})=>({nodeId:r,url:t.find(d=>d.nodeId===r)?.url??`ws://${o.includes(":")?`[${o}]`:o}:${a}\
/`})).filter(({url:r})=>n(r)||!n(this.#n));this.nodes=s.length>0?s:this.nodes}#m({heartbeatMs:e}){let t=()=>this.
send("PlayerHeartbeat",{clientNs:Math.ceil(performance.now()*1e3)});this.isAttached=!0,this.failures=
0,this.#a=On*e,this.#o=setInterval(t,e/2),t()}#p({clientNs:e,serverMs:t}){if(e>0){let n=this.roundTripMs=
Math.max(0,performance.now()-e/1e3),s=(t||Date.now())+n/2-performance.now();this.#c=[...this.#c.slice(
1-Cn),{roundTripMs:n,offsetMs:s}]}}#l(e){this.#a=e,clearTimeout(this.#r),this.#r=setTimeout(()=>this.#e.
onLoss("NONE",`${this.#n} has sent nothing for ${e} ms`),e)}};var vn=8,Ln=["MASTER_UNAVAILABLE","REQUEST_PENDING","REQUESTS_TOO_MANY"],Ae=class{constructor(e){this.
transmit=e}transmit;#e=[];#t=0;get isAllSent(){return this.#e.every(({isSent:e})=>e)}add(e,t){let n=new b;
return this.#e.push({name:e,values:t,requestSeq:0,isSent:!1,reply:n}),this.send(),n.promise}send(){for(let e of this.#e.
slice(0,vn).filter(({isSent:t})=>!t)){let t=e.requestSeq||this.#t+1;if(!this.transmit(e.name,{...e.values,
requestSeq:t}))return;this.#t=Math.max(this.#t,t),Object.assign(e,{requestSeq:t,isSent:!0})}}onWelcome(e){
this.#t=Math.max(this.#t,e),this.#e.forEach(t=>t.isSent=t.requestSeq>0&&t.requestSeq<=e)}onReply(e){
let t=this.#e.find(({requestSeq:n})=>n>0&&n===e.requestSeq);t&&e.message==="Refused"&&!e.eventSeq&&Ln.
includes(e.code)?t.isSent=!1:t&&(this.#e=this.#e.filter(n=>n!==t),e.message==="Refused"?t.reply.reject(
new m(e.code,e.sentence)):t.reply.resolve(e),this.send())}onResync(e){let t=({requestSeq:s})=>s>0&&s<=
e,n=T(new m("REPLY_LOST","The request was applied, but its reply is lost"));this.#e.filter(t).forEach(
({reply:s})=>s.reject(n)),this.#e=this.#e.filter(s=>!t(s))}onUserGone(e){this.#t=0,this.#e.splice(0).
forEach(({requestSeq:t,reply:n})=>n.reject(t>0?T(e):e))}};var wn=254,kn=256,Dn=100,Pn=100,Un=1e3,Ne=class extends p{instanceId;gameType;index;seatsMax;code;inputs=[];inputSeq=0;isLeaving=!1;#e;#t;#n=0;#s=0;#i=0;#r=!1;#o=0;#a=0;#c=-1/0;constructor(e,t){
super(),this.#e=e,this.#t=t.message==="SeatGranted",this.instanceId=t.instanceId,this.gameType=t.gameType,
this.index=t.seat,this.seatsMax=t.seatsMax,this.code="code"in t?t.code:""}get isSpectator(){return this.
index===wn}add(e,t){return this.isSpectator||this.isLeaving||this.inputs.length===kn?!1:(this.#a=this.
inputs.length===0?performance.now():this.#a,this.inputs.push({inputSeq:++this.inputSeq,payload:e,note:t}),
this.flush(),!0)}flush(){if(!this.#t)return this.inputs.length===0;for(let{inputSeq:e,payload:t}of this.
inputs.filter(n=>n.inputSeq>this.#i))this.#e.send("Input",{...this.#m(),ackedOutputSeq:this.#n,inputSeq:e,
payload:t});return this.#i=this.inputSeq,!0}onWelcome(){this.#i=0,this.#c=-1/0}poll(){this.inputs.length>
0&&performance.now()-Math.max(this.#a,this.#c)>Un&&this.#d(),this.emit("poll"),this.#r&&performance.
now()-this.#o>=Dn&&this.#e.send("OutputAck",{...this.#m(),outputSeq:this.#n})}onPacket(e){if(e.message===
"Attached"&&!this.#t&&this.#u(e),!this.#t)return;let t=this.inputs.filter(({inputSeq:n})=>n>e.ackedInputSeq);
if(this.#a=t.length<this.inputs.length?performance.now():this.#a,this.inputs=t,this.#r=!0,e.message===
"Output"&&e.outputSeq===this.#n+1)this.#n++,this.emit("output",e);else if(e.message==="State"){let n=e.
stateSeq>this.#s&&e.previousStateSeq<=this.#s;this.#s=n?e.stateSeq:this.#s,this.emit("state",e)}else
e.message==="Attached"&&performance.now()-this.#c>=Pn&&this.#d();this.poll()}#u({ackedInputSeq:e,ackedOutputSeq:t,
ackedStateSeq:n,code:s}){this.#t=!0,this.code=s,this.inputSeq+=e,this.inputs.forEach(r=>r.inputSeq+=
e),this.#n=t,this.#s=n}#d(){this.#i=0,this.#c=performance.now(),this.flush()}#m(){return this.#r=!1,
this.#o=performance.now(),{instanceId:this.instanceId,ackedStateSeq:this.#s,eventSeq:this.#e.eventSeq}}};var xn=/^(LOGGED_OUT|KICKED|USER_MOVED|USERS_FULL|NAME_\w+|ACCOUNT_\w+|OWNER_DELETED|TLS_MISMATCH)$/,
qn=4,ft=100,Gn=1e3/ft,Fn=1e4,Te=class extends p{constructor(t,n,s){super();this.login=s;this.connection=
new ye(t,n,{onOpen:()=>{this.#p()},onMessage:r=>this.#f(r),onLoss:(r,o)=>this.#I(r,o)}),this.connection.
connect(),this.#s=setInterval(()=>this.#h(),ft)}login;state="reconnecting";userId="0";seat;connection;welcomed=new b;ended=new b;#e=L();#t=new Ae(
(t,n)=>this.#l(t,n));#n=new ie((t,n)=>this.#l(t,n));#s;#i=0;#r=0;#o=0;#a=0;#c=!0;#u=!1;#d;get eventSeq(){
return Math.max(this.#o,this.#a)}send(t,n){this.connection.send(t,n)}async request(t,n){return this.#m(
t,[n]),await this.#t.add(t,n)}async call(t,n,s){return this.#m(t,[n]),pt(s,await this.#n.add(t,[n],!1))}async write(t,n,s){
if(this.#m(t,n),!this.login.accountId)throw new m("ACCOUNT_REQUIRED");let r={writer:this.#e,number:++this.#i};
return pt(s,await this.#n.add(t,n.map(o=>({...o,...r})),!0))}nextId(){return this.#n.nextId()}interrupt(){
this.connection.isAttached&&this.#I("NONE","The connection was interrupted")}logout(){this.login.onLogout(),
this.#d??={isSent:!1,untilMs:performance.now()+Fn},this.seat&&(this.seat.isLeaving=!0),this.#h()}end(t,n,s=0){
if(this.state!=="closed"){let r=new m(t,n,s);this.state="closed",clearInterval(this.#s),this.connection.
close(),this.#n.onClosed(r),this.#A(r),this.welcomed.reject(r),this.ended.resolve(r),this.emit("conn\
ection","closed",r)}}#m(t,n){if(this.state==="closed"||this.#d)throw new m("NOT_LOGGED_IN");n.forEach(
s=>E(t,s))}async#p(){let t=this.connection.failures;try{let n=await this.login.frame(this.#o,this.#n.
nextId());t===this.connection.failures&&!this.connection.isAttached&&this.connection.enter(n)}catch(n){
this.welcomed.reject(n),this.#I(this.userId==="0"?"LOGGED_OUT":"CONNECTION_FAILED",String(n))}}#l(t,n){
let s=t==="Logout"||t==="Leave"&&this.seat?.isLeaving?this.seat:void 0;if(!this.connection.isAttached||
s?.flush()===!1)return!1;let r=t==="Logout"&&this.login.tokenToEnd;return r&&this.connection.send("E\
ndToken",{callId:this.#n.nextId(),token:r}),this.connection.send(t,s?{...n,inputSeq:s.inputSeq}:n),!0}#h(){
if(this.seat?.poll(),this.#t.send(),this.#n.send(),++this.#r%Gn===0){let{call:t}=this.login;t&&(t.attempt=
(t.attempt??0)+1&127,this.connection.enter(E("LoginAccount",t))),this.emit("second")}this.#d&&performance.
now()>this.#d.untilMs?this.end("LOGGED_OUT","No session node has confirmed the logout"):this.#d&&!this.#d.
isSent&&this.#t.isAllSent&&(this.#d.isSent=this.#l("Logout",{}))}#f(t){if("eventSeq"in t&&t.eventSeq>
0&&t.message!=="Welcome"&&t.message!=="TicketRestored"){let r=t.eventSeq>this.#o;if(this.#o=Math.max(
this.#o,t.eventSeq),this.send("EventAck",{eventSeq:this.#o}),!r)return}this.#E(t),this.emit(t.message,
t),"requestSeq"in t&&t.message!=="Welcome"&&t.message!=="Resync"&&"eventSeq"in t&&this.#t.onReply(t);
let s="callId"in t?t.callId:"queryId"in t?t.queryId:0;s>0&&this.#n.onReply(s,t)}#E(t){switch(t.message){case"\
Welcome":return this.#g(t);case"Resync":return this.#N(t);case"Closing":return this.#I(t.code,t.sentence);case"\
Refused":return this.connection.isAttached?void 0:this.#I(t.code,t.sentence);case"AccountAccepted":return this.
login.onAccepted(t);case"NameChanged":return this.login.onRenamed(t.name);case"CallRefused":return this.#T(
t);case"SeatGranted":return t.eventSeq>this.#a?this.#b(t):void 0;case"SeatClosed":return t.eventSeq>
this.#a?this.#S(t):void 0;case"Attached":case"Output":case"State":return t.instanceId===this.seat?.instanceId?
this.seat.onPacket(t):void 0}}#g(t){this.userId!=="0"&&t.userId!==this.userId&&this.#A(new m("USER_U\
NKNOWN","The player was disconnected for longer than the grace time")),this.userId=t.userId,this.#u=
!1,this.login.onWelcome(t),this.#c&&(this.#c=!1,this.#a=t.eventSeq,(t.instanceId!==this.seat?.instanceId||
t.seat!==this.seat.index)&&this.#b(t)),this.#d&&(this.#d.isSent=!1),this.#t.onWelcome(t.requestSeq),
this.#n.onWelcome(),this.seat?.onWelcome(),this.state="online",this.#h(),this.welcomed.resolve(),this.
emit("connection","online",void 0)}#b(t){this.#y(),t.instanceId!=="0"&&(this.seat=new Ne(this,t),this.
emit("seat",this.seat))}#S(t){let{seat:n}=this;n?.instanceId===t.instanceId&&(this.seat=void 0,n.isLeaving=
!0,n.emit("closed",t))}#y(){let t=this.seat?.instanceId??"";this.#S({message:"SeatClosed",requestSeq:0,
eventSeq:0,instanceId:t,reason:"USER_GONE",text:""})}#A(t){this.#y(),this.#c=!0,this.#o=0,this.#t.onUserGone(
t),this.emit("userGone",t)}#N({requestSeq:t,eventSeq:n}){this.#t.onResync(t),n>this.#a&&(this.#c=!0,
this.interrupt())}#T(t){t.callId!==this.login.call?.callId||q(t)||t.code==="ACCOUNTS_AWAY"&&this.userId!==
"0"&&!this.#u||(this.#u&&t.code!=="ACCOUNT_BANNED"?this.end("ACCOUNT_BANNED",""):this.login.dropToken(
t.code,Math.max(Date.now(),this.connection.serverMs))?this.#p():this.end(t.code,t.detail,t.untilMs))}#I(t,n){
let{connection:s}=this;if(this.login.onLoss(t),this.#u)return this.end("ACCOUNT_BANNED","");this.#u=
t==="ACCOUNT_BANNED"&&this.login.hasToken;let r=t==="KICKED"&&this.userId==="0"&&s.failures===0;xn.test(
t)&&!r&&!this.#u||this.#d&&!this.login.hasKey||this.userId==="0"&&s.failures>=qn*s.nodes.length?this.
end(t==="NONE"?"CONNECTION_FAILED":t,n):(s.reconnect(t),this.state==="online"&&(this.state="reconnec\
ting",this.emit("connection","reconnecting",new m(t,n))))}};function pt(i,e){if(e.message!==i)throw new m(
"FRAME_MALFORMED",`The reply is ${e.message} instead of ${i}`);return e}async function Kn(i,e){let t=e.WebSocket??globalThis.WebSocket;if(!t||i.length===0)throw new TypeError(
t?"connect needs an address":"this runtime needs the option WebSocket");let n=new Te([i].flat(),t,new z(
e.auth,e.storage,e.storageKey??"muster")),s=new Re(n);return await n.welcomed.promise,s}var Re=class extends G{account;profiles;store;tickets;party;guild;friends;chat;leaderboards;closed;#e;#t=new p;#n;constructor(e){
let t={},n=async(s,r,o)=>(await e.request(r,o),Ve(e,t.latest,s));super(n,!1),this.#e=e,this.#n=t,this.
closed=e.ended.promise,e.on("seat",s=>this.#t.emit("room",t.latest=new Se(e,s))),e.on("connection",(s,r)=>this.#t.
emit("connection",s,r)),e.on("Outages",s=>this.#t.emit("outages",s)),this.account=new ee(e),this.profiles=
new te(e),this.store=new ue(e),this.tickets=new le(e),this.party=new he(e,n,this.tickets),this.guild=
new ce(e),this.friends=new ae(e),this.chat=new se(e),this.leaderboards=new me(e)}on(e,t){return this.#t.
on(e,t)}get state(){return this.#e.state}get userId(){return this.#e.userId}get name(){return this.#e.
login.name}get sessionNodes(){return this.#e.connection.nodes}get roundTripMs(){return this.#e.connection.
roundTripMs}get serverMs(){return this.#e.connection.serverMs}async room(e){let t=this.#e.seat?.gameType===
w(e)?this.#n.latest:void 0;return t&&Ve(this.#e,t,e)}rooms(e){return new re(this.#e,w(e))}async spectate(e,t){
return this.ask(e,"JoinRoom",{...xe(t),isSpectator:!0})}enter(e,t){return this.ask(e,"Travel",{...t,
instanceId:"id"in t?t.id:void 0})}async match(e,t){let{queue:n,signal:s,onStatus:r}=t;s?.throwIfAborted();
let o=this.tickets.submit([n].flat(),F(t)),a=()=>this.tickets.cancel(),d=this.tickets.on("status",u=>r?.(
u));return s?.addEventListener("abort",a),await o.finally(()=>{d(),s?.removeEventListener("abort",a)}),
Ve(this.#e,this.#n.latest,e)}interrupt(){this.#e.interrupt()}close(){this.#e.end("NOT_LOGGED_IN","Th\
e application has closed the client")}async logout(){this.#e.logout(),await this.closed}};async function Ve(i,e,t){
if(!e)throw new m("NOT_SEATED");return e.as(t).catch(async n=>{throw n.code==="TYPES_MISMATCH"&&i.state!==
"closed"&&await e.leave(),n})}export{Xt as ABSENT,k as ANY_VERSION,Re as Client,m as Refusal,Kn as connect};
