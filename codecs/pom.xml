<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.6.0-SNAPSHOT</version>
    </parent>
    <artifactId>muster-codecs</artifactId>
    <name>Muster codecs</name>

    <properties>
        <sbe.output>${project.build.directory}/generated-sources/sbe</sbe.output>
        <test.processes>2</test.processes>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
        <dependency>
            <groupId>uk.co.real-logic</groupId>
            <artifactId>sbe-tool</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- There is no SBE plugin for Maven. Ant skips the generation if the codecs are newer than the schemas. -->
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>generate-codecs</id>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <property name="sbe.output" value="${sbe.output}"/>
                                <property name="sbe.classpath" refid="maven.compile.classpath"/>
                                <ant antfile="${basedir}/generate.xml" target="generate"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>add-codecs</id>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>add-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>${sbe.output}</source>
                            </sources>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- The build runs the generator before it compiles this module. Only tests have it on their class path. -->
                        <id>test-generator</id>
                        <phase>generate-test-sources</phase>
                        <goals>
                            <goal>add-test-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>src/generator/java</source>
                            </sources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-compile</id>
                        <configuration>
                            <!-- Warnings are off for generated code. -->
                            <compilerArgs combine.self="override">
                                <arg>-Xlint:none</arg>
                            </compilerArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>jar-no-fork</goal>
                        </goals>
                        <configuration>
                            <skipSource>${sdk.docs.skip}</skipSource>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The long tests of every module use an extension of checks, also with -pl and -am. -->
            <id>long</id>
            <activation>
                <property>
                    <name>long</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.muster</groupId>
                    <artifactId>muster-checks</artifactId>
                    <version>${project.version}</version>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
