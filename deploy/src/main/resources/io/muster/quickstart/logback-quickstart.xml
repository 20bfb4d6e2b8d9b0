<configuration>
  <!-- The demo's Kafka clients: what they warn of while its topics are being created is no news. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- The demo asks the broker for a Streams group in order to show its refusal. -->
  <logger name="org.apache.kafka.clients.admin.internals.DescribeStreamsGroupsHandler" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
