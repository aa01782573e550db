package io.muster.console.cluster.world;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests of operators about accounts and the store, each with its endpoint of the admin API. */
public enum WorldCall
{
    FIND("findAccounts", "POST /v1/accounts/search"),
    SHOW("getAccount", "GET /v1/accounts/{id}"),
    DOCUMENTS("listDocuments", "GET /v1/accounts/{id}/documents"),
    REMOVE_DOCUMENT("removeDocument", "POST /v1/accounts/{id}/remove-document"),
    PUT_DOCUMENT("putDocument", "POST /v1/accounts/{id}/put-document"),
    CALL("callService", "POST /v1/accounts/{id}/call"),
    CLUSTER_CALL("callClusterService", "POST /v1/services/call"),
    SERVICES("listServices", "GET /v1/services"),
    FRIENDS("listFriends", "GET /v1/accounts/{id}/friends"),
    LEDGER("listLedger", "GET /v1/accounts/{id}/ledger"),
    GRANT("grantAssets", "POST /v1/accounts/{id}/grant"),
    BAN("banAccount", "POST /v1/accounts/{id}/ban"),
    UNBAN("unbanAccount", "POST /v1/accounts/{id}/unban"),
    LOGOUT("logOutAccount", "POST /v1/accounts/{id}/logout"),
    PASSWORD("resetPassword", "POST /v1/accounts/{id}/reset-password"),
    RENAME("renameAccount", "POST /v1/accounts/{id}/rename"),
    UNLINK("unlinkCredential", "POST /v1/accounts/{id}/unlink"),
    EXPORT("exportAccount", "POST /v1/accounts/{id}/export"),
    DELETE("deleteAccount", "POST /v1/accounts/{id}/delete"),
    CHAT_HISTORY("listChatMessages", "GET /v1/chat/messages"),
    CHAT_REMOVE("removeChatMessage", "POST /v1/chat/remove"),
    LEADERBOARD_LIST("listLeaderboards", "GET /v1/leaderboards"),
    LEADERBOARD_SHOW("getLeaderboard", "GET /v1/leaderboards/{board}"),
    LEADERBOARD_ENTRIES("listScores", "GET /v1/leaderboards/{board}/entries"),
    LEADERBOARD_SEASONS("listSeasons", "GET /v1/leaderboards/{board}/seasons"),
    LEADERBOARD_PUT("putLeaderboard", "POST /v1/leaderboards/{board}/define"),
    LEADERBOARD_SCORE("writeScore", "POST /v1/leaderboards/{board}/scores"),
    LEADERBOARD_STRIKE("strikeScore", "POST /v1/leaderboards/{board}/strike"),
    LEADERBOARD_CLOSE("closeSeason", "POST /v1/leaderboards/{board}/close"),
    LEADERBOARD_DELETE("deleteLeaderboard", "POST /v1/leaderboards/{board}/delete"),
    MUTE("muteAccount", "POST /v1/accounts/{id}/mute"),
    UNMUTE("unmuteAccount", "POST /v1/accounts/{id}/unmute"),
    NOTIFY("notifyAccount", "POST /v1/accounts/{id}/notify"),
    ANNOUNCE("announce", "POST /v1/announcements"),
    REPORTS("listReports", "GET /v1/reports"),
    CLOSE_REPORT("closeReport", "POST /v1/reports/{id}/close"),
    GUILDS("findGuilds", "GET /v1/guilds"),
    GUILD("getGuild", "GET /v1/guilds/{id}"),
    GUILD_AUDIT("listGuildAudit", "GET /v1/guilds/{id}/audit"),
    GUILD_RENAME("renameGuild", "POST /v1/guilds/{id}/rename"),
    GUILD_CLEAR("clearGuildTexts", "POST /v1/guilds/{id}/clear-texts"),
    GUILD_DOCUMENTS("listGuildDocuments", "GET /v1/guilds/{id}/documents"),
    GUILD_REMOVE_DOCUMENT("removeGuildDocument", "POST /v1/guilds/{id}/remove-document"),
    DISBAND("disbandGuild", "POST /v1/guilds/{id}/disband"),
    EXPEL("kickGuildMember", "POST /v1/guilds/{id}/kick"),
    APPOINT("setGuildLeader", "POST /v1/guilds/{id}/leader"),
    ASSET_LIST("listAssets", "GET /v1/assets"),
    ASSET_PUT("putAsset", "POST /v1/assets/define"),
    STATUS("getStore", "GET /v1/store"),
    EVENTS("getEventStream", "GET /v1/event-stream"),
    AUDIT("auditLedger", "GET /v1/store/audit"),
    OWED("listOwedGrants", "GET /v1/store/owed"),
    PARKED("listParkedOwners", "GET /v1/store/parked"),
    RETRY("retryParkedOwner", "POST /v1/store/parked/{id}/retry"),
    SKIP("skipParkedWrite", "POST /v1/store/parked/{id}/skip");

    private final String operationId;
    private final String route;

    WorldCall(final String operationId, final String route)
    {
        this.operationId = operationId;
        this.route = route;
    }

    /** Returns the call with an {@code operationId} of the contract, if there is one. */
    public static Optional<WorldCall> of(final String operationId)
    {
        return Stream.of(values()).filter((call) -> call.operationId.equals(operationId)).findFirst();
    }

    /** Returns the method and the path. */
    public String route()
    {
        return route;
    }

    /** Returns the name in the audit and on the pages of nodes, such as {@code grant}. */
    String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
