<?xml version="1.0" encoding="UTF-8"?>
<!-- Logging of RocketMQ 4, whose programs do not start without such a file. -->
<configuration>
    <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} - %msg%n</pattern>
        </encoder>
    </appender>
    <!-- The logger of broker.log. -->
    <logger name="RocketmqBroker" level="INFO"/>
    <root level="WARN">
        <appender-ref ref="CONSOLE"/>
    </root>
</configuration>
