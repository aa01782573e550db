package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.machine.Endpoint;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemNanoClock;

import java.io.PrintStream;
import java.util.function.LongUnaryOperator;

/** The admin API and the web console as one of several nodes of a process. */
public final class AdminNode implements Node
{
    private final AdminSettings settings;
    private final PrintStream auditOut;
    private final NodeAlerts alerts;

    private LongUnaryOperator scratchRoom = AdminServer.UNLIMITED;
    private AdminServer server;

    /**
     * @param auditOut receives the lines of the audit.
     * @param alerts   of the server.
     */
    public AdminNode(final Settings settings, final PrintStream auditOut, final NodeAlerts alerts)
    {
        this.alerts = alerts;
        this.settings = AdminSettings.of(settings);
        this.auditOut = auditOut;
    }

    /** @param room makes room for a temporary file of some bytes, and returns the bytes that may be written. */
    public void limitUploads(final LongUnaryOperator room)
    {
        scratchRoom = room;
    }

    public String host()
    {
        return settings.host();
    }

    public int port()
    {
        return settings.port();
    }

    /** Returns the address of the API and the web console. */
    public String url()
    {
        return (settings.isEncrypted() ? "https://" : "http://") + Endpoint.of(host(), port());
    }

    /** Returns the directory of the backups. */
    public String backupDir()
    {
        return settings.backupDir();
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        server = AdminServer.start(settings, auditOut, SystemNanoClock.INSTANCE, alerts, scratchRoom);
        return "admin " + url();
    }

    /** Returns the page {@code /metrics}. Call it after the start. */
    public String metrics()
    {
        return server.metrics();
    }

    /** Returns the reply of {@code /v1/monitor}, which is up to ten seconds old. Call it after the start. */
    public JsonNode state()
    {
        return server.state();
    }

    @Override
    public void close()
    {
        CloseHelper.close(server);
    }
}
