package io.muster.game.version;

import io.muster.game.Config;
import io.muster.game.service.Call;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the balance data that the services of a version may read. */
final class ServiceConfigs
{
    private static final String CALL = Type.getInternalName(Call.class);

    private ServiceConfigs()
    {
    }

    /**
     * Returns the records that no game declares, or whose class literal is in a class that works with a {@link Call}.
     * The declarations alone do not suffice, since a typed game declares all records of its package.
     */
    static List<Class<?>> of(final LoadedVersion version)
    {
        final List<Class<?>> records = version.services().with(Config.class);
        final Set<Type> named = records.isEmpty() ? Set.of() : literalsIn(version.file());
        return records.stream().filter((it) -> named.contains(Type.getType(it)) ||
            version.types.stream().noneMatch((type) -> type.configs().contains(it))).toList();
    }

    private static Set<Type> literalsIn(final Path bundle)
    {
        final Set<Type> literals = new HashSet<>();
        try (ZipFile jar = new ZipFile(bundle.toFile()))
        {
            for (final ZipEntry entry : jar.stream().filter((it) -> it.getName().endsWith(".class")).toList())
            {
                try (InputStream in = jar.getInputStream(entry))
                {
                    literals.addAll(literalsIn(in.readAllBytes()));
                }
            }
            return literals;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the class literals of a class that works with a {@link Call}; none if ASM cannot read the class. */
    static Set<Type> literalsIn(final byte[] classFile)
    {
        final Set<Type> literals = new HashSet<>();
        if (!new String(classFile, StandardCharsets.ISO_8859_1).contains(CALL))
        {
            return literals;
        }
        final MethodVisitor collector = new MethodVisitor(Opcodes.ASM9)
        {
            @Override
            public void visitLdcInsn(final Object constant)
            {
                if (constant instanceof final Type type)
                {
                    literals.add(type);
                }
            }
        };
        try
        {
            new ClassReader(classFile).accept(new ClassVisitor(Opcodes.ASM9)
            {
                @Override
                public MethodVisitor visitMethod(
                    final int access, final String name, final String type, final String generic, final String[] thrown)
                {
                    return collector;
                }
            }, ClassReader.SKIP_DEBUG);
            return literals;
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException unreadable)
        {
            return Set.of();
        }
    }
}
