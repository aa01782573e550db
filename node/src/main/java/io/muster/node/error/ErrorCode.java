package io.muster.node.error;

/**
 * Every error that a process of Muster reports to an operator, with its code, exit status, meaning and remedy. A code
 * never gets a second meaning, since operators search for it.
 * <p>
 * Codes from 100 belong to nodes, from 201 to the {@code muster} command, 211 and 212 to its launch script, from 231 to
 * the replay tools, from 251 to benchmarks, from 261 to the simulation, from 301 to operations. {@code
 * docs/errors.md} is generated from this enum.
 */
public enum ErrorCode
{
    ARGUMENT_UNKNOWN(100, ErrorCode.REQUEST, "a node has an invalid command line",
        "see ./muster node --help"),
    CONFIG_MISSING(101, ErrorCode.REQUEST, "the settings file does not exist or cannot be read", ""),
    CONFIG_MALFORMED(102, ErrorCode.REQUEST, "the settings file is not valid HOCON", ""),
    SETTING_UNKNOWN(103, ErrorCode.REQUEST, "a setting does not exist; most often its name is misspelt",
        "--print-settings lists every setting"),
    SETTING_OUT_OF_RANGE(104, ErrorCode.REQUEST, "a setting is below its minimum or above its maximum", ""),
    SETTING_MALFORMED(105, ErrorCode.REQUEST, "a setting has the wrong form, such as a duration without a unit", ""),
    SETTING_MISSING(106, ErrorCode.REQUEST, "a setting without a default is not given", ""),
    SETTINGS_CONTRADICT(107, ErrorCode.REQUEST, "two settings contradict each other", ""),
    PORT_IN_USE(110, ErrorCode.SYSTEM, "another process uses the port", "free the port, or choose another one"),
    DISK_FULL(111, ErrorCode.SYSTEM, "the disk has less free space than required", "free space on that disk"),
    DIRECTORY_IN_USE(112, ErrorCode.SYSTEM, "another running process uses the directory",
        "stop that process, or give each process its own directory"),
    MEMORY_SHORT(113, ErrorCode.SYSTEM, "the machine has less free memory than required", ""),
    DIRECTORY_UNWRITABLE(114, ErrorCode.SYSTEM, "a directory cannot be created or written",
        "check its owner, its permissions and the disk"),
    HOST_UNKNOWN(115, ErrorCode.SYSTEM, "the host is not an address of this machine", "check node.host"),
    PORT_FORBIDDEN(116, ErrorCode.SYSTEM, "the port is reserved for the superuser", "choose a port from 1024"),
    GAME_STUCK(117, ErrorCode.SYSTEM,
        "a call of a game does not return; its node accepts no new instances, and later ends those of the same worker",
        "the thread dump shows the loop; correct the game and restart the node"),
    HOST_WILDCARD(119, ErrorCode.REQUEST,
        "a setting sends a wildcard address such as 0.0.0.0 to players or nodes, which could not connect to it",
        "name the address at which they reach this machine; for players it is session.playerHost"),
    DRIVER_LOST(120, ErrorCode.SYSTEM, "the media driver of the process has stopped or does not respond",
        "restart the node; check the machine for long pauses"),
    SUSPENDED(121, ErrorCode.SYSTEM,
        "the whole process was suspended for longer than the cluster waits for it, so it ends at once",
        "restart the node; avoid docker pause and long migrations of virtual machines"),
    SHARED_MEMORY_SHORT(122, ErrorCode.SYSTEM, "the media driver has less space for its files than it needs",
        "give the container more shared memory, for example with docker run --shm-size=512m"),
    STREAM_REFUSED(123, ErrorCode.SYSTEM,
        "there is no space for the stream of another node; the node continues without a connection to it",
        "give the container more shared memory, or lower node.term on all nodes"),
    SNAPSHOT_CORRUPT(130, ErrorCode.SYSTEM,
        "a snapshot is corrupt; the replica uses an earlier one, or replays its whole log",
        "check the disk; the corrupt files are kept"),
    SNAPSHOT_TOO_NEW(131, ErrorCode.SYSTEM, "a later build wrote the snapshot; nothing was changed",
        "start that build, or a later one"),
    SNAPSHOT_INCOMPATIBLE(132, ErrorCode.REQUEST, "the snapshot is valid, but cannot be loaded with these settings",
        "restore the settings with which it was written"),
    STATE_LOST(133, ErrorCode.SYSTEM,
        "there is neither a snapshot nor a complete log, and no other replica to copy them from", ""),
    FRAME_TORN(134, ErrorCode.SYSTEM,
        "the process was killed during a write; the incomplete frame was never acknowledged and is removed", ""),
    DISK_STALLED(135, ErrorCode.SYSTEM,
        "the disk of the leader stalls while those of a quorum of followers do not; the leader stops",
        "check the disk, then start the replica again"),
    DISK_FAILED(136, ErrorCode.SYSTEM, "a write or sync to the disk failed; the replica stops",
        "check the disk, then start the replica again"),
    COPIED_FROM_LEADER(137, ErrorCode.SYSTEM, "the replica restarts from a copy of the leader's snapshot and log", ""),
    LOG_BEHIND(138, ErrorCode.SYSTEM,
        "the other replicas have purged the entries that this log needs next; it is replaced by a copy of the leader's",
        ""),
    WAITING_FOR_LEADER(139, ErrorCode.SYSTEM,
        "the replica has no usable log and waits for a leader, since another replica has a log",
        "start the other replicas; if two disks of three are lost, copy the directories of the third"),
    COPY_STALLED(140, ErrorCode.SYSTEM, "copying the leader's log makes no progress",
        "check the network to the leader"),
    FILES_CORRUPT(141, ErrorCode.SYSTEM,
        "files of the archive or the cluster are corrupt; they are replaced by a copy of the leader's",
        "check the disk; the old files are in the directory set-aside"),
    SETTINGS_DIFFER(142, ErrorCode.SYSTEM,
        "limits or timeouts in the settings file differ from those of the cluster; those of the cluster apply",
        "update the file; the cluster took its values from the file of its first start, and stores them in the log"),
    CLOCK_DIFFERS(143, ErrorCode.SYSTEM,
        "the wall clock of the leader is far from the log's time; leases and timeouts are not affected",
        "synchronize the clocks of all masters, for example by NTP"),
    TERMS_REBUILT(144, ErrorCode.SYSTEM,
        "a crash or a power failure left Aeron's recording log out of date; it was rebuilt from the log", ""),
    JOIN_STUCK(145, ErrorCode.SYSTEM,
        "the leader changed while the replica joined it, and the replica waits for the previous one; it stops",
        "start the replica again"),
    GAME_JAR_UNUSABLE(150, ErrorCode.REQUEST, "a jar of games cannot be used", ""),
    PEER_REFUSED(160, ErrorCode.SYSTEM,
        "another process sends to a port of this one without the cluster's key; nothing that it sends is read",
        "give a process of your own the file of node.clusterKeyFile; keep others away from these ports"),
    NODE_ID_TAKEN(161, ErrorCode.REQUEST,
        "another running process has the same node.id; this one stops, so that the other can continue",
        "give each node an id of its own"),
    LEVEL_TOO_HIGH(360, ErrorCode.SYSTEM,
        "the cluster was raised to a feature level that this replica does not support; it stops before it applies more",
        "start the version of Muster to which the cluster was upgraded, or a later one"),
    NODE_TOO_OLD(361, ErrorCode.SYSTEM,
        "the cluster was raised to a feature level that this node does not support",
        "start the version of Muster to which the cluster was upgraded, or a later one"),
    STORE_FOREIGN(500, ErrorCode.SYSTEM, "the database of a world node is not the cluster's own",
        "give all world nodes the same store.url and accounts.url; SQLite serves the world nodes of one machine"),
    DATABASE_URL_INVALID(501, ErrorCode.REQUEST, "the URL of a database has the wrong form, or contains a password",
        "docs/store.md has the forms"),
    DATABASE_PASSWORD_WRONG(502, ErrorCode.SYSTEM, "a database refuses the user or its password",
        "check the user in the URL, and store.passwordFile or accounts.passwordFile"),
    DATABASE_TOO_NEW(503, ErrorCode.SYSTEM, "a later version of Muster has migrated a database; nothing was changed",
        "start that version, or restore a backup from before the upgrade"),
    DATABASE_UNUSABLE(504, ErrorCode.SYSTEM,
        "a database does not exist, is damaged, has other contents, or may not be written; nothing was changed",
        "check store.url and accounts.url, and the privileges of the user"),
    STORE_AWAY(505, ErrorCode.SYSTEM, "a database of the store cannot be reached",
        "./muster store status names the shard; repeat the command when the database is back"),
    SHARD_REFUSED(506, ErrorCode.REFUSED, "a database cannot become a shard of the store",
        "name an empty database of the same kind as the first shard"),
    STORE_NOT_COPIED(570, ErrorCode.SYSTEM, "the SQLite databases cannot be copied into a backup, or are damaged",
        "run the backup as the user of the world nodes, on their machine, and name their directory with --store"),
    ACCOUNTS_AWAY(520, ErrorCode.SYSTEM,
        "the database of accounts cannot be reached; new logins fail, while resumes and games continue",
        "repair the database; the node connects again by itself"),
    ISSUER_AWAY(521, ErrorCode.SYSTEM,
        "Steam or an issuer of tokens gives no valid reply; other kinds of login continue",
        "check the network, the service's URL, and for HTTP status 403 of Steam the publisher's key"),
    ISSUER_KEY_UNUSABLE(522, ErrorCode.REQUEST, "the file with a key of Steam or of an issuer cannot be used", ""),
    SPOOL_DAMAGED(560, ErrorCode.SYSTEM, "the spool of a game node is damaged",
        "check the disk; to start without the waiting writes, move game.spoolDir away"),
    SPOOL_TOO_NEW(561, ErrorCode.SYSTEM, "the spool of a game node has a format that this build does not know",
        "start the build that wrote the spool, until its writes are stored; then remove the directory"),
    SPOOL_IN_USE(562, ErrorCode.SYSTEM, "another game node uses the spool",
        "give each game node its own game.spoolDir"),
    SPOOL_UNWRITABLE(563, ErrorCode.SYSTEM, "the spool of a game node cannot be written",
        "set game.spoolDir to a writable directory that survives a restart, or free space on its disk"),
    OWNER_PARKED(564, ErrorCode.SYSTEM, "the writes of an account wait for an operator",
        "./muster store parked shows the first write; remove the cause and retry the write, or skip it"),
    OTHER_MASTER_TOO_OLD(711, ErrorCode.SYSTEM,
        "another master runs release 022749e, which cannot work together with later versions",
        "stop all processes of the cluster, then start them all with the new version and the same directories"),
    BUG(199, ErrorCode.DEFECT, "an unexpected error occurred in a node; this is a bug of Muster",
        "please report it with the stack trace"),

