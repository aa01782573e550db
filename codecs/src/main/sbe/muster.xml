<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
    The messages between Muster's processes. The `semanticType` of a message names its senders and its receivers as
    `sender>receiver`; several are separated by commas:
      player   a client of a session node
      session  a session node; `game` a game node; `match` a match node; `world` a world node; `node` any of them
      master   the replicated state machine, which receives commands through the log
      replica  one copy of the master, which answers queries outside the log
      client   a process that sends queries to the replicas: a session node, a world node or the operator's console
      capture  a file of captured messages, which no process receives
    A session node forwards `player>master` messages inside UserRequest and `master>player` messages inside UserMessage,
    without decoding them. Every `player>master` message begins with requestSeq.
    It forwards `player>world` messages inside PlayerCall and `world>player` messages inside PlayerReply. Every
    `player>world` message begins with callId and attempt, and every `world>player` message with callId.
    Frame checks, printers and the sentences of refusals are generated from this file. Limits are part of the types: the
    `maxValue` of a length or of `numInGroup`. The `semanticType` of such a type names the refusal code; the default is
    PAYLOAD_TOO_LARGE or ENTRIES_TOO_MANY. Data whose type ends in `Message` is printed as a message, and data whose type
    ends in `Secret` is not printed.
    The instruction `client` declares the retry rule and the replies of each message that players send, and the class of
    each refusal code; docs/reference/protocol.md explains them. SBE's XSD allows no attributes of our own.
    Over TCP each message has a FIX Simple Open Framing Header: message length (uint32, big endian, header included) and
    encoding type 0xEB50 (uint16, big endian: SBE 1.0, little endian). Over WebSocket each binary frame is one message.
    0 means "none" for every id and every sequence number; sequence numbers start at 1.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.muster.codecs"
                   id="901"
                   version="8"
                   semanticVersion="0.1"
                   description="Players, session nodes, game nodes and the master"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Identifies a message and gives the length of its fixed block">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="groupSizeEncoding" description="Dimensions of a repeating group">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16"/>
        </composite>
        <composite name="attributeGroup" description="Dimensions of a group of at most 8 attributes">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="8"/>
        </composite>
        <composite name="conditionGroup" semanticType="CONDITIONS_TOO_MANY" description="Dimensions of a group of at most 6 conditions">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="6"/>
        </composite>
        <composite name="varString" description="UTF-8 text, at most 65,534 bytes; a field may have a lower limit">
            <type name="length" primitiveType="uint16"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="varBytes" description="Opaque bytes">
            <type name="length" primitiveType="uint16"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="varMessage" description="A whole message, message header first">
            <type name="length" primitiveType="uint16"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="requestMessage" description="A whole message of a player, message header first; at most 1,024 bytes">
            <type name="length" primitiveType="uint16" maxValue="1024"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="mailboxMessage" description="A whole message for a player, message header first; at most 960 bytes">
            <type name="length" primitiveType="uint16" maxValue="960"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="feedMessage" description="A whole message for a world node, message header first; at most 960 bytes">
            <type name="length" primitiveType="uint16" maxValue="960"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="eventText" description="The name of a game's event, or its fields as JSON: at most 2,048 characters of ASCII">
            <type name="length" primitiveType="uint16" maxValue="2048"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="US-ASCII"/>
        </composite>
        <composite name="varSecret" description="Opaque bytes that no tool prints">
            <type name="length" primitiveType="uint16"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="nameString" semanticType="NAME_TOO_LONG" description="A player's name: at most 32 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="32"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="givenNameString" semanticType="NAME_TOO_LONG" description="A name as a player typed it: at most 256 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="256"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="operatorString" description="Name of an operator: at most 32 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="32"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="reasonString" description="An operator's reason: at most 160 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="160"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="phaseString" description="The current step of an operation, or its result: at most 128 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="parametersString" description="Parameters of an operation: at most 248 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="248"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="definitionBytes" description="A part of a sequence of whole messages, each after its length as uint16; at most 7,000 bytes">
            <type name="length" primitiveType="uint16" maxValue="7000"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="fileBytes" description="A part of a file; at most 30,000 bytes">
            <type name="length" primitiveType="uint16" maxValue="30000"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="inputBytes" description="Payload that only the game interprets; at most 4,096 bytes, and 1,024 unless the game type allows more">
            <type name="length" primitiveType="uint16" maxValue="4096"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="outputBytes" description="Payload that only the game interprets; at most 4,096 bytes">
            <type name="length" primitiveType="uint16" maxValue="4096"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="parameterBytes" description="Parameters of an instance; at most 512 bytes">
            <type name="length" primitiveType="uint16" maxValue="512"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="joinBytes" description="Data of a joining player; at most 256 bytes">
            <type name="length" primitiveType="uint16" maxValue="256"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="longBytes" description="Opaque bytes, up to the length limit of a captured message">
            <type name="length" primitiveType="uint32" maxValue="16777216"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <type name="GameType" primitiveType="char" length="16" characterEncoding="US-ASCII"
              description="A kind of game, such as connect-four: lower case, padded with zeros"/>
        <type name="Keyword" primitiveType="uint64"
              description="A word of 1 to 12 characters of a-z 0-9 - _ . encoded as one number, or 0 for none. Each character is a digit in base 40, most significant first: - is 1, . is 2, 0 to 9 are 3 to 12, _ is 13, a to z are 14 to 39"/>
        <type name="NumberSecret" primitiveType="int64" description="A number that no tool prints"/>
        <enum name="BooleanType" encodingType="uint8">
            <validValue name="FALSE">0</validValue>
            <validValue name="TRUE">1</validValue>
        </enum>
        <enum name="NodeKind" encodingType="uint8" description="The kind of a node">
            <validValue name="SESSION" description="Accepts connections of players">1</validValue>
            <validValue name="GAME" description="Runs instances">2</validValue>
            <validValue name="MATCH" description="Makes matches">3</validValue>
            <validValue name="WORLD" description="Serves accounts and the store">4</validValue>
        </enum>
        <enum name="InstanceState" encodingType="uint8" description="The state of an instance">
            <validValue name="STARTING" description="Assigned to a game node that has not replied yet">1</validValue>
            <validValue name="RUNNING" description="Running; its game is called at each tick">2</validValue>
        </enum>
        <type name="PlayerName" primitiveType="char" length="32" characterEncoding="UTF-8"
              description="UTF-8, padded with zeros"/>
        <type name="RegionName" primitiveType="char" length="32" characterEncoding="UTF-8" description="The name of a region, padded with zeros"/>
        <type name="RegionHashes" primitiveType="char" length="64" characterEncoding="ISO-8859-1" description="Eight hashes of regions, of 64 bits each"/>
        <type name="MessagePart" primitiveType="char" length="64" characterEncoding="ISO-8859-1"
              description="Opaque bytes, padded with zeros"/>
        <enum name="UserState" encodingType="uint8" description="The progress of a user towards a seat">
            <validValue name="SEATLESS" description="No seat">0</validValue>
            <validValue name="OFFERED" description="A seat is reserved; the game has not replied yet">1</validValue>
            <validValue name="ACCEPTED" description="The game has accepted the user; the instance is not running yet">2</validValue>
            <validValue name="SEATED" description="A seat in a running instance">3</validValue>
        </enum>
        <enum name="ReplyKind" encodingType="uint8" description="The latest reply that a user has not acknowledged, in the user's record">
            <validValue name="NONE" description="No reply yet">0</validValue>
            <validValue name="SEATED" description="A seat was granted">1</validValue>
            <validValue name="LEFT" description="The seat was given up">2</validValue>
            <validValue name="REFUSED" description="The request was refused">3</validValue>
        </enum>
        <enum name="SeatReason" encodingType="uint8" description="The reason for which a seat was closed">
            <validValue name="LEFT" description="The player gave up the seat">1</validValue>
            <validValue name="INSTANCE_ENDED" description="The game is over">2</validValue>
            <validValue name="GAME_NODE_LOST" description="The game node of the instance is down">3</validValue>
            <validValue name="REMOVED_BY_GAME" description="The game removed the player">4</validValue>
            <validValue name="USER_GONE" description="The player logged out, or was disconnected for longer than the grace time">5</validValue>
            <validValue name="GAME_FAILED" description="The game threw an exception, or did not return">6</validValue>
            <validValue name="CLOSED_BY_OPERATOR" description="An operator closed the instance">7</validValue>
            <validValue name="NODE_DRAINED" description="The game node had to stop before the game was over">8</validValue>
            <validValue name="OUTPUTS_OVERRUN" description="The player did not acknowledge its outputs before their buffer was full">9</validValue>
            <validValue name="ABANDONED" description="The last player has left the instance that the user was spectating">10</validValue>
            <validValue name="TRANSFERRED" description="The player is on its way to another instance. SeatGranted follows: there, or for this seat again">11</validValue>
        </enum>
        <enum name="ArrivalKind" encodingType="uint8" description="The way by which a player comes to a seat">
            <validValue name="JOINED" description="The join data is from the player">0</validValue>
            <validValue name="TRANSFERRED" description="The join data is the state that the previous game has handed over">1</validValue>
            <validValue name="RETURNED" description="A transfer has failed. The join data is the state that this game has handed over">2</validValue>
        </enum>
        <enum name="LayerPolicy" encodingType="uint8" description="Chooses among the layers of an area that have room">
            <validValue name="FILL" description="The layer with the most players">0</validValue>
            <validValue name="SPREAD" description="The layer with the fewest players">1</validValue>
        </enum>
        <type name="AreaBytes" primitiveType="char" length="200"/>
        <type name="HandedBytes" primitiveType="char" length="256"/>
        <enum name="AttributeKind" encodingType="uint8" description="The type of an attribute's value">
            <validValue name="KEYWORD" description="A word, such as the name of a map">1</validValue>
            <validValue name="INTEGER" description="A number, such as a rating">2</validValue>
        </enum>
        <enum name="CellKind" encodingType="uint8" description="The type of a column of RecordsFound, and the encoding of its cells">
            <validValue name="NUMBER" description="A number of 1, 2, 4 or 8 bytes; unsigned if it has 1 byte, otherwise signed">1</validValue>
            <validValue name="KEYWORD" description="A Keyword, 8 bytes">2</validValue>
            <validValue name="FLAG" description="1 byte: 1 for yes, 0 for no">3</validValue>
            <validValue name="TEXT" description="1 byte with the length, then the text in UTF-8">4</validValue>
            <validValue name="ATTRIBUTES" description="1 byte with the count, then 17 bytes for each attribute: name (Keyword), value (int64), AttributeKind">5</validValue>
            <validValue name="TAGS" description="1 byte with the count, then a Keyword for each tag">6</validValue>
        </enum>
        <enum name="ConditionTest" encodingType="uint8" description="The comparison that a condition of a query makes">
            <validValue name="EQUAL" description="The field equals low: a number, or a Keyword if the field holds words">1</validValue>
            <validValue name="RANGE" description="The field is a number from low to high, both inclusive">2</validValue>
            <validValue name="TAGGED" description="The instance has the tag that the field names">3</validValue>
            <validValue name="TEXT" description="The field, or the name of its game type, equals the text of the query">4</validValue>
        </enum>
        <enum name="CaptureWay" encodingType="uint8" description="The direction of a captured message">
            <validValue name="FROM_PLAYER" description="Received from a player; peer is the connection">1</validValue>
            <validValue name="TO_PLAYER" description="Sent to a player; peer is the connection">2</validValue>
            <validValue name="PLAYER_CAME" description="A connection opened; there is no message">3</validValue>
            <validValue name="PLAYER_WENT" description="A connection closed; there is no message">4</validValue>
            <validValue name="FROM_MASTER" description="Received from the master, or from a replica as the result of a query">5</validValue>
            <validValue name="TO_MASTER" description="Sent to the master, or to a replica as a query">6</validValue>
            <validValue name="JOURNAL" description="A call of a game, or an action of the game; peer is the instance">7</validValue>
            <validValue name="CALL" sinceVersion="6" description="A run of a method of a service, or its result; peer is the call">8</validValue>
            <validValue name="TO_PLAYERS" sinceVersion="6" description="Outputs and states for several players, with equal payloads stored once; peer is the number of frames. Each frame has its connection (int64), its user (int64), the offset of its payload in this record (int32), the lengths of its payload and of the part before that (uint16 each), and that part. A payload follows its first frame. Readers show each frame as TO_PLAYER">9</validValue>
        </enum>
        <enum name="ClusterSetting" encodingType="uint8" description="A limit or timeout that affects results. It is replicated state; the first leader of a new log takes it from the master.* settings">
            <validValue name="NODES_MAX" description="master.nodesMax">1</validValue>
            <validValue name="USERS_MAX" description="master.usersMax">2</validValue>
            <validValue name="INSTANCES_MAX" description="master.instancesMax">3</validValue>
            <validValue name="OUTBOX_BYTES_MAX" description="master.outboxMax, in bytes">4</validValue>
            <validValue name="LEASE_MS" description="master.lease, in milliseconds, as are the next three">5</validValue>
            <validValue name="GRACE_MS" description="master.grace">6</validValue>
            <validValue name="START_TIMEOUT_MS" description="master.startTimeout">7</validValue>
            <validValue name="SILENCE_MAX_MS" description="master.silenceMax">8</validValue>
            <validValue name="CLUSTER_ID" description="A random number that the first leader draws. It is part of every key of a user">9</validValue>
            <validValue name="CREATE_INTERVAL_MS" description="master.createInterval, in milliseconds">10</validValue>
            <validValue name="FEATURE_LEVEL" description="The version of this schema whose messages and records the master writes, in a mixed cluster too. Only RaiseFeatureLevel changes it">11</validValue>
            <validValue name="PARTIES_MAX" sinceVersion="5" description="master.partiesMax">12</validValue>
            <validValue name="PARTY_SIZE_MAX" sinceVersion="5" description="master.partySizeMax">13</validValue>
            <validValue name="GUILDS_MAX" sinceVersion="5" description="master.guildsMax">14</validValue>
            <validValue name="GUILD_MEMBERS_MAX" sinceVersion="5" description="master.guildMembersMax">15</validValue>
            <validValue name="GUILD_SIZE_MAX" sinceVersion="5" description="master.guildSizeMax">16</validValue>
            <validValue name="SCORES_MAX" sinceVersion="5" description="master.scoresMax">17</validValue>
            <validValue name="BLOCKS_MAX" sinceVersion="5" description="master.blocksMax">18</validValue>
            <validValue name="MUTES_MAX" sinceVersion="5" description="master.mutesMax">19</validValue>
            <validValue name="RECLAIM_MS" sinceVersion="5" description="master.reclaim, in milliseconds">20</validValue>
            <validValue name="STANDBYS_MAX" sinceVersion="5" description="Instances that have a standby or a move">21</validValue>
            <validValue name="STRICT" sinceVersion="6" description="Below feature level 8: 1 if the safe rules of the master hold">22</validValue>
            <validValue name="FEED_MAX" sinceVersion="6" description="master.feedMax">23</validValue>
        </enum>
        <enum name="OperationKind" encodingType="uint8" description="A change of the cluster that an operator requests">
            <validValue name="PROMOTE" description="A named master becomes the leader">1</validValue>
            <validValue name="DEMOTE" description="Any other master becomes the leader">2</validValue>
            <validValue name="DRAIN" description="A session or game node loses its players, so that it can stop">3</validValue>
            <validValue name="REPLACE" description="Another node, or a new process of a master, takes the place of one">4</validValue>
            <validValue name="START" description="A node starts">5</validValue>
            <validValue name="STOP" description="A node stops">6</validValue>
            <validValue name="RESTART" description="A node stops and starts">7</validValue>
            <validValue name="ROLL" description="All or several nodes restart, one after the other">8</validValue>
            <validValue name="SNAPSHOT" description="All masters write a snapshot">9</validValue>
            <validValue name="BACKUP" description="A copy of a snapshot and the log is written to another directory">10</validValue>
            <validValue name="KICK" description="A user is logged out">11</validValue>
            <validValue name="CLOSE_INSTANCE" description="An instance ends">12</validValue>
            <validValue name="CHANGE_SETTING" description="A setting of the cluster changes">13</validValue>
            <validValue name="FINALIZE" description="The cluster enables what only the new version can do">14</validValue>
            <validValue name="CHANGE_TOKEN" description="A token of an operator is created or revoked">15</validValue>
            <validValue name="RESTORE" description="A cluster starts from a backup">16</validValue>
            <validValue name="DRILL" description="A node is killed while simulated players play">17</validValue>
            <validValue name="ADD_SHARD" description="The store gets another database, and slots move to it">18</validValue>
            <validValue name="CHANGE_ACCOUNT" description="An account gets a grant, or is banned, unbanned, logged out or deleted">19</validValue>
            <validValue name="EXPORT_ACCOUNT" description="All data of an account is given to an operator">20</validValue>
            <validValue name="CHANGE_SPOOL" description="The write of a parked owner is retried or skipped">21</validValue>
            <validValue name="CHANGE_QUEUE" description="A queue is created, changed, paused, resumed, split or deleted">22</validValue>
            <validValue name="CHANGE_LEADERBOARD" description="A leaderboard is defined or deleted, or its season is closed">23</validValue>
            <validValue name="MODERATE" description="A report is closed, a chat message is deleted, or all players are notified">24</validValue>
            <validValue name="CHANGE_GUILD" description="A guild is disbanded, loses a member or gets another leader">25</validValue>
            <validValue name="MOVE" sinceVersion="5" description="An instance continues on another game node">26</validValue>
            <validValue name="DEPLOY" sinceVersion="6" description="A version of the games becomes current, or gets a share of the new instances">27</validValue>
            <validValue name="ROLLBACK" sinceVersion="6" description="The newest version of the games is withdrawn">28</validValue>
        </enum>
        <enum name="DeadlineAction" encodingType="uint8" description="What happens at the deadline of a drain if players are left">
            <validValue name="KEEP" description="They stay; the node still takes no others">0</validValue>
            <validValue name="STOP" description="They are disconnected, and their instances end">1</validValue>
            <validValue name="CANCEL" description="The node takes new players and instances again">2</validValue>
        </enum>
        <enum name="TargetKind" encodingType="uint8" description="The type of the number that names the target of an operation">
            <validValue name="CLUSTER" description="The whole cluster; the number is 0">0</validValue>
            <validValue name="MASTER" description="The member id of a master">1</validValue>
            <validValue name="NODE" description="The id of a session or game node">2</validValue>
            <validValue name="USER" description="The id of a user">3</validValue>
            <validValue name="INSTANCE" description="The id of an instance">4</validValue>
            <validValue name="ACCOUNT" description="The id of an account">5</validValue>
            <validValue name="GUILD" description="The id of a guild">6</validValue>
        </enum>
        <enum name="OperationState" encodingType="uint8" description="The progress of an operation">
            <validValue name="RUNNING" description="Started, without a result yet">1</validValue>
            <validValue name="DONE" description="Ended as requested">2</validValue>
            <validValue name="FAILED" description="Ended with another result than requested">3</validValue>
            <validValue name="REFUSED" description="Not started; nothing was changed">4</validValue>
            <validValue name="PAUSED" description="Started, but its executor sent no update for longer than its lease. Another process can continue it">5</validValue>
            <validValue name="CANCELLED" description="Ended early at an operator's request">6</validValue>
        </enum>
        <type name="BuildName" primitiveType="char" length="24" characterEncoding="US-ASCII"
              description="The version of a build, such as 0.1.0; padded with zeros"/>
        <type name="OperatorName" primitiveType="char" length="32" characterEncoding="UTF-8"
              description="UTF-8, padded with zeros"/>
        <type name="OperationPhase" primitiveType="char" length="128" characterEncoding="UTF-8"
              description="UTF-8, padded with zeros"/>
        <type name="OperationParameters" primitiveType="char" length="248" characterEncoding="UTF-8"
              description="UTF-8, padded with zeros"/>
        <type name="OperationReason" primitiveType="char" length="160" characterEncoding="UTF-8"
              description="UTF-8, padded with zeros"/>
        <composite name="queueGroup" description="Dimensions of a group of at most 4 queues">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="4"/>
        </composite>
        <composite name="partyGroup" description="Dimensions of a group of at most 16 users">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="16"/>
        </composite>
        <composite name="shortGroup" description="Dimensions of a group of at most 32 entries">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="32"/>
        </composite>
        <composite name="seatGroup" description="Dimensions of a group of at most 200 players">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="200"/>
        </composite>
        <composite name="attributesMessage" description="A whole TicketAttributes, message header first; at most 896 bytes">
            <type name="length" primitiveType="uint16" maxValue="896"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="partBytes" description="A part of something longer; at most 960 bytes">
            <type name="length" primitiveType="uint16" maxValue="960"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="definitionString" description="The definition of a queue in JSON; at most 32,000 bytes">
            <type name="length" primitiveType="uint16" maxValue="32000"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <type name="CrashText" primitiveType="char" length="248" characterEncoding="UTF-8" description="A text of a crash, padded with zeros"/>
        <composite name="crashString" description="A text of a crash: at most 248 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="248"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <enum name="CrashKind" encodingType="uint8" description="The way in which an instance has crashed">
            <validValue name="THREW" description="The running game threw an exception">1</validValue>
            <validValue name="NOT_LOADED" description="newGame or load threw an exception, so the instance has no journal">2</validValue>
            <validValue name="NOT_STARTED" description="init threw an exception">3</validValue>
            <validValue name="STUCK" description="A call of the game did not return">4</validValue>
            <validValue name="FATAL" description="The game called System.exit, or the JVM failed in a call of the game. The node ends">5</validValue>
            <validValue name="ENGINE" sinceVersion="7" description="The process of an engine server has failed. The lines are its last output">6</validValue>
        </enum>
        <enum name="ServerSupply" encodingType="uint8" description="The engine servers that a game node has for new instances of a game">
            <validValue name="READY" description="A server is ready">0</validValue>
            <validValue name="STARTING" description="An instance would wait for the start of its server">1</validValue>
            <validValue name="NONE" description="The ports are taken, or the servers fail">2</validValue>
        </enum>
        <type name="RoomLabel" primitiveType="char" length="256" characterEncoding="ISO-8859-1" description="The label of a room, padded with zeros"/>
        <type name="StoredPart" primitiveType="char" length="232" characterEncoding="ISO-8859-1" description="A part of stored bytes"/>
        <enum name="ValueKind" encodingType="uint8" description="The type of an attribute of a ticket">
            <validValue name="NUMBER" description="One number">1</validValue>
            <validValue name="STRING" description="One text">2</validValue>
            <validValue name="STRING_LIST" description="Any number of texts">3</validValue>
            <validValue name="STRING_NUMBER_MAP" description="Texts with a number each">4</validValue>
            <validValue name="LATENCIES" description="Regions with milliseconds; the name is empty">5</validValue>
            <validValue name="BLOCKED_PLAYERS" description="Ids of users, as decimal texts, that the player must not meet; the name is empty. A text may be packed as in PACKED_STRING_LIST">6</validValue>
            <validValue name="PACKED_STRING_LIST" description="A STRING_LIST in which a text may be several UUIDs. Such a text is the byte 0xF8, plus 1 for upper case, plus 2 for no dashes, and then 16 bytes for each UUID">7</validValue>
        </enum>
        <enum name="TicketState" encodingType="uint8" description="The state of a ticket">
            <validValue name="SENT" description="No match node has it yet">1</validValue>
            <validValue name="WAITING_FOR_PARTY" description="A member of its party has no ticket">2</validValue>
            <validValue name="WAITING" description="It waits for a match">3</validValue>
            <validValue name="PROPOSED" description="A match waits for its players to accept">4</validValue>
            <validValue name="PLACING" description="The instance of its match is starting">5</validValue>
            <validValue name="REFUSED" description="It is not valid; see the code">6</validValue>
        </enum>
        <enum name="QueueState" encodingType="uint8" description="The state of a queue">
            <validValue name="OPEN" description="Makes matches">1</validValue>
            <validValue name="PAUSED" description="Keeps and takes tickets, and makes no matches">2</validValue>
            <validValue name="DELETED" description="Its tickets end with QUEUE_UNKNOWN">3</validValue>
        </enum>
        <enum name="RangeAction" encodingType="uint8" description="A change of the ranges of a queue">
            <validValue name="SPLIT" description="Another node takes the keys of a range from a point on">1</validValue>
            <validValue name="AGREE_TO_MERGE" description="The sender is idle; two neighbours that agree are merged">2</validValue>
            <validValue name="REFUSE_TO_MERGE" description="The sender is not idle any more">3</validValue>
            <validValue name="REPLACE" description="Another node takes all ranges of a node">4</validValue>
        </enum>
        <composite name="keyString" description="The name of a document, a currency or an item: at most 48 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="48"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="documentBytes" semanticType="DOCUMENT_TOO_LARGE" description="The contents of a document; at most 65,536 bytes">
            <type name="length" primitiveType="uint32" maxValue="65536"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="subjectString" semanticType="CREDENTIAL_MALFORMED" description="An e-mail address, or the name of an issuer: at most 254 bytes of UTF-8, which are not captured">
            <type name="length" primitiveType="uint16" maxValue="254"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="credentialSecret" semanticType="CREDENTIAL_MALFORMED" description="A password, a token or the secret of a device; at most 8,192 bytes, which no tool prints or captures">
            <type name="length" primitiveType="uint16" maxValue="8192"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="documentPart" description="A part of a document; at most 16,384 bytes">
            <type name="length" primitiveType="uint16" maxValue="16384"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="causeString" description="A reason that a game or an operator gives to a player: at most 160 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="160"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="labelBytes" description="What a game shows of its room in lists, such as a title; at most 256 bytes">
            <type name="length" primitiveType="uint16" maxValue="256"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <composite name="scheduleString" description="The times at which seasons end, as five fields of cron, or empty; at most 64 bytes">
            <type name="length" primitiveType="uint16" maxValue="64"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="zoneString" description="A time zone, such as Europe/Berlin; at most 48 bytes">
            <type name="length" primitiveType="uint16" maxValue="48"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="rewardsString" description="The rewards of a season, such as 1:coins=100 2-10:coins=10; at most 248 bytes">
            <type name="length" primitiveType="uint16" maxValue="248"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="cursorString" description="An opaque place in a leaderboard; at most 64 bytes">
            <type name="length" primitiveType="uint16" maxValue="64"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <type name="ScheduleText" primitiveType="char" length="64" characterEncoding="UTF-8" description="A scheduleString, padded with zeros"/>
        <type name="ZoneText" primitiveType="char" length="48" characterEncoding="UTF-8" description="A zoneString, padded with zeros"/>
        <type name="RewardsText" primitiveType="char" length="248" characterEncoding="UTF-8" description="A rewardsString, padded with zeros"/>
        <enum name="ScoreOperator" encodingType="uint8" description="The effect of a score on the entry of its account">
            <validValue name="BEST" description="Keeps the better pair of values">1</validValue>
            <validValue name="LAST" description="Replaces the values">2</validValue>
            <validValue name="SUM" description="Adds to both values">3</validValue>
        </enum>
        <enum name="ScoreOrder" encodingType="uint8" description="The direction in which values rank">
            <validValue name="DESCENDING" description="A higher value is better">1</validValue>
            <validValue name="ASCENDING" description="A lower value is better">2</validValue>
        </enum>
        <enum name="LeaderboardChange" encodingType="uint8" description="An operator's change of a leaderboard">
            <validValue name="STRIKE" description="Removes the entry of an account from the season that runs">1</validValue>
            <validValue name="CLOSE" description="Closes the season now">2</validValue>
            <validValue name="DELETE" description="Deletes the leaderboard">3</validValue>
        </enum>
        <enum name="LeaderboardView" encodingType="uint8" description="The entries of a page">
            <validValue name="TOP" description="All, from the first rank">1</validValue>
            <validValue name="AROUND" description="Those next to the entry of an account">2</validValue>
            <validValue name="FRIENDS" description="Those of an account and its friends">3</validValue>
            <validValue name="GUILD" description="Those of the members of the guild of an account">4</validValue>
        </enum>
        <composite name="partyBytes" description="Data that the leader shares with its party; at most 256 bytes">
            <type name="length" primitiveType="uint16" maxValue="256"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <type name="SharedBytes" primitiveType="char" length="256" characterEncoding="ISO-8859-1" description="The data of a party, padded with zeros"/>
        <enum name="PartyAction" encodingType="uint8" description="A request of a member about its party">
            <validValue name="LEAVE" description="The player leaves">1</validValue>
            <validValue name="READY" description="The player is ready">2</validValue>
            <validValue name="NOT_READY" description="The player is not ready">3</validValue>
            <validValue name="CANCEL_TICKET" description="The ticket of the party ends">4</validValue>
            <validValue name="KICK" description="The leader removes a member">5</validValue>
            <validValue name="PROMOTE" description="The leader makes another member the leader">6</validValue>
            <validValue name="WITHDRAW" description="The leader withdraws an invitation">7</validValue>
            <validValue name="OPEN" description="The leader gives the party a new code">8</validValue>
            <validValue name="CLOSE" description="The leader removes the code">9</validValue>
        </enum>
        <enum name="PartyChange" encodingType="uint8" description="The latest change of a party">
            <validValue name="NONE" description="The state is sent again, after a reconnect or a delay">0</validValue>
            <validValue name="CREATED" description="The user has created the party">1</validValue>
            <validValue name="JOINED" description="The user has joined">2</validValue>
            <validValue name="LEFT" description="The user has left">3</validValue>
            <validValue name="KICKED" description="The leader has removed the user">4</validValue>
            <validValue name="GONE" description="The user has logged out, or its grace time has ended">5</validValue>
            <validValue name="PROMOTED" description="The user is the new leader">6</validValue>
            <validValue name="READY" description="The user is ready, or no longer ready">7</validValue>
            <validValue name="AWAY" description="The user has lost its connection">8</validValue>
            <validValue name="BACK" description="The user is connected again">9</validValue>
            <validValue name="SHARED" description="The leader has replaced the data">10</validValue>
            <validValue name="CODE" description="The leader has opened or closed the party">11</validValue>
            <validValue name="INVITED" description="The user is invited">12</validValue>
            <validValue name="DECLINED" description="The user has declined its invitation">13</validValue>
            <validValue name="WITHDRAWN" description="The invitation of the user is withdrawn, or has expired">14</validValue>
            <validValue name="QUEUED" description="The leader has submitted a ticket">15</validValue>
            <validValue name="TICKET_ENDED" description="The ticket has ended because of the user; the code has the reason">16</validValue>
            <validValue name="SEATED" description="The user has a seat, which has ended the ticket and cleared the ready flags">17</validValue>
            <validValue name="SEATS_REFUSED" description="No member gets a seat because of the user, or of the instance if the user is 0; the code has the reason">18</validValue>
        </enum>
        <enum name="ChangeKind" encodingType="uint8" description="A part of a write">
            <validValue name="PUT" description="Stores a document">1</validValue>
            <validValue name="DELETE" description="Deletes a document">2</validValue>
            <validValue name="ADD" description="Adds to a balance, or takes from it">3</validValue>
            <validValue name="CHECK" sinceVersion="7" description="Changes nothing, but requires the expected version of a document">4</validValue>
        </enum>
        <enum name="Trigger" encodingType="uint8" description="The cause of a call of a service">
            <validValue name="PLAYER" description="A player calls a method">1</validValue>
            <validValue name="BACKEND" description="The studio's backend calls a method">2</validValue>
            <validValue name="JOB" description="A job is due">3</validValue>
            <validValue name="ACCOUNT_CREATED" description="The first use of an account">4</validValue>
            <validValue name="LOGGED_IN" description="A login">5</validValue>
            <validValue name="ACCOUNT_DELETED" description="An account is about to be erased">6</validValue>
            <validValue name="MATCH_ENDED" description="The result of a game">7</validValue>
            <validValue name="SEASON_CLOSED" description="The final rank in a season">8</validValue>
            <validValue name="TIMER" description="A timer is due">9</validValue>
            <validValue name="TICKET" description="The check of a ticket">10</validValue>
            <validValue name="NAME" description="The check of a name">11</validValue>
            <validValue name="CHAT" description="The check of a chat message">12</validValue>
            <validValue name="ASKED" sinceVersion="7" description="A call asks a shared owner">13</validValue>
            <validValue name="PURCHASED" sinceVersion="7" description="A verified purchase">14</validValue>
            <validValue name="REFUNDED" sinceVersion="7" description="A store has returned the money of a purchase">15</validValue>
        </enum>
        <enum name="EffectKind" encodingType="uint8" description="Something that a call of a service has read or wants done. Each kind names its fields">
            <validValue name="WANT" description="The call must run again with the document of collection and name; with the whole collection if the name is empty. Without a collection it wants a balance, or all">1</validValue>
            <validValue name="READ" description="The call has read the document of collection and name; the whole collection if the name is empty">2</validValue>
            <validValue name="READ_BALANCE" description="The call has read the balance of name; all balances if the name is empty">3</validValue>
            <validValue name="PUT" description="Stores contents under collection and name">4</validValue>
            <validValue name="DELETE" description="Deletes the document of collection and name">5</validValue>
            <validValue name="ADD" description="Adds amount to the balance of name">6</validValue>
            <validValue name="TRANSFER" description="Moves amount of name to account">7</validValue>
            <validValue name="OFFER" description="Offers a trade to account. The name is its id, amount its expiry, and contents are JSON with given and wanted">8</validValue>
            <validValue name="ACCEPT" description="Completes the offer of account with the id in name">9</validValue>
            <validValue name="WITHDRAW" description="Takes back the offer with the id in name">10</validValue>
            <validValue name="CLAIM" description="Claims the key in contents">11</validValue>
            <validValue name="NOTIFY" description="Sends account the notice of the type name, with the JSON in contents">12</validValue>
            <validValue name="SCORE" description="Reports amount to the leaderboard in collection">13</validValue>
            <validValue name="EVENT" description="Records the event of name, with the JSON in contents">14</validValue>
            <validValue name="SCHEDULE" description="Sets the timer of name to the time in amount. Contents are a type, a space and JSON">15</validValue>
            <validValue name="CANCEL" description="Removes the timer of name">16</validValue>
            <validValue name="SEND" description="Sets a timer of account, or of the shared owner with the key in name, that is due at once, with contents as for SCHEDULE">17</validValue>
            <validValue name="CREATE" sinceVersion="7" description="Creates an instance of the game in name for the caller, or with the amount 1 for its party. Contents have spaces between them: the type of the send for a failure, the JSON of the attributes, the parameters in Base64, and the JSON of that send">18</validValue>
            <validValue name="ASK" sinceVersion="7" description="Asks the shared owner with the key in name, with contents as for SCHEDULE">19</validValue>
            <validValue name="PAY" sinceVersion="7" description="Adds amount of name to the goods of a question or an answer">20</validValue>
            <validValue name="GIVE" sinceVersion="7" description="Moves the document of collection, name and contents to account; with the account 0 to the goods of a question or an answer">21</validValue>
            <validValue name="RECEIVE" sinceVersion="7" description="Takes amount of name from the goods of a question. With a collection it names a PUT of those goods">22</validValue>
            <validValue name="LIST" sinceVersion="7" description="Has the index follow the main document of collection. Contents are the JSON of the names of its listed fields">23</validValue>
            <validValue name="VISIT" sinceVersion="7" description="Sends contents as for SCHEDULE to all accounts">24</validValue>
            <validValue name="REQUEST" sinceVersion="7" description="Sends a request to the host in name. Contents are a type, a space and the JSON of the request">25</validValue>
            <validValue name="REDEEM" sinceVersion="7" description="Claims the purchase with the JSON in contents, and passes it to its hook">26</validValue>
        </enum>
        <composite name="argumentsString" description="The arguments of a player's call: at most 4,096 bytes of JSON">
            <type name="length" primitiveType="uint16" maxValue="4096"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="configsString" description="The balance data that a call names: at most 4,096 bytes. An entry that is cut off does not count">
            <type name="length" primitiveType="uint16" maxValue="4096"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="valueString" description="A value of a service: at most 16,000 bytes of JSON">
            <type name="length" primitiveType="uint16" maxValue="16000"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="sentChatText" semanticType="CHAT_TEXT_TOO_LONG" description="A player's message: at most 500 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="500"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="chatText" semanticType="CHAT_TEXT_TOO_LONG" description="A message of a player or of the studio: at most 2,000 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="2000"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <enum name="ChatKind" encodingType="uint8" description="The kind of a chat channel">
            <validValue name="NAMED" description="Open to all players, by its name">1</validValue>
            <validValue name="GUILD" description="For the members of the guild that the key names">2</validValue>
            <validValue name="PARTY" description="For the members of the party that the key names">3</validValue>
            <validValue name="INSTANCE" description="For the players of the instance that the key names">4</validValue>
            <validValue name="INBOX" description="The private messages to an account">5</validValue>
            <validValue name="SENT" description="The private messages from an account">6</validValue>
            <validValue name="NOTIFICATIONS" description="The studio's messages to an account">7</validValue>
            <validValue name="ANNOUNCEMENTS" description="The studio's messages to all players">8</validValue>
        </enum>
        <enum name="ChatEntryKind" encodingType="uint8" description="The kind of an entry of a chat channel">
            <validValue name="TEXT" description="A message">1</validValue>
            <validValue name="REMOVED" description="A message whose text a moderator has deleted">2</validValue>
            <validValue name="REMOVAL" description="The notice that the message with the number in subject was removed">3</validValue>
        </enum>
        <enum name="WriteResult" encodingType="uint8" description="The result of a write">
            <validValue name="STORED" description="All changes were applied">1</validValue>
            <validValue name="DUPLICATE" description="The write had been stored before">2</validValue>
            <validValue name="CONFLICT" description="A document has another version than the expected one; nothing was changed">3</validValue>
            <validValue name="FENCED" description="A later seat owns the documents; nothing was changed">4</validValue>
            <validValue name="REFUSED" description="Nothing was changed; the code names the reason">5</validValue>
            <validValue name="UNKNOWN" description="The database did not reply. The sender repeats the write with the same id">6</validValue>
        </enum>
        <composite name="idGroup" description="Dimensions of a group of at most 100 accounts">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16" minValue="0" maxValue="100"/>
        </composite>
        <composite name="blockedIds" description="At most 1,000 ids of accounts in ascending order, each a little-endian int64">
            <type name="length" primitiveType="uint16" maxValue="8000"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <enum name="FriendAction" encodingType="uint8" description="A change of the relation to another account">
            <validValue name="REQUEST" description="Asks for a friendship, or accepts the other's request">1</validValue>
            <validValue name="ACCEPT">2</validValue>
            <validValue name="DECLINE">3</validValue>
            <validValue name="REMOVE" description="Ends a friendship or a request">4</validValue>
            <validValue name="BLOCK">5</validValue>
            <validValue name="UNBLOCK">6</validValue>
        </enum>
        <enum name="FriendRelation" encodingType="uint8" description="The relation of an account to another">
            <validValue name="NONE">0</validValue>
            <validValue name="FRIEND">1</validValue>
            <validValue name="INCOMING" description="The other account has sent a request">2</validValue>
            <validValue name="OUTGOING" description="This account has sent a request">3</validValue>
            <validValue name="BLOCKED" description="This account has blocked the other">4</validValue>
        </enum>
        <enum name="PresenceState" encodingType="uint8" description="The presence of an account">
            <validValue name="OFFLINE">0</validValue>
            <validValue name="ONLINE">1</validValue>
            <validValue name="AWAY">2</validValue>
            <validValue name="IN_GAME">3</validValue>
            <validValue name="INVISIBLE" description="Other players receive OFFLINE instead">4</validValue>
        </enum>
        <enum name="CredentialKind" encodingType="uint8" description="A proof of an account">
            <validValue name="DEVICE" description="A random secret of 16 to 64 bytes that a device has drawn">1</validValue>
            <validValue name="EMAIL" description="An e-mail address and a password">2</validValue>
            <validValue name="NAME" description="The account's name and a password">3</validValue>
            <validValue name="JWT" description="A signed token of a configured issuer">4</validValue>
            <validValue name="STEAM" description="A Steam ticket for a web API, in hexadecimal">5</validValue>
            <validValue name="TOKEN" description="The timed token of an earlier login">6</validValue>
        </enum>
        <enum name="ResetStep" encodingType="uint8" description="The steps by which a player replaces a forgotten password">
            <validValue name="NONE">0</validValue>
            <validValue name="ASK" description="Mails a code to the address, if an account has it. The reply is CallRefused with MAIL_SENT in each case">1</validValue>
            <validValue name="FINISH" description="The secret is the code, a line feed and the new password. Logs the account out everywhere, and logs in">2</validValue>
        </enum>
        <composite name="guildString" semanticType="GUILD_TEXT_MALFORMED" description="A description or a reason: at most 128 bytes of UTF-8">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" length="0" primitiveType="uint8" characterEncoding="UTF-8"/>
        </composite>
        <composite name="guildDocumentBytes" semanticType="DOCUMENT_TOO_LARGE" description="The contents of a document of a guild; at most 4,096 bytes">
            <type name="length" primitiveType="uint16" maxValue="4096"/>
            <type name="varData" length="0" primitiveType="uint8"/>
        </composite>
        <type name="GuildRankBits" primitiveType="char" length="16" characterEncoding="ISO-8859-1" description="The permissions of 8 ranks, 16 bits each"/>
        <type name="GuildText" primitiveType="char" length="128" characterEncoding="UTF-8" description="Text of a guild, padded with zeros"/>
        <type name="AssetName" primitiveType="char" length="48" characterEncoding="UTF-8" description="The name of an asset, padded with zeros"/>
        <enum name="GuildAdmission" encodingType="uint8" description="The ways into a guild. An invitation is valid with each">
            <validValue name="BY_APPLICATION" description="A member must accept an application">0</validValue>
            <validValue name="OPEN" description="An application is accepted at once">1</validValue>
            <validValue name="BY_INVITATION" description="Applications are refused">2</validValue>
        </enum>
        <enum name="GuildPermission" encodingType="uint8" description="A right of a rank. The value is the number of its bit in a set of permissions">
            <validValue name="INVITE" description="Invite accounts, and withdraw invitations">0</validValue>
            <validValue name="ACCEPT" description="Accept and reject applications">1</validValue>
            <validValue name="KICK" description="Remove members of lower ranks">2</validValue>
            <validValue name="SET_RANK" description="Move members of lower ranks between the ranks below the own one">3</validValue>
            <validValue name="DESCRIBE" description="Change the description and the admission">4</validValue>
            <validValue name="CHAT" description="Write in the channel of the guild">5</validValue>
            <validValue name="DEPOSIT" description="Move own assets to the guild">6</validValue>
            <validValue name="WITHDRAW" description="Move assets of the guild to the own account">7</validValue>
            <validValue name="WRITE_DOCUMENTS" description="Write and delete documents of the guild">8</validValue>
            <validValue name="READ_AUDIT" description="Read the audit trail">9</validValue>
        </enum>
        <enum name="GuildAction" encodingType="uint8" description="A change of a guild, as it is requested and as the audit trail shows it">
            <validValue name="CREATE" description="The guild is founded; text is its name">1</validValue>
            <validValue name="RENAME" description="The leader changes the name to text">2</validValue>
            <validValue name="DESCRIBE" description="The description changes to text, and the admission to amount">3</validValue>
            <validValue name="DEFINE_RANK" description="The leader adds or changes a rank; text is its name">4</validValue>
            <validValue name="REMOVE_RANK" description="The leader removes the lowest rank, which has no members">5</validValue>
            <validValue name="INVITE" description="An account is invited">6</validValue>
            <validValue name="WITHDRAW_INVITATION" description="The invitation of an account is withdrawn">7</validValue>
            <validValue name="ACCEPT_INVITATION" description="The invited account becomes a member">8</validValue>
            <validValue name="DECLINE_INVITATION" description="The invited account declines">9</validValue>
            <validValue name="APPLY" description="An account applies">10</validValue>
            <validValue name="WITHDRAW_APPLICATION" description="The applicant withdraws">11</validValue>
            <validValue name="ACCEPT_APPLICATION" description="The applicant becomes a member">12</validValue>
            <validValue name="REJECT_APPLICATION" description="The application of an account is rejected">13</validValue>
            <validValue name="JOIN" description="An account that has applied to an open guild becomes a member">14</validValue>
            <validValue name="LEAVE" description="A member leaves, or its account is deleted">15</validValue>
            <validValue name="KICK" description="A member is removed; text is the reason">16</validValue>
            <validValue name="SET_RANK" description="A member gets another rank">17</validValue>
            <validValue name="PASS_LEAD" description="A member becomes the leader. A leader that stays gets rank 1; without an actor this is a succession">18</validValue>
            <validValue name="DISBAND" description="The guild ends; account is its last leader, who receives its assets">19</validValue>
            <validValue name="DEPOSIT" description="An amount of the asset text moves from the actor to the guild">20</validValue>
            <validValue name="WITHDRAW" description="An amount of the asset text moves from the guild to the actor">21</validValue>
            <validValue name="WRITE_DOCUMENT" description="The document text is stored">22</validValue>
            <validValue name="DELETE_DOCUMENT" description="The document text is deleted">23</validValue>
            <validValue name="ERASE" description="The store erases a guild, a day after its end">24</validValue>
        </enum>
        <enum name="GuildMemberState" encodingType="uint8" description="The state of a member as the other members see it">
            <validValue name="OFFLINE" description="Not logged in, or invisible">0</validValue>
            <validValue name="ONLINE" description="Connected">1</validValue>
            <validValue name="AWAY" description="Connected, with the status away">2</validValue>
            <validValue name="IN_GAME" description="Connected and seated">3</validValue>
            <validValue name="DISCONNECTED" description="The connection is lost, and the grace time runs">4</validValue>
        </enum>
        <enum name="RefusalCode" encodingType="uint16" description="The reason for which a request was refused or a connection closed. No code ever gets a second meaning">
            <validValue name="NONE" description="Nothing was refused">0<?client class="final"?></validValue>
            <validValue name="FRAME_MALFORMED" description="The frame is not one valid message of this schema, or one of its fields is out of range">1<?client class="final"?></validValue>
            <validValue name="FRAME_TOO_LARGE" description="The frame is longer than the limit">2<?client class="final"?></validValue>
            <validValue name="FRAME_TRUNCATED" description="The frame ends before the end of its message">3<?client class="final"?></validValue>
            <validValue name="TEMPLATE_UNKNOWN" description="The template id is unknown, or its message is not accepted here">4<?client class="final"?></validValue>
            <validValue name="SCHEMA_FOREIGN" description="The message belongs to another schema">5<?client class="final"?></validValue>
            <validValue name="NOT_LOGGED_IN" description="Log in first">6<?client class="final"?></validValue>
            <validValue name="ALREADY_LOGGED_IN" description="This connection is already logged in">7<?client class="final"?></validValue>
            <validValue name="KEY_EXPIRED" description="The key has expired; log in again">8<?client class="final" marks="ends-key"?></validValue>
            <validValue name="KEY_FORGED" description="The signature of the key is not valid">9<?client class="final" marks="ends-key"?></validValue>
            <validValue name="NAME_EMPTY" description="A name needs at least one visible character">10<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_TOO_LONG" description="A name has at most 16 characters and 32 bytes of UTF-8">11<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_MALFORMED" description="A name must be valid UTF-8 text without control characters and invisible characters">12<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_TAKEN" description="Another player uses this name">13<?client class="final" marks="ends-session"?></validValue>
            <validValue name="USER_UNKNOWN" description="The user was disconnected for longer than the grace time; log in again">14<?client class="final" marks="ends-key"?></validValue>
            <validValue name="USERS_FULL" description="The limit of users is reached">15<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_TOO_SHORT" description="A name has at least 2 characters">16<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_SYMBOL" description="A name contains only letters, digits, spaces and the characters - _ . '">17<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_MARKS" description="A name begins with a letter or digit, and has no repeated or stacked accents">18<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NAME_SCRIPTS" description="A name does not mix scripts that are not written together">19<?client class="final" marks="ends-session"?></validValue>
            <validValue name="GAME_TYPE_UNKNOWN" description="No game node runs this game">20<?client class="final"?></validValue>
            <validValue name="GAME_NODES_FULL" description="Every game node that runs this game is full">21<?client class="final"?></validValue>
            <validValue name="INSTANCES_FULL" description="The limit of instances is reached">22<?client class="final"?></validValue>
            <validValue name="INSTANCE_UNKNOWN" description="There is no instance with this id">23<?client class="final"?></validValue>
            <validValue name="INSTANCE_ENDED" description="The instance has ended">24<?client class="final" marks="lost-race"?></validValue>
            <validValue name="INSTANCE_FULL" description="Every seat is taken">25<?client class="final" marks="lost-race"?></validValue>
            <validValue name="ALREADY_SEATED" description="The user already has a seat; leave it first">26<?client class="final"?></validValue>
            <validValue name="NOT_SEATED" description="The user has no seat in this instance">27<?client class="final"?></validValue>
            <validValue name="SEAT_DECLINED" description="The game did not accept this player">28<?client class="final"?></validValue>
            <validValue name="INSTANCE_NOT_STARTED" description="The game node could not start the instance">29<?client class="final"?></validValue>
            <validValue name="GAME_NODE_LOST" description="The game node of the instance is down">30<?client class="final"?></validValue>
            <validValue name="SEATS_OUT_OF_RANGE" description="The game does not support this number of seats">31<?client class="final"?></validValue>
            <validValue name="NAME_RESERVED" description="The name is reserved, or looks like a reserved one">32<?client class="final" marks="ends-session"?></validValue>
            <validValue name="RATE_LIMITED" description="Too many messages of this kind; this one was dropped">40<?client class="temporary"?></validValue>
            <validValue name="REQUEST_PENDING" description="An earlier request for a seat has no reply yet; wait for it">41<?client class="undecided"?></validValue>
            <validValue name="REQUEST_STALE" description="A later request of this user has already been applied">42<?client class="final"?></validValue>
            <validValue name="PAYLOAD_TOO_LARGE" description="The payload is longer than the limit">43<?client class="final"?></validValue>
            <validValue name="INPUTS_TOO_MANY" description="Too many inputs are not acknowledged yet">44<?client class="final"?></validValue>
            <validValue name="MASTER_UNAVAILABLE" description="The master did not reply in time; retry">45<?client class="temporary undecided" marks="replica"?></validValue>
            <validValue name="LIMIT_OUT_OF_RANGE" description="A search returns from 1 to 100 results">46<?client class="final"?></validValue>
            <validValue name="REQUESTS_TOO_MANY" description="Eight requests of this user have no reply yet; wait for one">47<?client class="undecided"?></validValue>
            <validValue name="HEARTBEAT_MISSED" description="No message was received for three heartbeat intervals">50<?client class="final"?></validValue>
            <validValue name="CONSUMER_TOO_SLOW" description="The player does not read its messages fast enough">51<?client class="final"?></validValue>
            <validValue name="USER_MOVED" description="The user is now connected by another connection">52<?client class="final" marks="ends-session"?></validValue>
            <validValue name="NODE_STOPPING" description="This session node is stopping; connect to another one">53<?client class="final"?></validValue>
            <validValue name="CONNECTIONS_FULL" description="The limit of connections is reached">54<?client class="final" marks="overload"?></validValue>
            <validValue name="LOGGED_OUT" description="The user logged out">55<?client class="final" marks="ends-session ends-key ends-login"?></validValue>
            <validValue name="LOGIN_TOO_LATE" description="The connection did not log in in time">56<?client class="final"?></validValue>
            <validValue name="OUTPUTS_OVERRUN" description="The player did not acknowledge its outputs before their buffer was full">57<?client class="final"?></validValue>
            <validValue name="NODE_UNKNOWN" description="The node is not registered; register again with a higher incarnation">60<?client class="final"?></validValue>
            <validValue name="INCARNATION_STALE" description="A later incarnation of this node has registered">61<?client class="final"?></validValue>
            <validValue name="NODES_FULL" description="The limit of nodes is reached">62<?client class="final"?></validValue>
            <validValue name="LEASE_EXPIRED" description="The node sent nothing for longer than its lease">63<?client class="final"?></validValue>
            <validValue name="OUTBOX_FULL" description="The node did not acknowledge its events before its outbox was full">64<?client class="final"?></validValue>
            <validValue name="NODE_STOPPED" description="The node deregistered">65<?client class="final"?></validValue>
            <validValue name="REGISTRATION_MALFORMED" description="A field of the registration is missing or out of range">66<?client class="final"?></validValue>
            <validValue name="GAME_TYPES_FULL" description="The limit of 4,096 game types is reached">67<?client class="final"?></validValue>
            <validValue name="ATTRIBUTES_DIFFER" description="Another node with this game declares different attributes or tags">68<?client class="final"?></validValue>
            <validValue name="NODE_ID_IN_USE" description="Another process with the same node id is running">69<?client class="final"?></validValue>
            <validValue name="QUERIES_FULL" description="The replica has too many pending queries; query another one">70<?client class="temporary" marks="replica"?></validValue>
            <validValue name="POSITION_NOT_REACHED" description="The replica has not applied the requested position yet; query another one">71<?client class="temporary" marks="replica"?></validValue>
            <validValue name="QUERY_MALFORMED" description="The query is incomplete, or has an unknown kind of record or comparison">72<?client class="final"?></validValue>
            <validValue name="FIELD_UNKNOWN" description="The records have no such field, or its type does not suit the comparison or the order">73<?client class="final"?></validValue>
            <validValue name="KEYWORD_MALFORMED" description="A value is not a valid keyword, or not one that the field can hold">74<?client class="final"?></validValue>
            <validValue name="RANGE_IMPOSSIBLE" description="The low end of a range is above its high end">75<?client class="final"?></validValue>
            <validValue name="TEXT_TOO_LONG" description="The text is longer than the field">76<?client class="final"?></validValue>
            <validValue name="CONDITIONS_TOO_MANY" description="A query has at most 8 conditions">77<?client class="final"?></validValue>
            <validValue name="CONTINUATION_FOREIGN" description="The continuation belongs to another query">78<?client class="final"?></validValue>
            <validValue name="CONTINUATION_EXPIRED" description="The declared fields have changed since the previous page; restart the query">79<?client class="final"?></validValue>
            <validValue name="QUERY_TOO_DEAR" description="The query would scan more than 100,000 records; add a condition on an indexed field, or change the order">80<?client class="final"?></validValue>
            <validValue name="TABLE_UNKNOWN" description="The master has no table with this name">81<?client class="final"?></validValue>
            <validValue name="ENTRIES_TOO_MANY" description="A group of the message has more entries than the schema allows">83<?client class="final"?></validValue>
            <validValue name="SETTINGS_STALE" description="The settings of the cluster have changed since the sender read them">86<?client class="final"?></validValue>
            <validValue name="OPERATION_RUNNING" description="Another operation of this kind is running">90<?client class="final"?></validValue>
            <validValue name="OPERATION_TIMED_OUT" description="The operation did not end within its timeout">91<?client class="final"?></validValue>
            <validValue name="OTHER_LEADER" description="Another master than the chosen one became the leader">92<?client class="final"?></validValue>
            <validValue name="OPERATION_UNKNOWN" description="There is no operation with this id">93<?client class="final"?></validValue>
            <validValue name="OPERATION_ENDED" description="The operation has already ended">94<?client class="final"?></validValue>
            <validValue name="OTHER_EXECUTOR" description="Another process carries out the operation">95<?client class="final"?></validValue>
            <validValue name="OPERATION_KEY_REUSED" description="An operation with this key and other contents exists">96<?client class="final"?></validValue>
            <validValue name="OPERATIONS_FULL" description="The limit of 64 running operations is reached">97<?client class="final"?></validValue>
            <validValue name="LAST_NODE" description="No other node that is up could take new players, or new instances of one of its games">98<?client class="final"?></validValue>
            <validValue name="NODES_TOO_FULL" description="The other session nodes have no room for all players of the node">99<?client class="final"?></validValue>
            <validValue name="BUILD_TOO_OLD" description="The build of a node does not support the feature level of the cluster; upgrade the node">100<?client class="final"?></validValue>
            <validValue name="NODE_DRAINING" description="The game node of the instance is about to stop, so the instance accepts no more players">101<?client class="final"?></validValue>
            <validValue name="QUEUE_UNKNOWN" description="There is no such queue">110<?client class="final"?></validValue>
            <validValue name="QUEUE_FULL" description="The match node has no room for another ticket">111<?client class="final"?></validValue>
            <validValue name="QUEUES_FULL" description="The cluster has the maximum number of queues">112<?client class="final"?></validValue>
            <validValue name="QUEUE_CHANGED" description="The queue or its ranges were changed at the same time">113<?client class="final"?></validValue>
            <validValue name="QUEUE_PAUSED" description="The queue makes no matches at present">114<?client class="final"?></validValue>
            <validValue name="MATCH_NODES_FULL" description="No other match node can take the range">115<?client class="final"?></validValue>
            <validValue name="TICKET_INVALID" description="The ticket does not fit the rules of its queue">116<?client class="final"?></validValue>
            <validValue name="TICKET_OPEN" description="The user has another ticket, which must be cancelled first">117<?client class="final"?></validValue>
            <validValue name="TICKET_STALE" description="The ticket has already ended">118<?client class="final"?></validValue>
            <validValue name="TICKET_CANCELLED" description="The player has cancelled the ticket">119<?client class="final"?></validValue>
            <validValue name="TICKET_TIMED_OUT" description="No match was found in time">120<?client class="final"?></validValue>
            <validValue name="MATCH_DECLINED" description="The player has declined the match">121<?client class="final"?></validValue>
            <validValue name="MATCH_NOT_ACCEPTED" description="The player did not accept the match in time">122<?client class="final"?></validValue>
            <validValue name="BACKFILL_STALE" description="The players of the instance have changed">123<?client class="final"?></validValue>
            <validValue name="INSTANCE_MATCHED" description="Only matchmaking fills the seats of this instance">124<?client class="final"?></validValue>
            <validValue name="USER_DETACHED" description="The user has no connection">125<?client class="final"?></validValue>
            <validValue name="STORE_AWAY" description="The store cannot be reached; retry later">130<?client class="final" marks="outage"?></validValue>
            <validValue name="STORE_BEHIND" description="Too many writes wait for the store, so the game accepts no new players">131<?client class="final"?></validValue>
            <validValue name="STORE_FOREIGN" description="The database of the world node is not the cluster's own">132<?client class="final"?></validValue>
            <validValue name="STORE_REJECTED" description="The database has rejected the write, and would do so again">133<?client class="final"?></validValue>
            <validValue name="NO_WORLD_NODE" description="No world node is up">134<?client class="temporary" marks="outage"?></validValue>
            <validValue name="SAVE_PENDING" description="The player's previous game has not stored everything yet; retry">135<?client class="final"?></validValue>
            <validValue name="SEAT_FENCED" description="The player has taken a later seat, whose game now owns the documents">136<?client class="final"?></validValue>
            <validValue name="VERSION_CONFLICT" description="The document has another version than the expected one">137<?client class="final"?></validValue>
            <validValue name="BALANCE_TOO_LOW" description="The balance would fall below zero">138<?client class="final"?></validValue>
            <validValue name="BALANCE_TOO_HIGH" description="The balance would exceed its limit">139<?client class="final"?></validValue>
            <validValue name="DOCUMENT_TOO_LARGE" description="The document is longer than its collection allows">140<?client class="final"?></validValue>
            <validValue name="DOCUMENT_UNKNOWN" description="There is no such document">141<?client class="final"?></validValue>
            <validValue name="COLLECTION_UNKNOWN" description="No game has declared this collection">142<?client class="final"?></validValue>
            <validValue name="COLLECTION_READ_ONLY" description="Only games write this collection">143<?client class="final"?></validValue>
            <validValue name="OWNER_FOREIGN" description="The documents belong to another account">144<?client class="final"?></validValue>
            <validValue name="OWNER_FULL" description="The account has reached its limit of documents, bytes or balances">145<?client class="final"?></validValue>
            <validValue name="OWNER_DELETED" description="The account was deleted">146<?client class="final" marks="ends-session ends-token ends-login"?></validValue>
            <validValue name="WRITE_DIVERGED" description="A write with the same id and other contents was applied before">147<?client class="final"?></validValue>
            <validValue name="WRITE_MALFORMED" description="A name, a kind or an amount of the write is not valid">148<?client class="final"?></validValue>
            <validValue name="COLLECTIONS_FULL" description="The cluster has reached its limit of collections">149<?client class="final"?></validValue>
            <validValue name="ASSET_NOT_TRADABLE" sinceVersion="6" description="Players cannot move this asset">430<?client class="final"?></validValue>
            <validValue name="ASSETS_IN_PLAY" sinceVersion="6" description="The player's game uses its balances; leave the game first">431<?client class="final"?></validValue>
            <validValue name="ASSETS_FULL" sinceVersion="6" description="The cluster has reached its limit of defined assets">432<?client class="final"?></validValue>
            <validValue name="STORE_OLDER" sinceVersion="6" description="The store lacks the load or an earlier write of the seat, as after a restore">433<?client class="final"?></validValue>
            <validValue name="ACCOUNT_REQUIRED" description="This needs an account, and the player is a visitor">160<?client class="final" marks="ends-session ends-key"?></validValue>
            <validValue name="ACCOUNTS_AWAY" description="The database of accounts cannot be reached; retry later">161<?client class="final"?></validValue>
            <validValue name="ACCOUNT_UNKNOWN" description="There is no such account">162<?client class="final" marks="ends-session ends-key ends-login"?></validValue>
            <validValue name="ACCOUNT_BANNED" description="The account is banned">163<?client class="final" marks="ends-session ends-key"?></validValue>
            <validValue name="CREDENTIAL_WRONG" description="The name, the e-mail address or the password is wrong">164<?client class="final"?></validValue>
            <validValue name="CREDENTIAL_MALFORMED" description="The credential has the wrong form">165<?client class="final"?></validValue>
            <validValue name="CREDENTIAL_TAKEN" description="The credential belongs to another account">166<?client class="final"?></validValue>
            <validValue name="CREDENTIAL_LAST" description="The last credential of an account cannot be unlinked">167<?client class="final"?></validValue>
            <validValue name="PASSWORD_WEAK" description="A password has 8 to 128 characters, and is not a common one">168<?client class="final"?></validValue>
            <validValue name="TOKEN_EXPIRED" description="The token has expired or was revoked; log in with a credential">169<?client class="final" marks="ends-token"?></validValue>
            <validValue name="TOKEN_FOREIGN" description="The token is from an unknown issuer, for another audience, or not signed by its issuer">170<?client class="final" marks="ends-token"?></validValue>
            <validValue name="ISSUER_AWAY" description="The service that checks the token cannot be reached; retry later">171<?client class="final"?></validValue>
            <validValue name="AUTH_BUSY" description="Too many logins are waiting; retry later">172<?client class="temporary"?></validValue>
            <validValue name="GUESSES_TOO_MANY" description="Too many logins have failed; wait before the next one">173<?client class="final"?></validValue>
            <validValue name="ACCOUNT_LOGGED_OUT" description="The account was logged out everywhere">174<?client class="final" marks="ends-session ends-key ends-login"?></validValue>
            <validValue name="CREDENTIAL_PRESENT" description="The account has another e-mail address; unlink that one first">175<?client class="final"?></validValue>
            <validValue name="CREDENTIALS_TOO_MANY" description="The account has reached its limit of credentials">176<?client class="final"?></validValue>
            <validValue name="CREDENTIAL_REQUIRED" description="This change needs a credential that was shown just now; confirm one and try again">405<?client class="final"?></validValue>
            <validValue name="CREDENTIAL_UNKNOWN" description="The account has no such credential">406<?client class="final"?></validValue>
            <validValue name="RENAME_UNAVAILABLE" description="Accounts cannot be renamed at present">407<?client class="final"?></validValue>
            <validValue name="ACCOUNTS_TOO_MANY" description="Too many accounts were created from this network; wait before the next one">177<?client class="final"?></validValue>
            <validValue name="PASSWORD_NONE" description="The account has no password">178<?client class="final"?></validValue>
            <validValue name="CALLS_TOO_MANY" description="Too many calls of this player have no reply yet; wait for one">185<?client class="final" marks="outage"?></validValue>
            <validValue name="CALL_TIMED_OUT" description="No world node has replied to the call">186<?client class="final" marks="outage"?></validValue>
            <validValue name="GAME_FAILED" description="The game has failed">200<?client class="final"?></validValue>
            <validValue name="INSTANCE_CLOSED" description="An operator has closed the instance">201<?client class="final"?></validValue>
            <validValue name="KICKED" description="An operator has removed the player">202<?client class="final" marks="ends-session ends-key"?></validValue>
            <validValue name="INSTANCE_LOCKED" description="The game accepts no more players">203<?client class="final" marks="lost-race"?></validValue>
            <validValue name="CODE_UNKNOWN" description="No room or party has this code">204<?client class="final"?></validValue>
            <validValue name="CODES_TOO_MANY" description="Too many codes were wrong; wait before the next one">205<?client class="final"?></validValue>
            <validValue name="CREATE_FORBIDDEN" sinceVersion="6" description="Players may not create this game, or not with parameters or attributes">420<?client class="final"?></validValue>
            <validValue name="GAME_BLOCKED" sinceVersion="6" description="The game is in a step that has not ended">490<?client class="final"?></validValue>
            <validValue name="PLAYER_STOPS_GAMES" sinceVersion="6" description="Inputs of the player have stopped several games; retry in ten minutes">491<?client class="final"?></validValue>
            <validValue name="SPECTATORS_FULL" description="The game accepts no more spectators">206<?client class="final"?></validValue>
            <validValue name="SPECTATING" description="A spectator cannot send inputs">207<?client class="final"?></validValue>
            <validValue name="WATCHES_TOO_MANY" description="The limit of watched room lists is reached">208<?client class="final"?></validValue>
            <validValue name="TLS_MISMATCH" description="Only one of the client and the session node uses TLS">209<?client class="final" marks="ends-session"?></validValue>
            <validValue name="CERTIFICATE_UNTRUSTED" description="The certificate of the session node is not trusted, or is for another host">210<?client class="final"?></validValue>
            <validValue name="NOT_IN_PARTY" description="The player is in no party">220<?client class="final"?></validValue>
            <validValue name="ALREADY_IN_PARTY" description="The player is in a party already">221<?client class="final"?></validValue>
            <validValue name="NOT_PARTY_LEADER" description="Only the leader of the party may do this">222<?client class="final"?></validValue>
            <validValue name="PARTY_FULL" description="The party has reached its limit of members">223<?client class="final"?></validValue>
            <validValue name="PARTIES_FULL" description="The cluster has reached a limit for parties">224<?client class="final"?></validValue>
            <validValue name="PARTY_MEMBER_UNKNOWN" description="This user is no other member of the party">225<?client class="final"?></validValue>
            <validValue name="PARTY_INVITATION_UNKNOWN" description="There is no such invitation; it may have expired or been withdrawn">226<?client class="final"?></validValue>
            <validValue name="PARTY_INVITATIONS_FULL" description="The party, the invited player or the cluster has too many open invitations">227<?client class="final"?></validValue>
            <validValue name="PARTY_MEMBER_BUSY" description="A member of the party is in a game">228<?client class="final"?></validValue>
            <validValue name="PARTY_NOT_READY" description="A member of the party is not ready">229<?client class="final"?></validValue>
            <validValue name="PARTY_TOO_LARGE" description="The room has too few free seats for the party">230<?client class="final"?></validValue>
            <validValue name="PARTY_CHANGED" description="The members of the party have changed">231<?client class="final"?></validValue>
            <validValue name="NO_ROOM_FOUND" description="No open room matches the conditions and has seats for the party">232<?client class="final"?></validValue>
            <validValue name="GUILD_UNKNOWN" description="There is no such guild">240<?client class="final"?></validValue>
            <validValue name="GUILD_NAME_TAKEN" description="Another guild has this name, or had it within the last day">241<?client class="final"?></validValue>
            <validValue name="GUILDS_FULL" description="The cluster has reached its limit of guilds or of their members">242<?client class="final"?></validValue>
            <validValue name="GUILD_FULL" description="The guild has reached its limit of members">243<?client class="final"?></validValue>
            <validValue name="GUILD_REQUIRED" description="The player is not a member of this guild">244<?client class="final"?></validValue>
            <validValue name="GUILD_JOINED_ALREADY" description="The account is a member of a guild already">245<?client class="final"?></validValue>
            <validValue name="GUILD_MEMBER_UNKNOWN" description="The account is not a member of the guild">246<?client class="final"?></validValue>
            <validValue name="GUILD_PERMISSION_MISSING" description="The rank of the player does not have the permission">247<?client class="final"?></validValue>
            <validValue name="GUILD_RANK_TOO_LOW" description="A member acts only on lower ranks, and grants only lower ranks">248<?client class="final"?></validValue>
            <validValue name="GUILD_RANK_UNKNOWN" description="A guild has 2 to 8 ranks without a gap, and this rank is not among them">249<?client class="final"?></validValue>
            <validValue name="GUILD_RANK_IN_USE" description="Only the lowest rank can be removed, and only while it has no members">250<?client class="final"?></validValue>
            <validValue name="GUILD_OFFER_UNKNOWN" description="There is no such invitation or application; it may be withdrawn or expired">251<?client class="final"?></validValue>
            <validValue name="GUILD_OFFER_PENDING" description="The invitation or application is open already">252<?client class="final"?></validValue>
            <validValue name="GUILD_OFFERS_FULL" description="The guild, the account or the cluster has too many open invitations or applications">253<?client class="final"?></validValue>
            <validValue name="GUILD_CLOSED" description="The guild takes members by invitation only">254<?client class="final"?></validValue>
            <validValue name="GUILD_TEXT_MALFORMED" description="A description or a reason has at most 128 bytes of UTF-8, the name of a rank 1 to 16, and none has control characters">255<?client class="final"?></validValue>
            <validValue name="FRIENDS_FULL" description="The player has reached its limit of friends">270<?client class="final"?></validValue>
            <validValue name="FRIEND_REQUESTS_FULL" description="The player has reached its limit of open friend requests">271<?client class="final"?></validValue>
            <validValue name="OTHER_FRIENDS_FULL" description="The other player has reached its limit of friends or of open friend requests">272<?client class="final"?></validValue>
            <validValue name="FRIEND_REQUEST_UNKNOWN" description="There is no open friend request from this account">273<?client class="final"?></validValue>
            <validValue name="FRIEND_IS_SELF" description="A player cannot befriend or block itself">274<?client class="final"?></validValue>
            <validValue name="FRIEND_BLOCKED" description="The player has blocked this account; unblock it first">275<?client class="final"?></validValue>
            <validValue name="BLOCKS_FULL" description="The limit of blocks is reached">276<?client class="final"?></validValue>
            <validValue name="STATUSES_FULL" description="The cluster has reached its limit of players that are away or invisible">277<?client class="final"?></validValue>
            <validValue name="BLOCKS_UNKNOWN" sinceVersion="6" description="The blocks of a player cannot be checked now; retry later">460<?client class="final"?></validValue>
            <validValue name="CHAT_NOT_MEMBER" description="The player is not in the guild, party or instance of this channel">290<?client class="final"?></validValue>
            <validValue name="CHAT_READ_ONLY" description="The player may read this channel, but not change it">291<?client class="final"?></validValue>
            <validValue name="CHAT_CHANNELS_TOO_MANY" description="The limit of joined channels is reached">292<?client class="final"?></validValue>
            <validValue name="CHAT_TEXT_TOO_LONG" description="The message has more than 500 bytes or 200 characters">293<?client class="final"?></validValue>
            <validValue name="CHAT_TEXT_MALFORMED" description="The message is blank, has a control character, or is not UTF-8">294<?client class="final"?></validValue>
            <validValue name="CHAT_TOO_FAST" description="Too many messages; wait before the next one">295<?client class="final"?></validValue>
            <validValue name="CHAT_REPEATED" description="The same text was sent twice just before">296<?client class="final"?></validValue>
            <validValue name="CHAT_STRANGERS_TOO_MANY" description="Too many private messages to accounts that are not friends; wait before the next one">297<?client class="final"?></validValue>
            <validValue name="CHAT_MESSAGE_UNKNOWN" description="The channel has no message with this number">298<?client class="final"?></validValue>
            <validValue name="LEADERBOARD_UNKNOWN" description="No leaderboard has this name">310<?client class="final"?></validValue>
            <validValue name="LEADERBOARDS_FULL" description="The limit of leaderboards or of their seasons is reached">311<?client class="final"?></validValue>
            <validValue name="LEADERBOARD_CONFLICT" description="The leaderboard exists with another operator or order">312<?client class="final"?></validValue>
            <validValue name="LEADERBOARD_BUSY" description="A closed season of the leaderboard is being stored; retry later">313<?client class="final"?></validValue>
            <validValue name="SCORES_FULL" description="The limit of entries of all leaderboards is reached">314<?client class="final"?></validValue>
            <validValue name="SCORE_OUT_OF_RANGE" description="The value or the sum is beyond the range of scores">315<?client class="final"?></validValue>
            <validValue name="SCORE_UNKNOWN" description="The account has no entry in the season">316<?client class="final"?></validValue>
            <validValue name="SEASON_UNKNOWN" description="The leaderboard has no such season, or keeps it no longer">317<?client class="final"?></validValue>
            <validValue name="SEASON_CLOSED" description="A closed season can only be read from the top">318<?client class="final"?></validValue>
            <validValue name="SCORE_CURSOR_INVALID" description="The cursor is not from a page of this season">319<?client class="final"?></validValue>
            <validValue name="FEED_FULL" description="Too much waits for the world nodes or their store; retry later">330<?client class="final"?></validValue>
            <validValue name="MUTED" description="A moderator has muted the player">350<?client class="final"?></validValue>
            <validValue name="GUILD_MEMBER_BANNED" sinceVersion="6" description="A banned member cannot lead the guild">440<?client class="final"?></validValue>
            <validValue name="MUTES_FULL" description="The cluster has reached its limit of mutes">351<?client class="final"?></validValue>
            <validValue name="MUTES_TOO_MANY" description="The account is muted in 16 channels already">352<?client class="final"?></validValue>
            <validValue name="MUTE_ENDED" description="The end of the mute has passed">353<?client class="final"?></validValue>
            <validValue name="REPORTS_FULL" description="Too many reports wait for the moderators">354<?client class="final"?></validValue>
            <validValue name="REPORTS_TOO_MANY" description="The account has reported too many messages in this hour">355<?client class="final"?></validValue>
            <validValue name="REPORT_UNKNOWN" description="There is no such report">356<?client class="final"?></validValue>
            <validValue name="INSTANCE_UNAVAILABLE" description="The game node of the instance does not answer, or has just been replaced; retry later">370<?client class="final"?></validValue>
            <validValue name="NO_OTHER_NODE" description="No other game node has the game and room for the instance">371<?client class="final"?></validValue>
            <validValue name="STANDBY_SILENT" description="The other game node does not answer, or does not keep up">372<?client class="final"?></validValue>
            <validValue name="STANDBY_DIVERGED" description="The game gave another result on the other node, so it is not deterministic or its snapshot is incomplete">373<?client class="final"?></validValue>
            <validValue name="SNAPSHOT_MISSING" description="The game has no snapshot, or its snapshot or restore threw">374<?client class="final"?></validValue>
            <validValue name="SNAPSHOT_TOO_LARGE" description="The snapshot of the game has more than 4 MiB">375<?client class="final"?></validValue>
            <validValue name="GAME_VERSION_MISSING" description="The other game node has another version of the game's jar, or has loaded other data">376<?client class="final"?></validValue>
            <validValue name="ALREADY_THERE" description="The instance or the player is there already">377<?client class="final"?></validValue>
            <validValue name="OUTCOME_LOST" description="The write was applied or refused once, but its result was lost when the instance changed its node">378<?client class="final"?></validValue>
            <validValue name="AREA_UNKNOWN" description="There is no such area">380<?client class="final"?></validValue>
            <validValue name="AREA_FULL" description="All layers of the area are full, and no further layer can open">381<?client class="final"?></validValue>
            <validValue name="AREAS_FULL" description="The cluster has the maximum number of areas">382<?client class="final"?></validValue>
            <validValue name="TRANSFER_DECLINED" description="The game does not let the player go">383<?client class="final"?></validValue>
            <validValue name="TRANSFERS_FULL" description="Too many players are being transferred; retry later">384<?client class="final"?></validValue>
            <validValue name="CLIENT_OUTDATED" sinceVersion="6" description="The client cannot read this version of the game">480<?client class="final"?></validValue>
            <validValue name="VERSION_UNKNOWN" sinceVersion="6" description="The cluster has no such version of the games, or the version has no such file">481<?client class="final"?></validValue>
            <validValue name="VERSIONS_FULL" sinceVersion="6" description="Too many versions of the games are in use">482<?client class="final"?></validValue>
            <validValue name="VERSION_NOT_LOADED" sinceVersion="6" description="A game node has not loaded the version">483<?client class="final"?></validValue>
            <validValue name="CALL_DECLINED" sinceVersion="6" description="The service has refused the call; the detail is the code of its author">494<?client class="final"?></validValue>
            <validValue name="CALL_FAILED" sinceVersion="6" description="The method of the service has thrown an exception, or has not ended in time">495<?client class="final"?></validValue>
            <validValue name="METHOD_UNKNOWN" sinceVersion="6" description="No service has this method">496<?client class="final"?></validValue>
            <validValue name="METHOD_FORBIDDEN" sinceVersion="6" description="Only the studio's backend may call this method">497<?client class="final"?></validValue>
            <validValue name="ARGUMENTS_INVALID" sinceVersion="6" description="The arguments do not fit the method">498<?client class="final"?></validValue>
            <validValue name="SERVICES_AWAY" sinceVersion="6" description="No game node runs the services; retry later">499<?client class="final"?></validValue>
            <validValue name="DOCUMENT_UNREADABLE" sinceVersion="6" description="A document of the account does not fit its record">500<?client class="final"?></validValue>
            <validValue name="DOCUMENT_IN_PLAY" sinceVersion="6" description="A game has loaded the collection that the call would change">501<?client class="final"?></validValue>
            <validValue name="RECEIVER_UNKNOWN" sinceVersion="6" description="The other account does not exist, or was deleted">502<?client class="final"?></validValue>
            <validValue name="RECEIVER_BANNED" sinceVersion="6" description="The other account is banned">503<?client class="final"?></validValue>
            <validValue name="RECEIVER_FULL" sinceVersion="6" description="The other account cannot take the assets">504<?client class="final"?></validValue>
            <validValue name="OFFER_UNKNOWN" sinceVersion="6" description="The offer does not exist any more, or is for another account">505<?client class="final"?></validValue>
            <validValue name="KEY_CLAIMED" sinceVersion="6" description="Another call has claimed the key">506<?client class="final"?></validValue>
            <validValue name="MAIL_SENT" sinceVersion="6" description="If an account has this address, a mail with a code is on its way">510<?client class="final"?></validValue>
            <validValue name="MAIL_UNAVAILABLE" sinceVersion="6" description="This cluster sends no mail">511<?client class="final"?></validValue>
            <validValue name="MAIL_CODE_WRONG" sinceVersion="6" description="The code is wrong, has been used, or has expired">512<?client class="final"?></validValue>
            <validValue name="MAILS_TOO_MANY" sinceVersion="6" description="Too many mails were asked for; wait before the next one">513<?client class="final"?></validValue>
            <validValue name="EMAIL_NONE" sinceVersion="6" description="The account has no e-mail address to which mail can be sent">514<?client class="final"?></validValue>
            <validValue name="OVERLOADED" sinceVersion="6" description="The server is at its limit; retry in five seconds">520<?client class="final" marks="overload"?></validValue>
            <validValue name="REGION_CUT" sinceVersion="7" description="This region is cut off from the rest of the cluster; retry later, or log in at another region">530<?client class="temporary"?></validValue>
            <validValue name="RECEIPT_INVALID" sinceVersion="7" description="The store has no such purchase for this app and account, or it is a subscription">540<?client class="final"?></validValue>
            <validValue name="RECEIPT_UNCHECKED" sinceVersion="7" description="The store cannot confirm the purchase now; keep the receipt and redeem it later">541<?client class="final"?></validValue>
            <validValue name="RECEIPT_REFUNDED" sinceVersion="8" description="The store has refunded or cancelled the purchase; finish it">542<?client class="final"?></validValue>
            <validValue name="CONFIG_CHANGED" sinceVersion="8" description="The balance data has changed since the client has read it">550<?client class="final"?></validValue>
        </enum>
        <enum name="VersionState" encodingType="uint8" description="The place of a version of the games in its life">
            <validValue name="JAR" description="A jar of game.jars, which was never deployed">0</validValue>
            <validValue name="STAGED" description="The game nodes are loading it">1</validValue>
            <validValue name="CURRENT" description="New instances run it">2</validValue>
            <validValue name="TRIAL" description="A share of the new instances runs it">3</validValue>
            <validValue name="FORMER" description="It was current, and a rollback can return to it">4</validValue>
            <validValue name="WITHDRAWN" description="It was rolled back, or its trial has ended, since the last deployment">5</validValue>
            <validValue name="RETIRED" description="Only its remaining instances keep it">6</validValue>
            <validValue name="GONE" description="The master has forgotten it">7</validValue>
        </enum>
        <enum name="VersionAction" encodingType="uint8" description="A step of a deployment">
            <validValue name="STAGE" description="Appends definitions to a version. With the offset 0 the game nodes begin to load it">1</validValue>
            <validValue name="SWITCH" description="Makes a version current, or with a share below 100 begins its trial">2</validValue>
            <validValue name="WITHDRAW" description="Ends the trial or the staging of a version. In place of the current version, the newest former one returns">3</validValue>
        </enum>
        <enum name="StepKind" encodingType="uint8" description="A step of a primary that needs no message of its own">
            <validValue name="TIME" description="The following steps happened at the time id, in nanoseconds of the primary's clock">1</validValue>
            <validValue name="SEED" description="A seed begins. id is the checksum of the game's jar, or 0. A GameState follows, and then the players">2</validValue>
            <validValue name="RESTORE" description="The game is restored. Seats, payloads, holdings and queued outcomes follow">3</validValue>
            <validValue name="TICK" description="The tick id is due. number is 1 if the game skips it because the spool is full">4</validValue>
            <validValue name="CHECK" description="id is the hash of all outputs and seats. number is the hash of the snapshot, or 0">5</validValue>
            <validValue name="EFFECTS" description="The actions of the game were applied">6</validValue>
            <validValue name="VACATE" description="The master has removed the user id, with the SeatReason number">7</validValue>
            <validValue name="END" description="The master has ended the game, with the SeatReason number and the text">8</validValue>
            <validValue name="NODE_GONE" description="The session node id is down">9</validValue>
            <validValue name="NODE_STOPPING" description="The game was told that its node shall stop">10</validValue>
            <validValue name="HOLD" description="The primary holds its outputs from here on, and the master counts its commands. In a saved game, id is the count before the first SavedCommand">11</validValue>
            <validValue name="LOAD" description="The primary loads the account id with the fence number. A takeover before the join releases its documents">12</validValue>
            <validValue name="STOP" sinceVersion="6" description="The master has removed the instance. Only a saved game has this step">13</validValue>
            <validValue name="CLOCK" sinceVersion="6" description="The game's clock was corrected: id is the new time of tick 0">14</validValue>
            <validValue name="ABSENT" sinceVersion="6" description="The user with the id has not reached its new seat, and counts as disconnected">15</validValue>
            <validValue name="MASTER_LATE" sinceVersion="6" description="The master does not reply, so the waits of closed seats begin again">16</validValue>
        </enum>
        <enum name="PayloadKind" encodingType="uint8" description="The buffer of an instance in which a payload is kept">
            <validValue name="OUTPUT" description="An unacknowledged output of a place">1</validValue>
            <validValue name="STATE" description="An unacknowledged state of a place">2</validValue>
            <validValue name="CURRENT" description="The newest state of a key that only this place was sent">3</validValue>
            <validValue name="BROADCAST" description="The newest broadcast of a key">4</validValue>
        </enum>
    </types>

    <!-- Players and session nodes -->
    <sbe:message name="CheckIn" id="1" semanticType="player>session" description="Requests the list of session nodes. Allowed before a login">
        <?client retry="none" reply="SessionNodes"?>
        <field name="sdkVersion" id="1" type="int32" description="The version of the client, for the operator's statistics"/>
    </sbe:message>
    <sbe:message name="SessionNodes" id="2" semanticType="session>player" description="The session nodes that are up. A client keeps the list, to connect to another node when it needs to">
        <field name="senderNodeId" id="100" type="int32" sinceVersion="7" description="The node that sends the list. The list lacks a node that is drained"/>
        <group name="nodes" id="1" dimensionType="groupSizeEncoding">
            <field name="nodeId" id="2" type="int32"/>
            <field name="tcpPort" id="3" type="int32"/>
            <field name="webSocketPort" id="4" type="int32"/>
            <data name="host" id="5" type="varString"/>
        </group>
        <group name="webSocketUrls" id="6" dimensionType="groupSizeEncoding" sinceVersion="4" description="For nodes behind a load balancer or a path. A client connects to the URL instead of host and webSocketPort">
            <field name="nodeId" id="7" type="int32"/>
            <data name="url" id="8" type="varString" description="ws:// or wss://"/>
        </group>
        <group name="regions" id="101" dimensionType="groupSizeEncoding" sinceVersion="7" description="For nodes with node.region. New instances start in the region of the node that a player is connected to">
            <field name="nodeId" id="102" type="int32"/>
            <data name="region" id="103" type="nameString"/>
        </group>
    </sbe:message>
    <sbe:message name="Login" id="3" semanticType="player>session" description="Logs a guest in with a name. The same clientId and name again are the same guest, so a lost reply does not block a name">
        <?client retry="login" reply="Welcome"?>
        <field name="clientId" id="1" type="NumberSecret" description="A random number that the client draws once. It proves the identity of a guest: store it like a password"/>
        <data name="name" id="2" type="givenNameString" description="Cleaned by the session node: Unicode NFKC, single spaces. The game and other players see the cleaned name"/>
    </sbe:message>
    <sbe:message name="Resume" id="4" semanticType="player>session" description="Attaches a user again, on this or another session node">
        <?client retry="login" reply="Welcome"?>
        <field name="eventSeq" id="1" type="int64" description="The last event that the player has received; later ones are sent again"/>
        <field name="isReturn" id="3" type="BooleanType" sinceVersion="6" description="TRUE if the client reconnects by itself. Refused with USER_MOVED if another client has logged in to the account since"/>
        <data name="key" id="2" type="varSecret" description="The key of the last Welcome"/>
    </sbe:message>
    <sbe:message name="Welcome" id="5" semanticType="session>player" description="The user is logged in. Contains the state of the user in the master">
        <field name="userId" id="1" type="int64"/>
        <field name="keyExpiresMs" id="2" type="int64" description="Epoch time at which the key expires"/>
        <field name="requestSeq" id="3" type="int64" description="The last request of this user that the master has applied"/>
        <field name="eventSeq" id="4" type="int64" description="The last event of this user; those after Resume.eventSeq follow"/>
        <field name="instanceId" id="5" type="int64" description="The instance in which the user has a seat, or 0"/>
        <field name="heartbeatMs" id="6" type="int32" description="Each peer sends at least one message in this interval, and closes the connection after three intervals without one"/>
        <field name="gameType" id="7" type="GameType"/>
        <field name="seat" id="8" type="uint8"/>
        <field name="seatsMax" id="9" type="uint8"/>
        <field name="resumed" id="10" type="BooleanType"/>
        <field name="loginId" id="12" type="int64" sinceVersion="6" description="Identifies this login to an account, above 0; 0 for a visitor"/>
        <field name="checksTypes" id="85" type="BooleanType" sinceVersion="6" description="TRUE if the cluster knows AnnounceTypes, ReadVersionFile and OutputAck.ackedTick"/>
        <field name="keepsTicket" id="100" type="BooleanType" sinceVersion="7" description="As in SeatGranted"/>
        <data name="key" id="11" type="varSecret" description="Signed and with an expiry time; every session node accepts it"/>
    </sbe:message>
    <sbe:message name="Refused" id="6" semanticType="session,master>player" description="A request, a query or a frame was refused, and nothing was changed">
        <field name="requestSeq" id="1" type="int64" description="The request, or 0"/>
        <field name="queryId" id="2" type="int64" description="The query, or 0"/>
        <field name="eventSeq" id="3" type="int64" description="The event number if the master refused, or 0 if the session node did"/>
        <field name="code" id="4" type="RefusalCode"/>
        <data name="sentence" id="5" type="varString"/>
    </sbe:message>
    <sbe:message name="Closing" id="7" semanticType="session>player" description="The last message on a connection that the session node closes">
        <field name="code" id="1" type="RefusalCode"/>
        <data name="sentence" id="2" type="varString"/>
    </sbe:message>
    <sbe:message name="MoveToNode" id="59" semanticType="session>player" sinceVersion="4" description="This session node is about to close the connection. Connect to the named one instead. Closing follows">
        <field name="nodeId" id="1" type="int32" description="A node of the last SessionNodes"/>
        <field name="delayMs" id="2" type="int32" description="Wait for this time first, so that not all players connect at once"/>
    </sbe:message>
    <sbe:message name="NearerNode" id="1014" semanticType="session>player" sinceVersion="6" description="The instance of the player runs in the process of another session node. A client may send Resume on a second connection to that node, and plays on this connection until Welcome arrives there. It may send its inputs on both meanwhile. This connection then closes with USER_MOVED">
        <field name="nodeId" id="1" type="int32" description="A node of the last SessionNodes"/>
    </sbe:message>
    <sbe:message name="DatagramsOffered" id="1030" semanticType="session>player" sinceVersion="6" description="The node takes datagrams for this connection. Sent once, after the first Attached. A client accepts by PlayerNumbering, or ignores the offer">
        <field name="port" id="1" type="int32" description="The UDP port, also for WebTransport"/>
        <data name="host" id="2" type="varString"/>
        <data name="secret" id="3" type="varSecret" description="The id of the connection in 8 bytes, and a key of AES-128"/>
        <data name="certificateHashes" id="4" type="varBytes" description="The SHA-256 of each certificate that WebTransport may show; empty if the node has no WebTransport"/>
    </sbe:message>
    <sbe:message name="PlayerNumbering" id="1031" semanticType="player>session" sinceVersion="6" description="Only after DatagramsOffered. The player's next message on the connection has this number. The earlier ones have arrived in datagrams">
        <?client retry="none"?>
        <field name="nextSeq" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="SessionNumbering" id="1032" semanticType="session>player" sinceVersion="6" description="As PlayerNumbering, for the messages of the session node. The first one follows the first PlayerNumbering">
        <field name="nextSeq" id="1" type="int64"/>
        <field name="lastDatagram" id="2" type="int32" description="The last datagram so far. If nextSeq skips a message that you lack, drop the entries of the datagrams up to this number"/>
    </sbe:message>
    <sbe:message name="Logout" id="8" semanticType="player>session" description="Deletes the user and frees its seat. The reply has the code LOGGED_OUT">
        <?client retry="repeat" reply="Closing"?>
        <field name="clientNs" id="1" type="int64" description="The player's clock"/>
        <field name="inputSeq" id="2" type="int64" sinceVersion="5" description="As in Leave"/>
    </sbe:message>
    <sbe:message name="PlayerHeartbeat" id="9" semanticType="player>session" description="Keeps the connection alive">
        <?client retry="none" reply="SessionHeartbeat"?>
        <field name="clientNs" id="1" type="int64" description="The player's clock, returned in the reply"/>
    </sbe:message>
    <sbe:message name="SessionHeartbeat" id="10" semanticType="session>player" description="Keeps the connection alive">
        <field name="clientNs" id="1" type="int64" description="From the heartbeat to which this is the reply, or 0"/>
        <field name="serverMs" id="2" type="int64" sinceVersion="5" description="The epoch time of the session node"/>
    </sbe:message>
    <sbe:message name="Create" id="11" semanticType="player>master" description="Starts an instance and takes a seat in it">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64" description="The number of the request, rising for each user; at most 8 requests may have no reply yet"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="seatsMax" id="3" type="uint8" description="0 for the default of the game"/>
        <group name="attributes" id="4" dimensionType="attributeGroup" sinceVersion="2" description="Typed parameters of the new instance, passed to the game's init; at most 8">
            <field name="name" id="5" type="Keyword"/>
            <field name="value" id="6" type="int64" description="A number, or a Keyword"/>
            <field name="kind" id="7" type="AttributeKind"/>
        </group>
        <data name="parameters" id="8" type="parameterBytes" sinceVersion="2" description="Opaque parameters of the new instance, passed to the game's init; at most 512 bytes"/>
        <data name="joinData" id="9" type="joinBytes" sinceVersion="2" description="Opaque data of the joining player, passed to the game's joinAttempt and join; at most 256 bytes"/>
    </sbe:message>
    <sbe:message name="Join" id="12" semanticType="player>master" description="Takes a free seat">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64"/>
        <data name="joinData" id="3" type="joinBytes" sinceVersion="2" description="Opaque data of the joining player, passed to the game's joinAttempt and join; at most 256 bytes"/>
    </sbe:message>
    <sbe:message name="Leave" id="13" semanticType="player>master,session" description="Gives up the seat">
        <?client retry="request" reply="SeatClosed" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64"/>
        <field name="inputSeq" id="3" type="int64" sinceVersion="5" description="The last input that the player has sent, or 0. The game gets it before the seat closes"/>
    </sbe:message>
    <sbe:message name="Find" id="14" semanticType="player>session" description="Searches for instances of a game with a free seat">
        <?client retry="query" reply="Found"?>
        <field name="queryId" id="1" type="int64"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="instancesMax" id="3" type="uint8" description="1 to 100, oldest instances first"/>
        <group name="conditions" id="4" dimensionType="conditionGroup" sinceVersion="1" description="Conditions on the declared attributes and tags, all of which must hold; at most 6. A message of version 0 ends before this group">
            <field name="field" id="5" type="Keyword" description="An attribute, or a tag with the test TAGGED"/>
            <field name="low" id="6" type="int64"/>
            <field name="high" id="7" type="int64"/>
            <field name="test" id="8" type="ConditionTest"/>
        </group>
    </sbe:message>
    <sbe:message name="Found" id="15" semanticType="session>player" description="Instances with a free seat, read at one log position that is not before the player's last event or query result">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <group name="instances" id="3" dimensionType="groupSizeEncoding">
            <field name="instanceId" id="4" type="int64"/>
            <field name="seatsTaken" id="5" type="uint8"/>
            <field name="seatsMax" id="6" type="uint8"/>
        </group>
    </sbe:message>
    <sbe:message name="DescribeUser" id="16" semanticType="player>session" description="Requests the state of the player's own user">
        <?client retry="query" reply="UserDescribed" plain="false"?>
        <field name="queryId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="UserDescribed" id="17" semanticType="session>player" description="The state of the user in a replica, read at one log position">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="requestSeq" id="4" type="int64" description="The last request that was applied"/>
        <field name="eventSeq" id="5" type="int64" description="The last event of the user"/>
        <field name="instanceId" id="6" type="int64" description="The instance in which the user has a seat, or 0"/>
        <field name="seat" id="7" type="uint8"/>
    </sbe:message>
    <sbe:message name="SeatGranted" id="18" semanticType="master>player" description="The user has a seat in a running instance">
        <field name="requestSeq" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64" description="The event number, rising by one for each user. A gap after Resume means that later events replace the missing ones"/>
        <field name="instanceId" id="3" type="int64"/>
        <field name="gameType" id="4" type="GameType"/>
        <field name="seat" id="5" type="uint8"/>
        <field name="seatsMax" id="6" type="uint8"/>
        <field name="code" id="7" type="Keyword" sinceVersion="5" description="The code of the room, or 0"/>
        <field name="keepsTicket" id="100" type="BooleanType" sinceVersion="7" description="TRUE for a seat in an area. Such a seat ends no ticket, and the player may ask for a ticket or a room"/>
    </sbe:message>
    <sbe:message name="SeatClosed" id="19" semanticType="master,session>player" description="The user has lost or given up its seat">
        <field name="requestSeq" id="1" type="int64" description="The Leave to which this is the reply, or 0"/>
        <field name="eventSeq" id="2" type="int64"/>
        <field name="instanceId" id="3" type="int64"/>
        <field name="reason" id="4" type="SeatReason"/>
        <data name="text" id="5" type="causeString" sinceVersion="5" description="From the game or the operator, or empty"/>
    </sbe:message>
    <sbe:message name="Input" id="21" semanticType="player>session" description="An input of a player. It is applied once and in order, even if connections are lost in between">
        <?client retry="input"?>
        <field name="instanceId" id="1" type="int64"/>
        <field name="inputSeq" id="2" type="int64" description="The number of the input: from 1 for each player and instance, rising by one"/>
        <field name="ackedOutputSeq" id="3" type="int64" description="The player has received every output up to this number"/>
        <field name="ackedStateSeq" id="5" type="int64" sinceVersion="2" description="The player has received every state up to this number (see State.previousStateSeq); 0 for none"/>
        <field name="eventSeq" id="6" type="int64" sinceVersion="2" description="The last mailbox message that the player has received; 0 if unknown. The game node drops a packet that the player sent before it received this seat"/>
        <data name="payload" id="4" type="inputBytes"/>
    </sbe:message>
    <sbe:message name="Output" id="22" semanticType="session>player" description="An output of the game for a player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="outputSeq" id="2" type="int64" description="The number of the output: from 1 for each player and instance, rising by one. A client drops duplicates"/>
        <field name="ackedInputSeq" id="3" type="int64" description="The game has received every input up to this number"/>
        <field name="tick" id="4" type="int64"/>
        <data name="payload" id="5" type="outputBytes"/>
    </sbe:message>
    <sbe:message name="OutputAck" id="23" semanticType="player>session" description="Acknowledges outputs and states when the player has no input to send">
        <?client retry="none"?>
        <field name="instanceId" id="1" type="int64"/>
        <field name="outputSeq" id="2" type="int64"/>
        <field name="ackedStateSeq" id="3" type="int64" sinceVersion="2" description="As in Input"/>
        <field name="eventSeq" id="4" type="int64" sinceVersion="2" description="As in Input"/>
        <field name="ackedTick" id="5" type="int32" sinceVersion="6" description="The tick of the client's state in a typed game, or 0. It replaces the input that only acknowledges, if Welcome.checksTypes is TRUE"/>
    </sbe:message>
    <sbe:message name="Attached" id="24" semanticType="session>player" description="The game node accepts inputs from this connection. The player sends every input after ackedInputSeq again">
        <field name="instanceId" id="1" type="int64"/>
        <field name="ackedInputSeq" id="2" type="int64"/>
        <field name="ackedOutputSeq" id="3" type="int64" sinceVersion="5" description="The last output that was acknowledged; the later ones follow"/>
        <field name="ackedStateSeq" id="4" type="int64" sinceVersion="5" description="The last state that was acknowledged; the newest value of every key follows"/>
        <field name="code" id="5" type="Keyword" sinceVersion="5" description="The code of the room, or 0"/>
    </sbe:message>
    <sbe:message name="EventAck" id="25" semanticType="player>session" sinceVersion="2" description="The player has received every mailbox message up to this number. One acknowledgement may cover several messages; requests and Resume acknowledge too">
        <?client retry="none"?>
        <field name="eventSeq" id="1" type="int64" description="The event number of a SeatGranted, SeatClosed, Refused or similar message"/>
    </sbe:message>
    <sbe:message name="State" id="26" semanticType="session>player" sinceVersion="2" description="The newest value under a key, which replaces the previous one. Players of an earlier version receive it as an Output">
        <field name="instanceId" id="1" type="int64"/>
        <field name="stateSeq" id="2" type="int64" description="The number of the state, rising for each player and instance; numbers of replaced values are skipped"/>
        <field name="previousStateSeq" id="3" type="int64" description="The player may acknowledge stateSeq once it has received the state with this number; 0 for none"/>
        <field name="ackedInputSeq" id="4" type="int64" description="The game has received every input up to this number"/>
        <field name="tick" id="5" type="int64" description="The tick at which the game set the value"/>
        <field name="key" id="6" type="uint8" description="0 to 63; the game defines its meaning"/>
        <data name="payload" id="7" type="outputBytes"/>
    </sbe:message>
    <sbe:message name="Resync" id="27" semanticType="master>player" sinceVersion="2" description="The user's mailbox was full and messages were dropped. The client reads the state again with DescribeUser">
        <field name="eventSeq" id="1" type="int64" description="Messages before this number that the player has not received are lost"/>
        <field name="requestSeq" id="2" type="int64" description="The last request that was applied; its reply, or that to an earlier request, may be among the lost messages"/>
    </sbe:message>

    <!-- The link: every node and the master -->
    <sbe:message name="CommandBatch" id="40" semanticType="node>master" description="Commands of one node, in order. A batch without commands is a heartbeat. Sent to the ingress of the cluster">
        <field name="incarnation" id="1" type="int64" description="Rises with each start of the node"/>
        <field name="firstCommandSeq" id="2" type="int64" description="The number of the first command, from 1 in each incarnation; in a heartbeat that of the next command"/>
        <field name="ackedEventSeq" id="3" type="int64" description="The node has received every event up to this number"/>
        <field name="nodeId" id="4" type="int32"/>
        <group name="commands" id="5" dimensionType="groupSizeEncoding">
            <data name="message" id="6" type="varMessage" description="A whole command, message header first"/>
        </group>
    </sbe:message>
    <sbe:message name="RegisterNode" id="41" semanticType="node>master" description="The first command of an incarnation. The state of an earlier incarnation is cleaned up first">
        <field name="capacity" id="1" type="int32" description="Maximum number of users (session node) or instances (game node)"/>
        <field name="tcpPort" id="2" type="int32" description="TCP port for players, or 0"/>
        <field name="webSocketPort" id="3" type="int32" description="WebSocket port for players, or 0"/>
        <field name="kind" id="4" type="NodeKind"/>
        <field name="featureLevel" id="14" type="uint16" sinceVersion="4" description="The highest feature level that the node supports: the version of its schema"/>
        <field name="build" id="15" type="BuildName" sinceVersion="4"/>
        <field name="savedIncarnation" id="16" type="int64" sinceVersion="6" description="The incarnation whose games a game node has on its disk, or 0. The reply is InstancesKept or InstancesResumed"/>
        <group name="gameTypes" id="5" dimensionType="groupSizeEncoding">
            <field name="gameType" id="6" type="GameType"/>
            <field name="seatsMin" id="7" type="uint8" description="The default number of seats"/>
            <field name="seatsMax" id="8" type="uint8" description="The maximum number of seats"/>
            <field name="startTimeoutMs" id="12" type="int32" sinceVersion="2" description="Time within which an instance must start; 0 for the default of the master"/>
        </group>
        <data name="eventEndpoint" id="9" type="varString" description="host:port (UDP) at which this node receives events of the master"/>
        <data name="playEndpoint" id="10" type="varString" description="host:port (UDP) at which this node receives packets of the other kind of nodes"/>
        <data name="playerHost" id="11" type="varString" description="Host to which players connect, or empty"/>
        <data name="webSocketUrl" id="13" type="varString" sinceVersion="4" description="URL to which players connect over WebSocket; empty for playerHost and webSocketPort"/>
    </sbe:message>
    <sbe:message name="DeregisterNode" id="42" semanticType="node>master" description="The node stops. Its users are detached, and its instances are lost">
        <field name="reserved" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="RaiseFeatureLevel" id="43" semanticType="master>master" sinceVersion="4" description="Allows what a newer schema has added, after all processes were upgraded. Sent to the ingress of the cluster, outside of any link. The reply is SettingsChanged">
        <field name="featureLevel" id="1" type="uint16" description="Refused with BUILD_TOO_OLD while a node is up that does not support it, and with SETTINGS_STALE if it is lower than the present one"/>
    </sbe:message>
    <sbe:message name="ChangeSettings" id="44" semanticType="master>master" sinceVersion="2" description="Changes limits and timeouts from this log entry on. Sent to the ingress of the cluster, outside of any link. The first leader of a new log sends those of its settings file">
        <field name="changesSeen" id="1" type="int64" description="The number of changes so far, as read by the sender; refused with SETTINGS_STALE if it has risen since"/>
        <group name="settings" id="2" dimensionType="groupSizeEncoding">
            <field name="value" id="3" type="int64"/>
            <field name="setting" id="4" type="ClusterSetting"/>
        </group>
    </sbe:message>
    <sbe:message name="RevokeKeys" id="45" semanticType="master>master" sinceVersion="4" description="Makes the keys of a user invalid, and disconnects it. Sent to the ingress of the cluster, outside of any link. The reply is KeysRevoked">
        <field name="userId" id="1" type="int64" description="0 for the keys of all users, who stay connected"/>
        <field name="isClientIdRevoked" id="2" type="BooleanType" description="TRUE if the clientId of the user becomes invalid too. Then nobody can log in as this user again. It is ignored for all users"/>
    </sbe:message>
    <sbe:message name="KeysRevoked" id="46" semanticType="master>master" sinceVersion="4" description="Sent to the egress of the cluster: the leader has applied or refused RevokeKeys">
        <field name="userId" id="1" type="int64" description="From RevokeKeys"/>
        <field name="code" id="2" type="RefusalCode" description="NONE, or USER_UNKNOWN"/>
    </sbe:message>
    <sbe:message name="Probe" id="490" semanticType="master>master" sinceVersion="5" description="Passes through the log and changes nothing, to measure how long commands wait. Sent to the ingress of the cluster, outside of any link. The leader returns it through the egress, at any feature level">
        <field name="probeId" id="1" type="int64" description="Chosen by the sender"/>
    </sbe:message>
    <sbe:message name="SettingsChanged" id="145" semanticType="master>master" sinceVersion="4" description="Sent to the egress of the cluster: the leader has applied or refused ChangeSettings or RaiseFeatureLevel">
        <field name="code" id="1" type="RefusalCode" description="NONE, or the reason of the refusal"/>
    </sbe:message>
    <sbe:message name="BeginOperation" id="47" semanticType="master>master" sinceVersion="4" description="An operator requests a change of the cluster. Sent to the ingress of the cluster, outside of any link. The result is the OperationRecord with this key">
        <field name="operationKey" id="1" type="int64" description="A random positive number. A repeated request with the same key is the same operation"/>
        <field name="target" id="2" type="int64" description="The id of the target; targetKind is its type"/>
        <field name="timeoutMs" id="3" type="int32" description="1 to 604,800,000; after this time the operation has failed"/>
        <field name="kind" id="4" type="OperationKind"/>
        <field name="targetKind" id="7" type="TargetKind"/>
        <field name="leaseMs" id="8" type="int32" description="0 if the masters carry out the operation. Otherwise 1,000 to 600,000: the longest time without an UpdateOperation of the executor"/>
        <field name="executor" id="9" type="int64" description="A random positive number of the process that carries out the operation, or 0"/>
        <field name="partOf" id="11" type="int64" description="The id of the operation of which this one is a step, or 0. A step may use the lock of that operation"/>
        <field name="spreadMs" id="12" type="int32" description="DRAIN of a session node: the time over which its players are moved, 0 to 3,600,000"/>
        <field name="atDeadline" id="13" type="DeadlineAction" description="DRAIN only"/>
        <field name="allowsJoins" id="14" type="BooleanType" description="DRAIN of a game node: TRUE if running instances accept more players"/>
        <field name="isKept" id="15" type="BooleanType" description="DRAIN: TRUE if the node takes nobody after a restart either"/>
        <field name="isForced" id="16" type="BooleanType" description="DRAIN: TRUE to drain the last node of its kind"/>
        <field name="movesInstances" id="17" type="BooleanType" sinceVersion="5" description="DRAIN of a game node: TRUE if its instances move to other nodes"/>
        <field name="toNodeId" id="18" type="int32" sinceVersion="5" description="MOVE: the game node on which the instance shall continue; 0 for any"/>
        <data name="requestedBy" id="5" type="operatorString" description="Name of the operator"/>
        <data name="reason" id="6" type="reasonString" description="The operator's reason, or empty"/>
        <data name="parameters" id="10" type="parametersString" description="What else the executor needs to know, in its own format"/>
    </sbe:message>
    <sbe:message name="UpdateOperation" id="48" semanticType="master>master" sinceVersion="4" description="The executor of an operation reports its progress or its end, and renews its lease. Sent to the ingress of the cluster; the reply is OperationChanged">
        <field name="operationId" id="1" type="int64"/>
        <field name="executor" id="2" type="int64" description="As in BeginOperation. Another process can continue a PAUSED operation"/>
        <field name="done" id="3" type="int64" description="The number of finished parts"/>
        <field name="total" id="4" type="int64" description="The number of all parts, or 0 if it is not known"/>
        <field name="code" id="5" type="RefusalCode" description="The reason if the operation failed, or NONE"/>
        <field name="state" id="6" type="OperationState" description="RUNNING, DONE, FAILED, CANCELLED, or PAUSED to leave the rest to another process"/>
        <data name="phase" id="7" type="phaseString" description="The current step; at the end the result"/>
    </sbe:message>
    <sbe:message name="CancelOperation" id="49" semanticType="master>master" sinceVersion="4" description="An operator wants an operation to end early. Sent to the ingress of the cluster; the reply is OperationChanged">
        <field name="operationId" id="1" type="int64"/>
        <data name="requestedBy" id="2" type="operatorString" description="Name of the operator"/>
    </sbe:message>
    <sbe:message name="OperationChanged" id="58" semanticType="master>master" sinceVersion="4" description="Sent to the egress of the cluster: the leader has applied or refused a BeginOperation, UpdateOperation or CancelOperation">
        <field name="operationId" id="1" type="int64" description="0 if there is no such operation"/>
        <field name="code" id="2" type="RefusalCode" description="NONE, or the reason why nothing changed"/>
        <field name="state" id="3" type="OperationState" description="The state now"/>
        <field name="isCancelled" id="4" type="BooleanType" description="TRUE if an operator wants the operation to end; its executor then sends CANCELLED"/>
    </sbe:message>
    <sbe:message name="UserEnter" id="50" semanticType="session>master" description="A player wants to log in or resume; the reply is UserEntered or UserRefused">
        <field name="connectionId" id="1" type="int64" description="Unique in this incarnation of the session node"/>
        <field name="clientId" id="2" type="NumberSecret"/>
        <field name="userId" id="3" type="int64" description="The user that a key proves, or 0: the user is found or created by name"/>
        <field name="eventSeq" id="4" type="int64" description="The last event that the player has received"/>
        <field name="nameKeyHigh" id="6" type="int64" sinceVersion="3" description="First 8 bytes of the name's key, or 0. The key is the start of the SHA-256 of the name after Unicode NFKC_Casefold; names with the same key are the same name"/>
        <field name="nameKeyLow" id="7" type="int64" sinceVersion="3" description="The next 8 bytes"/>
        <field name="clusterId" id="8" type="int64" sinceVersion="3" description="From the key; refused with KEY_FORGED if it is another cluster's. 0 for a login by name"/>
        <field name="keyGeneration" id="9" type="int64" sinceVersion="3" description="From the key; refused with KEY_FORGED unless it is the user's. For a login by name: the random number for a new user"/>
        <field name="accountId" id="10" type="int64" sinceVersion="5" description="The account that a world node has authenticated, or 0"/>
        <field name="keyEpoch" id="11" type="int32" sinceVersion="5" description="From Authenticated. Refused if RevokeAccount has named a higher one"/>
        <field name="isReturn" id="12" type="BooleanType" sinceVersion="6" description="TRUE to continue the login that the upper half of keyGeneration names; FALSE to begin a new login"/>
        <field name="isReattachment" id="13" type="BooleanType" sinceVersion="6" description="TRUE if the node attaches a connection again after a lost link. Refused with USER_MOVED if another connection has the user"/>
        <field name="places" id="14" type="int32" sinceVersion="6" description="The part of the node's capacity that a new user may fill; 0 for no limit. Refused with CONNECTIONS_FULL if the node has so many users, or if all users, also the detached ones, fill that share of all session nodes"/>
        <data name="name" id="5" type="varString" description="Empty if a key proves the user"/>
    </sbe:message>
    <sbe:message name="UserDetach" id="51" semanticType="session>master" description="The user's connection is closed; the master keeps the user for the grace time. Ignored if the user is attached to another connection">
        <field name="userId" id="1" type="int64"/>
        <field name="connectionId" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="UserLeave" id="52" semanticType="session>master" description="The user logs out; the reply is UserLeft. Ignored if the user is attached to another connection">
        <field name="userId" id="1" type="int64"/>
        <field name="connectionId" id="2" type="int64"/>
        <field name="attachment" id="3" type="int32" sinceVersion="2" description="From UserEntered. A detached user is removed too if it was not attached again since then: its session node may have lost the link"/>
    </sbe:message>
    <sbe:message name="UserRequest" id="56" semanticType="session>master" sinceVersion="2" description="A player's request, forwarded without decoding it. Requests of a user are sent in the order of requestSeq. Each is applied once, and its reply is one UserMessage with its requestSeq">
        <field name="userId" id="1" type="int64"/>
        <field name="requestSeq" id="2" type="int64" description="As in the message"/>
        <field name="ackedEventSeq" id="3" type="int64" description="The player has received every mailbox message up to this number, as in UserAck; 0 acknowledges nothing"/>
        <data name="message" id="4" type="requestMessage" description="A whole player>master message"/>
    </sbe:message>
    <sbe:message name="UserAck" id="57" semanticType="session>master" sinceVersion="2" description="The player has received every mailbox message up to eventSeq; there is no reply">
        <field name="userId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="InstanceStarted" id="60" semanticType="game>master" description="The instance is running">
        <field name="instanceId" id="1" type="int64"/>
        <field name="wantsStandby" id="2" type="BooleanType" sinceVersion="5" description="TRUE if the game asks for a standby"/>
        <field name="edition" id="100" type="uint8" sinceVersion="7" description="1 for a game with the rules of today, 0 for an old stored version"/>
        <field name="graceSeconds" id="101" type="uint16" sinceVersion="7" description="The time for which a disconnected player keeps its seat, up to 3,600; 0 for master.grace"/>
        <field name="allowsFarStandby" id="102" type="BooleanType" sinceVersion="7" description="TRUE if the standby may be in another region"/>
    </sbe:message>
    <sbe:message name="InstanceNotStarted" id="61" semanticType="game>master" description="The instance could not be started">
        <field name="instanceId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="SeatAccepted" id="62" semanticType="game>master" description="The game accepted the player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" sinceVersion="5" description="From OfferSeat; identifies the offer"/>
    </sbe:message>
    <sbe:message name="SeatDeclined" id="63" semanticType="game>master" description="The game did not accept the player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode" sinceVersion="5" description="The reason if the host declined the player, or NONE if the game did"/>
        <field name="eventSeq" id="4" type="int64" sinceVersion="5" description="From OfferSeat; identifies the offer"/>
        <data name="text" id="5" type="causeString" sinceVersion="5" description="From the game, for the player; or empty"/>
    </sbe:message>
    <sbe:message name="SeatReleased" id="64" semanticType="game>master" description="The game removed the player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" sinceVersion="5" description="From OfferSeat; identifies the offer"/>
        <field name="reason" id="4" type="SeatReason" sinceVersion="5" description="REMOVED_BY_GAME, OUTPUTS_OVERRUN, LEFT, or the reason of InstanceOver"/>
        <data name="text" id="5" type="causeString" sinceVersion="5" description="From the game, for the player; or empty"/>
    </sbe:message>
    <sbe:message name="InstanceEnded" id="65" semanticType="game>master" description="The game is over, and its players have acknowledged the last outputs or the linger time has passed">
        <field name="instanceId" id="1" type="int64"/>
        <field name="reason" id="2" type="SeatReason" sinceVersion="5" description="As in InstanceOver"/>
    </sbe:message>
    <sbe:message name="DeclareGameType" id="66" semanticType="game>master" sinceVersion="1" description="Declares the attributes and tags that instances of a game may have; follows the registration. A node is declared down if its declaration is malformed or differs from that of another node that is up">
        <field name="gameType" id="1" type="GameType"/>
        <group name="attributes" id="2" dimensionType="groupSizeEncoding" description="At most 8">
            <field name="name" id="3" type="Keyword"/>
            <field name="kind" id="4" type="AttributeKind"/>
        </group>
        <group name="tags" id="5" dimensionType="groupSizeEncoding" description="At most 64">
            <field name="name" id="6" type="Keyword"/>
        </group>
    </sbe:message>
    <sbe:message name="DescribeInstance" id="67" semanticType="game>master" sinceVersion="1" description="All current attributes and tags of the instance. Those that are missing here are removed, and undeclared ones are ignored">
        <field name="instanceId" id="1" type="int64"/>
        <field name="isLocked" id="7" type="BooleanType" sinceVersion="5" description="TRUE if the game accepts no more players"/>
        <field name="isUnlisted" id="8" type="BooleanType" sinceVersion="5" description="TRUE if no list shows the room"/>
        <field name="spectatorsMax" id="9" type="uint16" sinceVersion="5" description="The limit of the game type"/>
        <group name="attributes" id="2" dimensionType="groupSizeEncoding">
            <field name="name" id="3" type="Keyword"/>
            <field name="value" id="4" type="int64" description="A number, or a Keyword"/>
        </group>
        <group name="tags" id="5" dimensionType="groupSizeEncoding">
            <field name="name" id="6" type="Keyword"/>
        </group>
        <data name="label" id="10" type="labelBytes" sinceVersion="5" description="Shown in lists"/>
    </sbe:message>
    <sbe:message name="ChangeCapacity" id="68" semanticType="game>master" sinceVersion="2" description="Replaces the capacity of the node's registration. Existing instances stay">
        <field name="capacity" id="1" type="int32" description="0: the node gets no new instances"/>
    </sbe:message>
    <sbe:message name="ReportDrain" id="69" semanticType="node>master" sinceVersion="4" description="A draining node reports how much it has left. It sends 0 when it is empty">
        <field name="left" id="1" type="int32" description="Connections of players (session node) or instances (game node)"/>
    </sbe:message>

    <sbe:message name="EventBatch" id="70" semanticType="master>node" description="Events of one node's outbox, in order. Most replicas have produced each of them with the same digest">
        <field name="incarnation" id="1" type="int64" description="The incarnation of the node; a node drops batches for another one"/>
        <field name="firstEventSeq" id="2" type="int64" description="The number of the first event, from 1 in each incarnation"/>
        <field name="appliedCommandSeq" id="3" type="int64" description="Every command up to this number had been applied when the last event of the batch was produced"/>
        <field name="position" id="4" type="int64" description="The log position at which the last event of the batch was produced"/>
        <field name="nodeId" id="5" type="int32"/>
        <group name="events" id="6" dimensionType="groupSizeEncoding">
            <data name="message" id="7" type="varMessage" description="A whole event, message header first"/>
        </group>
    </sbe:message>
    <sbe:message name="NodeRegistered" id="71" semanticType="master>node" description="The node is registered; NodeUp events for the other nodes follow">
        <field name="leaseMs" id="1" type="int64" description="The node is declared down if it sends nothing for this time"/>
        <field name="featureLevel" id="2" type="uint16" sinceVersion="6" description="The level in force"/>
        <field name="isStrict" id="3" type="BooleanType" sinceVersion="6" description="Only nodes of release 0.5 read it"/>
    </sbe:message>
    <sbe:message name="RulesChanged" id="800" semanticType="master>node" sinceVersion="6" description="The feature level or isStrict has changed. Sent before any event that follows from the change">
        <field name="featureLevel" id="1" type="uint16" description="The level in force"/>
        <field name="isStrict" id="2" type="BooleanType" description="Only nodes of release 0.5 read it"/>
    </sbe:message>
    <sbe:message name="CommandsApplied" id="72" semanticType="master>node" description="Acknowledges commands that produced no other event">
        <field name="commandSeq" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="CommandsWanted" id="73" semanticType="master>node" description="A batch that began after this command was refused; the node sends its commands again from here">
        <field name="commandSeq" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="CommandsHeld" id="930" semanticType="master>node" sinceVersion="6" description="The feed has no room for a command, or the region of the node is still returning from a cut. The node keeps it and all later commands, and sends them again">
        <field name="commandSeq" id="1" type="int64" description="The first command that was not applied"/>
        <field name="retryMs" id="2" type="int32" description="The pause before the next attempt"/>
    </sbe:message>
    <sbe:message name="NodeDown" id="74" semanticType="master>node" description="The last event of an incarnation: the receiving node was declared down and must register again">
        <field name="code" id="1" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="NodeUp" id="75" semanticType="master>node" description="Another node is up">
        <field name="nodeId" id="1" type="int32"/>
        <field name="tcpPort" id="2" type="int32"/>
        <field name="webSocketPort" id="3" type="int32"/>
        <field name="kind" id="4" type="NodeKind"/>
        <data name="playEndpoint" id="5" type="varString"/>
        <data name="playerHost" id="6" type="varString"/>
        <data name="webSocketUrl" id="7" type="varString" sinceVersion="4" description="As in RegisterNode"/>
    </sbe:message>
    <sbe:message name="NodeGone" id="76" semanticType="master>node" description="Another node is down">
        <field name="nodeId" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="NodeDraining" id="79" semanticType="master>node" sinceVersion="4" description="A node takes no new players or instances, or takes them again. Sent to the node itself, and to all session nodes if it is one of them">
        <field name="nodeId" id="1" type="int32"/>
        <field name="spreadMs" id="2" type="int32" description="The time over which a session node moves its players"/>
        <field name="isDraining" id="3" type="BooleanType"/>
        <field name="movesInstances" id="7" type="BooleanType" sinceVersion="5" description="TRUE if the instances of a game node move. Their games are then not told of the drain"/>
        <group name="targets" id="4" dimensionType="groupSizeEncoding" description="For a draining session node: up to 64 other ones">
            <field name="nodeId" id="5" type="int32"/>
            <field name="room" id="6" type="int32" description="The number of players that it can take"/>
        </group>
    </sbe:message>
    <sbe:message name="LinkRefused" id="77" semanticType="master>node" description="Sent to the egress of the cluster: the leader does not know this node, or knows a later incarnation">
        <field name="incarnation" id="1" type="int64" description="The incarnation of the refused batch"/>
        <field name="nodeId" id="2" type="int32"/>
        <field name="code" id="3" type="RefusalCode"/>
        <field name="otherIncarnation" id="4" type="int64" sinceVersion="4" description="The incarnation that the master knows, or 0. The first one of a process is the epoch time of its start in milliseconds"/>
        <field name="otherSilentMs" id="5" type="int32" sinceVersion="4" description="The time since the master received a batch of that incarnation"/>
        <field name="featureLevel" id="7" type="uint16" sinceVersion="5" description="The feature level of the cluster"/>
        <data name="otherEndpoint" id="6" type="varString" sinceVersion="4" description="The event endpoint of that incarnation, or empty"/>
    </sbe:message>
    <sbe:message name="LeaderTerm" id="78" semanticType="master>node" sinceVersion="1" description="The sender is the leader since this term, and receives only from cluster sessions that know it. Sent once, and not an event: it has no number and no incarnation">
        <field name="leadershipTermId" id="1" type="int64" description="The leadership term of Aeron Cluster; it rises with each leader"/>
        <field name="nodeId" id="2" type="int32"/>
    </sbe:message>

    <sbe:message name="UserEntered" id="80" semanticType="master>session" description="The user is attached to this connection">
        <field name="connectionId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="requestSeq" id="3" type="int64"/>
        <field name="eventSeq" id="4" type="int64" description="The last event of this user; those that the player has not received follow"/>
        <field name="instanceId" id="5" type="int64" description="The instance in which the user has a seat that the game has accepted, or 0"/>
        <field name="gameNodeId" id="6" type="int32"/>
        <field name="attachment" id="7" type="int32" description="Rises with each UserEnter of this user; the game node accepts the highest"/>
        <field name="gameType" id="8" type="GameType"/>
        <field name="seat" id="9" type="uint8"/>
        <field name="seatsMax" id="10" type="uint8"/>
        <field name="resumed" id="11" type="BooleanType" description="TRUE if the user existed before"/>
        <field name="clusterId" id="12" type="int64" sinceVersion="3" description="For the key of the user, as is the next field"/>
        <field name="keyGeneration" id="13" type="int64" sinceVersion="3"/>
        <field name="ticketEpoch" id="14" type="int64" sinceVersion="4" description="Tickets with a lower eventSeq have ended"/>
        <field name="ratingKey" id="15" type="int64" sinceVersion="4" description="The key of the name of a visitor; 0 for an account"/>
        <field name="matchId" id="16" type="int64" sinceVersion="4" description="The match whose seat the user waits for, or 0"/>
        <field name="accountId" id="17" type="int64" sinceVersion="5" description="The account of the user; 0 for a visitor"/>
        <field name="keyEpoch" id="18" type="int32" sinceVersion="5" description="Of the account's latest login; 0 for a visitor"/>
        <field name="keepsTicket" id="100" type="BooleanType" sinceVersion="7" description="As in SeatGranted"/>
        <field name="clientTag" id="101" type="uint16" sinceVersion="8" description="Tells apart the visitors that have had the same ratingKey: from 1 to 65534, by the clientId. 0 for an account"/>
    </sbe:message>
    <sbe:message name="UserRefused" id="81" semanticType="master>session" description="The login or resume was refused">
        <field name="connectionId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
        <data name="text" id="3" type="causeString" sinceVersion="5" description="From the operator, for the player; or empty"/>
    </sbe:message>
    <sbe:message name="UserMoved" id="82" semanticType="master>session" description="The user is attached to another connection; this one must be closed">
        <field name="connectionId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="UserLeft" id="83" semanticType="master>session" description="The user is deleted">
        <field name="connectionId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode" sinceVersion="5" description="The reason for Closing: LOGGED_OUT or KICKED"/>
        <data name="text" id="4" type="causeString" sinceVersion="5" description="From the operator, for the player; or empty"/>
    </sbe:message>
    <sbe:message name="UserSeated" id="84" semanticType="master>session" description="The user has a seat in a running instance; its inputs go to this game node. The UserMessage for the player follows">
        <field name="userId" id="1" type="int64"/>
        <field name="requestSeq" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64"/>
        <field name="instanceId" id="4" type="int64"/>
        <field name="gameNodeId" id="5" type="int32"/>
        <field name="gameType" id="6" type="GameType"/>
        <field name="seat" id="7" type="uint8"/>
        <field name="seatsMax" id="8" type="uint8"/>
        <field name="keepsTicket" id="100" type="BooleanType" sinceVersion="7" description="As in SeatGranted"/>
    </sbe:message>
    <sbe:message name="UserUnseated" id="85" semanticType="master>session" description="The user has no seat any more, and its inputs are refused. The UserMessage for the player follows">
        <field name="userId" id="1" type="int64"/>
        <field name="requestSeq" id="2" type="int64" description="The Leave to which this is the reply, or 0"/>
        <field name="eventSeq" id="3" type="int64"/>
        <field name="instanceId" id="4" type="int64"/>
        <field name="reason" id="5" type="SeatReason"/>
    </sbe:message>
    <sbe:message name="UserMessage" id="87" semanticType="master>session" sinceVersion="2" description="A message of the user's mailbox, forwarded to the player without decoding it. Sent again after UserEntered until the player acknowledges it">
        <field name="userId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64" description="The event number, rising for each user; 0 for a refusal that is not stored in the mailbox"/>
        <field name="requestSeq" id="3" type="int64" description="The request to which this is the reply, or 0"/>
        <data name="message" id="4" type="mailboxMessage" description="A whole master>player message"/>
    </sbe:message>
    <sbe:message name="StartInstance" id="90" semanticType="master>game" description="Starts an instance; the reply is InstanceStarted or InstanceNotStarted">
        <field name="instanceId" id="1" type="int64"/>
        <field name="seed" id="2" type="int64" description="The seed of the game's random numbers below feature level 6. From that level on the game node draws a secret key"/>
        <field name="gameType" id="3" type="GameType"/>
        <field name="seatsMax" id="4" type="uint8"/>
        <field name="matchId" id="10" type="int64" sinceVersion="5" description="The match for which the instance is created, or 0"/>
        <field name="queue" id="11" type="Keyword" sinceVersion="5" description="The queue of that match, or 0"/>
        <field name="code" id="12" type="Keyword" sinceVersion="5" description="The code of the room, or 0"/>
        <field name="isUnlisted" id="13" type="BooleanType" sinceVersion="5" description="From CreateRoom"/>
        <field name="area" id="63" type="Keyword" sinceVersion="5" description="The area of which the instance is a layer, or 0"/>
        <field name="version" id="85" type="Keyword" sinceVersion="6" description="A version that the node has loaded; 0 for its own game of that name"/>
        <field name="isPrivate" id="100" type="BooleanType" sinceVersion="7" description="TRUE if a game or a service creates the instance, and no player"/>
        <field name="isServed" id="921" type="BooleanType" sinceVersion="8" description="TRUE for the room of a player if a queue or an area creates instances of the same game"/>
        <group name="attributes" id="5" dimensionType="attributeGroup" sinceVersion="2" description="Typed parameters of the Create message; at most 8">
            <field name="name" id="6" type="Keyword"/>
            <field name="value" id="7" type="int64" description="A number, or a Keyword"/>
            <field name="kind" id="8" type="AttributeKind"/>
        </group>
        <data name="parameters" id="9" type="parameterBytes" sinceVersion="2" description="Opaque parameters of the Create message; at most 512 bytes"/>
    </sbe:message>
    <sbe:message name="StopInstance" id="91" semanticType="master>game" description="The instance has no players left and is stopped; there is no reply">
        <field name="instanceId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="OfferSeat" id="92" semanticType="master>game" description="Offers a player to the game; the reply is SeatAccepted or SeatDeclined">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="seat" id="3" type="uint8"/>
        <field name="team" id="5" type="uint8" sinceVersion="2" description="The player's team, from 1; 0 for none"/>
        <field name="partyId" id="6" type="int64" sinceVersion="2" description="The player's party; 0 for none"/>
        <field name="eventSeq" id="8" type="int64" sinceVersion="2" description="The last mailbox message of the user before this offer. Packets with a lower eventSeq belong to an earlier seat of the player"/>
        <field name="accountId" id="9" type="int64" sinceVersion="5" description="The account of the user; 0 for a visitor"/>
        <field name="fence" id="10" type="int64" sinceVersion="5" description="Higher than that of every earlier seat of the account; 0 for a visitor"/>
        <field name="guildId" id="60" type="int64" sinceVersion="5" description="The guild of the account; 0 for none"/>
        <field name="guildRank" id="61" type="uint8" sinceVersion="5"/>
        <field name="arrival" id="62" type="ArrivalKind" sinceVersion="5"/>
        <field name="groupId" id="100" type="uint16" sinceVersion="7" description="Equal for the consecutive offers of a journey, which the game takes all or none; or 0"/>
        <field name="groupSize" id="101" type="uint8" sinceVersion="7" description="The number of those offers, or 0"/>
        <field name="refusal" id="102" type="RefusalCode" sinceVersion="7" description="For a player that returns from a RequestGroupTransfer of this instance, the cause; otherwise NONE"/>
        <field name="toArea" id="103" type="Keyword" sinceVersion="7" description="With a refusal, as in HandOverGroup; so is the next field"/>
        <field name="toInstanceId" id="104" type="int64" sinceVersion="7"/>
        <data name="name" id="4" type="nameString"/>
        <data name="joinData" id="7" type="joinBytes" sinceVersion="2" description="Opaque data of the player, from the Create or Join message; at most 256 bytes"/>
        <data name="ticket" id="11" type="attributesMessage" sinceVersion="5" description="The TicketAttributes of a matched player, or empty"/>
    </sbe:message>
    <sbe:message name="VacateSeat" id="93" semanticType="master>game" description="The player has left the instance; there is no reply">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="reason" id="3" type="SeatReason"/>
    </sbe:message>

    <!-- Play: packets between session nodes and game nodes, which do not pass through the master -->
    <sbe:message name="AttachSeat" id="100" semanticType="session>game" description="The player is connected to this session node. The reply is SeatAttached and the outputs after outputSeq">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="outputSeq" id="3" type="int64" description="The last output that the player has received"/>
        <field name="nodeId" id="4" type="int32" description="The session node"/>
        <field name="attachment" id="5" type="int32" description="Ignored if the game node has seen a higher one"/>
        <field name="playerVersion" id="6" type="int16" sinceVersion="2" description="Schema version of the player's client. Only nodes of release 0.5 read it"/>
        <field name="eventSeq" id="7" type="int64" sinceVersion="2" description="The last mailbox message of the user, as the session node knows it"/>
    </sbe:message>
    <sbe:message name="DetachSeat" id="101" semanticType="session>game" description="The player's connection is closed; the game node buffers its outputs">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="attachment" id="3" type="int32"/>
    </sbe:message>
    <sbe:message name="SeatInput" id="102" semanticType="session>game" description="A player's input">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="inputSeq" id="3" type="int64"/>
        <field name="ackedOutputSeq" id="4" type="int64"/>
        <field name="ackedStateSeq" id="6" type="int64" sinceVersion="2"/>
        <field name="eventSeq" id="7" type="int64" sinceVersion="2" description="As in Input; as in AttachSeat if the player does not send it"/>
        <field name="attachment" id="8" type="int32" sinceVersion="5" description="As in AttachSeat. An input of an earlier connection is dropped"/>
        <data name="payload" id="5" type="inputBytes"/>
    </sbe:message>
    <sbe:message name="SeatAck" id="103" semanticType="session>game" description="Outputs and states that a player has received">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="outputSeq" id="3" type="int64"/>
        <field name="ackedStateSeq" id="4" type="int64" sinceVersion="2"/>
        <field name="eventSeq" id="5" type="int64" sinceVersion="2" description="As in SeatInput"/>
        <field name="attachment" id="6" type="int32" sinceVersion="5" description="As in SeatInput"/>
        <field name="ackedTick" id="7" type="int32" sinceVersion="6" description="As in OutputAck"/>
    </sbe:message>
    <sbe:message name="SeatAttached" id="110" semanticType="game>session" description="The game node accepts inputs of this player. Also sent when an input arrives out of order">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="ackedInputSeq" id="3" type="int64" description="The player sends every input after this number again"/>
        <field name="eventSeq" id="4" type="int64" sinceVersion="4" description="The highest eventSeq of an AttachSeat for this seat. A packet with a lower one than the session node has sent may belong to an earlier seat, and is dropped"/>
        <field name="ackedOutputSeq" id="5" type="int64" sinceVersion="5" description="The last output that was acknowledged; the later ones follow"/>
        <field name="ackedStateSeq" id="6" type="int64" sinceVersion="5" description="The last state that was acknowledged; the newest value of every key follows"/>
        <field name="code" id="7" type="Keyword" sinceVersion="5" description="The code of the room, or 0"/>
        <field name="attachment" id="8" type="int32" sinceVersion="5" description="As in AttachSeat. The numbers for an earlier connection are not passed on"/>
        <field name="frontNodeId" id="9" type="int32" sinceVersion="6" description="The session node in the process of this game node, or 0"/>
    </sbe:message>
    <sbe:message name="SeatOutput" id="111" semanticType="game>session" description="A player's output">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="outputSeq" id="3" type="int64"/>
        <field name="ackedInputSeq" id="4" type="int64"/>
        <field name="tick" id="5" type="int64"/>
        <field name="eventSeq" id="7" type="int64" sinceVersion="4" description="As in SeatAttached"/>
        <data name="payload" id="6" type="outputBytes"/>
    </sbe:message>
    <sbe:message name="SeatRefused" id="112" semanticType="game>session" description="An input or an AttachSeat was refused">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode"/>
        <field name="eventSeq" id="4" type="int64" sinceVersion="4" description="That of the refused packet, or as in SeatAttached"/>
    </sbe:message>
    <sbe:message name="SeatState" id="113" semanticType="game>session" sinceVersion="2" description="The newest value under a key, for one player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="stateSeq" id="3" type="int64"/>
        <field name="previousStateSeq" id="4" type="int64" description="As in State"/>
        <field name="ackedInputSeq" id="5" type="int64"/>
        <field name="tick" id="6" type="int64"/>
        <field name="key" id="7" type="uint8"/>
        <field name="eventSeq" id="9" type="int64" sinceVersion="4" description="As in SeatAttached"/>
        <data name="payload" id="8" type="outputBytes"/>
    </sbe:message>
    <sbe:message name="TickOutputs" id="114" semanticType="game>session" sinceVersion="5" description="The outputs and states of one instance for the players of one session node. A payload that several players get is contained once">
        <field name="instanceId" id="1" type="int64"/>
        <group name="deliveries" id="2" dimensionType="groupSizeEncoding" description="Each stands for one SeatOutput or SeatState">
            <field name="userId" id="3" type="int64"/>
            <field name="eventSeq" id="4" type="int64" description="As in SeatAttached"/>
            <field name="seq" id="5" type="int64" description="The number of the output or of the state"/>
            <field name="previousStateSeq" id="6" type="int64" description="As in State; 0 for an output"/>
            <field name="ackedInputSeq" id="7" type="int64"/>
            <field name="tick" id="8" type="int64"/>
            <field name="payloadOffset" id="9" type="uint16" description="In payloads"/>
            <field name="payloadLength" id="10" type="uint16"/>
            <field name="key" id="11" type="uint8" description="Of a state; 255 for an output"/>
        </group>
        <data name="payloads" id="12" type="varBytes"/>
    </sbe:message>

    <!-- Queries, which any replica answers outside the log -->
    <sbe:message name="FindUser" id="122" semanticType="session>replica" description="Reads one user by id">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32"/>
    </sbe:message>
    <sbe:message name="UserFound" id="123" semanticType="replica>session" description="The result of FindUser">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="requestSeq" id="4" type="int64"/>
        <field name="eventSeq" id="5" type="int64"/>
        <field name="instanceId" id="6" type="int64"/>
        <field name="seat" id="7" type="uint8"/>
    </sbe:message>
    <sbe:message name="QueryRefused" id="124" semanticType="replica>client" description="The query was refused. Every query result begins with the same fields">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode"/>
        <data name="known" id="4" type="varString" sinceVersion="2" description="The names of all tables with TABLE_UNKNOWN, of all fields of the table with FIELD_UNKNOWN, separated by blanks; otherwise empty"/>
    </sbe:message>

    <sbe:message name="FindRecords" id="132" semanticType="client>replica" sinceVersion="2" description="Searches for records of one table that meet all conditions, one page at a time">
        <field name="queryId" id="1" type="int64" description="Unique in this incarnation of the sender"/>
        <field name="position" id="2" type="int64" description="The replica answers only after it has applied this log position"/>
        <field name="table" id="3" type="Keyword" description="The name of the table, such as users, instances or nodes"/>
        <field name="orderBy" id="4" type="Keyword" description="The numeric field that defines the order, lowest first; records without it are left out. 0 for the order of their slots"/>
        <field name="epoch" id="5" type="int64" description="This and the next three fields come from the previous page; all are 0 for the first page"/>
        <field name="queryHash" id="6" type="int64"/>
        <field name="afterValue" id="7" type="int64"/>
        <field name="afterKey" id="8" type="int64"/>
        <field name="nodeId" id="9" type="int32" description="The node that sends the query, or 0 if the result returns on the same connection"/>
        <field name="gameType" id="10" type="GameType" description="Limits instances to one game type, or zeros for all. Conditions on attributes and tags need it"/>
        <field name="recordsMax" id="11" type="uint8" description="1 to 100. A page has fewer records if they do not fit into one message"/>
        <field name="isExplained" id="12" type="BooleanType" description="TRUE to return the query plan instead of records"/>
        <group name="conditions" id="13" dimensionType="groupSizeEncoding" description="At most 8">
            <field name="field" id="14" type="Keyword"/>
            <field name="low" id="15" type="int64"/>
            <field name="high" id="16" type="int64"/>
            <field name="test" id="17" type="ConditionTest"/>
        </group>
        <group name="columns" id="18" dimensionType="groupSizeEncoding" description="The columns of the result in their order, without duplicates; none for all columns">
            <field name="column" id="19" type="Keyword"/>
        </group>
        <data name="text" id="20" type="varString" description="The value for conditions with the test TEXT"/>
    </sbe:message>
    <sbe:message name="RecordsFound" id="133" semanticType="replica>client" sinceVersion="2" description="The result of FindRecords. The definition of the table determines its columns">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64" description="The log position at which the result was read"/>
        <field name="epoch" id="3" type="int64" description="This and the next three fields go into the query for the next page"/>
        <field name="queryHash" id="4" type="int64"/>
        <field name="afterValue" id="5" type="int64"/>
        <field name="afterKey" id="6" type="int64"/>
        <field name="hasMore" id="7" type="BooleanType" description="TRUE if there may be more records, even if this page is short or empty"/>
        <group name="columns" id="8" dimensionType="groupSizeEncoding">
            <field name="kind" id="9" type="CellKind"/>
            <field name="bytes" id="10" type="uint8" description="The size of each cell, or 0 if a cell begins with its length or count"/>
            <data name="name" id="11" type="varString" description="Such as seats-free"/>
        </group>
        <group name="records" id="12" dimensionType="groupSizeEncoding">
            <data name="cells" id="13" type="varBytes" description="One cell for each column, without gaps, little endian"/>
        </group>
    </sbe:message>
    <sbe:message name="QueryExplained" id="129" semanticType="replica>client" sinceVersion="1" description="The query plan of a FindRecords with isExplained">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <data name="text" id="3" type="varString" description="Text for operators"/>
    </sbe:message>

    <!-- Messages between replicas, and the records of snapshots -->
    <sbe:message name="Applied" id="130" semanticType="replica>replica" description="Witness: the replica has applied the log up to a position, with this digest">
        <field name="position" id="1" type="int64"/>
        <field name="digest" id="2" type="int64"/>
        <field name="memberId" id="3" type="int32"/>
    </sbe:message>
    <sbe:message name="Recorded" id="131" semanticType="replica>replica" description="Disk watch: the replica has recorded the log up to a position. Sent many times a second">
        <field name="leadershipTermId" id="1" type="int64" description="The term of the leader that wrote the log; positions of different terms cannot be compared"/>
        <field name="position" id="2" type="int64"/>
        <field name="memberId" id="3" type="int32"/>
    </sbe:message>
    <sbe:message name="SnapshotBegin" id="140" semanticType="master>master" description="The first record of a snapshot">
        <field name="digest" id="1" type="int64" description="The digest of the state, as the replicas compare it"/>
        <field name="timestampMs" id="2" type="int64"/>
        <field name="nextUserId" id="3" type="int64"/>
        <field name="nextInstanceId" id="4" type="int64"/>
        <field name="clockMs" id="5" type="int64" description="The time of the log without its outages; leases, grace times and start timeouts depend on it"/>
        <group name="nextIds" id="6" dimensionType="groupSizeEncoding" sinceVersion="2" description="The next id of each table">
            <field name="nextId" id="7" type="int64" description="The id of the next record, or 1 if the table does not assign ids"/>
            <field name="recordTemplateId" id="8" type="uint16"/>
        </group>
    </sbe:message>
    <sbe:message name="SnapshotSlab" id="141" semanticType="master>master" description="Up to 64 records of a directory in slot order, each as its block and its links">
        <field name="live" id="1" type="uint64" description="A bit for each slot from firstSlot on; 1 if the slot has a record"/>
        <field name="firstSlot" id="2" type="int32" description="A multiple of 64"/>
        <field name="recordTemplateId" id="3" type="uint16" description="The template of the records, such as UserRecord"/>
        <field name="recordBlockLength" id="4" type="uint16" description="The block length of a record in the schema version of the writer"/>
        <field name="links" id="5" type="uint16" description="The number of 32-bit links after each block: two for each group, in the order of the groups"/>
        <data name="records" id="6" type="varBytes"/>
    </sbe:message>
    <sbe:message name="SnapshotRegistration" id="142" semanticType="master>master" description="The registration of a node; follows its NodeRecord">
        <field name="slot" id="1" type="int32"/>
        <field name="capacity" id="2" type="int32"/>
        <field name="tcpPort" id="3" type="int32"/>
        <field name="webSocketPort" id="4" type="int32"/>
        <field name="kind" id="5" type="NodeKind"/>
        <group name="gameTypes" id="6" dimensionType="groupSizeEncoding">
            <field name="gameType" id="7" type="GameType"/>
            <field name="seatsMin" id="8" type="uint8"/>
            <field name="seatsMax" id="9" type="uint8"/>
            <field name="startTimeoutMs" id="13" type="int32" sinceVersion="2"/>
        </group>
        <data name="eventEndpoint" id="10" type="varString"/>
        <data name="playEndpoint" id="11" type="varString"/>
        <data name="playerHost" id="12" type="varString"/>
        <data name="webSocketUrl" id="14" type="varString" sinceVersion="4"/>
    </sbe:message>
    <sbe:message name="SnapshotEvent" id="143" semanticType="master>master" description="An event that its node has not acknowledged">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="appliedCommandSeq" id="2" type="int64"/>
        <field name="position" id="3" type="int64"/>
        <field name="nodeSlot" id="4" type="int32"/>
        <data name="message" id="5" type="varMessage"/>
    </sbe:message>
    <sbe:message name="SnapshotEnd" id="144" semanticType="master>master" description="The last record of a snapshot. A snapshot without it is invalid">
        <field name="records" id="1" type="int64" description="The number of records between SnapshotBegin and this one"/>
        <field name="checksum" id="2" type="int64" description="The checksum over all records before this one"/>
    </sbe:message>

    <!-- Records of the master's directories, stored as blocks in slabs and never sent on their own. New fields are appended; they are 0 in records of older snapshots -->
    <sbe:message name="GameTypeRecord" id="150" semanticType="master>master" description="A game type that a node has offered; never deleted">
        <field name="number" id="1" type="int64" description="The number by which instances and stored replies refer to the game type"/>
        <field name="gameType" id="2" type="GameType"/>
    </sbe:message>
    <sbe:message name="NodeRecord" id="151" semanticType="master>master" description="A node and the master's state of its link">
        <field name="incarnation" id="1" type="int64"/>
        <field name="commandSeq" id="2" type="int64" description="The last command of the node that was applied"/>
        <field name="eventSeq" id="3" type="int64" description="The last event for the node"/>
        <field name="ackedEventSeq" id="4" type="int64" description="The last event that the node has acknowledged"/>
        <field name="said" id="5" type="int64" description="A running hash over all events for the node"/>
        <field name="registration" id="6" type="int64" description="A hash over the registration"/>
        <field name="heardMs" id="7" type="int64" description="The time at which the node last sent a batch, or went down"/>
        <field name="nodeId" id="8" type="int32"/>
        <field name="load" id="9" type="int32" description="Number of users (session node) or instances (game node)"/>
        <field name="kind" id="10" type="NodeKind"/>
        <field name="up" id="11" type="uint8" description="1 while the node is up"/>
        <field name="wantedTold" id="12" type="uint8" description="1 if CommandsWanted was sent and no command has been applied since"/>
        <field name="isDraining" id="15" type="uint8" offset="67" sinceVersion="4" description="1 if the node takes no new players or instances, so that it can stop"/>
        <field name="featureLevel" id="13" type="uint16" offset="68" sinceVersion="4" description="As in RegisterNode"/>
        <field name="allowsJoins" id="16" type="uint8" offset="70" sinceVersion="4" description="1 if running instances of a draining node accept more players nevertheless"/>
        <field name="isDrainKept" id="17" type="uint8" offset="71" sinceVersion="4" description="1 if a restart does not end the drain"/>
        <field name="build" id="14" type="BuildName" offset="72" sinceVersion="4"/>
        <field name="drainId" id="18" type="int64" sinceVersion="4" description="The id of the operation that drains the node, or 0"/>
        <field name="drainLeft" id="19" type="int32" sinceVersion="4" description="The last ReportDrain of the node, plus 1; 0 if there is none yet"/>
        <field name="hasStore" id="20" type="uint8" sinceVersion="5" description="1 while a world node is up and its OfferStore is accepted"/>
        <field name="hasSlots" id="21" type="uint8" sinceVersion="5" description="1 if the node is in the slot table"/>
        <field name="isSuspended" id="23" type="uint8" sinceVersion="5" description="1 while a node keeps its instances or users although it is silent"/>
        <field name="movesInstances" id="24" type="uint8" sinceVersion="5" description="1 if the drain of the node moves its instances"/>
        <field name="locationId" id="22" type="int64" offset="112" sinceVersion="5" description="From OfferStore. For a game node, from version 6 on: the savedIncarnation that it has yet to resume, or -1 after a restore"/>
        <field name="zone" id="25" type="Keyword" sinceVersion="5" description="From LocateNode"/>
        <field name="suspectedMs" id="26" type="int64" sinceVersion="5" description="The time of the last takeover from the node after a PrimarySilent. From version 6 on, the highest value while the node saves or resumes its games"/>
        <field name="regionHash" id="27" type="int64" sinceVersion="5" description="Of the region in LocateNode or SetRegion, or 0"/>
    </sbe:message>
    <sbe:message name="InstanceRecord" id="152" semanticType="master>master" description="A starting or running instance, and its taken seats">
        <field name="instanceId" id="1" type="int64"/>
        <field name="createdMs" id="2" type="int64" description="The time at which it was requested"/>
        <field name="seatsTaken" id="3" type="uint64" description="A bit for each of the seats 0 to 63"/>
        <field name="nodeId" id="4" type="int32" description="The game node"/>
        <field name="gameType" id="5" type="int32" description="The number of its GameTypeRecord"/>
        <field name="openType" id="6" type="int32" description="The same as gameType while the instance is running and has a free seat, else 0"/>
        <field name="state" id="7" type="InstanceState"/>
        <field name="seatsMax" id="8" type="uint8"/>
        <field name="seatsFree" id="9" type="uint8"/>
        <field name="attributesSet" id="10" type="uint8" sinceVersion="1" description="A bit for each attribute that is set"/>
        <field name="tags" id="11" type="uint64" sinceVersion="1" description="A bit for each tag that its game type declared"/>
        <field name="attribute0" id="12" type="int64" sinceVersion="1" description="The value of the first declared attribute: a number or a Keyword; 0 if it is not set"/>
        <field name="attribute1" id="13" type="int64" sinceVersion="1"/>
        <field name="attribute2" id="14" type="int64" sinceVersion="1"/>
        <field name="attribute3" id="15" type="int64" sinceVersion="1"/>
        <field name="attribute4" id="16" type="int64" sinceVersion="1"/>
        <field name="attribute5" id="17" type="int64" sinceVersion="1"/>
        <field name="attribute6" id="18" type="int64" sinceVersion="1"/>
        <field name="attribute7" id="19" type="int64" sinceVersion="1"/>
        <field name="seatsTaken1" id="20" type="uint64" sinceVersion="2" description="Seats 64 to 127"/>
        <field name="seatsTaken2" id="21" type="uint64" sinceVersion="2" description="Seats 128 to 191"/>
        <field name="seatsTaken3" id="22" type="uint64" sinceVersion="2" description="Seats 192 to 199"/>
        <field name="matchId" id="23" type="int64" sinceVersion="4" description="The match for which it was created, or 0"/>
        <field name="graceSeconds" id="24" type="uint16" sinceVersion="7" description="From InstanceStarted"/>
    </sbe:message>
    <sbe:message name="UserRecord" id="153" semanticType="master>master" description="A player: identity, connection, seat and the latest reply that it has not acknowledged. Versions 0 and 1 store the last lost seat in the fields whose names begin with fact">
        <field name="userId" id="1" type="int64"/>
        <field name="clientId" id="2" type="NumberSecret" description="For the user of an account: the keyEpoch of its latest login"/>
        <field name="connectionId" id="3" type="int64" description="The connection to which the user is attached, or 0"/>
        <field name="requestSeq" id="4" type="int64" description="The last request that was applied"/>
        <field name="eventSeq" id="5" type="int64" description="The last event of the user"/>
        <field name="instanceId" id="6" type="int64" description="The instance in which the user has a seat, or 0"/>
        <field name="detachedMs" id="7" type="int64" description="The time at which the user was detached; 0 while it is attached"/>
        <field name="name" id="8" type="PlayerName"/>
        <field name="replySeq" id="9" type="int64" description="The request that waits for a reply of its game, or 0. Versions 0 and 1: the event number of the reply to requestSeq"/>
        <field name="replyInstanceId" id="10" type="int64" description="The instance that the user has joined or left"/>
        <field name="factSeq" id="11" type="int64" description="The event number of a Resync that the player has not received, or 0. Versions 0 and 1: the event number of the last lost seat"/>
        <field name="factInstanceId" id="12" type="int64" description="The last request before that Resync. Versions 0 and 1: the instance of the lost seat"/>
        <field name="nodeId" id="13" type="int32" description="The session node, or -1 while detached. From version 7 on, -2 for a seat with its own grace time, and -3 for such a user after master.grace"/>
        <field name="attachment" id="14" type="int32" description="The number of times that the user was attached"/>
        <field name="replyNodeId" id="15" type="int32" description="The lower half of the event number of the reply. Versions 0 and 1: a node"/>
        <field name="replyGameType" id="16" type="int32" description="The lower half: the number of a GameTypeRecord. The upper half, from version 5 on: a tag of the latest OfferSeat"/>
        <field name="replyCode" id="17" type="RefusalCode" description="The reason of a refusal, or the granted seat"/>
        <field name="state" id="18" type="UserState"/>
        <field name="seat" id="19" type="uint8"/>
        <field name="replyKind" id="20" type="ReplyKind"/>
        <field name="replySeat" id="21" type="uint8" description="Bit 0: the player has ever sent an EventAck. Bit 1, from version 6 on: the master lacks blocks of the user. Versions 0 and 1: the granted seat"/>
        <field name="replySeatsMax" id="22" type="uint8" description="The number of seats of the instance"/>
        <field name="factReason" id="23" type="SeatReason" description="1 if the user has messages in its mailbox. Versions 0 and 1: the reason for which the seat was lost, or 0"/>
        <field name="replyRequestSeq" id="24" type="int64" sinceVersion="2" description="The request to which the stored reply belongs"/>
        <field name="nameKeyHigh" id="25" type="int64" sinceVersion="3" description="The key of the name, as in UserEnter; 0 if the session node sent none"/>
        <field name="nameKeyLow" id="26" type="int64" sinceVersion="3"/>
        <field name="keyGeneration" id="27" type="int64" sinceVersion="3" description="A random number that rises by one when the keys are revoked. Keys with another number are invalid, or of another user with this id"/>
        <field name="createsUntilMs" id="28" type="int64" sinceVersion="4" description="The time up to which the user has used its rate of Creates, or 0"/>
        <field name="movedBy" id="29" type="int64" sinceVersion="4" description="While the user is detached: the id of the operation that drained its session node, or 0"/>
        <field name="ticketEpoch" id="30" type="int64" sinceVersion="4" description="The event that ended its last ticket. Tickets with a lower eventSeq are never placed"/>
        <field name="accountId" id="31" type="int64" sinceVersion="5" description="The account of the user; 0 for a visitor"/>
    </sbe:message>
    <sbe:message name="AttributeRecord" id="154" semanticType="master>master" sinceVersion="1" description="An attribute or a tag that a game type has declared">
        <field name="number" id="1" type="int64" description="128 times the number of the GameTypeRecord, plus 1 to 8 for attributes and 9 and higher for tags"/>
        <field name="name" id="2" type="Keyword"/>
        <field name="kind" id="3" type="uint8" description="AttributeKind, or 3 for a tag"/>
    </sbe:message>
    <sbe:message name="SettingRecord" id="156" semanticType="master>master" sinceVersion="2" description="A limit or timeout that ChangeSettings has set">
        <field name="setting" id="1" type="int64" description="A ClusterSetting"/>
        <field name="value" id="2" type="int64"/>
    </sbe:message>

    <sbe:message name="MailboxRecord" id="155" semanticType="master>master" sinceVersion="2" description="A message that a user has not received yet, or 64 bytes of it. The records of a longer message follow each other in the order of its bytes">
        <field name="recordId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64"/>
        <field name="requestSeq" id="4" type="int64" description="The request to which the message is the reply, or 0"/>
        <field name="topic" id="5" type="int32" description="Only the newest message of a topic is stored; 0 for a message that must be delivered"/>
        <field name="messageBytes" id="6" type="uint16" description="The length of the message in its first record; 0 in the others"/>
        <field name="reserved" id="7" type="uint16" description="0"/>
        <field name="part" id="8" type="MessagePart"/>
    </sbe:message>
    <sbe:message name="OperationRecord" id="157" semanticType="master>master" sinceVersion="4" description="An operation of an operator, running or ended. The latest 10,000 are kept, as an audit">
        <field name="operationId" id="1" type="int64"/>
        <field name="operationKey" id="2" type="int64" description="As in BeginOperation"/>
        <field name="target" id="3" type="int64" description="As in BeginOperation"/>
        <field name="position" id="4" type="int64" description="The log position of the request"/>
        <field name="beganMs" id="5" type="int64" description="Epoch time of the request, by the leader's clock"/>
        <field name="endedMs" id="6" type="int64" description="Epoch time of the end; 0 while it is running"/>
        <field name="deadlineMs" id="7" type="int64" description="The time of the log at which the operation fails"/>
        <field name="leaderId" id="8" type="int32" description="The member id of the new leader, plus 1; 0 if there was none"/>
        <field name="code" id="9" type="RefusalCode" description="The reason why it failed or was refused, or NONE"/>
        <field name="kind" id="10" type="OperationKind"/>
        <field name="state" id="11" type="OperationState"/>
        <field name="requestedBy" id="12" type="OperatorName"/>
        <field name="reason" id="13" type="OperationReason"/>
        <field name="leaseUntilMs" id="14" type="int64" description="The time of the log at which the lease of the executor ends; 0 if the masters carry out the operation"/>
        <field name="executor" id="15" type="int64" description="As in BeginOperation"/>
        <field name="done" id="16" type="int64" description="As in UpdateOperation"/>
        <field name="total" id="17" type="int64" description="As in UpdateOperation"/>
        <field name="contentHash" id="18" type="int64" description="A hash over the request. A repetition has the same one, another request with the same key has not"/>
        <field name="updatedMs" id="19" type="int64" description="Epoch time of the last update, by the leader's clock"/>
        <field name="leaseMs" id="20" type="int32" description="As in BeginOperation"/>
        <field name="targetKind" id="21" type="TargetKind"/>
        <field name="isCancelled" id="22" type="uint8" description="1 if an operator wants the operation to end"/>
        <field name="reserved" id="23" type="uint16" description="0"/>
        <field name="phase" id="24" type="OperationPhase"/>
        <field name="parameters" id="25" type="OperationParameters"/>
        <field name="partOf" id="26" type="int64" description="As in BeginOperation"/>
        <field name="newest" id="29" type="int64" description="The negative operationId: queries that order by it return the newest operation first"/>
        <field name="blockedBy" id="28" type="int64" description="The id of the operation for which this one was refused, or 0"/>
        <field name="cancelledBy" id="27" type="OperatorName" description="The operator who requested the end, or empty"/>
        <field name="spreadMs" id="30" type="int32" description="As in BeginOperation, as are the next three"/>
        <field name="atDeadline" id="31" type="DeadlineAction"/>
        <field name="allowsJoins" id="32" type="uint8"/>
        <field name="isKept" id="33" type="uint8"/>
        <field name="reserved2" id="34" type="uint8" description="0"/>
        <field name="moved" id="35" type="int32" description="DRAIN: users that were moved and are connected again"/>
        <field name="away" id="36" type="int32" description="DRAIN: users that were moved and are not connected yet"/>
        <field name="lost" id="37" type="int32" description="DRAIN: users that were moved and did not connect within the grace time"/>
        <field name="longestAwayMs" id="38" type="int32" description="DRAIN: the longest time that a moved user was not connected"/>
    </sbe:message>

    <!-- Captures: files of the messages that a process has received and sent. Never sent themselves -->
    <sbe:message name="CaptureBatch" id="160" semanticType="capture>capture" sinceVersion="1" description="Messages that a process wrote to the disk together. Behind this block each message is preceded by the block of a Captured. The messages of one thread are together">
        <field name="checksum" id="1" type="int32" description="CRC-32C of everything after this field"/>
        <field name="nodeId" id="2" type="int32"/>
        <field name="startMs" id="3" type="int64" description="The epoch time at which the process began to capture"/>
        <field name="batchSeq" id="4" type="int64" description="The number of the batch, from 1 at the start of the process"/>
        <field name="dropped" id="5" type="int64" description="The number of messages that the process could not capture, from its start up to this batch"/>
        <field name="capturedBlockLength" id="6" type="uint16" description="The block length of Captured in the schema version of the writer"/>
        <field name="nodeKind" id="7" type="NodeKind"/>
    </sbe:message>
    <sbe:message name="Captured" id="161" semanticType="capture>capture" sinceVersion="1" description="The time, the direction and the context of a captured message">
        <field name="timeNs" id="1" type="int64" description="Nanoseconds since 1970. The wall clock is read at the start of the process, and a monotonic clock from then on. All messages of one tick, or of one read of a socket, have the same time"/>
        <field name="position" id="2" type="int64" description="The highest log position that the process had seen"/>
        <field name="peer" id="3" type="int64" description="A connection of this process or an instance, depending on way; or 0"/>
        <field name="userId" id="4" type="int64" description="The user of the player, once it is logged in"/>
        <field name="length" id="5" type="int32" description="Bytes of the message"/>
        <field name="way" id="6" type="CaptureWay"/>
    </sbe:message>

    <!-- The journal of an instance, part of a capture: the calls of its game and the actions of the game. Each record has the number of the step (from 1, without gaps) and the tick -->
    <sbe:message name="GameBegun" id="170" semanticType="game>game" sinceVersion="1" description="The game's init was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seed" id="4" type="int64" description="The seed of the game's random numbers"/>
        <field name="gameType" id="5" type="GameType"/>
        <field name="seatsMax" id="6" type="uint8"/>
        <field name="loadedChecksum" id="7" type="int64" sinceVersion="2" description="The checksum of the data that the game loaded before init; 0 for none"/>
        <field name="matchId" id="13" type="int64" sinceVersion="5" description="As in StartInstance"/>
        <field name="queue" id="14" type="Keyword" sinceVersion="5" description="As in StartInstance"/>
        <field name="code" id="15" type="Keyword" sinceVersion="5" description="As in StartInstance"/>
        <field name="isUnlisted" id="16" type="BooleanType" sinceVersion="5" description="As in StartInstance"/>
        <field name="area" id="63" type="Keyword" sinceVersion="5" description="The area of which the instance is a layer, or 0"/>
        <field name="version" id="85" type="Keyword" sinceVersion="6" description="The version of the game; 0 for a game on the class path"/>
        <field name="tickZeroMs" id="86" type="int64" sinceVersion="6" description="The time of tick 0 by the game's clock, in milliseconds since 1970"/>
        <field name="featureLevel" id="87" type="uint8" sinceVersion="7" description="The feature level at which the instance began, from 7 on; otherwise 0"/>
        <group name="parameterAttributes" id="8" dimensionType="attributeGroup" sinceVersion="2" description="As in StartInstance">
            <field name="name" id="9" type="Keyword"/>
            <field name="value" id="10" type="int64" description="A number, or a Keyword"/>
            <field name="kind" id="11" type="AttributeKind"/>
        </group>
        <data name="parameters" id="12" type="parameterBytes" sinceVersion="2" description="As in StartInstance"/>
        <data name="randomKey" id="84" type="varSecret" sinceVersion="6" description="The key of the game's random numbers, 32 bytes; seed is then the first counter. Empty if the instance began below feature level 6"/>
    </sbe:message>
    <sbe:message name="GameAsked" id="171" semanticType="game>game" sinceVersion="1" description="The game's joinAttempt was called; it accepted the player if GameJoined is the next call">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="uint8"/>
        <field name="team" id="6" type="uint8" sinceVersion="2" description="As in OfferSeat"/>
        <field name="partyId" id="7" type="int64" sinceVersion="2" description="As in OfferSeat"/>
        <field name="userId" id="8" type="int64" sinceVersion="2"/>
        <field name="accountId" id="10" type="int64" sinceVersion="5" description="0 for a visitor"/>
        <field name="loadId" id="11" type="int64" sinceVersion="5" description="Of the GameLoaded with the account; 0 if the account is empty, and -1 if it was too large for the capture"/>
        <field name="spectator" id="12" type="uint16" sinceVersion="5" description="The number of the spectator, if the seat is 254"/>
        <field name="guildId" id="60" type="int64" sinceVersion="5" description="The guild of the account; 0 for none"/>
        <field name="guildRank" id="61" type="uint8" sinceVersion="5"/>
        <field name="arrival" id="62" type="ArrivalKind" sinceVersion="5"/>
        <data name="name" id="5" type="nameString"/>
        <data name="joinData" id="9" type="joinBytes" sinceVersion="2" description="As in OfferSeat"/>
        <data name="ticket" id="13" type="varMessage" sinceVersion="5" description="A whole GameTicket, or empty"/>
    </sbe:message>
    <sbe:message name="GameJoined" id="172" semanticType="game>game" sinceVersion="1" description="The game's join was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="userId" id="4" type="int64"/>
        <field name="seat" id="5" type="uint8"/>
        <field name="team" id="7" type="uint8" sinceVersion="2" description="As in OfferSeat"/>
        <field name="partyId" id="8" type="int64" sinceVersion="2" description="As in OfferSeat"/>
        <field name="accountId" id="10" type="int64" sinceVersion="5" description="0 for a visitor"/>
        <field name="loadId" id="11" type="int64" sinceVersion="5" description="As in GameAsked"/>
        <field name="spectator" id="12" type="uint16" sinceVersion="5" description="The number of the spectator, if the seat is 254"/>
        <field name="guildId" id="60" type="int64" sinceVersion="5" description="The guild of the account; 0 for none"/>
        <field name="guildRank" id="61" type="uint8" sinceVersion="5"/>
        <field name="arrival" id="62" type="ArrivalKind" sinceVersion="5"/>
        <data name="name" id="6" type="nameString"/>
        <data name="joinData" id="9" type="joinBytes" sinceVersion="2" description="As in OfferSeat"/>
        <data name="ticket" id="13" type="varMessage" sinceVersion="5" description="A whole GameTicket, or empty"/>
    </sbe:message>
    <sbe:message name="GameLeft" id="173" semanticType="game>game" sinceVersion="1" description="The game's leave was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="uint8"/>
        <field name="reason" id="5" type="SeatReason"/>
        <field name="spectator" id="6" type="uint16" sinceVersion="5" description="The number of the spectator, if the seat is 254"/>
    </sbe:message>
    <sbe:message name="GameInput" id="174" semanticType="game>game" sinceVersion="1" description="The game's input was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="uint8"/>
        <data name="payload" id="5" type="inputBytes"/>
    </sbe:message>
    <sbe:message name="GameTicked" id="175" semanticType="game>game" sinceVersion="1" description="The game's tick was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="GameTerminated" id="176" semanticType="game>game" sinceVersion="1" description="The game's terminate was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="GameSaid" id="177" semanticType="game>game" sinceVersion="1" description="During the previous call the game sent an output to one seat or to all">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="int16" description="-1 for all seats; the number of seats plus n for spectator n"/>
        <data name="payload" id="5" type="outputBytes"/>
    </sbe:message>
    <sbe:message name="GameReleased" id="178" semanticType="game>game" sinceVersion="1" description="During the previous call the game removed a player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="int16" description="The number of seats plus n for spectator n"/>
        <data name="text" id="5" type="causeString" sinceVersion="5" description="For the player, or empty"/>
    </sbe:message>
    <sbe:message name="GameEnded" id="179" semanticType="game>game" sinceVersion="1" description="During the previous call the game ended">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="GameThrew" id="180" semanticType="game>game" sinceVersion="1" description="The previous call threw an exception, which ended the game">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <data name="exception" id="4" type="varString" description="The class and message of the exception, at most 256 bytes"/>
    </sbe:message>
    <sbe:message name="GameState" id="181" semanticType="game>game" sinceVersion="1" description="The full state of the instance, from which it can continue. Written at an interval and at the end">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="dice" id="4" type="int64" description="The state of the random number generator"/>
        <field name="tags" id="5" type="uint64" description="A bit for each tag that is set, in the order of the game type"/>
        <field name="gameType" id="6" type="GameType"/>
        <field name="seatsMax" id="7" type="uint8"/>
        <field name="loadedChecksum" id="29" type="int64" sinceVersion="2" description="As in GameBegun"/>
        <field name="writeCount" id="30" type="int64" sinceVersion="5" description="The number of the last write of the game"/>
        <field name="matchId" id="33" type="int64" sinceVersion="5" description="As in StartInstance"/>
        <field name="queue" id="34" type="Keyword" sinceVersion="5" description="As in StartInstance"/>
        <field name="code" id="35" type="Keyword" sinceVersion="5" description="As in StartInstance"/>
        <field name="isLocked" id="36" type="BooleanType" sinceVersion="5" description="As in DescribeInstance"/>
        <field name="isUnlisted" id="37" type="BooleanType" sinceVersion="5" description="As in DescribeInstance"/>
        <field name="hasResult" id="38" type="BooleanType" sinceVersion="5" description="TRUE if the game has reported its result"/>
        <field name="area" id="63" type="Keyword" sinceVersion="5" description="The area of which the instance is a layer, or 0"/>
        <field name="version" id="85" type="Keyword" sinceVersion="6" description="The version of the game; 0 for a game on the class path"/>
        <field name="tickZeroMs" id="86" type="int64" sinceVersion="6" description="The time of tick 0 by the game's clock, in milliseconds since 1970"/>
        <field name="featureLevel" id="87" type="uint8" sinceVersion="7" description="The feature level at which the instance began, from 7 on; otherwise 0"/>
        <group name="attributes" id="8" dimensionType="groupSizeEncoding">
            <field name="value" id="9" type="int64"/>
            <field name="number" id="10" type="uint8" description="In the order of the game type"/>
        </group>
        <group name="parameterAttributes" id="13" dimensionType="attributeGroup" sinceVersion="2" description="As in StartInstance">
            <field name="name" id="14" type="Keyword"/>
            <field name="value" id="15" type="int64" description="A number, or a Keyword"/>
            <field name="kind" id="16" type="AttributeKind"/>
        </group>
        <group name="timers" id="17" dimensionType="groupSizeEncoding" sinceVersion="2" description="The active timers">
            <field name="dueTick" id="18" type="int64"/>
            <field name="period" id="19" type="int32" description="Ticks between two calls; 0 for a timer that is called once"/>
            <field name="timer" id="20" type="uint16"/>
        </group>
        <group name="players" id="21" dimensionType="groupSizeEncoding" sinceVersion="2" description="The players with a seat, and the spectators">
            <field name="userId" id="22" type="int64"/>
            <field name="partyId" id="23" type="int64"/>
            <field name="team" id="24" type="uint8"/>
            <field name="seat" id="25" type="uint8"/>
            <field name="isAway" id="26" type="uint8" description="1 if the player is disconnected"/>
            <field name="accountId" id="31" type="int64" sinceVersion="5" description="0 for a visitor"/>
            <field name="loadId" id="32" type="int64" sinceVersion="5" description="As in GameAsked"/>
            <field name="spectator" id="39" type="uint16" sinceVersion="5" description="The number of the spectator, if the seat is 254"/>
            <field name="guildId" id="60" type="int64" sinceVersion="5" description="The guild of the account; 0 for none"/>
            <field name="guildRank" id="61" type="uint8" sinceVersion="5"/>
            <field name="arrival" id="62" type="ArrivalKind" sinceVersion="5"/>
            <data name="name" id="27" type="nameString"/>
            <data name="joinData" id="28" type="joinBytes"/>
            <data name="ticket" id="40" type="varMessage" sinceVersion="5" description="A whole GameTicket, or empty"/>
        </group>
        <data name="state" id="11" type="longBytes" description="The snapshot that the game wrote"/>
        <data name="parameters" id="12" type="parameterBytes" sinceVersion="2" description="As in StartInstance"/>
        <data name="label" id="41" type="labelBytes" sinceVersion="5" description="As in DescribeInstance"/>
        <data name="randomKey" id="84" type="varSecret" sinceVersion="6" description="As in GameBegun"/>
    </sbe:message>
    <sbe:message name="GameStateSent" id="182" semanticType="game>game" sinceVersion="2" description="During the previous call the game set a state for one seat or for all">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="int16" description="-1 for all seats"/>
        <field name="key" id="5" type="uint8"/>
        <data name="payload" id="6" type="outputBytes"/>
    </sbe:message>
    <sbe:message name="GameAway" id="183" semanticType="game>game" sinceVersion="2" description="The game's disconnect was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="GameBack" id="184" semanticType="game>game" sinceVersion="2" description="The game's reconnect was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="seat" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="GameTimer" id="185" semanticType="game>game" sinceVersion="2" description="The game's timer was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="timer" id="4" type="uint16"/>
    </sbe:message>
    <sbe:message name="GameDraining" id="94" semanticType="game>game" sinceVersion="4" description="The game's nodeStopping was called">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
    </sbe:message>

    <!-- Matchmaking: tickets of players -->
    <sbe:message name="SubmitTicket" id="210" semanticType="player>session" sinceVersion="4" description="Enters queues. The ticket is open until SeatGranted or TicketEnded arrives">
        <?client retry="repeat" reply="TicketStatus"?>
        <field name="ticketId" id="1" type="int64" description="Chosen by the player, above 0. The same id again is the same ticket"/>
        <field name="eventSeq" id="2" type="int64" description="The last event that the player had received when it created the ticket"/>
        <field name="createdMs" id="3" type="int64" description="From TicketStatus, or 0"/>
        <field name="proof" id="4" type="NumberSecret" description="From TicketStatus, or 0. With it the ticket keeps its age on another connection"/>
        <group name="queues" id="5" dimensionType="queueGroup">
            <field name="queue" id="6" type="Keyword"/>
        </group>
        <group name="party" id="7" dimensionType="partyGroup" description="All members, the player included; empty for a solo ticket. Each submits a ticket with the same list">
            <field name="userId" id="8" type="int64"/>
        </group>
        <data name="attributes" id="9" type="attributesMessage"/>
    </sbe:message>
    <sbe:message name="TicketAttributes" id="211" semanticType="player>match" sinceVersion="4" description="The attributes of one player. Only sent inside other messages">
        <?client retry="none"?>
        <group name="attributes" id="1" dimensionType="shortGroup">
            <field name="kind" id="2" type="ValueKind"/>
            <group name="values" id="3" dimensionType="groupSizeEncoding">
                <field name="number" id="4" type="double"/>
                <data name="text" id="5" type="varString"/>
            </group>
            <data name="name" id="6" type="varString"/>
        </group>
        <data name="joinData" id="7" type="joinBytes" sinceVersion="5" description="Opaque data of the player, passed to the game's joinAttempt and join; at most 256 bytes"/>
    </sbe:message>
    <sbe:message name="CancelTicket" id="212" semanticType="player>session" sinceVersion="4" description="Ends a ticket. If a match came first, SeatGranted arrives instead of the reply">
        <?client retry="repeat" reply="TicketEnded"?>
        <field name="ticketId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64" description="As in SubmitTicket"/>
    </sbe:message>
    <sbe:message name="AnswerMatch" id="213" semanticType="player>session" sinceVersion="4" description="Accepts or declines a proposed match">
        <?client retry="repeat" reply="TicketStatus"?>
        <field name="matchId" id="1" type="int64"/>
        <field name="isAccepted" id="2" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="TicketStatus" id="214" semanticType="session>player" sinceVersion="4" description="The state of a ticket: after SubmitTicket, after each change, and every few seconds">
        <field name="ticketId" id="1" type="int64"/>
        <field name="createdMs" id="2" type="int64" description="In the time of the log"/>
        <field name="proof" id="3" type="NumberSecret"/>
        <field name="matchId" id="4" type="int64" description="If PROPOSED or PLACING"/>
        <field name="waitedMs" id="5" type="int32"/>
        <field name="expectedWaitMs" id="6" type="int32" description="The whole wait of similar tickets lately; -1 if unknown"/>
        <field name="answerWithinMs" id="7" type="int32" description="If PROPOSED"/>
        <field name="code" id="8" type="RefusalCode" description="If REFUSED"/>
        <field name="state" id="9" type="TicketState"/>
        <field name="ticketEpoch" id="11" type="int64" sinceVersion="5" description="For TICKET_STALE: the last event that has ended a ticket of this user. A player that has not received that event yet waits for it"/>
        <data name="detail" id="10" type="reasonString" description="If REFUSED: the attribute or rule"/>
    </sbe:message>
    <sbe:message name="MatchFound" id="215" semanticType="master>player" sinceVersion="4" description="The player has a match. SeatGranted follows; if the instance does not start, the ticket waits again">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="matchId" id="2" type="int64"/>
        <field name="instanceId" id="3" type="int64"/>
        <field name="queue" id="4" type="Keyword"/>
        <field name="team" id="5" type="uint8" description="From 1, in the order of the rule set"/>
        <data name="region" id="6" type="nameString" description="The best region for all players, if the queue has a latency rule"/>
    </sbe:message>
    <sbe:message name="TicketEnded" id="216" semanticType="master,session>player" sinceVersion="4" description="The ticket has ended without a match, and is never matched afterwards">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="ticketId" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode"/>
        <data name="text" id="4" type="causeString" sinceVersion="5" description="From the game that has declined the player, or empty"/>
    </sbe:message>
    <sbe:message name="EndTicket" id="217" semanticType="session>master" sinceVersion="4" description="Ends the ticket of a user, unless it has ended or is being placed">
        <field name="userId" id="1" type="int64"/>
        <field name="ticketId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" description="Of the ticket"/>
        <field name="code" id="4" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="TicketChanged" id="218" semanticType="master>session" sinceVersion="4" description="The ticket of a user was placed, has returned from a failed start, or has ended">
        <field name="userId" id="1" type="int64"/>
        <field name="ticketEpoch" id="2" type="int64" description="Tickets with a lower eventSeq have ended"/>
        <field name="matchId" id="3" type="int64" description="The match whose seat the user waits for, or 0"/>
    </sbe:message>

    <!-- Matchmaking: packets between session nodes and match nodes, which do not pass through the master -->
    <sbe:message name="OfferTicket" id="219" semanticType="session>match" sinceVersion="4" description="Adds a ticket to a queue or renews its lease. TicketUpdate is the reply">
        <field name="userId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
        <field name="queue" id="3" type="Keyword"/>
        <field name="createdMs" id="4" type="int64"/>
        <field name="ratingKey" id="5" type="int64"/>
        <field name="lastMatchId" id="6" type="int64"/>
        <field name="acceptedMatchId" id="7" type="int64"/>
        <field name="nodeId" id="8" type="int32"/>
        <field name="queueVersion" id="9" type="int32"/>
        <field name="isRouted" id="10" type="BooleanType" description="The receiver was chosen by a point from TicketUpdate, not by a guess"/>
        <field name="isGuest" id="11" type="BooleanType" description="A copy for a range other than its own"/>
        <field name="accountId" id="15" type="int64" sinceVersion="5" description="The account of the user; 0 for a visitor"/>
        <field name="clientTag" id="31" type="uint16" sinceVersion="8" description="From UserEntered"/>
        <group name="party" id="12" dimensionType="partyGroup">
            <field name="userId" id="13" type="int64"/>
        </group>
        <data name="attributes" id="14" type="attributesMessage"/>
        <data name="blocked" id="30" type="blockedIds" sinceVersion="5" description="The accounts that the player has blocked"/>
    </sbe:message>
    <sbe:message name="WithdrawTicket" id="220" semanticType="session>match" sinceVersion="4" description="Removes a ticket from a queue; there is no reply">
        <field name="userId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
        <field name="queue" id="3" type="Keyword"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="code" id="5" type="RefusalCode" description="The reason if the ticket ends, or NONE"/>
    </sbe:message>
    <sbe:message name="TicketUpdate" id="221" semanticType="match>session" sinceVersion="4" description="The state of a ticket at a match node">
        <field name="userId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
        <field name="queue" id="3" type="Keyword"/>
        <field name="point" id="4" type="int64" description="Its key, as a point of the range table"/>
        <field name="lowestPoint" id="5" type="int64" description="The lowest key with which it can match at present"/>
        <field name="matchId" id="6" type="int64"/>
        <field name="nodeId" id="7" type="int32"/>
        <field name="expectedWaitMs" id="8" type="int32"/>
        <field name="dueInMs" id="9" type="int32" description="Time until its rules relax, or until a proposal expires"/>
        <field name="code" id="10" type="RefusalCode"/>
        <field name="state" id="11" type="TicketState"/>
        <data name="detail" id="12" type="reasonString"/>
    </sbe:message>

    <!-- Matchmaking: commands and events of the master -->
    <sbe:message name="PlaceMatch" id="222" semanticType="match>master" sinceVersion="4" description="Creates an instance and seats all players of a match, or changes nothing">
        <field name="matchId" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="instanceId" id="3" type="int64" description="The running instance to fill, or 0"/>
        <field name="generation" id="4" type="int64" description="Of BackfillSeat, if an instance is filled"/>
        <field name="gameType" id="5" type="GameType"/>
        <field name="seatsMax" id="6" type="uint8"/>
        <field name="isBackfilled" id="7" type="BooleanType" description="Free seats are filled later"/>
        <group name="players" id="8" dimensionType="seatGroup">
            <field name="userId" id="9" type="int64"/>
            <field name="eventSeq" id="10" type="int64" description="Of the ticket"/>
            <field name="partyId" id="11" type="int64"/>
            <field name="team" id="12" type="uint8" description="For the game"/>
            <field name="ruleTeam" id="13" type="uint8" description="For the rules, which may divide a team"/>
            <data name="attributes" id="14" type="attributesMessage" description="For the game and for backfill. Before version 5 empty without backfill"/>
        </group>
        <data name="region" id="15" type="nameString"/>
        <data name="parameters" id="16" type="parameterBytes"/>
    </sbe:message>
    <sbe:message name="MatchCommandApplied" id="223" semanticType="master>match" sinceVersion="4" description="The result of PlaceMatch, PutQueue, ChangeQueue or ChangeRanges">
        <field name="commandId" id="1" type="int64" description="Or the matchId"/>
        <field name="code" id="2" type="RefusalCode"/>
        <group name="refused" id="3" dimensionType="shortGroup" description="The first users that could not be seated">
            <field name="userId" id="4" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="CommandPart" id="224" semanticType="match>master" sinceVersion="4" description="A part of a PlaceMatch or PutQueue that is too long for one batch. The last part applies it">
        <field name="commandId" id="1" type="int64"/>
        <field name="isLast" id="2" type="BooleanType"/>
        <data name="part" id="3" type="partBytes"/>
    </sbe:message>
    <sbe:message name="PutQueue" id="225" semanticType="match>master" sinceVersion="4" description="Creates a queue, or its next version">
        <field name="commandId" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="keyName" id="3" type="int64" description="Hash of the name of the attribute by which ranges are divided"/>
        <field name="versionSeen" id="4" type="int32" description="0 for a new queue"/>
        <field name="timeoutMs" id="5" type="int32"/>
        <field name="gameType" id="920" type="GameType" sinceVersion="8" description="The game of the definition"/>
        <data name="definition" id="6" type="definitionString"/>
    </sbe:message>
    <sbe:message name="ChangeQueue" id="226" semanticType="match>master" sinceVersion="4" description="Pauses, resumes or deletes a queue">
        <field name="commandId" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="state" id="3" type="QueueState"/>
    </sbe:message>
    <sbe:message name="ChangeRanges" id="227" semanticType="match>master" sinceVersion="4" description="Changes the range table of a queue">
        <field name="commandId" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="epoch" id="3" type="int64" description="Of the table that the sender has"/>
        <field name="point" id="4" type="int64" description="For SPLIT"/>
        <field name="nodeId" id="5" type="int32" description="For REPLACE"/>
        <field name="byNodeId" id="6" type="int32" description="For REPLACE"/>
        <field name="action" id="7" type="RangeAction"/>
    </sbe:message>
    <sbe:message name="QueueChanged" id="228" semanticType="master>session,match,master" sinceVersion="4" description="A queue and its range table. The master stores the latest one">
        <field name="queue" id="1" type="Keyword"/>
        <field name="keyName" id="2" type="int64"/>
        <field name="epoch" id="3" type="int64"/>
        <field name="version" id="4" type="int32"/>
        <field name="timeoutMs" id="5" type="int32"/>
        <field name="state" id="6" type="QueueState"/>
        <field name="previousPercent" id="7" type="uint8" description="Share of the tickets for which the previous ranges still apply"/>
        <group name="ranges" id="8" dimensionType="shortGroup" description="Each ends where the next begins">
            <field name="low" id="9" type="int64"/>
            <field name="nodeId" id="10" type="int32" description="0 while no match node is up"/>
            <field name="agreesToMerge" id="11" type="BooleanType"/>
        </group>
        <group name="previous" id="12" dimensionType="shortGroup">
            <field name="low" id="13" type="int64"/>
            <field name="nodeId" id="14" type="int32"/>
        </group>
    </sbe:message>
    <sbe:message name="ReadQueue" id="229" semanticType="match>master" sinceVersion="4" description="Requests the definition of a queue, which arrives as QueuePart">
        <field name="queue" id="1" type="Keyword"/>
    </sbe:message>
    <sbe:message name="QueuePart" id="230" semanticType="master>match" sinceVersion="4" description="A part of the definition of a queue">
        <field name="queue" id="1" type="Keyword"/>
        <field name="version" id="2" type="int32"/>
        <field name="isLast" id="3" type="BooleanType"/>
        <data name="part" id="4" type="partBytes"/>
    </sbe:message>
    <sbe:message name="LogTime" id="231" semanticType="master>session,match" sinceVersion="4" description="The time of the log, in which tickets age. Sent every five seconds while there are queues">
        <field name="nowMs" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="BackfillSeat" id="232" semanticType="master>match" sinceVersion="4" description="One player of a running instance that has free seats">
        <field name="instanceId" id="1" type="int64"/>
        <field name="generation" id="2" type="int64" description="Rises when its players change"/>
        <field name="queue" id="3" type="Keyword"/>
        <field name="sinceMs" id="4" type="int64"/>
        <field name="userId" id="5" type="int64"/>
        <field name="ratingKey" id="6" type="int64"/>
        <field name="players" id="7" type="uint8" description="Number of these messages; 0: the instance wants no more players"/>
        <field name="seatsFree" id="8" type="uint8"/>
        <field name="ruleTeam" id="9" type="uint8"/>
        <field name="accountId" id="12" type="int64" sinceVersion="5" description="The account of the user; 0 for a visitor"/>
        <field name="isFormer" id="13" type="BooleanType" sinceVersion="5" description="TRUE for a player that has left or was declined, and must not be filled in again. These messages come first, and players does not count them"/>
        <field name="clientTag" id="14" type="uint16" sinceVersion="8" description="As in UserEntered; 0 if the player has got its seat before level 8"/>
        <data name="region" id="10" type="nameString"/>
        <data name="attributes" id="11" type="attributesMessage"/>
    </sbe:message>
    <sbe:message name="ReportResult" id="233" semanticType="game>master" sinceVersion="4" description="The result of a game. Only the first one of a matched instance counts">
        <field name="instanceId" id="1" type="int64"/>
        <field name="invitesRooms" id="922" type="BooleanType" sinceVersion="8" description="TRUE if the game itself declares that players may create it"/>
        <group name="seats" id="2" dimensionType="seatGroup">
            <field name="rank" id="3" type="uint8" description="1 is best; 0: not rated"/>
        </group>
        <group name="players" id="4" dimensionType="seatGroup" sinceVersion="5" description="Ranks of single players, also of those who have left. They take precedence over the ranks of seats">
            <field name="userId" id="5" type="int64"/>
            <field name="rank" id="6" type="uint8"/>
        </group>
        <group name="released" id="7" dimensionType="seatGroup" sinceVersion="7" description="The seats that the game has released, and whose SeatReleased is yet to come. Their players have left">
            <field name="seat" id="8" type="uint8"/>
        </group>
    </sbe:message>
    <sbe:message name="ReadResults" id="234" semanticType="match>master" sinceVersion="4" description="Requests Results">
        <field name="afterSeq" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="Results" id="235" semanticType="master>match" sinceVersion="4" description="Ranks of players, numbered without gaps. The master keeps the latest 65,536">
        <field name="firstSeq" id="1" type="int64"/>
        <field name="oldestSeq" id="2" type="int64"/>
        <field name="latestSeq" id="3" type="int64"/>
        <group name="rows" id="4" dimensionType="shortGroup">
            <field name="queue" id="5" type="Keyword"/>
            <field name="ratingKey" id="6" type="int64"/>
            <field name="team" id="7" type="uint8"/>
            <field name="rank" id="8" type="uint8"/>
            <field name="playersLeft" id="9" type="uint8" description="Further rows of the same result"/>
            <field name="players" id="10" type="uint8"/>
            <field name="accountId" id="11" type="int64" sinceVersion="5" description="The account of the player; 0 for a visitor"/>
            <field name="resultId" id="12" type="int64" sinceVersion="5" description="Equal in all rows of a result, and higher than that of every earlier result, also after a restore; 0 if no row has an account"/>
            <field name="isReplaced" id="13" type="BooleanType" sinceVersion="5" description="TRUE if a later row of the result has the seat of this player"/>
            <field name="hasOwnRank" id="14" type="BooleanType" sinceVersion="5" description="TRUE if the player has left and the game has ranked the player itself, so that the rank of its team does not apply"/>
            <field name="clientTag" id="15" type="uint16" sinceVersion="8" description="As in BackfillSeat"/>
            <field name="hasLeftTeam" id="925" type="BooleanType" sinceVersion="8" description="TRUE if the player has left its side behind, and so gains no rating"/>
        </group>
    </sbe:message>
    <sbe:message name="QueueRecord" id="240" semanticType="master>master" sinceVersion="4" description="A queue. Its definition and its QueueChanged are in BytesRecords">
        <field name="recordId" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="stepMs" id="3" type="int64" description="Time of the next step while ranges move"/>
        <field name="timeSentMs" id="4" type="int64" description="Time of the last LogTime"/>
        <field name="gameKey" id="920" type="int64" sinceVersion="8" description="A hash of the name of the queue's game; 0 for a queue from before level 8 until its next match"/>
    </sbe:message>
    <sbe:message name="BytesRecord" id="241" semanticType="master>master" sinceVersion="4" description="A part of the bytes of an owner">
        <field name="recordId" id="1" type="int64"/>
        <field name="owner" id="2" type="int64"/>
        <field name="partBytes" id="3" type="int64"/>
        <field name="part" id="4" type="StoredPart"/>
    </sbe:message>
    <sbe:message name="MatchRecord" id="242" semanticType="master>master" sinceVersion="4" description="An instance that was created for a match">
        <field name="instanceId" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="generation" id="3" type="int64"/>
        <field name="sinceMs" id="4" type="int64" description="Time since which a seat is free"/>
        <field name="isChanged" id="5" type="uint8" description="The match nodes do not know this generation yet"/>
        <field name="isBackfilled" id="6" type="uint8"/>
        <field name="hasResult" id="7" type="uint8"/>
        <field name="isOpen" id="8" type="uint8" description="The match nodes were asked to fill it"/>
        <field name="reserved" id="9" type="int32"/>
    </sbe:message>
    <sbe:message name="RosterRecord" id="243" semanticType="master>master" sinceVersion="4" description="A player of a match. It stays when the player leaves, so that the result counts">
        <field name="recordId" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="ratingKey" id="4" type="int64"/>
        <field name="seat" id="5" type="uint8" description="From version 5: 253 for a player that the game has declined"/>
        <field name="team" id="6" type="uint8"/>
        <field name="ruleTeam" id="7" type="uint8"/>
        <field name="hasLeft" id="8" type="uint8"/>
        <field name="reserved" id="9" type="int32" description="From version 5: 1 if ratingKey is the id of an account. From version 8: the last two bytes are the clientTag"/>
    </sbe:message>
    <sbe:message name="ResultRecord" id="244" semanticType="master>master" sinceVersion="4" description="A row of Results">
        <field name="resultSeq" id="1" type="int64"/>
        <field name="queue" id="2" type="Keyword"/>
        <field name="ratingKey" id="3" type="int64"/>
        <field name="team" id="4" type="uint8"/>
        <field name="rank" id="5" type="uint8"/>
        <field name="playersLeft" id="6" type="uint8"/>
        <field name="players" id="7" type="uint8"/>
        <field name="reserved" id="8" type="int32" description="From version 5: the first byte is isReplaced of Results, and the second is hasOwnRank. From version 8: the second is 2 for hasLeftTeam, and the last two bytes are the clientTag"/>
        <field name="accountId" id="9" type="int64" sinceVersion="5" description="As in Results"/>
        <field name="resultId" id="10" type="int64" sinceVersion="5" description="As in Results"/>
    </sbe:message>

    <!-- The journal of a match node, part of its capture -->
    <sbe:message name="QueueLoaded" id="250" semanticType="match>match" sinceVersion="4" description="The definition in force. Repeated every minute while tickets arrive">
        <field name="queue" id="1" type="Keyword"/>
        <field name="nowMs" id="2" type="int64"/>
        <data name="definition" id="3" type="definitionString"/>
    </sbe:message>
    <sbe:message name="TicketArrived" id="251" semanticType="match>match" sinceVersion="4" description="A ticket, or a player of a running instance, entered a queue">
        <field name="queue" id="1" type="Keyword"/>
        <field name="nowMs" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="createdMs" id="4" type="int64"/>
        <field name="partyKey" id="5" type="int64" description="Equal for the members of a party; 0 for a solo ticket"/>
        <field name="instanceId" id="6" type="int64" description="For a player of a running instance"/>
        <field name="lastMatchId" id="7" type="int64"/>
        <field name="rating" id="8" type="double"/>
        <field name="players" id="9" type="uint8" description="Of its party or instance"/>
        <field name="ownerId" id="11" type="int64" sinceVersion="5" description="The account of the player, or the rating key of a visitor"/>
        <data name="attributes" id="10" type="attributesMessage"/>
        <data name="blocked" id="12" type="blockedIds" sinceVersion="5" description="As in OfferTicket"/>
    </sbe:message>
    <sbe:message name="TicketLeft" id="252" semanticType="match>match" sinceVersion="4" description="A ticket left a queue">
        <field name="queue" id="1" type="Keyword"/>
        <field name="nowMs" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="code" id="4" type="RefusalCode" description="NONE if it was matched or moved"/>
    </sbe:message>
    <sbe:message name="MatchMade" id="253" semanticType="match>match" sinceVersion="4" description="A match was proposed. MatchCommandApplied has the result of its placement">
        <field name="queue" id="1" type="Keyword"/>
        <field name="nowMs" id="2" type="int64"/>
        <field name="matchId" id="3" type="int64"/>
        <field name="instanceId" id="4" type="int64" description="The running instance that it fills, or 0"/>
        <group name="players" id="5" dimensionType="seatGroup">
            <field name="userId" id="6" type="int64"/>
            <field name="ruleTeam" id="7" type="uint8"/>
        </group>
    </sbe:message>

    <!-- World nodes and the master -->
    <sbe:message name="OfferStore" id="300" semanticType="world>master" sinceVersion="5" description="Names the databases of a world node; follows the registration. The first ones become those of the cluster. A node with others is declared down with STORE_FOREIGN; otherwise it gets slots">
        <field name="storeId" id="1" type="int64" description="A random number that the store got when it was created"/>
        <field name="accountsId" id="2" type="int64" description="The same for the database of accounts; 0 while that is away, and the command is repeated later"/>
        <field name="locationId" id="3" type="int64" description="Identifies the machine and the files of SQLite, so that a copy does not pass for the store; 0 for a database server. Equal for all world nodes that are up"/>
        <field name="replacedStoreId" id="4" type="int64" description="The cluster's present store, or its present accounts, if an operator replaces that database; or 0"/>
        <field name="hasSinks" id="5" type="BooleanType" description="TRUE if the node has a sink for events. The latest offer that is accepted switches the stream"/>
    </sbe:message>
    <sbe:message name="SlotsChanged" id="301" semanticType="master>node" sinceVersion="5" description="The world nodes that serve the 4,096 slots. Each slot belongs to the node with the highest hash of slot and node id. Sent after each change, and after the registration once the cluster has a store">
        <field name="epoch" id="1" type="int64" description="Rises with each change"/>
        <field name="storeId" id="2" type="int64"/>
        <group name="nodes" id="3" dimensionType="shortGroup" description="Up, not draining, and with the databases of the cluster">
            <field name="nodeId" id="4" type="int32"/>
        </group>
    </sbe:message>
    <sbe:message name="DeclareSamples" id="840" semanticType="game>master" sinceVersion="6" description="Names the sample games among the games of the registration; all others are the studio's own. The reply is SamplesListed">
        <group name="samples" id="1" dimensionType="groupSizeEncoding">
            <field name="gameType" id="2" type="GameType"/>
            <field name="board" id="3" type="Keyword" description="The leaderboard of the sample; 0 if it has none, or if an own game declares the same name"/>
        </group>
    </sbe:message>
    <sbe:message name="SamplesListed" id="841" semanticType="master>game,match" sinceVersion="6" description="The sample games of the cluster. They are off while hasOwnGames is true">
        <field name="hasOwnGames" id="1" type="BooleanType" description="TRUE if any game node has ever had a game that is no sample"/>
        <group name="samples" id="2" dimensionType="groupSizeEncoding">
            <field name="gameType" id="3" type="GameType"/>
        </group>
    </sbe:message>
    <sbe:message name="SampleRecord" id="842" semanticType="master>master" sinceVersion="6" description="A sample game that a node has declared">
        <field name="recordId" id="1" type="int64"/>
        <field name="gameType" id="2" type="GameType" description="Empty in the one record that shows that the cluster has own games"/>
        <field name="board" id="3" type="Keyword" description="As in DeclareSamples"/>
    </sbe:message>
    <sbe:message name="DeclareCollection" id="302" semanticType="game>master" sinceVersion="5" description="Declares a collection of documents; follows the first SlotsChanged of an incarnation. The latest declaration of a name counts">
        <field name="collection" id="1" type="Keyword"/>
        <field name="bytesMax" id="2" type="int32" description="The limit of one document"/>
        <field name="isPublic" id="3" type="BooleanType" description="TRUE if every player may read the documents"/>
        <field name="isWritable" id="4" type="BooleanType" description="TRUE if a player may write its own documents"/>
    </sbe:message>
    <sbe:message name="CollectionDeclared" id="303" semanticType="master>world" sinceVersion="5" description="A collection. A world node receives all of them before its first SlotsChanged">
        <field name="collection" id="1" type="Keyword"/>
        <field name="bytesMax" id="2" type="int32"/>
        <field name="isPublic" id="3" type="BooleanType"/>
        <field name="isWritable" id="4" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="RevokeAccount" id="304" semanticType="world>master" sinceVersion="5" description="Logs out the user of an account, and refuses its logins that are under way. The reply is AccountRevoked">
        <field name="commandId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="keyEpoch" id="3" type="int32" description="Logins with a lower one are no longer valid"/>
        <field name="code" id="4" type="RefusalCode" description="The reason that the player receives"/>
        <field name="banUntilMs" id="880" type="int64" sinceVersion="6" description="The epoch time at which the ban of the account ends; the largest number if it has no end; 0 without a ban"/>
        <field name="isClosed" id="881" type="BooleanType" sinceVersion="8" description="With ACCOUNT_LOGGED_OUT: TRUE for a deletion that can still be undone. The player receives OWNER_DELETED, but the account keeps its guild and its scores"/>
    </sbe:message>
    <sbe:message name="AccountRevoked" id="305" semanticType="master>world" sinceVersion="5" description="The reply to RevokeAccount">
        <field name="commandId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="StoreRecord" id="306" semanticType="master>master" sinceVersion="5" description="The databases of the cluster, the state of the slot table and the last fence. There is one such record">
        <field name="recordId" id="1" type="int64"/>
        <field name="storeId" id="2" type="int64" description="0 until a world node has offered one"/>
        <field name="accountsId" id="3" type="int64"/>
        <field name="epoch" id="4" type="int64" description="As in SlotsChanged"/>
        <field name="fence" id="5" type="int64" description="The last fence of a seat, or id of a result"/>
        <field name="nodes" id="6" type="int32" description="The number of world nodes that have slots"/>
    </sbe:message>
    <sbe:message name="CollectionRecord" id="307" semanticType="master>master" sinceVersion="5" description="The latest DeclareCollection of a name">
        <field name="recordId" id="1" type="int64"/>
        <field name="collection" id="2" type="Keyword"/>
        <field name="bytesMax" id="3" type="int32"/>
        <field name="isPublic" id="4" type="uint8"/>
        <field name="isWritable" id="5" type="uint8"/>
    </sbe:message>
    <sbe:message name="RevocationRecord" id="308" semanticType="master>master" sinceVersion="5" description="A recent RevokeAccount">
        <field name="recordId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64" description="0 if a later record has replaced this one"/>
        <field name="untilMs" id="3" type="int64" description="The time at which the record is removed"/>
        <field name="keyEpoch" id="4" type="int32"/>
        <field name="code" id="5" type="RefusalCode"/>
    </sbe:message>

    <!-- Friends, blocks and presence -->
    <sbe:message name="ChangeFriend" id="580" semanticType="player>world" sinceVersion="5" description="Changes the relation to another account">
        <?client retry="write" reply="FriendsListed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="writer" id="3" type="int64" description="As in WriteDocument"/>
        <field name="number" id="4" type="int64" description="Rises from 1 for each writer. Send the next change only after the reply"/>
        <field name="accountId" id="5" type="int64" description="The other account"/>
        <field name="action" id="6" type="FriendAction"/>
    </sbe:message>
    <sbe:message name="ListFriends" id="581" semanticType="player>session" sinceVersion="5" description="Reads the relations of the player. After a reply the connection receives each change of the list and of presence. Repeat it after each Welcome">
        <?client retry="call" reply="FriendsListed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
    </sbe:message>
    <sbe:message name="FriendsListed" id="582" semanticType="session>player" sinceVersion="5" description="All relations of the player. They replace the earlier list">
        <field name="callId" id="1" type="int64" description="The call that this message answers, or 0"/>
        <group name="relations" id="2" dimensionType="groupSizeEncoding">
            <field name="accountId" id="3" type="int64"/>
            <field name="relation" id="4" type="FriendRelation"/>
        </group>
    </sbe:message>
    <sbe:message name="PresenceChanged" id="583" semanticType="session>player" sinceVersion="5" description="The presence of a friend or of the player. It follows the first FriendsListed that names the friend, and each change. It may repeat the known presence">
        <field name="accountId" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64" description="The instance of the account if other players can join it, or 0"/>
        <field name="gameType" id="3" type="GameType" description="The game in which the account has a seat, or zeros"/>
        <field name="state" id="4" type="PresenceState"/>
    </sbe:message>
    <sbe:message name="SetStatus" id="584" semanticType="player>master" sinceVersion="5" description="Chooses how the player appears to others">
        <?client retry="request" reply="StatusSet"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="status" id="2" type="PresenceState" description="ONLINE, AWAY or INVISIBLE. AWAY ends with the logout, and INVISIBLE outlasts it"/>
    </sbe:message>
    <sbe:message name="StatusSet" id="585" semanticType="master>player" sinceVersion="5" description="The reply to SetStatus">
        <field name="requestSeq" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="LoadFriends" id="586" semanticType="session>world" sinceVersion="5" description="Reads the relations of an account. The reply is FriendsLoaded">
        <field name="connectionId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="loadId" id="3" type="int64" description="Rises with each packet of the sender"/>
        <field name="callId" id="4" type="int64" description="The call of the player that waits for the list, or 0"/>
        <field name="nodeId" id="5" type="int32" description="The sender"/>
    </sbe:message>
    <sbe:message name="FriendsLoaded" id="587" semanticType="world>session" sinceVersion="5" description="The reply to LoadFriends">
        <field name="connectionId" id="1" type="int64"/>
        <field name="loadId" id="2" type="int64"/>
        <field name="callId" id="3" type="int64"/>
        <field name="version" id="4" type="int64" description="Of the stored list; 0 if the account has never had a list"/>
        <field name="code" id="5" type="RefusalCode"/>
        <group name="relations" id="6" dimensionType="groupSizeEncoding" description="In the order of the ids">
            <field name="accountId" id="7" type="int64"/>
            <field name="relation" id="8" type="FriendRelation"/>
        </group>
    </sbe:message>
    <sbe:message name="ReportFriendChange" id="588" semanticType="world>master" sinceVersion="5" description="The stored relations of an account have changed. The master sends FriendsChanged if the account has a connection">
        <field name="accountId" id="1" type="int64"/>
        <field name="connectionId" id="2" type="int64" description="From PlayerCall, if the account has made the change; otherwise 0"/>
        <field name="callId" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="FriendsChanged" id="589" semanticType="master>session" sinceVersion="5" description="The relations of a user must be loaded again">
        <field name="userId" id="1" type="int64"/>
        <field name="connectionId" id="2" type="int64" description="From ReportFriendChange, as is the next field"/>
        <field name="callId" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="MirrorBlocks" id="590" semanticType="session>master" sinceVersion="5" description="Replaces those blocks of a user whose accounts are in a range of ids">
        <field name="userId" id="1" type="int64"/>
        <field name="afterId" id="2" type="int64" description="The range begins above this id"/>
        <field name="lastId" id="3" type="int64" description="The end of the range"/>
        <field name="total" id="6" type="int32" sinceVersion="6" description="The number of all blocks of the user; -1 if the store has not sent them"/>
        <group name="blocked" id="4" dimensionType="idGroup" description="In ascending order">
            <field name="accountId" id="5" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="FindPresences" id="591" semanticType="session>replica" sinceVersion="5" description="Reads the presence of accounts, and the accounts whose presence may have changed. The result is PresencesFound">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="changesPosition" id="3" type="int64" description="The log position at which the changes begin, from the last result; or 0"/>
        <field name="changesSkipped" id="4" type="int32" description="The changes at that position that the sender has already"/>
        <field name="nodeId" id="5" type="int32"/>
        <group name="accounts" id="6" dimensionType="shortGroup">
            <field name="accountId" id="7" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="PresencesFound" id="592" semanticType="replica>session" sinceVersion="5" description="The result of FindPresences">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="changesPosition" id="3" type="int64" description="For the next query, as is the next field. Above position if there are no more changes"/>
        <field name="changesSkipped" id="4" type="int32"/>
        <field name="hasGap" id="5" type="BooleanType" description="TRUE if the replica does not have the changes, so that any presence may have changed"/>
        <group name="changes" id="6" dimensionType="idGroup">
            <field name="accountId" id="7" type="int64"/>
        </group>
        <group name="presences" id="8" dimensionType="shortGroup">
            <field name="accountId" id="9" type="int64"/>
            <field name="instanceId" id="10" type="int64" description="The instance of the account if other players can join it, or 0"/>
            <field name="gameType" id="11" type="GameType" description="The game in which the account has a seat, or zeros"/>
            <field name="state" id="12" type="PresenceState"/>
        </group>
    </sbe:message>
    <sbe:message name="BlocksWanted" id="916" semanticType="master>session" sinceVersion="6" description="The table of blocks had no room for a block of a user. The session node sends the blocks again later">
        <field name="userId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="MissingBlocksRecord" id="917" semanticType="master>master" sinceVersion="6" description="The blocks of an online account that have found no room">
        <field name="accountId" id="1" type="int64"/>
        <field name="filter" id="2" type="int64" description="A Bloom filter of the blocked accounts"/>
    </sbe:message>
    <sbe:message name="BlockRecord" id="593" semanticType="master>master" sinceVersion="5" description="A block of an account that is online. The store has the original">
        <field name="recordId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="blockedId" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="StatusRecord" id="594" semanticType="master>master" sinceVersion="5" description="An account that is away or invisible">
        <field name="accountId" id="1" type="int64"/>
        <field name="status" id="2" type="PresenceState"/>
    </sbe:message>

    <!-- Leaderboards -->
    <sbe:message name="DefineLeaderboard" id="650" semanticType="game,world>master" sinceVersion="5" description="Creates a leaderboard, or changes its schedule and rewards. A game node changes no leaderboard that an operator has defined">
        <field name="key" id="1" type="int64" description="Chosen by the world node. The master applies a key once, and replies with LeaderboardChanged. 0 from a game node"/>
        <field name="board" id="2" type="Keyword"/>
        <field name="scoreOperator" id="3" type="ScoreOperator"/>
        <field name="order" id="4" type="ScoreOrder"/>
        <field name="subOrder" id="5" type="ScoreOrder"/>
        <field name="keepsSchedule" id="9" type="BooleanType" sinceVersion="6" description="TRUE if an existing leaderboard keeps its schedule. The next two fields do the same for zone and rewards"/>
        <field name="keepsZone" id="10" type="BooleanType" sinceVersion="6"/>
        <field name="keepsRewards" id="11" type="BooleanType" sinceVersion="6"/>
        <data name="schedule" id="6" type="scheduleString"/>
        <data name="zone" id="7" type="zoneString"/>
        <data name="rewards" id="8" type="rewardsString"/>
    </sbe:message>
    <sbe:message name="ReportScore" id="651" semanticType="game,world>master" sinceVersion="5" description="Applies a score to the season that runs at the time of the log">
        <field name="key" id="1" type="int64" description="Chosen by the world node. The master applies a key once, and replies with LeaderboardChanged. 0 from a game node"/>
        <field name="board" id="2" type="Keyword"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="value" id="4" type="int64"/>
        <field name="instanceId" id="5" type="int64" description="The instance that has made the score, or 0"/>
        <field name="tick" id="6" type="int64"/>
        <field name="subValue" id="7" type="int32"/>
        <field name="isOfService" id="8" type="BooleanType" sinceVersion="6" description="TRUE if a service has made the score. The master keeps more of these keys"/>
    </sbe:message>
    <sbe:message name="ChangeLeaderboard" id="652" semanticType="world>master" sinceVersion="5" description="An operator's change of a leaderboard">
        <field name="key" id="1" type="int64" description="As in ReportScore"/>
        <field name="board" id="2" type="Keyword"/>
        <field name="accountId" id="3" type="int64" description="For STRIKE"/>
        <field name="change" id="4" type="LeaderboardChange"/>
    </sbe:message>
    <sbe:message name="LeaderboardChanged" id="653" semanticType="master>world" sinceVersion="5" description="The reply to a command with a key">
        <field name="key" id="1" type="int64"/>
        <field name="value" id="2" type="int64" description="This and the next four fields describe the entry after a score or before a strike; otherwise they are 0"/>
        <field name="instanceId" id="3" type="int64"/>
        <field name="tick" id="4" type="int32"/>
        <field name="subValue" id="5" type="int32"/>
        <field name="rank" id="6" type="int32"/>
        <field name="season" id="7" type="int32" description="The season that the command has changed"/>
        <field name="code" id="8" type="RefusalCode" description="NONE if the command is applied"/>
        <field name="isRepeated" id="9" type="BooleanType" description="TRUE if the key was applied before; then the fields before code are 0"/>
    </sbe:message>
    <sbe:message name="SeasonUnscheduled" id="654" semanticType="master>world" sinceVersion="5" description="The end of a season is not known. Repeated until ScheduleSeason arrives">
        <field name="seasonId" id="1" type="int64"/>
        <field name="afterMs" id="2" type="int64" description="The season ends at the first time of the schedule after this epoch time"/>
        <field name="revision" id="3" type="int32" description="Counts the schedules of the season"/>
        <data name="schedule" id="4" type="scheduleString"/>
        <data name="zone" id="5" type="zoneString"/>
    </sbe:message>
    <sbe:message name="ScheduleSeason" id="655" semanticType="world>master" sinceVersion="5" description="Puts the end of a season into the log, so that no replica needs the rules of a time zone">
        <field name="seasonId" id="1" type="int64"/>
        <field name="endsMs" id="2" type="int64"/>
        <field name="revision" id="3" type="int32" description="From SeasonUnscheduled"/>
    </sbe:message>
    <sbe:message name="ScoreParked" id="911" semanticType="master>world" sinceVersion="6" description="An entry of the feed: a score or an entry for which the table of scores has no room">
        <field name="owner" id="1" type="int64" description="The season in the store"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="value" id="3" type="int64"/>
        <field name="sequence" id="4" type="int64" description="The place of the score among the changes of its season"/>
        <field name="timeMs" id="5" type="int64"/>
        <field name="instanceId" id="6" type="int64"/>
        <field name="subValue" id="7" type="int32"/>
        <field name="tick" id="8" type="int32"/>
    </sbe:message>
    <sbe:message name="ParkedScoresStruck" id="912" semanticType="master>world" sinceVersion="6" description="An entry of the feed: parked scores of an account do not count">
        <field name="owner" id="1" type="int64" description="The season in the store"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="sequence" id="3" type="int64" description="The scores up to this sequence never count. 0 if the account is banned or unbanned instead"/>
        <field name="isBanned" id="4" type="BooleanType" description="With the sequence 0: the account has no rank if the season ends now"/>
    </sbe:message>
    <sbe:message name="ParkedScoresWanted" id="913" semanticType="master>world" sinceVersion="6" description="The table of scores has room for parked scores. Repeated until all are restored">
        <field name="seasonId" id="1" type="int64"/>
        <field name="owner" id="2" type="int64" description="The season in the store"/>
        <field name="restored" id="3" type="int64" description="The number of the last parked score that is restored"/>
        <field name="revision" id="4" type="int64" description="Rises with each ScoreParked and ParkedScoresStruck of the season"/>
    </sbe:message>
    <sbe:message name="RestoreScore" id="914" semanticType="world>master" sinceVersion="6" description="Applies the next parked score of a season. The accountId is 0 for a score that does not count">
        <field name="seasonId" id="1" type="int64"/>
        <field name="revision" id="2" type="int64" description="As in ParkedScoresWanted"/>
        <field name="number" id="3" type="int64" description="Of the score in the store, from 1"/>
        <field name="lastNumber" id="4" type="int64" description="Of the last score in the store"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="value" id="6" type="int64"/>
        <field name="sequence" id="7" type="int64" description="The place of the score among the changes of its season"/>
        <field name="timeMs" id="8" type="int64"/>
        <field name="instanceId" id="9" type="int64"/>
        <field name="subValue" id="10" type="int32"/>
        <field name="tick" id="11" type="int32"/>
    </sbe:message>
    <sbe:message name="ScoreRefusalNoted" id="915" semanticType="master>world" sinceVersion="6" description="An entry of the feed: a score of a game that can never count">
        <field name="board" id="1" type="Keyword"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="value" id="3" type="int64"/>
        <field name="instanceId" id="4" type="int64"/>
        <field name="tick" id="5" type="int64"/>
        <field name="subValue" id="6" type="int32"/>
        <field name="code" id="7" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="SeasonClosed" id="656" semanticType="master>world" sinceVersion="5" description="The entries of a season are final. Repeated until ReleaseSeason arrives">
        <field name="recordId" id="1" type="int64"/>
        <field name="archiveId" id="2" type="int64"/>
        <field name="board" id="3" type="Keyword"/>
        <field name="startsMs" id="4" type="int64"/>
        <field name="endsMs" id="5" type="int64"/>
        <field name="season" id="6" type="int32"/>
        <field name="total" id="7" type="int32" description="The number of entries"/>
        <field name="parked" id="9" type="int64" sinceVersion="6" description="The number of the last parked score"/>
        <field name="restored" id="10" type="int64" sinceVersion="6" description="The parked scores up to this number are part of the entries"/>
        <data name="rewards" id="8" type="rewardsString" description="As they were when the season closed"/>
    </sbe:message>
    <sbe:message name="ReleaseSeason" id="657" semanticType="world>master" sinceVersion="5" description="The store has a closed season, and its rewards are granted. The master removes the entries">
        <field name="seasonId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="FindLeaderboards" id="658" semanticType="world>replica" sinceVersion="5" description="Reads definitions; the result is LeaderboardsFound">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="userId" id="3" type="int64" description="Unused"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="board" id="5" type="Keyword" description="The only one to read, or 0 for all"/>
        <field name="afterId" id="6" type="int64" description="The last id of the previous page, or 0"/>
    </sbe:message>
    <sbe:message name="LeaderboardsFound" id="659" semanticType="replica>world" sinceVersion="5" description="A page of leaderboards in the order of their creation">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="hasMore" id="3" type="BooleanType"/>
        <group name="boards" id="4" dimensionType="groupSizeEncoding">
            <field name="recordId" id="5" type="int64"/>
            <field name="board" id="6" type="Keyword"/>
            <field name="archiveId" id="7" type="int64"/>
            <field name="startsMs" id="8" type="int64"/>
            <field name="endsMs" id="9" type="int64" description="0 if the season has no end yet"/>
            <field name="season" id="10" type="int32" description="The one that runs"/>
            <field name="total" id="11" type="int32" description="Its entries"/>
            <field name="scoreOperator" id="12" type="ScoreOperator"/>
            <field name="order" id="13" type="ScoreOrder"/>
            <field name="subOrder" id="14" type="ScoreOrder"/>
            <field name="parked" id="18" type="int64" sinceVersion="6" description="Scores of the season that wait in the store"/>
            <data name="schedule" id="15" type="scheduleString"/>
            <data name="zone" id="16" type="zoneString"/>
            <data name="rewards" id="17" type="rewardsString"/>
        </group>
    </sbe:message>
    <sbe:message name="FindScores" id="660" semanticType="world>replica" sinceVersion="5" description="Reads entries in the order of their ranks; the result is ScoresFound">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="userId" id="3" type="int64" description="Unused"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="season" id="5" type="int32" description="0 for the one that runs"/>
        <field name="board" id="6" type="Keyword"/>
        <field name="accountId" id="7" type="int64" description="For AROUND and GUILD"/>
        <field name="afterValue" id="8" type="int64" description="This and the next two fields come from the last entry of the previous page"/>
        <field name="afterSequence" id="9" type="int64" description="0 for the first page"/>
        <field name="afterSubValue" id="10" type="int32"/>
        <field name="entriesMax" id="11" type="uint8"/>
        <field name="entriesBefore" id="12" type="uint8" description="For AROUND: the entries before that of the account"/>
        <field name="view" id="13" type="LeaderboardView"/>
        <field name="needsAll" id="16" type="BooleanType" sinceVersion="6" description="TRUE refuses a closed season with parked scores with STORE_AWAY, since only the store gets its final ranks"/>
        <group name="accounts" id="14" dimensionType="groupSizeEncoding" description="For FRIENDS">
            <field name="accountId" id="15" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="ScoresFound" id="661" semanticType="replica>world" sinceVersion="5" description="A page of entries. It has fewer than entriesMax if they do not fit into one message">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="startsMs" id="3" type="int64"/>
        <field name="endsMs" id="4" type="int64"/>
        <field name="season" id="5" type="int32"/>
        <field name="total" id="6" type="int32" description="All entries of the season"/>
        <field name="hasMore" id="7" type="BooleanType"/>
        <group name="entries" id="8" dimensionType="groupSizeEncoding">
            <field name="accountId" id="9" type="int64"/>
            <field name="value" id="10" type="int64"/>
            <field name="sequence" id="11" type="int64" description="Rises with each change of the season, and decides ties"/>
            <field name="timeMs" id="12" type="int64"/>
            <field name="instanceId" id="13" type="int64"/>
            <field name="subValue" id="14" type="int32"/>
            <field name="tick" id="15" type="int32"/>
            <field name="rank" id="16" type="int32"/>
        </group>
    </sbe:message>
    <sbe:message name="ListLeaderboards" id="662" semanticType="player>world" sinceVersion="5" description="Lists all leaderboards">
        <?client retry="call" reply="LeaderboardsListed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
    </sbe:message>
    <sbe:message name="LeaderboardsListed" id="663" semanticType="world>player" sinceVersion="5" description="All leaderboards, each with the season that runs">
        <field name="callId" id="1" type="int64"/>
        <group name="boards" id="2" dimensionType="groupSizeEncoding">
            <field name="board" id="3" type="Keyword"/>
            <field name="startsMs" id="4" type="int64"/>
            <field name="endsMs" id="5" type="int64" description="0 if the season has no end"/>
            <field name="season" id="6" type="int32"/>
            <field name="total" id="7" type="int32" description="The entries of the season"/>
        </group>
    </sbe:message>
    <sbe:message name="ReadLeaderboard" id="664" semanticType="player>world" sinceVersion="5" description="Reads a page of a leaderboard">
        <?client retry="call" reply="LeaderboardRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="board" id="3" type="Keyword"/>
        <field name="season" id="4" type="int32" description="0 for the one that runs"/>
        <field name="entriesMax" id="5" type="uint8" description="1 to 100"/>
        <field name="view" id="6" type="LeaderboardView"/>
        <data name="cursor" id="7" type="cursorString" description="The next of the previous page, or empty"/>
    </sbe:message>
    <sbe:message name="LeaderboardRead" id="665" semanticType="world>player" sinceVersion="5" description="A page of a leaderboard">
        <field name="callId" id="1" type="int64"/>
        <field name="startsMs" id="2" type="int64"/>
        <field name="endsMs" id="3" type="int64" description="0 if the season has no end"/>
        <field name="season" id="4" type="int32"/>
        <field name="total" id="5" type="int32" description="All entries of the season"/>
        <group name="entries" id="6" dimensionType="groupSizeEncoding">
            <field name="accountId" id="7" type="int64"/>
            <field name="value" id="8" type="int64"/>
            <field name="timeMs" id="9" type="int64" description="The epoch time at which the entry got its values"/>
            <field name="subValue" id="10" type="int32"/>
            <field name="rank" id="11" type="int32" description="Among all entries of the season, from 1"/>
            <data name="name" id="12" type="nameString" description="Empty for a deleted account"/>
        </group>
        <data name="next" id="13" type="cursorString" description="Empty on the last page"/>
    </sbe:message>
    <sbe:message name="LeaderboardDeleted" id="666" semanticType="master>world" sinceVersion="5" description="An entry of the feed: the store must erase the closed seasons of a leaderboard">
        <field name="archiveId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="GameScored" id="670" semanticType="game>game" sinceVersion="5" description="During the previous call the game made a score">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="board" id="4" type="Keyword"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="value" id="6" type="int64"/>
        <field name="subValue" id="7" type="int32"/>
    </sbe:message>
    <sbe:message name="LeaderboardRecord" id="680" semanticType="master>master" sinceVersion="5" description="The definition of a leaderboard">
        <field name="recordId" id="1" type="int64"/>
        <field name="board" id="2" type="Keyword"/>
        <field name="archiveId" id="3" type="int64" description="Names the closed seasons in the store. No earlier cluster on the same store has used the number"/>
        <field name="seasonId" id="4" type="int64" description="The season that runs"/>
        <field name="scoreOperator" id="5" type="ScoreOperator"/>
        <field name="order" id="6" type="ScoreOrder"/>
        <field name="subOrder" id="7" type="ScoreOrder"/>
        <field name="isDeclared" id="8" type="uint8" description="1 until an operator defines the leaderboard"/>
        <field name="schedule" id="9" type="ScheduleText" offset="40"/>
        <field name="zone" id="10" type="ZoneText"/>
        <field name="rewards" id="11" type="RewardsText"/>
    </sbe:message>
    <sbe:message name="SeasonRecord" id="681" semanticType="master>master" sinceVersion="5" description="A season whose entries are in the master">
        <field name="recordId" id="1" type="int64"/>
        <field name="board" id="2" type="Keyword"/>
        <field name="startsMs" id="3" type="int64"/>
        <field name="endsMs" id="4" type="int64"/>
        <field name="afterMs" id="5" type="int64" description="As in SeasonUnscheduled"/>
        <field name="remindMs" id="6" type="int64" description="The time at which a world node is asked again for its part, or 0 if it has none"/>
        <field name="sequence" id="7" type="int64" description="Of the latest change"/>
        <field name="season" id="8" type="int32"/>
        <field name="revision" id="9" type="int32"/>
        <field name="state" id="10" type="uint8" description="0 while it runs, 1 when it is closed, 2 while its entries are removed"/>
        <field name="order" id="11" type="ScoreOrder"/>
        <field name="subOrder" id="12" type="ScoreOrder"/>
        <field name="rewards" id="13" type="RewardsText" offset="72" description="Set when the season closes"/>
        <field name="parked" id="14" type="int64" sinceVersion="6" description="As in SeasonClosed"/>
        <field name="restored" id="15" type="int64" sinceVersion="6" description="As in SeasonClosed"/>
        <field name="parkedRevision" id="16" type="int64" sinceVersion="6" description="As in ParkedScoresWanted"/>
        <field name="restoreMs" id="17" type="int64" sinceVersion="6" description="The earliest time of the next ParkedScoresWanted"/>
    </sbe:message>
    <sbe:message name="ScoreRecord" id="682" semanticType="master>master" sinceVersion="5" description="The entry of an account in a season">
        <field name="entryId" id="1" type="int64" description="The ranking and the account"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="keyHigh" id="3" type="int64" description="With keyLow the value, the sub-value and the sequence, packed so that a lower key has a better rank"/>
        <field name="keyLow" id="4" type="int64"/>
        <field name="timeMs" id="5" type="int64"/>
        <field name="instanceId" id="6" type="int64"/>
        <field name="tick" id="7" type="int32"/>
        <field name="ranking" id="8" type="int16" description="The slot of the SeasonRecord plus 1, and plus 256 while a ban withholds the entry"/>
    </sbe:message>
    <sbe:message name="LeaderboardKeyRecord" id="683" semanticType="master>master" sinceVersion="5" description="The key of a command that was applied lately">
        <field name="recordId" id="1" type="int64"/>
        <field name="key" id="2" type="int64"/>
    </sbe:message>

    <!-- The feed: messages of the master that a world node must apply -->
    <sbe:message name="FeedAppended" id="690" semanticType="master>world" sinceVersion="5" description="An entry of the feed, for its reader. A new reader gets all entries that are not acknowledged">
        <field name="number" id="1" type="int64" description="Rises with each entry, with gaps"/>
        <field name="timeMs" id="2" type="int64" description="The epoch time of the log at which the entry was appended"/>
        <field name="recordId" id="4" type="int64" sinceVersion="6" description="For AcknowledgeFeedEntry"/>
        <data name="message" id="3" type="feedMessage"/>
    </sbe:message>
    <sbe:message name="AcknowledgeFeed" id="691" semanticType="world>master" sinceVersion="5" description="Removes the entries that have had their effect">
        <field name="number" id="1" type="int64" description="The last of these entries"/>
    </sbe:message>
    <sbe:message name="AcknowledgeFeedEntry" id="910" semanticType="world>master" sinceVersion="6" description="Removes one entry that has had its effect, while an earlier entry waits">
        <field name="recordId" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="FeedRecord" id="692" semanticType="master>master" sinceVersion="5" description="A part of an entry of the feed">
        <field name="recordId" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
        <field name="timeMs" id="3" type="int64"/>
        <field name="messageBytes" id="4" type="int64" description="The length of the whole message"/>
        <field name="part" id="5" type="MessagePart"/>
        <field name="owner" id="6" type="int64" sinceVersion="6" description="The guild or the season in the store that the entry changes, or 0"/>
        <field name="isListed" id="7" type="uint8" sinceVersion="6" description="Always 1. The group of this field has all records in their order"/>
    </sbe:message>
    <sbe:message name="FeedReaderRecord" id="693" semanticType="master>master" sinceVersion="5" description="The world node that reads the feed. There is at most one such record">
        <field name="recordId" id="1" type="int64"/>
        <field name="nextId" id="2" type="int64" description="The first FeedRecord that was not sent to the node"/>
        <field name="nodeId" id="3" type="int64"/>
    </sbe:message>

    <!-- The event stream -->
    <sbe:message name="StreamRecord" id="694" semanticType="master>master" sinceVersion="5" description="Exists once while the event stream is on">
        <field name="recordId" id="1" type="int64"/>
        <field name="lost" id="2" type="int64" description="Events of the master that were dropped and are not announced yet"/>
    </sbe:message>
    <sbe:message name="StreamSwitched" id="695" semanticType="master>game" sinceVersion="5" description="Sent after each change, and after the registration if the stream is on">
        <field name="isOn" id="1" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="LoginNoted" id="696" semanticType="master>world" sinceVersion="5" description="An entry of the feed: a player has logged in as a new user">
        <field name="userId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="nodeId" id="3" type="int32"/>
        <field name="isOfKnownUser" id="4" type="BooleanType" sinceVersion="6" description="TRUE if the login has taken over the account's user. That concerns only the hook of services"/>
    </sbe:message>
    <sbe:message name="ResultNoted" id="697" semanticType="master>world" sinceVersion="5" description="An entry of the feed: the result of a game. A result of more than 40 players takes several entries">
        <field name="instanceId" id="1" type="int64"/>
        <field name="matchId" id="2" type="int64"/>
        <field name="queue" id="3" type="Keyword"/>
        <field name="gameType" id="4" type="GameType"/>
        <field name="playersTotal" id="5" type="int32" description="In all entries of the result"/>
        <field name="resultId" id="923" type="int64" sinceVersion="8" description="As in Results; 0 unless the result changes the ratings of accounts"/>
        <field name="skipsHook" id="924" type="BooleanType" sinceVersion="8" description="TRUE for a player's room of a queue's game, unless the game invites rooms"/>
        <group name="players" id="6" dimensionType="seatGroup">
            <field name="userId" id="7" type="int64"/>
            <field name="accountId" id="8" type="int64"/>
            <field name="seat" id="9" type="uint8" description="255 for a player that has left a room"/>
            <field name="team" id="10" type="uint8" description="255 in a room"/>
            <field name="rank" id="11" type="uint8"/>
        </group>
    </sbe:message>
    <sbe:message name="NodeEndNoted" id="698" semanticType="master>world" sinceVersion="5" description="An entry of the feed: a node that emits events is down">
        <field name="nodeId" id="1" type="int32"/>
        <field name="kind" id="2" type="NodeKind"/>
    </sbe:message>
    <sbe:message name="LossNoted" id="699" semanticType="master>world" sinceVersion="5" description="An entry of the feed: events of the master were dropped, because the feed was full">
        <field name="events" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="AppendEvents" id="700" semanticType="game>world" sinceVersion="5" description="A batch of the events of games. A node has one batch without a reply, and repeats it. Numbers go to the events, then to the overflowed events and their notice, then to the too long events and their notice">
        <field name="startMs" id="1" type="int64" description="The epoch time at which the process has started"/>
        <field name="firstSequence" id="2" type="int64"/>
        <field name="timeMs" id="3" type="int64"/>
        <field name="overflowed" id="4" type="int64" description="Events that were dropped since the last batch, because the ring was full"/>
        <field name="tooLong" id="5" type="int64" description="Events that were dropped since the last batch, because of their length"/>
        <field name="nodeId" id="6" type="int32"/>
        <group name="events" id="7" dimensionType="groupSizeEncoding">
            <data name="message" id="8" type="varMessage" description="An EventRecorded"/>
        </group>
    </sbe:message>
    <sbe:message name="EventRecorded" id="701" semanticType="game>world" sinceVersion="5" description="An event of a game. Only sent inside AppendEvents">
        <field name="instanceId" id="1" type="int64"/>
        <field name="tick" id="2" type="int64"/>
        <field name="timeMs" id="3" type="int64"/>
        <field name="userId" id="4" type="int64"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="gameType" id="6" type="GameType"/>
        <data name="name" id="7" type="eventText"/>
        <data name="fields" id="8" type="eventText"/>
    </sbe:message>
    <sbe:message name="EventsAppended" id="702" semanticType="world>game" sinceVersion="5" description="The reply to AppendEvents: the store has the batch">
        <field name="startMs" id="1" type="int64"/>
        <field name="nextSequence" id="2" type="int64" description="The first number after the batch"/>
    </sbe:message>
    <sbe:message name="GameRecorded" id="703" semanticType="game>game" sinceVersion="5" description="During the previous call the game recorded an event">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="userId" id="4" type="int64"/>
        <data name="name" id="5" type="eventText"/>
        <data name="fields" id="6" type="eventText" description="Empty if the fields were too long"/>
    </sbe:message>

    <!-- Crashes: instances whose games have failed, for operators -->
    <sbe:message name="ReportCrash" id="480" semanticType="game>master" sinceVersion="5" description="Adds an instance to the list of crashes, and changes nothing else. ReportTraceLine follows">
        <field name="instanceId" id="1" type="int64"/>
        <field name="tick" id="2" type="int64" description="0 if it is unknown"/>
        <field name="gameType" id="3" type="GameType" description="Empty if only the master knows it"/>
        <field name="kind" id="4" type="CrashKind"/>
        <data name="exception" id="5" type="crashString" description="The class and message of the exception"/>
        <data name="capture" id="6" type="crashString" description="The directory of the node's capture; empty without a capture"/>
        <data name="jars" id="7" type="crashString" description="The node's jars of games, separated by commas"/>
    </sbe:message>
    <sbe:message name="ReportTraceLine" id="481" semanticType="game>master" sinceVersion="5" description="Appends a line to the stack trace of a crash">
        <field name="instanceId" id="1" type="int64"/>
        <data name="line" id="2" type="crashString"/>
    </sbe:message>
    <sbe:message name="CrashRecord" id="482" semanticType="master>master" sinceVersion="5" description="A recent ReportCrash">
        <field name="instanceId" id="1" type="int64"/>
        <field name="newest" id="2" type="int64" description="The negated number of the crash, so that ascending order has the newest first"/>
        <field name="timestampMs" id="3" type="int64"/>
        <field name="reportedMs" id="4" type="int64" description="By the clock of the log"/>
        <field name="tick" id="5" type="int64"/>
        <field name="gameType" id="6" type="GameType"/>
        <field name="exception" id="7" type="CrashText"/>
        <field name="capture" id="8" type="CrashText"/>
        <field name="jars" id="9" type="CrashText"/>
        <field name="nodeId" id="10" type="int32"/>
        <field name="lineCount" id="11" type="int16"/>
        <field name="kind" id="12" type="CrashKind"/>
        <field name="reserved" id="13" type="uint8"/>
    </sbe:message>
    <sbe:message name="TraceLineRecord" id="483" semanticType="master>master" sinceVersion="5" description="A line of the stack trace of a CrashRecord">
        <field name="recordId" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64"/>
        <field name="line" id="3" type="CrashText"/>
    </sbe:message>

    <!-- The store: packets to and from world nodes, which do not pass through the master. A sender repeats a request until it has a reply -->
    <sbe:message name="ReadOwner" id="320" semanticType="game,match>world" sinceVersion="5" description="Reads the balances and documents of one owner. The reply is OwnerRead">
        <field name="requestId" id="1" type="int64" description="Returned in the reply"/>
        <field name="owner" id="2" type="int64" description="The id of an account"/>
        <field name="fence" id="3" type="int64" description="From OfferSeat: the seat becomes the holder of the owner's documents. 0 only reads"/>
        <field name="afterCollection" id="4" type="Keyword" description="With afterName the last document of the previous page; 0 for the first page"/>
        <field name="nodeId" id="5" type="int32" description="The sender"/>
        <field name="isWatching" id="60" type="BooleanType" sinceVersion="6" description="TRUE if the game of the seat is told of changes of the balances from outside"/>
        <group name="collections" id="6" dimensionType="shortGroup">
            <field name="collection" id="7" type="Keyword"/>
            <field name="isReadOnly" id="70" type="BooleanType" sinceVersion="7" description="With a fence: TRUE if the seat does not hold this collection, and its changes are reported"/>
        </group>
        <data name="afterName" id="8" type="keyString"/>
    </sbe:message>
    <sbe:message name="OwnerRead" id="321" semanticType="world>game,match" sinceVersion="5" description="A page of the documents of an owner. The first page also has all balances">
        <field name="requestId" id="1" type="int64"/>
        <field name="owner" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode" description="NONE, STORE_AWAY, SAVE_PENDING, SEAT_FENCED or OWNER_DELETED"/>
        <field name="hasMore" id="4" type="BooleanType"/>
        <field name="lastEntry" id="60" type="int64" sinceVersion="6" description="The entry of the ledger that the balances include"/>
        <group name="balances" id="5" dimensionType="groupSizeEncoding">
            <field name="amount" id="6" type="int64"/>
            <data name="asset" id="7" type="keyString" description="A currency or an item"/>
        </group>
        <group name="documents" id="8" dimensionType="groupSizeEncoding">
            <field name="collection" id="9" type="Keyword"/>
            <field name="version" id="10" type="int64"/>
            <data name="name" id="11" type="keyString"/>
            <data name="contents" id="12" type="documentBytes"/>
        </group>
    </sbe:message>
    <sbe:message name="WriteOwner" id="322" semanticType="game,match>world" sinceVersion="5" description="Applies all changes to one owner or none, once. A writer has one write of an owner without a reply at a time. The reply is OwnerWritten">
        <field name="requestId" id="1" type="int64" description="Returned in the reply"/>
        <field name="owner" id="2" type="int64"/>
        <field name="writer" id="3" type="int64" description="With number the id of the write. A seat uses its fence"/>
        <field name="number" id="4" type="int64" description="Rises for each writer and owner"/>
        <field name="fence" id="5" type="int64" description="PUT and DELETE are fenced unless this seat is the holder. 0 for a write that no seat makes"/>
        <field name="instanceId" id="6" type="int64" description="For the ledger, or 0"/>
        <field name="nodeId" id="7" type="int32" description="The sender"/>
        <field name="isRelease" id="8" type="BooleanType" description="TRUE if the seat gives up the documents after this write"/>
        <field name="followsSeat" id="60" type="BooleanType" sinceVersion="6" description="TRUE if the store has had the load and all earlier writes of the seat. Refused with STORE_OLDER if they are gone"/>
        <group name="changes" id="9" dimensionType="shortGroup">
            <field name="collection" id="10" type="Keyword" description="0 for ADD"/>
            <field name="expectedVersion" id="11" type="int64" description="-1 for any version, 0 if the document must not exist"/>
            <field name="delta" id="12" type="int64" description="For ADD"/>
            <field name="kind" id="13" type="ChangeKind"/>
            <data name="name" id="14" type="keyString" description="The document, the currency or the item"/>
            <data name="contents" id="15" type="documentBytes" description="For ADD: the reason in the ledger, at most 48 bytes of UTF-8"/>
        </group>
    </sbe:message>
    <sbe:message name="OwnerWritten" id="323" semanticType="world>game,match" sinceVersion="5" description="The result of a write. A repeated write that was not stored has its first result again">
        <field name="requestId" id="1" type="int64"/>
        <field name="owner" id="2" type="int64"/>
        <field name="writer" id="3" type="int64"/>
        <field name="number" id="4" type="int64"/>
        <field name="version" id="5" type="int64" description="Of every document that the write has stored. -1 for a DUPLICATE whose result a later write of the writer has replaced"/>
        <field name="code" id="6" type="RefusalCode"/>
        <field name="result" id="7" type="WriteResult"/>
        <field name="lastEntry" id="60" type="int64" sinceVersion="6" description="The entry of the ledger that the balances include; 0 if they were not read"/>
        <field name="newEntries" id="61" type="uint8" sinceVersion="6" description="The entries of the ledger that this attempt has added"/>
        <group name="balances" id="8" dimensionType="shortGroup" description="The present amounts of the assets that the write names">
            <field name="amount" id="9" type="int64"/>
            <data name="asset" id="10" type="keyString" description="A currency or an item"/>
        </group>
    </sbe:message>

    <!-- Accounts: logins -->
    <sbe:message name="LoginAccount" id="330" semanticType="player>session" sinceVersion="5" description="Logs in to an account">
        <?client retry="login" reply="AccountAccepted Welcome"?>
        <field name="callId" id="1" type="int64" description="Chosen by the player, above 0"/>
        <field name="attempt" id="2" type="uint8" description="0 at first. The player repeats a call that has no reply after a second, with the next number"/>
        <field name="kind" id="3" type="CredentialKind"/>
        <field name="mayCreate" id="4" type="BooleanType" description="TRUE to create the account if the credential is unknown"/>
        <field name="loginId" id="8" type="int64" sinceVersion="6" description="From the last Welcome if the client logs in again by itself, otherwise 0. Refused with USER_MOVED while the user of the account belongs to another login"/>
        <field name="reset" id="9" type="ResetStep" sinceVersion="6" description="Only with the kind EMAIL"/>
        <data name="name" id="5" type="givenNameString" description="The name of a new account, or empty for a generated one. With the kind NAME: the account to log in to"/>
        <data name="subject" id="6" type="subjectString" description="EMAIL: the address. Otherwise empty"/>
        <data name="secret" id="7" type="credentialSecret"/>
    </sbe:message>
    <sbe:message name="AccountAccepted" id="331" semanticType="session>player" sinceVersion="5" description="The credential is valid. Welcome follows">
        <field name="callId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64" description="Permanent, from 1 to 2^53 - 1"/>
        <field name="tokenExpiresMs" id="3" type="int64" description="Epoch time"/>
        <field name="isCreated" id="4" type="BooleanType"/>
        <data name="name" id="5" type="nameString"/>
        <data name="token" id="6" type="credentialSecret" description="Logs in again with the kind TOKEN; store it like a password"/>
    </sbe:message>
    <sbe:message name="Authenticate" id="332" semanticType="session>world" sinceVersion="5" description="Checks the credential of a LoginAccount. The reply is Authenticated">
        <field name="connectionId" id="1" type="int64"/>
        <field name="callId" id="2" type="int64"/>
        <field name="nameKeyHigh" id="3" type="int64" description="As in UserEnter"/>
        <field name="nameKeyLow" id="4" type="int64"/>
        <field name="networkHigh" id="5" type="int64" description="The player's IPv4 address or IPv6 network, for the limits on guessing"/>
        <field name="networkLow" id="6" type="int64"/>
        <field name="nodeId" id="7" type="int32" description="The sender"/>
        <field name="kind" id="8" type="CredentialKind"/>
        <field name="mayCreate" id="9" type="BooleanType"/>
        <field name="reset" id="13" type="ResetStep" sinceVersion="6"/>
        <field name="isFull" id="14" type="BooleanType" sinceVersion="7" description="The sender has no place for a new user. A password that would create an account gets ACCOUNT_UNKNOWN, and is no wrong guess"/>
        <data name="name" id="10" type="nameString" description="Cleaned by the session node, or empty"/>
        <data name="subject" id="11" type="subjectString"/>
        <data name="secret" id="12" type="credentialSecret"/>
    </sbe:message>
    <sbe:message name="Authenticated" id="333" semanticType="world>session" sinceVersion="5" description="The result of Authenticate">
        <field name="connectionId" id="1" type="int64"/>
        <field name="callId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="nameKeyHigh" id="4" type="int64" description="As in UserEnter"/>
        <field name="nameKeyLow" id="5" type="int64"/>
        <field name="tokenExpiresMs" id="6" type="int64"/>
        <field name="untilMs" id="7" type="int64" description="As in CallRefused"/>
        <field name="keyEpoch" id="8" type="int32" description="Rises when the account is logged out everywhere"/>
        <field name="code" id="9" type="RefusalCode"/>
        <field name="isCreated" id="10" type="BooleanType"/>
        <field name="credentialId" id="14" type="int64" sinceVersion="8" description="The credential that has logged in, or to which the token was issued"/>
        <field name="isStale" id="15" type="BooleanType" sinceVersion="8" description="TRUE if the credential is too old for a change of the account"/>
        <data name="name" id="11" type="nameString"/>
        <data name="token" id="12" type="credentialSecret"/>
        <data name="detail" id="13" type="reasonString" description="As in CallRefused"/>
    </sbe:message>
    <sbe:message name="CheckName" id="334" semanticType="session>world" sinceVersion="5" description="Asks if a visitor may use a name. The reply is NameChecked">
        <field name="connectionId" id="1" type="int64"/>
        <field name="nameKeyHigh" id="2" type="int64" description="As in UserEnter"/>
        <field name="nameKeyLow" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32" description="The sender"/>
        <data name="name" id="5" type="nameString" sinceVersion="6" description="For the check of the studio's services"/>
    </sbe:message>
    <sbe:message name="NameChecked" id="335" semanticType="world>session" sinceVersion="5" description="The result of CheckName">
        <field name="connectionId" id="1" type="int64"/>
        <field name="nameKeyHigh" id="2" type="int64" description="As in UserEnter"/>
        <field name="nameKeyLow" id="3" type="int64"/>
        <field name="code" id="4" type="RefusalCode" description="NONE, NAME_TAKEN, ACCOUNTS_AWAY, or the refusal of the services' check"/>
        <data name="name" id="5" type="nameString" sinceVersion="6" description="The name that the services have put in its place; empty if the name stays"/>
        <data name="detail" id="6" type="reasonString" sinceVersion="6" description="As in CallRefused"/>
    </sbe:message>

    <!-- Calls of players to world nodes. A repeated call has the effect of one -->
    <sbe:message name="PlayerCall" id="340" semanticType="session>world" sinceVersion="5" description="A player's call, forwarded without decoding it">
        <field name="connectionId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64" description="The account of the user; 0 for a visitor"/>
        <field name="networkHigh" id="3" type="int64" description="The player's IPv4 address or IPv6 network, for the limits on guessing"/>
        <field name="networkLow" id="4" type="int64"/>
        <field name="nodeId" id="5" type="int32" description="The sender"/>
        <field name="keyEpoch" id="7" type="int32" description="From Authenticated, of the login of the user"/>
        <field name="guildId" id="20" type="int64" description="The guild of the user, or 0"/>
        <field name="guildPermissions" id="21" type="uint16" description="A bit for each GuildPermission of its rank"/>
        <field name="mutedUntilMs" id="880" type="int64" sinceVersion="6" description="The epoch time until which the user is muted everywhere; the largest number for no end; 0 if it is not"/>
        <field name="guildMutedUntilMs" id="881" type="int64" sinceVersion="6" description="The same for the channel of its guild"/>
        <field name="credentialId" id="22" type="int64" sinceVersion="8" description="From Authenticated; 0 if the connection has resumed its user by a key"/>
        <data name="message" id="6" type="varMessage" description="A whole player>world message"/>
    </sbe:message>
    <sbe:message name="PlayerReply" id="341" semanticType="world>session" sinceVersion="5" description="The reply to a call, forwarded to the player without decoding it">
        <field name="connectionId" id="1" type="int64"/>
        <data name="message" id="2" type="varMessage" description="A whole world>player message"/>
    </sbe:message>
    <sbe:message name="CallRefused" id="342" semanticType="session,world>player" sinceVersion="5" description="A call or a LoginAccount was refused, and nothing was changed">
        <field name="callId" id="1" type="int64"/>
        <field name="untilMs" id="2" type="int64" description="Epoch time at which a ban or a delay ends; 0 if there is no end"/>
        <field name="code" id="3" type="RefusalCode"/>
        <data name="detail" id="4" type="reasonString" description="The reason of a ban, or empty"/>
    </sbe:message>

    <!-- Accounts: calls. The reply to each is AccountDescribed or CallRefused -->
    <sbe:message name="DescribeAccount" id="350" semanticType="player>world" sinceVersion="5" description="Reads the player's own account">
        <?client retry="call" reply="AccountDescribed"?>
        <field name="callId" id="1" type="int64" description="Chosen by the player, above 0"/>
        <field name="attempt" id="2" type="uint8" description="0 at first. The player repeats a call that has no reply after a second, with the next number"/>
    </sbe:message>
    <sbe:message name="LinkCredential" id="351" semanticType="player>session,world" sinceVersion="5" description="Adds a credential to the account">
        <?client retry="call" reply="AccountDescribed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="kind" id="3" type="CredentialKind"/>
        <data name="subject" id="4" type="subjectString" description="EMAIL: the address. NAME: the name that the account takes, or empty to keep its name"/>
        <data name="secret" id="5" type="credentialSecret"/>
    </sbe:message>
    <sbe:message name="UnlinkCredential" id="352" semanticType="player>session,world" sinceVersion="5" description="Removes a credential from the account">
        <?client retry="call" reply="AccountDescribed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="credentialId" id="3" type="int64" description="From AccountDescribed"/>
    </sbe:message>
    <sbe:message name="ChangePassword" id="353" semanticType="player>world" sinceVersion="5" description="Replaces the password, and logs the account out everywhere">
        <?client retry="call" reply="AccountDescribed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <data name="oldPassword" id="3" type="credentialSecret"/>
        <data name="newPassword" id="4" type="credentialSecret"/>
    </sbe:message>
    <sbe:message name="LogOutEverywhere" id="354" semanticType="player>world" sinceVersion="5" description="Makes all tokens and keys of the account invalid. Closing with ACCOUNT_LOGGED_OUT may come instead of the reply">
        <?client retry="call" reply="AccountDescribed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
    </sbe:message>
    <sbe:message name="DeleteAccount" id="355" semanticType="player>session,world" sinceVersion="5" description="Deletes the account with its documents, balances and ledger. Closing with OWNER_DELETED may come instead of the reply">
        <?client retry="call" reply="AccountDescribed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
    </sbe:message>
    <sbe:message name="ConfirmCredential" id="820" semanticType="player>world" sinceVersion="6" description="Shows a credential of the account again">
        <?client retry="call" reply="CredentialConfirmed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="kind" id="3" type="CredentialKind" description="Any kind but TOKEN"/>
        <data name="subject" id="4" type="subjectString" description="As in LoginAccount"/>
        <data name="secret" id="5" type="credentialSecret"/>
    </sbe:message>
    <sbe:message name="CredentialConfirmed" id="821" semanticType="world>player,session" sinceVersion="6" description="For five minutes this connection may link, unlink, rename and delete">
        <field name="callId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="VerifyEmail" id="1020" semanticType="player>world" sinceVersion="6" description="Mails a code to the account's address, or shows that code">
        <?client retry="call" reply="AccountDescribed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="asksForCode" id="3" type="BooleanType"/>
        <data name="code" id="4" type="credentialSecret" description="Empty with asksForCode"/>
    </sbe:message>
    <sbe:message name="RenameAccount" id="822" semanticType="player>session,world" sinceVersion="6" description="Gives the account another name">
        <?client retry="call" reply="AccountDescribed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <data name="name" id="3" type="givenNameString"/>
    </sbe:message>
    <sbe:message name="EndToken" id="826" semanticType="player>world" sinceVersion="6" description="Makes one token of the account invalid. A client sends it just before Logout, if Welcome had a loginId">
        <?client retry="none" reply="AccountDescribed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <data name="token" id="3" type="credentialSecret"/>
    </sbe:message>
    <sbe:message name="RenameUser" id="823" semanticType="world>master" sinceVersion="6" description="Gives the user of an account, if there is one, the name of the account. The reply is UserRenamed">
        <field name="commandId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="nameKeyHigh" id="3" type="int64" description="As in UserEnter"/>
        <field name="nameKeyLow" id="4" type="int64"/>
        <field name="isFinal" id="5" type="BooleanType" description="TRUE to log out the user of another account that still has the name; FALSE to change nothing in that case"/>
        <data name="name" id="6" type="nameString"/>
    </sbe:message>
    <sbe:message name="UserRenamed" id="824" semanticType="master>world" sinceVersion="6" description="The reply to RenameUser">
        <field name="commandId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="NameChanged" id="825" semanticType="master>player" sinceVersion="6" description="The player or an operator has renamed the account">
        <field name="eventSeq" id="1" type="int64"/>
        <data name="name" id="2" type="nameString"/>
    </sbe:message>
    <sbe:message name="AccountDescribed" id="356" semanticType="world>player" sinceVersion="5" description="The account after the call">
        <field name="callId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="createdMs" id="3" type="int64" description="Epoch time"/>
        <field name="isEmailVerified" id="9" type="BooleanType" sinceVersion="6" description="TRUE once the player has shown a code that was mailed to the present address"/>
        <group name="credentials" id="4" dimensionType="shortGroup">
            <field name="credentialId" id="5" type="int64"/>
            <field name="kind" id="6" type="CredentialKind"/>
            <data name="label" id="7" type="subjectString" description="The e-mail address, the issuer, or empty"/>
        </group>
        <data name="name" id="8" type="nameString"/>
    </sbe:message>

    <!-- The store: calls of players. Each may be answered with CallRefused -->
    <sbe:message name="ReadDocument" id="370" semanticType="player>world" sinceVersion="5" description="Reads a part of an own document, or of a public document of another account">
        <?client retry="call" reply="DocumentRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="owner" id="3" type="int64" description="The id of an account; 0 for the player's own"/>
        <field name="collection" id="4" type="Keyword"/>
        <field name="start" id="5" type="int32" description="The index of the first byte to read"/>
        <data name="name" id="6" type="keyString"/>
    </sbe:message>
    <sbe:message name="DocumentRead" id="371" semanticType="world>player" sinceVersion="5" description="A part of a document. Read the next part until the document is complete, and start again if the version changes">
        <field name="callId" id="1" type="int64"/>
        <field name="version" id="2" type="int64"/>
        <field name="totalBytes" id="3" type="int32" description="The length of the whole document"/>
        <data name="part" id="4" type="documentPart"/>
    </sbe:message>
    <sbe:message name="ListDocuments" id="372" semanticType="player>world" sinceVersion="5" description="Lists the player's own documents of a collection">
        <?client retry="call" reply="DocumentsListed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="collection" id="3" type="Keyword"/>
        <data name="afterName" id="4" type="keyString" description="The last name of the previous page; empty for the first page"/>
    </sbe:message>
    <sbe:message name="DocumentsListed" id="373" semanticType="world>player" sinceVersion="5" description="A page of at most 256 documents, in the order of their names">
        <field name="callId" id="1" type="int64"/>
        <field name="hasMore" id="2" type="BooleanType"/>
        <group name="documents" id="3" dimensionType="groupSizeEncoding">
            <field name="version" id="4" type="int64"/>
            <field name="totalBytes" id="5" type="int32"/>
            <data name="name" id="6" type="keyString"/>
        </group>
    </sbe:message>
    <sbe:message name="ReadBalances" id="374" semanticType="player>world" sinceVersion="5" description="Reads the player's own currencies and items">
        <?client retry="call" reply="BalancesRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="takesParts" id="70" type="BooleanType" sinceVersion="7" description="TRUE if the client follows hasMore. Otherwise balances that need several replies are refused with PAYLOAD_TOO_LARGE"/>
        <field name="start" id="71" type="int32" sinceVersion="7" description="The number of balances that the client has received"/>
        <field name="version" id="72" type="int64" sinceVersion="7" description="Of those balances"/>
    </sbe:message>
    <sbe:message name="BalancesRead" id="375" semanticType="world>player" sinceVersion="5" description="The balances that are not zero, in the order of their names">
        <field name="callId" id="1" type="int64"/>
        <field name="version" id="70" type="int64" sinceVersion="7" description="If it differs from the version of the request, this reply begins again with the first balance"/>
        <field name="hasMore" id="71" type="BooleanType" sinceVersion="7" description="If TRUE, read again with start and version"/>
        <group name="balances" id="2" dimensionType="groupSizeEncoding">
            <field name="amount" id="3" type="int64"/>
            <data name="asset" id="4" type="keyString" description="A currency or an item"/>
        </group>
    </sbe:message>

    <sbe:message name="DefineAsset" id="860" semanticType="game,world>master" sinceVersion="6" description="Sets if players may move an asset through a guild. A declaration of a game does not change a defined asset">
        <field name="commandId" id="1" type="int64" description="Of an operator, whose reply is AssetDefined; 0 for a declaration"/>
        <field name="isTradable" id="2" type="BooleanType"/>
        <data name="asset" id="3" type="keyString"/>
    </sbe:message>

    <sbe:message name="AssetDefined" id="861" semanticType="master>world" sinceVersion="6" description="The reply to DefineAsset">
        <field name="commandId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
    </sbe:message>

    <sbe:message name="AssetRecord" id="862" semanticType="master>master" sinceVersion="6" description="A defined asset">
        <field name="assetId" id="1" type="int64" description="A hash of the name"/>
        <field name="name" id="2" type="AssetName"/>
        <field name="isTradable" id="3" type="uint8"/>
    </sbe:message>

    <sbe:message name="ReportBalances" id="863" semanticType="world>master" sinceVersion="6" description="Reports that the balances or the read-only documents of an account may have changed outside its game, or that a seat has stored its last write">
        <field name="accountId" id="1" type="int64"/>
        <field name="lastEntry" id="2" type="int64" description="Of the ledger; 0 if the result of the write is unknown"/>
    </sbe:message>

    <sbe:message name="BalancesReported" id="864" semanticType="master>session,game" sinceVersion="6" description="Passes ReportBalances on to the nodes of the account's user">
        <field name="userId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="lastEntry" id="3" type="int64"/>
    </sbe:message>

    <sbe:message name="BalancesChanged" id="865" semanticType="session>player" sinceVersion="6" description="The balances or the notices may have changed, so read them again. Only a connection that has made a call gets this message">
        <field name="accountId" id="1" type="int64"/>
        <field name="isOfGame" id="891" type="BooleanType" sinceVersion="8" description="TRUE after a write of the player's game, which brings no notices"/>
    </sbe:message>

    <sbe:message name="SeatBalancesStored" id="1891" semanticType="game>session" sinceVersion="8" description="A write of the game has changed the balances of a seated player. It is not repeated, since the last write of the seat is reported through the master">
        <field name="userId" id="893" type="int64"/>
    </sbe:message>

    <sbe:message name="ReadLedger" id="866" semanticType="game>world" sinceVersion="6" description="Reads the next entries of a ledger. The reply is LedgerRead; there is none while the store is away">
        <field name="requestId" id="1" type="int64"/>
        <field name="owner" id="2" type="int64"/>
        <field name="afterEntry" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32" description="The sender"/>
        <field name="afterVersion" id="70" type="int64" sinceVersion="7" description="The reply has no contents for documents up to this version"/>
        <group name="collections" id="71" dimensionType="shortGroup" sinceVersion="7" description="The read-only collections of the seat">
            <field name="collection" id="72" type="Keyword"/>
        </group>
    </sbe:message>

    <sbe:message name="LedgerRead" id="867" semanticType="world>game" sinceVersion="6" description="A page of a ledger">
        <field name="requestId" id="1" type="int64"/>
        <field name="lastEntry" id="2" type="int64" description="Of the whole ledger"/>
        <group name="entries" id="3" dimensionType="shortGroup" description="The oldest first">
            <field name="entry" id="4" type="int64"/>
            <field name="instanceId" id="5" type="int64" description="Of the game that has made the change, or 0"/>
            <field name="delta" id="6" type="int64"/>
            <field name="balance" id="7" type="int64" description="After the change"/>
            <data name="asset" id="8" type="keyString"/>
            <data name="reason" id="9" type="keyString"/>
        </group>
        <group name="documents" id="70" dimensionType="groupSizeEncoding" sinceVersion="7" description="All documents of the requested collections, from one read">
            <field name="collection" id="71" type="Keyword"/>
            <field name="version" id="72" type="int64"/>
            <field name="hasContents" id="73" type="BooleanType" description="TRUE if the version is above afterVersion"/>
            <data name="name" id="74" type="keyString"/>
            <data name="contents" id="75" type="documentBytes"/>
        </group>
    </sbe:message>
    <sbe:message name="GameDocumentChanged" id="1090" semanticType="game>game" sinceVersion="7" description="A call in a journal: documentChanged">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="loadId" id="4" type="int64" description="Of the seat before the change. Afterwards the step is the load id of the seat, unless this one is -1"/>
        <field name="collection" id="5" type="Keyword"/>
        <field name="version" id="6" type="int64" description="0 if the document is deleted"/>
        <field name="seat" id="7" type="uint8"/>
        <data name="name" id="8" type="keyString"/>
        <data name="contents" id="9" type="documentBytes"/>
    </sbe:message>
    <sbe:message name="StandbyDocument" id="1091" semanticType="game>game" sinceVersion="7" description="A change of a read-only document that waits for the next tick. Before the step RESTORE of a seed, a change that the game has received">
        <field name="collection" id="1" type="Keyword"/>
        <field name="version" id="2" type="int64" description="0 if the document is deleted"/>
        <field name="seat" id="3" type="uint8"/>
        <data name="name" id="4" type="keyString"/>
        <data name="contents" id="5" type="documentBytes"/>
    </sbe:message>

    <sbe:message name="GameBalanceChanged" id="868" semanticType="game>game" sinceVersion="6" description="A call in a journal: balanceChanged">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="delta" id="4" type="int64"/>
        <field name="balance" id="5" type="int64" description="After the change"/>
        <field name="seat" id="6" type="uint8"/>
        <data name="asset" id="7" type="keyString"/>
        <data name="reason" id="8" type="keyString"/>
    </sbe:message>

    <sbe:message name="StandbyBalance" id="869" semanticType="game>game" sinceVersion="6" description="A seat has reached an entry of its ledger. Unless delta is 0, that entry is a change from outside">
        <field name="fence" id="1" type="int64" description="Of the holding; 0 for a change in a seed that waits for the next tick"/>
        <field name="entry" id="2" type="int64"/>
        <field name="delta" id="3" type="int64"/>
        <field name="balance" id="4" type="int64" description="After the change"/>
        <field name="seat" id="5" type="uint8" description="With the fence 0"/>
        <data name="asset" id="6" type="keyString"/>
        <data name="reason" id="7" type="keyString"/>
    </sbe:message>
    <sbe:message name="WriteDocument" id="376" semanticType="player>world" sinceVersion="5" description="A part of an own document of a writable collection. Each attempt sends all parts in order, with the same callId. The reply follows the last part">
        <?client retry="write" reply="DocumentWritten" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="writer" id="3" type="int64" description="A random number that the client draws at its start. With number the id of the write, which is applied once"/>
        <field name="number" id="4" type="int64" description="Rises from 1 for each writer. Send the next write only after the reply"/>
        <field name="collection" id="5" type="Keyword"/>
        <field name="expectedVersion" id="6" type="int64" description="-1 for any version, 0 if the document must not exist"/>
        <field name="totalBytes" id="7" type="int32" description="The length of the whole document"/>
        <field name="start" id="8" type="int32" description="The index of this part in the document"/>
        <data name="name" id="9" type="keyString"/>
        <data name="part" id="10" type="documentPart"/>
    </sbe:message>
    <sbe:message name="DeleteDocument" id="377" semanticType="player>world" sinceVersion="5" description="Deletes an own document of a writable collection">
        <?client retry="write" reply="DocumentWritten"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="writer" id="3" type="int64"/>
        <field name="number" id="4" type="int64"/>
        <field name="collection" id="5" type="Keyword"/>
        <field name="expectedVersion" id="6" type="int64" description="-1 for any version"/>
        <data name="name" id="7" type="keyString"/>
    </sbe:message>
    <sbe:message name="DocumentWritten" id="378" semanticType="world>player" sinceVersion="5" description="The write is in the store">
        <field name="callId" id="1" type="int64"/>
        <field name="version" id="2" type="int64" description="The new version of a stored document"/>
    </sbe:message>

    <!-- The store: the journal of an instance -->

    <!-- The store in the journal of an instance -->
    <sbe:message name="GameLoaded" id="390" semanticType="game>game" sinceVersion="5" description="The account of a player, before GameAsked. Its documents are the next steps. Repeated now and then, so that a replay can start from a later GameState">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="loadId" id="4" type="int64" description="The step at which this load was written first"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="documentCount" id="6" type="uint16"/>
        <field name="seat" id="7" type="uint8"/>
        <group name="balances" id="8" dimensionType="groupSizeEncoding">
            <field name="amount" id="9" type="int64"/>
            <data name="asset" id="10" type="keyString" description="A currency or an item"/>
        </group>
    </sbe:message>
    <sbe:message name="GameDocumentLoaded" id="391" semanticType="game>game" sinceVersion="5" description="A document of the previous GameLoaded">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="collection" id="4" type="Keyword"/>
        <field name="version" id="5" type="int64"/>
        <field name="isChange" id="70" type="BooleanType" sinceVersion="7" description="TRUE for a change of a read-only document since the join; then the version 0 is a deletion"/>
        <data name="name" id="6" type="keyString"/>
        <data name="contents" id="7" type="documentBytes"/>
    </sbe:message>
    <sbe:message name="GameWrote" id="392" semanticType="game>game" sinceVersion="5" description="During the previous call the game made a write">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="number" id="4" type="int64" description="Counts the writes of the instance from 1"/>
        <field name="accountId" id="5" type="int64" description="0 for a visitor"/>
        <field name="code" id="6" type="RefusalCode" description="NONE, or the reason for which the write is not valid. Then its changes are left out"/>
        <group name="changes" id="7" dimensionType="shortGroup" description="As in WriteOwner">
            <field name="collection" id="8" type="Keyword"/>
            <field name="expectedVersion" id="9" type="int64"/>
            <field name="delta" id="10" type="int64"/>
            <field name="contentsBytes" id="11" type="int32" description="The length of the document or the reason"/>
            <field name="checksum" id="12" type="int32" description="Its CRC-32C"/>
            <field name="kind" id="13" type="ChangeKind"/>
            <data name="name" id="14" type="keyString"/>
            <data name="head" id="15" type="documentBytes" description="The first 256 bytes of the document, or the reason"/>
        </group>
    </sbe:message>
    <sbe:message name="GameWritten" id="393" semanticType="game>game" sinceVersion="5" description="The game's written was called with the outcome of a write">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="number" id="4" type="int64" description="As in GameWrote"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="version" id="6" type="int64" description="As in OwnerWritten"/>
        <field name="code" id="7" type="RefusalCode" description="NONE if the write is stored"/>
        <field name="seat" id="8" type="int16" description="-1 if the player has left"/>
        <group name="balances" id="9" dimensionType="shortGroup">
            <field name="amount" id="10" type="int64"/>
            <data name="asset" id="11" type="keyString" description="A currency or an item"/>
        </group>
    </sbe:message>

    <!-- The end of a seat -->
    <sbe:message name="FlushSeat" id="420" semanticType="session>game" sinceVersion="5" description="The player leaves. The game gets its inputs and then its departure. The reply is SeatFlushed, also if there is no such seat">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="inputSeq" id="3" type="int64" description="The last input of the player"/>
        <field name="eventSeq" id="4" type="int64" description="As in AttachSeat"/>
        <field name="nodeId" id="5" type="int32" description="The session node"/>
        <field name="reason" id="6" type="SeatReason" description="For the game: LEFT after Leave, USER_GONE after Logout or a kick"/>
    </sbe:message>
    <sbe:message name="SeatFlushed" id="421" semanticType="game>session" sinceVersion="5" description="The last packet of a seat: all of its outputs and states were sent before it">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" description="From FlushSeat"/>
    </sbe:message>
    <sbe:message name="EndInstance" id="422" semanticType="master>game" sinceVersion="5" description="Terminates the game of an instance that has players. The reply is InstanceOver">
        <field name="instanceId" id="1" type="int64"/>
        <field name="reason" id="2" type="SeatReason" description="CLOSED_BY_OPERATOR, NODE_DRAINED, or ABANDONED if only spectators are left"/>
        <data name="text" id="3" type="causeString" description="From the operator, for the players; or empty"/>
    </sbe:message>
    <sbe:message name="InstanceOver" id="423" semanticType="game>master" sinceVersion="5" description="The game has ended, so the instance is not listed and takes nobody. SeatReleased follows for each player that has acknowledged its last outputs, and InstanceEnded after the linger time">
        <field name="instanceId" id="1" type="int64"/>
        <field name="reason" id="2" type="SeatReason" description="INSTANCE_ENDED, GAME_FAILED, or the reason of EndInstance"/>
    </sbe:message>

    <!-- Rooms: instances as players find and enter them -->
    <sbe:message name="CreateRoom" id="430" semanticType="player>master" sinceVersion="5" description="Create with the options of a room">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="seatsMax" id="3" type="uint8" description="0 for the default of the game"/>
        <field name="joinsExisting" id="4" type="BooleanType" description="TRUE for join or create: the player joins an open, listed room that was created with the same game, seats, attributes and parameters, if there is one"/>
        <field name="isUnlisted" id="5" type="BooleanType" description="TRUE if no list shows the new room"/>
        <field name="hasCode" id="6" type="BooleanType" description="TRUE if the new room gets a code. It then begins unlisted, unless joinsExisting is TRUE. While such a room is unlisted, only its code admits players"/>
        <field name="isForParty" id="13" type="BooleanType" description="TRUE if the leader of a party asks for all its members. All get a seat, or none"/>
        <group name="attributes" id="7" dimensionType="attributeGroup" description="As in Create">
            <field name="name" id="8" type="Keyword"/>
            <field name="value" id="9" type="int64"/>
            <field name="kind" id="10" type="AttributeKind"/>
        </group>
        <data name="parameters" id="11" type="parameterBytes" description="As in Create"/>
        <data name="joinData" id="12" type="joinBytes" description="As in Create"/>
    </sbe:message>
    <sbe:message name="JoinRoom" id="431" semanticType="player>master,session" sinceVersion="5" description="Join by a code, or as a spectator">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64" description="0 if the code names the room"/>
        <field name="code" id="3" type="Keyword" description="Six characters in lower case, or 0"/>
        <field name="isSpectator" id="4" type="BooleanType" description="TRUE to receive the broadcasts of the game without a seat. The number of the seat is then 254"/>
        <field name="isForParty" id="6" type="BooleanType" description="As in CreateRoom; not for spectators"/>
        <data name="joinData" id="5" type="joinBytes" description="As in Join"/>
    </sbe:message>
    <sbe:message name="FindRooms" id="440" semanticType="player,session,world>replica" sinceVersion="5" description="Reads one page of the listed rooms of a game">
        <?client retry="query" reply="RoomsFound" plain="false"?>
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64" description="This and the next two fields are 0; the session node sets them"/>
        <field name="userId" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="afterInstanceId" id="5" type="int64" description="The last room of the previous page, or 0"/>
        <field name="gameType" id="6" type="GameType"/>
        <field name="roomsMax" id="7" type="uint8" description="1 to 100, oldest rooms first"/>
        <field name="includesFull" id="8" type="BooleanType" description="TRUE to include rooms that are full, locked or matched"/>
        <field name="types" id="85" type="int64" sinceVersion="6" description="As in AnnounceTypes. Only rooms that fit are listed; CLIENT_OUTDATED if no new room would"/>
        <group name="conditions" id="9" dimensionType="conditionGroup" description="As in Find">
            <field name="field" id="10" type="Keyword"/>
            <field name="low" id="11" type="int64"/>
            <field name="high" id="12" type="int64"/>
            <field name="test" id="13" type="ConditionTest"/>
        </group>
        <data name="region" id="100" type="nameString" sinceVersion="7" description="Only rooms in this region are listed; empty for all"/>
    </sbe:message>
    <sbe:message name="RoomsFound" id="441" semanticType="replica>player,session,world" sinceVersion="5" description="A page of rooms. It has fewer than roomsMax if they do not fit into one message">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="hasMore" id="3" type="BooleanType"/>
        <group name="rooms" id="4" dimensionType="groupSizeEncoding">
            <data name="room" id="5" type="varMessage" description="A whole ListedRoom"/>
        </group>
    </sbe:message>
    <sbe:message name="ListedRoom" id="442" semanticType="replica>player,session,world" sinceVersion="5" description="One room of a list. Only sent inside other messages">
        <field name="instanceId" id="1" type="int64"/>
        <field name="spectators" id="2" type="uint16"/>
        <field name="spectatorsMax" id="3" type="uint16"/>
        <field name="seatsTaken" id="4" type="uint8"/>
        <field name="seatsMax" id="5" type="uint8"/>
        <field name="isLocked" id="6" type="BooleanType"/>
        <field name="isMatched" id="7" type="BooleanType" description="TRUE if only matchmaking fills the seats"/>
        <group name="attributes" id="8" dimensionType="attributeGroup">
            <field name="name" id="9" type="Keyword"/>
            <field name="value" id="10" type="int64" description="A number, or a Keyword"/>
            <field name="kind" id="11" type="AttributeKind"/>
        </group>
        <group name="tags" id="12" dimensionType="groupSizeEncoding">
            <field name="name" id="13" type="Keyword"/>
        </group>
        <data name="label" id="14" type="labelBytes"/>
        <data name="region" id="100" type="nameString" sinceVersion="7" description="The node.region of its game node, or empty"/>
    </sbe:message>
    <sbe:message name="WatchRooms" id="443" semanticType="player>session" sinceVersion="5" description="Subscribes this connection to a list of rooms">
        <?client retry="repeat" reply="RoomsChanged"?>
        <field name="queryId" id="1" type="int64" description="Identifies the watch. The same id again replaces the watch"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="roomsMax" id="3" type="uint8" description="1 to 100, oldest rooms first"/>
        <field name="includesFull" id="4" type="BooleanType" description="TRUE to include rooms that are full, locked or matched"/>
        <field name="types" id="85" type="int64" sinceVersion="6" description="As in AnnounceTypes. Only rooms that fit are listed; CLIENT_OUTDATED if no new room would"/>
        <group name="conditions" id="5" dimensionType="conditionGroup" description="As in Find">
            <field name="field" id="6" type="Keyword"/>
            <field name="low" id="7" type="int64"/>
            <field name="high" id="8" type="int64"/>
            <field name="test" id="9" type="ConditionTest"/>
        </group>
        <data name="region" id="100" type="nameString" sinceVersion="7" description="As in FindRooms"/>
    </sbe:message>
    <sbe:message name="UnwatchRooms" id="444" semanticType="player>session" sinceVersion="5" description="Ends a watch">
        <?client retry="none"?>
        <field name="queryId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="RoomsChanged" id="445" semanticType="session>player" sinceVersion="5" description="Changes of a watched list. Several messages may form one update">
        <field name="queryId" id="1" type="int64"/>
        <field name="isReset" id="2" type="BooleanType" description="TRUE if the player empties its list first"/>
        <field name="hasMore" id="3" type="BooleanType" description="TRUE if another message of this update follows"/>
        <group name="removed" id="4" dimensionType="groupSizeEncoding">
            <field name="instanceId" id="5" type="int64"/>
        </group>
        <group name="rooms" id="6" dimensionType="groupSizeEncoding" description="New and changed rooms">
            <data name="room" id="7" type="varMessage" description="A whole ListedRoom"/>
        </group>
    </sbe:message>

    <!-- Tickets of disconnected players -->
    <sbe:message name="TicketRestored" id="470" semanticType="session>player" sinceVersion="5" description="The ticket that was open when an earlier connection of this user closed; follows Welcome. A client without an open ticket sends these fields in SubmitTicket or CancelTicket. Any other client ignores the message">
        <field name="ticketId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64" description="As in SubmitTicket. This is no mailbox message"/>
        <field name="createdMs" id="3" type="int64"/>
        <field name="proof" id="4" type="NumberSecret"/>
        <group name="queues" id="5" dimensionType="queueGroup">
            <field name="queue" id="6" type="Keyword"/>
        </group>
        <group name="party" id="7" dimensionType="partyGroup">
            <field name="userId" id="8" type="int64"/>
        </group>
        <data name="attributes" id="9" type="attributesMessage"/>
    </sbe:message>
    <sbe:message name="StoreTicket" id="471" semanticType="session>master" sinceVersion="5" description="A part of the open ticket of a closed connection. The master stores the bytes until the ticket ends. A ticket without bytes deletes the stored one">
        <field name="userId" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64" description="Of the ticket"/>
        <field name="partOffset" id="3" type="uint16" description="The number of bytes in earlier parts"/>
        <field name="isLast" id="4" type="BooleanType"/>
        <data name="part" id="5" type="partBytes"/>
    </sbe:message>
    <sbe:message name="StoredTicket" id="472" semanticType="master>session" sinceVersion="5" description="A part of the stored ticket of a user. Follows UserEntered, or a StoreTicket that arrives later">
        <field name="userId" id="1" type="int64"/>
        <field name="partOffset" id="2" type="uint16" description="The number of bytes in earlier parts"/>
        <field name="isLast" id="3" type="BooleanType"/>
        <data name="part" id="4" type="partBytes"/>
    </sbe:message>

    <!-- Crashed instances -->

    <!-- Journal of games: rooms and spectators -->
    <sbe:message name="GameTicket" id="460" semanticType="game>game" sinceVersion="5" description="The ticket attributes that the game got with a player. Only written inside other messages">
        <group name="attributes" id="1" dimensionType="groupSizeEncoding">
            <field name="kind" id="2" type="ValueKind"/>
            <group name="values" id="3" dimensionType="groupSizeEncoding">
                <field name="number" id="4" type="double"/>
                <data name="text" id="5" type="varString"/>
            </group>
            <data name="name" id="6" type="varString"/>
        </group>
    </sbe:message>
    <sbe:message name="GameDeclined" id="461" semanticType="game>game" sinceVersion="5" description="During the previous call the game gave a reason for declining a player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <data name="text" id="4" type="causeString"/>
    </sbe:message>
    <sbe:message name="GameRanked" id="462" semanticType="game>game" sinceVersion="5" description="During the previous call the game reported its result">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <group name="ranks" id="4" dimensionType="seatGroup">
            <field name="userId" id="5" type="int64" description="0 in a result by seat, whose entries are in the order of the seats"/>
            <field name="rank" id="6" type="uint8"/>
        </group>
    </sbe:message>

    <!-- Records of rooms and kicks -->
    <sbe:message name="RoomRecord" id="450" semanticType="master>master" sinceVersion="5" description="The facts of an instance as a room. The record has the slot of its InstanceRecord">
        <field name="instanceId" id="1" type="int64"/>
        <field name="code" id="2" type="Keyword" description="The code of the room, or 0"/>
        <field name="createKey" id="3" type="int64" description="The hash of the game, seats, attributes and parameters with which a player created the room, or 0"/>
        <field name="openKey" id="4" type="int64" description="The same as createKey while join or create may choose the room, else 0"/>
        <field name="endByMs" id="5" type="int64" description="The time at which the master stops waiting for InstanceOver"/>
        <field name="endedBy" id="6" type="int64" description="The operation that has ended the game, or 0"/>
        <field name="spectators" id="7" type="int16" description="Accepted or not"/>
        <field name="spectatorsMax" id="8" type="int16"/>
        <field name="labelBytes" id="9" type="int16"/>
        <field name="isLocked" id="10" type="BooleanType"/>
        <field name="isUnlisted" id="11" type="BooleanType"/>
        <field name="label" id="12" type="RoomLabel"/>
        <field name="phase" id="13" type="uint8" description="0 while the game is played, 1 after EndInstance, 2 after InstanceOver"/>
        <field name="endReason" id="14" type="SeatReason" description="From the later of these two messages, or 0"/>
        <field name="isPrivate" id="15" type="BooleanType" sinceVersion="7" description="As in StartInstance"/>
        <field name="travel" id="16" type="uint8" sinceVersion="7" description="1 if players may travel from the running game, as always from feature level 8 on; 2 if the instance is also a layer; otherwise 0"/>
    </sbe:message>
    <sbe:message name="KickRecord" id="451" semanticType="master>master" sinceVersion="5" description="A user that an operator has kicked lately">
        <field name="recordId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="loginHash" id="3" type="NumberSecret" description="The hash of the account, or of name and clientId. 0 after the kick was sent to the player"/>
        <field name="operationId" id="4" type="int64" description="The operation, whose reason is the text for the player"/>
        <field name="untilMs" id="5" type="int64" description="The time at which the record is removed"/>
    </sbe:message>
    <sbe:message name="GuessRecord" id="452" semanticType="master>master" sinceVersion="5" description="A user that has sent a wrong code of a room">
        <field name="userId" id="1" type="int64"/>
        <field name="untilMs" id="2" type="int64" description="The time up to which the user has used its rate of wrong codes"/>
    </sbe:message>
    <sbe:message name="KeptRatesRecord" id="453" semanticType="master>master" sinceVersion="6" description="The rates that a player has used before its logout">
        <field name="playerKey" id="1" type="int64" description="The account, or a number from the name of a visitor"/>
        <field name="createsUntilMs" id="2" type="int64" description="The time up to which the player has used its rate of Creates"/>
        <field name="guessesUntilMs" id="3" type="int64" description="The time up to which the player has used its rate of wrong codes"/>
        <field name="dueMs" id="4" type="int64" description="The later of both times, at which the record is removed"/>
    </sbe:message>

    <!-- Parties. Unless it asks for seats, the reply to a request is PartyRequestApplied or Refused -->
    <sbe:message name="CreateParty" id="500" semanticType="player>master" sinceVersion="5" description="Creates a party with the player as its leader">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="sizeMax" id="2" type="uint8" description="From 2 to the limit of the cluster; 0 for that limit"/>
        <field name="isOpen" id="3" type="BooleanType" description="TRUE if the party gets a code, with which any player may join"/>
        <field name="needsReady" id="4" type="BooleanType" description="TRUE if the leader gets seats and tickets only while all other members are ready"/>
    </sbe:message>
    <sbe:message name="InviteToParty" id="501" semanticType="player>master" sinceVersion="5" description="Invites a user for a minute. The first of the three fields that is not 0 or empty names the user">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <data name="name" id="4" type="nameString"/>
    </sbe:message>
    <sbe:message name="AnswerPartyInvitation" id="502" semanticType="player>master" sinceVersion="5" description="Accepts or declines an invitation">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="partyId" id="2" type="int64"/>
        <field name="isAccepted" id="3" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="JoinParty" id="503" semanticType="player>master,session" sinceVersion="5" description="Joins an open party">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="code" id="2" type="Keyword" description="Six characters in lower case"/>
    </sbe:message>
    <sbe:message name="ChangeParty" id="504" semanticType="player>master" sinceVersion="5" description="Changes the party of the player">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="userId" id="2" type="int64" description="For KICK, PROMOTE and WITHDRAW"/>
        <field name="action" id="3" type="PartyAction"/>
    </sbe:message>
    <sbe:message name="ShareWithParty" id="505" semanticType="player>master" sinceVersion="5" description="Replaces the data of the party">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <data name="shared" id="2" type="partyBytes"/>
    </sbe:message>
    <sbe:message name="SubmitPartyTicket" id="506" semanticType="player>master" sinceVersion="5" description="Ends the tickets of all members, and gives the party a ticket. The client of each member then submits its part: see PartyChanged">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <group name="queues" id="2" dimensionType="queueGroup" description="At least one">
            <field name="queue" id="3" type="Keyword"/>
        </group>
    </sbe:message>
    <sbe:message name="JoinRoomByFilter" id="507" semanticType="player>master" sinceVersion="5" description="Seats the party in the oldest open room that matches and has seats for all members">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="gameType" id="2" type="GameType"/>
        <group name="conditions" id="3" dimensionType="conditionGroup" description="As in FindRooms">
            <field name="field" id="4" type="Keyword"/>
            <field name="low" id="5" type="int64"/>
            <field name="high" id="6" type="int64"/>
            <field name="test" id="7" type="ConditionTest"/>
        </group>
        <data name="joinData" id="8" type="joinBytes" description="As in Join"/>
    </sbe:message>
    <sbe:message name="PartyRequestApplied" id="510" semanticType="master>player" sinceVersion="5" description="A request about a party was applied. Its effects were sent before">
        <field name="requestSeq" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="PartyChanged" id="511" semanticType="master>player" sinceVersion="5" description="The whole state of the party: after each change, and after each Welcome. Without members it means that the player is in no party any more">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="partyId" id="2" type="int64"/>
        <field name="revision" id="3" type="int64" description="Rises by one with each change"/>
        <field name="leaderId" id="4" type="int64"/>
        <field name="code" id="5" type="Keyword" description="0 if the party is closed"/>
        <field name="ticketId" id="6" type="int64" description="0 if the party has no ticket. Otherwise a client that receives this message after the last event of its Welcome sends SubmitTicket with this id, these queues, all members and its own attributes"/>
        <field name="userId" id="7" type="int64" description="The user that the change concerns, or 0"/>
        <field name="refusal" id="8" type="RefusalCode" description="For TICKET_ENDED and SEATS_REFUSED"/>
        <field name="change" id="9" type="PartyChange"/>
        <field name="sizeMax" id="10" type="uint8"/>
        <field name="needsReady" id="11" type="BooleanType"/>
        <group name="members" id="12" dimensionType="partyGroup" description="In the order in which they joined">
            <field name="userId" id="13" type="int64"/>
            <field name="isReady" id="14" type="BooleanType"/>
            <field name="isAway" id="15" type="BooleanType"/>
        </group>
        <group name="invited" id="16" dimensionType="partyGroup">
            <field name="userId" id="17" type="int64"/>
        </group>
        <group name="queues" id="18" dimensionType="queueGroup">
            <field name="queue" id="19" type="Keyword"/>
        </group>
        <data name="shared" id="20" type="partyBytes"/>
    </sbe:message>
    <sbe:message name="PartyMembersNamed" id="512" semanticType="master>player" sinceVersion="5" description="The names of all members. Precedes each PartyChanged that may have a member whom the player does not know">
        <field name="eventSeq" id="1" type="int64"/>
        <group name="members" id="2" dimensionType="partyGroup">
            <field name="userId" id="3" type="int64"/>
            <field name="accountId" id="4" type="int64" description="0 for a visitor"/>
            <data name="name" id="5" type="nameString"/>
        </group>
    </sbe:message>
    <sbe:message name="PartyInvitationsChanged" id="513" semanticType="master>player" sinceVersion="5" description="All open invitations of the player: after each change, and after each Welcome if there are any">
        <field name="eventSeq" id="1" type="int64"/>
        <group name="invitations" id="2" dimensionType="partyGroup">
            <field name="partyId" id="3" type="int64"/>
            <field name="leaderId" id="4" type="int64"/>
            <field name="leaderAccountId" id="5" type="int64" description="0 for a visitor"/>
            <field name="expiresInMs" id="6" type="int32"/>
            <data name="leaderName" id="7" type="nameString"/>
        </group>
    </sbe:message>
    <sbe:message name="UserPartyChanged" id="514" semanticType="master>session" sinceVersion="5" description="The user has joined or left a party. Also follows the UserEntered of a member">
        <field name="userId" id="1" type="int64"/>
        <field name="partyId" id="2" type="int64" description="0 for none"/>
    </sbe:message>
    <sbe:message name="PartyRecord" id="520" semanticType="master>master" sinceVersion="5" description="A party, which has at least one member">
        <field name="partyId" id="1" type="int64"/>
        <field name="leaderId" id="2" type="int64"/>
        <field name="code" id="3" type="Keyword" description="0 if the party is closed"/>
        <field name="revision" id="4" type="int64"/>
        <field name="ticketId" id="5" type="int64" description="0 if the party has no ticket"/>
        <field name="firstQueue" id="6" type="Keyword" description="The queues of the ticket; 0 after the last one"/>
        <field name="secondQueue" id="7" type="Keyword"/>
        <field name="thirdQueue" id="8" type="Keyword"/>
        <field name="fourthQueue" id="9" type="Keyword"/>
        <field name="sharedBytes" id="10" type="int32"/>
        <field name="sizeMax" id="11" type="int16"/>
        <field name="needsReady" id="12" type="BooleanType"/>
        <field name="reserved" id="13" type="uint8" description="0"/>
        <field name="shared" id="14" type="SharedBytes"/>
    </sbe:message>
    <sbe:message name="PartyMemberRecord" id="521" semanticType="master>master" sinceVersion="5" description="A user that is in a party">
        <field name="userId" id="1" type="int64"/>
        <field name="partyId" id="2" type="int64"/>
        <field name="isReady" id="3" type="BooleanType"/>
        <field name="isAway" id="4" type="BooleanType"/>
        <field name="isBehind" id="5" type="BooleanType" description="TRUE if the state of the party waits for room in the outbox of the session node"/>
    </sbe:message>
    <sbe:message name="PartyInvitationRecord" id="522" semanticType="master>master" sinceVersion="5" description="An open invitation">
        <field name="recordId" id="1" type="int64"/>
        <field name="partyId" id="2" type="int64"/>
        <field name="userId" id="3" type="int64"/>
        <field name="shownTo" id="4" type="int64" description="The same as userId, or 0 if a block hides the invitation"/>
        <field name="untilMs" id="5" type="int64"/>
    </sbe:message>
    <sbe:message name="SeatGroupRecord" id="523" semanticType="master>master" sinceVersion="5" description="A user whose seat depends on those of others: the game must accept all of them">
        <field name="userId" id="1" type="int64"/>
        <field name="groupId" id="2" type="int64" description="The id of the first user of the group"/>
        <field name="partyId" id="3" type="int64"/>
        <field name="isCancelled" id="4" type="BooleanType" description="TRUE if the ticket of the user ends unless the user gets this seat"/>
    </sbe:message>

    <!-- Guilds -->
    <sbe:message name="NameGuild" id="530" semanticType="player,session>session,master" sinceVersion="5" description="Founds a guild, or renames the guild of its leader. The session node checks and cleans the name as it does that of a player">
        <?client retry="request" reply="GuildRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64" description="The guild to rename; 0 to found a guild"/>
        <field name="nameKeyHigh" id="3" type="int64" description="This and the next field are 0; the session node sets them"/>
        <field name="nameKeyLow" id="4" type="int64"/>
        <field name="admission" id="5" type="GuildAdmission" description="Of a new guild"/>
        <data name="name" id="6" type="givenNameString"/>
        <data name="folded" id="7" type="nameString" description="Empty; the session node sets it to the first 32 bytes of the folded name"/>
    </sbe:message>
    <sbe:message name="DescribeGuild" id="531" semanticType="player>master" sinceVersion="5" description="Changes the description and the admission of a guild">
        <?client retry="request" reply="GuildRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="admission" id="3" type="GuildAdmission"/>
        <data name="description" id="4" type="guildString"/>
    </sbe:message>
    <sbe:message name="DefineGuildRank" id="532" semanticType="player>master" sinceVersion="5" description="Changes a rank, or adds a rank below the lowest one">
        <?client retry="request" reply="GuildRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="rank" id="4" type="uint8" description="0 is the rank of the leader, and higher numbers are lower ranks"/>
        <group name="permissions" id="3" dimensionType="shortGroup" description="Rank 0 always has all">
            <field name="permission" id="6" type="GuildPermission"/>
        </group>
        <data name="name" id="5" type="guildString" description="1 to 16 bytes"/>
    </sbe:message>
    <sbe:message name="ChangeGuild" id="533" semanticType="player,session>session,master" sinceVersion="5" description="Requests an action from REMOVE_RANK to DISBAND, except JOIN. The session node replaces an invited account that does not exist by 0">
        <?client retry="request" reply="GuildRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64" description="The other account, if the action has one"/>
        <field name="action" id="4" type="GuildAction"/>
        <field name="rank" id="5" type="uint8" description="For SET_RANK and REMOVE_RANK"/>
        <data name="reason" id="6" type="guildString" description="For the audit trail; may be empty"/>
    </sbe:message>
    <sbe:message name="TransferGuildAsset" id="534" semanticType="player>master" sinceVersion="5" description="Moves an asset between the player and its guild. GuildTransferEnded follows the reply">
        <?client retry="request" reply="GuildRequestApplied" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="amount" id="3" type="int64" description="Positive"/>
        <field name="action" id="4" type="GuildAction" description="DEPOSIT or WITHDRAW"/>
        <data name="asset" id="5" type="keyString"/>
    </sbe:message>
    <sbe:message name="GuildRequestApplied" id="535" semanticType="master>player" sinceVersion="5" description="The reply to a request about a guild">
        <field name="requestSeq" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
        <field name="guildId" id="3" type="int64"/>
        <field name="revision" id="4" type="int64" description="Of the guild after the request"/>
    </sbe:message>
    <sbe:message name="GuildOfferChanged" id="536" semanticType="master>player" sinceVersion="5" description="The player is invited, or its invitation is withdrawn or its application rejected. A mailbox keeps only the newest of these messages">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="actorId" id="3" type="int64"/>
        <field name="action" id="4" type="GuildAction"/>
        <data name="guildName" id="5" type="nameString"/>
    </sbe:message>
    <sbe:message name="GuildTransferEnded" id="537" semanticType="master>player" sinceVersion="5" description="The result of TransferGuildAsset. It may arrive twice">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="revision" id="3" type="int64" description="As in the reply"/>
        <field name="code" id="4" type="RefusalCode" description="NONE if the asset has moved"/>
    </sbe:message>
    <sbe:message name="EndGuildTransfer" id="538" semanticType="world>master" sinceVersion="5" description="Reports the result of a transfer, for its player">
        <field name="guildId" id="1" type="int64"/>
        <field name="revision" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="code" id="4" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="GuildChanged" id="539" semanticType="master,world>session,player,world" sinceVersion="5" description="An entry of the audit trail. The master sends it once to each session node with connected members, which copies it to them, and through the feed to the store">
        <field name="guildId" id="1" type="int64"/>
        <field name="revision" id="2" type="int64" description="Rises with each change in the master; 0 for a change of a document"/>
        <field name="timeMs" id="3" type="int64" description="Epoch time"/>
        <field name="position" id="4" type="int64" description="Of the log after the change; 0 for a change of a document"/>
        <field name="actorId" id="5" type="int64" description="The account that has acted; 0 for an operator or for the master itself"/>
        <field name="accountId" id="6" type="int64" description="The account that the change concerns, or 0"/>
        <field name="amount" id="7" type="int64"/>
        <field name="permissions" id="8" type="uint16" description="Of a rank that is defined"/>
        <field name="action" id="9" type="GuildAction"/>
        <field name="rank" id="10" type="uint8" description="The rank that is defined or removed, or the new rank of the account"/>
        <field name="isStrict" id="60" type="BooleanType" sinceVersion="6" description="For world nodes: TRUE for a deposit or the end of a guild, unless an old log has the entry without the safe rules"/>
        <field name="isSeated" id="61" type="BooleanType" sinceVersion="6" description="TRUE for such a deposit of a player that has a seat"/>
        <data name="text" id="11" type="guildString"/>
    </sbe:message>
    <sbe:message name="GuildStatesChanged" id="540" semanticType="master>session,player" sinceVersion="5" description="Members whose state has changed since the last tick of the log. The master sends it once to each session node with connected members, which copies it to them">
        <field name="guildId" id="1" type="int64"/>
        <group name="members" id="2" dimensionType="groupSizeEncoding">
            <field name="accountId" id="3" type="int64"/>
            <field name="state" id="4" type="GuildMemberState"/>
        </group>
    </sbe:message>
    <sbe:message name="UserGuildChanged" id="541" semanticType="master>session" sinceVersion="5" description="The guild or the rank of a user. Also follows UserEntered of each account, once the cluster has had a guild">
        <field name="userId" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64" description="0 for none"/>
        <field name="permissions" id="3" type="uint16"/>
        <field name="rank" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="GuildMembership" id="542" semanticType="session>player" sinceVersion="5" description="The guild and the rank of the player: after a change, after a login or resume, and after the session node has dropped messages about the guild">
        <field name="guildId" id="1" type="int64" description="0 for none"/>
        <field name="permissions" id="2" type="uint16"/>
        <field name="rank" id="3" type="uint8"/>
    </sbe:message>
    <sbe:message name="FindGuilds" id="543" semanticType="player,world>replica" sinceVersion="5" description="Reads a page of the guilds whose names begin with a text, roughly in the order of their names">
        <?client retry="query" reply="GuildsFound"?>
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64" description="This and the next two fields are 0; the sending node sets them"/>
        <field name="userId" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="afterKey" id="5" type="int64" description="This and the next field are those of the previous page, or 0"/>
        <field name="afterGuildId" id="6" type="int64"/>
        <field name="guildsMax" id="7" type="uint8" description="1 to 50"/>
        <data name="prefix" id="8" type="nameString" description="Folded as NameKey does; empty for all guilds"/>
    </sbe:message>
    <sbe:message name="GuildsFound" id="544" semanticType="replica>player,world" sinceVersion="5" description="A page of guilds. It may have fewer than guildsMax although more follow">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="afterKey" id="3" type="int64" description="This and the next field ask for the next page; 0 after the last page"/>
        <field name="afterGuildId" id="4" type="int64"/>
        <group name="guilds" id="5" dimensionType="groupSizeEncoding">
            <field name="guildId" id="6" type="int64"/>
            <field name="leaderId" id="7" type="int64"/>
            <field name="createdMs" id="8" type="int64" description="Epoch time"/>
            <field name="memberCount" id="9" type="uint16"/>
            <field name="admission" id="10" type="GuildAdmission"/>
            <data name="name" id="11" type="nameString"/>
            <data name="description" id="12" type="guildString"/>
        </group>
    </sbe:message>
    <sbe:message name="FindGuildRoster" id="545" semanticType="player,world>replica" sinceVersion="5" description="Reads a guild with its ranks and a page of its members, the oldest member first">
        <?client retry="query" reply="GuildRosterFound"?>
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64" description="This and the next two fields are 0; the sending node sets them"/>
        <field name="userId" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="guildId" id="5" type="int64" description="0 for the guild of accountId"/>
        <field name="accountId" id="6" type="int64"/>
        <field name="afterNumber" id="7" type="int64" description="From the previous page, or 0"/>
        <field name="membersMax" id="8" type="uint8" description="0 to 50"/>
    </sbe:message>
    <sbe:message name="GuildRosterFound" id="546" semanticType="replica>player,world" sinceVersion="5" description="A guild and a page of its members">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <field name="guildId" id="3" type="int64"/>
        <field name="leaderId" id="4" type="int64"/>
        <field name="createdMs" id="5" type="int64" description="Epoch time"/>
        <field name="revision" id="6" type="int64" description="As in GuildChanged"/>
        <field name="afterNumber" id="7" type="int64" description="Asks for the next page; 0 after the last page"/>
        <field name="memberCount" id="8" type="uint16"/>
        <field name="admission" id="9" type="GuildAdmission"/>
        <group name="ranks" id="10" dimensionType="groupSizeEncoding" description="From rank 0">
            <field name="permissions" id="11" type="uint16"/>
            <data name="name" id="12" type="nameString"/>
        </group>
        <group name="members" id="13" dimensionType="groupSizeEncoding">
            <field name="accountId" id="14" type="int64"/>
            <field name="joinedMs" id="15" type="int64" description="Epoch time"/>
            <field name="seenMs" id="16" type="int64" description="The epoch time of the last change of state; 0 unless a member asks"/>
            <field name="rank" id="17" type="uint8"/>
            <field name="state" id="18" type="GuildMemberState" description="OFFLINE unless a member asks"/>
        </group>
        <data name="name" id="19" type="nameString"/>
        <data name="description" id="20" type="guildString"/>
    </sbe:message>
    <sbe:message name="FindGuildOffers" id="547" semanticType="player>replica" sinceVersion="5" description="Reads the open invitations or applications of the player or of its guild">
        <?client retry="query" reply="GuildOffersFound"?>
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64" description="This and the next two fields are 0; the sending node sets them"/>
        <field name="userId" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32"/>
        <field name="guildId" id="5" type="int64" description="The guild of the player; 0 for its own offers"/>
        <field name="kind" id="6" type="GuildAction" description="INVITE or APPLY"/>
    </sbe:message>
    <sbe:message name="GuildOffersFound" id="548" semanticType="replica>player" sinceVersion="5" description="At most 50 invitations or applications, the oldest first">
        <field name="queryId" id="1" type="int64"/>
        <field name="position" id="2" type="int64"/>
        <group name="offers" id="3" dimensionType="groupSizeEncoding">
            <field name="guildId" id="4" type="int64"/>
            <field name="accountId" id="5" type="int64"/>
            <field name="senderId" id="6" type="int64" description="The member that has invited, or the applicant"/>
            <field name="expiresMs" id="7" type="int64" description="Epoch time"/>
        </group>
    </sbe:message>
    <sbe:message name="ReadGuildDocument" id="549" semanticType="player>world" sinceVersion="5" description="Reads a document of the guild. The reply has the whole document">
        <?client retry="call" reply="DocumentRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="guildId" id="3" type="int64" description="The guild of the player"/>
        <data name="name" id="4" type="keyString"/>
    </sbe:message>
    <sbe:message name="ListGuildDocuments" id="550" semanticType="player>world" sinceVersion="5" description="Lists the documents of the guild">
        <?client retry="call" reply="DocumentsListed"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="guildId" id="3" type="int64" description="The guild of the player"/>
        <data name="afterName" id="4" type="keyString" description="As in ListDocuments"/>
    </sbe:message>
    <sbe:message name="ReadGuildBalances" id="551" semanticType="player>world" sinceVersion="5" description="Reads the assets of the guild">
        <?client retry="call" reply="BalancesRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="guildId" id="3" type="int64" description="The guild of the player"/>
    </sbe:message>
    <sbe:message name="WriteGuildDocument" id="552" semanticType="player>world" sinceVersion="5" description="Stores or deletes a document of the guild">
        <?client retry="write" reply="DocumentWritten"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="guildId" id="3" type="int64" description="The guild of the player"/>
        <field name="writer" id="4" type="int64"/>
        <field name="number" id="5" type="int64"/>
        <field name="expectedVersion" id="6" type="int64"/>
        <field name="isDeleted" id="7" type="BooleanType"/>
        <data name="name" id="8" type="keyString"/>
        <data name="contents" id="9" type="guildDocumentBytes"/>
    </sbe:message>
    <sbe:message name="ReadGuildAudit" id="553" semanticType="player>world" sinceVersion="5" description="Reads a page of the audit trail">
        <?client retry="call" reply="GuildAuditRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="guildId" id="3" type="int64" description="The guild of the player"/>
        <field name="beforeNumber" id="4" type="int64" description="From the previous page; 0 for the newest entries"/>
    </sbe:message>
    <sbe:message name="GuildAuditRead" id="554" semanticType="world>player" sinceVersion="5" description="At most 50 entries of the audit trail, the newest first">
        <field name="callId" id="1" type="int64"/>
        <field name="beforeNumber" id="2" type="int64" description="Asks for the next page; 0 after the last page"/>
        <group name="entries" id="3" dimensionType="groupSizeEncoding">
            <field name="storedMs" id="5" type="int64" description="Epoch time; the time of a change whose timeMs is 0"/>
            <data name="change" id="4" type="varMessage" description="A whole GuildChanged"/>
        </group>
    </sbe:message>
    <sbe:message name="OverruleGuild" id="555" semanticType="world>master" sinceVersion="5" description="An operator requests KICK, PASS_LEAD or DISBAND. The reply is GuildOverruled">
        <field name="commandId" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="action" id="4" type="GuildAction"/>
    </sbe:message>
    <sbe:message name="RenameGuild" id="883" semanticType="world>master" sinceVersion="6" description="An operator replaces the name of a guild, its other texts, or both. The reply is GuildOverruled">
        <field name="commandId" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="nameKeyHigh" id="3" type="int64"/>
        <field name="nameKeyLow" id="4" type="int64"/>
        <field name="clearsTexts" id="5" type="BooleanType" description="TRUE to empty the description, and to give the ranks standard names"/>
        <data name="name" id="6" type="nameString" description="Empty to keep the name"/>
        <data name="folded" id="7" type="nameString"/>
    </sbe:message>
    <sbe:message name="GuildOverruled" id="556" semanticType="master>world" sinceVersion="5" description="The reply to OverruleGuild">
        <field name="commandId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="CheckInvitee" id="557" semanticType="session>world" sinceVersion="7" description="Asks if the account of an invitation to a guild exists. The reply is InviteeChecked">
        <field name="connectionId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="nodeId" id="3" type="int32" description="The sender"/>
    </sbe:message>
    <sbe:message name="InviteeChecked" id="558" semanticType="world>session" sinceVersion="7" description="The reply to CheckInvitee">
        <field name="connectionId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="isMissing" id="3" type="BooleanType" description="TRUE if the account is deleted or has never existed; FALSE also while the database is away"/>
    </sbe:message>
    <sbe:message name="GuildRecord" id="570" semanticType="master>master" sinceVersion="5" description="A guild. The record stays for a day after the end of the guild, and keeps the name taken">
        <field name="guildId" id="1" type="int64" description="Not below the epoch time of the creation, so that a restored cluster never uses an id twice"/>
        <field name="leaderId" id="2" type="int64" description="0 after the end"/>
        <field name="nameKeyHigh" id="3" type="int64"/>
        <field name="nameKeyLow" id="4" type="int64"/>
        <field name="sortKey" id="5" type="int64" description="The beginning of the folded name; 0 after the end"/>
        <field name="createdMs" id="6" type="int64" description="Epoch time"/>
        <field name="eraseMs" id="7" type="int64" description="The time at which the record is removed; 0 before the end"/>
        <field name="revision" id="8" type="int64"/>
        <field name="leaderSeenMs" id="9" type="int64" description="The last time at which the leader was logged in, visible or not"/>
        <field name="permissions" id="10" type="GuildRankBits"/>
        <field name="name" id="11" type="PlayerName"/>
        <field name="folded" id="12" type="PlayerName"/>
        <field name="description" id="13" type="GuildText"/>
        <field name="rankNames" id="14" type="GuildText" description="16 bytes for each rank"/>
        <field name="joins" id="18" type="int32" description="The number of the latest member"/>
        <field name="rankCount" id="15" type="uint8"/>
        <field name="admission" id="16" type="GuildAdmission"/>
        <field name="isUnannounced" id="17" type="BooleanType" description="TRUE if the state of a member may have changed since the last GuildStatesChanged"/>
        <field name="isBankOpen" id="19" type="BooleanType" sinceVersion="8" description="TRUE if the guild has taken deposits of any asset before level 8. Its members can withdraw assets that are not tradable"/>
    </sbe:message>
    <sbe:message name="GuildMemberRecord" id="571" semanticType="master>master" sinceVersion="5" description="A member of a guild">
        <field name="accountId" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="joinedMs" id="3" type="int64" description="Epoch time"/>
        <field name="seenMs" id="4" type="int64" description="The time of the last change of state"/>
        <field name="number" id="5" type="int32" description="Rises with each member that joins the guild"/>
        <field name="rank" id="6" type="uint8"/>
        <field name="state" id="7" type="GuildMemberState" description="As last announced"/>
    </sbe:message>
    <sbe:message name="GuildOfferRecord" id="572" semanticType="master>master" sinceVersion="5" description="An open invitation or application">
        <field name="recordId" id="1" type="int64"/>
        <field name="guildId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="senderId" id="4" type="int64"/>
        <field name="expiresS" id="5" type="int32" description="The time at which the record is removed, in seconds"/>
        <field name="kind" id="6" type="GuildAction" description="INVITE or APPLY; or KICK for an account that may not apply"/>
    </sbe:message>

    <!-- Chat. The messages of players are calls, which the session node checks before it passes them on -->
    <sbe:message name="FollowChat" id="610" semanticType="player>session" sinceVersion="5" description="Lets this connection receive a channel. After the reply, ReadChat finds the earlier entries">
        <?client retry="call" reply="ChatFollowed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="key" id="3" type="int64" description="The id of the guild, party or instance; in a send to INBOX the recipient; otherwise 0"/>
        <field name="kind" id="4" type="ChatKind"/>
        <data name="name" id="5" type="givenNameString" description="Of a named channel; otherwise empty"/>
    </sbe:message>
    <sbe:message name="UnfollowChat" id="611" semanticType="player>session" sinceVersion="5" description="Ends a FollowChat">
        <?client retry="call" reply="ChatFollowed" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="channelId" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="ChatFollowed" id="612" semanticType="session>player" sinceVersion="5" description="The reply to FollowChat and UnfollowChat">
        <field name="callId" id="1" type="int64"/>
        <field name="channelId" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="SendChat" id="613" semanticType="player>session" sinceVersion="5" description="Stores a message once">
        <?client retry="call" reply="ChatStored" unknownAfter="STORE_AWAY" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="messageId" id="3" type="int64" description="Random for the first message of a client. A repeat has the same id"/>
        <field name="key" id="4" type="int64" description="The id of the guild, party or instance; in a send to INBOX the recipient; otherwise 0"/>
        <field name="kind" id="5" type="ChatKind"/>
        <data name="name" id="6" type="givenNameString" description="Of a named channel; otherwise empty"/>
        <data name="text" id="7" type="sentChatText"/>
    </sbe:message>
    <sbe:message name="ReadChat" id="614" semanticType="player>session" sinceVersion="5" description="Reads the entries above or below a number, without those of blocked senders">
        <?client retry="call" reply="ChatRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="key" id="3" type="int64" description="The id of the guild, party or instance; in a send to INBOX the recipient; otherwise 0"/>
        <field name="number" id="4" type="int64"/>
        <field name="kind" id="5" type="ChatKind"/>
        <field name="isAscending" id="6" type="BooleanType"/>
        <field name="messagesMax" id="7" type="uint8" description="Is lowered to 50"/>
        <data name="name" id="8" type="givenNameString" description="Of a named channel; otherwise empty"/>
    </sbe:message>
    <sbe:message name="MarkChatRead" id="615" semanticType="player>session" sinceVersion="5" description="Raises the read mark of the inbox or the notifications">
        <?client retry="call" reply="ChatStored"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="number" id="3" type="int64"/>
        <field name="kind" id="4" type="ChatKind"/>
    </sbe:message>
    <sbe:message name="ChatStored" id="616" semanticType="world>player" sinceVersion="5" description="The message is stored with this number, or the read mark is stored">
        <field name="callId" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="ChatRead" id="617" semanticType="world>player" sinceVersion="5" description="A page of a channel">
        <field name="callId" id="1" type="int64"/>
        <field name="channelId" id="2" type="int64"/>
        <field name="last" id="3" type="int64" description="The highest number of the channel that is known"/>
        <field name="seen" id="4" type="int64" description="The read mark"/>
        <field name="reached" id="5" type="int64" description="The number at which the next page continues"/>
        <field name="missed" id="6" type="int64" description="The numbers of an ascending page that the channel no longer keeps"/>
        <field name="hasMore" id="7" type="BooleanType"/>
        <field name="unread" id="16" type="int32" sinceVersion="7" description="In a descending page of an inbox or of notifications, the messages above the read mark, without removed messages and those of blocked senders. Otherwise the count of numbers above the mark"/>
        <group name="entries" id="8" dimensionType="groupSizeEncoding">
            <field name="number" id="9" type="int64"/>
            <field name="timeMs" id="10" type="int64"/>
            <field name="accountId" id="11" type="int64"/>
            <field name="userId" id="12" type="int64"/>
            <field name="subject" id="13" type="int64" description="The recipient of a private message, the number that a REMOVAL names, or 0"/>
            <field name="kind" id="14" type="ChatEntryKind"/>
            <data name="text" id="15" type="chatText"/>
        </group>
    </sbe:message>
    <sbe:message name="ChatPosted" id="618" semanticType="session>player" sinceVersion="5" description="An entry of a followed channel. Entries may be missing, repeated or out of order; ReadChat fills a gap">
        <field name="channelId" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
        <field name="timeMs" id="3" type="int64"/>
        <field name="accountId" id="4" type="int64"/>
        <field name="userId" id="5" type="int64"/>
        <field name="subject" id="6" type="int64" description="The recipient of a private message, the number that a REMOVAL names, or 0"/>
        <field name="kind" id="7" type="ChatEntryKind"/>
        <data name="text" id="8" type="chatText"/>
    </sbe:message>
    <sbe:message name="ChatAdvanced" id="619" semanticType="session>player" sinceVersion="5" description="A followed channel has an entry with this number">
        <field name="channelId" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
        <field name="isHidden" id="3" type="BooleanType" description="TRUE if the reader has blocked the sender of this number, and need not read it"/>
    </sbe:message>
    <sbe:message name="ChatEnded" id="620" semanticType="session>player" sinceVersion="5" description="The connection no longer follows a channel">
        <field name="channelId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="PostChat" id="621" semanticType="session>world" sinceVersion="5" description="A SendChat that the session node has admitted">
        <field name="connectionId" id="1" type="int64"/>
        <field name="callId" id="2" type="int64"/>
        <field name="channelId" id="3" type="int64"/>
        <field name="messageId" id="4" type="int64" description="Random for the first message of a client. A repeat has the same id"/>
        <field name="accountId" id="5" type="int64"/>
        <field name="userId" id="6" type="int64"/>
        <field name="nodeId" id="7" type="int32"/>
        <field name="attempt" id="8" type="uint8"/>
        <field name="senderKey" id="880" type="int64" sinceVersion="6" description="This field and the next three are as in CountChat"/>
        <field name="contentHash" id="881" type="int64" sinceVersion="6"/>
        <field name="timeMs" id="882" type="int64" sinceVersion="6"/>
        <field name="intervalNs" id="883" type="int64" sinceVersion="6"/>
        <data name="text" id="9" type="sentChatText"/>
    </sbe:message>
    <sbe:message name="CountChat" id="882" semanticType="session>world" sinceVersion="6" description="Another world node gets a PostChat. Each node counts the message, since it may get the next one of the same sender">
        <field name="senderKey" id="1" type="int64" description="The account, or the ratingKey of a visitor"/>
        <field name="messageId" id="2" type="int64"/>
        <field name="contentHash" id="3" type="int64" description="Of the channel and the text"/>
        <field name="timeMs" id="4" type="int64" description="The epoch time at the session node"/>
        <field name="intervalNs" id="5" type="int64" description="The mean time between two messages that session.chatRate permits"/>
    </sbe:message>
    <sbe:message name="FetchChat" id="622" semanticType="session>world" sinceVersion="5" description="A ReadChat that the session node has admitted">
        <field name="connectionId" id="1" type="int64"/>
        <field name="callId" id="2" type="int64"/>
        <field name="channelId" id="3" type="int64"/>
        <field name="accountId" id="4" type="int64"/>
        <field name="number" id="5" type="int64"/>
        <field name="nodeId" id="6" type="int32"/>
        <field name="isAscending" id="7" type="BooleanType"/>
        <field name="messagesMax" id="8" type="uint8" description="Is lowered to 50"/>
    </sbe:message>
    <sbe:message name="StoreChatMark" id="623" semanticType="session>world" sinceVersion="5" description="A MarkChatRead that the session node has admitted">
        <field name="connectionId" id="1" type="int64"/>
        <field name="callId" id="2" type="int64"/>
        <field name="channelId" id="3" type="int64"/>
        <field name="number" id="4" type="int64"/>
        <field name="nodeId" id="5" type="int32"/>
    </sbe:message>
    <sbe:message name="WatchChats" id="624" semanticType="session>world" sinceVersion="5" description="Channels with readers on a session node, which repeats each once a second to all world nodes">
        <field name="nodeId" id="1" type="int32"/>
        <group name="channels" id="2" dimensionType="groupSizeEncoding">
            <field name="channelId" id="3" type="int64"/>
            <field name="last" id="4" type="int64" description="The highest number of the channel that is known"/>
        </group>
    </sbe:message>
    <sbe:message name="CheckChat" id="625" semanticType="session>world" sinceVersion="5" description="Reads the last number of a channel from the store. The reply is ChatLast">
        <field name="channelId" id="1" type="int64"/>
        <field name="nodeId" id="2" type="int32"/>
    </sbe:message>
    <sbe:message name="ChatAppended" id="626" semanticType="world>session" sinceVersion="5" description="A stored entry of a watched channel">
        <field name="channelId" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
        <field name="timeMs" id="3" type="int64"/>
        <field name="accountId" id="4" type="int64"/>
        <field name="userId" id="5" type="int64"/>
        <field name="subject" id="6" type="int64" description="The recipient of a private message, the number that a REMOVAL names, or 0"/>
        <field name="kind" id="7" type="ChatEntryKind"/>
        <data name="text" id="8" type="chatText"/>
    </sbe:message>
    <sbe:message name="ChatLast" id="627" semanticType="world>session" sinceVersion="5" description="The last number of a watched channel">
        <field name="channelId" id="1" type="int64"/>
        <field name="last" id="2" type="int64" description="The highest number of the channel that is known"/>
        <field name="isChecked" id="3" type="BooleanType" description="TRUE in the reply to CheckChat"/>
    </sbe:message>

    <!-- Moderation and notifications -->
    <sbe:message name="UserMuteChanged" id="720" semanticType="master>session" sinceVersion="5" description="A mute of a user begins, changes or is lifted. Each mute in force is also sent after UserEntered">
        <field name="userId" id="1" type="int64"/>
        <field name="channelId" id="2" type="int64" description="0 for all channels and private messages"/>
        <field name="untilMs" id="3" type="int64" description="The epoch time at which the mute ends; the largest number if it has no end; 0 if it is lifted"/>
        <data name="reason" id="4" type="reasonString"/>
    </sbe:message>
    <sbe:message name="MuteAccount" id="721" semanticType="world>master" sinceVersion="5" description="Mutes an account, or replaces its mute in the same channel. The reply is MutesApplied">
        <field name="commandId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="channelId" id="3" type="int64" description="0 for all channels and private messages"/>
        <field name="untilMs" id="4" type="int64" description="The epoch time at which the mute ends; 0 if it has no end"/>
        <data name="reason" id="5" type="reasonString"/>
        <data name="channelName" id="6" type="nameString" description="The channel as the operator has named it"/>
    </sbe:message>
    <sbe:message name="UnmuteAccount" id="722" semanticType="world>master" sinceVersion="5" description="Lifts mutes of an account. The reply is MutesApplied">
        <field name="commandId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="channelId" id="3" type="int64" description="0 lifts all mutes of the account"/>
    </sbe:message>
    <sbe:message name="MutesApplied" id="723" semanticType="master>world" sinceVersion="5" description="The reply to MuteAccount and UnmuteAccount">
        <field name="commandId" id="1" type="int64"/>
        <field name="changed" id="2" type="int32" description="The number of mutes that were added, replaced or lifted"/>
        <field name="code" id="3" type="RefusalCode" description="NONE, or the reason why nothing was changed"/>
    </sbe:message>
    <sbe:message name="AccountMuteChanged" id="724" semanticType="master>world" sinceVersion="5" description="An entry of the feed: a mute was added, replaced or lifted">
        <field name="accountId" id="1" type="int64"/>
        <field name="channelId" id="2" type="int64"/>
        <field name="untilMs" id="3" type="int64"/>
        <field name="isInForce" id="4" type="BooleanType" description="FALSE if the mute was lifted"/>
        <data name="reason" id="5" type="reasonString"/>
    </sbe:message>
    <sbe:message name="RestateBan" id="880" semanticType="world>master" sinceVersion="6" description="A ban from the database of accounts, which may be older than the feature level or newer than a restored backup">
        <field name="accountId" id="1" type="int64"/>
        <field name="untilMs" id="2" type="int64" description="As banUntilMs of RevokeAccount"/>
        <field name="keyEpoch" id="3" type="int32" description="Of the account when the ban was read"/>
    </sbe:message>
    <sbe:message name="BanWanted" id="931" semanticType="master>world" sinceVersion="6" description="An entry of the feed: an account that is offline has a new score. If the account is banned, RestateBan follows">
        <field name="accountId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="BanRecord" id="881" semanticType="master>master" sinceVersion="6" description="A ban that is recent, or whose account has scores or a guild">
        <field name="accountId" id="1" type="int64"/>
        <field name="untilMs" id="2" type="int64" description="The epoch time at which the ban ends; 0 if it has no end"/>
        <field name="dueMs" id="3" type="int64" description="The epoch time at which the master checks the record again"/>
    </sbe:message>
    <sbe:message name="MuteRecord" id="725" semanticType="master>master" sinceVersion="5" description="A mute, with the fields of its MuteAccount">
        <field name="recordId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="channelId" id="3" type="int64"/>
        <field name="sinceMs" id="4" type="int64"/>
        <field name="untilMs" id="5" type="int64"/>
        <field name="reason" id="6" type="OperationReason"/>
        <field name="channelName" id="7" type="PlayerName"/>
    </sbe:message>
    <sbe:message name="ReportMessage" id="726" semanticType="player>world" sinceVersion="5" description="Reports a chat message to the moderators">
        <?client retry="call" reply="MessageReported"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="channelId" id="3" type="int64"/>
        <field name="number" id="4" type="int64" description="Of the message in its channel"/>
        <data name="reason" id="5" type="reasonString"/>
    </sbe:message>
    <sbe:message name="MessageReported" id="727" semanticType="world>player" sinceVersion="5" description="The report is stored">
        <field name="callId" id="1" type="int64"/>
        <field name="reportId" id="2" type="int64"/>
    </sbe:message>

    <!-- Public profiles of accounts. Each call may be answered with CallRefused -->
    <sbe:message name="ReadProfiles" id="710" semanticType="player>world" sinceVersion="5" description="Reads the public profiles of accounts">
        <?client retry="call" reply="ProfilesRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <group name="accounts" id="3" dimensionType="seatGroup">
            <field name="accountId" id="4" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="FindProfile" id="711" semanticType="player>world" sinceVersion="5" description="Reads the public profile of the account with a name, in any case">
        <?client retry="call" reply="ProfilesRead"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <data name="name" id="3" type="nameString"/>
    </sbe:message>
    <sbe:message name="ProfilesRead" id="712" semanticType="world>player" sinceVersion="5" description="The profiles that exist. Unknown and deleted accounts are left out">
        <field name="callId" id="1" type="int64"/>
        <group name="profiles" id="2" dimensionType="seatGroup">
            <field name="accountId" id="3" type="int64"/>
            <field name="createdMs" id="4" type="int64" description="Epoch time"/>
            <data name="name" id="5" type="nameString"/>
        </group>
    </sbe:message>
    <!-- Outages that players are told of -->
    <sbe:message name="NodeSuspended" id="750" semanticType="master>session" sinceVersion="5" description="A game node is silent and keeps its instances, or that node is back. From version 7 on also a session node of a silent region, which keeps its users. NodeGone follows if it stays away">
        <field name="nodeId" id="1" type="int32"/>
        <field name="isSuspended" id="2" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="SeatWaitsForStore" id="751" semanticType="game>session" sinceVersion="5" description="Writes of games wait for the store. Repeated twice a second for as long as that is so">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="isPaused" id="3" type="BooleanType" description="TRUE if the instance does not tick, since no more writes fit into the spool"/>
    </sbe:message>
    <sbe:message name="Outages" id="752" semanticType="session>player" sinceVersion="5" description="The outages that concern the player have changed. A new connection begins without any">
        <field name="isGameNodeSilent" id="1" type="BooleanType" description="The instance of the seat is suspended. The player keeps the seat, and the game may still answer"/>
        <field name="isGamePaused" id="2" type="BooleanType" description="The instance does not tick until the store has taken its writes"/>
        <field name="isStoreAway" id="3" type="BooleanType" description="The writes of the game wait for the store. None is lost"/>
        <field name="isWorldAway" id="4" type="BooleanType" description="No world node serves accounts, documents, friends and chat"/>
    </sbe:message>
    <!-- Standby instances and moves: the messages of the master -->
    <sbe:message name="LocateNode" id="755" semanticType="game>master" sinceVersion="5" description="Names the zone and the region of a game node, after its registration">
        <field name="zone" id="1" type="Keyword" description="Nodes in one zone may fail together"/>
        <data name="region" id="2" type="nameString" description="As in the latencies of tickets; or empty"/>
    </sbe:message>
    <sbe:message name="AssignStandby" id="756" semanticType="master>game" sinceVersion="5" description="Replaces the standby of an instance. The earlier standby will never take over, so the primary releases what it holds">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64" description="Of the pair. It rises with each assignment in the cluster"/>
        <field name="nodeId" id="3" type="int32" description="The node of the new standby, or 0 for none"/>
        <data name="playEndpoint" id="4" type="varString" description="Of that node"/>
    </sbe:message>
    <sbe:message name="StartStandby" id="757" semanticType="master>game" sinceVersion="5" description="The node follows an instance of another node. Its seed comes as StandbySteps">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64"/>
        <field name="nodeId" id="3" type="int32" description="The node of the primary"/>
        <data name="playEndpoint" id="4" type="varString" description="Of that node"/>
    </sbe:message>
    <sbe:message name="StandbyReady" id="758" semanticType="game>master" sinceVersion="5" description="The standby has all steps whose results have left the primary, and the primary keeps it so. Only now may the standby take over">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="StandbyFailed" id="759" semanticType="game>master" sinceVersion="5" description="The primary or the standby gives up their pair">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64"/>
        <field name="code" id="3" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="PrimarySilent" id="760" semanticType="game>master" sinceVersion="5" description="The standby receives nothing from its primary, and asks to take over">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="InstanceBlocked" id="940" semanticType="game>master" sinceVersion="6" description="A step of an instance takes so long that it may never end. Its standby would repeat that step, so it does not take over meanwhile">
        <field name="instanceId" id="1" type="int64"/>
        <field name="isBlocked" id="2" type="BooleanType" description="FALSE when the step has ended"/>
    </sbe:message>
    <sbe:message name="CommandsCounted" id="761" semanticType="master>game" sinceVersion="5" description="Tells a standby how many commands of its primary were applied since StandbyReady, so that it need not keep them">
        <field name="instanceId" id="1" type="int64"/>
        <field name="count" id="2" type="int64" description="Counts SeatReleased, InstanceOver, InstanceEnded, ReportResult and ReportScore"/>
    </sbe:message>
    <sbe:message name="KeepSeats" id="762" semanticType="master>game" sinceVersion="5" description="Some users that have a seat or an offer. These messages precede TakeOver, which vacates all other seats">
        <field name="instanceId" id="1" type="int64"/>
        <group name="users" id="2" dimensionType="groupSizeEncoding">
            <field name="userId" id="3" type="int64"/>
            <field name="isAttached" id="4" type="BooleanType" description="FALSE if the user has no connection"/>
        </group>
    </sbe:message>
    <sbe:message name="TakeOver" id="763" semanticType="master>game" sinceVersion="5" description="The standby is the primary from now on">
        <field name="instanceId" id="1" type="int64"/>
        <field name="commandCount" id="2" type="int64" description="As in CommandsCounted, or for a saved game as in DurableCounted. The new primary sends the later commands again"/>
    </sbe:message>
    <sbe:message name="DropInstance" id="764" semanticType="master>game" sinceVersion="5" description="The node forgets a standby, or a primary whose standby has taken over. The game is not terminated">
        <field name="instanceId" id="1" type="int64"/>
        <field name="isPrimary" id="2" type="BooleanType" description="If TRUE, the reply is InstanceEnded. The master ignores all commands about the instance until then"/>
    </sbe:message>
    <sbe:message name="AnnounceStop" id="765" semanticType="master>game" sinceVersion="5" description="An instance cannot move, so its game is told of the drain of its node">
        <field name="instanceId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="SeatsMoved" id="766" semanticType="master>session" sinceVersion="5" description="The instance of some users runs on another game node. Their seats are attached there">
        <field name="instanceId" id="1" type="int64"/>
        <field name="gameNodeId" id="2" type="int32"/>
        <group name="users" id="3" dimensionType="groupSizeEncoding">
            <field name="userId" id="4" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="StandbyRecord" id="767" semanticType="master>master" sinceVersion="5" description="An instance that asks for a standby or is being moved, or whose former primary has yet to drop it">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64" description="As in AssignStandby"/>
        <field name="commandCount" id="3" type="int64" description="As in CommandsCounted"/>
        <field name="dueMs" id="4" type="int64" description="The time of the next attempt to pair or to switch, or 0"/>
        <field name="moveId" id="5" type="int64" description="The operation that moves the instance, or 0"/>
        <field name="standbyNodeId" id="6" type="int32" description="0 while the instance runs alone"/>
        <field name="formerNodeId" id="7" type="int32" description="The node that was sent DropInstance as a primary and has not replied, or 0"/>
        <field name="toNodeId" id="8" type="int32" description="The target of the move; 0 for any node, -1 if a drain has given up"/>
        <field name="code" id="9" type="RefusalCode" description="The reason for which the last attempt has failed"/>
        <field name="phase" id="10" type="uint8" description="1 alone, 2 seeding, 3 ready, 4 after the end of the instance"/>
        <field name="isWanted" id="11" type="uint8" description="1 if the game asks for a standby"/>
        <field name="attempts" id="12" type="uint8" description="Failures in a row, or ticks of the log for which a switch has waited"/>
        <field name="allowsFarStandby" id="100" type="uint8" sinceVersion="7" description="1 if the standby may be in another region"/>
    </sbe:message>

    <!-- The stream of steps from a primary to its standby -->
    <sbe:message name="StandbySteps" id="770" semanticType="game>game" sinceVersion="5" description="A part of the stream of steps, or without bytes a heartbeat. The stream consists of messages, each after its length as an int32: the following ones, GameState, and the packets of session nodes">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64"/>
        <field name="position" id="3" type="int64" description="Of the first byte in the stream"/>
        <data name="bytes" id="4" type="varBytes"/>
    </sbe:message>
    <sbe:message name="StandbyAck" id="771" semanticType="game>game" sinceVersion="5" description="The reply to each StandbySteps">
        <field name="instanceId" id="1" type="int64"/>
        <field name="epoch" id="2" type="int64"/>
        <field name="receivedPosition" id="3" type="int64" description="The primary sends the later bytes again"/>
        <field name="appliedPosition" id="4" type="int64" description="The standby has applied the steps up to here"/>
        <field name="isComplete" id="5" type="BooleanType" description="TRUE if the standby is seeded, and knows all writes that have no outcome yet"/>
        <field name="isDiverged" id="6" type="BooleanType" description="TRUE after a CHECK with another hash. The primary then sends its GameState"/>
    </sbe:message>
    <sbe:message name="InstanceStep" id="772" semanticType="game>game" sinceVersion="5" description="A step of the primary">
        <field name="id" id="1" type="int64"/>
        <field name="number" id="2" type="int64"/>
        <field name="kind" id="3" type="StepKind"/>
        <data name="text" id="4" type="causeString"/>
    </sbe:message>
    <sbe:message name="StandbyPlayer" id="773" semanticType="game>game" sinceVersion="5" description="A player in a seed, or the offer of a seat that the game decides on">
        <field name="userId" id="1" type="int64"/>
        <field name="partyId" id="2" type="int64"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="guildId" id="4" type="int64"/>
        <field name="eventSeq" id="5" type="int64" description="As in OfferSeat"/>
        <field name="fence" id="6" type="int64" description="As in OfferSeat if the account was loaded, else 0"/>
        <field name="place" id="7" type="uint16" description="In a seed: the seat, or the place of a spectator after the seats. Otherwise the seat of OfferSeat"/>
        <field name="team" id="8" type="uint8"/>
        <field name="guildRank" id="9" type="uint8"/>
        <field name="arrival" id="62" type="ArrivalKind"/>
        <group name="balances" id="10" dimensionType="groupSizeEncoding">
            <field name="amount" id="11" type="int64"/>
            <data name="asset" id="12" type="keyString"/>
        </group>
        <group name="documents" id="13" dimensionType="groupSizeEncoding">
            <field name="collection" id="14" type="Keyword"/>
            <field name="version" id="15" type="int64"/>
            <data name="name" id="16" type="keyString"/>
            <data name="contents" id="17" type="documentBytes"/>
        </group>
        <data name="name" id="18" type="varString"/>
        <data name="joinData" id="19" type="joinBytes"/>
        <data name="ticket" id="20" type="varMessage" description="A whole GameTicket, or empty"/>
    </sbe:message>
    <sbe:message name="StandbySeat" id="774" semanticType="game>game" sinceVersion="5" description="A place in a seed, with the numbers of its traffic and the progress of its end">
        <field name="userId" id="1" type="int64" description="0 if the place is free"/>
        <field name="lastUserId" id="2" type="int64"/>
        <field name="offeredEventSeq" id="3" type="int64"/>
        <field name="attachedEventSeq" id="4" type="int64"/>
        <field name="inputSeq" id="5" type="int64" description="The last input that the game has had"/>
        <field name="ackedOutputSeq" id="6" type="int64"/>
        <field name="ackedStateSeq" id="7" type="int64"/>
        <field name="lastStateSeq" id="8" type="int64"/>
        <field name="broadcastKeys" id="9" type="uint64" description="A bit for each key whose newest state was a broadcast"/>
        <field name="lastInputSeq" id="10" type="int64" description="From FlushSeat while the player leaves. Otherwise the last input that has arrived: for a closed seat from version 6, for an open one from version 8"/>
        <field name="flushEventSeq" id="11" type="int64"/>
        <field name="endSinceNs" id="12" type="int64"/>
        <field name="endWaitNs" id="13" type="int64"/>
        <field name="flushNodeId" id="14" type="int32"/>
        <field name="nodeId" id="15" type="int32"/>
        <field name="attachment" id="16" type="int32"/>
        <field name="place" id="17" type="uint16"/>
        <field name="supportsStates" id="18" type="BooleanType" description="Always TRUE. Only nodes of release 0.5 read it"/>
        <field name="supportsTickOutputs" id="19" type="BooleanType" description="Likewise"/>
        <field name="leaveReason" id="20" type="SeatReason" description="Set only while the player waits to leave"/>
        <field name="endReason" id="21" type="SeatReason" description="Set only after the game has lost the player"/>
        <field name="transferId" id="23" type="int64" description="From HandOver, if endReason is TRANSFERRED"/>
        <data name="endText" id="22" type="causeString"/>
        <data name="endState" id="24" type="joinBytes" description="For SeatHandedOver"/>
    </sbe:message>
    <sbe:message name="StandbyPayload" id="775" semanticType="game>game" sinceVersion="5" description="An output or a state in a seed. Those of a place follow its StandbySeat">
        <field name="seq" id="1" type="int64"/>
        <field name="tick" id="2" type="int64"/>
        <field name="place" id="3" type="uint16"/>
        <field name="key" id="4" type="uint8"/>
        <field name="kind" id="5" type="PayloadKind"/>
        <data name="payload" id="6" type="varBytes"/>
    </sbe:message>
    <sbe:message name="StandbyHolding" id="776" semanticType="game>game" sinceVersion="5" description="The hold of a present or an earlier seat on the documents of an account, in a seed">
        <field name="accountId" id="1" type="int64"/>
        <field name="fence" id="2" type="int64"/>
        <field name="writeCount" id="3" type="int64" description="The writes and releases so far"/>
        <field name="outcomeCount" id="4" type="int64" description="Those that have an outcome"/>
        <field name="seat" id="5" type="int16" description="-1 if the game may still write to the account, -2 if the hold only waits for outcomes"/>
    </sbe:message>
    <sbe:message name="StandbyOutcome" id="777" semanticType="game>game" sinceVersion="5" description="The outcome of a write or a release">
        <field name="fence" id="1" type="int64" description="Of the holding; 0 for an outcome in a seed that waits for the next tick"/>
        <field name="userId" id="2" type="int64" description="In a seed, for the outcome of a visitor"/>
        <field name="number" id="3" type="int64" description="As in GameWrote; 0 for a release"/>
        <field name="accountId" id="4" type="int64"/>
        <field name="version" id="5" type="int64"/>
        <field name="code" id="6" type="RefusalCode"/>
        <group name="balances" id="7" dimensionType="shortGroup">
            <field name="amount" id="8" type="int64"/>
            <data name="asset" id="9" type="keyString"/>
        </group>
    </sbe:message>
    <sbe:message name="DefineArea" id="780" semanticType="master,console>master" sinceVersion="5" description="Creates, replaces or deletes an area. Sent to the ingress of the cluster; the reply is AreaDefined">
        <field name="area" id="1" type="Keyword"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="idleMs" id="3" type="int32" description="The time after which an empty layer closes"/>
        <field name="layersMax" id="4" type="uint16" description="0 deletes the area"/>
        <field name="capacity" id="5" type="uint8" description="The seats of a layer"/>
        <field name="reserve" id="6" type="uint8" description="The last seats of a layer, which only the parties of its players get"/>
        <field name="policy" id="7" type="LayerPolicy"/>
        <field name="replacedId" id="12" type="int64" sinceVersion="6" description="The id of the record that the sender has read, -1 if it has found none, or 0 to replace any. Refused with VERSION_CONFLICT if the area has changed since"/>
        <group name="attributes" id="8" dimensionType="attributeGroup" description="The parameters of the game, as in Create">
            <field name="name" id="9" type="Keyword"/>
            <field name="value" id="10" type="int64"/>
            <field name="kind" id="11" type="AttributeKind"/>
        </group>
    </sbe:message>
    <sbe:message name="AreaDefined" id="781" semanticType="master>master" sinceVersion="5" description="Sent to the egress of the cluster: the leader has applied or refused DefineArea">
        <field name="code" id="1" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="Travel" id="782" semanticType="player>master" sinceVersion="5" description="Requests a seat in an area or an instance. A player that has a seat is transferred">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="area" id="2" type="Keyword" description="0 for the instance"/>
        <field name="instanceId" id="3" type="int64"/>
        <data name="joinData" id="4" type="joinBytes" description="As in Join. Ignored in a transfer"/>
    </sbe:message>
    <sbe:message name="RequestTransfer" id="783" semanticType="game>master" sinceVersion="5" description="A game sends its player elsewhere. The reply is HandOver">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" description="From OfferSeat"/>
        <field name="toArea" id="4" type="Keyword" description="0 for the instance"/>
        <field name="toInstanceId" id="5" type="int64"/>
    </sbe:message>
    <sbe:message name="HandOver" id="784" semanticType="master>game" sinceVersion="5" description="A seat is reserved for a player of this instance; the reply is SeatHandedOver. With a code it refuses RequestTransfer, and has no reply">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="transferId" id="3" type="int64"/>
        <field name="toArea" id="4" type="Keyword" description="The area of the target, or 0"/>
        <field name="toInstanceId" id="5" type="int64"/>
        <field name="code" id="6" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="SeatHandedOver" id="785" semanticType="game>master" sinceVersion="5" description="The game has let a player go, who has acknowledged its events; or the game keeps the player">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" description="From OfferSeat"/>
        <field name="transferId" id="4" type="int64" description="From HandOver"/>
        <field name="isKept" id="5" type="BooleanType"/>
        <data name="state" id="6" type="joinBytes" description="The join data for the next game"/>
    </sbe:message>
    <sbe:message name="RequestGroupTransfer" id="788" semanticType="game>master" sinceVersion="7" description="A game sends several players elsewhere, all or none. The reply is HandOverGroup. A repetition is ignored while the journey lasts">
        <field name="instanceId" id="1" type="int64"/>
        <field name="toArea" id="2" type="Keyword" description="An area, or 0"/>
        <field name="toInstanceId" id="3" type="int64" description="An instance, or 0"/>
        <field name="toGame" id="4" type="GameType" description="The game of a new private instance, or empty"/>
        <field name="seatsMax" id="5" type="uint8" description="Of the new instance; 0 for the default of the game"/>
        <field name="isParty" id="13" type="BooleanType" description="TRUE for the whole party of the first user, who must be its leader or in no party"/>
        <field name="requestId" id="14" type="int64" description="Not 0"/>
        <group name="users" id="6" dimensionType="shortGroup">
            <field name="userId" id="7" type="int64"/>
        </group>
        <group name="attributes" id="8" dimensionType="attributeGroup" description="As in Create">
            <field name="name" id="9" type="Keyword"/>
            <field name="value" id="10" type="int64"/>
            <field name="kind" id="11" type="AttributeKind"/>
        </group>
        <data name="parameters" id="12" type="parameterBytes" description="As in Create"/>
    </sbe:message>
    <sbe:message name="HandOverGroup" id="789" semanticType="master>game" sinceVersion="7" description="The target of a journey runs, and has a seat for each member. The game lets all of these players go, or none. The reply is SeatHandedOver for each, first for a player that the game keeps. With a code it reports the failure of RequestGroupTransfer for the players that have not left, and has no reply">
        <field name="instanceId" id="1" type="int64"/>
        <field name="transferId" id="2" type="int64"/>
        <field name="toArea" id="3" type="Keyword" description="The area of the target, or 0"/>
        <field name="toInstanceId" id="4" type="int64"/>
        <field name="toGame" id="5" type="GameType" description="The game of the target"/>
        <field name="requestId" id="8" type="int64" description="From RequestGroupTransfer; 0 if this instance has not asked"/>
        <field name="causeUserId" id="9" type="int64" description="With a code, the member that is the cause, or 0"/>
        <field name="code" id="10" type="RefusalCode"/>
        <group name="users" id="6" dimensionType="idGroup" description="Further members in this instance follow in another message">
            <field name="userId" id="7" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="HandOverWaits" id="808" semanticType="game>master" sinceVersion="7" description="The game has let a member of a group go, but the player has not acknowledged its last events for two seconds">
        <field name="instanceId" id="1" type="int64"/>
        <field name="userId" id="2" type="int64"/>
        <field name="eventSeq" id="3" type="int64" description="From OfferSeat"/>
        <field name="transferId" id="4" type="int64" description="From HandOverGroup"/>
    </sbe:message>
    <sbe:message name="TransferFailed" id="794" semanticType="master>player" sinceVersion="7" description="The player and its group do not get their new seats. A player that has left a seat returns to it. A player whose own request has failed gets Refused instead">
        <field name="eventSeq" id="1" type="int64"/>
        <field name="userId" id="2" type="int64" description="The member that is the cause, or 0"/>
        <field name="code" id="3" type="RefusalCode"/>
        <data name="text" id="4" type="causeString" description="From the game that has declined the member, or empty"/>
    </sbe:message>
    <sbe:message name="TravelWithParty" id="795" semanticType="player>master" sinceVersion="7" description="The leader of a party requests seats in an area or an instance for all members that are not there yet. All get a seat, or none">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="area" id="2" type="Keyword" description="0 for the instance"/>
        <field name="instanceId" id="3" type="int64"/>
        <data name="joinData" id="4" type="joinBytes" description="As in Join"/>
    </sbe:message>
    <sbe:message name="FollowParty" id="796" semanticType="player>master" sinceVersion="7" description="Travel to the instance of the leader of the party, or else to that of the oldest member that plays elsewhere">
        <?client retry="request" reply="SeatGranted" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <data name="joinData" id="2" type="joinBytes" description="As in Travel"/>
    </sbe:message>
    <sbe:message name="SetPartyJoinData" id="797" semanticType="player>master" sinceVersion="7" description="Sets the join data of a member for the seats that are requested for its party, until the member leaves the party">
        <?client retry="request" reply="PartyRequestApplied"?>
        <field name="requestSeq" id="1" type="int64"/>
        <data name="joinData" id="2" type="joinBytes" description="Empty for the join data of the leader's request"/>
    </sbe:message>
    <sbe:message name="CreateForCaller" id="798" semanticType="world>master" sinceVersion="7" description="A service sends its caller into a new private instance. The reply is CreatedForCaller">
        <field name="key" id="1" type="int64" description="Not 0. The master applies a key once, and answers each repetition with the outcome so far"/>
        <field name="accountId" id="2" type="int64"/>
        <field name="gameType" id="3" type="GameType"/>
        <field name="seatsMax" id="4" type="uint8" description="0 for the default of the game"/>
        <field name="isForParty" id="5" type="BooleanType" description="TRUE for all members of the party of the caller, who must be its leader or in no party"/>
        <field name="dueMs" id="11" type="int64" description="Epoch time after which a new key is refused with CALL_TIMED_OUT; 0 for none"/>
        <group name="attributes" id="6" dimensionType="attributeGroup" description="As in Create">
            <field name="name" id="7" type="Keyword"/>
            <field name="value" id="8" type="int64"/>
            <field name="kind" id="9" type="AttributeKind"/>
        </group>
        <data name="parameters" id="10" type="parameterBytes" description="As in Create"/>
    </sbe:message>
    <sbe:message name="CreatedForCaller" id="799" semanticType="master>world" sinceVersion="7" description="The reply to CreateForCaller. The caller gets a refusal, or a later failure, as TransferFailed">
        <field name="key" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64" description="The new instance; 0 with a code"/>
        <field name="code" id="3" type="RefusalCode"/>
        <field name="isDone" id="4" type="BooleanType" description="TRUE once all players have their seats, or with a code"/>
    </sbe:message>
    <sbe:message name="GameHandOver" id="786" semanticType="game>game" sinceVersion="5" description="A call in a journal: handOver, or with a code transferRefused">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="toArea" id="4" type="Keyword"/>
        <field name="toInstanceId" id="5" type="int64"/>
        <field name="code" id="6" type="RefusalCode"/>
        <field name="seat" id="7" type="uint8"/>
    </sbe:message>
    <sbe:message name="GameTransferred" id="787" semanticType="game>game" sinceVersion="5" description="An action in a journal: the game has asked for a transfer, or without a target it has handed a player over">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="toArea" id="4" type="Keyword"/>
        <field name="toInstanceId" id="5" type="int64"/>
        <field name="seat" id="6" type="uint8"/>
        <data name="state" id="7" type="joinBytes"/>
    </sbe:message>
    <sbe:message name="GameSentGroup" id="804" semanticType="game>game" sinceVersion="7" description="An action in a journal: the game has asked for the transfer of a group">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <data name="request" id="4" type="argumentsString" description="The seats and the target as a text"/>
    </sbe:message>
    <sbe:message name="GameAcceptedMember" id="805" semanticType="game>game" sinceVersion="7" description="An action in a journal: the previous joinAttempt has accepted a member of a group. The joins follow if all members are accepted">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
    </sbe:message>
    <sbe:message name="StandbyJourney" id="806" semanticType="game>game" sinceVersion="7" description="The fields of an OfferSeat that are about a group, for the StandbyPlayer that follows">
        <field name="toArea" id="1" type="Keyword"/>
        <field name="toInstanceId" id="2" type="int64"/>
        <field name="refusal" id="3" type="RefusalCode"/>
        <field name="groupSize" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="StandbyRequest" id="807" semanticType="game>game" sinceVersion="7" description="In a seed, a request for a transfer that has no reply. A takeover repeats the request">
        <field name="requestId" id="1" type="int64" description="The last StandbyRequest of a seed has the last id that was used"/>
        <field name="endTick" id="4" type="int64" description="The tick in which the game has ended and begun to wait for the replies, or -1"/>
        <field name="seat" id="2" type="int16" description="Of a single player; -1 for a group"/>
        <field name="firstUserId" id="5" type="int64" description="Of a group; 0 for a single player"/>
        <data name="message" id="3" type="varMessage" description="The command; empty in the last StandbyRequest"/>
    </sbe:message>
    <sbe:message name="AreaRecord" id="790" semanticType="master>master" sinceVersion="5" description="An area, with the fields of DefineArea">
        <field name="recordId" id="1" type="int64"/>
        <field name="area" id="2" type="Keyword"/>
        <field name="layerKey" id="3" type="int64" description="A hash of name, game, capacity and parameters"/>
        <field name="gameType" id="4" type="GameType"/>
        <field name="definition" id="5" type="AreaBytes" description="The whole DefineArea"/>
        <field name="idleMs" id="6" type="int32"/>
        <field name="layersMax" id="7" type="int16"/>
        <field name="capacity" id="8" type="uint8"/>
        <field name="reserve" id="9" type="uint8"/>
        <field name="policy" id="10" type="LayerPolicy"/>
    </sbe:message>
    <sbe:message name="LayerRecord" id="791" semanticType="master>master" sinceVersion="5" description="An instance that an area has opened">
        <field name="instanceId" id="1" type="int64"/>
        <field name="area" id="2" type="Keyword"/>
        <field name="layerKey" id="3" type="int64" description="That of the area when the layer opened"/>
        <field name="dueMs" id="4" type="int64" description="The time at which the layer closes if it is empty, or 0"/>
    </sbe:message>
    <sbe:message name="TransferRecord" id="792" semanticType="master>master" sinceVersion="5" description="A user on its way to another instance">
        <field name="userId" id="1" type="int64"/>
        <field name="transferId" id="2" type="int64"/>
        <field name="keptInstanceId" id="3" type="int64" description="The instance with a seat that is kept for the user: the target in phase 1, the source in phase 2; or 0"/>
        <field name="dueMs" id="4" type="int64" description="The time of the next offer in phase 3, or 0"/>
        <field name="state" id="5" type="HandedBytes"/>
        <field name="stateBytes" id="6" type="int16"/>
        <field name="keptSeat" id="7" type="uint8"/>
        <field name="phase" id="8" type="uint8" description="1 leaving, 2 arriving, 3 returning"/>
        <field name="attempts" id="9" type="uint8" description="The offers of phase 3"/>
    </sbe:message>
    <sbe:message name="TravellerRecord" id="793" semanticType="master>master" sinceVersion="7" description="A member of a journey: of users that go to one instance, all or none">
        <field name="userId" id="1" type="int64"/>
        <field name="journeyId" id="2" type="int64" description="0 after a failure"/>
        <field name="targetId" id="3" type="int64" description="The instance in which a seat is reserved"/>
        <field name="partyId" id="4" type="int64" description="For the game"/>
        <field name="dueMs" id="5" type="int64" description="The time at which the journey fails unless the user is handed over, or 0"/>
        <field name="toArea" id="6" type="Keyword" description="The area of the target, or 0"/>
        <field name="requestId" id="7" type="int64" description="From a RequestGroupTransfer of the user's instance, or the key of CreateForCaller, or 0"/>
        <field name="joinData" id="8" type="HandedBytes" description="From the player"/>
        <field name="code" id="9" type="int32" description="The RefusalCode of the failure"/>
        <field name="joinBytes" id="10" type="int16"/>
        <field name="seat" id="11" type="uint8"/>
        <field name="team" id="12" type="uint8"/>
        <field name="phase" id="13" type="uint8" description="1 waiting, 2 leaving, 3 ready, 4 arriving, 5 failed"/>
        <field name="origin" id="14" type="uint8" description="The journey was requested by: 0 a player, 1 a party, 2 a game, 3 a match, 4 a service"/>
        <field name="isCancelled" id="15" type="BooleanType" description="As in SeatGroupRecord"/>
    </sbe:message>
    <sbe:message name="CreationRecord" id="801" semanticType="master>master" sinceVersion="7" description="The outcome of a CreateForCaller that was applied lately">
        <field name="recordId" id="1" type="int64"/>
        <field name="key" id="2" type="int64"/>
        <field name="instanceId" id="3" type="int64"/>
        <field name="code" id="4" type="int32" description="A RefusalCode"/>
        <field name="isDone" id="5" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="ExpectedMemberRecord" id="802" semanticType="master>master" sinceVersion="7" description="A user for which a layer keeps room, since a member of its party has gone there">
        <field name="userId" id="1" type="int64"/>
        <field name="instanceId" id="2" type="int64"/>
        <field name="dueMs" id="3" type="int64" description="The time at which the room is given to others"/>
    </sbe:message>
    <sbe:message name="WaitingEntryRecord" id="1130" semanticType="master>master" sinceVersion="8" description="A Travel or TravelWithParty to an area that waits for a game node">
        <field name="userId" id="1" type="int64"/>
        <field name="requestSeq" id="2" type="int64"/>
        <field name="area" id="3" type="Keyword"/>
        <field name="instanceId" id="4" type="int64" description="The instance of the user at the request, or 0"/>
        <field name="dueMs" id="5" type="int64" description="The time of the next attempt"/>
        <field name="untilMs" id="6" type="int64" description="The time from which the request is refused"/>
        <field name="joinData" id="7" type="HandedBytes"/>
        <field name="joinBytes" id="8" type="int16"/>
        <field name="isOfParty" id="9" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="PartyJoinDataRecord" id="803" semanticType="master>master" sinceVersion="7" description="The join data of a member of a party">
        <field name="userId" id="1" type="int64"/>
        <field name="joinData" id="2" type="HandedBytes"/>
        <field name="joinBytes" id="3" type="int16"/>
    </sbe:message>

    <!-- Saved games: instances that outlive the process of their game node. -->
    <sbe:message name="SuspendNode" id="950" semanticType="game>master" sinceVersion="6" description="The node is about to save its games and stop. Ready standbys take over, and all other pairs of the node end. The reply is SaveInstances">
        <field name="reserved" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="SaveInstances" id="951" semanticType="master>game" sinceVersion="6" description="The node is in no pair, and gets no further instance or player">
        <field name="reserved" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="InstancesKept" id="952" semanticType="master>game" sinceVersion="6" description="Some instances that the savedIncarnation had. The node is suspended until it sends ResumeInstances">
        <field name="commandSeq" id="1" type="int64" description="The last command of that incarnation that was applied; the highest value if that is not known"/>
        <field name="isLast" id="2" type="BooleanType"/>
        <group name="instances" id="3" dimensionType="groupSizeEncoding">
            <field name="instanceId" id="4" type="int64"/>
        </group>
    </sbe:message>
    <sbe:message name="InstanceMissing" id="953" semanticType="game>master" sinceVersion="6" description="The node cannot continue an instance after its restart. A ready standby takes over; otherwise the instance is lost">
        <field name="instanceId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="ResumeInstances" id="954" semanticType="game>master" sinceVersion="6" description="The node has restored all kept instances that are not missing. The reply is TakeOver for each, and then InstancesResumed">
        <field name="reserved" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="InstancesResumed" id="955" semanticType="master>game" sinceVersion="6" description="No further saved game continues. Without InstancesKept before it, the saved games are of an incarnation that the master does not know">
        <field name="reserved" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="MakeDurable" id="956" semanticType="game>master" sinceVersion="6" description="The node keeps all steps of an instance on its disk. The master counts the commands of that instance until it moves or ends">
        <field name="instanceId" id="1" type="int64"/>
    </sbe:message>
    <sbe:message name="DurableCounted" id="957" semanticType="master>game" sinceVersion="6" description="Tells a node how many commands of a durable instance were applied since MakeDurable, so that it need not keep them">
        <field name="instanceId" id="1" type="int64"/>
        <field name="count" id="2" type="int64" description="Counts the same commands as CommandsCounted"/>
        <field name="isClosed" id="3" type="BooleanType" description="TRUE if the instance has ended, so that its saved game is not needed"/>
    </sbe:message>
    <sbe:message name="DurableRecord" id="958" semanticType="master>master" sinceVersion="6" description="An instance whose node has sent MakeDurable">
        <field name="instanceId" id="1" type="int64"/>
        <field name="commandCount" id="2" type="int64" description="As in DurableCounted"/>
    </sbe:message>
    <sbe:message name="SavedCommand" id="959" semanticType="game>game" sinceVersion="6" description="A counted command that the master may not have applied, in the seed of a saved game">
        <data name="message" id="1" type="varMessage"/>
    </sbe:message>
    <sbe:message name="SavedWrite" id="960" semanticType="game>game" sinceVersion="6" description="A write without an outcome, in the seed of a saved game. A write without changes is a release">
        <field name="accountId" id="1" type="int64"/>
        <field name="fence" id="2" type="int64"/>
        <field name="number" id="3" type="int64" description="The number that the game knows"/>
        <group name="changes" id="4" dimensionType="shortGroup">
            <field name="collection" id="5" type="Keyword" description="0 for ADD"/>
            <field name="expectedVersion" id="6" type="int64"/>
            <field name="delta" id="7" type="int64"/>
            <field name="kind" id="8" type="ChangeKind"/>
            <data name="name" id="9" type="keyString"/>
            <data name="contents" id="10" type="documentBytes"/>
        </group>
    </sbe:message>
    <sbe:message name="GameCountRecord" id="990" semanticType="master>master" sinceVersion="6" description="The games that have left their game nodes during an operation, or during the stop that it has prepared">
        <field name="operationId" id="1" type="int64"/>
        <field name="nodeId" id="2" type="int32" description="The game node that has stopped for the operation, until its last game has resumed or ended; else 0"/>
        <field name="ended" id="3" type="int32" description="Games that were not over"/>
        <field name="finished" id="4" type="int32" description="Games that have ended by themselves"/>
        <field name="moved" id="5" type="int32" description="Games that continue on another node"/>
    </sbe:message>

    <!-- Versions of the games. The log has their names and definitions; the masters keep their files beside it. -->
    <sbe:message name="ChangeVersion" id="970" semanticType="master,console>master" sinceVersion="6" description="Sent to the ingress of the cluster; the reply is VersionChanged. A repetition changes nothing">
        <field name="version" id="1" type="Keyword" description="The beginning of the SHA-256 of its file, in base 32"/>
        <field name="replaced" id="2" type="Keyword" description="For SWITCH: the current version that the sender has read, or 0. Refused with VERSION_CONFLICT if it has changed since"/>
        <field name="partOffset" id="3" type="int32" description="For STAGE: the length of the earlier parts"/>
        <field name="crashesMax" id="4" type="int32" description="For SWITCH: the number of crashes that ends a trial"/>
        <field name="action" id="5" type="VersionAction"/>
        <field name="share" id="6" type="uint8" description="For SWITCH: the percentage of the new instances, from 1"/>
        <data name="part" id="7" type="definitionBytes" description="For STAGE: PutQueue and DefineArea"/>
    </sbe:message>
    <sbe:message name="VersionChanged" id="971" semanticType="master>master" sinceVersion="6" description="Sent to the egress of the cluster: the leader has applied or refused ChangeVersion">
        <field name="subject" id="1" type="Keyword" description="The leaderboard, collection, queue or area that is refused, or 0"/>
        <field name="code" id="2" type="RefusalCode"/>
    </sbe:message>
    <sbe:message name="VersionListed" id="972" semanticType="master>game,session" sinceVersion="6" description="A version is new to the node, or has another state. A game node loads it, and replies with VersionLoaded">
        <field name="version" id="1" type="Keyword"/>
        <field name="state" id="2" type="VersionState"/>
        <field name="isDescribed" id="3" type="BooleanType" description="FALSE if DescribeVersion must precede the reply"/>
    </sbe:message>
    <sbe:message name="DescribeVersion" id="973" semanticType="game>master" sinceVersion="6" description="A part of what the classes of a version declare. The last part adds a version that the master does not know">
        <field name="version" id="1" type="Keyword"/>
        <field name="isLast" id="2" type="BooleanType"/>
        <data name="part" id="3" type="definitionBytes" description="DescribeGame, DeclareGameType, DeclareCollection, DefineLeaderboard and DefineAsset"/>
    </sbe:message>
    <sbe:message name="DescribeGame" id="974" semanticType="game>master" sinceVersion="6" description="A game of a version; only inside DescribeVersion">
        <field name="types" id="1" type="int64" description="As in AnnounceTypes"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="startTimeoutMs" id="3" type="int32"/>
        <field name="seatsMin" id="4" type="uint8"/>
        <field name="seatsMax" id="5" type="uint8"/>
        <field name="edition" id="100" type="uint8" sinceVersion="7" description="1 for a game with the rules of today, 0 for an old stored version; plus 128 for an engine server"/>
    </sbe:message>
    <sbe:message name="VersionLoaded" id="975" semanticType="game>master" sinceVersion="6" description="The node can run a version, or has failed to load it. A later message replaces an earlier one">
        <field name="version" id="1" type="Keyword"/>
        <field name="isOwn" id="2" type="BooleanType" description="TRUE while the version is a jar of the node's game.jars"/>
        <field name="takesAllGames" id="3" type="BooleanType" description="FALSE if the node runs only the games of its registration"/>
        <data name="failure" id="4" type="crashString" description="Empty if the version is loaded"/>
    </sbe:message>
    <sbe:message name="ReportFit" id="976" semanticType="game>master" sinceVersion="6" description="A client with some types can read a game with other types">
        <field name="clientTypes" id="1" type="int64"/>
        <field name="gameTypes" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="AnnounceTypes" id="977" semanticType="player>master" sinceVersion="6" description="Names the types that the client has of a game. From now on the user gets only seats that fit. The master keeps the last four games">
        <?client retry="request" reply="TypesAnnounced" plain="false"?>
        <field name="requestSeq" id="1" type="int64"/>
        <field name="types" id="2" type="int64" description="The low 40 bits of the 64-bit FNV-1a of the shape in UTF-8; 0 for none. The shape may be any that the client can read"/>
        <field name="gameType" id="3" type="GameType"/>
    </sbe:message>
    <sbe:message name="TypesAnnounced" id="978" semanticType="master>player" sinceVersion="6" description="The reply to AnnounceTypes">
        <field name="requestSeq" id="1" type="int64"/>
        <field name="eventSeq" id="2" type="int64"/>
        <field name="version" id="3" type="Keyword" description="The version of the game for new instances, or 0 if the game has none"/>
        <field name="seatVersion" id="4" type="Keyword" description="The version of the user's instance if that is of this game, or 0"/>
        <field name="isFitting" id="5" type="BooleanType" description="FALSE unless the master knows that the types fit new instances. The client may then compare them with the file types/GAME of the version, and announce that shape"/>
    </sbe:message>
    <sbe:message name="ReadVersionFile" id="979" semanticType="player>session" sinceVersion="6" description="Reads a part of a public file of a version. With MASTER_UNAVAILABLE the node is still fetching the file">
        <?client retry="query" reply="VersionFileRead"?>
        <field name="queryId" id="1" type="int64"/>
        <field name="version" id="2" type="Keyword"/>
        <field name="partOffset" id="3" type="int32"/>
        <data name="path" id="4" type="crashString" description="types/GAME for a shape, or config/NAME for the public part of balance data, as JSON"/>
    </sbe:message>
    <sbe:message name="VersionFileRead" id="980" semanticType="session>player" sinceVersion="6" description="The result of ReadVersionFile">
        <field name="queryId" id="1" type="int64"/>
        <field name="fileLength" id="2" type="int32"/>
        <field name="version" id="4" type="Keyword" sinceVersion="7" description="The version that the part is from. For balance data that services read, it is the current version. If it changes between two parts, read the file again"/>
        <data name="part" id="3" type="fileBytes"/>
    </sbe:message>
    <sbe:message name="VersionReplaced" id="1890" semanticType="session>player" sinceVersion="8" description="Balance data may have changed, so read it again. Only a connection that has sent ReadVersionFile gets this message">
        <field name="version" id="892" type="Keyword" description="The current version"/>
    </sbe:message>
    <sbe:message name="VersionRecord" id="981" semanticType="master>master" sinceVersion="6" description="A version of the games">
        <field name="number" id="1" type="int64"/>
        <field name="version" id="2" type="Keyword"/>
        <field name="timestampMs" id="3" type="int64" description="The time of its last change of state"/>
        <field name="changedMs" id="4" type="int64" description="The same by the clock of the log"/>
        <field name="rank" id="5" type="int64" description="Higher for a version that became current later"/>
        <field name="chances" id="6" type="int64" description="The new instances that could have run its trial"/>
        <field name="failure" id="7" type="CrashText" description="The last failure to load it"/>
        <field name="failedNodeId" id="8" type="int32"/>
        <field name="crashes" id="9" type="int32"/>
        <field name="crashesMax" id="10" type="int32" description="Its trial ends when crashes reaches this number"/>
        <field name="state" id="11" type="VersionState"/>
        <field name="share" id="12" type="uint8"/>
        <field name="reserved" id="13" type="uint16"/>
    </sbe:message>
    <sbe:message name="VersionGameRecord" id="982" semanticType="master>master" sinceVersion="6" description="A game of a version, as in DescribeGame">
        <field name="recordId" id="1" type="int64"/>
        <field name="version" id="2" type="Keyword"/>
        <field name="types" id="3" type="int64"/>
        <field name="gameType" id="4" type="int32" description="The number of its GameTypeRecord"/>
        <field name="startTimeoutMs" id="5" type="int32"/>
        <field name="versionSlot" id="6" type="int32" description="The slot of the VersionRecord, plus 1"/>
        <field name="seatsMin" id="7" type="uint8"/>
        <field name="seatsMax" id="8" type="uint8"/>
        <field name="isLive" id="9" type="uint8" description="1 if new instances may run it"/>
        <field name="reserved" id="10" type="uint8" description="From version 7 on, the field edition of DescribeGame"/>
    </sbe:message>
    <sbe:message name="NodeVersionsRecord" id="983" semanticType="master>master" sinceVersion="6" description="The versions of a game node, with a bit for the slot of each">
        <field name="nodeId" id="1" type="int64"/>
        <field name="loaded0" id="2" type="uint64"/>
        <field name="loaded1" id="3" type="uint64"/>
        <field name="failed0" id="4" type="uint64"/>
        <field name="failed1" id="5" type="uint64"/>
        <field name="own0" id="6" type="uint64"/>
        <field name="own1" id="7" type="uint64"/>
        <field name="takesAllGames" id="8" type="int64"/>
    </sbe:message>
    <sbe:message name="InstanceVersionRecord" id="984" semanticType="master>master" sinceVersion="6" description="The version that an instance runs">
        <field name="instanceId" id="1" type="int64"/>
        <field name="game" id="2" type="int32" description="The slot of the VersionGameRecord, plus 1"/>
        <field name="isLayer" id="3" type="uint8"/>
        <field name="hasCrashed" id="4" type="uint8"/>
        <field name="reserved" id="5" type="uint16"/>
    </sbe:message>
    <sbe:message name="UserTypesRecord" id="985" semanticType="master>master" sinceVersion="6" description="The types that a user has announced, newest first. The high 24 bits of each are a hash of the game's name">
        <field name="userId" id="1" type="int64"/>
        <field name="types0" id="2" type="int64"/>
        <field name="types1" id="3" type="int64"/>
        <field name="types2" id="4" type="int64"/>
        <field name="types3" id="5" type="int64"/>
    </sbe:message>
    <sbe:message name="FitRecord" id="986" semanticType="master>master" sinceVersion="6" description="A recent ReportFit">
        <field name="pair" id="1" type="int64" description="A hash of both types"/>
    </sbe:message>
    <sbe:message name="CallService" id="1000" semanticType="player>world" sinceVersion="6" description="Calls a method of a service. A repeat gets the first reply">
        <?client retry="write" reply="ServiceReplied" unknownAfter="STORE_AWAY" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="writer" id="3" type="int64" description="As in WriteDocument"/>
        <field name="number" id="4" type="int64" description="As in WriteDocument"/>
        <field name="takesParts" id="70" type="BooleanType" sinceVersion="7" description="TRUE if the client follows nextStart. Otherwise a call with a longer result is refused with PAYLOAD_TOO_LARGE"/>
        <field name="start" id="71" type="int32" sinceVersion="7" description="0, or nextStart of the previous reply"/>
        <data name="method" id="5" type="keyString" description="Such as shop.buy"/>
        <data name="arguments" id="6" type="argumentsString" description="An object with the parameters by name"/>
        <data name="configs" id="890" type="configsString" sinceVersion="8" description="NAME=HASH; for each file of balance data that the player is shown. HASH is of the file's text, as in AnnounceTypes, in decimal. If the method reads one of these files and it has changed, the call is refused with CONFIG_CHANGED"/>
    </sbe:message>
    <sbe:message name="ServiceReplied" id="1001" semanticType="world>player,session" sinceVersion="6" description="The effects of a call are in the store">
        <field name="callId" id="1" type="int64"/>
        <field name="changesBalances" id="3" type="BooleanType" description="If TRUE, the session node also sends BalancesChanged"/>
        <field name="nextStart" id="70" type="int32" sinceVersion="7" description="If above 0, the result continues: repeat the call with this start and a new callId"/>
        <data name="result" id="2" type="valueString"/>
    </sbe:message>
    <sbe:message name="ReadNotices" id="1002" semanticType="player>world" sinceVersion="6" description="Marks notices as handled, and reads the next ones. BalancesChanged announces new notices">
        <?client retry="call" reply="NoticesRead" plain="false"?>
        <field name="callId" id="1" type="int64"/>
        <field name="attempt" id="2" type="uint8"/>
        <field name="handled" id="3" type="int64" description="The number of the last notice that the player has handled, or 0"/>
    </sbe:message>
    <sbe:message name="NoticesRead" id="1003" semanticType="world>player" sinceVersion="6" description="The oldest notices that are not handled; none at the end">
        <field name="callId" id="1" type="int64"/>
        <group name="notices" id="2" dimensionType="shortGroup">
            <field name="number" id="3" type="int64"/>
            <field name="timeMs" id="4" type="int64"/>
            <field name="sender" id="5" type="int64" description="The account of the call, or 0"/>
            <data name="name" id="6" type="keyString" description="The simple name of the record"/>
            <data name="contents" id="7" type="valueString"/>
        </group>
    </sbe:message>
    <sbe:message name="ServicesOffered" id="1004" semanticType="game>world" sinceVersion="6" description="The services that a game node runs. It repeats this message">
        <field name="version" id="1" type="Keyword"/>
        <field name="nodeId" id="2" type="int32" description="The sender"/>
        <field name="isDeployed" id="3" type="BooleanType" description="TRUE for the current version, and FALSE for the own jars of the node"/>
        <field name="roundTripMs" id="100" type="int32" sinceVersion="7" description="From the sender to the leader of the masters; 0 for a node without node.region"/>
        <group name="methods" id="4" dimensionType="groupSizeEncoding">
            <field name="trigger" id="5" type="Trigger"/>
            <data name="name" id="6" type="keyString" description="As in RunCall"/>
            <data name="label" id="7" type="keyString" description="Such as shop.buy"/>
            <data name="schedule" id="8" type="scheduleString" description="Of a job"/>
            <data name="zone" id="9" type="zoneString" description="Of a job"/>
        </group>
    </sbe:message>
    <sbe:message name="RunCall" id="1005" semanticType="world>game" sinceVersion="6" description="Runs a method of a service once, which changes nothing. The reply is CallRan">
        <field name="requestId" id="1" type="int64" description="Returned in the reply"/>
        <field name="callId" id="2" type="int64" description="Names the call in ledgers, crashes and captures"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="timeMs" id="4" type="int64"/>
        <field name="nodeId" id="5" type="int32" description="The sender"/>
        <field name="trigger" id="6" type="Trigger"/>
        <field name="resultBytesMax" id="70" type="int32" sinceVersion="7" description="What the caller can receive. 0 for a run with the rules of level 6"/>
        <field name="lacksBalances" id="71" type="BooleanType" sinceVersion="7" description="TRUE if the group has only some balances, then also with the amount 0"/>
        <field name="isFromCopy" id="882" type="BooleanType" sinceVersion="8" description="TRUE if the data may be stale. A method that throws is then not reported, and the reply has VERSION_CONFLICT"/>
        <group name="balances" id="7" dimensionType="groupSizeEncoding">
            <field name="amount" id="8" type="int64"/>
            <data name="asset" id="9" type="keyString"/>
        </group>
        <group name="collections" id="10" dimensionType="groupSizeEncoding" description="Those whose documents are all here">
            <field name="collection" id="11" type="Keyword"/>
        </group>
        <group name="documents" id="12" dimensionType="groupSizeEncoding">
            <field name="collection" id="13" type="Keyword"/>
            <field name="version" id="14" type="int64" description="0 if the document does not exist"/>
            <data name="name" id="15" type="keyString"/>
            <data name="contents" id="16" type="documentBytes"/>
        </group>
        <data name="name" id="17" type="keyString" description="The method, the type of a timer, or empty for a hook"/>
        <data name="arguments" id="18" type="valueString"/>
        <data name="key" id="19" type="varSecret" description="For the random numbers"/>
    </sbe:message>
    <sbe:message name="CallRan" id="1006" semanticType="game>world" sinceVersion="6" description="The result of RunCall">
        <field name="requestId" id="1" type="int64"/>
        <field name="callId" id="2" type="int64"/>
        <field name="version" id="3" type="Keyword" description="That has run"/>
        <field name="code" id="4" type="RefusalCode"/>
        <field name="hasDrawn" id="20" type="BooleanType" sinceVersion="7" description="TRUE if the method may have used its random numbers"/>
        <field name="nodeId" id="21" type="int32" offset="28" sinceVersion="7" description="The sender"/>
        <group name="effects" id="5" dimensionType="groupSizeEncoding" description="In their order">
            <field name="collection" id="6" type="Keyword"/>
            <field name="account" id="7" type="int64"/>
            <field name="amount" id="8" type="int64"/>
            <field name="kind" id="9" type="EffectKind"/>
            <data name="name" id="10" type="keyString"/>
            <data name="contents" id="11" type="documentBytes"/>
        </group>
        <data name="text" id="12" type="valueString" description="The result, or the detail of a refusal"/>
        <data name="longResult" id="70" type="longBytes" sinceVersion="7" description="In place of the text, a result that is too long for it"/>
    </sbe:message>
    <sbe:message name="PacketPart" id="1040" semanticType="world,game>world,game" sinceVersion="7" description="A part of an OwnerRead, a LedgerRead, a RunCall or a CallRan above 120 KiB. The reply is PacketPartTaken">
        <field name="packetId" id="1" type="int64"/>
        <field name="nodeId" id="2" type="int32" description="The sender"/>
        <field name="totalBytes" id="3" type="int32"/>
        <field name="start" id="4" type="int32"/>
        <data name="part" id="5" type="documentBytes"/>
    </sbe:message>
    <sbe:message name="PacketPartTaken" id="1041" semanticType="world,game>world,game" sinceVersion="7" description="Asks for the next part of a packet">
        <field name="packetId" id="1" type="int64"/>
        <field name="nodeId" id="2" type="int32" description="The sender"/>
        <field name="receivedBytes" id="3" type="int32"/>
    </sbe:message>
    <sbe:message name="CallFaulted" id="1019" semanticType="world>game" sinceVersion="7" description="Has a call listed as a crash that has not thrown, and waits for another release">
        <field name="callId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
        <data name="label" id="3" type="keyString" description="Such as shop.buy"/>
        <data name="detail" id="4" type="valueString"/>
    </sbe:message>
    <sbe:message name="SwitchHooks" id="1007" semanticType="world>master" sinceVersion="6" description="Says which hooks the services have">
        <field name="hasLogins" id="1" type="BooleanType" description="The feed needs LoginNoted"/>
        <field name="hasResults" id="2" type="BooleanType" description="The feed needs ResultNoted"/>
        <field name="checksTickets" id="3" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="TicketChecksSwitched" id="1008" semanticType="master>session" sinceVersion="6" description="Follows a change, and the registration while checks are on">
        <field name="isOn" id="1" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="CheckTicket" id="1009" semanticType="session>world" sinceVersion="6" description="Lets the services check a ticket. The reply is TicketChecked">
        <field name="connectionId" id="1" type="int64"/>
        <field name="checkId" id="2" type="int64" description="Differs for each ticket of the session node"/>
        <field name="accountId" id="3" type="int64"/>
        <field name="nodeId" id="4" type="int32" description="The sender"/>
        <group name="queues" id="5" dimensionType="queueGroup">
            <field name="queue" id="6" type="Keyword"/>
        </group>
        <data name="attributes" id="7" type="attributesMessage"/>
    </sbe:message>
    <sbe:message name="TicketChecked" id="1010" semanticType="world>session" sinceVersion="6" description="The attributes with which a ticket may wait, or its refusal">
        <field name="connectionId" id="1" type="int64"/>
        <field name="checkId" id="2" type="int64" description="Differs for each ticket of the session node"/>
        <field name="code" id="3" type="RefusalCode"/>
        <data name="attributes" id="4" type="attributesMessage"/>
        <data name="detail" id="5" type="reasonString"/>
    </sbe:message>
    <sbe:message name="HooksRecord" id="1011" semanticType="master>master" sinceVersion="6" description="The last SwitchHooks, while it names a hook">
        <field name="recordId" id="1" type="int64"/>
        <field name="hasLogins" id="2" type="BooleanType"/>
        <field name="hasResults" id="3" type="BooleanType"/>
        <field name="checksTickets" id="4" type="BooleanType"/>
    </sbe:message>
    <sbe:message name="CallKeyRecord" id="1012" semanticType="master>master" sinceVersion="6" description="The key of a score of a service that was applied lately">
        <field name="recordId" id="1" type="int64"/>
        <field name="key" id="2" type="int64"/>
    </sbe:message>
    <sbe:message name="GameClockSet" id="1013" semanticType="game>game" sinceVersion="6" description="A step in a journal: the host corrected the game's clock between two ticks">
        <field name="instanceId" id="1" type="int64"/>
        <field name="step" id="2" type="int64"/>
        <field name="tick" id="3" type="int64"/>
        <field name="tickZeroMs" id="4" type="int64" description="As in GameBegun"/>
    </sbe:message>

    <!-- Regions -->
    <sbe:message name="SetRegion" id="1100" semanticType="session,game>master" sinceVersion="7" description="Names the node.region of a node, after its registration. A session node sends it again when the order of the other regions changes">
        <field name="isBack" id="4" type="BooleanType" description="TRUE in reply to the NodeSuspended about this session node. Until then its UserEnter is refused with REGION_CUT, since the player may have gone elsewhere"/>
        <group name="nextRegions" id="1" dimensionType="groupSizeEncoding" description="The game nodes of other regions that reply, nearest first. The master keeps the first eight regions">
            <field name="nodeId" id="2" type="int32"/>
        </group>
        <data name="region" id="3" type="nameString"/>
    </sbe:message>
    <sbe:message name="NodeLocated" id="1101" semanticType="master>session" sinceVersion="7" description="A node has sent SetRegion. Follows its NodeUp">
        <field name="nodeId" id="1" type="int32"/>
        <field name="keptMs" id="2" type="int64" description="The time for which the master keeps the users and instances of a silent region"/>
        <field name="kind" id="4" type="NodeKind"/>
        <data name="region" id="3" type="nameString"/>
    </sbe:message>
    <sbe:message name="RegionRecord" id="1102" semanticType="master>master" sinceVersion="7" description="The last SetRegion of a node">
        <field name="nodeId" id="1" type="int64"/>
        <field name="regionHash" id="2" type="int64" description="As in NodeRecord"/>
        <field name="silentMs" id="6" type="int64" description="The last time at which the whole region had been silent for half a lease, or 0"/>
        <field name="heldUntilMs" id="5" type="int64" description="The time until which the commands of the node may wait for its region; -1 from its suspension until its next command"/>
        <field name="nextHashes" id="3" type="RegionHashes" description="Of the next regions, padded with zeros"/>
        <field name="name" id="4" type="RegionName"/>
    </sbe:message>
    <sbe:message name="ProbeRegion" id="1103" semanticType="session>game" sinceVersion="7" description="Measures the round trip to a game node of another region. The reply is RegionProbed">
        <field name="sentNs" id="1" type="int64" description="The sender's clock"/>
        <field name="nodeId" id="2" type="int32" description="The sender"/>
    </sbe:message>
    <sbe:message name="RegionProbed" id="1104" semanticType="game>session" sinceVersion="7" description="The reply to ProbeRegion">
        <field name="sentNs" id="1" type="int64" description="From ProbeRegion"/>
        <field name="nodeId" id="2" type="int32" description="The sender"/>
        <field name="roundTripMs" id="3" type="int32" description="As in ServicesOffered"/>
    </sbe:message>

    <sbe:message name="ReportSupply" id="1110" semanticType="game>master" sinceVersion="7" description="Says if a node has an engine server for a new instance. Without a report the supply is READY">
        <field name="version" id="1" type="Keyword"/>
        <field name="gameType" id="2" type="GameType"/>
        <field name="supply" id="3" type="ServerSupply"/>
        <field name="startsMax" id="4" type="int32" description="The instances that can still get a server, including those that wait for one; -1 withdraws the report"/>
    </sbe:message>
    <sbe:message name="SupplyRecord" id="1111" semanticType="master>master" sinceVersion="7" description="The last ReportSupply of a node for a game">
        <field name="recordId" id="1" type="int64" description="A hash of the node, the version and the game type"/>
        <field name="nodeId" id="2" type="int64"/>
        <field name="startsMax" id="4" type="int32"/>
        <field name="supply" id="3" type="ServerSupply"/>
    </sbe:message>
    <sbe:message name="CallForEngine" id="1112" semanticType="game>world" sinceVersion="7" description="Calls a method of a service for an engine server, as a backend does. A repeat gets the first reply">
        <field name="requestId" id="1" type="int64"/>
        <field name="accountId" id="2" type="int64" description="Or 0"/>
        <field name="keyHash" id="3" type="int64" description="Equal in all repeats"/>
        <field name="nodeId" id="4" type="int32" description="The sender"/>
        <data name="method" id="5" type="keyString"/>
        <data name="arguments" id="6" type="valueString"/>
    </sbe:message>
    <sbe:message name="EngineCallEnded" id="1113" semanticType="world>game" sinceVersion="7" description="The reply to CallForEngine">
        <field name="requestId" id="1" type="int64"/>
        <field name="code" id="2" type="RefusalCode"/>
        <data name="text" id="3" type="longBytes" description="The result, or the explanation of a refusal, in UTF-8"/>
    </sbe:message>
</sbe:messageSchema>
