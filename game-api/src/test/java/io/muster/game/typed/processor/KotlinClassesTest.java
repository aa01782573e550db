package io.muster.game.typed.processor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The classes are written in Java, in the form that Kotlin gives them. */
class KotlinClassesTest
{
    private static final String GAME = """
        package kotlin;
        import io.muster.game.typed.*;
        @interface Metadata { }
        @Metadata @Rules(name = "demo", seatsMax = 2, rewindTicks = 2)
        public class Demo extends TypedGame<World> {
            @Input public final void move(int seat, @Range(min = 0, max = 1) int steps) { }
        }
        @Metadata class World {
            private int x; public final int getX() { return x; } public final void setX(int to) { x = to; }
            private boolean isUp; public boolean isUp() { return isUp; } public void setUp(boolean to) { isUp = to; }
            %s
        }
        """;

    @TempDir
    private Path folder;

    @Test
    void shouldReachPropertiesByTheirAccessors() throws IOException
    {
        assertEquals("", process(""));

        final String type = Files.readString(folder.resolve("out/kotlin/DemoType.java"));
        assertTrue(type.contains("v.setX(") && type.contains("v.isUp()") && type.contains("steps - int 0 1"), type);
    }

    @Test
    void shouldNameAPropertyThatCannotBeSet() throws IOException
    {
        final String errors = process("private int y; public int getY() { return y; }");

        assertTrue(errors.contains("World.y: y needs a public setter"), errors);
    }

    @Test
    void shouldReadTheMethodsOfAService() throws IOException
    {
        final String service = """
            }
            @Metadata class Names { static final java.util.Map<String, Long> FIXED = java.util.Map.of("a", 1L); }
            @Metadata class Shop {
                private static final java.util.Map<String, Long> SOLD = new java.util.LinkedHashMap<>();
                static java.util.Map<String, Long> getSold() { return SOLD; }
            }
            """;
        final String method = "@Metadata @io.muster.game.service.Service class Meta { public Meta() { }" +
            " @io.muster.game.service.Callable public void buy(io.muster.game.service.Call call) { ";

        final String changes = process(service + method + "Shop.getSold().put(\"a\", System.nanoTime()); }");
        final String reads = process(service + method + "Shop.getSold().get(\"a\");" +
            " new java.util.ArrayList<Long>().add(Names.FIXED.get(\"a\")); }");

        assertTrue(changes.contains("static Shop.SOLD") && changes.contains("Meta uses System.nanoTime"), changes);
        assertFalse(reads.matches("(?s).*(static| uses ).*"), reads);
    }

    @Test
    void shouldCompileAServiceThatCopiesFromItsTable() throws IOException
    {
        final String findings = process("""
            }
            @Metadata @io.muster.game.service.Service class Meta {
                private static final java.util.Map<String, Long> PRICES = new java.util.HashMap<>();
                private static int calls;
                public Meta() { }
                @io.muster.game.service.Callable public void buy(io.muster.game.service.Call call) {
                    new java.util.HashMap<String, Long>().put("a", PRICES.get("a"));
                }
            """);

        assertTrue(findings.lines().anyMatch((it) -> it.matches("error: .*Meta.calls.*")), findings);
        assertFalse(findings.lines().anyMatch((it) -> it.matches("error: .*Meta.PRICES.*")), findings);
    }

    private String process(final String property) throws IOException
    {
        final String classes = folder.resolve("classes").toString();
        final String classPath = System.getProperty("java.class.path") + File.pathSeparator + classes;
        final Path game = Files.writeString(folder.resolve("Demo.java"), GAME.replace("%s", property));
        final Path source = Files.writeString(folder.resolve("package-info.java"), "package kotlin;");
        assertEquals("", compile("-g", "-proc:none", "-cp", classPath, "-d", classes, game.toString()));
        return compile("-processor", RulesCompiler.class.getName(), "-A" + CompiledClasses.OPTION + "=" + classes,
            "-cp", classPath, "-d", folder.resolve("out").toString(), source.toString());
    }

    private static String compile(final String... arguments)
    {
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
        return errors.toString(StandardCharsets.UTF_8);
    }
}
