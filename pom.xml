<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.muster</groupId>
    <artifactId>muster</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <packaging>pom</packaging>
    <name>Muster</name>
    <description>The backend of instance-based online games: a replicated master, session nodes and game nodes.</description>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
        </license>
    </licenses>

    <modules>
        <module>checks</module>
        <module>codecs</module>
        <module>game-api</module>
        <module>node</module>
        <module>master</module>
        <module>session</module>
        <module>game</module>
        <module>match</module>
        <module>world</module>
        <module>client</module>
        <module>bots</module>
        <module>operations</module>
        <module>replay-tools</module>
        <module>admin</module>
        <module>server</module>
        <module>console</module>
        <module>benchmarks</module>
        <module>deploy</module>
        <module>failover-tests</module>
    </modules>

    <properties>
        <typed.processor>io.muster.game.typed.processor.RulesCompiler</typed.processor>
        <!-- The launch scripts skip the sources and the Javadoc of the SDK for Java, which only the archive has. -->
        <sdk.docs.skip>false</sdk.docs.skip>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

        <!-- The replicated log and the packet path. Agrona and SBE are the versions that Aeron 1.51 itself is built with. -->
        <aeron.version>1.51.0</aeron.version>
        <agrona.version>2.4.1</agrona.version>
        <sbe.version>1.38.1</sbe.version>
        <!-- Captures of nodes: an append takes half a microsecond, creates no garbage and survives a kill of the process. -->
        <chronicle-queue.version>2026.4</chronicle-queue.version>
        <!-- Modules of Chronicle Queue require different versions; this is the newest. -->
        <chronicle-core.version>2026.7</chronicle-core.version>
        <!-- Closed captures: a tenth of the processor time of the JDK's Deflater, and smaller files. -->
        <zstd.version>1.6.0-3</zstd.version>
        <!-- Datagrams between nodes: AES-GCM of BoringSSL without garbage. Netty's copy of BoringSSL offers only TLS. -->
        <conscrypt.version>2.10.0</conscrypt.version>
        <!-- Players' connections: the field's standard event loop, WebSocket and TLS in one. -->
        <netty.version>4.2.22.Final</netty.version>
        <!-- The admin API: routes and checks requests by its OpenAPI document, on the Netty that is here already.
             Game nodes answer engine servers with its core: HTTP/1.1, HTTP/2 and WebSocket on one port. -->
        <vertx.version>5.2.3</vertx.version>
        <!-- Charts of the web console: 50 KB, and fast enough to redraw every second. The npm package, from Central. -->
        <uplot.version>1.6.30</uplot.version>
        <!-- Settings files: units, includes, environment substitution, and errors that name file and line. -->
        <typesafe-config.version>1.4.10</typesafe-config.version>
        <!-- Command line: help pages, completion, no dependencies. -->
        <picocli.version>4.7.7</picocli.version>
        <!-- Templates of reports and plots: escapes by default, no dependencies. -->
        <jmustache.version>1.17</jmustache.version>
        <!-- The prompt of muster replay: history, completion, editing. -->
        <jline.version>4.7.1</jline.version>
        <!-- Adds the checks that stop an endless step to the classes of games. Unlike the JDK's API, it reads later classes. -->
        <asm.version>9.11.1</asm.version>
        <!-- Tests only: the usual physics library of Java, whose world must survive a snapshot. -->
        <dyn4j.version>6.0.0</dyn4j.version>
        <!-- Latency percentiles without allocation. -->
        <hdrhistogram.version>2.2.2</hdrhistogram.version>
        <!-- The error function, exact in its tails, for team ratings. -->
        <commons-numbers.version>1.3</commons-numbers.version>
        <!-- Logs of nodes as text or JSON. The Disruptor is the queue that keeps a slow reader from blocking an agent. -->
        <log4j.version>2.26.1</log4j.version>
        <disruptor.version>4.0.0</disruptor.version>
        <!-- JSON reports and the nodes' status pages. -->
        <jackson.version>2.23.1</jackson.version>
        <!-- The default store. SQLite before 3.51.3 can lose commits when two processes checkpoint one file. -->
        <sqlite.version>3.55.0.0</sqlite.version>
        <!-- The store on PostgreSQL: its own driver, and the usual pool, which replaces broken connections. -->
        <postgresql.version>42.7.15</postgresql.version>
        <hikari.version>7.1.0</hikari.version>
        <!-- The store on Couchbase: its own SDK, and for tests its own mock of a server. -->
        <couchbase.version>3.13.1</couchbase.version>
        <couchbase-mock.version>1.5.27</couchbase-mock.version>
        <!-- Argon2id for passwords, without native code, and the formats of keys that the JDK does not read. -->
        <bouncycastle.version>1.87</bouncycastle.version>
        <!-- The certificate of a server by ACME. The compiler needs the annotations that the library's classes have. -->
        <acme4j.version>4.0.0</acme4j.version>
        <spotbugs-annotations.version>4.10.5</spotbugs-annotations.version>
        <!-- Google's decoder in plain Java. A server compares each file in Brotli with its original. -->
        <brotli.version>0.1.2</brotli.version>
        <!-- Checks JWTs, and fetches, caches and rotates the keys of their issuers. -->
        <nimbus.version>10.11.2</nimbus.version>
        <!-- Encrypts backups in the format age, which the program of that name also reads. -->
        <jagged.version>1.0.0</jagged.version>
        <!-- Mail to players: the reference implementation of Jakarta Mail, and for tests a server of SMTP. -->
        <angus-mail.version>2.0.5</angus-mail.version>
        <greenmail.version>2.1.19</greenmail.version>
        <!-- The sink for Kinesis, and backups in S3: the SDK of AWS, with the HTTP client that needs only the JDK. -->
        <aws.version>2.61.10</aws.version>
        <!-- Benchmarks only: the client that Redis maintains. The server is a package of the operating system. -->
        <jedis.version>8.0.2</jedis.version>
        <!-- Jedis and Chronicle log through SLF4J, which warns at each start if there is no logger. ArchUnit's version. -->
        <slf4j.version>2.0.20</slf4j.version>
        <!-- Tests. Playwright controls the Chromium of the operating system. -->
        <playwright.version>1.66.1</playwright.version>
        <!-- Checks the accessibility of the web console. -->
        <axe.version>4.11.3</axe.version>
        <!-- A test generates a client of the admin API with it, as a studio would. That client has the annotations. -->
        <openapi-generator.version>7.27.0</openapi-generator.version>
        <jakarta-annotation.version>3.0.0</jakarta-annotation.version>
        <junit.version>5.14.4</junit.version>
        <archunit.version>1.5.1</archunit.version>
        <!-- Classes generated from the API of Kubernetes, against which tests check the manifests. -->
        <fabric8.version>8.0.0</fabric8.version>
        <!-- The Kotlin of `muster new`. -->
        <kotlin.version>2.5.0</kotlin.version>
        <!-- These plugins are also part of the projects that ./muster new creates. -->
        <maven.resources.version>3.5.0</maven.resources.version>
        <maven.compiler.version>3.16.0</maven.compiler.version>
        <maven.surefire.version>3.7.0</maven.surefire.version>
        <maven.jar.version>3.5.1</maven.jar.version>
        <maven.shade.version>3.6.2</maven.shade.version>
        <checkstyle.version>14.6.0</checkstyle.version>
        <!-- A commit all of whose files pass Checkstyle. Move it on when the linter gets slow: see checks/pom.xml. -->
        <lint.since>d3ed076b8</lint.since>

        <!--
            The only definition of the flags that every JVM of Muster needs. Tests get them by argLine below; ./muster and
            the nodes get them by a file that the build of operations generates from here. Aeron needs the first two (Agrona's Unsafe, the
            archive's CRC-32C), Chronicle Queue the next two (it maps files); Netty and Agrona need the others to be quiet.
        -->
        <jvm.options>--add-opens java.base/jdk.internal.misc=ALL-UNNAMED --add-opens java.base/java.util.zip=ALL-UNNAMED --add-opens java.base/java.lang.reflect=ALL-UNNAMED --add-opens java.base/sun.nio.ch=ALL-UNNAMED --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.options>
        <!--
            Flags of commands and local nodes, which share a few cores. Only the C1 compiler: it finishes within
            seconds, while C2 would occupy the cores for half a minute. The serial collector: the others start threads.
        -->
        <jvm.options.quick>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</jvm.options.quick>
        <!--
            Flags of `muster serve`. The heap starts small. The direct memory is a limit for the master's tables and
            the players' buffers. No ExitOnOutOfMemoryError: the game node names the instance, and then stops the server.
            The limits of inlining halve the work of the optimizing compiler, which competes with returning players.
            A heap that shrinks until it is half full would be marked without a break at the usual threshold of 45 %.
        -->
        <jvm.options.server>-Xms32m -Xmx1g -XX:MaxDirectMemorySize=1g -XX:+UseG1GC -XX:MaxHeapFreeRatio=50 -XX:-G1UseAdaptiveIHOP -XX:InitiatingHeapOccupancyPercent=70 -XX:-UsePerfData -XX:FreqInlineSize=100 -XX:InlineSmallCode=500</jvm.options.server>

        <!--
            Every test has a deadline, in a thread of its own, so that a hang fails one test and not the build. The
            deadline is later than that of any wait, whose message says more.
        -->
        <test.parameters>
            junit.jupiter.execution.timeout.default = 16 m
            junit.jupiter.execution.timeout.thread.mode.default = SEPARATE_THREAD
            junit.jupiter.execution.timeout.threaddump.enabled = true
        </test.parameters>
        <!-- Number of test processes of a module that run at the same time. Modules that others wait for have two. -->
        <test.processes>1</test.processes>
        <!-- The processes of the test command end before the C2 compiler pays off. -->
        <test.jvm.options>${jvm.options.quick}</test.jvm.options>
        <!-- Modules whose long tests compute for minutes replace this. -->
        <long.jvm.options>${test.jvm.options}</long.jvm.options>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.junit</groupId>
                <artifactId>junit-bom</artifactId>
                <version>${junit.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>com.fasterxml.jackson</groupId>
                <artifactId>jackson-bom</artifactId>
                <version>${jackson.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.aeron</groupId>
                <artifactId>aeron-client</artifactId>
                <version>${aeron.version}</version>
            </dependency>
            <dependency>
                <groupId>io.aeron</groupId>
                <artifactId>aeron-driver</artifactId>
                <version>${aeron.version}</version>
            </dependency>
            <dependency>
                <groupId>io.aeron</groupId>
                <artifactId>aeron-archive</artifactId>
                <version>${aeron.version}</version>
            </dependency>
            <dependency>
                <groupId>io.aeron</groupId>
                <artifactId>aeron-cluster</artifactId>
                <version>${aeron.version}</version>
            </dependency>
            <dependency>
                <groupId>org.agrona</groupId>
                <artifactId>agrona</artifactId>
                <version>${agrona.version}</version>
            </dependency>
            <dependency>
                <groupId>uk.co.real-logic</groupId>
                <artifactId>sbe-tool</artifactId>
                <version>${sbe.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.luben</groupId>
                <artifactId>zstd-jni</artifactId>
                <version>${zstd.version}</version>
            </dependency>
            <dependency>
                <groupId>org.conscrypt</groupId>
                <artifactId>conscrypt-openjdk-uber</artifactId>
                <version>${conscrypt.version}</version>
            </dependency>
            <dependency>
                <groupId>net.openhft</groupId>
                <artifactId>chronicle-queue</artifactId>
                <version>${chronicle-queue.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>net.openhft</groupId>
                        <artifactId>chronicle-analytics</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>net.java.dev.jna</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>net.openhft</groupId>
                <artifactId>chronicle-core</artifactId>
                <version>${chronicle-core.version}</version>
            </dependency>
            <dependency>
                <groupId>io.vertx</groupId>
                <artifactId>vertx-core</artifactId>
                <version>${vertx.version}</version>
                <exclusions>
                    <!-- Vert.x takes Jackson 3 only where it finds no Jackson 2. -->
                    <exclusion>
                        <groupId>tools.jackson.core</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>io.vertx</groupId>
                <artifactId>vertx-web-openapi-router</artifactId>
                <version>${vertx.version}</version>
            </dependency>
            <dependency>
                <groupId>io.vertx</groupId>
                <artifactId>vertx-codegen-api</artifactId>
                <version>${vertx.version}</version>
            </dependency>
            <dependency>
                <groupId>io.vertx</groupId>
                <artifactId>vertx-codegen-json</artifactId>
                <version>${vertx.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.logging.log4j</groupId>
                <artifactId>log4j-api</artifactId>
                <version>${log4j.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.logging.log4j</groupId>
                <artifactId>log4j-core</artifactId>
                <version>${log4j.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.logging.log4j</groupId>
                <artifactId>log4j-layout-template-json</artifactId>
                <version>${log4j.version}</version>
            </dependency>
            <dependency>
                <groupId>com.lmax</groupId>
                <artifactId>disruptor</artifactId>
                <version>${disruptor.version}</version>
            </dependency>
            <dependency>
                <groupId>com.typesafe</groupId>
                <artifactId>config</artifactId>
                <version>${typesafe-config.version}</version>
            </dependency>
            <dependency>
                <groupId>com.samskivert</groupId>
                <artifactId>jmustache</artifactId>
                <version>${jmustache.version}</version>
            </dependency>
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>
            <dependency>
                <groupId>org.ow2.asm</groupId>
                <artifactId>asm</artifactId>
                <version>${asm.version}</version>
            </dependency>
            <dependency>
                <groupId>org.hdrhistogram</groupId>
                <artifactId>HdrHistogram</artifactId>
                <version>${hdrhistogram.version}</version>
            </dependency>
            <dependency>
                <groupId>redis.clients</groupId>
                <artifactId>jedis</artifactId>
                <version>${jedis.version}</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-nop</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit</artifactId>
                <version>${archunit.version}</version>
            </dependency>
            <dependency>
                <groupId>com.microsoft.playwright</groupId>
                <artifactId>playwright</artifactId>
                <version>${playwright.version}</version>
            </dependency>
            <dependency>
                <groupId>org.jline</groupId>
                <artifactId>jline-reader</artifactId>
                <version>${jline.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-codecs</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-node</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-master</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-session</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-game-api</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-game</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-match</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.commons</groupId>
                <artifactId>commons-numbers-gamma</artifactId>
                <version>${commons-numbers.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-client</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-bots</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-operations</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-console</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-admin</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-server</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-benchmarks</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-replay-tools</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>org.xerial</groupId>
                <artifactId>sqlite-jdbc</artifactId>
                <version>${sqlite.version}</version>
            </dependency>
            <dependency>
                <groupId>org.postgresql</groupId>
                <artifactId>postgresql</artifactId>
                <version>${postgresql.version}</version>
            </dependency>
            <dependency>
                <groupId>com.zaxxer</groupId>
                <artifactId>HikariCP</artifactId>
                <version>${hikari.version}</version>
            </dependency>
            <dependency>
                <groupId>com.couchbase.client</groupId>
                <artifactId>java-client</artifactId>
                <version>${couchbase.version}</version>
            </dependency>
            <dependency>
                <groupId>com.couchbase.mock</groupId>
                <artifactId>CouchbaseMock</artifactId>
                <version>${couchbase-mock.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcprov-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcpkix-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcutil-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.brotli</groupId>
                <artifactId>dec</artifactId>
                <version>${brotli.version}</version>
            </dependency>
            <dependency>
                <groupId>org.shredzone.acme4j</groupId>
                <artifactId>acme4j-client</artifactId>
                <version>${acme4j.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.spotbugs</groupId>
                <artifactId>spotbugs-annotations</artifactId>
                <version>${spotbugs-annotations.version}</version>
            </dependency>
            <dependency>
                <groupId>com.exceptionfactory.jagged</groupId>
                <artifactId>jagged-x25519</artifactId>
                <version>${jagged.version}</version>
            </dependency>
            <dependency>
                <groupId>com.nimbusds</groupId>
                <artifactId>nimbus-jose-jwt</artifactId>
                <version>${nimbus.version}</version>
            </dependency>
            <dependency>
                <groupId>software.amazon.awssdk</groupId>
                <artifactId>kinesis</artifactId>
                <version>${aws.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>apache-client</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>apache5-client</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>netty-nio-client</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>org.eclipse.angus</groupId>
                <artifactId>angus-mail</artifactId>
                <version>${angus-mail.version}</version>
            </dependency>
            <dependency>
                <groupId>com.icegreen</groupId>
                <artifactId>greenmail</artifactId>
                <version>${greenmail.version}</version>
                <exclusions>
                    <!-- The world node has its libraries already, except for JUnit 4, which the tests do not need. -->
                    <exclusion>
                        <groupId>*</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <!-- Roles: the SDK loads it for a profile with role_arn, and for a web identity. -->
                <groupId>software.amazon.awssdk</groupId>
                <artifactId>sts</artifactId>
                <version>${aws.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>apache-client</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>apache5-client</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>netty-nio-client</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <!-- Backups in stores with the S3 protocol. -->
                <groupId>software.amazon.awssdk</groupId>
                <artifactId>s3</artifactId>
                <version>${aws.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>apache-client</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>apache5-client</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>software.amazon.awssdk</groupId>
                        <artifactId>netty-nio-client</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>software.amazon.awssdk</groupId>
                <artifactId>url-connection-client</artifactId>
                <version>${aws.version}</version>
            </dependency>
            <dependency>
                <groupId>io.muster</groupId>
                <artifactId>muster-world</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>${maven.resources.version}</version>
                </plugin>
                <plugin>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>${maven.compiler.version}</version>
                    <configuration>
                        <showWarnings>true</showWarnings>
                        <compilerArgs>
                            <arg>-Xlint:all,-processing</arg>
                            <arg>-Werror</arg>
                        </compilerArgs>
                    </configuration>
                </plugin>
                <plugin>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>${maven.surefire.version}</version>
                    <configuration>
                        <forkCount>${test.processes}</forkCount>
                        <!-- Huge pages save processor time. Only Linux knows the flag, and it may have none. -->
                        <argLine>${jvm.options} ${test.jvm.options} -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</argLine>
                        <!-- The same on every machine. -->
                        <runOrder>reversealphabetical</runOrder>
                        <trimStackTrace>false</trimStackTrace>
                        <systemPropertyVariables>
                            <muster.root>${maven.multiModuleProjectDirectory}</muster.root>
                            <!-- A busy machine must not look like a node that is down. -->
                            <muster.replyTimeoutMs>60000</muster.replyTimeoutMs>
                        </systemPropertyVariables>
                        <properties>
                            <configurationParameters>${test.parameters}</configurationParameters>
                        </properties>
                        <forkedProcessTimeoutInSeconds>3600</forkedProcessTimeoutInSeconds>
                    </configuration>
                </plugin>
                <plugin>
                    <!-- The linter. The module checks runs it on all modules. -->
                    <artifactId>maven-checkstyle-plugin</artifactId>
                    <version>3.6.0</version>
                    <dependencies>
                        <dependency>
                            <groupId>com.puppycrawl.tools</groupId>
                            <artifactId>checkstyle</artifactId>
                            <version>${checkstyle.version}</version>
                        </dependency>
                    </dependencies>
                </plugin>
                <plugin>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>${maven.jar.version}</version>
                </plugin>
                <plugin>
                    <!-- This plugin and the next document the game API for the editors of authors. -->
                    <artifactId>maven-source-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-javadoc-plugin</artifactId>
                    <version>3.12.0</version>
                </plugin>
                <plugin>
                    <!-- Writes the poms of the game API and the SDK without this parent. -->
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>flatten-maven-plugin</artifactId>
                    <version>1.10.2</version>
                    <executions>
                        <execution>
                            <phase>prepare-package</phase>
                            <goals>
                                <goal>flatten</goal>
                            </goals>
                            <configuration>
                                <flattenMode>oss</flattenMode>
                                <outputDirectory>${project.build.directory}</outputDirectory>
                                <flattenedPomFilename>${project.artifactId}-${project.version}.pom</flattenedPomFilename>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-assembly-plugin</artifactId>
                    <version>3.8.0</version>
                </plugin>
                <plugin>
                    <!-- The bill of materials of the archive, by the authors of its format. -->
                    <groupId>org.cyclonedx</groupId>
                    <artifactId>cyclonedx-maven-plugin</artifactId>
                    <version>2.9.3</version>
                </plugin>
                <plugin>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>build-helper-maven-plugin</artifactId>
                    <version>3.9.1</version>
                    <executions>
                        <execution>
                            <!--
                                A module that names this plugin gets FrameMutator for its tests, unless it names other
                                sources. A test jar would break the builds that skip the tests, such as that of ./muster.
                            -->
                            <id>add-test-sources</id>
                            <phase>generate-sources</phase>
                            <goals>
                                <goal>add-test-source</goal>
                            </goals>
                            <configuration>
                                <sources>
                                    <source>${maven.multiModuleProjectDirectory}/codecs/src/fuzz/java</source>
                                </sources>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <plugin>
                <!-- After a pull, the jars of the former version would be on the class path of ./muster too. -->
                <artifactId>maven-clean-plugin</artifactId>
                <executions>
                    <execution>
                        <id>delete-other-versions</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>clean</goal>
                        </goals>
                        <configuration>
                            <excludeDefaultDirectories>true</excludeDefaultDirectories>
                            <filesets>
                                <fileset>
                                    <directory>${project.build.directory}/lib</directory>
                                    <includes>
                                        <include>muster-*.jar</include>
                                    </includes>
                                    <excludes>
                                        <exclude>*-${project.version}.jar</exclude>
                                    </excludes>
                                </fileset>
                            </filesets>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>3.8.0</version>
                <executions>
                    <execution>
                        <id>enforce</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireJavaVersion>
                                    <version>[25,)</version>
                                </requireJavaVersion>
                                <requireMavenVersion>
                                    <version>[3.10,)</version>
                                </requireMavenVersion>
                                <dependencyConvergence/>
                                <requireUpperBoundDeps/>
                                <bannedDependencies>
                                    <excludes>
                                        <!-- It carries a second copy of org.agrona under the same names. -->
                                        <exclude>io.aeron:aeron-all</exclude>
                                        <!-- It sends usage statistics to its authors. -->
                                        <exclude>net.openhft:chronicle-analytics</exclude>
                                    </excludes>
                                </bannedDependencies>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- -Dlong=GROUP runs the classes with that tag, one at a time, instead of the other tests. -->
            <id>long</id>
            <activation>
                <property>
                    <name>long</name>
                </property>
            </activation>
            <properties>
                <long.groups>${long}</long.groups>
                <long.resume>false</long.resume>
                <!-- .ci/run has three lanes of tests, which run in this directory at the same time. -->
                <long.lane>all</long.lane>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                            <skip>true</skip>
                        </configuration>
                    </plugin>
                    <plugin>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <!-- Tests that are gone or in another group leave no result behind. -->
                                <id>delete-long-reports</id>
                                <phase>pre-integration-test</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <skip>${long.resume}</skip>
                                    <target>
                                        <delete dir="${project.build.directory}/failsafe-reports"/>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <version>${maven.surefire.version}</version>
                        <configuration>
                            <groups>${long.groups}</groups>
                            <tempDir>failsafe-${long.lane}</tempDir>
                            <summaryFile>${project.build.directory}/failsafe-reports/summary-${long.lane}.xml</summaryFile>
                            <includes>**/*IT.java, **/*Test.java</includes>
                            <excludes>io/muster/suite/*Test.java, io/muster/failover/shared/*Test.java, **/*$*</excludes>
                            <argLine>${jvm.options} ${long.jvm.options} -Dbroad=true</argLine>
                            <runOrder>alphabetical</runOrder>
                            <trimStackTrace>false</trimStackTrace>
                            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                            <!-- For RerunOnlySetUps, which limits the second runs of .ci/run. -->
                            <additionalClasspathElements>
                                <element>${maven.multiModuleProjectDirectory}/checks/target/classes</element>
                            </additionalClasspathElements>
                            <systemPropertyVariables>
                                <muster.root>${maven.multiModuleProjectDirectory}</muster.root>
                                <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
                            </systemPropertyVariables>
                            <properties>
                                <configurationParameters>${test.parameters}</configurationParameters>
                            </properties>
                            <forkedProcessTimeoutInSeconds>14400</forkedProcessTimeoutInSeconds>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>integration-test</goal>
                                    <goal>verify</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- -Dlong without a value runs all groups. -->
            <id>long-all</id>
            <activation>
                <property>
                    <name>long</name>
                    <value>true</value>
                </property>
            </activation>
            <properties>
                <long.groups>any()</long.groups>
            </properties>
        </profile>
    </profiles>
</project>
