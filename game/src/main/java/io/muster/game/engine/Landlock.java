package io.muster.game.engine;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

/**
 * A program that restricts itself with Linux's Landlock and a {@link ModeFilter}, and then becomes another program.
 * Its arguments are the paths to read, {@code --}, the paths to write, {@code --}, and the command.
 * <p>
 * Landlock needs no privilege and no namespace, so it works in containers and in hardened units. This is a process of
 * its own, since a restricted thread of the node would pass the restriction on to the threads that it starts. The class
 * uses only the JDK.
 */
@SuppressWarnings("restricted")
final class Landlock
{
    static final String END = "--";
    /** Linux 6.2. Earlier versions let a process truncate any file. */
    private static final int VERSION_MIN = 3;

    // These calls have the same numbers on all processors.
    private static final long CLOSE_RANGE = 436;
    private static final long CREATE_RULESET = 444;
    private static final long ADD_RULE = 445;
    private static final long RESTRICT_SELF = 446;

    private static final long CLOSE_AT_EXEC = 4;
    private static final long SET_NO_NEW_PRIVS = 38;
    private static final long SET_SECCOMP = 22;
    private static final long SECCOMP_FILTER = 2;
    private static final long CAPABILITIES_VERSION = 0x2008_0522;
    private static final long O_PATH = 0x20_0000;
    /** Execute, read files, and list folders. */
    private static final long READ = 0b1101;
    /** The rights that apply to a file: execute, write, read, truncate, and control a device. */
    private static final long OF_FILES = 0b1100_0000_0000_0111;
    /** Creating devices. */
    private static final long NEVER = 0b1000_0100_0000;
    /** No signals to processes outside, and no connections to their abstract sockets. */
    private static final long SCOPES = 0b11;

    private static final MethodHandle FUNCTION = !System.getProperty("os.name").equals("Linux") ? null :
        Linker.nativeLinker().downcallHandle(FunctionDescriptor.of(
        JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG), Linker.Option.firstVariadicArg(1));

    private Landlock()
    {
    }

    static boolean isAvailable()
    {
        return FUNCTION != null && version() >= VERSION_MIN;
    }

    private static int version()
    {
        return call("syscall", CREATE_RULESET, 0, 0, 1, 0);
    }

    static void main(final String[] arguments)
    {
        final List<String> all = List.of(arguments);
        final List<String> rest = all.subList(all.indexOf(END) + 1, all.size());
        final List<String> command = rest.subList(rest.indexOf(END) + 1, rest.size());
        final int version = version();
        final long rights = (1L << (version >= 9 ? 17 : version >= 5 ? 16 : 15)) - 1;

        final int rules =
            require(call("syscall", CREATE_RULESET, words(rights, 0, version >= 6 ? SCOPES : 0), 3 * Long.BYTES, 0, 0));
        all.subList(0, all.indexOf(END)).forEach((path) -> allow(rules, path, READ));
        rest.subList(0, rest.indexOf(END)).forEach((path) -> allow(rules, path, rights & ~NEVER));
        require(call("prctl", SET_NO_NEW_PRIVS, 1, 0, 0, 0));
        // The filter comes first, since Landlock may hide the file of its class.
        final long[] filter = ModeFilter.program();
        require(call("prctl", SET_SECCOMP, SECCOMP_FILTER, words(filter.length, words(filter)), 0, 0));
        require(call("syscall", RESTRICT_SELF, rules, 0, 0, 0));
        // A node of root must not pass on its capabilities.
        require(call("capset", words(CAPABILITIES_VERSION), words(0, 0, 0), 0, 0, 0));

        // The program must not inherit the files of the JVM, nor the signals that it blocks.
        call("syscall", CLOSE_RANGE, 3, Integer.MAX_VALUE, CLOSE_AT_EXEC, 0);
        call("sigsetmask", 0, 0, 0, 0, 0);
        final long[] texts = new long[command.size() + 1];
        for (int i = 0; i < command.size(); i++)
        {
            texts[i] = text(command.get(i));
        }
        require(call("execv", texts[0], words(texts), 0, 0, 0));
    }

    /** A path that does not exist needs no rule. */
    private static void allow(final int rules, final String path, final long rights)
    {
        final int file = call("open", text(path), O_PATH, 0, 0, 0);
        if (file >= 0)
        {
            final MemorySegment rule = Arena.global().allocate(2 * Long.BYTES, Long.BYTES);
            rule.set(JAVA_LONG, 0, Files.isDirectory(Path.of(path)) ? rights : rights & OF_FILES);
            rule.set(JAVA_INT, Long.BYTES, file);
            require(call("syscall", ADD_RULE, rules, 1, rule.address(), 0));
            call("close", file, 0, 0, 0, 0);
        }
    }

    private static int require(final int result)
    {
        if (result < 0)
        {
            throw new IllegalStateException("Landlock cannot isolate this server");
        }
        return result;
    }

    private static long words(final long... values)
    {
        return Arena.global().allocateFrom(JAVA_LONG, values).address();
    }

    private static long text(final String value)
    {
        final byte[] bytes = value.getBytes(Charset.forName(System.getProperty("sun.jnu.encoding")));

        return Arena.global().allocate(bytes.length + 1).copyFrom(MemorySegment.ofArray(bytes)).address();
    }

    /** Calls a function of the C library. On Linux, a function ignores the arguments that it does not have. */
    private static int call(final String name, final long a, final long b, final long c, final long d, final long e)
    {
        try
        {
            return (int)FUNCTION.invokeExact(Linker.nativeLinker().defaultLookup().findOrThrow(name), a, b, c, d, e);
        }
        catch (final Throwable ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
