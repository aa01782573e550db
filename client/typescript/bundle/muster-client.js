// Generated from client/typescript by: npm run bundle
var ve={1:"KEYWORD",2:"INTEGER"},Qe={1:"TEXT",2:"REMOVED",3:"REMOVAL"},H={1:"NAMED",2:"GUILD",3:"PAR\
TY",4:"INSTANCE",5:"INBOX",6:"SENT",7:"NOTIFICATIONS",8:"ANNOUNCEMENTS"},$={1:"EQUAL",2:"RANGE",3:"T\
AGGED",4:"TEXT"},J={1:"DEVICE",2:"EMAIL",3:"NAME",4:"JWT",5:"STEAM",6:"TOKEN"},Nt={1:"REQUEST",2:"AC\
CEPT",3:"DECLINE",4:"REMOVE",5:"BLOCK",6:"UNBLOCK"},Tt={0:"NONE",1:"FRIEND",2:"INCOMING",3:"OUTGOING",
4:"BLOCKED"},x={1:"CREATE",2:"RENAME",3:"DESCRIBE",4:"DEFINE_RANK",5:"REMOVE_RANK",6:"INVITE",7:"WIT\
HDRAW_INVITATION",8:"ACCEPT_INVITATION",9:"DECLINE_INVITATION",10:"APPLY",11:"WITHDRAW_APPLICATION",
12:"ACCEPT_APPLICATION",13:"REJECT_APPLICATION",14:"JOIN",15:"LEAVE",16:"KICK",17:"SET_RANK",18:"PAS\
S_LEAD",19:"DISBAND",20:"DEPOSIT",21:"WITHDRAW",22:"WRITE_DOCUMENT",23:"DELETE_DOCUMENT",24:"ERASE"},
X={0:"BY_APPLICATION",1:"OPEN",2:"BY_INVITATION"},ze={0:"OFFLINE",1:"ONLINE",2:"AWAY",3:"IN_GAME",4:"\
DISCONNECTED"},Rt={0:"INVITE",1:"ACCEPT",2:"KICK",3:"SET_RANK",4:"DESCRIBE",5:"CHAT",6:"DEPOSIT",7:"\
WITHDRAW",8:"WRITE_DOCUMENTS",9:"READ_AUDIT"},Ot={1:"TOP",2:"AROUND",3:"FRIENDS",4:"GUILD"},Mt={1:"L\
EAVE",2:"READY",3:"NOT_READY",4:"CANCEL_TICKET",5:"KICK",6:"PROMOTE",7:"WITHDRAW",8:"OPEN",9:"CLOSE"},
Ct={0:"NONE",1:"CREATED",2:"JOINED",3:"LEFT",4:"KICKED",5:"GONE",6:"PROMOTED",7:"READY",8:"AWAY",9:"\
BACK",10:"SHARED",11:"CODE",12:"INVITED",13:"DECLINED",14:"WITHDRAWN",15:"QUEUED",16:"TICKET_ENDED",
17:"SEATED",18:"SEATS_REFUSED"},Ze={0:"OFFLINE",1:"ONLINE",2:"AWAY",3:"IN_GAME",4:"INVISIBLE"},M={0:"\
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
383:"TRANSFER_DECLINED",384:"TRANSFERS_FULL",480:"CLIENT_OUTDATED",481:"VERSION_UNKNOWN",482:"VERSIO\
NS_FULL",483:"VERSION_NOT_LOADED"},_t={1:"LEFT",2:"INSTANCE_ENDED",3:"GAME_NODE_LOST",4:"REMOVED_BY_\
GAME",5:"USER_GONE",6:"GAME_FAILED",7:"CLOSED_BY_OPERATOR",8:"NODE_DRAINED",9:"OUTPUTS_OVERRUN",10:"\
ABANDONED",11:"TRANSFERRED"},vt={1:"SENT",2:"WAITING_FOR_PARTY",3:"WAITING",4:"PROPOSED",5:"PLACING",
6:"REFUSED"},wt={1:"NUMBER",2:"STRING",3:"STRING_LIST",4:"STRING_NUMBER_MAP",5:"LATENCIES",6:"BLOCKE\
D_PLAYERS",7:"PACKED_STRING_LIST"},Q={CheckIn:[1,[4,[["sdkVersion",0,4,"int"]],[],[]]],SessionNodes:[
2,[0,[],[["nodes",65534,[12,[["nodeId",0,4,"int"],["tcpPort",4,4,"int"],["webSocketPort",8,4,"int"]],
[],[["host",65534,1]]]],["webSocketUrls",65534,[4,[["nodeId",0,4,"int"]],[],[["url",65534,1]]]]],[]]],
Login:[3,[8,[["clientId",0,8,"id"]],[],[["name",256,1]]]],Resume:[4,[9,[["eventSeq",0,8,"int"],["isR\
eturn",8,1,"bool"]],[],[["key",65534,0]]]],Welcome:[5,[72,[["userId",0,8,"id"],["keyExpiresMs",8,8,"\
int"],["requestSeq",16,8,"int"],["eventSeq",24,8,"int"],["instanceId",32,8,"id"],["heartbeatMs",40,4,
"int"],["gameType",44,16,"chars"],["seat",60,1,"uint"],["seatsMax",61,1,"uint"],["resumed",62,1,"boo\
l"],["loginId",63,8,"id"],["checksTypes",71,1,"bool"]],[],[["key",65534,0]]]],Refused:[6,[26,[["requ\
estSeq",0,8,"int"],["queryId",8,8,"int"],["eventSeq",16,8,"int"],["code",24,2,M]],[],[["sentence",65534,
1]]]],Closing:[7,[2,[["code",0,2,M]],[],[["sentence",65534,1]]]],Logout:[8,[16,[["clientNs",0,8,"int"],
["inputSeq",8,8,"int"]],[],[]]],PlayerHeartbeat:[9,[8,[["clientNs",0,8,"int"]],[],[]]],SessionHeartbeat:[
10,[16,[["clientNs",0,8,"int"],["serverMs",8,8,"int"]],[],[]]],Create:[11,[25,[["requestSeq",0,8,"in\
t"],["gameType",8,16,"chars"],["seatsMax",24,1,"uint"]],[["attributes",8,[17,[["name",0,8,"word"],["\
value",8,8,"id"],["kind",16,1,ve]],[],[]]]],[["parameters",512,0],["joinData",256,0]]]],Join:[12,[16,
[["requestSeq",0,8,"int"],["instanceId",8,8,"id"]],[],[["joinData",256,0]]]],Leave:[13,[24,[["reques\
tSeq",0,8,"int"],["instanceId",8,8,"id"],["inputSeq",16,8,"int"]],[],[]]],Find:[14,[25,[["queryId",0,
8,"int"],["gameType",8,16,"chars"],["instancesMax",24,1,"uint"]],[["conditions",6,[25,[["field",0,8,
"word"],["low",8,8,"id"],["high",16,8,"id"],["test",24,1,$]],[],[]]]],[]]],Found:[15,[16,[["queryId",
0,8,"int"],["position",8,8,"int"]],[["instances",65534,[10,[["instanceId",0,8,"id"],["seatsTaken",8,
1,"uint"],["seatsMax",9,1,"uint"]],[],[]]]],[]]],DescribeUser:[16,[8,[["queryId",0,8,"int"]],[],[]]],
UserDescribed:[17,[49,[["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["requestSe\
q",24,8,"int"],["eventSeq",32,8,"int"],["instanceId",40,8,"id"],["seat",48,1,"uint"]],[],[]]],SeatGranted:[
18,[50,[["requestSeq",0,8,"int"],["eventSeq",8,8,"int"],["instanceId",16,8,"id"],["gameType",24,16,"\
chars"],["seat",40,1,"uint"],["seatsMax",41,1,"uint"],["code",42,8,"word"]],[],[]]],SeatClosed:[19,[
25,[["requestSeq",0,8,"int"],["eventSeq",8,8,"int"],["instanceId",16,8,"id"],["reason",24,1,_t]],[],
[["text",160,1]]]],Input:[21,[40,[["instanceId",0,8,"id"],["inputSeq",8,8,"int"],["ackedOutputSeq",16,
8,"int"],["ackedStateSeq",24,8,"int"],["eventSeq",32,8,"int"]],[],[["payload",4096,0]]]],Output:[22,
[32,[["instanceId",0,8,"id"],["outputSeq",8,8,"int"],["ackedInputSeq",16,8,"int"],["tick",24,8,"int"]],
[],[["payload",4096,0]]]],OutputAck:[23,[32,[["instanceId",0,8,"id"],["outputSeq",8,8,"int"],["acked\
StateSeq",16,8,"int"],["eventSeq",24,8,"int"]],[],[]]],Attached:[24,[40,[["instanceId",0,8,"id"],["a\
ckedInputSeq",8,8,"int"],["ackedOutputSeq",16,8,"int"],["ackedStateSeq",24,8,"int"],["code",32,8,"wo\
rd"]],[],[]]],EventAck:[25,[8,[["eventSeq",0,8,"int"]],[],[]]],State:[26,[41,[["instanceId",0,8,"id"],
["stateSeq",8,8,"int"],["previousStateSeq",16,8,"int"],["ackedInputSeq",24,8,"int"],["tick",32,8,"in\
t"],["key",40,1,"uint"]],[],[["payload",4096,0]]]],Resync:[27,[16,[["eventSeq",0,8,"int"],["requestS\
eq",8,8,"int"]],[],[]]],MoveToNode:[59,[8,[["nodeId",0,4,"int"],["delayMs",4,4,"int"]],[],[]]],SubmitTicket:[
210,[32,[["ticketId",0,8,"id"],["eventSeq",8,8,"int"],["createdMs",16,8,"int"],["proof",24,8,"id"]],
[["queues",4,[8,[["queue",0,8,"word"]],[],[]]],["party",16,[8,[["userId",0,8,"id"]],[],[]]]],[["attr\
ibutes",896,0]]]],TicketAttributes:[211,[0,[],[["attributes",32,[1,[["kind",0,1,wt]],[["values",65534,
[8,[["number",0,8,"double"]],[],[["text",65534,1]]]]],[["name",65534,1]]]]],[["joinData",256,0]]]],CancelTicket:[
212,[16,[["ticketId",0,8,"id"],["eventSeq",8,8,"int"]],[],[]]],AnswerMatch:[213,[9,[["matchId",0,8,"\
id"],["isAccepted",8,1,"bool"]],[],[]]],TicketStatus:[214,[55,[["ticketId",0,8,"id"],["createdMs",8,
8,"int"],["proof",16,8,"id"],["matchId",24,8,"id"],["waitedMs",32,4,"int"],["expectedWaitMs",36,4,"i\
nt"],["answerWithinMs",40,4,"int"],["code",44,2,M],["state",46,1,vt],["ticketEpoch",47,8,"int"]],[],
[["detail",160,1]]]],MatchFound:[215,[33,[["eventSeq",0,8,"int"],["matchId",8,8,"id"],["instanceId",
16,8,"id"],["queue",24,8,"word"],["team",32,1,"uint"]],[],[["region",32,1]]]],TicketEnded:[216,[18,[
["eventSeq",0,8,"int"],["ticketId",8,8,"id"],["code",16,2,M]],[],[["text",160,1]]]],LoginAccount:[330,
[19,[["callId",0,8,"int"],["attempt",8,1,"uint"],["kind",9,1,J],["mayCreate",10,1,"bool"],["loginId",
11,8,"id"]],[],[["name",256,1],["subject",254,1],["secret",8192,0]]]],AccountAccepted:[331,[25,[["ca\
llId",0,8,"int"],["accountId",8,8,"id"],["tokenExpiresMs",16,8,"int"],["isCreated",24,1,"bool"]],[],
[["name",32,1],["token",8192,0]]]],CallRefused:[342,[18,[["callId",0,8,"int"],["untilMs",8,8,"int"],
["code",16,2,M]],[],[["detail",160,1]]]],DescribeAccount:[350,[9,[["callId",0,8,"int"],["attempt",8,
1,"uint"]],[],[]]],LinkCredential:[351,[10,[["callId",0,8,"int"],["attempt",8,1,"uint"],["kind",9,1,
J]],[],[["subject",254,1],["secret",8192,0]]]],UnlinkCredential:[352,[17,[["callId",0,8,"int"],["att\
empt",8,1,"uint"],["credentialId",9,8,"id"]],[],[]]],ChangePassword:[353,[9,[["callId",0,8,"int"],["\
attempt",8,1,"uint"]],[],[["oldPassword",8192,0],["newPassword",8192,0]]]],LogOutEverywhere:[354,[9,
[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[]]],DeleteAccount:[355,[9,[["callId",0,8,"int"],["\
attempt",8,1,"uint"]],[],[]]],AccountDescribed:[356,[24,[["callId",0,8,"int"],["accountId",8,8,"id"],
["createdMs",16,8,"int"]],[["credentials",32,[9,[["credentialId",0,8,"id"],["kind",8,1,J]],[],[["lab\
el",254,1]]]]],[["name",32,1]]]],ReadDocument:[370,[29,[["callId",0,8,"int"],["attempt",8,1,"uint"],
["owner",9,8,"id"],["collection",17,8,"word"],["start",25,4,"int"]],[],[["name",48,1]]]],DocumentRead:[
371,[20,[["callId",0,8,"int"],["version",8,8,"int"],["totalBytes",16,4,"int"]],[],[["part",16384,0]]]],
ListDocuments:[372,[17,[["callId",0,8,"int"],["attempt",8,1,"uint"],["collection",9,8,"word"]],[],[[
"afterName",48,1]]]],DocumentsListed:[373,[9,[["callId",0,8,"int"],["hasMore",8,1,"bool"]],[["docume\
nts",65534,[12,[["version",0,8,"int"],["totalBytes",8,4,"int"]],[],[["name",48,1]]]]],[]]],ReadBalances:[
374,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[]]],BalancesRead:[375,[8,[["callId",0,8,"in\
t"]],[["balances",65534,[8,[["amount",0,8,"int"]],[],[["asset",48,1]]]]],[]]],WriteDocument:[376,[49,
[["callId",0,8,"int"],["attempt",8,1,"uint"],["writer",9,8,"id"],["number",17,8,"int"],["collection",
25,8,"word"],["expectedVersion",33,8,"int"],["totalBytes",41,4,"int"],["start",45,4,"int"]],[],[["na\
me",48,1],["part",16384,0]]]],DeleteDocument:[377,[41,[["callId",0,8,"int"],["attempt",8,1,"uint"],[
"writer",9,8,"id"],["number",17,8,"int"],["collection",25,8,"word"],["expectedVersion",33,8,"int"]],
[],[["name",48,1]]]],DocumentWritten:[378,[16,[["callId",0,8,"int"],["version",8,8,"int"]],[],[]]],CreateRoom:[
430,[29,[["requestSeq",0,8,"int"],["gameType",8,16,"chars"],["seatsMax",24,1,"uint"],["joinsExisting",
25,1,"bool"],["isUnlisted",26,1,"bool"],["hasCode",27,1,"bool"],["isForParty",28,1,"bool"]],[["attri\
butes",8,[17,[["name",0,8,"word"],["value",8,8,"id"],["kind",16,1,ve]],[],[]]]],[["parameters",512,0],
["joinData",256,0]]]],JoinRoom:[431,[26,[["requestSeq",0,8,"int"],["instanceId",8,8,"id"],["code",16,
8,"word"],["isSpectator",24,1,"bool"],["isForParty",25,1,"bool"]],[],[["joinData",256,0]]]],FindRooms:[
440,[62,[["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["a\
fterInstanceId",28,8,"id"],["gameType",36,16,"chars"],["roomsMax",52,1,"uint"],["includesFull",53,1,
"bool"],["types",54,8,"id"]],[["conditions",6,[25,[["field",0,8,"word"],["low",8,8,"id"],["high",16,
8,"id"],["test",24,1,$]],[],[]]]],[]]],RoomsFound:[441,[17,[["queryId",0,8,"int"],["position",8,8,"i\
nt"],["hasMore",16,1,"bool"]],[["rooms",65534,[0,[],[],[["room",65534,0]]]]],[]]],ListedRoom:[442,[16,
[["instanceId",0,8,"id"],["spectators",8,2,"uint"],["spectatorsMax",10,2,"uint"],["seatsTaken",12,1,
"uint"],["seatsMax",13,1,"uint"],["isLocked",14,1,"bool"],["isMatched",15,1,"bool"]],[["attributes",
8,[17,[["name",0,8,"word"],["value",8,8,"id"],["kind",16,1,ve]],[],[]]],["tags",65534,[8,[["name",0,
8,"word"]],[],[]]]],[["label",256,0]]]],WatchRooms:[443,[34,[["queryId",0,8,"int"],["gameType",8,16,
"chars"],["roomsMax",24,1,"uint"],["includesFull",25,1,"bool"],["types",26,8,"id"]],[["conditions",6,
[25,[["field",0,8,"word"],["low",8,8,"id"],["high",16,8,"id"],["test",24,1,$]],[],[]]]],[]]],UnwatchRooms:[
444,[8,[["queryId",0,8,"int"]],[],[]]],RoomsChanged:[445,[10,[["queryId",0,8,"int"],["isReset",8,1,"\
bool"],["hasMore",9,1,"bool"]],[["removed",65534,[8,[["instanceId",0,8,"id"]],[],[]]],["rooms",65534,
[0,[],[],[["room",65534,0]]]]],[]]],TicketRestored:[470,[32,[["ticketId",0,8,"id"],["eventSeq",8,8,"\
int"],["createdMs",16,8,"int"],["proof",24,8,"id"]],[["queues",4,[8,[["queue",0,8,"word"]],[],[]]],[
"party",16,[8,[["userId",0,8,"id"]],[],[]]]],[["attributes",896,0]]]],CreateParty:[500,[11,[["reques\
tSeq",0,8,"int"],["sizeMax",8,1,"uint"],["isOpen",9,1,"bool"],["needsReady",10,1,"bool"]],[],[]]],InviteToParty:[
501,[24,[["requestSeq",0,8,"int"],["userId",8,8,"id"],["accountId",16,8,"id"]],[],[["name",32,1]]]],
AnswerPartyInvitation:[502,[17,[["requestSeq",0,8,"int"],["partyId",8,8,"id"],["isAccepted",16,1,"bo\
ol"]],[],[]]],JoinParty:[503,[16,[["requestSeq",0,8,"int"],["code",8,8,"word"]],[],[]]],ChangeParty:[
504,[17,[["requestSeq",0,8,"int"],["userId",8,8,"id"],["action",16,1,Mt]],[],[]]],ShareWithParty:[505,
[8,[["requestSeq",0,8,"int"]],[],[["shared",256,0]]]],SubmitPartyTicket:[506,[8,[["requestSeq",0,8,"\
int"]],[["queues",4,[8,[["queue",0,8,"word"]],[],[]]]],[]]],JoinRoomByFilter:[507,[24,[["requestSeq",
0,8,"int"],["gameType",8,16,"chars"]],[["conditions",6,[25,[["field",0,8,"word"],["low",8,8,"id"],["\
high",16,8,"id"],["test",24,1,$]],[],[]]]],[["joinData",256,0]]]],PartyRequestApplied:[510,[16,[["re\
questSeq",0,8,"int"],["eventSeq",8,8,"int"]],[],[]]],PartyChanged:[511,[61,[["eventSeq",0,8,"int"],[
"partyId",8,8,"id"],["revision",16,8,"int"],["leaderId",24,8,"id"],["code",32,8,"word"],["ticketId",
40,8,"id"],["userId",48,8,"id"],["refusal",56,2,M],["change",58,1,Ct],["sizeMax",59,1,"uint"],["need\
sReady",60,1,"bool"]],[["members",16,[10,[["userId",0,8,"id"],["isReady",8,1,"bool"],["isAway",9,1,"\
bool"]],[],[]]],["invited",16,[8,[["userId",0,8,"id"]],[],[]]],["queues",4,[8,[["queue",0,8,"word"]],
[],[]]]],[["shared",256,0]]]],PartyMembersNamed:[512,[8,[["eventSeq",0,8,"int"]],[["members",16,[16,
[["userId",0,8,"id"],["accountId",8,8,"id"]],[],[["name",32,1]]]]],[]]],PartyInvitationsChanged:[513,
[8,[["eventSeq",0,8,"int"]],[["invitations",16,[28,[["partyId",0,8,"id"],["leaderId",8,8,"id"],["lea\
derAccountId",16,8,"id"],["expiresInMs",24,4,"int"]],[],[["leaderName",32,1]]]]],[]]],NameGuild:[530,
[33,[["requestSeq",0,8,"int"],["guildId",8,8,"id"],["nameKeyHigh",16,8,"id"],["nameKeyLow",24,8,"id"],
["admission",32,1,X]],[],[["name",256,1],["folded",32,1]]]],DescribeGuild:[531,[17,[["requestSeq",0,
8,"int"],["guildId",8,8,"id"],["admission",16,1,X]],[],[["description",128,1]]]],DefineGuildRank:[532,
[17,[["requestSeq",0,8,"int"],["guildId",8,8,"id"],["rank",16,1,"uint"]],[["permissions",32,[1,[["pe\
rmission",0,1,Rt]],[],[]]]],[["name",128,1]]]],ChangeGuild:[533,[26,[["requestSeq",0,8,"int"],["guil\
dId",8,8,"id"],["accountId",16,8,"id"],["action",24,1,x],["rank",25,1,"uint"]],[],[["reason",128,1]]]],
TransferGuildAsset:[534,[25,[["requestSeq",0,8,"int"],["guildId",8,8,"id"],["amount",16,8,"int"],["a\
ction",24,1,x]],[],[["asset",48,1]]]],GuildRequestApplied:[535,[32,[["requestSeq",0,8,"int"],["event\
Seq",8,8,"int"],["guildId",16,8,"id"],["revision",24,8,"int"]],[],[]]],GuildOfferChanged:[536,[25,[[
"eventSeq",0,8,"int"],["guildId",8,8,"id"],["actorId",16,8,"id"],["action",24,1,x]],[],[["guildName",
32,1]]]],GuildTransferEnded:[537,[26,[["eventSeq",0,8,"int"],["guildId",8,8,"id"],["revision",16,8,"\
int"],["code",24,2,M]],[],[]]],GuildChanged:[539,[62,[["guildId",0,8,"id"],["revision",8,8,"int"],["\
timeMs",16,8,"int"],["position",24,8,"int"],["actorId",32,8,"id"],["accountId",40,8,"id"],["amount",
48,8,"int"],["permissions",56,2,"uint"],["action",58,1,x],["rank",59,1,"uint"],["isStrict",60,1,"boo\
l"],["isSeated",61,1,"bool"]],[],[["text",128,1]]]],GuildStatesChanged:[540,[8,[["guildId",0,8,"id"]],
[["members",65534,[9,[["accountId",0,8,"id"],["state",8,1,ze]],[],[]]]],[]]],GuildMembership:[542,[11,
[["guildId",0,8,"id"],["permissions",8,2,"uint"],["rank",10,1,"uint"]],[],[]]],FindGuilds:[543,[45,[
["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["afterKey",
28,8,"id"],["afterGuildId",36,8,"id"],["guildsMax",44,1,"uint"]],[],[["prefix",32,1]]]],GuildsFound:[
544,[32,[["queryId",0,8,"int"],["position",8,8,"int"],["afterKey",16,8,"id"],["afterGuildId",24,8,"i\
d"]],[["guilds",65534,[27,[["guildId",0,8,"id"],["leaderId",8,8,"id"],["createdMs",16,8,"int"],["mem\
berCount",24,2,"uint"],["admission",26,1,X]],[],[["name",32,1],["description",128,1]]]]],[]]],FindGuildRoster:[
545,[53,[["queryId",0,8,"int"],["position",8,8,"int"],["userId",16,8,"id"],["nodeId",24,4,"int"],["g\
uildId",28,8,"id"],["accountId",36,8,"id"],["afterNumber",44,8,"int"],["membersMax",52,1,"uint"]],[],
[]]],GuildRosterFound:[546,[59,[["queryId",0,8,"int"],["position",8,8,"int"],["guildId",16,8,"id"],[
"leaderId",24,8,"id"],["createdMs",32,8,"int"],["revision",40,8,"int"],["afterNumber",48,8,"int"],["\
memberCount",56,2,"uint"],["admission",58,1,X]],[["ranks",65534,[2,[["permissions",0,2,"uint"]],[],[
["name",32,1]]]],["members",65534,[26,[["accountId",0,8,"id"],["joinedMs",8,8,"int"],["seenMs",16,8,
"int"],["rank",24,1,"uint"],["state",25,1,ze]],[],[]]]],[["name",32,1],["description",128,1]]]],FindGuildOffers:[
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
ountId",25,8,"id"],["action",33,1,Nt]],[],[]]],ListFriends:[581,[9,[["callId",0,8,"int"],["attempt",
8,1,"uint"]],[],[]]],FriendsListed:[582,[8,[["callId",0,8,"int"]],[["relations",65534,[9,[["accountI\
d",0,8,"id"],["relation",8,1,Tt]],[],[]]]],[]]],PresenceChanged:[583,[33,[["accountId",0,8,"id"],["i\
nstanceId",8,8,"id"],["gameType",16,16,"chars"],["state",32,1,Ze]],[],[]]],SetStatus:[584,[9,[["requ\
estSeq",0,8,"int"],["status",8,1,Ze]],[],[]]],StatusSet:[585,[16,[["requestSeq",0,8,"int"],["eventSe\
q",8,8,"int"]],[],[]]],FollowChat:[610,[18,[["callId",0,8,"int"],["attempt",8,1,"uint"],["key",9,8,"\
id"],["kind",17,1,H]],[],[["name",256,1]]]],UnfollowChat:[611,[17,[["callId",0,8,"int"],["attempt",8,
1,"uint"],["channelId",9,8,"id"]],[],[]]],ChatFollowed:[612,[16,[["callId",0,8,"int"],["channelId",8,
8,"id"]],[],[]]],SendChat:[613,[26,[["callId",0,8,"int"],["attempt",8,1,"uint"],["messageId",9,8,"id"],
["key",17,8,"id"],["kind",25,1,H]],[],[["name",256,1],["text",500,1]]]],ReadChat:[614,[28,[["callId",
0,8,"int"],["attempt",8,1,"uint"],["key",9,8,"id"],["number",17,8,"int"],["kind",25,1,H],["isAscendi\
ng",26,1,"bool"],["messagesMax",27,1,"uint"]],[],[["name",256,1]]]],MarkChatRead:[615,[18,[["callId",
0,8,"int"],["attempt",8,1,"uint"],["number",9,8,"int"],["kind",17,1,H]],[],[]]],ChatStored:[616,[16,
[["callId",0,8,"int"],["number",8,8,"int"]],[],[]]],ChatRead:[617,[49,[["callId",0,8,"int"],["channe\
lId",8,8,"id"],["last",16,8,"int"],["seen",24,8,"int"],["reached",32,8,"int"],["missed",40,8,"int"],
["hasMore",48,1,"bool"]],[["entries",65534,[41,[["number",0,8,"int"],["timeMs",8,8,"int"],["accountI\
d",16,8,"id"],["userId",24,8,"id"],["subject",32,8,"id"],["kind",40,1,Qe]],[],[["text",2e3,1]]]]],[]]],
ChatPosted:[618,[49,[["channelId",0,8,"id"],["number",8,8,"int"],["timeMs",16,8,"int"],["accountId",
24,8,"id"],["userId",32,8,"id"],["subject",40,8,"id"],["kind",48,1,Qe]],[],[["text",2e3,1]]]],ChatAdvanced:[
619,[17,[["channelId",0,8,"id"],["number",8,8,"int"],["isHidden",16,1,"bool"]],[],[]]],ChatEnded:[620,
[10,[["channelId",0,8,"id"],["code",8,2,M]],[],[]]],ListLeaderboards:[662,[9,[["callId",0,8,"int"],[
"attempt",8,1,"uint"]],[],[]]],LeaderboardsListed:[663,[8,[["callId",0,8,"int"]],[["boards",65534,[32,
[["board",0,8,"word"],["startsMs",8,8,"int"],["endsMs",16,8,"int"],["season",24,4,"int"],["total",28,
4,"int"]],[],[]]]],[]]],ReadLeaderboard:[664,[23,[["callId",0,8,"int"],["attempt",8,1,"uint"],["boar\
d",9,8,"word"],["season",17,4,"int"],["entriesMax",21,1,"uint"],["view",22,1,Ot]],[],[["cursor",64,1]]]],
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
ta",256,0]]]],ConfirmCredential:[820,[10,[["callId",0,8,"int"],["attempt",8,1,"uint"],["kind",9,1,J]],
[],[["subject",254,1],["secret",8192,0]]]],CredentialConfirmed:[821,[8,[["callId",0,8,"int"]],[],[]]],
RenameAccount:[822,[9,[["callId",0,8,"int"],["attempt",8,1,"uint"]],[],[["name",256,1]]]],NameChanged:[
825,[8,[["eventSeq",0,8,"int"]],[],[["name",32,1]]]],EndToken:[826,[9,[["callId",0,8,"int"],["attemp\
t",8,1,"uint"]],[],[["token",8192,0]]]],BalancesChanged:[865,[8,[["accountId",0,8,"id"]],[],[]]],AnnounceTypes:[
977,[32,[["requestSeq",0,8,"int"],["types",8,8,"id"],["gameType",16,16,"chars"]],[],[]]],TypesAnnounced:[
978,[33,[["requestSeq",0,8,"int"],["eventSeq",8,8,"int"],["version",16,8,"word"],["seatVersion",24,8,
"word"],["isFitting",32,1,"bool"]],[],[]]],ReadVersionFile:[979,[20,[["queryId",0,8,"int"],["version",
8,8,"word"],["partOffset",16,4,"int"]],[],[["path",248,1]]]],VersionFileRead:[980,[12,[["queryId",0,
8,"int"],["fileLength",8,4,"int"]],[],[["part",3e4,0]]]]};var Le="\0-.0123456789_abcdefghijklmnopqrstuvwxyz",we=BigInt(Le.length);function w(r){if(!/^[a-z0-9._-]{0,12}$/.
test(r))throw new RangeError(`a name is 1 to 12 of a-z 0-9 - _ . and not '${r}'`);return[...r].reduce(
(t,e)=>t*we+BigInt(Le.indexOf(e)),0n)}function z(r){let t="";for(let e=BigInt.asUintN(64,r);e>0n;e/=
we)t=Le[Number(e%we)]+t;return t}var Dt=8,Pt=new Map(Object.entries(Q).map(([r,[t]])=>[t,r])),Ut=new TextEncoder,xt=new TextDecoder("\
utf-8",{ignoreBOM:!0});function I(r){return typeof r=="string"?Ut.encode(r):r}function b(r){return xt.
decode(r)}function q(r){let t=new Uint8Array(r.reduce((e,n)=>e+n.length,0));return r.reduce((e,n)=>(t.
set(n,e),e+n.length),0),t}function y(r,t){let[e,n]=Q[r],s=[ke(n[0],e,901,6)];return et(n,t,s),q(s)}function ke(...r){
return Uint8Array.from(r.flatMap(t=>[t&255,t>>8]))}function et([r,t,e,n],s,i){let o=new Uint8Array(r);
for(let[a,d,u,c]of t)s[a]!==void 0&&qt(o.subarray(d,d+u),c,s[a],a);i.push(o);for(let[a,d,u]of e){let c=s[a]??
[];i.push(ke(u[0],Z(c.length,d,a))),c.forEach(l=>et(u,l,i))}for(let[a,d]of n){let u=I(s[a]??"");i.push(
ke(Z(u.length,d,a)),u)}}function Z(r,t,e){if(!(r>=0&&r<=t))throw new RangeError(`${e} is limited to ${t}\
, not ${r}`);return r}function qt(r,t,e,n){if(t==="chars")Z(I(e).length,r.length,n),r.set(I(e));else if(t===
"double")new DataView(r.buffer,r.byteOffset).setFloat64(0,e,!0);else{let s=t==="word"?w(e):BigInt(typeof t==
"object"?Gt(t,e,n):t==="uint"?Z(e,256**r.length-1,n):e);r.forEach((i,o)=>r[o]=Number(BigInt.asUintN(
8,s>>BigInt(8*o))))}}function Gt(r,t,e){let n=Object.entries(r).find(([,s])=>s===t);if(!n)throw new RangeError(
`${e} is one of ${Object.values(r).join(", ")}, not ${String(t)}`);return n[0]}function L(r){let t=0,
e=a=>r.subarray(t,t+=a),n=()=>De(e(2)),s=([,a,d,u],c)=>{let l=e(c),h={};a.forEach(([g,f,C,N])=>h[g]=
Ft(l,f,C,N));for(let[g,,f]of d){let C=n();h[g]=Array.from({length:n()},()=>s(f,C))}return u.forEach(
([g,,f])=>h[g]=f?b(e(n())):e(n())),h},i=n(),o=Pt.get(n());return t=Dt,o&&{message:o,...s(Q[o][1],i)}}
function De(r){return r.reduceRight((t,e)=>t*256+e,0)}function Ft(r,t,e,n){let s=t+e<=r.length?r.subarray(
t,t+e):new Uint8Array(e),i=new DataView(s.buffer,s.byteOffset);switch(n){case"bool":return s[0]===1;case"\
chars":return b(s).replace(/\0+$/,"");case"double":return i.getFloat64(0,!0);case"id":return String(
i.getBigInt64(0,!0));case"int":return e===4?i.getInt32(0,!0):Number(i.getBigInt64(0,!0));case"uint":
return De(s);case"word":return z(i.getBigUint64(0,!0));default:return n[De(s)]??"UNKNOWN"}}var m=class extends Error{constructor(e,n,s=0,i=!1){super(n||e);this.code=e;this.untilMs=s;this.isOutcomeUnknown=
i}code;untilMs;isOutcomeUnknown;name="Refusal"};function T({code:r,message:t,untilMs:e}){return new m(
r,t,e,!0)}var E=class{resolve;reject;promise=new Promise((t,e)=>Object.assign(this,{resolve:t,reject:e}));constructor(){
this.promise.catch(()=>{})}};var Kt=["KEY_EXPIRED","KEY_FORGED","USER_UNKNOWN","KICKED"],Wt=["TOKEN_EXPIRED","TOKEN_FOREIGN","OWN\
ER_DELETED"],Pe=r=>btoa(String.fromCharCode(...r)),k=r=>Uint8Array.from(atob(r),t=>t.charCodeAt(0));
function _(){return String((crypto.getRandomValues(new BigUint64Array(1))[0]>>12n)+1n)}async function te(r){
if("token"in r){let{token:t}=r;return{kind:"JWT",secret:typeof t=="string"?t:await t()}}return"email"in
r?{kind:"EMAIL",subject:r.email,secret:r.password}:"steam"in r?{kind:"STEAM",secret:r.steam}:"device"in
r?{kind:"DEVICE",secret:r.device}:{kind:"NAME",name:r.name,secret:r.password}}function jt(r,t){try{let e=JSON.
parse(r?.getItem(t)??"");return[e.secret,e.key??"",e.token??""].forEach(k),e}catch{return}}var ee=class{call;#e;#t;#n;#s;constructor(t,e,n){
let s="visitor"in t?`visitor ${t.visitor}`:"guest"in t?"guest":"account",o=s==="account"&&!("stored"in
t)?void 0:jt(e,`${n} ${s}`);if(this.#e=t,this.#t=o?.who===s?o:{who:s,secret:Pe(crypto.getRandomValues(
new Uint8Array(32)))},"stored"in t&&!this.#t.token)throw new m("TOKEN_EXPIRED","The storage has no l\
ogin");this.#n=d=>e?.setItem(`${n} ${s}`,JSON.stringify(d)),this.#n(this.#t);let a="email"in t?`${n}\
 email ${t.email}`:"name"in t&&`${n} name ${t.name}`;a&&e?.getItem(a)&&e.setItem(a,"")}get device(){
