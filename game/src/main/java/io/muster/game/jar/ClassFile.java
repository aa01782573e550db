package io.muster.game.jar;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The names that a class file declares and uses, in the notation of the JVM (chapter 4 of its specification). */
final class ClassFile extends ClassVisitor
{
    private static final int VERSION_OFFSET = 4;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;

    private final ClassReader reader;
    private final char[] chars;
    private final Map<Member, Integer> members = new LinkedHashMap<>();

    /** A field or a method. */
    record Member(String name, String descriptor)
    {
    }

    /** A member of a class or of its supertypes. */
    record Reference(String owner, Member member)
    {
    }

    private ClassFile(final ClassReader reader)
    {
        super(Opcodes.ASM9);
        this.reader = reader;
        chars = new char[reader.getMaxStringLength()];
    }

    static ClassFile read(final InputStream stream) throws IOException
    {
        try
        {
            // ASM refuses the version of a later JDK, although the names are stored in the same way.
            final byte[] bytes = ByteBuffer.wrap(stream.readAllBytes()).putInt(VERSION_OFFSET, Opcodes.V17).array();
            final ClassFile file = new ClassFile(new ClassReader(bytes));
            file.reader.accept(file, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            return file;
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            throw new IOException("a class file is not whole", ex);
        }
    }

    @Override
    public FieldVisitor visitField(
        final int access, final String name, final String descriptor, final String generic, final Object value)
    {
        members.put(new Member(name, descriptor), access);
        return null;
    }

    @Override
    public MethodVisitor visitMethod(
        final int access, final String name, final String descriptor, final String generic, final String[] thrown)
    {
        members.put(new Member(name, descriptor), access);
        return null;
    }

    String name()
    {
        return reader.getClassName();
    }

    int access()
    {
        return reader.getAccess();
    }

    /** Returns the superclass, if any, and the interfaces. */
    List<String> supertypes()
    {
        return Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces())).toList();
    }

    /** Returns the access flags of the fields and methods. */
    Map<Member, Integer> members()
    {
        return members;
    }

    /** Returns the classes that the file names. */
    List<String> classes()
    {
        return offsetsOf(CLASS, CLASS).mapToObj((offset) -> reader.readUTF8(offset, chars)).toList();
    }

    /** Returns the fields and methods that the file uses. */
    List<Reference> references()
    {
        return offsetsOf(FIELD, INTERFACE_METHOD).mapToObj((offset) ->
        {
            final int member = reader.getItem(reader.readUnsignedShort(offset + Short.BYTES));
            return new Reference(reader.readClass(offset, chars),
                new Member(reader.readUTF8(member, chars), reader.readUTF8(member + Short.BYTES, chars)));
        }).toList();
    }

    /** Returns the offsets of the constants with some tags. An unused entry has the offset 0. */
    private IntStream offsetsOf(final int tagMin, final int tagMax)
    {
        return IntStream.range(1, reader.getItemCount()).map(reader::getItem)
            .filter((it) -> it != 0 && reader.readByte(it - 1) >= tagMin && reader.readByte(it - 1) <= tagMax);
    }
}
