package io.muster.game.typed;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The classes and fields that the code of a class uses, from the constant pool of its class file.
 *
 * @param classes their binary names.
 * @param fields  each as the name of its class, a slash, and its own name.
 */
record ClassUses(Set<String> classes, Set<String> fields)
{
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int NAME_AND_TYPE = 12;

    /** The bytes of an entry by its tag, as in section 4.4 of the JVM's specification. */
    private static final int[] ENTRY_BYTES = { 0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2 };

    /** Returns no uses for a class without a file. */
    static ClassUses of(final Class<?> type)
    {
        final ClassUses uses = new ClassUses(new TreeSet<>(), new TreeSet<>());
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class"))
        {
            if (file != null)
            {
                uses.read(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())));
            }
            return uses;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void read(final DataInputStream in) throws IOException
    {
        in.skipNBytes(Long.BYTES);
        final int count = in.readUnsignedShort();
        final String[] texts = new String[count];
        final int[] names = new int[count];
        final List<Integer> classEntries = new ArrayList<>();
        final List<int[]> fieldEntries = new ArrayList<>();
        int entry = 1;
        while (entry < count)
        {
            final int tag = in.readUnsignedByte();
            switch (tag)
            {
                case UTF8 -> texts[entry] = in.readUTF().replace('/', '.');
                case CLASS -> names[entry] = in.readUnsignedShort();
                case NAME_AND_TYPE -> names[entry] = in.readInt() >>> Short.SIZE;
                case FIELD -> fieldEntries.add(new int[]{ in.readUnsignedShort(), in.readUnsignedShort() });
                default -> in.skipNBytes(ENTRY_BYTES[tag]);
            }
            if (tag == CLASS)
            {
                classEntries.add(entry);
            }
            entry += tag == LONG || tag == DOUBLE ? 2 : 1;
        }

        classEntries.forEach((it) -> classes.add(texts[names[it]]));
        fieldEntries.forEach((it) -> fields.add(texts[names[it[0]]] + "/" + texts[names[it[1]]]));
    }
}