return"guest"in this.#e?{device:k(this.#t.secret)}:void 0}get accountId(){return this.#t.accountId}get name(){
return"visitor"in this.#e?this.#e.visitor:this.#t.name??""}get hasToken(){return this.#t.token!==void 0}get hasKey(){
return this.#t.key!==void 0}get tokenToEnd(){let{token:t}=this.#t;return t&&this.#s!=="0"?k(t):void 0}async frame(t,e){
let n=this.#e,{key:s,token:i,secret:o}=this.#t,a=this.#s!==void 0;if(this.call=void 0,s)return y("Re\
sume",{eventSeq:t,isReturn:a,key:k(s)});if("visitor"in n){let c=String(new DataView(k(o).buffer).getBigInt64(
0));return y("Login",{name:n.visitor,clientId:c})}let d="guest"in n?n.guest:"create"in n?n.create:void 0,
u=i?{kind:"TOKEN",secret:k(i)}:{name:d,mayCreate:d!==void 0&&!a,...await te(this.device??n)};return this.
call={...u,callId:e,attempt:0,loginId:this.#s},y("LoginAccount",this.call)}onWelcome({key:t,loginId:e}){
this.#s=e??"0",this.#i({key:Pe(t)})}onAccepted({accountId:t,name:e,token:n,tokenExpiresMs:s}){this.call=
void 0,this.#i({accountId:t,name:e,token:Pe(n),tokenExpiresMs:s})}onRenamed(t){this.#i({name:t})}onLogout(){
let{who:t,secret:e}=this.#t;this.#n?.({who:t,secret:e}),this.#n=void 0}onLoss(t){Kt.includes(t)||t===
"LOGGED_OUT"||t.startsWith("ACCOUNT_")?this.#i({key:void 0}):t==="OWNER_DELETED"&&this.onLogout()}dropToken(t,e){
return this.call?.kind!=="TOKEN"||!Wt.includes(t)?!1:(this.#i({token:void 0}),!("stored"in this.#e)&&
t!=="OWNER_DELETED"&&(this.#s===void 0||e>=(this.#t.tokenExpiresMs??0)))}#i(t){Object.assign(this.#t,
t),this.#n?.(this.#t)}};var Bt=200,ne=class{constructor(t){this.session=t}session;get id(){return this.session.login.accountId}describe(){
return this.#t("DescribeAccount",{})}async confirm(t){await this.session.call("ConfirmCredential",await te(
t),"CredentialConfirmed")}async rename(t){return this.#e(await this.#t("RenameAccount",{name:t}))}async link(t){
let{kind:e,name:n,subject:s,secret:i}=await te(t),o=n===this.session.login.name?void 0:n;return this.#e(
await this.#t("LinkCredential",{kind:e,subject:s??o,secret:i}))}unlink(t){return this.#t("UnlinkCred\
ential",{credentialId:t})}changePassword(t,e){return this.#n("ACCOUNT_LOGGED_OUT","ChangePassword",{
oldPassword:t,newPassword:e})}logOutEverywhere(){return this.#n("ACCOUNT_LOGGED_OUT","LogOutEverywhe\
re",{})}async delete(){await this.#n("OWNER_DELETED","DeleteAccount",{}),this.session.login.onLogout()}#e(t){
return this.session.login.onRenamed(t.name),t}#t(t,e){let n=()=>this.session.call(t,e,"AccountDescri\
bed");return n().catch(async s=>{let{device:i}=this.session.login;if(s.code!=="CREDENTIAL_REQUIRED"||
!i)throw s;return await this.confirm(i).catch(o=>{throw o.code==="CREDENTIAL_WRONG"?s:o}),n()})}async#n(t,e,n){
await this.#t(e,n).catch(s=>{if(s.code!==t)throw s})}},se=class{constructor(t){this.session=t}session;async read(t){
let e=t.map(s=>({accountId:s})),n=[];for(;e.length>0;){let s=e.splice(0,Bt);n.push(...(await this.session.
call("ReadProfiles",{accounts:s},"ProfilesRead")).profiles)}return n}async find(t){return(await this.
session.call("FindProfile",{name:t},"ProfilesRead")).profiles[0]}};var p=class{#e=new Map;on(t,e){let n=this.#e.get(t)??new Set;return this.#e.set(t,n.add(e)),()=>n.delete(
e)}has(t){return!!this.#e.get(t)?.size}emit(t,...e){for(let n of[...this.#e.get(t)??[]])try{n(...e)}catch(s){
setTimeout(()=>{throw s})}}};var nt=50,Vt=Number.MAX_SAFE_INTEGER,Yt=256,tt=1e3,Ht=["STORE_AWAY","NO_WORLD_NODE","CALL_TIMED_OUT",
"CALLS_TOO_MANY"];function ie(r){return typeof r=="string"?{kind:r}:"name"in r?{kind:"NAMED",name:r.
name}:"guild"in r?{kind:"GUILD",key:r.guild}:"party"in r?{kind:"PARTY",key:r.party}:{kind:"INSTANCE",
key:r.room}}var Ue=class extends p{constructor(e,n,s){super();this.session=e;this.channel=n;let i=o=>a=>a.
channelId===this.channelId&&o(a);this.#t=[e.on("ChatPosted",i(o=>this.#u(o.number,o,!0))),e.on("Chat\
Advanced",i(({number:o,isHidden:a})=>this.#u(o,void 0,a))),e.on("ChatEnded",i(({code:o})=>this.#f(new m(
o)))),e.on("Welcome",()=>this.#a()),e.on("connection",(o,a)=>o==="closed"&&a&&this.#f(a)),s]}session;channel;channelId="";#e=new Map;#t;#n=0;#s=0;#i=!1;#r=!1;#o=!0;leave(){
this.#t.splice(0).forEach(e=>e())}async start(){await this.#m();let{last:e,seen:n}=await this.#l(0);
return this.#n=this.channel==="INBOX"||this.channel==="NOTIFICATIONS"?n:e,this.#s=Math.max(this.#s,e),
this.#r=!1,this.#c(0),this}#a(){this.#i=!1,this.#d()}#u(e,n,s){this.#s=Math.max(this.#s,e),s&&this.#e.
size<Yt&&this.#e.set(e,n),this.#d()}async#d(){if(!(this.#o||this.#t.length===0)&&([...this.#e.keys()].
sort((e,n)=>e-n).forEach(e=>{e<=this.#n+1&&(this.#h(e,this.#e.get(e)),this.#e.delete(e))}),!this.#i||
this.#r||this.#s>this.#n)){this.#o=!0;try{this.#c(await(this.#i?this.#p():this.#m())?0:tt)}catch(e){
Ht.includes(e.code)?this.#c(tt):this.#f(e)}}}#c(e){setTimeout(()=>{this.#o=!1,this.#d()},e)}async#m(){
return this.channelId=(await this.session.call("FollowChat",ie(this.channel),"ChatFollowed")).channelId,
this.#i=this.#r=!0}async#p(){let e=this.#s,{last:n,missed:s,entries:i,reached:o}=await this.#l(nt);return this.#r=
!1,this.#s=Math.max(this.#s,n),s>0&&this.emit("missed",s),i.forEach(a=>this.#h(a.number,a)),this.#n=
Math.max(this.#n,o),n>=e}#l(e){let n={...ie(this.channel),number:this.#n,isAscending:!0,messagesMax:e};
return this.session.call("ReadChat",n,"ChatRead")}#h(e,n){e>this.#n&&this.#t.length>0&&(this.#n=e,n?.
kind==="REMOVAL"?this.emit("removed",Number(n.subject)):n&&this.emit("message",{...n,channelId:this.
channelId}))}#f(e){this.#t.length>0&&(this.leave(),this.emit("ended",e))}},re=class{constructor(t){this.
session=t}session;#e=new Set;#t=BigInt(_());#n=Promise.resolve();#s=Promise.resolve();join(t){let e=this.#s.
then(()=>{let n=new Ue(this.session,t,()=>this.#i(n));return this.#e.add(n),n.start().catch(s=>{throw n.
leave(),s})});return this.#s=e.catch(()=>{}),e}send(t,e){let s={..."account"in t?{kind:"INBOX",key:t.
account}:ie(t),text:e,messageId:String(++this.#t)},i=this.#n.then(()=>this.session.call("SendChat",s,
"ChatStored"));return this.#n=i.catch(()=>{}),i.then(({number:o})=>o)}async history(t,e=Vt,n=nt){let{
entries:s,channelId:i,reached:o,hasMore:a,last:d,seen:u}=await this.session.call("ReadChat",{...ie(t),
number:e,messagesMax:n},"ChatRead");return{messages:s.filter(({kind:l})=>l!=="REMOVAL").map(l=>({...l,
channelId:i})),reached:o,hasMore:a,last:d,seen:u}}async markRead(t,e){await this.session.call("MarkC\
hatRead",{kind:t,number:e},"ChatStored")}async report({channelId:t,number:e},n){return(await this.session.
call("ReportMessage",{channelId:t,number:e,reason:n},"MessageReported")).reportId}#i(t){this.#e.delete(
t),this.#s=this.#s.then(()=>{let{channelId:e}=t;return!e||[...this.#e].some(s=>s.channelId===e)||this.
session.call("UnfollowChat",{channelId:e},"ChatFollowed")}).catch(()=>{})}};var $t=256,Jt=8,Xt=12,Qt=1e3,zt=["RATE_LIMITED","AUTH_BUSY","MASTER_UNAVAILABLE","POSITION_NOT_REACH\
ED","QUERIES_FULL"];function G({code:r,untilMs:t}){return zt.includes(r)||r==="NO_WORLD_NODE"&&!!t}function Zt({
name:r},t){return r==="SendChat"&&t==="STORE_AWAY"}var oe=class{constructor(t){this.transmit=t}transmit;#e=[];#t=0;nextId(){
return++this.#t}add(t,e,n){if(this.#e.length===$t)throw new m("CALLS_TOO_MANY");let s=new E;return this.#e.
push({id:this.nextId(),name:t,parts:e,isWrite:n,attempts:0,dueMs:0,reply:s}),this.send(),s.promise}send(){
let t=this.#e.find(({isWrite:n})=>n),e=performance.now();for(let n of this.#e.filter(s=>!s.isWrite||
s===t).slice(0,Jt)){let s={callId:n.id,queryId:n.id,attempt:n.attempts&127};n.dueMs>e||(!n.isWrite&&
n.attempts===Xt?this.#n(n).reject(T(new m("CALL_TIMED_OUT"))):n.parts.every(i=>this.transmit(n.name,
{...i,...s}))&&(n.dueMs=e+Qt*Math.min(3,1+(n.attempts++>>1))))}}onReply(t,e){let n=this.#e.find(s=>s.
id===t);n&&e.message!=="Refused"&&e.message!=="CallRefused"?this.#n(n).resolve(e):n&&(e.message==="R\
efused"||e.message==="CallRefused")&&!G(e)&&!(n.isWrite&&e.code==="NO_WORLD_NODE")&&this.#n(n).reject(
"detail"in e?new m(e.code,e.detail,e.untilMs,Zt(n,e.code)):new m(e.code,e.sentence)),this.send()}onWelcome(){
this.#e.forEach(t=>t.dueMs=0)}onClosed(t){this.#e.splice(0).forEach(({attempts:e,reply:n})=>n.reject(
e>0?T(t):t))}#n(t){return this.#e=this.#e.filter(e=>e!==t),t.reply}};function v(r){let t=r.split(" ").reverse(),e=()=>t.pop()??"",n=new Map;for(;t.at(-1)==="type";)e(),n.
set(e(),ae(e,n));let[s,i,o]=[...ae(e,n).members.values()].map(({shape:a})=>a);return{state:s,inputs:i,
events:o}}function ae(r,t){let e=r();if(e==="use")return t.get(r());let n=l=>l.split(" ").includes(e),
s=n("int float")?Number(r()):0,i=n("bool long double optional hidden")?1:Number(r()),o=n("list dict \
optional hidden map entities")?ae(r,t):void 0,a=Array.from({length:e==="enum"?i:0},r),d=new Map,u=(o?.
slots??0)+(e==="map"?1:e==="entities"?2:0),c=o?i*u+(n("map entities")?0:1):e==="text"?1+Math.ceil(i/
4):n("long double")?2:n("record union")?0:1;for(let l=0;n("record union")&&l<i;l++){let[h,g]=[r(),r()],
f=ae(r,t);d.set(h,{shape:f,offset:c,isSecret:g==="nobody"}),c+=f.slots}return{kind:e,min:s,max:i,names:a,
element:o,members:d,slots:c,stride:u}}function de({stride:r},t,e){return t+1+e*r}function F(r,t,e){if(t?.
kind==="hidden"&&r.kind!=="hidden")return t.showsZero=!0,F(r,t.element,e);if(r.element&&r.kind==="hi\
dden"&&t?.kind!=="hidden")return F(r.element,t,e);if(!t||t.kind.replace("entities","map")!==r.kind.replace(
"entities","map"))return`${e} is ${t?.kind??"missing"} in the game, but ${r.kind} in this client`;let n=r.
names.find(s=>!t.names.includes(s));return n?`${e} has no constant ${n} in the game`:r.element?F(r.element,
t.element,e):[...r.members].map(([s,{shape:i,isSecret:o}])=>{let a=F(i,t.members.get(s)?.shape,`${e}\
.${s}`);return a&&o&&i.kind!=="hidden"&&t.members.set(s,{shape:{...i,kind:"blank",element:i,slots:0},
offset:0}),o?void 0:a}).find(Boolean)}function ue(r,t){return["state","inputs","events"].map(e=>F(r[e],
t[e],e)).find(Boolean)}function xe(r){return String(I(r).reduce((t,e)=>BigInt.asUintN(40,(t^BigInt(e))*
0x100000001B3n),0xE484222325n))}var st=4,en=3,tn=5e3,ce="0";function R(r){return typeof r=="string"?r:r.name}var me=class{constructor(t,e,n){
this.session=t;this.onOutdated=n;let s=()=>{this.#n=[],[...this.#e.keys()].slice(-st).forEach(i=>this.
announce(i))};e.forEach(i=>this.#s(i)),t.on("Welcome",({checksTypes:i})=>{this.isChecked=i,this.#e.forEach(
o=>o.types===ce&&qe(o)),s()}),t.on("TicketEnded",({code:i})=>i==="CLIENT_OUTDATED"&&s())}session;onOutdated;isChecked=!1;#e=new Map;#t=new Map;#n=[];announce(t){
let e=this.#s(t);return e&&!this.#n.includes(e)&&(e.check?this.#o(e):this.#i(e)).catch(()=>{}),e?.types??
ce}check(t){let e=this.#s(t);return e&&this.#i(e)}async attempt(t,e){for(let n=1;;n++)try{return await e(
this.announce(t))}catch(s){await this.recover(t,s,n)}}async recover(t,e,n){let s=this.#s(t);if(!s||e.
code!=="CLIENT_OUTDATED")throw e;if(n>=en)throw new m("TYPES_MISMATCH",e.message);await(s.check??this.#i(
qe(s)))}async of(t){let e=this.announce(t);return this.isChecked?this.#o(this.#s(t)??{name:R(t),types:e}):
{version:"",seatVersion:""}}async read(t,e){let n=this.#t.get(e);if(!t)throw new m("VERSION_UNKNOWN",
"The game has no version");if(n?.version!==t){let s=[];for(let i=0,o=!0;o;){let{part:a,fileLength:d}=await this.
session.call("ReadVersionFile",{version:t,partOffset:i,path:e},"VersionFileRead");s.push(a),i+=a.length,
o=i<d&&a.length>0}this.#t.set(e,n={version:t,text:b(q(s))})}return n.text}#s(t){let e=R(t),n=this.#e.
get(e);return typeof t!="string"&&t.shape!==n?.shape&&(n=qe({name:e,shape:t.shape,types:ce})),n&&(this.#e.
delete(e),this.#e.set(e,n)),this.isChecked?n:void 0}#i(t){return t.check??=this.#r(t).finally(()=>t.
check=void 0)}async#r(t){let e=()=>this.#o(t).catch(()=>{}),n=await e();if(n&&!n.isFitting&&n.version){
let{version:s}=n,i,o=await new Promise(u=>{i=setTimeout(u,tn),this.read(s,`types/${t.name}`).then(u,
()=>u())});clearTimeout(i);let a=o&&ue(v(t.shape),v(o)),d=o?xe(a?t.shape:o):ce;if(d!==t.types&&this.#e.
get(t.name)===t&&(t.types=d,await e()),a)throw this.onOutdated({game:t.name,version:s,isOfSeat:!1,reason:a}),
new m("TYPES_MISMATCH",a)}}#o(t){let{name:e,types:n}=t;this.#n=[...this.#n.filter(i=>i.name!==e),t].
slice(-st);let s=this.session.request("AnnounceTypes",{gameType:e,types:n});return s.catch(()=>this.#n=
this.#n.filter(i=>i!==t)),s}};function qe(r){return r.types=xe(r.shape),r}var nn=100;function Fe({attributes:r={},tags:t=[]}){return[...Object.entries(r).map(([e,n])=>{let[s,
i]=Array.isArray(n)?n.map(String):[String(n),String(n)];return typeof n=="string"?{field:e,test:"EQU\
AL",low:String(w(n))}:{field:e,test:"RANGE",low:s,high:i}}),...t.map(e=>({field:e,test:"TAGGED"}))]}
function it({room:r}){let t=L(r),{seatsTaken:e,seatsMax:n,spectators:s,spectatorsMax:i,isLocked:o,isMatched:a}=t;
return{id:t.instanceId,seatsTaken:e,seatsMax:n,spectators:s,spectatorsMax:i,isLocked:o,isMatched:a,attributes:Object.
fromEntries(t.attributes.map(({name:d,value:u,kind:c})=>[d,c==="KEYWORD"?z(BigInt(u)):Number(u)])),tags:t.
tags.map(({name:d})=>d),label:b(t.label),labelBytes:t.label}}var Ge=class extends p{rooms=[];#e=new Map;#t;#n=!1;#s=!1;#i=0;constructor(t,e,n,s){
super();let i=t.nextId(),o=()=>{this.#n=!1,this.#s||t.send("WatchRooms",{...s,queryId:i,types:e.announce(
n)})},a=d=>{this.#n=!1,!G(d)&&!this.#s&&(this.#s=!0,e.recover(n,new m(d.code,d.sentence),++this.#i).
then(()=>{this.#s=this.#t.length===0,o()},u=>{this.#t.length>0&&(this.close(),this.emit("error",u))}))};
o(),this.#t=[t.on("Welcome",o),t.on("second",()=>this.#n||o()),t.on("RoomsChanged",d=>d.queryId===i&&
this.#r(d)),t.on("Refused",d=>d.queryId===i&&a(d)),()=>t.send("UnwatchRooms",{queryId:i})]}close(){this.#t.
splice(0).forEach(t=>t())}#r({isReset:t,hasMore:e,removed:n,rooms:s}){this.#n=!0,this.#i=0,t&&this.#e.
clear(),n.forEach(({instanceId:i})=>this.#e.delete(i)),s.map(it).forEach(i=>this.#e.set(i.id,i)),e||
(this.rooms=[...this.#e.values()].sort((i,o)=>Number(BigInt(i.id)-BigInt(o.id))),this.emit("change",
this.rooms))}},le=class{constructor(t,e,n){this.session=t;this.versions=e;this.game=n;e.announce(n)}session;versions;game;async find(t={}){
let e=this.#e(t),n=[];for(let s=!0;s&&n.length<e.roomsMax;){let i={roomsMax:e.roomsMax-n.length,afterInstanceId:n.
at(-1)?.id},o=await this.versions.attempt(this.game,a=>this.session.call("FindRooms",{...e,...i,types:a},
"RoomsFound"));n.push(...o.rooms.map(it)),s=o.hasMore&&o.rooms.length>0}return n}watch(t={}){return new Ge(
this.session,this.versions,this.game,this.#e(t))}#e(t){let{includesFull:e,roomsMax:n=nn}=t;return{gameType:R(
this.game),includesFull:e,roomsMax:n,conditions:Fe(t)}}};var sn=4,rn=["INSTANCE_LOCKED","INSTANCE_ENDED","INSTANCE_FULL"];function Ke(r){let t=r.replace(/[\s-]/g,
"").toLowerCase();if(!/^[a-z0-9]{6}$/.test(t))throw new m("CODE_UNKNOWN","A code has six letters and\
 digits");return t}var K=class{constructor(t,e){this.ask=t;this.isForParty=e}ask;isForParty;joinOrCreate(t,e={}){
return rt(()=>this.ask(t,"CreateRoom",{...this.#e(t,e),joinsExisting:!0}))}async create(t,e={}){return this.
ask(t,"CreateRoom",this.#e(t,e))}async join(t,e){return this.ask(t,"JoinRoom",{...We(e),isForParty:this.
isForParty})}#e(t,e){let n=Object.entries(e.attributes??{}).map(([s,i])=>typeof i=="string"?{name:s,
kind:"KEYWORD",value:String(w(i))}:{name:s,kind:"INTEGER",value:String(i)});return{...e,gameType:R(t),
attributes:n,isForParty:this.isForParty}}},he=class extends K{joinAny(t,e={}){return rt(()=>this.ask(
t,"JoinRoomByFilter",{gameType:R(t),conditions:Fe(e),joinData:e.joinData}))}};function We(r){return{
..."id"in r?{instanceId:r.id}:{code:Ke(r.code)},joinData:r.joinData}}async function rt(r){for(let t=sn-
1;;t--)try{return await r()}catch(e){if(t===0||!rn.includes(e.code))throw e}}function je({relations:r}){let t=e=>r.filter(n=>n.relation===e).map(({accountId:n})=>n);return{friends:t(
"FRIEND"),incoming:t("INCOMING"),outgoing:t("OUTGOING"),blocked:t("BLOCKED")}}var pe=class extends p{presences=new Map;#e;#t;constructor(t){
super(),this.#e=t,t.on("Welcome",()=>this.#t&&this.list().catch(()=>{})),t.on("FriendsListed",e=>this.#s(
je(e))),t.on("PresenceChanged",e=>{let n=JSON.stringify(e)!==JSON.stringify(this.presences.get(e.accountId));
this.presences.set(e.accountId,e),n&&this.emit("presence",e)})}async list(){return je(await this.#e.
call("ListFriends",{},"FriendsListed"))}request(t){return this.#n("REQUEST",t)}accept(t){return this.#n(
"ACCEPT",t)}decline(t){return this.#n("DECLINE",t)}remove(t){return this.#n("REMOVE",t)}block(t){return this.#n(
"BLOCK",t)}unblock(t){return this.#n("UNBLOCK",t)}async setStatus(t){await this.#e.request("SetStatu\
s",{status:t})}async#n(t,e){return je(await this.#e.write("ChangeFriend",[{action:t,accountId:e}],"F\
riendsListed"))}#s(t){[...this.presences.keys()].filter(e=>e!==this.#e.login.accountId&&!t.friends.includes(
e)).forEach(e=>this.presences.delete(e)),this.#t!==(this.#t=JSON.stringify(t))&&this.emit("change",t)}};var on=0,D=-1,fe=4096,an=3;function Be({balances:r}){return new Map(r.map(({asset:t,amount:e})=>[t,e]))}
async function Ve(r){try{for(let t=new Uint8Array(0),e=0;;){let n=await r(t.length);if(t=t.length>0&&
n.version!==e?new Uint8Array(0):q([t,n.part]),e=n.version,t.length>=n.totalBytes)return{version:e,bytes:t,
text:b(t)}}}catch(t){if(t instanceof m&&t.code==="DOCUMENT_UNKNOWN")return;throw t}}async function Ye(r){
let t=[];for(let e=!0;e;){let n=await r(t.at(-1)?.name);t.push(...n.documents),e=n.hasMore}return t}
var ge=class{constructor(t){this.session=t}session;async balances(){return Be(await this.session.call(
"ReadBalances",{},"BalancesRead"))}watchBalances(t){let e=new p,n=!1,s=!1,i=0,o=async()=>{for(n=!0;n&&
!s&&this.session.login.accountId;s=!1)[n,s,i]=[!1,!0,0],await this.balances().then(d=>e.emit("read",
d),()=>i=an)},a=[e.on("read",t),this.session.on("BalancesChanged",o),this.session.on("Welcome",o),this.
session.on("second",()=>--i===0&&o())];return o(),()=>a.forEach(d=>d())}read(t,e,n){return Ve(s=>this.
session.call("ReadDocument",{collection:t,name:e,owner:n,start:s},"DocumentRead"))}list(t){return Ye(
e=>this.session.call("ListDocuments",{collection:t,afterName:e},"DocumentsListed"))}async write(t,e,n,s=D){
let i=I(n),o=Array.from({length:Math.max(1,Math.ceil(i.length/fe))},(a,d)=>({collection:t,name:e,expectedVersion:s,
totalBytes:i.length,start:d*fe,part:i.slice(d*fe,(d+1)*fe)}));return(await this.session.write("Write\
Document",o,"DocumentWritten")).version}async delete(t,e,n=D){await this.session.write("DeleteDocume\
nt",[{collection:t,name:e,expectedVersion:n}],"DocumentWritten")}async rating(t,e){let n=await this.
read("ratings",t,e);return n&&JSON.parse(n.text)}};var ot=50,dn=32,un=6e4,cn=["INVITE","ACCEPT","KICK","SET_RANK","DESCRIBE","CHAT","DEPOSIT","WITHDRAW",
"WRITE_DOCUMENTS","READ_AUDIT"],at=r=>cn.filter((t,e)=>r>>e&1);function mn(r){return[...r.replace(/[\u200C\u200D]/g,
"")].map(t=>t==="\u0131"?t:t.toLowerCase().toUpperCase().toLowerCase()).join("").normalize("NFKC")}var be=class extends p{membership;#e;#t=new Map;constructor(t){
super(),this.#e=t,t.on("GuildMembership",({guildId:e,rank:n,permissions:s})=>this.emit("membership",
this.membership=e==="0"?void 0:{guildId:e,rank:n,permissions:at(s)})),t.on("GuildChanged",e=>this.emit(
"change",e)),t.on("GuildOfferChanged",e=>this.emit("offer",e)),t.on("GuildStatesChanged",({members:e})=>e.
forEach(({accountId:n,state:s})=>this.emit("memberState",n,s))),t.on("GuildTransferEnded",e=>e.code===
"NONE"?this.#o(e).resolve():this.#o(e).reject(new m(e.code))),t.on("userGone",e=>{this.membership=void 0,
this.#t.forEach(n=>n.reject(T(e)))})}async create(t,e="BY_APPLICATION"){return(await this.#e.request(
"NameGuild",{name:t,admission:e})).guildId}async rename(t){await this.#e.request("NameGuild",{guildId:this.#n,
name:t})}async describe(t,e){await this.#e.request("DescribeGuild",{guildId:this.#n,description:t,admission:e})}async defineRank(t,e,n){
let s=n.map(i=>({permission:i}));await this.#e.request("DefineGuildRank",{guildId:this.#n,rank:t,name:e,
permissions:s})}removeRank(t){return this.#s("REMOVE_RANK",{rank:t})}setRank(t,e){return this.#s("SE\
T_RANK",{accountId:t,rank:e})}kick(t,e=""){return this.#s("KICK",{accountId:t,reason:e})}invite(t){return this.#s(
"INVITE",{accountId:t})}withdrawInvitation(t){return this.#s("WITHDRAW_INVITATION",{accountId:t})}answerInvitation(t,e){
return this.#s(e?"ACCEPT_INVITATION":"DECLINE_INVITATION",{guildId:t})}apply(t){return this.#s("APPL\
Y",{guildId:t})}withdrawApplication(t){return this.#s("WITHDRAW_APPLICATION",{guildId:t})}answerApplication(t,e){
return this.#s(e?"ACCEPT_APPLICATION":"REJECT_APPLICATION",{accountId:t})}passLead(t){return this.#s(
"PASS_LEAD",{accountId:t})}leave(){return this.#s("LEAVE",{})}disband(){return this.#s("DISBAND",{})}deposit(t,e){
return this.#r("DEPOSIT",t,e)}withdraw(t,e){return this.#r("WITHDRAW",t,e)}async search(t,e="0 0"){let[
n,s]=e.split(" "),i=b(I(mn(t)).subarray(0,dn)).replace(/\uFFFD$/,""),o=await this.#e.call("FindGuild\
s",{prefix:i,afterKey:n,afterGuildId:s,guildsMax:ot},"GuildsFound"),a=o.afterGuildId==="0"?void 0:`${o.
afterKey} ${o.afterGuildId}`;return{items:o.guilds,next:a}}async roster(t,e="0"){let n=await this.#e.
call("FindGuildRoster",{guildId:t??this.#n,afterNumber:Number(e),membersMax:ot},"GuildRosterFound"),
s=n.ranks.map(({name:i,permissions:o})=>({name:i,permissions:at(o)}));return{...n,ranks:s,next:n.afterNumber?
String(n.afterNumber):void 0}}async offers(t,e){let n=e==="guild"?this.#n:"0";return(await this.#e.call(
"FindGuildOffers",{guildId:n,kind:t},"GuildOffersFound")).offers}async audit(t="0"){let e=await this.#e.
call("ReadGuildAudit",{guildId:this.#n,beforeNumber:Number(t)},"GuildAuditRead");return{items:e.entries.
map(({storedMs:s,change:i})=>{let o=L(i);return{...o,timeMs:o.timeMs||s}}),next:e.beforeNumber?String(
e.beforeNumber):void 0}}async balances(){return Be(await this.#e.call("ReadGuildBalances",{guildId:this.#n},
"BalancesRead"))}read(t){return Ve(()=>this.#e.call("ReadGuildDocument",{guildId:this.#n,name:t},"Do\
cumentRead"))}documents(){return Ye(t=>this.#e.call("ListGuildDocuments",{guildId:this.#n,afterName:t},
"DocumentsListed"))}write(t,e,n=D){return this.#i({name:t,contents:e,expectedVersion:n})}async delete(t,e=D){
await this.#i({name:t,isDeleted:!0,expectedVersion:e})}get#n(){if(!this.membership)throw new m("GUIL\
D_REQUIRED");return this.membership.guildId}async#s(t,e){await this.#e.request("ChangeGuild",{...e,guildId:e.
guildId??this.#n,action:t})}async#i(t){let e={...t,guildId:this.#n};return(await this.#e.write("Writ\
eGuildDocument",[e],"DocumentWritten")).version}async#r(t,e,n){let s=this.#o(await this.#e.request("\
TransferGuildAsset",{guildId:this.#n,action:t,asset:e,amount:n})),i=setTimeout(()=>s.reject(T(new m(
"CALL_TIMED_OUT"))),un);await s.promise.finally(()=>{clearTimeout(i),this.#t.forEach((o,a)=>o===s&&this.#t.
delete(a))})}#o({guildId:t,revision:e}){let n=this.#t.get(`${t} ${e}`)??new E;return this.#t.set(`${t}\
 ${e}`,n),n}};var Ee=class{constructor(t){this.session=t}session;async list(){return(await this.session.call("List\
Leaderboards",{},"LeaderboardsListed")).boards}async read(t,e={}){let{view:n="TOP",entriesMax:s=20}=e,
i=await this.session.call("ReadLeaderboard",{...e,board:t,view:n,entriesMax:s},"LeaderboardRead");return{
...i,entries:i.entries.map(o=>({...o,value:Number(o.value)}))}}};var ln=/^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})$/i;function dt(r){let t=[];for(let e of r){
let[n,s]=[hn(e),t.at(-1)],i=(e.match(/\w\w/g)??[]).map(o=>parseInt(o,16));Array.isArray(s)&&s[0]===n?
s.push(...i):t.push(n?[n,...i]:e)}return t.map(e=>typeof e=="string"?e:Uint8Array.from(e))}function hn(r){
let t=r===r.toLowerCase();return!ln.test(r)||!t&&r!==r.toUpperCase()?0:248|(t?0:1)|(r.includes("-")?
0:2)}var pn=896;function W(r){let t=ut(r,!1);return t.length<=pn?t:ut(r,!0)}function ut({attributes:r={},
latencies:t={},blocked:e=[],joinData:n},s){let i=d=>(s?dt(d):d).map(u=>({text:u})),o=d=>Object.entries(
d).map(([u,c])=>({text:u,number:c})),a=Object.entries(r).map(([d,u])=>typeof u=="string"?{name:d,kind:"\
STRING",values:[{text:u}]}:typeof u=="number"?{name:d,kind:"NUMBER",values:[{number:u}]}:Array.isArray(
u)?{name:d,kind:s?"PACKED_STRING_LIST":"STRING_LIST",values:i(u)}:{name:d,kind:"STRING_NUMBER_MAP",values:o(
u)});return a.push({kind:"LATENCIES",values:o(t)}),a.push({kind:"BLOCKED_PLAYERS",values:i(e)}),y("T\
icketAttributes",{attributes:a.filter(d=>d.name||d.values?.length),joinData:n})}var Ie=class extends p{constructor(e,n){
super();this.versions=n;this.#e=e,e.on("Welcome",()=>this.#r()),e.on("second",()=>this.#d()),e.on("R\
esync",()=>this.#t&&Object.assign(this.#t,{mayHaveMissedEnd:!0})),e.on("TicketRestored",s=>this.#t||
this.#n(s)),e.on("TicketStatus",s=>this.#a(s)),e.on("MatchFound",s=>this.emit("found",s)),e.on("Tick\
etEnded",s=>this.#o(s.eventSeq)&&this.#i(s)),e.on("userGone",({code:s,message:i})=>this.#u(s,i)),e.on(
"seat",()=>{this.#o(e.eventSeq)&&(this.#t?.outcome.resolve(),this.#t=void 0)})}versions;#e;#t;get queues(){
return this.#t?.values.queues?.map(({queue:e})=>e??"")??[]}cancel(){this.#t?.isHeld?this.#u("TICKET_\
CANCELLED",""):this.#t&&(this.#t.isCancelled=!0,this.#d())}answer(e){this.#t?.proposedMatchId&&(this.#t.
answer=e,this.#d())}submit(e,n,s,i=[],o=_()){if(this.#e.state==="closed"||this.#t)throw new m(this.#t?
"TICKET_OPEN":"NOT_LOGGED_IN");let a={ticketId:o,attributes:n,eventSeq:this.#e.eventSeq,queues:e.map(
d=>({queue:d})),party:i.map(d=>({userId:d}))};return y("SubmitTicket",a),this.#n(a,s)}follow(e,n,s,i){
this.#t?.values.ticketId!==i&&(this.#u("TICKET_CANCELLED","The party has submitted another ticket"),
this.submit(e,n,void 0,s,i))}#n(e,n){let s=new E;return this.#s({values:{...e},outcome:s,game:n,attempts:1},
n?this.versions.check(n):void 0),s.promise}#s(e,n){this.#t=e,e.isHeld=!!n,n?.then(()=>this.#t===e&&this.#s(
e),({code:s,message:i})=>this.#t===e&&this.#u(s,i)),this.#d()}#i({eventSeq:e,code:n,text:s}){let{values:{
queues:i,attributes:o},outcome:a,game:d,attempts:u,isCancelled:c}=this.#t;if(n==="CLIENT_OUTDATED"&&
d&&!c){let l={ticketId:_(),eventSeq:e,queues:i,attributes:o};this.#s({values:l,outcome:a,game:d,attempts:u+
1},this.versions.recover(d,new m(n,s),u))}else this.#u(n,s)}#r(){this.#t&&(Object.assign(this.#t,{isConfirmed:!1,
proposedMatchId:void 0,answer:void 0}),this.#d())}#o(e){return e>(this.#t?.values.eventSeq??1/0)}#a(e){
let{ticketId:n,state:s,code:i,createdMs:o,proof:a,matchId:d,ticketEpoch:u}=e,c=this.#t;if(!(!c||n!==
c.values.ticketId)){if(s!=="REFUSED"){let l=s==="PROPOSED"?d:void 0,h=l===c.proposedMatchId?c.answer:
void 0;Object.assign(c,{isConfirmed:!0,mayHaveMissedEnd:!1,proposedMatchId:l,answer:h}),Object.assign(
c.values,{createdMs:o,proof:a})}else i==="TICKET_STALE"&&c.mayHaveMissedEnd&&u<=this.#e.eventSeq&&this.#u(
i,"");this.emit("status",e)}}#u(e,n){let s=this.#t;if(s){let i=new m(e,n);this.#t=void 0,s.outcome.reject(
i),this.emit("ended",i)}}#d(){let e=this.#t;e?.isCancelled?this.#e.send("CancelTicket",e.values):e&&
!e.isConfirmed&&!e.isHeld?this.#e.send("SubmitTicket",e.values):e?.answer!==void 0&&this.#e.send("An\
swerMatch",{matchId:e.proposedMatchId,isAccepted:e.answer})}};var ye=class extends p{constructor(e,n,s){super();this.tickets=s;this.#e=e,this.rooms=new he(n,!0),e.
on("Welcome",({eventSeq:i})=>this.#s=i),e.on("PartyMembersNamed",({members:i})=>this.#t=i),e.on("Par\
tyChanged",i=>this.#o(i)),e.on("PartyInvitationsChanged",i=>this.emit("invitations",this.invitations=
i.invitations)),e.on("userGone",()=>{this.invitations.length>0&&this.emit("invitations",this.invitations=
[]),this.current&&this.emit("change",this.current=void 0,{change:"GONE",userId:"0",refusal:"NONE"})})}tickets;current;invitations=[];rooms;#e;#t=[];#n=W(
{});#s=0;#i="0";async create(e={}){await this.#e.request("CreateParty",e)}async invite(e){await this.#e.
request("InviteToParty",e)}async accept(e){await this.#e.request("AnswerPartyInvitation",{partyId:e,
isAccepted:!0})}async decline(e){await this.#e.request("AnswerPartyInvitation",{partyId:e,isAccepted:!1})}async joinByCode(e){
await this.#e.request("JoinParty",{code:Ke(e)})}withdraw(e){return this.#r("WITHDRAW",e)}leave(){return this.#r(
"LEAVE")}kick(e){return this.#r("KICK",e)}promote(e){return this.#r("PROMOTE",e)}setReady(e){return this.#r(
e?"READY":"NOT_READY")}setOpen(e){return this.#r(e?"OPEN":"CLOSE")}async share(e){await this.#e.request(
"ShareWithParty",{shared:e})}prepareTicket(e){this.#n=W(e)}async submitTicket(...e){await this.#e.request(
"SubmitPartyTicket",{queues:e.map(n=>({queue:n}))})}cancelTicket(){return this.#r("CANCEL_TICKET")}async#r(e,n){
await this.#e.request("ChangeParty",{action:e,userId:n})}#o(e){let{partyId:n,leaderId:s,sizeMax:i,needsReady:o,
code:a,shared:d,ticketId:u,change:c,userId:l,refusal:h}=e,g=e.members.flatMap(N=>this.#t.filter(U=>U.
userId===N.userId).map(U=>({...U,...N})));if(g.length<e.members.length)return;let f=e.queues.map(({queue:N})=>N),
C=e.invited.map(N=>N.userId);if(this.current=g.length===0?void 0:{id:n,leaderId:s,members:g,invited:C,
sizeMax:i,needsReady:o,code:a,queues:f,shared:d},this.current&&f.length>0&&u!==this.#i&&e.eventSeq>this.#s){
this.#i=u;let N=g.length>1?g.map(U=>U.userId):[];this.tickets.follow(f,this.#n,N,u)}this.emit("chang\
e",this.current,{change:c,userId:l,refusal:h})}};var j=new WeakMap,He,fn=0;function gn(r,t){return(j.get(r)??0)>>>4===(j.get(t)??0)>>>4}function ct(r){
let t=He=[];try{return[r(),t]}finally{He=void 0}}var B=class r extends Map{#e=++fn;#t=0;#n=[];#s;#i=0;with(t){
let e=new r;e.#t=this.#e,e.#n=[...t.keys()];let n=t.size+(this.#s?super.size:0);return this.size<=128||
n**2>2*this.size*Math.max(1,t.size)?(this.forEach((s,i)=>e.set(i,s)),t.forEach((s,i)=>s===void 0?e.delete(
i):e.set(i,s)),e):(e.#s=this.#s??this,e.#i=this.size,this.#s&&super.forEach((s,i)=>e.set(i,s)),t.forEach(
(s,i)=>{e.#i+=+(s!==void 0)-Number(this.has(i)),e.set(i,s)}),e)}idsChangedSince(t){return#e in t&&t.#e===
this.#t?this.#n:void 0}get size(){return this.#s?this.#i:super.size}get(t){let e=this.#r(t);return He?.
push(j.get(e)??0),e}has(t){return this.#r(t)!==void 0}#r(t){return this.#s&&!super.has(t)?this.#s.#r(
t):super.get(t)}forEach(t,e){this.#s?.forEach((n,s)=>{let i=super.has(s)?super.get(s):n;i!==void 0&&
t.call(e,i,s,this)}),super.forEach((n,s)=>{n!==void 0&&!this.#s?.has(s)&&t.call(e,n,s,this)})}entries(){
return this.#s?this.#o((t,e)=>[e,t]):super.entries()}keys(){return this.#s?this.#o((t,e)=>e):super.keys()}values(){
return this.#s?this.#o(t=>t):super.values()}[Symbol.iterator](){return this.entries()}#o(t){let e=[];
return this.forEach((n,s)=>e.push(t(n,s))),e.values()}};function mt(r,t,e){let n=t===r?[]:t instanceof
B?t.idsChangedSince(r):void 0,s=i=>r.has(i)&&t.has(i)&&gn(r.get(i),t.get(i));for(let i of n??r.keys())
r.has(i)&&!s(i)&&e.remove?.(r.get(i),i);for(let i of n??t.keys()){let[o,a]=[r.get(i),t.get(i)];t.has(
i)&&!s(i)?e.add?.(a,i):t.has(i)&&a!==o&&e.change?.(a,i,o)}}var O=class{constructor(t){this.values=t}values;changed=[];earlier=[];set(t,e){this.values[t]!==e&&(this.
changed.push(t),this.earlier.push(this.values[t]),this.values[t]=e)}indexFrom(t){let[e,n]=[0,this.changed.
length];for(;e<n;){let s=e+n>>1;this.changed[s]<t?e=s+1:n=s}return e}isChanged(t,e=1){return this.changed[this.
indexFrom(t)]<t+e}earlierAt(t){let e=this.indexFrom(t);return this.changed[e]===t?this.earlier[e]:this.
values[t]}changedElements(t,e,n){let s=[];for(let i=this.indexFrom(t);this.changed[i]<t+n*e;i++){let o=Math.
floor((this.changed[i]-t)/e);o!==s.at(-1)&&s.push(o)}return s}};var S=new DataView(new ArrayBuffer(8));function A(r,t,e,n){if(n!==void 0&&!t.isChanged(e,r.slots))return n;
let s=r.element;switch(r.kind){case"list":return En(r,t,e,n);case"dict":return In(r,t,e,n);case"map":
return yn(r,t,e,n);case"entities":return Sn(r,t,e,n);case"record":return ht({},r,t,e,n);case"union":
return bn(r,t,e,n);case"blank":return lt(s);case"optional":case"hidden":return t.values[e]?A(s,t,e+1,
t.isChanged(e)?void 0:n):r.showsZero?lt(s):r.kind==="optional"?null:void 0;default:return An(r,t.values,
e)}}function lt(r){return A(r,new O(new Int32Array(r.slots)),0)}function ht(r,t,e,n,s){return t.members.
forEach((i,o)=>{let a=A(i.shape,e,n+i.offset,s&&Object.hasOwn(s,o)?s[o]:void 0);a!==void 0&&(r[o]=a)}),
r}function bn(r,t,e,n){let s=[...r.members],[i,{shape:{element:o},offset:a}]=s.find(([,d])=>t.values[e+
d.offset])??s[0];return ht({$type:i},o,t,e+a+1,n?.$type===i?n:void 0)}function En(r,t,e,n=[]){let s=n.
slice(0,t.values[e]),i=o=>A(r.element,t,de(r,e,o),n[o]);for(t.changedElements(e+1,r.stride,s.length).
forEach(o=>s[o]=i(o));s.length<t.values[e];)s.push(i(s.length));return s}function In(r,t,e,n){let[s,
i]=r.element.members.values();return new Map(Array.from({length:t.values[e]},(o,a)=>{let d=de(r,e,a),
u=A(s.shape,t,d),c=a<t.earlierAt(e)&&!t.isChanged(d,s.shape.slots)&&n?.size===t.earlierAt(e);return[
u,A(i.shape,t,d+i.offset,c?n?.get(u):void 0)]}))}function yn(r,t,e,n){let s=t.changedElements(e,r.stride,
r.max),i=n&&!s.some(a=>t.isChanged(e+a*r.stride)),o=new Map(i?n:[]);for(let a of i?s:Array(r.max).keys()){
let d=e+a*r.stride,u=t.values[d]-1;u>=0&&o.set(u,A(r.element,t,d+1,t.isChanged(d)?void 0:n?.get(u)))}
return o}function Sn(r,t,e,n){let s=new Map;for(let i of n?t.changedElements(e,r.stride,r.max):Array(
r.max).keys()){let[o,a]=[e+i*r.stride,e+(i+1)*r.stride-1],[d,u]=[t.values[o]-1,n?t.earlierAt(o)-1:-1];
if(u>=0&&!s.has(u)&&s.set(u,void 0),d>=0){let c=A(r.element,t,o+1,d===u&&!t.isChanged(a)?n?.get(d):void 0);
s.set(d,c),c instanceof Object&&j.set(c,t.values[a])}}return(n??new B).with(s)}function An({kind:r,names:t},e,n){
switch(S.setInt32(0,e[n],!0),S.setInt32(4,e[n+1]??0,!0),r){case"bool":return e[n]!==0;case"float":return S.
getFloat32(0,!0);case"long":return S.getBigInt64(0,!0);case"double":return S.getFloat64(0,!0);case"e\
num":return t[e[n]];case"text":return b(Uint8Array.from({length:e[n]},(s,i)=>e[n+1+(i>>2)]>>8*i));default:
return e[n]}}function Se(r,t,e,n,s){let{kind:i,element:o,min:a,max:d}=r,u=(c,l)=>{if(!c)throw new RangeError(
`${s} must be ${l}, not ${String(t)}`)};if(i!=="blank")if(i==="record"){let c=t??{};u(typeof c=="obj\
ect"&&Object.keys(c).every(l=>r.members.has(l)),`an object with ${[...r.members.keys()].join(", ")||
"no fields"}`),r.members.forEach((l,h)=>Se(l.shape,c[h],e,n+l.offset,`${s}.${h}`))}else if(o){let c=t??
[];u(Array.isArray(c)&&c.length<=d,`an array of at most ${d}`),e[n]=c.length,c.forEach((l,h)=>Se(o,l,
e,de(r,n,h),s))}else if(i==="text"){let c=I(String(t??""));u(typeof(t??"")=="string"&&c.length<=d,`a\
 string of at most ${d} bytes`),e[n]=c.length,c.forEach((l,h)=>e[n+1+(h>>2)]|=l<<8*h)}else if(i==="e\
num"||i==="bool"){let c=i==="bool"?[!1,!0]:r.names;e[n]=c.indexOf(t===void 0?c[0]:t),u(e[n]>=0,c.join(
" or "))}else{let c=t??Math.max(a,Math.min(0,d));u(i==="long"?Nn(c):Number.isFinite(c)&&(i==="double"||
c>=a&&c<=d&&(i==="float"||Number.isInteger(c))),i==="long"||i==="double"?`a ${i}`:`${i} ${a} to ${d}`),
Tn(i,c,e,n)}}function Nn(r){return typeof r=="bigint"?BigInt.asIntN(64,r)===r:Number.isSafeInteger(r)}
function Tn(r,t,e,n){switch(r){case"long":S.setBigInt64(0,BigInt(t),!0);break;case"double":S.setFloat64(
0,t,!0);break;case"float":S.setFloat32(0,t,!0);break;default:S.setInt32(0,t,!0)}e[n]=S.getInt32(0,!0),
(r==="long"||r==="double")&&(e[n+1]=S.getInt32(4,!0))}var V=63,$e=32,pt=80,Rn=/^record 3 state - format2-for-a-newer-SDK (\d+)/,On=245,Mn=0,ft=1,Cn=2,gt=128,
_n=127,P=class{constructor(t,e){this.bytes=t;this.at=e}bytes;at;varint(){let t=0;for(let e=0,n=128;n>=
128;e+=7)n=this.bytes[this.at++]??0,t|=(n&127)<<e;return t}runs(t){for(let e=0;this.at<this.bytes.length;){
let[n,s]=[this.varint(),this.bytes[this.at++]];if(s===0)return n;e+=n;for(let i=s;i>0;i--){let o=this.
varint();t(e++,o>>>1^-(o&1))}}return 0}};function Y(r){return r>>>7?[r&127|128,...Y(r>>>7)]:[r]}var Ae=class{constructor(t){
this.listener=t}listener;shape;state;tick=0;#e=new O(new Int32Array(0));#t=0;#n=!1;#s=[];#i=0;#r=[0,
1].map(()=>({tick:0,base:0,count:0,parts:[]}));#o=[];#a=[];get isAckDue(){return this.#n||this.tick!==
this.#t}onState(t,e){return t>=V&&t<pt?this.#d(t,e):t>=$e&&this.#c(t,new P(e,0)),t>=$e}onEvent(t,e){
let[n,s]=t;if(n!==On)this.#a.push({tick:-1,deliver:()=>e?.()});else if(s!==Mn){let i=s===ft?0:new P(
t,2).runs(()=>{});this.#a.push({tick:i,deliver:()=>this.#u(s,t)})}else this.shape?this.#c($e,new P(t,
2)):this.#o.push(t);this.release()}release(t=this.shape?this.tick:-1){for(;this.#a.length>0&&this.#a[0].
tick<=t;)this.#a.shift()?.deliver()}#u(t,e){if(t===ft)this.listener.onEvent("InputRefused",{reason:b(
e.subarray(2))});else if(this.shape){let[n,{shape:s}]=[...this.shape.events.members][t-Cn],i=new Int32Array(
s.slots);new P(e,2).runs((o,a)=>i[o]=a),this.listener.onEvent(n,A(s,new O(i),0))}}input(t,e,n=0){let s=[
...this.shape?.inputs.members??[]],i=s.findIndex(([a])=>a===t)+1;if(t!==void 0&&i===0)throw new RangeError(
`the game has no input ${t}`);let o=[i,...Y(this.tick),...Y(n)];if(t!==void 0){let{shape:a}=s[i-1][1],
d=new Int32Array(a.slots);Se(a,e,d,0,t);let u=0,c=-1;d.forEach((l,h)=>{l!==0&&((c<0||h!==u||o[c]===_n)&&
(c=o.push(...Y(h-u),0)-1),o[c]++,o.push(...Y(l<<1^l>>31)),u=h+1)})}return this.#t=this.tick,this.#n=
!1,Uint8Array.from(o)}#d(t,e){if(this.shape)return;let n=t===V?b(e):"";this.#i||=Number(Rn.exec(n)?.[1]??
0),t>V&&(this.#s[t-V-1]=e),this.#i>0&&(n=this.#s.filter(Boolean).length===this.#i?b(Uint8Array.from(
this.#s.splice(0).flatMap(i=>[...i]))):""),n&&(this.shape=v(n),this.#e=new O(new Int32Array(this.shape.
state.slots)),this.listener.onShape(this.shape),this.#o.splice(0).forEach(s=>this.onEvent(s)),this.#m())}#c(t,e){
let n=e.bytes[e.at++],s=e.varint(),i=s-e.varint(),o=this.#r[+(i>0)];if(s<=this.tick||s<o.tick)return;
(s!==o.tick||i!==o.base)&&Object.assign(o,{tick:s,base:i,count:0,parts:[]});let a=t<V?n&~gt:t-pt;o.parts[a]=
e,o.count=n&gt?a+1:o.count,this.#n||=i>this.tick,this.#m()}#m(){for(let{tick:t,base:e,count:n,parts:s}of this.#r)
if(this.shape&&n>0&&e<=this.tick&&t>this.tick&&s.filter(Boolean).length===n){let i=this.#e=new O(this.#e.
values),o=e===0?new Int32Array(i.values.length):void 0;s.splice(0).forEach(a=>a.runs((d,u)=>o?o[d]=u:
i.set(d,u))),o?.forEach((a,d)=>i.set(d,a)),this.state=A(this.shape.state,i,0,this.state),this.tick=t,
this.listener.onState(this.state,t)}this.release()}};var bt=64,wn=3,Ln=.02,Ne=class{constructor(t){this.ticksPerMs=t}ticksPerMs;#e=[];#t=-1/0;add(t,e,n){
let s=t-n*this.ticksPerMs;this.#t=s>this.#t||this.#t-s>bt?s:this.#t+(s-this.#t)*Ln,this.#e=[...this.#e.
slice(1-bt),{tick:t,state:e}]}tickAt(t){return t*this.ticksPerMs+this.#t}valueAt(t,e){let n=this.#e.
findIndex(f=>f.tick>t),s=this.#e.at(n),i=n>0?this.#e[n-1]:s;if(!i||!s)return;let[[o,a],[d,u],[c,l]]=[
i,s,this.#e[this.#e.length-1]].map(({state:f})=>ct(()=>e(f))),h=f=>f.map(C=>C>>>4).join();if(c!==void 0&&
h(u)!==h(l))return c;let g=Math.min(s.tick-i.tick,wn);return o===void 0||d===void 0||g===0||h(a)!==h(
u)?d??o:a.join()!==u.join()?o:d-(d-o)*Math.min(1,(s.tick-t)/g)}};var Et=4096,kn=250,Je=class extends p{constructor(e){super();this.seat=e}seat;states=new Map;send(e){
let n=I(e).slice();if(n.length>Et)throw new RangeError(`an input has at most ${Et} bytes, not ${n.length}`);
return this.seat.add(n)}},Te=class extends p{raw;closed;delayMs=0;#e;#t;#n=new E;#s=new Ae({onShape:()=>this.#p(),
onState:(t,e)=>this.#l(t,e),onEvent:(t,e)=>this.#I(t,e)});#i;#r;#o=1/0;#a=0;#u=!1;#d=[];#c=[];constructor(t,e){
super(),this.#e=t,this.#t=e,this.raw=new Je(e),this.closed=new Promise(n=>e.on("closed",({reason:s,text:i})=>{
this.#n.reject(new m("NOT_SEATED",i||`The seat was closed: ${s}`)),this.#u=!0,this.#s.release(1/0),this.#g(
()=>n({reason:s,text:i})),this.#b()})),e.on("output",n=>this.#h(n)),e.on("state",n=>this.#h(n)),e.on(
"poll",()=>this.#f())}get id(){return this.#t.instanceId}get game(){return this.#t.gameType}get seat(){
return this.#t.index}get seatsMax(){return this.#t.seatsMax}get isSpectator(){return this.#t.isSpectator}get code(){
return this.#t.code}get state(){return this.#s.state}get inputsPending(){return this.#t.inputs.length}get tick(){
return this.#s.tick}async as(t){let e=this;if((typeof t=="string"?t:t.name)!==this.game)throw new m(
"TYPES_MISMATCH",`The room is of the game ${this.game}`);return e.#m(t),this.#i&&typeof t!="string"&&
await this.#n.promise,this.#b(),e}send(t,e){this.#a=performance.now();let n=Math.max(0,Math.round(this.
tick-this.#o));return this.#t.add(this.#s.input(t,e,n),{name:t,values:e})}watch(t,e){let n=new Map,s=()=>mt(
n,n=t(this.state),e);return s(),this.on("state",s)}smooth(t){return this.#o=this.#r?.tickAt(performance.
now()-this.delayMs)??1/0,this.#r?.valueAt(this.#o,t)}predict(t,e){return this.#t.inputs.reduce((n,{note:s})=>{
let{name:i,values:o}=s??{};return n===void 0?n:e[i]?.(n,o)??n},t(this.state))}async leave(){this.#e.
seat===this.#t&&(this.#t.isLeaving=!0,await this.#e.request("Leave",{instanceId:this.id}).catch(t=>{
if(this.#e.seat===this.#t)throw this.#t.isLeaving=!1,t}))}#m(t){let e=this.#d;this.#d=void 0,e&&typeof t!=
"string"&&(this.#i=t,this.delayMs=2e3/t.ticksPerSecond,this.#r=new Ne(t.ticksPerSecond/1e3)),e?.forEach(
n=>this.#h(n)),this.#s.release(this.#u?1/0:void 0)}#p(){let t=this.#s.shape,e=this.#i&&v(this.#i.shape),
n=t&&e&&ue(e,t);n&&this.#n.reject(new m("TYPES_MISMATCH",`${n}; generate the types of ${this.game} a\
gain`))}#l(t,e){this.#r?.add(e,t,performance.now()),this.#n.resolve(this),this.#c||this.#I("state",t,
e)}#h(t){let{payload:e,tick:n}=t;if(this.#d)this.#d=this.#d.filter(s=>!("key"in s&&"key"in t&&s.key===
t.key)),this.#d.push(t);else if(t.message==="Output"){let s=()=>this.#g(()=>this.raw.emit("event",e,
n));this.#i?this.#s.onEvent(e,s):s()}else(!this.#i||!this.#s.onState(t.key,e))&&(this.raw.states.set(
t.key,e),this.#g(()=>this.raw.emit("state",t.key,e,n)))}#f(){this.#s.isAckDue&&!this.isSpectator&&performance.
now()-this.#a>=kn&&this.#t.inputs.length===0&&(this.#a=performance.now(),this.#t.add(this.#s.input()))}#I(t,...e){
this.#g(()=>this.emit(t,...e))}#g(t){this.#c?this.#c.push(t):t()}#b(){setTimeout(()=>{let t=this.#c;
this.#c=void 0,t?.forEach(e=>e())})}};var It=1e4,Dn=3,yt=50,Pn=2e3,Un=8,xn=1e3,Re=class{isAttached=!1;failures=0;nodes;roundTripMs=0;#e;#t;#n;#s;#i;#r;#o;#a=It;#u=[];constructor(t,e,n){
this.nodes=t.map(s=>({nodeId:0,url:s})),this.#n=t[Math.floor(Math.random()*t.length)],this.#t=e,this.#e=
n}get serverMs(){let t=[...this.#u].sort((e,n)=>e.roundTripMs-n.roundTripMs)[0];return t?performance.
now()+t.offsetMs:Date.now()}connect(){let t=!1,e=()=>this.#e.onLoss(t?"NONE":"CONNECTION_FAILED",t?"\
The connection was lost":`Cannot connect to ${this.#n}: the node is down, or its TLS does not match`);
this.#s=Object.assign(new this.#t(this.#n),{binaryType:"arraybuffer",onopen:()=>{t=!0,this.enter(y("\
CheckIn",{sdkVersion:1})),this.#e.onOpen()},onmessage:n=>this.#d(L(new Uint8Array(n.data))),onerror:e,
onclose:e}),this.#l(It)}enter(t){this.#s?.readyState===this.#t.OPEN&&this.#s.send(t)}send(t,e){this.
isAttached&&this.enter(y(t,e))}reconnect(t){let e=this.nodes.filter(({url:o})=>o!==this.#n),n=e.find(
({nodeId:o})=>o===this.#i?.nodeId)??e[Math.floor(Math.random()*e.length)],s=this.isAttached?t==="NOD\
E_STOPPING"?xn:yt:Math.min(Pn,yt*2**this.failures++),i=this.#i?.delayMs??s*(this.isAttached?Math.random():
(1+Math.random())/2);this.#n=n&&(t!=="NONE"||!this.isAttached)?n.url:this.#n,this.#i=void 0,this.close(),
this.#r=setTimeout(()=>this.connect(),i)}close(){if(clearTimeout(this.#r),clearInterval(this.#o),this.#s){
let t=()=>{};Object.assign(this.#s,{onopen:null,onmessage:null,onerror:t,onclose:null}).close()}this.#s=
void 0,this.isAttached=!1}#d(t){switch(t?.message){case"SessionNodes":this.#c(t);break;case"MoveToNo\
de":this.#i=t;break;case"Welcome":this.#m(t);break;case"SessionHeartbeat":this.#p(t);break}this.#l(this.#a),
t&&this.#e.onMessage(t)}#c({nodes:t,webSocketUrls:e}){let n=i=>/^wss:/i.test(i),s=t.map(({nodeId:i,host:o,
webSocketPort:a})=>({nodeId:i,url:e.find(d=>d.nodeId===i)?.url??`ws://${o.includes(":")?`[${o}]`:o}:${a}\
/`})).filter(({url:i})=>n(i)||!n(this.#n));this.nodes=s.length>0?s:this.nodes}#m({heartbeatMs:t}){let e=()=>this.
send("PlayerHeartbeat",{clientNs:Math.ceil(performance.now()*1e3)});this.isAttached=!0,this.failures=
0,this.#a=Dn*t,this.#o=setInterval(e,t/2),e()}#p({clientNs:t,serverMs:e}){if(t>0){let n=this.roundTripMs=
Math.max(0,performance.now()-t/1e3),s=(e||Date.now())+n/2-performance.now();this.#u=[...this.#u.slice(
1-Un),{roundTripMs:n,offsetMs:s}]}}#l(t){this.#a=t,clearTimeout(this.#r),this.#r=setTimeout(()=>this.#e.
onLoss("NONE",`${this.#n} has sent nothing for ${t} ms`),t)}};var qn=8,Gn=["MASTER_UNAVAILABLE","REQUEST_PENDING","REQUESTS_TOO_MANY"],Oe=class{constructor(t){this.
transmit=t}transmit;#e=[];#t=0;get isAllSent(){return this.#e.every(({isSent:t})=>t)}add(t,e){let n=new E;
return this.#e.push({name:t,values:e,requestSeq:0,isSent:!1,reply:n}),this.send(),n.promise}send(){for(let t of this.#e.
slice(0,qn).filter(({isSent:e})=>!e)){let e=t.requestSeq||this.#t+1;if(!this.transmit(t.name,{...t.values,
requestSeq:e}))return;this.#t=Math.max(this.#t,e),Object.assign(t,{requestSeq:e,isSent:!0})}}onWelcome(t){
this.#t=Math.max(this.#t,t),this.#e.forEach(e=>e.isSent=e.requestSeq>0&&e.requestSeq<=t)}onReply(t){
let e=this.#e.find(({requestSeq:n})=>n>0&&n===t.requestSeq);e&&t.message==="Refused"&&!t.eventSeq&&Gn.
includes(t.code)?e.isSent=!1:e&&(this.#e=this.#e.filter(n=>n!==e),t.message==="Refused"?e.reply.reject(
new m(t.code,t.sentence)):e.reply.resolve(t),this.send())}onResync(t){let e=({requestSeq:s})=>s>0&&s<=
t,n=T(new m("REPLY_LOST","The request was applied, but its reply is lost"));this.#e.filter(e).forEach(
({reply:s})=>s.reject(n)),this.#e=this.#e.filter(s=>!e(s))}onUserGone(t){this.#t=0,this.#e.splice(0).
forEach(({requestSeq:e,reply:n})=>n.reject(e>0?T(t):t))}};var Fn=254,Kn=256,Wn=100,jn=100,Bn=1e3,Me=class extends p{instanceId;gameType;index;seatsMax;code;inputs=[];inputSeq=0;isLeaving=!1;#e;#t;#n=0;#s=0;#i=0;#r=!1;#o=0;#a=0;#u=-1/0;constructor(t,e){
super(),this.#e=t,this.#t=e.message==="SeatGranted",this.instanceId=e.instanceId,this.gameType=e.gameType,
this.index=e.seat,this.seatsMax=e.seatsMax,this.code="code"in e?e.code:""}get isSpectator(){return this.
index===Fn}add(t,e){return this.isSpectator||this.isLeaving||this.inputs.length===Kn?!1:(this.#a=this.
inputs.length===0?performance.now():this.#a,this.inputs.push({inputSeq:++this.inputSeq,payload:t,note:e}),
this.flush(),!0)}flush(){if(!this.#t)return this.inputs.length===0;for(let{inputSeq:t,payload:e}of this.
inputs.filter(n=>n.inputSeq>this.#i))this.#e.send("Input",{...this.#m(),ackedOutputSeq:this.#n,inputSeq:t,
payload:e});return this.#i=this.inputSeq,!0}onWelcome(){this.#i=0,this.#u=-1/0}poll(){this.inputs.length>
0&&performance.now()-Math.max(this.#a,this.#u)>Bn&&this.#c(),this.emit("poll"),this.#r&&performance.
now()-this.#o>=Wn&&this.#e.send("OutputAck",{...this.#m(),outputSeq:this.#n})}onPacket(t){if(t.message===
"Attached"&&!this.#t&&this.#d(t),!this.#t)return;let e=this.inputs.filter(({inputSeq:n})=>n>t.ackedInputSeq);
if(this.#a=e.length<this.inputs.length?performance.now():this.#a,this.inputs=e,this.#r=!0,t.message===
"Output"&&t.outputSeq===this.#n+1)this.#n++,this.emit("output",t);else if(t.message==="State"){let n=t.
stateSeq>this.#s&&t.previousStateSeq<=this.#s;this.#s=n?t.stateSeq:this.#s,this.emit("state",t)}else
t.message==="Attached"&&performance.now()-this.#u>=jn&&this.#c();this.poll()}#d({ackedInputSeq:t,ackedOutputSeq:e,
ackedStateSeq:n,code:s}){this.#t=!0,this.code=s,this.inputSeq+=t,this.inputs.forEach(i=>i.inputSeq+=
t),this.#n=e,this.#s=n}#c(){this.#i=0,this.#u=performance.now(),this.flush()}#m(){return this.#r=!1,
this.#o=performance.now(),{instanceId:this.instanceId,ackedStateSeq:this.#s,eventSeq:this.#e.eventSeq}}};var Vn=/^(LOGGED_OUT|KICKED|USER_MOVED|USERS_FULL|NAME_\w+|ACCOUNT_\w+|OWNER_DELETED|TLS_MISMATCH)$/,
Yn=4,At=100,Hn=1e3/At,$n=1e4,Ce=class extends p{constructor(e,n,s){super();this.login=s;this.connection=
new Re(e,n,{onOpen:()=>{this.#p()},onMessage:i=>this.#f(i),onLoss:(i,o)=>this.#E(i,o)}),this.connection.
connect(),this.#s=setInterval(()=>this.#h(),At)}login;state="reconnecting";userId="0";seat;connection;welcomed=new E;ended=new E;#e=_();#t=new Oe(
(e,n)=>this.#l(e,n));#n=new oe((e,n)=>this.#l(e,n));#s;#i=0;#r=0;#o=0;#a=0;#u=!0;#d=!1;#c;get eventSeq(){
return Math.max(this.#o,this.#a)}send(e,n){this.connection.send(e,n)}async request(e,n){return this.#m(
e,[n]),await this.#t.add(e,n)}async call(e,n,s){return this.#m(e,[n]),St(s,await this.#n.add(e,[n],!1))}async write(e,n,s){
if(this.#m(e,n),!this.login.accountId)throw new m("ACCOUNT_REQUIRED");let i={writer:this.#e,number:++this.#i};
return St(s,await this.#n.add(e,n.map(o=>({...o,...i})),!0))}nextId(){return this.#n.nextId()}interrupt(){
this.connection.isAttached&&this.#E("NONE","The connection was interrupted")}logout(){this.login.onLogout(),
this.#c??={isSent:!1,untilMs:performance.now()+$n},this.seat&&(this.seat.isLeaving=!0),this.#h()}end(e,n,s=0){
if(this.state!=="closed"){let i=new m(e,n,s);this.state="closed",clearInterval(this.#s),this.connection.
close(),this.#n.onClosed(i),this.#A(i),this.welcomed.reject(i),this.ended.resolve(i),this.emit("conn\
ection","closed",i)}}#m(e,n){if(this.state==="closed"||this.#c)throw new m("NOT_LOGGED_IN");n.forEach(
s=>y(e,s))}async#p(){let e=this.connection.failures;try{let n=await this.login.frame(this.#o,this.#n.
nextId());e===this.connection.failures&&!this.connection.isAttached&&this.connection.enter(n)}catch(n){
this.welcomed.reject(n),this.#E(this.userId==="0"?"LOGGED_OUT":"CONNECTION_FAILED",String(n))}}#l(e,n){
let s=e==="Logout"||e==="Leave"&&this.seat?.isLeaving?this.seat:void 0;if(!this.connection.isAttached||
s?.flush()===!1)return!1;let i=e==="Logout"&&this.login.tokenToEnd;return i&&this.connection.send("E\
ndToken",{callId:this.#n.nextId(),token:i}),this.connection.send(e,s?{...n,inputSeq:s.inputSeq}:n),!0}#h(){
if(this.seat?.poll(),this.#t.send(),this.#n.send(),++this.#r%Hn===0){let{call:e}=this.login;e&&(e.attempt=
(e.attempt??0)+1&127,this.connection.enter(y("LoginAccount",e))),this.emit("second")}this.#c&&performance.
now()>this.#c.untilMs?this.end("LOGGED_OUT","No session node has confirmed the logout"):this.#c&&!this.#c.
isSent&&this.#t.isAllSent&&(this.#c.isSent=this.#l("Logout",{}))}#f(e){if("eventSeq"in e&&e.eventSeq>
0&&e.message!=="Welcome"&&e.message!=="TicketRestored"){let i=e.eventSeq>this.#o;if(this.#o=Math.max(
this.#o,e.eventSeq),this.send("EventAck",{eventSeq:this.#o}),!i)return}this.#I(e),this.emit(e.message,
e),"requestSeq"in e&&e.message!=="Welcome"&&e.message!=="Resync"&&"eventSeq"in e&&this.#t.onReply(e);
let s="callId"in e?e.callId:"queryId"in e?e.queryId:0;s>0&&this.#n.onReply(s,e)}#I(e){switch(e.message){case"\
Welcome":return this.#g(e);case"Resync":return this.#N(e);case"Closing":return this.#E(e.code,e.sentence);case"\
Refused":return this.connection.isAttached?void 0:this.#E(e.code,e.sentence);case"AccountAccepted":return this.
login.onAccepted(e);case"NameChanged":return this.login.onRenamed(e.name);case"CallRefused":return this.#T(
e);case"SeatGranted":return e.eventSeq>this.#a?this.#b(e):void 0;case"SeatClosed":return e.eventSeq>
this.#a?this.#y(e):void 0;case"Attached":case"Output":case"State":return e.instanceId===this.seat?.instanceId?
this.seat.onPacket(e):void 0}}#g(e){this.userId!=="0"&&e.userId!==this.userId&&this.#A(new m("USER_U\
NKNOWN","The player was disconnected for longer than the grace time")),this.userId=e.userId,this.#d=
!1,this.login.onWelcome(e),this.#u&&(this.#u=!1,this.#a=e.eventSeq,(e.instanceId!==this.seat?.instanceId||
e.seat!==this.seat.index)&&this.#b(e)),this.#c&&(this.#c.isSent=!1),this.#t.onWelcome(e.requestSeq),
this.#n.onWelcome(),this.seat?.onWelcome(),this.state="online",this.#h(),this.welcomed.resolve(),this.
emit("connection","online",void 0)}#b(e){this.#S(),e.instanceId!=="0"&&(this.seat=new Me(this,e),this.
emit("seat",this.seat))}#y(e){let{seat:n}=this;n?.instanceId===e.instanceId&&(this.seat=void 0,n.isLeaving=
!0,n.emit("closed",e))}#S(){let e=this.seat?.instanceId??"";this.#y({message:"SeatClosed",requestSeq:0,
eventSeq:0,instanceId:e,reason:"USER_GONE",text:""})}#A(e){this.#S(),this.#u=!0,this.#o=0,this.#t.onUserGone(
e),this.emit("userGone",e)}#N({requestSeq:e,eventSeq:n}){this.#t.onResync(e),n>this.#a&&(this.#u=!0,
this.interrupt())}#T(e){e.callId!==this.login.call?.callId||G(e)||e.code==="ACCOUNTS_AWAY"&&this.userId!==
"0"&&!this.#d||(this.#d&&e.code!=="ACCOUNT_BANNED"?this.end("ACCOUNT_BANNED",""):this.login.dropToken(
e.code,Math.max(Date.now(),this.connection.serverMs))?this.#p():this.end(e.code,e.detail,e.untilMs))}#E(e,n){
let{connection:s}=this;if(this.login.onLoss(e),this.#d)return this.end("ACCOUNT_BANNED","");this.#d=
e==="ACCOUNT_BANNED"&&this.login.hasToken;let i=e==="KICKED"&&this.userId==="0"&&s.failures===0;Vn.test(
e)&&!i&&!this.#d||this.#c&&!this.login.hasKey||this.userId==="0"&&s.failures>=Yn*s.nodes.length?this.
end(e==="NONE"?"CONNECTION_FAILED":e,n):(s.reconnect(e),this.state==="online"&&(this.state="reconnec\
ting",this.emit("connection","reconnecting",new m(e,n))))}};function St(r,t){if(t.message!==r)throw new m(
"FRAME_MALFORMED",`The reply is ${t.message} instead of ${r}`);return t}async function Jn(r,t){let e=t.WebSocket??globalThis.WebSocket;if(!e||r.length===0)throw new TypeError(
e?"connect needs an address":"this runtime needs the option WebSocket");let n=new Ce([r].flat(),e,new ee(
t.auth,t.storage,t.storageKey??"muster")),s=new _e(n,t.games??[]);return await n.welcomed.promise,s}
var _e=class extends K{account;profiles;store;tickets;party;guild;friends;chat;leaderboards;closed;#e;#t;#n;#s;constructor(t,e){
let n=new p,s=new me(t,e,a=>n.emit("outdated",a)),i={},o=async(a,d,u)=>(await s.attempt(a,()=>t.request(
d,u)),Xe(t,i.latest,a));super(o,!1),this.#e=t,this.#t=n,this.#n=s,this.#s=i,this.closed=t.ended.promise,
t.on("seat",a=>this.#t.emit("room",i.latest=new Te(t,a))),t.on("connection",(a,d)=>this.#t.emit("con\
nection",a,d)),t.on("Outages",a=>this.#t.emit("outages",a)),this.account=new ne(t),this.profiles=new se(
t),this.store=new ge(t),this.tickets=new Ie(t,s),this.party=new ye(t,o,this.tickets),this.guild=new be(
t),this.friends=new pe(t),this.chat=new re(t),this.leaderboards=new Ee(t)}on(t,e){return this.#t.on(
t,e)}get state(){return this.#e.state}get userId(){return this.#e.userId}get name(){return this.#e.login.
name}get sessionNodes(){return this.#e.connection.nodes}get roundTripMs(){return this.#e.connection.
roundTripMs}get serverMs(){return this.#e.connection.serverMs}async room(t){let e=this.#e.seat?.gameType===
R(t)?this.#s.latest:void 0;return this.#n.announce(t),e&&Xe(this.#e,e,t,async n=>{if(!this.#n.isChecked||
!this.#t.has("outdated"))return!1;let{seatVersion:s}=await this.#n.of(t);return this.#t.emit("outdat\
ed",{game:e.game,version:s,isOfSeat:!0,reason:n}),!0})}async config(t,e){let{version:n,seatVersion:s}=await this.#n.
of(t);return JSON.parse(await this.#n.read(s||n,`config/${e}`))}rooms(t){return new le(this.#e,this.#n,
t)}async spectate(t,e){return this.ask(t,"JoinRoom",{...We(e),isSpectator:!0})}enter(t,e){return this.
ask(t,"Travel",{...e,instanceId:"id"in e?e.id:void 0})}async match(t,e){let{queue:n,signal:s,onStatus:i}=e;
s?.throwIfAborted();let o=this.tickets.submit([n].flat(),W(e),t),a=()=>this.tickets.cancel(),d=this.
tickets.on("status",u=>i?.(u));return s?.addEventListener("abort",a),await o.finally(()=>{d(),s?.removeEventListener(
"abort",a)}),Xe(this.#e,this.#s.latest,t)}interrupt(){this.#e.interrupt()}close(){this.#e.end("NOT_L\
OGGED_IN","The application has closed the client")}async logout(){this.#e.logout(),await this.closed}};
async function Xe(r,t,e,n){if(!t)throw new m("NOT_SEATED");return t.as(e).catch(async s=>{throw s.code===
"TYPES_MISMATCH"&&r.state!=="closed"&&!await n?.(s.message)&&await t.leave(),s})}export{on as ABSENT,D as ANY_VERSION,_e as Client,m as Refusal,Jn as connect};
