package io.muster.operations.cluster.world;

import io.muster.codecs.OperationKind;

import java.util.Locale;

/** The requests about accounts and the store. The constants are generated from the contract of the admin API. */
public enum WorldCall
{
    ACCOUNTS("GET /v1/accounts", "/accounts/list", null),
    NAMES("GET /v1/account-names", "/accounts/names", null),
    FIND("POST /v1/accounts/search", "/accounts/find", null),
    SHOW("GET /v1/accounts/{id}", "/accounts/show", null),
    DOCUMENTS("GET /v1/accounts/{id}/documents", "/accounts/documents", null),
    REMOVE_DOCUMENT(
        "POST /v1/accounts/{id}/remove-document", "/accounts/remove_document", OperationKind.CHANGE_ACCOUNT),
    PUT_DOCUMENT("POST /v1/accounts/{id}/put-document", "/accounts/put_document", OperationKind.CHANGE_ACCOUNT),
    CALL("POST /v1/accounts/{id}/call", "/services/call", OperationKind.CHANGE_ACCOUNT),
    CLUSTER_CALL("POST /v1/services/call", "/services/call", OperationKind.CHANGE_ACCOUNT),
    SERVICES("GET /v1/services", "/services/list", null),
    SHARED_OWNER("GET /v1/services/owner", "/services/owner", null),
    FAILED_WORK("GET /v1/services/failed-work", "/services/failed_work", null),
    WORK("GET /v1/accounts/{id}/work", "/accounts/work", null),
    RETRY_WORK("POST /v1/accounts/{id}/retry-work", "/accounts/retry_work", OperationKind.CHANGE_ACCOUNT),
    CANCEL_WORK("POST /v1/accounts/{id}/cancel-work", "/accounts/cancel_work", OperationKind.CHANGE_ACCOUNT),
    FRIENDS("GET /v1/accounts/{id}/friends", "/accounts/friends", null),
    LEDGER("GET /v1/accounts/{id}/ledger", "/accounts/ledger", null),
    GRANT("POST /v1/accounts/{id}/grant", "/accounts/grant", OperationKind.CHANGE_ACCOUNT),
    BAN("POST /v1/accounts/{id}/ban", "/accounts/ban", OperationKind.CHANGE_ACCOUNT),
    UNBAN("POST /v1/accounts/{id}/unban", "/accounts/unban", OperationKind.CHANGE_ACCOUNT),
    LOGOUT("POST /v1/accounts/{id}/logout", "/accounts/logout", OperationKind.CHANGE_ACCOUNT),
    PASSWORD("POST /v1/accounts/{id}/reset-password", "/accounts/password", OperationKind.CHANGE_ACCOUNT),
    RENAME("POST /v1/accounts/{id}/rename", "/accounts/rename", OperationKind.CHANGE_ACCOUNT),
    UNLINK("POST /v1/accounts/{id}/unlink", "/accounts/unlink", OperationKind.CHANGE_ACCOUNT),
    EXPORT("POST /v1/accounts/{id}/export", "/accounts/export", OperationKind.EXPORT_ACCOUNT),
    DELETE("POST /v1/accounts/{id}/delete", "/accounts/delete", OperationKind.CHANGE_ACCOUNT),
    LEADERBOARD_LIST("GET /v1/leaderboards", "/leaderboard/list", null),
    LEADERBOARD_SHOW("GET /v1/leaderboards/{board}", "/leaderboard/show", null),
    LEADERBOARD_ENTRIES("GET /v1/leaderboards/{board}/entries", "/leaderboard/entries", null),
    LEADERBOARD_SEASONS("GET /v1/leaderboards/{board}/seasons", "/leaderboard/seasons", null),
    LEADERBOARD_PUT("POST /v1/leaderboards/{board}/define", "/leaderboard/put", OperationKind.CHANGE_LEADERBOARD),
    LEADERBOARD_SCORE("POST /v1/leaderboards/{board}/scores", "/leaderboard/score", OperationKind.CHANGE_ACCOUNT),
    LEADERBOARD_STRIKE("POST /v1/leaderboards/{board}/strike", "/leaderboard/strike", OperationKind.CHANGE_ACCOUNT),
    LEADERBOARD_CLOSE("POST /v1/leaderboards/{board}/close", "/leaderboard/close", OperationKind.CHANGE_LEADERBOARD),
    LEADERBOARD_DELETE("POST /v1/leaderboards/{board}/delete", "/leaderboard/delete", OperationKind.CHANGE_LEADERBOARD),
    MUTE("POST /v1/accounts/{id}/mute", "/accounts/mute", OperationKind.CHANGE_ACCOUNT),
    UNMUTE("POST /v1/accounts/{id}/unmute", "/accounts/unmute", OperationKind.CHANGE_ACCOUNT),
    NOTIFY("POST /v1/accounts/{id}/notify", "/accounts/notify", OperationKind.CHANGE_ACCOUNT),
    ANNOUNCE("POST /v1/announcements", "/moderation/announce", OperationKind.MODERATE),
    REPORTS("GET /v1/reports", "/moderation/reports", null),
    CLOSE_REPORT("POST /v1/reports/{id}/close", "/moderation/close", OperationKind.MODERATE),
    ASSET_LIST("GET /v1/assets", "/assets/list", null),
    ASSET_PUT("POST /v1/assets/define", "/assets/put", OperationKind.CHANGE_SETTING),
    GUILDS("GET /v1/guilds", "/guilds/guilds", null),
    GUILD("GET /v1/guilds/{id}", "/guilds/guild", null),
    GUILD_AUDIT("GET /v1/guilds/{id}/audit", "/guilds/guild_audit", null),
    GUILD_RENAME("POST /v1/guilds/{id}/rename", "/guilds/guild_rename", OperationKind.CHANGE_GUILD),
    GUILD_CLEAR("POST /v1/guilds/{id}/clear-texts", "/guilds/guild_clear", OperationKind.CHANGE_GUILD),
    GUILD_DOCUMENTS("GET /v1/guilds/{id}/documents", "/guilds/guild_documents", null),
    GUILD_REMOVE_DOCUMENT(
        "POST /v1/guilds/{id}/remove-document", "/guilds/guild_remove_document", OperationKind.CHANGE_GUILD),
    DISBAND("POST /v1/guilds/{id}/disband", "/guilds/disband", OperationKind.CHANGE_GUILD),
    EXPEL("POST /v1/guilds/{id}/kick", "/guilds/expel", OperationKind.CHANGE_GUILD),
    APPOINT("POST /v1/guilds/{id}/leader", "/guilds/appoint", OperationKind.CHANGE_GUILD),
    CHAT_HISTORY("GET /v1/chat/messages", "/chat/history", null),
    CHAT_REMOVE("POST /v1/chat/remove", "/chat/remove", OperationKind.MODERATE),
    STATUS("GET /v1/store", "/store/status", null),
    EVENTS("GET /v1/event-stream", "/events/status", null),
    AUDIT("GET /v1/store/audit", "/store/audit", null),
    OWED("GET /v1/store/owed", "/store/owed", null),
    PARKED("GET /v1/store/parked", "", null),
    RETRY("POST /v1/store/parked/{id}/retry", "", OperationKind.CHANGE_SPOOL),
    SKIP("POST /v1/store/parked/{id}/skip", "", OperationKind.CHANGE_SPOOL);

    private final String route;
    private final String page;
    private final OperationKind auditOrNull;

    WorldCall(final String route, final String page, final OperationKind auditOrNull)
    {
        this.route = route;
        this.page = page;
        this.auditOrNull = auditOrNull;
    }

    /** Returns the method and the path. */
    public String route()
    {
        return route;
    }

    /** Returns the command on the status page of a world node; an empty text if other nodes reply. */
    String page()
    {
        return page;
    }

    /** Returns the kind of the operation that records the call. */
    OperationKind auditOrNull()
    {
        return auditOrNull;
    }

    /** Returns the name in the audit, such as {@code grant}. */
    String word()
    {
        return (this == CLUSTER_CALL ? CALL : this).name().toLowerCase(Locale.ROOT);
    }
}
