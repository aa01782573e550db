package io.muster.build;

import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** HotSpot only interprets a huge method. A flat switch can pass that size without any other sign than its speed. */
class MethodSizeTest
{
    private static final int COMPILED_BYTES_MAX = 8_000;

    private final Set<String> huge = new TreeSet<>();
    private String method;

    @Test
    void shouldHaveNoMethodThatIsTooLargeToBeCompiled() throws IOException
    {
        for (final Path classes : SourceTree.ofBuild().classes())
        {
            try (Stream<Path> files = Files.walk(classes))
            {
                for (final Path file : files.filter((it) -> it.toString().endsWith(".class")).toList())
                {
                    scan(Files.readAllBytes(file));
                }
            }
        }

        assertEquals(Set.of(), huge);
    }

    private void scan(final byte[] code)
    {
        final ClassReader reader = new ClassReader(code)
        {
            @Override
            protected void readBytecodeInstructionOffset(final int offset)
            {
                if (offset >= COMPILED_BYTES_MAX && !method.equals("<clinit>"))
                {
                    huge.add(getClassName() + "." + method);
                }
            }
        };
        reader.accept(new ClassVisitor(Opcodes.ASM9)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String signature, final String[] thrown)
            {
                method = name;
                return new MethodVisitor(api)
                {
                };
            }
        }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }
}
