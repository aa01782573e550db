package io.muster.deploy;

import io.muster.node.Await;
import io.muster.node.BuildVersion;
import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A Debian with systemd in a container, which has a network of its own and forgets its changes. It needs root. */
final class SystemdMachine implements AutoCloseable
{
    /** The files of Debian 13, with systemd, Java and OpenSSL. */
    private static final Path DEBIAN = Path.of(System.getenv().getOrDefault("MUSTER_TEST_DEBIAN", "/var/lib/machines"));
    private static final int WAIT_S = 240;

    private final Process container;
    private final Path root;

    private long initPid;

    SystemdMachine(final Path folder) throws IOException
    {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "systemd-nspawn needs root");
        Assumptions.assumeTrue(Files.exists(DEBIAN.resolve("usr/bin/systemctl")), DEBIAN + " has no Debian");
        root = folder.resolve("root");
        Execution.of("cp", "-a", DEBIAN.toString(), root.toString()).requireSuccess();
        final String archive = "muster-" + BuildVersion.NAME + ".tar.gz";
        Files.copy(Path.of("target", archive), root.resolve("root").resolve(archive));
        // An older systemd-nspawn denies Landlock by default.
        container = new ProcessBuilder("systemd-nspawn", "--boot", "--private-network", "--register=no", "--keep-unit",
            "--system-call-filter=landlock_create_ruleset landlock_add_rule landlock_restrict_self",
            "--console=passive", "--machine=muster-" + ProcessHandle.current().pid(), "--directory=" + root)
            .redirectErrorStream(true).redirectOutput(folder.resolve("nspawn.log").toFile()).start();
    }

    void awaitBoot()
    {
        Await.until(WAIT_S, () -> "the first process of the container", () ->
        {
            assertTrue(container.isAlive(), "systemd-nspawn has ended; see its log beside " + root);
            initPid = container.children().filter((it) -> it.info().command().orElse("").endsWith("/systemd"))
                .mapToLong(ProcessHandle::pid).findFirst().orElse(0);
            return initPid != 0;
        });
        await("systemctl is-system-running | grep -E 'running|degraded'");
    }

    /** Runs commands as root, until one of them fails. */
    Execution attempt(final String script)
    {
        try
        {
            return Execution.of("nsenter", "--target", Long.toString(initPid), "--all", "--root", "--wd", "env", "-i",
                "HOME=/root", "PATH=/opt/muster/current:/usr/sbin:/usr/bin", "bash", "-ec", "cd; " + script);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    String run(final String script)
    {
        final Execution execution = attempt(script);
        assertEquals(0, execution.status(), () -> script + "\n" + execution.out() + execution.err() + journal());
        return execution.out();
    }

    void await(final String script)
    {
        Await.until(WAIT_S, () -> script + journal(), () ->
        {
            final boolean isDone = attempt(script).status() == 0;
            Await.delay(isDone ? 0 : 1_000);
            return isDone;
        });
    }

    private String journal()
    {
        return "\n" + attempt("journalctl -n 40 -o cat").out();
    }

    /** Returns the first block of commands after a text in a page of the archive's docs. */
    static String documented(final String page, final String after) throws IOException
    {
        final String text = Archive.text("docs/operating/" + page);
        return text.substring(text.indexOf(after)).split("```")[1];
    }

    @Override
    public void close()
    {
        ProcessHandle.of(initPid).filter((it) -> initPid != 0).ifPresent(ProcessHandle::destroyForcibly);
        container.destroy();
        Await.until(WAIT_S, () -> "the end of the container", () -> !container.isAlive());
        try
        {
            Execution.of("rm", "-rf", "--one-file-system", root.toString()).requireSuccess();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
