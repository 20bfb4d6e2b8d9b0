<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.muster</groupId>
    <artifactId>muster</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>cluster-tests</artifactId>
  <properties>
    <!-- The classes share brokers, so they run side by side in one JVM (junit-platform.properties). -->
    <tests.forks>1</tests.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.muster</groupId><artifactId>deploy</artifactId><scope>test</scope></dependency>
    <!-- Kafka's own messages as JSON, and the scripts of the conformance cases. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The class path of an old upstream broker, which must not mix with that of the tests. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <dependencies>
          <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.old.version}</version></dependency>
          <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
        </dependencies>
        <executions>
          <execution>
            <id>old-kafka-class-path</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="old.kafka.class.path" refid="maven.plugin.classpath"/>
                <echo file="${project.build.directory}/old-kafka.classpath" message="${old.kafka.class.path}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The jars of older releases of Kafka Streams, for StreamsRelease. -->
    <profile>
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>older-streams</id>
                <phase>generate-test-resources</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.1.1</version><outputDirectory>${project.build.directory}/streams-4.1</outputDirectory></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.1.1</version><outputDirectory>${project.build.directory}/streams-4.1</outputDirectory></artifactItem>
                    <!-- The later releases use the same RocksDB as Muster. -->
                    <artifactItem><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>9.7.3</version><outputDirectory>${project.build.directory}/streams-4.1</outputDirectory></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.2.0</version><outputDirectory>${project.build.directory}/streams-4.2</outputDirectory></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.2.0</version><outputDirectory>${project.build.directory}/streams-4.2</outputDirectory></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.3.0</version><outputDirectory>${project.build.directory}/streams-4.3</outputDirectory></artifactItem>
                    <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.3.0</version><outputDirectory>${project.build.directory}/streams-4.3</outputDirectory></artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Long runs need the whole machine, so their classes run one after the other. -->
    <profile>
      <id>soak</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <junit.jupiter.execution.parallel.enabled>false</junit.jupiter.execution.parallel.enabled>
                <nodes.warmUp>true</nodes.warmUp>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Compiles what benchmark.sh runs, apart from the tests. -->
    <profile>
      <id>benchmark</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmark</id>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <!-- Where the tests are skipped, javac finds the part of their harness that the benchmark uses. -->
                  <skip>false</skip>
                  <implicit>class</implicit>
                  <compileSourceRoots>
                    <root>${basedir}/src/bench/java</root>
                    <root>${basedir}/src/test/java</root>
                    <root>${basedir}/../storage/src/test-support/java</root>
                  </compileSourceRoots>
                  <testIncludes><include>io/muster/bench/**/*.java</include></testIncludes>
                  <outputDirectory>${project.build.directory}/benchmark/classes</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmark-class-path</id>
                <phase>package</phase>
                <goals><goal>build-classpath</goal></goals>
                <configuration>
                  <outputFile>${project.build.directory}/benchmark/classpath</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