    OPTION_INVALID(201, ErrorCode.REQUEST, "a command or an option is unknown, malformed or out of range", ""),
    FILE_UNWRITABLE(202, ErrorCode.SYSTEM, "a file cannot be written",
        "check its directory, its permissions and the disk"),
    ALREADY_UP(203, ErrorCode.SYSTEM, "a cluster is already running in this directory", "./muster down stops it"),
    NOT_UP(204, ErrorCode.SYSTEM, "no cluster is running in this directory", "./muster up starts one"),
    NODE_FAILED(205, ErrorCode.SYSTEM, "a node stopped during its start, or while it was needed", ""),
    NODE_START_TIMEOUT(206, ErrorCode.SYSTEM, "a node did not start in time", ""),
    LEADER_MISSING(207, ErrorCode.SYSTEM, "the master did not elect a leader in time", ""),
    PORTS_TAKEN(208, ErrorCode.SYSTEM, "no block of free ports was found", ""),
    PROJECT_EXISTS(209, ErrorCode.SYSTEM, "the directory for a new game is not empty", "choose another name"),
    JAVA_UNUSABLE(211, ErrorCode.SYSTEM, "there is no JDK 17 or later", "install one, or set JAVA_HOME"),
    BUILD_FAILED(212, ErrorCode.SYSTEM, "the build that the launch script started has failed", ""),
    QUERY_REFUSED(221, ErrorCode.REQUEST, "a replica refused a query: a field does not exist, or its cost is too high",
        "./muster find --help lists the fields"),
    REPLICAS_UNREACHABLE(222, ErrorCode.SYSTEM, "no replica of the master answered a query",
        "./muster status shows which masters are up"),
    NO_LOG(231, ErrorCode.SYSTEM, "the directory contains no log of a replica, or a capture where a log is needed", ""),
    LOG_CORRUPT(232, ErrorCode.SYSTEM, "the log or the capture is corrupt from some position on", ""),
    NOT_IN_LOG(233, ErrorCode.SYSTEM, "the position is not in the log, or was purged", ""),
    SNAPSHOT_UNUSABLE(234, ErrorCode.SYSTEM, "there is no snapshot from which a replay can start", ""),
    CLUSTERS_DIFFER(235, ErrorCode.SYSTEM, "the directories belong to replicas of different clusters", ""),
    RESULTS_DIFFER(236, ErrorCode.VERDICT, "replicas, positions or builds differ that must be equal", ""),
    INCIDENT_CORRUPT(237, ErrorCode.SYSTEM, "a file is not an incident, or is corrupt", ""),
    SCHEMA_TOO_NEW(238, ErrorCode.SYSTEM, "a later build wrote the log or the capture", "use the tools of that build"),
    PAGE_PORT_TAKEN(239, ErrorCode.SYSTEM, "the port of the replay page is in use", "choose another --port"),
    BUILD_UNUSABLE(240, ErrorCode.SYSTEM, "the engine of the other build is missing or incompatible", ""),
    INSTANCE_DIFFERS(241, ErrorCode.VERDICT, "a replayed instance behaves differently from the recorded one", ""),
    NO_INSTANCE(242, ErrorCode.SYSTEM, "the capture does not contain the instance",
        "without --instance the command lists the instances of the capture"),
    JOURNAL_INCOMPLETE(243, ErrorCode.SYSTEM, "steps of an instance's journal are missing",
        "--salvage continues after the gap"),
    NO_GAME(244, ErrorCode.SYSTEM, "the game of an instance is not installed", "--games adds the jar of a game"),
    LOAD_NOT_CAPTURED(550, ErrorCode.SYSTEM, "the capture lacks the documents that a game had loaded for a player",
        "a capture.ring of 4m holds every account; --salvage continues from a state without that player"),
    BENCH_MEMORY_SHORT(251, ErrorCode.SYSTEM, "the machine has less free memory than the benchmark needs", ""),
    QUERY_RESULTS_DIFFER(252, ErrorCode.VERDICT,
        "two engines returned different results, so their speeds cannot be compared",
        ""),
    ENGINE_FAILED(253, ErrorCode.SYSTEM, "the process of an engine ended before the measurement was complete", ""),
    CLUSTER_INCOMPLETE(254, ErrorCode.SYSTEM, "a cluster was not complete in time", ""),
    LOAD_ENDED(255, ErrorCode.SYSTEM, "the load of a benchmark stopped because a node or a client was lost", ""),
    OPEN_FILES_SHORT(256, ErrorCode.SYSTEM, "a process may open fewer files than the command needs connections",
        "raise the limit with ulimit -n, or use fewer players"),
    OPEN_FILES_LOW(870, ErrorCode.SYSTEM, "a warning at the start: the limit of open files is too low for a full load",
        "raise the hard limit: ulimit -n in a shell, LimitNOFILE under systemd, ulimits.nofile under compose"),
    OPEN_FILES_EXHAUSTED(871, ErrorCode.SYSTEM, "a process has ended because it could not open another file",
        "raise the hard limit: ulimit -n in a shell, LimitNOFILE under systemd, ulimits.nofile under compose"),
    PROCESSOR_TIME_UNKNOWN(257, ErrorCode.SYSTEM, "the system does not report the processor time of threads",
        "run the benchmark on Linux"),
    SOURCES_DIFFER(261, ErrorCode.SYSTEM, "the sources of the project are missing, or do not match the tool", ""),
    MASTER_UNKNOWN(301, ErrorCode.REQUEST, "the cluster has no master with this name", "./muster status lists them"),
    ALREADY_LEADER(302, ErrorCode.REFUSED, "the master leads already", ""),
    MASTER_DOWN(303, ErrorCode.REFUSED, "a master is down, so a change of the leader would take as long as a crash",
        "start that master first"),
    REPLICA_BEHIND(304, ErrorCode.REFUSED, "a master has not applied the newest part of the log",
        "retry in a moment"),
    SNAPSHOT_RUNNING(305, ErrorCode.REFUSED, "the masters write a snapshot", "--wait 30s waits for its end"),
    LEADER_CHANGED_RECENTLY(306, ErrorCode.REFUSED, "the leader has changed within the last five seconds",
        "--wait 10s waits until the next change is possible"),
    OPERATION_RUNNING(307, ErrorCode.REFUSED, "another operation is running",
        "wait for its end, or cancel it: ./muster operation ID --cancel"),
    NOBODY_LEADS(308, ErrorCode.REFUSED, "no master leads", "./muster status shows which masters are up"),
    STATE_CHANGED(309, ErrorCode.REFUSED, "the leader or the term is not the one that the request expects",
        "look at the new state, and repeat the request if it is still wanted"),
    LAST_NODE(310, ErrorCode.REFUSED,
        "no other node can take new players, or new instances of a game, so the node cannot be drained",
        "start another node, or repeat the command with --force"),
    NO_ROOM(311, ErrorCode.REFUSED, "the other session nodes have too little room for the players of the node",
        "start another session node"),
    DRAIN_STATE(312, ErrorCode.REFUSED, "the node is not up, or was never drained",
        "./muster status shows the nodes, and ./muster operations the drains"),
    BACKUP_SPACE_SHORT(317, ErrorCode.REFUSED, "the disk has too little space for a backup",
        "delete old backups with ./muster backup prune, or name another disk with --to"),
    BACKUP_DAMAGED(318, ErrorCode.REFUSED, "a backup is damaged",
        "use another backup, or restore this one up to the last whole position with --to-position"),
    TARGET_NOT_EMPTY(319, ErrorCode.REFUSED, "a directory for a restored master is not empty",
        "name another directory, or let the existing ones be renamed with --set-aside"),
    CLUSTER_ALIVE(320, ErrorCode.REFUSED, "a master is running where a cluster is to be restored",
        "stop all masters of that cluster first"),
    REPLICAS_DIFFER(321, ErrorCode.REFUSED, "the masters do not have the same state, or do not report it",
        "./muster replay verify compares their directories"),
    BUILDS_DIFFER(316, ErrorCode.REFUSED, "a master runs another version than the one that was named",
        "./muster upgrade status lists the versions"),
    NOT_UPGRADED(328, ErrorCode.REFUSED, "a process does not support the feature level of the new version",
        "upgrade that process, or stop it"),
    LEVEL_NEEDS_MEMORY(701, ErrorCode.REFUSED, "a master lacks the memory for the tables of the new feature level",
        "raise the limit that the message names, restart that master, and finalize again"),
    SETTING_OF_PROCESS(362, ErrorCode.REQUEST, "the setting belongs to one process, and is read when it starts", ""),
    VALUE_REFUSED(363, ErrorCode.REQUEST, "a new value of a setting is malformed or out of range", ""),
    CHANGE_REFUSED(364, ErrorCode.REFUSED, "the leader refused a change of a setting", ""),
    BACKUP_NEEDED(329, ErrorCode.REFUSED, "an upgrade is not finalized without a recent backup",
        "make a backup, or repeat the command with --without-backup"),
    QUORUM_NEEDED(322, ErrorCode.REFUSED, "the other masters are not a healthy quorum, so this one must run",
        "./muster status shows which masters are up; start them first"),
    ROLE_MISSING(313, ErrorCode.REFUSED, "the token of the admin API does not have the required role",
        "use a token with that role; ./muster token list shows them"),
    TOKEN_INVALID(314, ErrorCode.REFUSED, "the token of the admin API is missing, unknown, expired or revoked",
        "./muster token create makes a new one"),
    LOGINS_TOO_MANY(315, ErrorCode.REFUSED, "too many requests with an invalid token came from this address",
        "wait for the given time"),
    CONFIRMATION_MISSING(323, ErrorCode.REQUEST, "the command needs a confirmation, and there is no terminal",
        "repeat it with --yes"),
    KEY_REUSED(324, ErrorCode.REFUSED, "an operation with the same idempotency key and other contents exists",
        "use a new key for a new operation"),
    ENDED_OTHERWISE(325, ErrorCode.OTHER_RESULT, "an operation ended with another result than requested", ""),
    RESULT_UNKNOWN(326, ErrorCode.NO_RESULT, "an operation has no result yet, and may still be running",
        "./muster operations shows it"),
    HOST_REFUSED(327, ErrorCode.REFUSED, "the host agent refused a request, or does not reply",
        "its settings file lists the processes that it may start; its log is supervisor.log"),
    OPERATION_UNKNOWN(330, ErrorCode.REQUEST, "there is no operation with this id",
        "./muster operations lists the latest"),
    OPERATION_ENDED(331, ErrorCode.REFUSED, "the operation has already ended", "./muster operations shows its result"),
    OPERATIONS_FULL(332, ErrorCode.REFUSED, "64 operations are running or paused, which is the limit",
        "end or cancel some of them"),
    OPERATION_TAKEN(333, ErrorCode.OTHER_RESULT, "another process continues the operation",
        "./muster operation ID --watch shows its progress"),
    BACKUP_RUNNING(350, ErrorCode.REFUSED, "another backup is running in the same directory",
        "wait for its end"),
    NO_BACKUP(351, ErrorCode.SYSTEM, "the directory contains no backup", "./muster backup run makes one"),
    HISTORY_DIFFERS(352, ErrorCode.SYSTEM,
        "the data of this master belong to another cluster than the leader's, or to the time before a restore",
        "if the leader is right, move the directory away: the master then copies the leader's data"),
    PROBE_FAILED(390, ErrorCode.SYSTEM,
        "the console cannot send commands to the masters, so it cannot measure a change of the leader",
        "check that the masters reach this machine; --detach requests the change without a measurement"),
    ELECTION_MISSING(391, ErrorCode.SYSTEM,
        "a leader of release 85d26fa has stopped, because it did not enter the election of a promotion in time",
        "the supervisor restarts it; later versions request the election again"),
    NODE_UNKNOWN(340, ErrorCode.REQUEST, "the cluster has no node with this name", "./muster status lists them"),
    NODES_NEEDED(341, ErrorCode.REFUSED, "no other node of the same kind is ready, so this one must run",
        "start another one first, or repeat the command with --now"),
    ROLL_UNFINISHED(342, ErrorCode.REFUSED, "the nodes run different builds, so an earlier roll has not ended",
        "./muster roll --resume OP or --abort OP ends it"),
    API_REQUEST_INVALID(370, ErrorCode.REQUEST, "a request does not match the contract of the admin API",
        "GET /v1/openapi.yaml returns the contract"),
    API_PATH_UNKNOWN(371, ErrorCode.REQUEST, "the admin API has no such path or method",
        "GET /v1/openapi.yaml returns the contract"),
    API_UNREACHABLE(373, ErrorCode.SYSTEM, "the admin API does not reply",
        "check the address; ./muster up starts it, and ./muster admin elsewhere"),
    TARGET_UNKNOWN(374, ErrorCode.REQUEST, "the cluster has no such node, user, instance or token", ""),
    API_UNENCRYPTED(375, ErrorCode.REQUEST, "the admin API would send tokens without encryption",
        "set admin.tlsCertFile and admin.tlsKeyFile, or keep admin.host on 127.0.0.1"),
    API_NOT_CONFIGURED(372, ErrorCode.REFUSED, "the settings of the admin API do not permit this kind of operation",
        "change the setting that the message names, and restart the admin API"),
    CHANGES_TOO_MANY(376, ErrorCode.REFUSED, "too many changes were requested with one token of the admin API",
        "wait for the given time, or raise admin.changesPerMinute"),
    STREAMS_TOO_MANY(377, ErrorCode.REFUSED, "too many event streams of the admin API are open",
        "close tabs of the web console, or use another token"),
    JSON_MALFORMED(401, ErrorCode.REQUEST, "a file of rules or tickets is not JSON, or is too large or too deep", ""),
    RULES_INVALID(402, ErrorCode.REQUEST, "a property of rules or tickets is missing, unknown or invalid",
        "docs/match-rules.md lists the properties"),
    RULES_UNSATISFIABLE(403, ErrorCode.REQUEST, "no match can ever satisfy a rule set", ""),
    MATCH_TARGET_UNKNOWN(404, ErrorCode.REQUEST, "there is no such queue, ticket, match or match node", ""),
    MATCH_CHANGE_REFUSED(405, ErrorCode.REFUSED, "the master refused a change of a queue or of its ranges", ""),
    MATCH_NODES_SILENT(406, ErrorCode.NO_RESULT, "no match node replies", "./muster status shows the nodes"),
    RATINGS_UNUSABLE(407, ErrorCode.SYSTEM, "the file of ratings is damaged or cannot be written",
        "check the disk, or copy the file from another match node"),
    REPORT_UNREADABLE(440, ErrorCode.REQUEST, "a file is not a report of a load test, or is damaged",
        "use a page that bots --report has written"),
    REPORTS_UNRELATED(441, ErrorCode.REQUEST, "reports cannot be added up",
        "add different processes that ran at the same time, and synchronize the clocks of their machines"),
    CAPTURE_UNPLAYABLE(442, ErrorCode.REQUEST, "a capture cannot be replayed as load",
        "--from-capture takes the capture.dir of session nodes; ./muster log dump shows its content"),
    LIBRARY_MISSING(450, ErrorCode.SYSTEM, "an unpacked archive lacks a library", "unpack the archive again"),
    WORLD_NODES_SILENT(590, ErrorCode.NO_RESULT, "no world node replies", "./muster status shows the nodes"),
    WORLD_DATABASE_AWAY(591, ErrorCode.NO_RESULT, "the store or the database of accounts does not reply",
        "./muster store status shows the databases; a grant can be repeated with the same key"),
    ACCOUNT_NOT_FOUND(592, ErrorCode.REQUEST, "there is no such account, or a text matches several",
        "./muster account find lists the accounts that match"),
    ACCOUNT_CHANGE_REFUSED(593, ErrorCode.REFUSED, "a grant or another change of an account was refused", ""),
    OWNER_NOT_PARKED(594, ErrorCode.REQUEST, "no game node that replies has parked this owner",
        "./muster store parked lists the parked owners"),
    SHARD_NOT_ADDED(595, ErrorCode.OTHER_RESULT, "the addition of a shard has stopped; all data remains usable",
        "correct the cause, then continue with ./muster store add-shard --resume"),
    STORE_SHARDS_ITSELF(610, ErrorCode.REFUSED, "Couchbase shards by itself, so a store in it has no further shards",
        "add a server to the Couchbase cluster, and rebalance it"),
    DURABILITY_UNAVAILABLE(611, ErrorCode.SYSTEM, "a Couchbase bucket lacks the durability level of store.url",
        "use Couchbase Server 6.5 or later and a bucket of the type Couchbase, or lower durability= in the URL"),
    AUDIT_UNAVAILABLE(612, ErrorCode.REFUSED, "the audit of the whole ledger needs SQLite or PostgreSQL",
        "./muster account export shows the balances and the ledger of one account"),
    BENCH_LEDGER_WRONG(613, ErrorCode.VERDICT, "a ledger does not match the writes of a benchmark",
        "please report it with the message"),
    GAME_FATAL(860, ErrorCode.SYSTEM,
        "a game has called System.exit, or the JVM has failed while it ran games, most often for lack of memory",
        "correct the game, or raise -Xmx if it needs that memory; ./muster crashes lists the instance"),
    COMMAND_BUG(299, ErrorCode.DEFECT, "an unexpected error occurred in the muster command; this is a bug of Muster",
        "please report it with the stack trace");

