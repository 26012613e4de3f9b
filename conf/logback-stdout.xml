<?xml version="1.0" encoding="UTF-8"?>
<!-- With TIDEMARK_LOGS=stdout or stdout-json, a node writes its log and its audit log to standard output only. -->
<configuration>
    <conversionRule conversionWord="json" class="io.tidemark.server.JsonLineConverter"/>
    <property name="PATTERN_stdout" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{36} - %msg%n"/>
    <property name="PATTERN_stdout-json" value="%json%n"/>

    <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <charset>UTF-8</charset>
            <pattern>${PATTERN_${logging.style}}</pattern>
        </encoder>
    </appender>

    <!-- The filters and levels of logback.xml, which gives their reasons. -->
    <turboFilter class="io.tidemark.server.RepeatedLineFilter">
        <loggers>com.alipay.</loggers>
    </turboFilter>
    <turboFilter class="io.tidemark.server.RepeatedLineFilter">
        <loggers>io.tidemark.raft.rpc.Peer</loggers>
    </turboFilter>
    <logger name="tidemark.audit" level="INFO"/>
    <logger name="io.netty" level="WARN"/>
    <logger name="com.alipay" level="ERROR"/>
    <logger name="com.alipay.sofa.jraft.rpc.impl.AbstractClientService" level="OFF"/>
    <logger name="com.alipay.sofa.common.log" level="OFF"/>

    <root level="INFO">
        <appender-ref ref="STDOUT"/>
    </root>
</configuration>
