package io.muster.failover.fault.environment;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Requirements of a fault on the machine, besides processes. */
public enum FaultRequirement
{
    /** Network namespaces, and rules that drop packets between them. */
    NAMESPACES("root", "nftables"),
    /** A file system for each master that can be shut down at once. */
    MOUNTS("root", "e2fsprogs"),
    /** The same for the spool of each game node. */
    SPOOL_MOUNTS("root", "e2fsprogs"),
    /** The same for the directory of a server. */
    SERVER_MOUNT("root", "e2fsprogs"),
    /** A C compiler, for the library between a process and its disk and clock. */
    COMPILER("gcc"),
    /** Python, for the network emulator. */
    PYTHON("python3"),
    /** A network without IPv4; with {@link #NAMESPACES}. */
    IPV6("IPv6"),
    /** Names for the masters, whose addresses can change; with {@link #NAMESPACES}. */
    HOST_NAMES("root"),
    /** A small {@code /dev/shm} for each session and game node. */
    SMALL_SHARED_MEMORY("root"),

    /** A small file system for the store. */
    SMALL_STORE_DISK("root"),
    /** The same for the directory of a server. */
    SMALL_SERVER_DISK("root"),

    /** The programs of a PostgreSQL server. */
    POSTGRESQL("postgresql");

    private final List<String> needs;

    FaultRequirement(final String... needs)
    {
        this.needs = List.of(needs);
    }

    /** Returns the rights and programs for some requirements, such as {@code root, nftables}; a dash for none. */
    public static String describe(final Set<FaultRequirement> requirements)
    {
        return requirements.isEmpty() ? "-" : requirements.stream().sorted()
            .flatMap((requirement) -> requirement.needs.stream()).distinct().collect(Collectors.joining(", "));
    }
}
