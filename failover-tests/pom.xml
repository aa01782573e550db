<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.4.0-SNAPSHOT</version>
    </parent>
    <artifactId>muster-failover-tests</artifactId>
    <name>Muster failover tests</name>

    <properties>
        <test.processes>2</test.processes>
        <!-- The simulation computes for long. -->
        <test.jvm.options>-XX:+UseSerialGC</test.jvm.options>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-world</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-codecs</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-node</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-master</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-session</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-game</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-match</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-console</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-benchmarks</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-replay-tools</artifactId>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-server</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-suite</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- Generates the codecs of the next release, with which clusters are tested. -->
            <groupId>uk.co.real-logic</groupId>
            <artifactId>sbe-tool</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>playwright</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.deque.html.axe-core</groupId>
            <artifactId>playwright</artifactId>
            <version>${axe.version}</version>
            <scope>test</scope>
            <!-- Only its copy of axe-core is used. -->
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Annotations of Vert.x, without which the compiler warns. A test validates the read API with Vert.x. -->
        <dependency>
            <groupId>io.vertx</groupId>
            <artifactId>vertx-codegen-api</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.vertx</groupId>
            <artifactId>vertx-codegen-json</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- Only downloads the plugin: FirstHourIT builds the project of ./muster new offline. -->
                <artifactId>maven-shade-plugin</artifactId>
                <version>${maven.shade.version}</version>
                <executions>
                    <execution>
                        <phase>generate-test-resources</phase>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <skip>true</skip>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>add-test-sources</id>
                        <configuration>
                            <sources>
                                <source>../checks/src/shared/java</source>
                            </sources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- SharedClusterTest runs the tests of the shared cluster in one process, so that one cluster is started. -->
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <excludes>
                        <exclude>io/muster/failover/shared/*</exclude>
                        <exclude>**/*$*</exclude>
                    </excludes>
                    <systemPropertyVariables>
                        <muster.replyTimeoutMs>60000</muster.replyTimeoutMs>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The long tests start hundreds of JVMs, which load their classes from a cache. -->
            <id>class-cache</id>
            <activation>
                <property>
                    <name>long</name>
                </property>
            </activation>
            <properties>
                <class.cache>${project.build.directory}/class-cache</class.cache>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <configuration>
                            <systemPropertyVariables>
                                <muster.classCache>${class.cache}</muster.classCache>
                            </systemPropertyVariables>
                        </configuration>
                    </plugin>
                    <plugin>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>cache-classes</id>
                                <phase>process-test-classes</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <skip>${maven.test.skip}</skip>
                                    <target unless="skipTests">
                                        <delete dir="${class.cache}"/>
                                        <java classname="io.muster.console.Muster" classpathref="maven.test.classpath"
                                              fork="true" failonerror="true">
                                            <jvmarg line="${jvm.options} ${jvm.options.here} ${jvm.options.quick}"/>
                                            <sysproperty key="muster.classCache" value="${class.cache}"/>
                                            <arg value="cache-classes"/>
                                        </java>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
