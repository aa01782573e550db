package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

/** The facts in the {@code pom.xml} of a project that decide how the project is built. */
final class ProjectPom
{
    static final String PROCESSOR = "io.muster.game.typed.processor.RulesCompiler";
    /** The name of the jar that Maven builds before it adds the libraries. */
    static final String WITHOUT_LIBRARIES = "without-libraries";

    private static final String DEPENDENCY = "/project/dependencies/dependency";
    private static final String LIBRARY = DEPENDENCY + "[not(scope) or scope='compile' or scope='runtime']";

    /** Selects what the pom of {@code muster new} lacks, and libraries that may change while the pom does not. */
    private static final List<String> NEEDS_MAVEN = List.of(
        "/project/*" + noneOf("name()", "modelVersion groupId artifactId version name description url licenses " +
        "properties repositories dependencyManagement dependencies build"),
        "/project/build//*" + noneOf("name()", "finalName resources resource directory targetPath plugins plugin " +
        "artifactId version configuration annotationProcessors argLine executions execution goals goal " +
        "createDependencyReducedPom outputFile transformers transformer manifestEntries Multi-Release filters filter " +
        "artifact excludes exclude"),
        "/project[not(build/finalName = '" + WITHOUT_LIBRARIES + "')]",
        "//plugin/artifactId" + noneOf(".", "maven-resources-plugin maven-compiler-plugin maven-surefire-plugin " +
        "maven-jar-plugin maven-shade-plugin"),
        "//plugin[artifactId != 'maven-shade-plugin']//excludes | //resources//excludes",
        "//resource/directory" + noneOf(".", "src/main/resources config"),
        "//annotationProcessors" + noneOf(".", PROCESSOR),
        "/project/properties/*[starts-with(name(), 'maven.compiler.') and name() != 'maven.compiler.release']",
        DEPENDENCY + "[scope='provided' or scope='system']/artifactId" + noneOf(".", "muster-game-api agrona"),
        "(" + LIBRARY + "/version | /project/properties/* | //dependencyManagement//version)" +
        "[contains(., 'SNAPSHOT') or contains(., 'project.version') or contains(., ',')]");

    private final Document document;

    /** @throws CodedException BUILD_FAILED. */
    ProjectPom(final Path file) throws IOException
    {
        try
        {
            final DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            final DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            document = parser.parse(file.toFile());
        }
        catch (final ParserConfigurationException | SAXException ex)
        {
            throw ErrorCode.BUILD_FAILED.exception(file + " is malformed: " + ex.getMessage(), ex);
        }
    }

    private static String noneOf(final String value, final String words)
    {
        return "[not(contains(' " + words + " ', concat(' ', normalize-space(" + value + "), ' ')))]";
    }

    String artifactId()
    {
        return read("/project/artifactId");
    }

    boolean hasLibraries()
    {
        return has(LIBRARY);
    }

    /** True if the compiler alone, with the libraries of an earlier build, may not build what Maven builds. */
    boolean needsMaven()
    {
        return NEEDS_MAVEN.stream().anyMatch(this::has);
    }

    /** True if there may be tests outside {@code src/test}. */
    boolean namesTests()
    {
        return has("/project/modules | //testSourceDirectory");
    }

    boolean isMultiRelease()
    {
        return read("//manifestEntries/Multi-Release").equals("true");
    }

    /** Returns the version of Java that the classes are for; that of this JVM if the pom names none. */
    int release()
    {
        final String release = read("/project/properties/maven.compiler.release");
        return release.matches("\\d{1,3}") ? Integer.parseInt(release) : Runtime.version().feature();
    }

    private boolean has(final String nodes)
    {
        return Boolean.parseBoolean(read("boolean(" + nodes + ")"));
    }

    private String read(final String expression)
    {
        try
        {
            return XPathFactory.newInstance().newXPath().evaluate(expression, document).trim();
        }
        catch (final XPathExpressionException ex)
        {
            throw new IllegalStateException(expression, ex);
        }
    }
}
