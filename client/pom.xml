<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.5.0-SNAPSHOT</version>
    </parent>
    <artifactId>muster-client</artifactId>
    <name>Muster client SDK and simulated players</name>

    <dependencies>
        <dependency>
            <groupId>io.muster</groupId>
            <artifactId>muster-codecs</artifactId>
        </dependency>
        <dependency>
            <!-- Its Mirror reads the state of any typed game. -->
            <groupId>io.muster</groupId>
            <artifactId>muster-game-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
        <dependency>
            <groupId>org.hdrhistogram</groupId>
            <artifactId>HdrHistogram</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>com.github.siom79.japicmp</groupId>
                <artifactId>japicmp-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>
