<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.muster</groupId>
    <artifactId>muster</artifactId>
    <version>0.5.1-SNAPSHOT</version>
  </parent>
  <artifactId>cluster-tests</artifactId>
  <properties>
    <!-- The classes share brokers, so they run side by side in one JVM (junit-platform.properties). -->
    <tests.forks>1</tests.forks>
    <!-- A full collection would stop the nodes in that JVM for seconds, so that they give up leading and reset their connections. -->
    <tests.memory>-XX:MetaspaceSize=1g -Xms3g -Xmn1g</tests.memory>
    <!-- Only the full tier and the soak fetch the jars of other clients. -->
    <other.clients.phase>none</other.clients.phase>
    <spring.version>7.1.0</spring.version>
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
      <!-- The jars of older versions of Kafka Streams and of the Java client, for StreamsRelease and OlderJavaClientTest, and those of Spring Kafka, for OtherClient.
           They stay off the tests' class path. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>older-streams</id>
            <phase>${other.clients.phase}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.0.0</version><outputDirectory>${project.build.directory}/clients-4.0</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.1.1</version><outputDirectory>${project.build.directory}/streams-4.1</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.1.1</version><outputDirectory>${project.build.directory}/streams-4.1</outputDirectory></artifactItem>
                <!-- The later versions use the same RocksDB as Muster. -->
                <artifactItem><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>9.7.3</version><outputDirectory>${project.build.directory}/streams-4.1</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.2.0</version><outputDirectory>${project.build.directory}/streams-4.2</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.2.0</version><outputDirectory>${project.build.directory}/streams-4.2</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.3.0</version><outputDirectory>${project.build.directory}/streams-4.3</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.3.0</version><outputDirectory>${project.build.directory}/streams-4.3</outputDirectory></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>spring</id>
            <phase>${other.clients.phase}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/spring</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId><version>4.2.0</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-aop</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-beans</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-core</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-expression</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-messaging</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>org.springframework</groupId><artifactId>spring-tx</artifactId><version>${spring.version}</version></artifactItem>
                <artifactItem><groupId>io.micrometer</groupId><artifactId>micrometer-commons</artifactId><version>1.18.0</version></artifactItem>
                <artifactItem><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId><version>1.18.0</version></artifactItem>
                <artifactItem><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId><version>1.3.5</version></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <other.clients.phase>generate-test-resources</other.clients.phase>
      </properties>
    </profile>
    <!-- Long runs need the whole machine, so their classes run one after the other. -->
    <profile>
      <id>soak</id>
      <properties>
        <other.clients.phase>generate-test-resources</other.clients.phase>
      </properties>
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
