<configuration>
  <!-- The terminal is for the progress and the tables. -->
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>target/benchmark/benchmark.log</file>
    <append>false</append>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="FILE"/>
  </root>
</configuration>
