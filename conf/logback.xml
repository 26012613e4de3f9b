<?xml version="1.0" encoding="UTF-8"?>
<!-- A node logs to the console and to size-limited files in logging.path. -->
<configuration>
    <property name="LOGS" value="${logging.path:-logs}"/>
    <property name="PATTERN" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{36} - %msg%n"/>

    <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <!-- Set -Dlogging.console=OFF if nothing rotates the console output. -->
        <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
            <level>${logging.console:-ALL}</level>
        </filter>
        <encoder>
            <pattern>${PATTERN}</pattern>
        </encoder>
    </appender>

    <!-- Keeps the current file and up to 10 older files of 10 MB. -->
    <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>${LOGS}/tidemark.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
            <fileNamePattern>${LOGS}/tidemark.%i.log</fileNamePattern>
            <minIndex>1</minIndex>
            <maxIndex>10</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
            <maxFileSize>10MB</maxFileSize>
            <checkIncrement>1 second</checkIncrement>
        </triggeringPolicy>
        <encoder>
            <pattern>${PATTERN}</pattern>
        </encoder>
    </appender>

    <!-- The audit log, one JSON object per line (docs/operating/monitoring.md). Keeps the current file and up to 20 older
         files of 10 MB. -->
    <appender name="AUDIT" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>${LOGS}/audit.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
            <fileNamePattern>${LOGS}/audit.%i.log</fileNamePattern>
            <minIndex>1</minIndex>
            <maxIndex>20</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
            <maxFileSize>10MB</maxFileSize>
            <checkIncrement>1 second</checkIncrement>
        </triggeringPolicy>
        <encoder>
            <pattern>%msg%n</pattern>
        </encoder>
    </appender>

    <logger name="tidemark.audit" level="INFO" additivity="false">
        <appender-ref ref="AUDIT"/>
    </logger>

    <!-- While a follower that needs a snapshot is down, JRaft's replicator logs 20 errors per second. Limit each JRaft
         message to 5 lines per minute. -->
    <turboFilter class="io.tidemark.server.RepeatedLineFilter">
        <loggers>com.alipay.</loggers>
    </turboFilter>

    <!-- The same limit for nodes that keep reconnecting with a rejected certificate. -->
    <turboFilter class="io.tidemark.server.RepeatedLineFilter">
        <loggers>io.tidemark.raft.rpc.Peer</loggers>
    </turboFilter>

    <logger name="io.netty" level="WARN"/>
    <!-- Tidemark logs elections, membership changes and snapshots itself. JRaft and Bolt would add a line, often with a
         stack trace, for every attempt to reach a node that is down. -->
    <logger name="com.alipay" level="ERROR"/>
    <logger name="com.alipay.sofa.jraft.rpc.impl.AbstractClientService" level="OFF"/>
    <logger name="com.alipay.sofa.common.log" level="OFF"/>

    <root level="INFO">
        <appender-ref ref="CONSOLE"/>
        <appender-ref ref="FILE"/>
    </root>
</configuration>
