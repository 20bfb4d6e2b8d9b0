<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSX} %-5level [%thread] %logger{0} %.-900msg%n%ex{8}</pattern></encoder>
  </appender>
  <logger name="org.apache.kafka.common.config" level="WARN"/>
  <root level="${level:-WARN}"><appender-ref ref="stdout"/></root>
</configuration>
