<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>muster-replay-tools</artifactId>
    <name>Muster replay tools</name>

    <properties>
        <test.jvm.options>-XX:+UseSerialGC</test.jvm.options>
    </properties>

    <dependencies>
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
            <artifactId>muster-game</artifactId>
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
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jline</groupId>
            <artifactId>jline-reader</artifactId>
        </dependency>
        <dependency>
            <groupId>org.xerial</groupId>
            <artifactId>sqlite-jdbc</artifactId>
        </dependency>
        <dependency>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>playwright</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- In the directory of its libraries, which ./muster adds to its class path. -->
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <outputDirectory>${project.build.directory}/lib</outputDirectory>
                </configuration>
            </plugin>
            <plugin>
                <!-- Only the libraries that the console does not have. -->
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>class-path</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeGroupIds>org.jline,uk.co.real-logic</includeGroupIds>
                            <includeScope>runtime</includeScope>
                            <outputDirectory>${project.build.directory}/lib</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
