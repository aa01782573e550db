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
    <artifactId>muster-deploy</artifactId>
    <name>Muster packages</name>

    <properties>
        <maven.install.skip>true</maven.install.skip>
    </properties>

    <dependencies>
        <!-- The archive and its bill of materials contain the console, and all that it needs at run time. -->
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-console</artifactId>
        </dependency>
        <!-- The jar of the admin process has a copy of its files, which the bill of materials would not list. -->
        <dependency>
            <groupId>org.webjars.npm</groupId>
            <artifactId>uplot</artifactId>
            <version>${uplot.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-apps</artifactId>
            <version>${fabric8.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-batch</artifactId>
            <version>${fabric8.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-networking</artifactId>
            <version>${fabric8.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-policy</artifactId>
            <version>${fabric8.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-scheduling</artifactId>
            <version>${fabric8.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <skipIfEmpty>true</skipIfEmpty>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.cyclonedx</groupId>
                <artifactId>cyclonedx-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>makeBom</goal>
                        </goals>
                        <configuration>
                            <projectType>application</projectType>
                            <includeProvidedScope>false</includeProvidedScope>
                            <outputFormat>json</outputFormat>
                            <outputName>sbom.cdx</outputName>
                            <skipAttach>true</skipAttach>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- The master computes its flag for direct memory from its tables. -->
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>jvm-flags</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <java classname="io.muster.master.MasterMemory" classpathref="maven.runtime.classpath"
                                      fork="true" failonerror="true">
                                    <jvmarg line="${jvm.options} ${jvm.options.quick}"/>
                                    <arg file="${project.build.directory}/memory-flag"/>
                                </java>
                                <loadfile property="memoryFlag" srcFile="${project.build.directory}/memory-flag"/>
                                <copy todir="${project.build.directory}/conf" overwrite="true" encoding="UTF-8">
                                    <fileset dir="${project.basedir}/conf" includes="*.jvm"/>
                                    <filterset>
                                        <filter token="memoryFlag" value="${memoryFlag}"/>
                                    </filterset>
                                </copy>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- `dotnet pack` would give each build other bytes. Without .NET the archive lacks this package. -->
                        <id>nuget-package</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                                <property name="out" location="${project.build.directory}/nuget"/>
                                <available file="dotnet" filepath="${env.PATH}" property="hasDotnet"/>
                                <available file="dotnet.exe" filepath="${env.PATH}" property="hasDotnet"/>
                                <exec if:set="hasDotnet" executable="dotnet" failonerror="true"
                                      dir="${project.basedir}/../client/csharp">
                                    <env key="DOTNET_CLI_TELEMETRY_OPTOUT" value="1"/>
                                    <env key="DOTNET_NOLOGO" value="1"/>
                                    <env key="DOTNET_SYSTEM_GLOBALIZATION_INVARIANT" value="1"/>
                                    <arg line="build Muster.Client.csproj -c Release -v quiet --disable-build-servers"/>
                                    <arg line="-p:DebugType=none -p:RunAnalyzers=false -p:EnableSourceControlManagerQueries=false"/>
                                    <arg value="-p:ArtifactsPath=${out}"/>
                                </exec>
                                <echo unless:set="hasDotnet" level="warning" message="There is no dotnet, so the archive gets no NuGet package."/>
                                <copy if:set="hasDotnet" file="${project.basedir}/Muster.Client.nuspec" todir="${out}" overwrite="true">
                                    <filterset>
                                        <filter token="version" value="${project.version}"/>
                                    </filterset>
                                </copy>
                                <zip if:set="hasDotnet" modificationtime="2026-11-21T12:00:00" filesonly="true"
                                     destfile="${project.build.directory}/Muster.Client.${project.version}.nupkg">
                                    <fileset file="${out}/Muster.Client.nuspec"/>
                                    <zipfileset dir="${out}/bin/Muster.Client/release" includes="*.dll *.xml" prefix="lib/netstandard2.1"/>
                                </zip>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- The site takes up to a minute, so tests build it only for the long tests of the packages. -->
                        <id>site</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                                <property name="work" location="${project.build.directory}/site-build"/>
                                <delete dir="${project.build.directory}/site"/>
                                <condition property="wantsSite">
                                    <matches string="${skipTests} ${maven.test.skip} ${long}" pattern="true|packages"/>
                                </condition>
                                <condition if:set="wantsSite" property="buildsSite">
                                    <and>
                                        <available file="npm" filepath="${env.PATH}"/>
                                        <available file="doxygen" filepath="${env.PATH}"/>
                                    </and>
                                </condition>
                                <echo if:set="wantsSite" unless:set="buildsSite" level="warning" message="There is no npm or no doxygen, so the archive gets no site."/>
                                <sequential if:set="buildsSite">
                                    <copy todir="${work}" overwrite="true">
                                        <fileset dir="${project.basedir}/site" excludes="node_modules/**"/>
                                    </copy>
                                    <exec executable="npm" dir="${work}" failonerror="true">
                                        <arg line="ci --ignore-scripts --prefer-offline --no-audit --no-fund"/>
                                    </exec>
                                    <exec executable="node" dir="${work}" failonerror="true">
                                        <arg line="build.js ../../.. ../site"/>
                                    </exec>
                                </sequential>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-assembly-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <descriptors>archive.xml</descriptors>
                            <finalName>muster-${project.version}</finalName>
                            <appendAssemblyId>false</appendAssemblyId>
                            <attach>false</attach>
                            <tarLongFileMode>posix</tarLongFileMode>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- The tests unpack the archive, so they run after it is built. -->
                <artifactId>maven-surefire-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-test</id>
                        <phase>integration-test</phase>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
