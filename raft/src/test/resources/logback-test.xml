<configuration>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} %msg%n%ex{3}</pattern>
        </encoder>
    </appender>
    <!-- Tests inject faults, so the warnings about them are expected. -->
    <root level="OFF">
        <appender-ref ref="console"/>
    </root>
</configuration>
