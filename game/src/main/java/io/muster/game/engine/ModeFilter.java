package io.muster.game.engine;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * A seccomp filter that keeps a process from changing the modes of files, which Landlock does not cover. An access
 * control list is an extended attribute, and sets the mode too.
 * <p>
 * A filter cannot see paths, so it holds for the server's own files as well. The calls therefore succeed without an
 * effect: runtimes set the mode of each file that they copy, and would fail at an error. The class uses only the JDK.
 */
final class ModeFilter
{
    /** For each AUDIT_ARCH: chmod if it exists, fchmod, fchmodat, setxattr, lsetxattr and fsetxattr. */
    private static final Map<Long, List<Integer>> CALLS = Map.of(
        0xC000_003EL, List.of(90, 91, 268, 188, 189, 190), // x86-64
        0x4000_0003L, List.of(15, 94, 306, 226, 227, 228), // x86
        0xC000_00B7L, List.of(52, 53, 5, 6, 7), // AArch64
        0x4000_0028L, List.of(15, 94, 333, 226, 227, 228)); // ARM
    // These calls have the same numbers on all processors.
    private static final int IO_URING_SETUP = 425;
    private static final int FCHMODAT2 = 452;
    private static final int SETXATTRAT = 463;
    /** The calls of the ABI x32 are those of x86-64 with this bit. */
    private static final long X32 = 0x4000_0000;

    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;
    private static final long NUMBER_OFFSET = 0;
    private static final long ARCH_OFFSET = 4;
    private static final long ALLOW = 0x7FFF_0000;
    /** Skips a call, which returns the error in the low bits. */
    private static final long SKIP = 0x5_0000;
    private static final long ENOSYS = 38;

    private ModeFilter()
    {
    }

    /** Returns the instructions of the filter, for a little-endian processor. */
    static long[] program()
    {
        final LongStream.Builder program = LongStream.builder();
        CALLS.forEach((arch, calls) ->
        {
            program.add(step(LOAD, 0, ARCH_OFFSET)).add(step(IF_EQUAL, 2 + 2 * calls.size(), arch));
            loadNumber(program);
            calls.forEach((call) -> skip(program, call, 0));
        });

        loadNumber(program);
        skip(program, FCHMODAT2, 0);
        skip(program, SETXATTRAT, 0);
        // A ring could set attributes without a call. Runtimes do without it, as under Docker.
        skip(program, IO_URING_SETUP, ENOSYS);
        return program.add(step(RETURN, 0, ALLOW)).build().toArray();
    }

    private static void loadNumber(final LongStream.Builder program)
    {
        program.add(step(LOAD, 0, NUMBER_OFFSET)).add(step(AND, 0, X32 - 1));
    }

    private static void skip(final LongStream.Builder program, final int call, final long error)
    {
        program.add(step(IF_EQUAL, 1, call)).add(step(RETURN, 0, SKIP | error));
    }

    /** @param elseSkipped the instructions that are left out if a comparison fails. */
    private static long step(final int code, final long elseSkipped, final long value)
    {
        return code | elseSkipped << 24 | value << 32;
    }
}
