<?xml version="1.0" encoding="UTF-8"?>
<!-- Logging of RocketMQ 5, which would otherwise write dozens of files to the home directory. Silent by default. -->
<configuration>
    <statusListener class="org.apache.rocketmq.logging.ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="CONSOLE" class="org.apache.rocketmq.logging.ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} - %msg%n</pattern>
        </encoder>
    </appender>
    <!-- The logger of broker.log. -->
    <logger name="RocketmqBroker" level="INFO"/>
    <!-- A master that loses its role during a check of transactions logs the same error in a loop for a minute. -->
    <logger name="RocketmqTransaction" level="OFF"/>
    <root level="${rocketmq.log.level:-OFF}">
        <appender-ref ref="CONSOLE"/>
    </root>
</configuration>