    private static final int VERDICT = 1;
    private static final int DEFECT = 1;
    private static final int REQUEST = 2;
    private static final int SYSTEM = 3;
    private static final int REFUSED = 4;
    private static final int NO_RESULT = 5;
    private static final int OTHER_RESULT = 6;
    private static final int DIGITS_FROM = 10_000;

    private final int number;
    private final int exitStatus;
    private final String sentence;
    private final String remedy;

    ErrorCode(final int number, final int exitStatus, final String sentence, final String remedy)
    {
        this.number = number;
        this.exitStatus = exitStatus;
        this.sentence = sentence;
        this.remedy = remedy;
    }

    /** Returns the code as it is printed, such as {@code M0110}; always in ASCII digits. */
    public String code()
    {
        return "M" + Integer.toString(DIGITS_FROM + number).substring(1);
    }

    /**
     * Returns the exit status: 1 for a verdict or a bug, 2 for an invalid request, 3 for the environment. Operations on
     * a cluster also have 4 if they were refused and nothing changed, 5 if their result is not known, and 6 if they had
     * another result than requested.
     */
    public int exitStatus()
    {
        return exitStatus;
    }

    /** Returns the general meaning, as in {@code docs/errors.md}. */
    public String sentence()
    {
        return sentence;
    }

    /** Returns general advice for the operator, or an empty text if the message of each case contains it. */
    public String remedy()
    {
        return remedy;
    }

    /** Returns an exception for one case. @param message one sentence for the operator. */
    public CodedException exception(final String message)
    {
        return new CodedException(this, message, null);
    }

    /** Returns an exception for one case. @param message one sentence for the operator. */
    public CodedException exception(final String message, final Throwable cause)
    {
        return new CodedException(this, message, cause);
    }
}
