package io.muster.console.process;

import io.muster.admin.AdminServer;
import io.muster.admin.AdminSettings;
import io.muster.console.command.MusterCommand;
import io.muster.master.MasterMemory;
import io.muster.node.error.CodedException;
import io.muster.node.log.LogFormat;
import io.muster.node.log.NodeLog;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.settings.Settings;
import io.muster.operations.local.JvmCommandLine;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs the admin API in the foreground, as in production. */
@Command(
    name = "admin",
    header = "Run the admin API and the web console, for operators of a cluster.",
    description = {
        "./muster up starts one for its own cluster. Elsewhere it runs on any machine that reaches the status pages" +
            " of the masters. It stores only tokens and its timeline, so there can be several. It prints a line" +
            " that begins with `ready`, and stops on SIGTERM or SIGINT."
    },
    footer = {
        "  ./muster admin --config admin.conf",
        "  ./muster admin --print-settings      every setting with its default, range and purpose"
    })
public final class AdminCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", description = "settings, in HOCON")
    private Path config;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting that overrides the file; may be repeated")
    private Map<String, String> overrides = Map.of();

    @Option(names = "--while-exists", paramLabel = "FILE", hidden = true,
        description = "end when this file is deleted, as the cluster of ./muster up does")
    private Path whileExists;

    @Option(names = "--print-settings", description = "print every setting and exit")
    private boolean isPrint;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(JvmCommandLine.quickStart("-Xms16m", "-Xmx128m", MasterMemory.jvmFlag()));
    }

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final Settings settings = Settings.of(config, overrides);
        final AdminSettings admin = AdminSettings.of(settings);
        final LogFormat format = LogFormat.of(settings);
        if (isPrint)
        {
            settings.rejectUnknown();
            out.print(settings.toText());
            out.flush();
            return 0;
        }
        settings.validate();
        // The audit stays on the standard output, since the log drops events when its queue is full.
        final PrintStream auditOut = System.out;
        final NodeLog log = new NodeLog();
        log.start(format);
        try
        {
            serve(admin, auditOut);
            return 0;
        }
        catch (final CodedException ex)
        {
            log.error(ex.report());
            return ex.error().exitStatus();
        }
        finally
        {
            log.stop();
        }
    }

    private void serve(final AdminSettings admin, final PrintStream auditOut)
    {
        OpenFileLimit.ofThisProcess().warn(OpenFileLimit.OF_NODES, System.err::println);
        final CountDownLatch stop = new CountDownLatch(1);
        try (AdminServer server = AdminServer.start(admin, auditOut, SystemNanoClock.INSTANCE))
        {
            Runtime.getRuntime().addShutdownHook(new Thread(stop::countDown, "stop-admin"));
            System.out.println("ready admin " + (admin.isEncrypted() ? "https" : "http") + "://" + admin.host() + ":" +
                server.port());
            while (!stop.await(1, TimeUnit.SECONDS) && (whileExists == null || Files.exists(whileExists)))
            {
                // The cluster of this API runs.
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
