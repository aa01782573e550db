package io.muster.game.jar;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The names that a class file declares and uses, in the notation of the JVM (chapter 4 of its specification). Unlike a
 * bytecode library, this reader accepts the class files of any later JDK, as long as their constants are known. It
 * decodes names on demand, since few names matter in the thousands of classes of a game's libraries.
 */
final class ClassFile
{
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;

    private final ByteBuffer bytes;
    /** The offset of each constant, behind its tag; 0 for an unused entry. */
    private final int[] pool;
    private final int access;
    private final String name;
    private final List<String> supertypes = new ArrayList<>();
    private final List<Integer> memberOffsets = new ArrayList<>();
    private Map<Member, Integer> members;

    /** A field or a method. */
    record Member(String name, String descriptor)
    {
    }

    /** A member of a class or of its supertypes. */
    record Reference(String owner, Member member)
    {
    }

    private ClassFile(final ByteBuffer bytes) throws IOException
    {
        this.bytes = bytes;
        skip(8); // The magic number and the version.
        pool = new int[next()];
        readPool();
        access = next();
        name = className(next());
        final int superclass = next();
        if (superclass != 0)
        {
            supertypes.add(className(superclass));
        }
        for (int count = next(); count > 0; count--)
        {
            supertypes.add(className(next()));
        }
        findMembers(); // The fields.
        findMembers(); // The methods.
    }

    static ClassFile read(final InputStream stream) throws IOException
    {
        try
        {
            return new ClassFile(ByteBuffer.wrap(stream.readAllBytes()));
        }
        catch (final BufferUnderflowException | IllegalArgumentException ex)
        {
            throw new EOFException("a class file is not whole");
        }
    }

    String name()
    {
        return name;
    }

    int access()
    {
        return access;
    }

    /** Returns the superclass, if any, and the interfaces. */
    List<String> supertypes()
    {
        return supertypes;
    }

    /** Returns the access flags of the fields and methods. */
    Map<Member, Integer> members()
    {
        if (members == null)
        {
            members = new LinkedHashMap<>();
            memberOffsets.forEach((offset) -> members.put(memberAt(offset + Short.BYTES), numberAt(offset)));
        }
        return members;
    }

    /** Returns the classes that the file names. */
    List<String> classes()
    {
        return offsetsOf(CLASS, CLASS).mapToObj(this::textAt).toList();
    }

    /** Returns the fields and methods that the file uses. */
    List<Reference> references()
    {
        return offsetsOf(FIELD, INTERFACE_METHOD).mapToObj((offset) ->
            new Reference(className(numberAt(offset)), memberAt(pool[numberAt(offset + Short.BYTES)]))).toList();
    }

    private IntStream offsetsOf(final int tagMin, final int tagMax)
    {
        return IntStream.of(pool).filter((it) -> it != 0 && bytes.get(it - 1) >= tagMin && bytes.get(it - 1) <= tagMax);
    }

    private void readPool() throws IOException
    {
        int index = 1;
        while (index < pool.length)
        {
            final int tag = Byte.toUnsignedInt(bytes.get());
            pool[index] = bytes.position();
            skip(switch (tag)
            {
                case UTF8 -> next();
                // A class, string, method type, module or package.
                case CLASS, 8, 16, 19, 20 -> 2;
                // An int or float, a reference, a name and type, or a dynamic constant or call.
                case 3, 4, FIELD, 10, INTERFACE_METHOD, 12, 17, 18 -> 4;
                // A long or double, which takes two entries.
                case 5, 6 -> 8;
                // A method handle.
                case 15 -> 3;
                default -> throw new IOException("a class file has a constant of the unknown kind " + tag);
            });
            index += tag == 5 || tag == 6 ? 2 : 1;
        }
    }

    private void findMembers()
    {
        for (int count = next(); count > 0; count--)
        {
            memberOffsets.add(bytes.position());
            skip(3 * Short.BYTES);
            for (int attributes = next(); attributes > 0; attributes--)
            {
                skip(Short.BYTES);
                skip(bytes.getInt());
            }
        }
    }

    private int next()
    {
        return bytes.getChar();
    }

    private void skip(final int count)
    {
        bytes.position(bytes.position() + count);
    }

    private int numberAt(final int offset)
    {
        return bytes.getChar(offset);
    }

    private String className(final int index)
    {
        return textAt(pool[index]);
    }

    private Member memberAt(final int offset)
    {
        return new Member(textAt(offset), textAt(offset + Short.BYTES));
    }

    /** Returns the text whose index stands at an offset. */
    private String textAt(final int offset)
    {
        try
        {
            return new DataInputStream(new ByteArrayInputStream(bytes.array(), pool[numberAt(offset)], bytes.limit()))
                .readUTF();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
