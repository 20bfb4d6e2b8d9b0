<!-- One line an event, to stdout unless that carries a command's answer; -Dmuster.loglevel=DEBUG says more. -->
<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <target>${muster.logtarget:-System.out}</target>
    <filter class="io.muster.server.monitoring.FollowerWarningFilter"/>
    <filter class="io.muster.server.monitoring.ClosedShardFilter"/>
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="io.muster.server.monitoring.TextLogLayout">
        <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSX} %-5level [%thread] %logger{20} %msg %kvp</pattern>
      </layout>
    </encoder>
  </appender>
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- They warn of every connection that fails, several times a second. The gateway logs an outage once. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="${muster.loglevel.brokers:-OFF}"/>
  <logger name="org.apache.kafka.common.network.Selector" level="${muster.loglevel.brokers:-OFF}"/>
  <!-- It logs the path of a missing key store, which may be the key itself if ${file:PATH} was written there. Muster reports the fault. -->
  <logger name="org.apache.kafka.common.security.ssl.DefaultSslEngineFactory" level="OFF"/>
  <!-- A stack trace for each attempt to get a token. The login that fails is reported once. -->
  <logger name="org.apache.kafka.common.security.oauthbearer.internals.secured" level="OFF"/>
  <!-- It warns of each offset whose transaction is still open. check-broker asks again, and reports what fails. -->
  <logger name="org.apache.kafka.clients.admin.internals.ListConsumerGroupOffsetsHandler" level="ERROR"/>
  <!-- It logs an error for a classic group that is absent or has another type by now. The commands report what fails. -->
  <logger name="org.apache.kafka.clients.admin.internals.DescribeConsumerGroupsHandler" level="OFF"/>
  <logger name="io.grpc" level="WARN"/>
  <!-- It logs a stack trace when a caller cancels a call whose response is being sent. -->
  <logger name="io.grpc.netty.NettyServerHandler" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <!-- They warn if the machine has no hardware address. Netty then takes random bytes for its channel ids, which is as good. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <logger name="org.apache.ratis.thirdparty.io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <logger name="io.muster.gateway.ConnectionLog" level="${muster.loglevel.connections:-INHERITED}"/>
  <root level="${muster.loglevel:-INFO}">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
