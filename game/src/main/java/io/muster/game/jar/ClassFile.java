package io.muster.game.jar;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The names that a class file declares and uses, in the notation of the JVM (chapter 4 of its specification). Unlike a
 * bytecode library, this reader accepts the class files of any later JDK, as long as their constants are known.
 *
 * @param supertypes the superclass, if any, and the interfaces.
 * @param members    the access flags of the fields and methods.
 * @param classes    the classes that the file names.
 * @param references the fields and methods that the file uses.
 */
record ClassFile(
    String name,
    int access,
    List<String> supertypes,
    Map<Member, Integer> members,
    List<String> classes,
    List<Reference> references)
{
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;

    /** A field or a method. */
    record Member(String name, String descriptor)
    {
    }

    /** A member of a class or of its supertypes. */
    record Reference(String owner, Member member)
    {
    }

    /** An entry of the constant pool, with a text or up to two indexes of other entries. */
    private record Constant(int tag, String text, int first, int second)
    {
    }

    static ClassFile read(final InputStream stream) throws IOException
    {
        final DataInputStream in = new DataInputStream(stream);
        in.skipNBytes(8); // The magic number and the version.
        final Constant[] pool = readPool(in);
        final int access = in.readUnsignedShort();
        final String name = className(pool, in.readUnsignedShort());
        final List<String> supertypes = new ArrayList<>();
        final int superclass = in.readUnsignedShort();
        if (superclass != 0)
        {
            supertypes.add(className(pool, superclass));
        }
        for (int count = in.readUnsignedShort(); count > 0; count--)
        {
            supertypes.add(className(pool, in.readUnsignedShort()));
        }
        final Map<Member, Integer> members = new LinkedHashMap<>();
        readMembers(in, pool, members); // The fields.
        readMembers(in, pool, members); // The methods.

        final List<String> classes = new ArrayList<>();
        final List<Reference> references = new ArrayList<>();
        for (final Constant constant : pool)
        {
            if (constant != null && constant.tag == CLASS)
            {
                classes.add(pool[constant.first].text);
            }
            else if (constant != null && constant.tag >= FIELD && constant.tag <= INTERFACE_METHOD)
            {
                final Constant member = pool[constant.second];
                references.add(new Reference(
                    className(pool, constant.first), new Member(pool[member.first].text, pool[member.second].text)));
            }
        }
        return new ClassFile(name, access, supertypes, members, classes, references);
    }

    private static Constant[] readPool(final DataInputStream in) throws IOException
    {
        final Constant[] pool = new Constant[in.readUnsignedShort()];
        int index = 1;
        while (index < pool.length)
        {
            final int tag = in.readUnsignedByte();
            switch (tag)
            {
                case UTF8 -> pool[index] = new Constant(tag, in.readUTF(), 0, 0);
                // A class, string, method type, module or package.
                case CLASS, 8, 16, 19, 20 -> pool[index] = new Constant(tag, null, in.readUnsignedShort(), 0);
                // An int or float, a reference, a name and type, or a dynamic constant or call.
                case 3, 4, FIELD, 10, INTERFACE_METHOD, 12, 17, 18 ->
                    pool[index] = new Constant(tag, null, in.readUnsignedShort(), in.readUnsignedShort());
                // A long or double, which takes two entries.
                case 5, 6 ->
                {
                    in.skipNBytes(Long.BYTES);
                    index++;
                }
                // A method handle.
                case 15 -> in.skipNBytes(3);
                default -> throw new IOException("a class file has a constant of the unknown kind " + tag);
            }
            index++;
        }
        return pool;
    }

    private static void readMembers(final DataInputStream in, final Constant[] pool, final Map<Member, Integer> members)
        throws IOException
    {
        for (int count = in.readUnsignedShort(); count > 0; count--)
        {
            final int access = in.readUnsignedShort();
            members.put(new Member(pool[in.readUnsignedShort()].text, pool[in.readUnsignedShort()].text), access);
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--)
            {
                in.skipNBytes(Short.BYTES);
                in.skipNBytes(in.readInt());
            }
        }
    }

    private static String className(final Constant[] pool, final int index)
    {
        return pool[pool[index].first].text;
    }
}
