<?xml version="1.0" encoding="UTF-8"?>
<!-- RocketMQ only logs a failure to persist its offsets, so the benchmarks show its warnings. -->
<configuration>
    <appender name="console" class="org.apache.rocketmq.logging.ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>RocketMQ: %level %message%n</pattern>
        </encoder>
    </appender>
    <root level="WARN">
        <appender-ref ref="console"/>
    </root>
</configuration>
