<?xml version="1.0" encoding="UTF-8"?>
<!-- Fetches the broker of kafka.version and writes its class path. The tests use the same plugin, so after a build nothing is missing. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.muster</groupId>
  <artifactId>kafka-jars</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
  <build>
    <defaultGoal>antrun:run</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <configuration>
          <target>
            <pathconvert property="jars" refid="maven.runtime.classpath"/>
            <echo file="${project.basedir}/classpath" message="${jars}" encoding="UTF-8"/>
          </target>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
