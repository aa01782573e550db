package io.muster.admin;

import io.muster.admin.join.JoinSecrets;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.Settings;
import io.muster.node.settings.StatusSettings;
import io.muster.operations.cluster.AdminClient;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The settings of the admin API.
 *
 * @param tokenFile       contains a token with the role admin; empty: none.
 * @param tokensFile      stores the tokens that the API creates.
 * @param tlsCertFile     empty: no encryption, which is permitted on loopback only.
 * @param changesPerMinute the limit for each token.
 * @param statusTokenFile of the masters' status pages.
 * @param hostsFile       lists the host agents; empty: processes cannot be started or stopped.
 */
public record AdminSettings(
    String host, int port, String tokenFile, String tokensFile, String tlsCertFile, String tlsKeyFile,
    int changesPerMinute, MasterMembers masters, String statusTokenFile, String hostsFile, boolean areDrillsAllowed,
    String dataDir, String gameJars, String backupDir, String timelineFile, JoinSecrets joinSecrets)
{
    private static final int PORT_MAX = 65_535;
    private static final int CHANGES = 120;
    private static final int CHANGES_MAX = 60_000;

    /** @throws io.muster.node.error.CodedException if a setting is invalid, or API_UNENCRYPTED. */
    public static AdminSettings of(final Settings settings)
    {
        final AdminSettings read = new AdminSettings(
            settings.text("admin.host", "127.0.0.1", "address of this machine on which the admin API listens"),
            settings.count("admin.port", AdminClient.PORT_DEFAULT, 0, PORT_MAX, "its port; 0: any free port"),
            settings.file("admin.tokenFile", "",
                "contains a token with the role admin, which also works without a leader; empty: none"),
            settings.text("admin.tokensFile", "admin.tokens",
                "stores the SHA-256 of the tokens that ./muster token creates"),
            settings.file("admin.tlsCertFile", "", "PEM certificate with its chain; required except on loopback"),
            settings.file("admin.tlsKeyFile", "", "PEM file with its key, without a password"),
            settings.count("admin.changesPerMinute", CHANGES, 1, CHANGES_MAX,
                "changes that each token may request; more are refused with the time to wait"),
            MasterMembers.of(settings),
            StatusSettings.tokenFileOf(settings),
            settings.file("admin.hostsFile", "", "lists the nodes and their host agents; empty: none"),
            settings.flag("admin.drillsAllowed", false, "admins may kill nodes in drills; for test clusters"),
            settings.text("admin.dataDir", "",
                "has logs and captures for the web console, in master-0, session-1, game-1 and so on; empty: none"),
            settings.jars("admin.gameJars",
                "comma-separated jars with which the web console replays an instance whose capture lacks its version"),
            settings.text("admin.backupDir", "backups", "has the backups for the web console and for /metrics"),
            settings.text("admin.timelineFile", "", "keeps the timeline across restarts; empty: only in memory"),
            JoinSecrets.of(settings));
        settings.require(read.tlsCertFile.isEmpty() == read.tlsKeyFile.isEmpty(),
            "admin.tlsCertFile and admin.tlsKeyFile are given together or not at all");
        if (!read.isEncrypted() && !isLoopback(read.host))
        {
            throw ErrorCode.API_UNENCRYPTED.exception("admin.host " + read.host + " is not a loopback address");
        }
        return read;
    }

    public boolean isEncrypted()
    {
        return !tlsCertFile.isEmpty();
    }

    private static boolean isLoopback(final String host)
    {
        try
        {
            return InetAddress.getByName(host).isLoopbackAddress();
        }
        catch (final UnknownHostException ex)
        {
            throw ErrorCode.HOST_UNKNOWN.exception("admin.host " + host + " is unknown", ex);
        }
    }
}
