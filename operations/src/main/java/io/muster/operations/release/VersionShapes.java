package io.muster.operations.release;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.game.old.JarMark;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** The description of a version, or of the jars of the game nodes together. */
public final class VersionShapes
{
    final List<Declared> declared = new ArrayList<>();
    /** The text of the types of each typed game, by the name of its class. */
    final Map<String, String> games = new TreeMap<>();
    /** The class file of each {@code @Saved} record, by its binary name, with a character for each byte. */
    final Map<String, String> savedClasses = new HashMap<>();
    /** The fields with {@code @Listed} of each {@code @Saved} record that has any, by its collection. */
    final Map<String, List<String>> listed = new HashMap<>();

    /** The balance data, by paths such as {@code config/prices.json}. */
    final Map<String, String> configs = new TreeMap<>();
    /** A checksum of all files but the balance data. */
    long codeChecksum;
    /** True if a jar lacks the {@link JarMark}. */
    boolean isOld;

    /** Describes a bundle of any release. @throws CodedException GAME_JAR_UNUSABLE. */
    public static VersionShapes of(final Path bundle)
    {
        try (JarFile jar = new JarFile(bundle.toFile(), false, ZipFile.OPEN_READ, Runtime.version()))
        {
            return new BundleClasses(jar).describe();
        }
        catch (final IOException | ReflectiveOperationException | LinkageError | RuntimeException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception("the classes cannot be described: " + ex, ex);
        }
    }

    /** Returns the description of jars that run beside each other. */
    public static VersionShapes join(final List<VersionShapes> jars)
    {
        final VersionShapes all = new VersionShapes();
        for (final VersionShapes jar : jars)
        {
            all.declared.addAll(jar.declared);
            all.games.putAll(jar.games);
            all.savedClasses.putAll(jar.savedClasses);
            all.listed.putAll(jar.listed);
            all.configs.putAll(jar.configs);
            all.codeChecksum += jar.codeChecksum;
            all.isOld |= jar.isOld;
        }
        return all;
    }

    /** True if an old compiler has made the jar. An incremental build may keep its game types beside a mark. */
    public boolean isOutdated()
    {
        return isOld || games.values().stream().anyMatch((it) -> GameShape.parse(it).format() == 1);
    }

    /** True if the version has typed documents or timers. */
    public boolean storesValues()
    {
        return declared.stream().anyMatch(Declared::outlivesVersion);
    }

    /** True if another version differs at most in its balance data. */
    public boolean hasCodeOf(final VersionShapes other)
    {
        return codeChecksum == other.codeChecksum;
    }

    /** Returns the binary names of the {@code @Saved} records, by their collections. */
    public Map<String, List<String>> savedRecords()
    {
        return all(Declared.Sort.DOCUMENT).collect(Collectors.groupingBy(
            Declared::name, TreeMap::new, Collectors.mapping((it) -> it.value().name(), Collectors.toList())));
    }

    /** Returns the records of a collection as texts for {@link DocumentFields}. */
    public List<String> recordsOf(final String collection)
    {
        return find(Declared.Sort.DOCUMENT, collection).stream().map(ShapeHistory::textOf).toList();
    }

    /** Returns the constants of a document that its records lack. Their player does not see them. */
    public List<String> unknownConstantsIn(final String collection, final String document)
    {
        final JsonNode fields = ShapeHistory.read(document, JsonNode.class);
        return find(Declared.Sort.DOCUMENT, collection).stream()
            .flatMap((it) -> it.value().unknownConstantsIn(fields)).distinct().toList();
    }

    Stream<Declared> all(final Declared.Sort sort)
    {
        return declared.stream().filter((it) -> it.sort() == sort);
    }

    /** In an old jar several records may share a collection. Methods are found whoever may call them. */
    List<Declared> find(final Declared.Sort sort, final String name)
    {
        return declared.stream().filter((it) -> it.sort().noun.equals(sort.noun) && it.names().contains(name)).toList();
    }

    /** Returns the paths of all documents and of their fields. */
    Set<String> documentPaths()
    {
        return all(Declared.Sort.DOCUMENT).flatMap((it) -> it.value().paths(it.label()))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** True if the code of a document's record has a text as a literal. The name of a field is in its pool anyway. */
    boolean hasLiteral(final Declared document, final String text)
    {
        final ClassModel record = ClassFile.of().parse(savedClasses.get(document.value().name()).getBytes(ISO_8859_1));
        return record.methods().stream().flatMap((it) -> it.code().stream()).flatMap(CodeModel::elementStream)
            .anyMatch((it) -> it instanceof final ConstantInstruction load && text.equals(load.constantValue()));
    }

    /** True if the constant pool of a document's record has a text, as when its {@code upgrade} names a field. */
    boolean mentions(final Declared document, final String text)
    {
        final String bytes = new String(text.getBytes(UTF_8), ISO_8859_1);
        return savedClasses.get(document.value().name()).contains("\1\0" + (char)bytes.length() + bytes);
    }
}
