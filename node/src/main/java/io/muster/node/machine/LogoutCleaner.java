package io.muster.node.machine;

import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The setting RemoveIPC of systemd-logind, which deletes a user's files in {@code /dev/shm} at that user's last logout.
 * It is on by default, and spares root and the users of the system.
 *
 * @param root of the file system.
 */
public record LogoutCleaner(Path root)
{
    /** The cleaner of this machine. */
    public static final LogoutCleaner SYSTEM = new LogoutCleaner(Path.of("/"));

    private static final int SYSTEM_USER_ID_MAX = 999;
    private static final Pattern USER_ID = Pattern.compile("\nUid:\t(\\d+)");

    /** True if this process runs as an ordinary user on a machine with systemd. */
    public boolean appliesToUser()
    {
        final Matcher user = USER_ID.matcher(read("proc/self/status"));
        return Files.isDirectory(root.resolve("run/systemd/system")) && user.find() &&
            Long.parseLong(user.group(1)) > SYSTEM_USER_ID_MAX;
    }

    /**
     * Returns a code and the remedy if a logout would delete the default directory of a node's buffers. A process that
     * was started from a login keeps its user logged in, and so does lingering.
     */
    public Optional<String> warningOf(final Path buffers, final String user)
    {
        return buffers.toString().startsWith("/dev/shm/muster-" + user + "-") && appliesToUser() &&
            !read("proc/self/cgroup").contains("/user.slice/") &&
            !Files.exists(root.resolve("var/lib/systemd/linger").resolve(user)) ?
            Optional.of(ErrorCode.VALUE_DOUBTFUL.code() + " node.aeronDir: unless RemoveIPC is off, systemd deletes " +
            buffers + " when " + user + " logs out, which stops this node; run `loginctl enable-linger " + user +
            "`, or run the node as a system user") : Optional.empty();
    }

    private String read(final String file)
    {
        try
        {
            return Files.readString(root.resolve(file));
        }
        catch (final IOException notLinux)
        {
            return "";
        }
    }
}
